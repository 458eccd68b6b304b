//! The state of the cluster right after the failures.

pub(crate) mod control_plane;

use std::collections::BTreeSet;

use porthole_model::node_group;

use crate::whatif::failure::{Failure, What};
use crate::whatif::known::Known;
use crate::whatif::situation::control_plane::ControlPlane;

/// The failures, with their immediate effect on nodes and the control plane.
pub(crate) struct Situation<'a> {
    /// The cluster before the failures.
    pub known: &'a Known<'a>,
    /// What fails.
    pub failures: &'a [Failure],
    /// Nodes without power.
    pub off: BTreeSet<&'a str>,
    /// Nodes that keep running without a network.
    pub cut: BTreeSet<&'a str>,
    /// Nodes that are drained.
    pub drained: BTreeSet<&'a str>,
    /// What is left of the control plane.
    pub control: ControlPlane<'a>,
}

impl<'a> Situation<'a> {
    /// The cluster after these failures.
    pub(crate) fn new(known: &'a Known<'a>, failures: &'a [Failure]) -> Self {
        let named = |what| failures.iter().filter(move |it| it.what == what).map(|it| it.of.as_str());
        let zones: BTreeSet<&str> = named(What::Zone).collect();
        let in_zone = known.cluster.nodes.values().filter(|node| {
            let zone = if zones.is_empty() { None } else { node_group::value(node, "zone") };
            zone.is_some_and(|it| zones.contains(it.as_str()))
        });
        let off: BTreeSet<&str> = named(What::Power).chain(in_zone.map(|node| node.id.name.as_str())).collect();
        let cut: BTreeSet<&str> = named(What::CutOff).filter(|it| !off.contains(it)).collect();
        let control = ControlPlane::new(known, failures, &|node| off.contains(node) || cut.contains(node));
        Self { known, failures, drained: named(What::Drain).filter(|it| !off.contains(it)).collect(), off, cut, control }
    }

    /// The nodes that are powered off or cut off.
    pub(crate) fn lost(&self) -> BTreeSet<&'a str> {
        self.off.iter().chain(&self.cut).copied().collect()
    }
}
