//! Applies the fates of a what-if to a scene, so that nothing that the simulation calls failing keeps a sign of health.

use std::collections::BTreeSet;

use porthole_layout::scene::{Caption, Content, Health, Part, Scene};
use porthole_model::part::PartId;

use crate::picture::fates::Fates;

/// A copy of the scene with the health that the fates imply. Nothing moves.
pub fn simulated(scene: &Scene, fates: &Fates) -> Scene {
    let mut scene = scene.clone();
    let is_access = |part: &Part| matches!(part.id, PartId::Kubectl | PartId::Endpoint);
    let is_off = |part: &&Part| fates.is_off(part) || fates.is_kubectl_lost && is_access(part);
    let off: BTreeSet<PartId> = scene.parts.iter().filter(is_off).map(|part| part.id.clone()).collect();
    for part in &mut scene.parts {
        apply(part, fates, off.contains(&part.id));
    }
    // An etcd member without a quorum still counts as alive.
    let stuck: BTreeSet<&PartId> = scene.parts.iter().filter(|part| fates.is_stuck(part)).map(|part| &part.id).collect();
    for edge in scene.edges.iter_mut().filter(|it| off.contains(&it.to) || off.contains(&it.from) && !it.is_reference()) {
        if edge.to != PartId::Quorum || !stuck.contains(&edge.from) {
            edge.health = Health::Broken;
        }
    }
    // Whatever calls a stopped workload, directly or not, loses those requests.
    let mut failing = off;
    while let Some(edge) = scene.edges.iter().find(|it| it.is_reference() && failing.contains(&it.to) && !failing.contains(&it.from)) {
        failing.insert(edge.from.clone());
    }
    for edge in scene.edges.iter_mut().filter(|it| it.is_reference() && failing.contains(&it.to)) {
        edge.health = edge.health.max(Health::Look);
    }
    for part in scene.parts.iter_mut().filter(|it| failing.contains(&it.id)) {
        part.health = part.health.max(Health::Look);
    }
    // The heading of a namespace counts the pods of its cards as they were.
    let changed: BTreeSet<usize> =
        scene.parts.iter().filter(|it| it.objects.iter().any(|id| fates.fails(id))).filter_map(|it| it.parent).collect();
    for (_, band) in scene.parts.iter_mut().enumerate().filter(|(at, it)| it.is_band() && changed.contains(at)) {
        band.retain_details(|it| !is_count(it));
    }
    scene
}

fn apply(part: &mut Part, fates: &Fates, is_off: bool) {
    if let (Content::Gauge(gauge), Some(alive)) = (&mut part.content, fates.etcd_members_left)
        && alive < gauge.quorum.alive
    {
        gauge.quorum.alive = alive;
        gauge.warning = (!gauge.quorum.has_majority()).then(|| porthole_base::phrase!("quorum lost", "已失去法定人数"));
        part.health = if gauge.quorum.has_majority() { Health::Look } else { Health::Broken };
        return;
    }
    let mut fails = is_off || part.objects.iter().any(|id| fates.fails(id));
    for (_, health) in part.cells.iter_mut().flat_map(|it| &mut it.of).filter(|(id, _)| fates.fails(id)) {
        *health = Health::Broken;
        fails = true;
    }
    if fails {
        part.retain_details(|it| !is_count(it));
        // A node stays healthy when one of its pods fails.
        if is_off || !matches!(part.id, PartId::Node(_)) {
            part.health = part.health.max(if is_off { Health::Broken } else { Health::Look });
        }
    }
}

fn is_count(caption: &Caption) -> bool {
    matches!(caption, Caption::ReadyOf(..) | Caption::PodsReady(..) | Caption::StatusRestarts(..))
}
