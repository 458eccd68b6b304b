//! The revisions of workloads, and what the newest one has changed.

mod settings;
pub mod template;

use std::collections::BTreeMap;

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::time::Stamp;

use crate::cluster::{Cluster, Other};
use crate::object_ref::ObjectRef;
use crate::pod::{Container, Pod};
use crate::rollout::template::{Difference, Template, differences};

/// A revision that has been in place for longer has probably worked, and the one before it may be long obsolete.
pub const MAX_AGE_SECS: i64 = 86_400;
/// A younger revision that was restarted may never have worked.
const UNPROVED_SECS: i64 = 3_600;
/// How long the first new pod may take to serve.
const START_SECS: i64 = 120;

/// The number of a revision, and its ReplicaSet or `ControllerRevision`.
pub type Revision<'a> = (i64, &'a Other);

/// A recent change to the pod template of a workload.
pub struct Rollout<'a> {
    pub workload: ObjectRef,
    pub revision: i64,
    pub began: Stamp,
    pub age_secs: i64,
    /// Whether the rollout itself has left the newest time in the text, so that it may be much older.
    pub is_age_unknown: bool,
    /// The revision that it is compared with, if that is not the one before it.
    pub earlier: Option<i64>,
    /// Empty if the text shows none.
    pub differences: Vec<Difference<'a>>,
    /// Whether the compared revision has ready pods, and this one has none.
    pub only_previous_works: bool,
    /// Whether it has pods, and none of them has ever run.
    pub has_never_run: bool,
}

pub struct Rollouts<'a> {
    /// For each workload, the oldest first.
    revisions: BTreeMap<ObjectRef, Vec<Revision<'a>>>,
    /// Sorted by workload.
    pub recent: Vec<Rollout<'a>>,
}

impl<'a> Rollouts<'a> {
    pub fn new(cluster: &'a Cluster) -> Self {
        let mut revisions: BTreeMap<ObjectRef, Vec<Revision<'a>>> = BTreeMap::new();
        for object in cluster.others_of(&Kind::ReplicaSet).chain(cluster.others_of(&Kind::parse("ControllerRevision"))) {
            if let Some((number, owner)) = revision_of(object).zip(cluster.owners(&object.id).next()) {
                revisions.entry(owner).or_default().push((number, object));
            }
        }
        for history in revisions.values_mut() {
            history.order_by_key(|(number, _)| *number);
        }
        let recent = revisions.iter().filter_map(|(workload, history)| Rollout::new(cluster, workload, history)).collect();
        Self { revisions, recent }
    }

    pub fn revisions_of(&self, workload: &ObjectRef) -> &[Revision<'a>] {
        self.revisions.get(workload).map_or(&[], Vec::as_slice)
    }

    pub fn of(&self, workload: &ObjectRef) -> Option<&Rollout<'a>> {
        self.recent.get(self.recent.binary_search_by(|rollout| rollout.workload.cmp(workload)).ok()?)
    }

    pub fn latest(&self) -> Option<&Rollout<'a>> {
        self.recent.iter().max_by_key(|rollout| rollout.began)
    }
}

impl<'a> Rollout<'a> {
    fn new(cluster: &'a Cluster, workload: &ObjectRef, history: &[Revision<'a>]) -> Option<Self> {
        let (&(revision, new), earlier) = history.split_last()?;
        let &(previous, last) = earlier.last()?;
        // A rollback reuses an older revision, whose age is not that of the change.
        let began = created(new).filter(|began| Some(*began) >= created(last))?;
        let age_secs = cluster.age_of(new).filter(|age| *age <= MAX_AGE_SECS)?;
        let (number, old) = last_working(cluster, earlier, new)?;
        let mut pods = cluster.pods_starting(new.id.namespace.as_deref(), &new.id.name).peekable();
        let is_waiting = |pod: &Pod| !pod.containers.is_empty() && !pod.containers.iter().any(Container::has_run);
        Some(Self {
            workload: workload.clone(),
            revision,
            began,
            age_secs,
            is_age_unknown: age_secs <= START_SECS && !shows_present(cluster),
            earlier: Some(number).filter(|number| *number != previous),
            differences: differences(template_of(cluster, old)?, template_of(cluster, new)?),
            only_previous_works: ready_pods(old) > Some(0) && ready_pods(new) == Some(0),
            has_never_run: pods.peek().is_some() && pods.all(is_waiting),
        })
    }

    /// Whether the first new pods started at about this time.
    pub fn just_precedes(&self, time: Stamp) -> bool {
        just_precedes(self.began, time)
    }
}

/// Events, logs, heartbeats and printed ages are about the present. The other times of an object stand still while nothing changes.
fn shows_present(cluster: &Cluster) -> bool {
    let has_logs = !cluster.logs.is_empty() || !cluster.observations.traffic.is_empty();
    has_logs || !cluster.events.is_empty() || !cluster.nodes.is_empty() || cluster.pods.values().any(|pod| pod.printed_age_secs().is_some())
}

/// Whether a change can have taken effect at about this time.
pub fn just_precedes(change: Stamp, time: Stamp) -> bool {
    (0..=START_SECS).contains(&(time.0 - change.0))
}

pub fn template_of<'a>(cluster: &'a Cluster, revision: &Other) -> Option<Template<'a>> {
    Template::of(cluster.graph.spec(&revision.id)?)
}

pub(super) fn ready_pods(revision: &Other) -> Option<u64> {
    revision.replicas().map(|count| count.ready)
}

pub(super) fn created(object: &Other) -> Option<Stamp> {
    Stamp::parse(object.text_at("metadata.creationTimestamp"))
}

/// The newest earlier revision with ready pods. Else the last one, skipping recent ones that differ from `new` only by a restart.
fn last_working<'a>(cluster: &Cluster, earlier: &[Revision<'a>], new: &Other) -> Option<Revision<'a>> {
    if let Some(serving) = earlier.iter().rfind(|(_, revision)| ready_pods(revision) > Some(0)) {
        return Some(*serving);
    }
    let was_restarted = |revision: &Other| {
        let templates = template_of(cluster, revision).zip(template_of(cluster, new));
        cluster.age_of(revision).is_some_and(|age| age <= UNPROVED_SECS)
            && templates.is_some_and(|(old, new)| differences(old, new).iter().all(Difference::is_restart))
    };
    earlier.iter().rfind(|(_, revision)| !was_restarted(revision)).or(earlier.last()).copied()
}

/// The revision that a Deployment has, or that an object stores.
pub fn revision_of(object: &Other) -> Option<i64> {
    let stored = object.at("metadata.annotations.deployment.kubernetes.io/revision").or_else(|| object.at("revision"));
    let described =
        || object.field(&["Annotations"])?.value.lines().find_map(|line| line.strip_prefix("deployment.kubernetes.io/revision: "));
    stored.map(|seen| seen.value.as_str()).or_else(described)?.trim().parse().ok()
}
