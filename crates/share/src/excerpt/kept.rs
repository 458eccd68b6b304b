//! Lines that an excerpt must keep: those that findings quote or edit, and recognised log lines.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::span::Span;
use porthole_diagnose::read::standing::course::unusual_progress;
use porthole_diagnose::read::standing::noise::Noise;
use porthole_diagnose::read::standing::requests::{failing_ends, outages_without};
use porthole_diagnose::result::finding::Place;
use porthole_model::cluster::Cluster;
use porthole_model::graph::Relation;
use porthole_model::identity::{is_same_host, node_of_host};
use porthole_model::traffic::{Answered, Flow};
use porthole_model::writes::writes;
use porthole_session::report::Report;

/// Lines by source and number.
pub(crate) struct Kept {
    cited: BTreeSet<(u32, u32)>,
    /// Log lines, with the number of their repetitions.
    log_lines: BTreeMap<(u32, u32), u64>,
    /// The errors after which a log returns to normal work, each with the number of such lines.
    progress: BTreeMap<(u32, u32), u32>,
    /// See [`prompt_hosts`].
    hosts: Vec<((u32, u32), Option<String>)>,
    /// Whether some events are about an earlier object with the name of a present one.
    pub has_predecessors: bool,
}

impl Kept {
    /// The lines that a report needs. `first` is the number of its first source.
    pub(crate) fn new(report: &Report, first: u32) -> Self {
        let place = |span: Span| (span.source.0.saturating_sub(first), span.line);
        let mut cited = Vec::new();
        let mut log_lines = Vec::new();
        let mut progress = Vec::new();
        for (cluster, diagnosis) in report.clusters() {
            let findings = diagnosis.findings.iter().chain(diagnosis.dismissed.iter().map(|it| &it.finding));
            for finding in findings {
                cited.extend(finding.evidence.iter().map(|it| place(it.span)));
                cited.extend(finding.edits().iter().map(|it| place(it.span)));
            }
            let quoted: BTreeSet<_> = cited.iter().copied().collect();
            let fields = cluster.others.values().map(|object| &object.fields).chain(cluster.nodes.values().map(|node| &node.fields));
            let quoted_writes = fields.flat_map(writes).filter(|write| quoted.contains(&place(write.manager.span)));
            cited.extend(quoted_writes.map(|write| place(write.list_line())));
            cited.extend(cluster.observations.cautions.migrations.values().map(|line| place(*line)));
            cited.extend(cluster.unjudged_answers().map(place));
            cited.extend(diagnosis.unexplained.iter().map(|it| place(it.evidence.span)));
        }
        for cluster in report.states() {
            let calls = cluster.graph.references().iter().filter(|it| matches!(it.relation, Relation::Connects | Relation::CallsOutside));
            log_lines.extend(calls.map(|it| (place(it.field.span), 0)));
            log_lines.extend(counted_lines(cluster).into_iter().chain(recoveries(cluster)).map(|line| (place(line), 0)));
            // The time of a repair is the newest time in the text.
            log_lines.extend(cluster.now.iter().filter(|_| !report.cluster.history.earlier.is_empty()).map(|now| (place(now.span), 0)));
            let replaced = cluster.observations.series.iter().filter_map(|series| series.replaced_lines);
            log_lines.extend(replaced.flatten().map(|line| (place(line), 0)));
            for fact in &cluster.logs {
                let is_ready = fact
                    .name
                    .as_deref()
                    .and_then(|name| cluster.pod_named(fact.namespace.as_deref(), name))
                    .is_some_and(|pod| pod.is_well() == Some(true));
                let lines = cluster.observations.series(fact.span).map(unusual_progress).filter(|lines| is_ready && *lines > 0);
                progress.extend(lines.map(|lines| (place(fact.last_span), lines)));
                log_lines.push((place(fact.span), if fact.last_span == fact.span { fact.count.saturating_sub(1) } else { 0 }));
                // The first and last line are enough; the others are the same.
                if fact.last_span != fact.span {
                    log_lines.push((place(fact.last_span), fact.count.saturating_sub(2)));
                }
            }
        }
        Self {
            has_predecessors: report.states().any(|state| !state.history.events_of_predecessors.is_empty()),
            cited: cited.into_iter().collect(),
            log_lines: log_lines.into_iter().collect(),
            progress: progress.into_iter().collect(),
            hosts: prompt_hosts(report).into_iter().map(|((source, line), host)| ((source.saturating_sub(first), line), host)).collect(),
        }
    }

    /// The node on which the command above a line ran.
    pub(crate) fn host(&self, source: u32, line: u32) -> Option<&str> {
        let at = self.hosts.partition_point(|(start, _)| *start <= (source, line)).checked_sub(1)?;
        self.hosts.get(at).filter(|(start, _)| start.0 == source)?.1.as_deref()
    }

