//! Whether a message is still true, for rules and catalogue entries alike. Whether an incident is over is decided in `recovery`.

pub(super) mod api_server;
pub(super) mod attempts;
pub(crate) mod background;
pub mod calls;
pub(super) mod complaints;
mod contradiction;
pub mod course;
mod drains;
mod events;
pub(crate) mod evictions;
mod logs;
pub mod noise;
pub(crate) mod ready;
pub mod requests;
mod rollouts;
pub(super) mod survived;

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::span::{SourceId, Span};
use porthole_base::time::Stamp;
use porthole_catalogue::chain::Chain;
use porthole_catalogue::entry::Harm;
use porthole_catalogue::schema::Role;
use porthole_model::cluster::Cluster;
use porthole_model::event::Event;
use porthole_model::failed_read::pod_not_found;
use porthole_model::health::Health;
use porthole_model::identity::WorkloadId;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::workload::replica_set;
use porthole_model::statement::{Carrier, RESIZE_PENDING, Statement};
use porthole_model::status::END_TIMES;
use porthole_model::status::conditions::is_summary;

use crate::read::Record;
use crate::read::recency::{ended_ago, is_deletion_recent, recovered_secs};
use crate::recovery::decision::end_of_run;
use crate::recovery::proof::NewerOutputs;
pub(crate) use events::{is_recent, lasted_secs};
pub(crate) use logs::{ends_log, object_of_log, starts_after};

/// The kubelet and the controllers repeat the message of an ongoing fault within this time: twice the longest back-off.
pub(crate) const RECENT_SECS: i64 = 600;
/// A stack trace or a crash report has at most this many lines.
pub(crate) const MAX_TRACE_LINES: u32 = 300;
/// A message that has not been repeated for this long is resolved, unless the state of its object says otherwise.
const OLD_SECS: i64 = 3_600;
/// A message recurs if it appears this often.
const MIN_REPEATS: u64 = 3;

/// Whether a message describes the present.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Standing {
    /// Its object is harmed.
    Current,
    /// Its object is healthy, but the message keeps recurring.
    Recurring,
    /// The text shows no state for its object, and nothing contradicts it.
    Unknown,
    Resolved(Resolution),
}

/// Why a message no longer describes a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Resolution {
    /// A later line reports success.
    Succeeded,
    /// A newer message or attempt has replaced it.
    Superseded,
    /// Its object is healthy now.
    Healthy,
    /// Its object no longer exists.
    Gone,
    /// It has not been repeated for a long time.
    Old,
    /// It may be recent, but nothing shows harm and it does not recur. It still counts as evidence for a rule.
    Isolated,
    /// It is too rare for an incident, but nothing shows that it is over. It counts as evidence, and prevents the all-clear.
    Occasional,
    /// It was collected in a bundle, which shows no state for its object.
    Unchosen,
    /// It is part of the normal replacement of a pod.
    Rollout,
    /// The program was told to stop just before it.
    Shutdown,
    /// It is no part of the fault: a failed read, an error that a program survived, or one that preceded the failed requests and is much rarer.
    Background,
}

/// Whether something that last happened this many seconds ago, such as an exit or an eviction, is over.
pub const fn is_old(ago_secs: i64) -> bool {
    ago_secs > OLD_SECS
}

/// What happened to each object, for looking up what followed a message.
pub(super) struct Timeline<'a> {
    cluster: &'a Cluster,
    events: BTreeMap<Option<&'a ObjectRef>, Vec<&'a Event>>,
    /// The events in the outputs that the user chose, by output, object and message.
    printed: BTreeMap<(Span, Option<&'a ObjectRef>, &'a str), &'a Event>,
    /// The age of the newest event.
    newest_secs: Option<i64>,
    shows_state: bool,
    /// The byte ranges of all logs, sorted, with overlapping ones joined.
    log_ranges: Vec<(SourceId, u32, u32)>,
    drains: drains::Drains<'a>,
    rollouts: rollouts::Rollouts<'a>,
    within: NewerOutputs<'a>,
    repaired_evictions: BTreeSet<&'a ObjectRef>,
}

impl<'a> Timeline<'a> {
    pub(super) fn new(cluster: &'a Cluster) -> Self {
        let mut events: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for event in &cluster.events {
            events.entry(event.object.as_ref()).or_default().push(event);
        }
        Self {
            cluster,
            events,
            printed: cluster
                .events
                .iter()
                .filter_map(|event| {
                    let output = cluster.provenance.origin(event.span).filter(|origin| !origin.collected)?;
                    Some(((output.start, event.object.as_ref(), event.message.as_str()), event))
                })
                .collect(),
            newest_secs: cluster.events.iter().filter_map(|event| event.age_secs).min(),
            shows_state: cluster.shows_state(),
            log_ranges: log_ranges(cluster),
            drains: drains::Drains::new(cluster),
            rollouts: rollouts::Rollouts::new(cluster),
            within: NewerOutputs::within(cluster),
            repaired_evictions: evictions::repaired(cluster),
        }
    }

