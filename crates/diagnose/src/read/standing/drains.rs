//! Whether a drain got past a refused eviction. kubectl retries until the pod's budget allows it.

use std::collections::BTreeMap;

use porthole_base::span::Span;
use porthole_model::cluster::Cluster;
use porthole_model::log_fact::DRAIN_DONE;
use porthole_model::statement::Statement;

/// The successes that drains have reported.
pub(super) struct Drains<'a> {
    cluster: &'a Cluster,
    /// The last line that reports each pod as evicted.
    evicted: BTreeMap<&'a str, Span>,
    /// The last line that reports a node as drained, for each run of the command.
    drained: BTreeMap<Run, Span>,
}

/// The source and the line of a command; 0 if no command is visible.
type Run = (u32, u32);

impl<'a> Drains<'a> {
    pub(super) fn new(cluster: &'a Cluster) -> Self {
        let facts = |signature: &'static str| cluster.logs.iter().filter(move |it| it.signature == signature);
        Self {
            cluster,
            evicted: facts("eviction-done").filter_map(|it| Some((it.name.as_deref()?, it.last_span))).collect(),
            drained: facts(DRAIN_DONE).map(|it| (run_of(cluster, it.last_span), it.last_span)).collect(),
        }
    }

    /// Whether a statement is a refused eviction, and a later line reports that the pod was evicted or the same run has finished.
    pub(super) fn got_past(&self, statement: &Statement<'_>) -> bool {
        let Some(rest) = statement.text.strip_prefix("error when evicting ") else { return false };
        let line = statement.span;
        let of_pod = rest.split('"').nth(1).and_then(|pod| self.evicted.get(pod));
        let of_run = self.drained.get(&run_of(self.cluster, line));
        of_pod.into_iter().chain(of_run).any(|done| self.cluster.provenance.timing.follows(*done, line))
    }
}

fn run_of(cluster: &Cluster, line: Span) -> Run {
    (line.source.0, cluster.provenance.origin(line).map_or(0, |it| it.command_line))
}
