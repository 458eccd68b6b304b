//! The key moments of an incident: the change, the first failure, its effect, and the last failure or the repair.
//!
//! A label says only what happened at its time. The text may begin after the incident, so no moment is called its start.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::time::Stamp;
use porthole_base::{phrase, text};
use porthole_model::cluster::Cluster;
use porthole_model::health::Health;
use porthole_model::history::EarlierState;
use porthole_model::identity::WorkloadId;
use porthole_model::moment::{Grade, Moment, MomentKind, moments_of};
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use serde::{Deserialize, Serialize};

use crate::result::diagnosis::Diagnosis;
use crate::result::finding::Finding;
use crate::result::incident::Incident;

const MAX_MOMENTS: usize = 5;

pub(crate) const STILL_FAILING: Text = text!("Still failing", "仍未恢复");

/// A printed age counts from its output, which can be much later than the newest time in the text. So the two are never converted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum When {
    At(Stamp),
    SecondsAgo(i64),
}

impl When {
    const fn is_clock(self) -> bool {
        matches!(self, Self::At(_))
    }

    /// Sorts times of the same kind, the oldest first.
    pub(crate) const fn order(self) -> i64 {
        match self {
            Self::At(time) => time.0,
            Self::SecondsAgo(secs) => -secs,
        }
    }
}

/// In the order in which simultaneous moments are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Stage {
    /// What was there before the incident.
    Before,
    Change,
    Failure,
    /// The first error in a log, which may be only its tail.
    Logged,
    Effect,
    LastCrash,
    StillFailing,
    Confirmed,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyMoment {
    pub when: When,
    pub stage: Stage,
    /// Two or three words.
    pub label: Phrase,
}

impl KeyMoment {
    pub(crate) fn new(when: When, stage: Stage, label: Text) -> Self {
        Self { when, stage, label: label.phrase() }
    }
}

/// The moments of an open incident, the oldest first. Empty unless the text dates two.
pub fn of_open(cluster: &Cluster, diagnosis: &Diagnosis, incident: &Incident) -> Vec<KeyMoment> {
    let moments = while_failing(cluster, diagnosis, incident);
    if moments.len() < 2 { Vec::new() } else { moments }
}

/// Whether the moments are worth their room. The verdict already says that it fails, and for how long.
pub fn adds_fact(moments: &[KeyMoment]) -> bool {
    moments.len() > 2 || moments.iter().any(|moment| matches!(moment.stage, Stage::Change | Stage::Confirmed))
}

/// The moments of an incident of an earlier state, followed by those of its repair.
pub(crate) fn of_past(
    cluster: &Cluster,
    earlier: &EarlierState,
    diagnosis: &Diagnosis,
    incident: &Incident,
    is_confirmed: bool,
) -> Vec<KeyMoment> {
    let mut moments = while_failing(&earlier.cluster, diagnosis, incident);
    // The text does not show how long ago the earlier ages were printed.
    moments.retain(|moment| moment.when.is_clock() && moment.stage != Stage::StillFailing);
    let Some(last) = moments.last().map(|moment| moment.when.order()) else { return Vec::new() };
    let follows = |when: &When| !when.is_clock() || when.order() >= last;
    let root = diagnosis.findings.get(incident.root);
    let new_pod = root.and_then(|root| first_new_pod(cluster, &earlier.cluster, &root.subject)).filter(follows);
    let mut repair: Vec<KeyMoment> =
        new_pod.map(|when| KeyMoment::new(when, Stage::Change, text!("New pod", "新 Pod 创建"))).into_iter().collect();
    if is_confirmed {
        let time = cluster.now.as_ref().filter(|now| earlier.precedes(now.span)).map(|now| When::At(now.value));
        let when = time.filter(follows).unwrap_or(When::SecondsAgo(0));
        repair.push(KeyMoment::new(when, Stage::Confirmed, text!("Repair confirmed", "确认已修复")));
    }
    moments.truncate(MAX_MOMENTS - repair.len());
    moments.extend(repair);
    if moments.len() < 2 { Vec::new() } else { moments }
}

/// Whether a moment can be the first sign of a fault. A restart replaces the last exit, the log and the conditions of a pod.
pub fn can_be_first(cluster: &Cluster, id: &ObjectRef, moment: &Moment) -> bool {
    match moment.what {
        _ if moment.grade == Grade::Normal => false,
        MomentKind::Changed(_) => false,
        MomentKind::Restarted | MomentKind::Ended(..) => moment.count <= 1,
        MomentKind::Log(_) | MomentKind::Condition(..) => !cluster.pods.get(id).is_some_and(Pod::has_restarted),
        _ => true,
    }
}