    /// The standing of any statement.
    pub(super) fn standing(&self, statement: &Statement<'_>, record: Record<'a>, chain: Option<&Chain>) -> Standing {
        if let Some(resolution) = contradiction::refutation(self.cluster, record, chain) {
            return Standing::Resolved(resolution);
        }
        match (record, &statement.object) {
            _ if self.rollouts.is_wait(statement)
                || self.rollouts.is_of_predecessor(statement)
                || self.is_beside_state(statement.span) && self.rollouts.is_shutdown(statement) =>
            {
                Standing::Resolved(Resolution::Rollout)
            }
            (_, Some(id)) if self.repaired_evictions.contains(id) => Standing::Resolved(Resolution::Healthy),
            (_, Some(id)) if end_of_run(id, &self.within).is_some() => Standing::Resolved(Resolution::Superseded),
            (Record::Event(event), _) => self.of_event(event),
            _ if self.drains.got_past(statement) => Standing::Resolved(Resolution::Succeeded),
            (Record::Log(fact), _) => logs::of_fact(self.cluster, fact, self.shows_state),
            (Record::Other, Some(_)) if statement.state.is_some_and(|(name, _)| name == RESIZE_PENDING) => Standing::Current,
            // A container's last exit no longer matters once its pod has recovered.
            (Record::Other, Some(id)) if self.cluster.pods.contains_key(id) => match state_of(self.cluster, id) {
                State::Healthy => Standing::Resolved(Resolution::Healthy),
                State::Restarting => Standing::Recurring,
                State::Gone if is_leftover_pod(self.cluster, id) => Standing::Resolved(Resolution::Old),
                _ => Standing::Current,
            },
            (Record::Other, Some(id)) if self.is_beside_state(statement.span) && self.is_side_remark(statement, id) => {
                Standing::Resolved(Resolution::Isolated)
            }
            (Record::Other, Some(id)) if self.cluster.others.get(id).is_some_and(|it| is_deletion_recent(self.cluster, it)) => {
                Standing::Resolved(Resolution::Isolated)
            }
            (Record::Other, Some(_)) => Standing::Current,
            (Record::Other, None) if self.asks_for_deleted_pod(statement) => Standing::Resolved(Resolution::Gone),
            (Record::Other, None) if logs::is_installed_after(self.cluster, statement.span) => Standing::Resolved(Resolution::Superseded),
            // A collector tries many commands, and some fail on every cluster.
            (Record::Other, None) if self.is_beside_state(statement.span) && chain.is_none_or(is_minor) => {
                Standing::Resolved(Resolution::Isolated)
            }
            (Record::Other, None) => Standing::Unknown,
        }
    }

    /// Whether a status message is about a detail of an object that is not harmed, or about no known object.
    fn is_side_remark(&self, statement: &Statement<'_>, id: &ObjectRef) -> bool {
        if let Some(resource) = self.cluster.others.get(id).filter(|_| id.kind.is_custom() && !id.is_stand_in()) {
            return !resource.status().fails_as_whole();
        }
        let is_detail = |(name, value): (&str, &str)| matches!(value, "True" | "False") && !is_summary(name) && name != "Failed";
        id.is_stand_in() || id.kind != Kind::Node && statement.state.is_some_and(is_detail) && self.cluster.health(id) != Health::Harmed
    }

    /// Whether kubectl did not find a pod that its events show, and that was deleted before the pods were listed.
    fn asks_for_deleted_pod(&self, statement: &Statement<'_>) -> bool {
        let quoted = pod_not_found(statement.text);
        let pod = quoted.filter(|_| statement.carrier == Carrier::Answer).map(|name| ObjectRef::pod(statement.namespace, name));
        pod.is_some_and(|id| self.cluster.health(&id) == Health::Gone && self.cluster.events_about(&id).next().is_some())
    }

    /// Whether a line is part of a log.
    fn is_logged(&self, line: Span) -> bool {
        let after = self.log_ranges.partition_point(|(source, start, _)| (*source, *start) <= (line.source, line.start));
        let range = after.checked_sub(1).and_then(|at| self.log_ranges.get(at));
        range.is_some_and(|(source, _, end)| *source == line.source && line.start < *end)
    }

    /// Whether a line is in a bundle that also shows the state of objects.
    fn is_beside_state(&self, line: Span) -> bool {
        self.shows_state && self.cluster.provenance.is_collected(line)
    }
}

/// The health of a message's object, as far as it matters for the message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    Healthy,
    /// Ready at the moment, but it has just restarted again: a restart is not a recovery.
    Restarting,
    Harmed,
    Gone,
    Unknown,
}

fn log_ranges(cluster: &Cluster) -> Vec<(SourceId, u32, u32)> {
    let spans = cluster.log_texts.iter().map(|log| log.span);
    let mut ranges: Vec<_> = spans.map(|it| (it.source, it.start, it.end.max(it.start.saturating_add(1)))).collect();
    ranges.sort_unstable();
    ranges.dedup_by(|next, kept| {
        let overlaps = next.0 == kept.0 && next.1 <= kept.2;
        if overlaps {
            kept.2 = kept.2.max(next.2);
        }
        overlaps
    });
    ranges
}

