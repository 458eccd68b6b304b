//! Finds the volume that an unbound claim is clearly meant for.

use std::collections::BTreeMap;

use porthole_base::time::DAY_SECS;
use porthole_model::graph::is_similar;
use porthole_model::query::storage::volume_status;
use porthole_model::spec::{Node, may_be_same_namespace};

use super::difference::{Difference, class_field, differences, volume_name};
use crate::families::wiring::is_unchosen;
use crate::prelude::*;

/// With more pairs than this, only those that name each other are compared.
const MAX_PAIRS: usize = 2_500;

/// A claim and a volume that do not match.
pub(super) struct Pair<'a> {
    pub claim: &'a Spec,
    pub volume: &'a Spec,
    /// Whether one of them names the other.
    pub is_named: bool,
    pub differences: Vec<Difference<'a>>,
}

pub(super) fn mismatched(cluster: &Cluster) -> Vec<Pair<'_>> {
    let in_state = |kind: &str, states: [&str; 2]| -> Vec<&Spec> {
        cluster.graph.of_kind(kind).iter().filter(|it| states.contains(&status(cluster, it))).collect()
    };
    // Other rules cover volumes that are bound or released.
    let (claims, volumes) = (in_state("PersistentVolumeClaim", ["", "Pending"]), in_state("PersistentVolume", ["", "Available"]));
    let defaults: Vec<&str> = cluster.graph.of_kind("StorageClass").iter().filter(|it| is_default(cluster, it)).map(Spec::name).collect();
    let by_name: BTreeMap<&str, &Spec> = volumes.iter().map(|it| (it.name(), *it)).collect();
    let by_claim: BTreeMap<&str, &Spec> = volumes.iter().filter_map(|it| Some((it.root.text_at("spec.claimRef.name")?, *it))).collect();
    let is_small = claims.len().saturating_mul(volumes.len()) <= MAX_PAIRS;
    let loose = is_small.then(|| Loose::new(cluster, &claims, &volumes, &defaults));
    let mut found = Vec::new();
    for claim in claims.iter().copied().filter(|it| is_checked(cluster, it)) {
        let named = match volume_name(claim) {
            Some(name) => by_name.get(name).copied(),
            None => by_claim
                .get(claim.name())
                .copied()
                .filter(|it| may_be_same_namespace(it.root.text_at("spec.claimRef.namespace"), claim.namespace())),
        };
        let guessed = || loose.as_ref().filter(|_| volume_name(claim).is_none())?.meant_by(cluster, claim, &defaults);
        let Some(volume) = named.or_else(guessed).filter(|it| !it.is_partial) else { continue };
        found.push(Pair { claim, volume, is_named: named.is_some(), differences: differences(claim, volume, &defaults) });
    }
    found.retain(|it| !it.differences.is_empty());
    found
}

/// The claims and volumes that match no counterpart.
struct Loose<'a> {
    claims: Vec<&'a Spec>,
    volumes: Vec<&'a Spec>,
    all_volumes: Vec<&'a Spec>,
    /// A StatefulSet's claims, which are not in the text, may take any volume.
    has_templates: bool,
}

impl<'a> Loose<'a> {
    fn new(cluster: &Cluster, claims: &[&'a Spec], volumes: &[&'a Spec], defaults: &[&str]) -> Self {
        let fits = |claim: &Spec, volume: &Spec| may_bind(claim, volume, defaults);
        Self {
            claims: claims.iter().copied().filter(|claim| !volumes.iter().any(|volume| fits(claim, volume))).collect(),
            volumes: volumes.iter().copied().filter(|volume| !claims.iter().any(|claim| fits(claim, volume))).collect(),
            all_volumes: volumes.to_vec(),
            has_templates: cluster.graph.of_kind("StatefulSet").iter().any(|it| it.root.at("spec.volumeClaimTemplates").is_some()),
        }
    }

