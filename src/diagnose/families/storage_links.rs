//! Links from findings about storage to the pods and claims that wait for it.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnose::prelude::*;
use crate::diagnose::texts::families_storage_links as texts;
use crate::model::event::Event;
use crate::model::query::storage::{claims_of, driver_name_parts, event_driver, storage_class};
use crate::model::query::workload::workload_name;

/// The links from a claim without a volume to the pods that wait for it.
pub(crate) const WAITING_PODS: &[Link] =
    &[Link::new("pvc-unbound", same_claim).tied(Tie::Claim), Link::new("sched-no-event", same_claim).tied(Tie::Claim)];

/// Pods wait because their claim has no volume.
pub fn same_claim(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let pods = effect.also.iter().chain([&effect.subject]).filter_map(|id| input.pods.get(id));
    // A table does not show the volumes of a pod. Then the scheduler's reason or the name of the claim connects them.
    let fits = |pod: &Pod| effect.id == "pvc-unbound" || cause.subject.name.contains(workload_name(pod));
    let uses = |pod: &Pod| {
        let claims = claims_of(input, pod);
        let is_unknown = claims.is_empty() && effect.subject.kind != Kind::PersistentVolumeClaim && pod.containers.is_empty();
        pod.id.namespace == cause.subject.namespace && (claims.contains(&cause.subject.name) || is_unknown && fits(pod))
    };
    let same = effect.subject == cause.subject || pods.into_iter().any(uses);
    same.then(uses_claim)
}

/// The pods are the provisioner of the claim.
pub fn link_provisioner(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let by_event = input.events_about(&effect.subject).find_map(event_driver);
    let class = || storage_class(input.others.get(&effect.subject)?);
    let by_class = || {
        let class = class()?;
        let all = input.others_of(&Kind::StorageClass).find(|it| it.id.name.split(' ').next() == Some(class))?;
        all.known_at("provisioner").map(|it| it.value.as_str())
    };
    let driver = by_event.or_else(by_class)?;
    let words = driver_name_parts(driver);
    let its = |pod: &Pod| {
        let named = |word: &&str| pod.id.name.contains(word) || pod.id.namespace.as_deref().is_some_and(|it| it.contains(word));
        (pod.id.name.contains("provisioner") || pod.id.name.contains("controller")) && words.iter().any(named)
    };
    let mut pods = cause.objects().filter_map(|id| input.pods.get(id));
    pods.any(its).then(|| say!(pods_belong_provisions, driver))
}

/// The pods are the driver's plugin on the node of the waiting pod.
pub fn link_node_plugin(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let driver = |it: &'_ Event| it.message.split_once("driver name ").and_then(|(_, rest)| rest.split(' ').next()).map(str::to_owned);
    let driver = input.events_about(&effect.subject).find_map(driver)?;
    let words = driver_name_parts(&driver);
    let node = input.pods.get(&effect.subject)?.node.as_ref()?;
    let its = |pod: &Pod| {
        let named = words.iter().any(|word| pod.id.name.contains(word)) && !pod.id.name.contains("controller");
        named && pod.id.name != effect.subject.name && pod.node.as_ref().is_some_and(|it| it.value == node.value)
    };
    let mut pods = cause.objects().filter_map(|id| input.pods.get(id));
    pods.any(its).then(|| say!(plugin_node, driver))
}

/// The reason that [`same_claim`] gives.
pub(crate) fn uses_claim() -> Wording {
    say!(pod_uses_unbound)
}

/// The answers of [`same_claim`] for many effects, with each pod read once. The two must be changed together.
#[derive(Default)]
pub(crate) struct ClaimUsers<'a> {
    subjects: BTreeMap<&'a ObjectRef, Vec<usize>>,
    /// By the namespace and name of a claim that a pod is known to use.
    names: BTreeMap<(Option<&'a str>, String), Vec<usize>>,
    /// By the namespace and a text that the claim's name must contain, for pods whose claims are unknown.
    parts: BTreeMap<(Option<&'a str>, &'a str), BTreeSet<usize>>,
    part_lengths: BTreeSet<usize>,
}

impl<'a> ClaimUsers<'a> {
    /// Each effect comes with the number that `of` returns for it.
    pub(crate) fn new(cluster: &'a Cluster, effects: impl Iterator<Item = (usize, &'a Candidate)>) -> Self {
        let mut users = Self::default();
        for (at, effect) in effects {
            users.subjects.entry(&effect.subject).or_default().push(at);
            for pod in effect.objects().filter_map(|id| cluster.pods.get(id)) {
                let namespace = pod.id.namespace.as_deref();
                let claims = claims_of(cluster, pod);
                if claims.is_empty() && effect.subject.kind != Kind::PersistentVolumeClaim && pod.containers.is_empty() {
                    let part = if effect.id == "pvc-unbound" { "" } else { workload_name(pod) };
                    users.parts.entry((namespace, part)).or_default().insert(at);
                    users.part_lengths.insert(part.len());
                }
                for name in claims {
                    users.names.entry((namespace, name)).or_default().push(at);
                }
            }
        }
        users
    }

    /// The effects that wait for a claim.
    pub(crate) fn of(&self, claim: &ObjectRef) -> BTreeSet<usize> {
        let (namespace, name) = (claim.namespace.as_deref(), claim.name.as_str());
        let mut found: BTreeSet<usize> = self.subjects.get(&claim).into_iter().flatten().copied().collect();
        found.extend(self.names.get(&(namespace, name.to_owned())).into_iter().flatten().copied());
        for length in self.part_lengths.iter().copied() {
            for part in (0..=name.len()).filter_map(|start| name.get(start..start + length)) {
                found.extend(self.parts.get(&(namespace, part)).into_iter().flatten().copied());
            }
        }
        found
    }
}
