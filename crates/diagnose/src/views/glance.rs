//! Since when an incident has lasted, and which of its commands are left to run.

use std::cmp::Reverse;

use porthole_base::command_line::CommandLine;
use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_base::pod_status::PodState;
use porthole_base::time::{Stamp, age};
use porthole_model::cluster::Cluster;
use porthole_model::health::Health;
use porthole_model::identity::is_same_host;
use porthole_model::moment::{self, Grade, Moment, MomentKind};
use porthole_model::object_ref::{NODE, ObjectRef};
use porthole_model::pod::{BACK_OFF_CAP_SECS, Pod};
use porthole_model::query::pods::{on_lost_node, pod_status};

use crate::families::hanging;
use crate::read::standing::RECENT_SECS;
use crate::result::diagnosis::Diagnosis;
use crate::result::finding::{Confidence, Finding, Place, Step};
use crate::result::incident::Incident;

/// How many objects of an incident, and of each of its findings, are searched for the first sign.
const MAX_OBJECTS: usize = 64;
const MAX_OBJECTS_OF_FINDING: usize = 16;

/// What to run next, without the commands that were answered: those that settle the incident, else those of its effects, else a wider
/// search. Empty once the cause is certain and its own commands are answered, because the next step is then the fix.
pub fn next_steps<'a>(diagnosis: &'a Diagnosis, incident: &'a Incident, answered: &dyn Fn(&Step) -> bool) -> Vec<&'a Step> {
    let is_open = |step: &&Step| !answered(step) || was_run_on_other_node(diagnosis, step);
    let open = |steps: &'a [Step]| Some(steps.iter().filter(is_open).collect::<Vec<_>>()).filter(|it| !it.is_empty());
    open(&incident.settle).or_else(|| further_steps(diagnosis, incident).find_map(open)).unwrap_or_default()
}

/// The commands to try after the incident's own, in groups.
pub(crate) fn further_steps<'a>(diagnosis: &'a Diagnosis, incident: &'a Incident) -> impl Iterator<Item = &'a [Step]> {
    let has_cause = diagnosis.causes.contains(&incident.root);
    let is_closed = has_cause && incident.confidence == Confidence::Certain;
    let effects = incident.effects.iter().filter(move |_| !is_closed).filter_map(|it| diagnosis.findings.get(it.finding));
    let wider = (!has_cause && !incident.settle.is_empty()).then_some(diagnosis.wider_search.as_slice());
    effects.map(|it| it.next.as_slice()).chain(wider)
}

/// Whether every prompt with the command of a step shows a different node from the one that the step names.
pub fn was_run_on_other_node(diagnosis: &Diagnosis, step: &Step) -> bool {
    let Place::Node(node) = &step.place else { return false };
    let command = step.line();
    let mut runs = diagnosis.shell_commands.iter().filter(|(_, typed)| command.was_run_as(&CommandLine::parse(typed))).peekable();
    node != NODE && runs.peek().is_some() && runs.all(|(host, _)| host.as_deref().is_some_and(|host| !is_same_host(host, node)))
}

/// The earliest dated sign of an incident, which may have begun before that. Restarts are ignored, because only the last one has a time.
pub fn first_sign(cluster: &Cluster, diagnosis: &Diagnosis, incident: &Incident) -> Option<Phrase> {
    let (secs, first) = age_and_start(cluster, diagnosis, incident)?;
    let ago = age(secs);
    Some(match first {
        Some(first) => {
            phrase!("{at} or earlier ({ago} before this output)", "最迟 {at}（这份输出之前 {ago}）", at = first.utc(), ago = ago)
        }
        None => phrase!("at least {ago} before this output", "至少在这份输出之前 {ago}", ago = ago),
    })
}

/// About this many restarts can follow each other before the back-off is at its longest.
const QUICK_RESTARTS: u64 = 10;

