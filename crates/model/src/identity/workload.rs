//! Which workload a pod or a revision belongs to, in a form that is equal for all outputs, times and clusters.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::strings::{MAX_PREFIX_LEN, has_random_end, split_last_part, without_generated, without_ordinal};

use crate::cluster::Cluster;
use crate::object_ref::ObjectRef;
use crate::pod::Pod;
use crate::query::workload::makes_equal;

/// A workload, or any other object that outlasts the pods, revisions, runs or endpoints that stand for it.
/// Equal names of different kinds are different workloads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct WorkloadId<'a> {
    namespace: Option<&'a str>,
    name: &'a str,
    /// `None` if a pod's name shows only that a controller has added five random characters, as a DaemonSet or a Job does.
    kind: Option<&'a Kind>,
}

impl<'a> WorkloadId<'a> {
    /// By the object's name alone. A pod with a fixed name, such as `db-0`, stands for itself, because it is replaced under that name.
    pub fn of(id: &'a ObjectRef) -> Self {
        let without_hash = without_generated(&id.name, false);
        let (kind, name) = match id.kind {
            Kind::Pod => by_pod_name(&id.name),
            Kind::ReplicaSet if without_hash != id.name => (Some(&Kind::Deployment), without_hash),
            Kind::Job if let Some((cron_job, _)) = scheduled_run(&id.name) => (Some(&Kind::CronJob), cron_job),
            Kind::Endpoints => (Some(&Kind::Service), id.name.as_str()),
            Kind::EndpointSlice => (Some(&Kind::Service), without_generated(&id.name, true)),
            _ => (Some(&id.kind), id.name.as_str()),
        };
        Self { namespace: id.namespace.as_deref(), name, kind }
    }

    /// [`Self::of`], with the kind that a pod's owner gives where its name leaves that open.
    pub fn in_cluster(cluster: &'a Cluster, id: &'a ObjectRef) -> Self {
        cluster.pods.get(id).map_or_else(|| Self::of(id), Self::with_owner_kind)
    }

    /// The workload of which a pod is a replica or a run. A static pod and a step of a workflow stand for themselves.
    pub fn of_replica(pod: &'a Pod) -> Self {
        let namespace = pod.id.namespace.as_deref();
        match pod.owner.as_ref().map(|owner| &owner.value) {
            Some(owner) if makes_equal(owner) => Self { namespace, ..Self::of(owner) },
            Some(_) => Self { namespace, name: &pod.id.name, kind: Some(&Kind::Pod) },
            None => Self::of(&pod.id),
        }
    }

    /// Also joins pods that may not be replicas: those of any owner, and `db-0` with `db-1`. A diagnosis must not assume that they are equal.
    pub fn around(pod: &'a Pod) -> Self {
        let namespace = pod.id.namespace.as_deref();
        match pod.owner.as_ref().map(|owner| &owner.value).filter(|owner| owner.kind != Kind::Node) {
            Some(owner) => Self { namespace, ..Self::of(owner) },
            None if let Some(name) = without_ordinal(&pod.id.name) => Self { namespace, name, kind: Some(&Kind::StatefulSet) },
            None => Self::of_replica(pod),
        }
    }

    /// Whether it is a Job or a `CronJob`, whose pods are meant to end.
    pub fn is_task(self) -> bool {
        matches!(self.kind, Some(Kind::Job | Kind::CronJob))
    }

    /// What the attempts at one task share: the `CronJob`, or else the Job's name without a generated end.
    pub fn of_task(job: &'a ObjectRef) -> Self {
        match Self::of(job) {
            own if own.kind == Some(&Kind::Job) => Self { name: without_generated(own.name, true), ..own },
            scheduled => scheduled,
        }
    }

    fn with_owner_kind(pod: &'a Pod) -> Self {
        let (by_name, by_owner) = (Self::of(&pod.id), Self::of_replica(pod));
        if by_name.kind.is_none() && by_name.is_same(by_owner) { by_owner } else { by_name }
    }