    fn meant_by(&self, cluster: &Cluster, claim: &Spec, defaults: &[&str]) -> Option<&'a Spec> {
        let possible: Vec<&'a Spec> = self.all_volumes.iter().copied().filter(|it| may_bind(claim, it, defaults)).collect();
        if possible.iter().any(|it| differences(claim, it, defaults).is_empty()) {
            return None;
        }
        // If only the default class is in doubt, the claim means one of the volumes that it otherwise matches.
        let pool = if possible.is_empty() { &self.volumes } else { &possible };
        let reserved_for = |volume: &'a Spec| volume.root.text_at("spec.claimRef.name");
        let is_alike = |name: &str| is_similar(&stem(name), &stem(claim.name()));
        if let Some(volume) = pool.iter().copied().find(|it| is_alike(it.name()) || reserved_for(it).is_some_and(is_alike)) {
            return Some(volume);
        }
        let class = class_field(claim).and_then(Node::text).filter(|it| !it.is_empty());
        if self.has_templates || class.is_some_and(|it| is_dynamic(cluster, it)) || is_unchosen(cluster, claim) {
            return None;
        }
        let free: Vec<&'a Spec> = pool.iter().copied().filter(|it| reserved_for(it).is_none()).collect();
        let same_class = free.iter().copied().find(|it| class.is_some() && class_field(it).and_then(Node::text) == class);
        let only = match *free.as_slice() {
            // A claim with a class needs no volume that has none.
            [only] if may_be_made_for(cluster, only, claim) && (class.is_none() || class_field(only).is_some()) => Some(only),
            _ => None,
        };
        same_class.or(only.filter(|_| self.claims.len() <= 1))
    }
}

/// A table also lists unrelated volumes, so its row counts only if it is the only one, and about as old as the claim.
fn may_be_made_for(cluster: &Cluster, volume: &Spec, claim: &Spec) -> bool {
    let age = |spec: &Spec| cluster.age_of(cluster.others.get(&spec.id)?);
    let is_as_old = age(volume).zip(age(claim)).is_some_and(|(volume, claim)| volume - claim < DAY_SECS);
    volume.form > Form::Row || cluster.graph.of_kind("PersistentVolume").len() == 1 && is_as_old
}

fn may_bind(claim: &Spec, volume: &Spec, defaults: &[&str]) -> bool {
    volume_name(claim).map_or_else(|| differences(claim, volume, defaults).iter().all(|it| it.is_doubt), |name| name == volume.name())
}

fn status<'a>(cluster: &'a Cluster, spec: &Spec) -> &'a str {
    cluster.others.get(&spec.id).map_or("", volume_status)
}

/// A claim with a data source asks for a new volume.
fn is_checked(cluster: &Cluster, claim: &Spec) -> bool {
    let is_unbound = status(cluster, claim) == "Pending" || claim.form == Form::Manifest && !is_unchosen(cluster, claim);
    is_unbound && !claim.is_partial && claim.root.select("spec.dataSource|dataSourceRef").is_empty()
}

fn is_default(cluster: &Cluster, class: &Spec) -> bool {
    let field = cluster.others.get(&class.id).and_then(|it| it.at("summary.isDefault"));
    field.is_some_and(|it| matches!(it.value.as_str(), "true" | "Yes"))
        || class.annotation("storageclass.kubernetes.io/is-default-class").and_then(Node::text) == Some("true")
}

/// Whether the text shows that a class creates its own volumes.
fn is_dynamic(cluster: &Cluster, class: &str) -> bool {
    let shown = cluster.others.get(&ObjectRef::cluster_scoped(Kind::StorageClass, class));
    let provisioner = shown.and_then(|it| it.known_at("provisioner"));
    provisioner.is_some_and(|it| it.value != "kubernetes.io/no-provisioner")
}

/// A name without the words that only say whether it is a claim or a volume.
fn stem(name: &str) -> String {
    name.split('-').filter(|it| !matches!(*it, "pv" | "pvc" | "claim" | "volume" | "vol")).collect::<Vec<_>>().join("-")
}