/// Seconds from the first sign of an incident to this output. `None` if a crash loop has more restarts than fit into that time, because the
/// sign is then only that of a late crash.
pub fn incident_age(cluster: &Cluster, diagnosis: &Diagnosis, incident: &Incident) -> Option<i64> {
    let (secs, _) = age_and_start(cluster, diagnosis, incident)?;
    let pods = diagnosis.findings.get(incident.root)?.objects().take(MAX_OBJECTS_OF_FINDING).filter_map(|id| cluster.pods.get(id));
    let looping = pods.filter(|pod| pod_status(pod).ends_with("CrashLoopBackOff"));
    let restarts = looping.filter_map(|pod| Some(pod.restarts.as_ref()?.value.count)).max();
    let slow_restarts = restarts.unwrap_or_default().saturating_sub(QUICK_RESTARTS);
    (slow_restarts <= (secs / BACK_OFF_CAP_SECS).unsigned_abs()).then_some(secs)
}

/// The age of the first sign in seconds, and its time if the text has one.
pub(crate) fn age_and_start(cluster: &Cluster, diagnosis: &Diagnosis, incident: &Incident) -> Option<(i64, Option<Stamp>)> {
    let findings = || incident.findings().filter_map(|at| diagnosis.findings.get(at));
    let end = moment::newest_time(cluster);
    let objects = findings().flat_map(|it| it.objects().take(MAX_OBJECTS_OF_FINDING)).take(MAX_OBJECTS);
    let of_states = objects.filter(|id| cluster.health(id) != Health::Healthy).filter_map(|id| start_of_trouble(cluster, id));
    let of_messages = findings().filter_map(|finding| finding.first_seen_secs());
    let first = of_states.chain(of_messages.map(|secs| Stamp(end.0.saturating_sub(secs)))).min();
    let dated_secs = first.map(|first| end.0.saturating_sub(first.0));
    // Ages count from when the output was printed, which can be much later than the newest time in it.
    // A pod on a failing node may have been waiting for a reason of its own.
    let is_own = |finding: &Finding, id: &ObjectRef| finding.subject.kind != Kind::Node || id.kind == Kind::Node;
    let own = findings().flat_map(|finding| finding.objects().filter(move |id| is_own(finding, id)));
    let pods = own.flat_map(|id| {
        let on_node = cluster.pods_on(&id.name).filter(move |pod| id.kind == Kind::Node && on_lost_node(cluster, pod) && pod.is_over());
        cluster.pods.get(id).into_iter().chain(on_node)
    });
    let stuck_secs = pods.take(MAX_OBJECTS).filter_map(|pod| stuck_secs(cluster, pod)).max();
    Some((dated_secs.max(stuck_secs)?, first.filter(|_| end != Stamp(0) && dated_secs >= stuck_secs)))
}

/// The first of an object's events and conditions that lead up to its last one. Those before a long pause belong to an earlier fault.
fn start_of_trouble(cluster: &Cluster, id: &ObjectRef) -> Option<Stamp> {
    let mut signs = moment::moments_of(cluster, id);
    signs.retain(|sign| {
        sign.grade > Grade::Normal && matches!(sign.what, MomentKind::Event(_) | MomentKind::Condition(..) | MomentKind::Deleted)
    });
    // A condition or a deletion lasts until now.
    let end_of = |sign: &Moment| if matches!(sign.what, MomentKind::Event(_)) { sign.to.0 } else { i64::MAX };
    signs.order_by_key(|sign| Reverse(end_of(sign)));
    let mut start = signs.first()?.from;
    for sign in &signs {
        if end_of(sign) >= start.0.saturating_sub(RECENT_SECS) {
            start = start.min(sign.from);
        }
    }
    Some(start)
}

/// For how many seconds a pod has been terminating, or has been waiting for its first start.
fn stuck_secs(cluster: &Cluster, pod: &Pod) -> Option<i64> {
    match pod.state() {
        PodState::Terminating => hanging::since(cluster, pod).map(|(secs, _)| secs),
        state if state.is_waiting() && !pod.has_restarted() => pod.age_secs.as_ref().map(|age| age.value),
        _ => None,
    }
}