    pub const fn kind(self) -> Option<&'a Kind> {
        self.kind
    }

    pub const fn name(self) -> &'a str {
        self.name
    }

    pub const fn namespace(self) -> Option<&'a str> {
        self.namespace
    }

    /// The same workload for outputs of which some lack the namespace.
    pub const fn in_namespace(self, namespace: Option<&'a str>) -> Self {
        Self { namespace, ..self }
    }

    /// Unlike `==`, an unknown kind matches every kind whose pods have such names.
    pub fn is_same(self, other: WorkloadId<'_>) -> bool {
        let is_same_kind = match (self.kind, other.kind) {
            (Some(own), Some(its)) => own == its,
            (Some(known), None) | (None, Some(known)) => adds_only_random_end(known),
            (None, None) => true,
        };
        is_same_kind && self.name == other.name && self.namespace == other.namespace
    }

    /// Whether a pod is one of its own, by the pod's name or by its owner. The namespaces are not compared.
    pub fn has_pod(self, pod: &Pod) -> bool {
        let own = self.in_namespace(pod.id.namespace.as_deref());
        own.is_same(WorkloadId::with_owner_kind(pod)) || own.is_same(WorkloadId::around(pod))
    }

    /// Its replicas or runs, in order.
    pub fn replicas<'c>(self, cluster: &'c Cluster) -> impl Iterator<Item = &'c Pod> + use<'a, 'c> {
        cluster.pods_related(self.namespace, self.name).filter(move |pod| self.is_same(WorkloadId::of_replica(pod)))
    }

    /// The values whose key [is the same](Self::is_same).
    pub fn values_in<T>(self, map: &'a BTreeMap<Self, T>) -> impl Iterator<Item = &'a T> {
        let namesakes = map.range(Self { kind: None, ..self }..).take_while(move |(key, _)| self.is_namesake(**key));
        namesakes.filter(move |(key, _)| self.is_same(**key)).map(|(_, value)| value)
    }

    pub fn is_in(self, set: &BTreeSet<Self>) -> bool {
        set.range(Self { kind: None, ..self }..).take_while(|other| self.is_namesake(**other)).any(|other| self.is_same(*other))
    }

    fn is_namesake(self, other: Self) -> bool {
        (self.namespace, self.name) == (other.namespace, other.name)
    }
}

fn by_pod_name(name: &str) -> (Option<&'static Kind>, &str) {
    let stem = without_generated(name, true);
    if let Some((owner, _)) = split_last_part(name).filter(|_| has_random_end(name)) {
        return match scheduled_run(owner) {
            Some((cron_job, _)) => (Some(&Kind::CronJob), cron_job),
            None if stem != owner => (Some(&Kind::Deployment), stem),
            None => (None, stem),
        };
    }
    if stem == name || scheduled_run(name).is_some() {
        return (Some(&Kind::Pod), name);
    }
    // Kubernetes cuts a long name before it adds the random characters, so only a part of the hash is left.
    let has_cut_hash = name.len() > MAX_PREFIX_LEN && stem.len() < MAX_PREFIX_LEN;
    (has_cut_hash.then_some(&Kind::Deployment), stem)
}

/// The `CronJob` that a Job's name suggests, and the number of the run: (`backup`, 29923320) for `backup-29923320`. The controller uses the
/// scheduled minute since 1970, and other schedulers a date or a time. The hash of a ReplicaSet can be all digits too, but is seldom a time.
pub fn scheduled_run(job: &str) -> Option<(&str, u64)> {
    let (task, number) = split_last_part(job)?;
    let run: u64 = number.parse().ok()?;
    let is_time = match run {
        // The minute, or a date.
        20_000_000..40_000_000 => true,
        // Helm names a release after the current second. Older controllers used the second too, but always a whole minute.
        1_000_000_000..2_000_000_000 => run.is_multiple_of(60),
        // A date with the hour, or a longer time.
        2_015_000_000..2_050_000_000 | 100_000_000_000.. => true,
        _ => false,
    };
    is_time.then_some((task, run))
}

fn adds_only_random_end(kind: &Kind) -> bool {
    matches!(kind, Kind::DaemonSet | Kind::Job | Kind::ReplicaSet | Kind::ReplicationController | Kind::Other(_))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_objects_of_one_workload_are_the_same() {
        for (one, other, is_same) in [
            ("report-7d9c6b5f4-q4w8z", "report-6b7c9d8f5-m7n4p", true),
            ("report-7d9c6b5f4-q4w8z", "deploy/report", true),
            ("report-7d9c6b5f4-q4w8z", "rs/report-6b7c9d8f5", true),
            ("report-29876540-x2k8q", "report-29876598-z4k8q", true),
            ("report-29876540-x2k8q", "job/report-29876570", true),
            ("report-x2k8q", "ds/report", true),
            ("report-x2k8q", "job/report", true),
            ("report-7d9c6b5f4-q4w8z", "report-29876598-x2k8q", false),
            ("report-7d9c6b5f4-q4w8z", "report-x2k8q", false),
            ("report-7d9c6b5f4-q4w8z", "svc/report", false),
            ("report-x2k8q", "deploy/report", false),
            ("ds/report", "job/report", false),
            ("report-29876545", "report-29876598", false),
            ("db-0", "db-1", false),
        ] {
            let [one, other] = [one, other].map(|name| ObjectRef::pod(Some("shop"), name));
            let (own, its) = (WorkloadId::of(&one), WorkloadId::of(&other));
            assert_eq!((own.is_same(its), its.is_in(&BTreeSet::from([own]))), (is_same, is_same), "{one} and {other}");
        }
    }
}