/// At most one moment of each stage, all with a clock time or all with an age.
fn while_failing(cluster: &Cluster, diagnosis: &Diagnosis, incident: &Incident) -> Vec<KeyMoment> {
    let Some(root) = diagnosis.findings.get(incident.root) else { return Vec::new() };
    let mut all = of_state(cluster, &root.subject);
    for finding in incident.findings().filter_map(|at| diagnosis.findings.get(at)) {
        all.extend(of_finding(finding, root));
    }
    let starts = || all.iter().filter(|moment| moment.stage < Stage::LastCrash);
    if starts().next().is_none() {
        return Vec::new();
    }
    let has_clock = starts().any(|moment| moment.when.is_clock());
    // After a further paste, the state of the object may be older than the end of the text.
    if cluster.health(&root.subject) == Health::Harmed && cluster.history.earlier.is_empty() {
        let now = cluster.now.as_ref().filter(|_| has_clock).map_or(When::SecondsAgo(0), |now| When::At(now.value));
        all.push(KeyMoment::new(now, Stage::StillFailing, STILL_FAILING));
    }
    all.retain(|moment| moment.when.is_clock() == has_clock);
    all.order_by_key(|moment| (moment.when.order(), moment.stage));
    let first = |stage: Stage, from: Option<i64>| all.iter().find(|moment| moment.stage == stage && Some(moment.when.order()) >= from);
    let last = |stage: Stage| all.iter().rfind(|moment| moment.stage == stage);
    let (change, failure) = (first(Stage::Change, None), first(Stage::Failure, None));
    // Errors from before the cause, such as those while a caller starts, are not its effect.
    let effect = first(Stage::Effect, change.into_iter().chain(failure).map(|moment| moment.when.order()).min());
    let logged = first(Stage::Logged, None).filter(|logged| effect.is_none_or(|effect| logged.when.order() <= effect.when.order()));
    let mut chosen: Vec<KeyMoment> = [change, failure.or(logged), effect].into_iter().flatten().cloned().collect();
    let oldest = chosen.iter().map(|moment| moment.when.order()).min();
    chosen.extend(last(Stage::LastCrash).filter(|crash| Some(crash.when.order()) >= oldest).cloned());
    chosen.order_by_key(|moment| (moment.when.order(), moment.stage));
    let newest = chosen.last().map(|moment| moment.when.order());
    chosen.extend(last(Stage::StillFailing).filter(|end| Some(end.when.order()) > newest).cloned());
    chosen
}

/// The moments that a finding has from its messages. A failure in a different workload from the root's is an effect.
fn of_finding(finding: &Finding, root: &Finding) -> Vec<KeyMoment> {
    let mut moments = finding.moments.clone();
    if !WorkloadId::of(&finding.subject).is_same(WorkloadId::of(&root.subject)) {
        moments.retain(|moment| moment.stage != Stage::Change);
        for moment in moments.iter_mut().filter(|moment| matches!(moment.stage, Stage::Failure | Stage::Logged)) {
            let name = WorkloadId::of(&finding.subject).name();
            moment.stage = Stage::Effect;
            moment.label = phrase!("{name} affected", "{name} 受影响", name = name);
        }
    }
    moments
}

/// The moments in the status of a pod or a node.
fn of_state(cluster: &Cluster, id: &ObjectRef) -> Vec<KeyMoment> {
    if !matches!(id.kind, Kind::Pod | Kind::Node) {
        return Vec::new();
    }
    let mut found = Vec::new();
    for moment in moments_of(cluster, id).iter().filter(|moment| moment.grade > Grade::Normal) {
        let is_first = can_be_first(cluster, id, moment);
        let label = match &moment.what {
            MomentKind::Condition(kind, _) if is_first && kind == "PodScheduled" => text!("Scheduling fails", "调度失败"),
            MomentKind::Condition(kind, _) if is_first && kind == "Ready" && id.kind == Kind::Node => text!("Node not ready", "节点未就绪"),
            MomentKind::Condition(kind, _) if is_first && kind == "Ready" => text!("Pod not ready", "Pod 未就绪"),
            MomentKind::Ended(_, reason) if reason == "OOMKilled" => text!("Last OOM kill", "最近一次 OOM"),
            MomentKind::Ended(..) => text!("Last exit", "最近一次退出"),
            _ => continue,
        };
        let stage = if matches!(moment.what, MomentKind::Ended(..)) { Stage::LastCrash } else { Stage::Failure };
        found.push(KeyMoment::new(When::At(moment.from), stage, label));
    }
    found
}

/// When the oldest healthy pod of a workload was created that the earlier state did not have.
fn first_new_pod(cluster: &Cluster, earlier: &Cluster, id: &ObjectRef) -> Option<When> {
    let workload = WorkloadId::of(id);
    let (namespace, name) = (workload.namespace(), workload.name());
    let is_new = |pod: &&Pod| workload.has_pod(pod) && !earlier.pods.contains_key(&pod.id) && cluster.health(&pod.id) == Health::Healthy;
    let pods = || cluster.pods_starting(namespace, name).filter(is_new);
    // Without a pod in the earlier state, every pod would look new.
    earlier.pods_starting(namespace, name).next()?;
    let created = pods().filter_map(|pod| Some(pod.created.as_ref()?.value)).min();
    created.map(When::At).or_else(|| pods().filter_map(Pod::printed_age_secs).max().map(When::SecondsAgo))
}