fn is_minor(chain: &Chain) -> bool {
    chain.outer.entry.role() == Role::Generic || chain.harm() != Harm::Critical
}

/// Whether it is a pod in a bundle that ran once, for no workload, and ended a while ago. Installers leave such pods behind.
pub(crate) fn is_leftover_pod(cluster: &Cluster, id: &ObjectRef) -> bool {
    let Some(pod) = cluster.pods.get(id).filter(|pod| pod.has_finished()) else { return false };
    let is_collected = pod.status.as_ref().is_some_and(|it| cluster.provenance.is_collected(it.span));
    let runs_once = pod.owner.as_ref().is_none_or(|it| it.value.kind == Kind::ConfigMap) && pod.created.is_some();
    is_collected && runs_once && ended_ago(cluster, pod).or(pod.age_secs.as_ref().map(|it| it.value)) > Some(RECENT_SECS)
}

/// Whether a statement is the state of a custom resource in a bundle that ran once and failed long ago.
/// A resource that is meant to keep running also has a condition `Ready` or `Available`.
pub(crate) fn is_leftover_task(cluster: &Cluster, statement: &Statement<'_>) -> bool {
    let is_failure = statement.state.is_some() && cluster.provenance.is_collected(statement.span);
    let id = statement.object.as_ref().filter(|id| is_failure && matches!(id.kind, Kind::Other(_)));
    let Some(task) = id.and_then(|id| cluster.others.get(id)) else { return false };
    let condition = |name: &str| {
        let mut types = task.fields.iter().filter(|(path, field)| path.contains("onditions.") && field.value == name);
        types.find_map(|(path, _)| path.strip_suffix("type"))
    };
    let failed_ago = condition("Failed").filter(|_| statement.state == Some(("Failed", "True"))).and_then(|path| {
        let time = ["lastUpdateTime", "lastTransitionTime"].into_iter().find_map(|key| task.fields.get(&[path, key].concat()))?;
        cluster.since(task, Stamp::parse(&time.value)?)
    });
    let ended_ago = END_TIMES.iter().find_map(|path| cluster.since(task, Stamp::parse(task.text_at(path))?));
    failed_ago.or(ended_ago) > Some(OLD_SECS) && condition("Ready").is_none() && condition("Available").is_none()
}

fn state_of(cluster: &Cluster, id: &ObjectRef) -> State {
    match cluster.health(id) {
        Health::Harmed if is_leftover_pod(cluster, id) => State::Gone,
        Health::Healthy if keeps_restarting(cluster, id) => State::Restarting,
        Health::Healthy => State::Healthy,
        Health::Harmed => State::Harmed,
        // The pod that replaced it fails, too.
        Health::Gone if successor_fails(cluster, id) => State::Harmed,
        Health::Gone => State::Gone,
        Health::Unknown => State::Unknown,
    }
}

fn keeps_restarting(cluster: &Cluster, id: &ObjectRef) -> bool {
    let Some(pod) = cluster.pods.get(id).filter(|pod| !pod.has_finished()) else { return false };
    // An init container that has not failed runs again only in a new sandbox, as after a reboot. Those restarts are no crashes.
    let inits = pod.containers.iter().filter(|container| container.init && !container.sidecar && container.last_reason.is_none());
    let sandboxes = inits.filter_map(|init| init.restarts.as_ref()).map(|count| count.value).min().unwrap_or_default();
    let restarts = pod.restart_count().saturating_sub(sandboxes);
    // Without the time of the last restart, more than one an hour shows that it is recent.
    let hours = pod.age_secs.as_ref().map_or(0, |age| u64::try_from(age.value / OLD_SECS).unwrap_or_default());
    restarts >= MIN_REPEATS
        && recovered_secs(cluster, pod).is_none()
        && ended_ago(cluster, pod).map_or(restarts > hours, |ago| ago <= RECENT_SECS)
}

/// After a rollout, the successor has another spec, so the errors of the old pod say nothing about it.
/// Nor do they if the old pod started and its successor has not.
fn successor_fails(cluster: &Cluster, gone: &ObjectRef) -> bool {
    let workload = WorkloadId::of(gone);
    let old = Pod::new(gone.clone());
    let is_successor = |pod: &Pod| {
        let is_same_revision = replica_set(&old).zip(replica_set(pod)).is_none_or(|(old, new)| old == new);
        pod.id.kind == gone.kind
            && (workload.is_same(WorkloadId::of_replica(pod)) || workload == WorkloadId::of(&pod.id))
            && is_same_revision
    };
    let is_earlier_stage = |pod: &Pod| pod.state().is_starting() && cluster.events_about(gone).any(|it| it.reason == "Started");
    let mut namesakes = cluster.noteworthy_starting(workload.namespace(), workload.name());
    namesakes.any(|pod| is_successor(pod) && pod.is_well() == Some(false) && !is_earlier_stage(pod))
}