    /// Whether a line is the first below a command, which may repeat the one before.
    pub(super) fn begins_output(&self, source: u32, line: u32) -> bool {
        self.hosts.binary_search_by_key(&(source, line), |(start, _)| *start).is_ok()
    }

    /// Whether a finding quotes that line.
    pub(crate) fn cites(&self, source: u32, line: u32) -> bool {
        self.cited.contains(&(source, line))
    }

    /// Whether a finding quotes any of the lines from the first to the last.
    pub(super) fn cites_any(&self, source: u32, (first, last): (u32, u32)) -> bool {
        self.cited.range((source, first)..).next().is_some_and(|it| *it <= (source, last))
    }

    /// How many ordinary lines follow an error, if they show that it has stopped.
    pub(super) fn progress_after(&self, source: u32, line: u32) -> Option<u32> {
        self.progress.get(&(source, line)).copied()
    }

    /// The number of repetitions of a log line; `None` if it was not recognised.
    pub(crate) fn repetitions(&self, source: u32, line: u32) -> Option<u64> {
        self.log_lines.get(&(source, line)).copied()
    }
}

/// The lines that show an outage, a slowdown or stalled work.
pub(crate) fn counted_lines(cluster: &Cluster) -> Vec<Span> {
    let mut requests = failing_ends(cluster).next().map_or_default(|(_, last)| last);
    let noise = Noise::find(cluster);
    requests.extend(noise.proof.iter().chain(noise.short_failure(cluster).into_iter().flat_map(|(_, route)| &route.requests)));
    for outage in outages_without(cluster, &noise) {
        requests.extend(outage.working_replicas(cluster).into_values().chain(outage.by_pod.into_values()).flatten());
    }
    for flow in cluster.observations.traffic.iter().flat_map(|traffic| traffic.flows.values()).filter(|flow| flow.slowdown().is_some()) {
        requests.extend(flow.quick.iter().copied().chain(flow.slow_end()));
    }
    // The successes that have ended an earlier outage.
    if let Some(first) = cluster.history.earlier.first() {
        let flows = cluster.states().flat_map(|state| &state.observations.traffic).flat_map(|log| log.flows.values());
        let failing: BTreeSet<_> = flows
            .filter(|flow| flow.requests.iter().any(|it| it.has_failed() || it.is_slow()))
            .filter_map(|flow| flow.route.as_ref())
            .collect();
        let newer = cluster.observations.traffic.iter().filter(|log| first.precedes(log.first_line)).flat_map(|log| log.flows.values());
        requests.extend(newer.filter(|flow| flow.route.iter().any(|route| failing.contains(route))).flat_map(|flow| &flow.requests));
    }
    let stalls = cluster.observations.stalls.iter().flat_map(|stall| stall.finished.iter().chain(&stall.unfinished));
    requests.iter().flat_map(lines_of).chain(stalls.copied()).collect()
}

/// The requests that failed and then worked again. They show that the errors behind them are over.
fn recoveries(cluster: &Cluster) -> impl Iterator<Item = Span> {
    let flows = cluster.observations.traffic.iter().flat_map(|traffic| traffic.flows.values()).filter(|flow| flow.route.is_some());
    flows.filter_map(Flow::past_outage).flatten().flat_map(|request| lines_of(&request))
}

fn lines_of(request: &Answered) -> impl Iterator<Item = Span> + use<> {
    let both = request.earlier_success.filter(|_| request.has_failed()).into_iter().chain([(request.line, request.announced)]);
    both.flat_map(|(result, start)| start.map(|line| Span { line, last: line, ..result }).into_iter().chain([result]))
}

/// Source and first line of each output, sorted, with the host in its prompt. Hosts that the report does not treat as nodes, such as a
/// laptop, are left out, and so are those on which kubectl ran.
fn prompt_hosts(report: &Report) -> Vec<((u32, u32), Option<String>)> {
    let mut hosts = Vec::new();
    for (cluster, diagnosis) in report.clusters() {
        let is_node = |host: &str| {
            node_of_host(cluster, Some(host)).is_some()
                || diagnosis.findings.iter().any(|finding| {
                    finding.subject.kind == Kind::Node && is_same_host(&finding.subject.name, host)
                        || finding.next.iter().any(|step| matches!(&step.place, Place::Node(node) if is_same_host(node, host)))
                })
        };
        for origin in &cluster.provenance.origins {
            let host = origin.host.as_deref().filter(|&host| !origin.typed.is_kubectl() && is_node(host));
            hosts.push(((origin.start.source.0, origin.start.line), host.map(str::to_owned)));
        }
    }
    hosts.order_by_key(|it| it.0);
    hosts
}
