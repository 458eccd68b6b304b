//! Keeps apart custom kinds that have the same name, such as the Gateways of Istio and of the Gateway API.

use std::collections::BTreeMap;

use porthole_base::kind::{Kind, is_foreign};

use crate::build::observed::Observed;
use crate::build::part::Parts;
use crate::build::specs::Specs;

/// The API group of each custom kind in each part, from its objects.
pub(super) struct ApiGroups<'a> {
    of_objects: BTreeMap<(u32, &'a Kind), &'a str>,
    parts: &'a Parts,
}

impl<'a> ApiGroups<'a> {
    pub(super) fn new(seen: &'a [Observed], parts: &'a Parts, specs: &'a Specs) -> Self {
        let mut of_objects = BTreeMap::new();
        for observed in seen {
            if let Some((group, id)) = specs.custom_group_of(&observed.what).and_then(|group| Some((group, observed.what.id()?))) {
                of_objects.insert((observed.part, &id.kind), group);
            }
        }
        Self { of_objects, parts }
    }

    /// Whether two parts are known to mean different groups by this kind.
    pub(super) fn differ(&self, kind: &Kind, one: u32, other: u32) -> bool {
        let group_in = |part: u32| {
            let of_command = || Some(self.parts.get(part)?.context.resource()?.split_once('.')?.1);
            self.of_objects.get(&(part, kind)).copied().or_else(of_command)
        };
        // A command may put the version before the group.
        kind.is_custom() && group_in(one).zip(group_in(other)).is_some_and(|(own, its)| !own.ends_with(its) && !its.ends_with(own))
    }
}

/// Adds the group to the kind of an object that would otherwise be merged with its namesake. Rules know a kind by its plain name, so a
/// failing object keeps that, and otherwise one of Kubernetes' own groups does.
pub(super) fn separate_namesakes(seen: &mut [Observed], specs: &Specs) {
    let mut plain_groups = BTreeMap::new();
    for Observed { what, .. } in seen.iter() {
        if let Some(group) = specs.custom_group_of(what)
            && let Some(id) = what.id()
        {
            let claim = (what.is_healthy() != Some(false), is_foreign(group), group.to_owned());
            let best = plain_groups.entry(id.clone()).or_insert_with(|| claim.clone());
            *best = claim.min(best.clone());
        }
    }
    for Observed { what, .. } in seen {
        if let Some(group) = specs.custom_group_of(what)
            && let Some(id) = what.id_mut().filter(|id| plain_groups.get(*id).is_some_and(|(.., plain)| plain != group))
        {
            id.kind = Kind::Other(format!("{}.{group}", id.kind));
        }
    }
}
