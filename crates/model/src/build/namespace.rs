//! Finds the namespace of outputs that do not print it. Those without `-n` share one, which any of them may reveal.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::span::SourceId;

use crate::build::observed::{Observation, Observed};
use crate::build::part::{Part, Parts};
use crate::scope::Reach;

/// Static pods of the control plane. They are named `<component>-<node>` and run in kube-system.
const STATIC: &[&str] = &["kube-apiserver-", "kube-controller-manager-", "kube-scheduler-"];
const SYSTEM: &str = "kube-system";

/// Gives the objects and lists without a namespace the one that the other outputs reveal.
pub(super) fn fill(seen: &mut [Observed], parts: &Parts) {
    let mut open: BTreeMap<u32, Vec<(&Kind, &str)>> = BTreeMap::new();
    for observed in seen.iter() {
        match (&observed.what, observed.what.object()) {
            (Observation::Listing(list), _) if list.reach == Reach::Unknown && list.kind.namespaced() != Some(false) => {
                open.entry(observed.part).or_default();
            }
            (_, Some(id)) if id.namespace.is_none() && id.kind.namespaced() != Some(false) => {
                open.entry(observed.part).or_default().push((&id.kind, &id.name));
            }
            _ => {}
        }
    }
    if open.is_empty() {
        return;
    }
    let mut found = by_objects(seen, &open);
    share(&mut found, &open.into_keys().collect::<Vec<_>>(), seen, parts);
    for observed in seen {
        let Some(namespace) = found.get(&observed.part) else { continue };
        if let Observation::Listing(listing) = &mut observed.what
            && listing.reach == Reach::Unknown
        {
            listing.reach = Reach::Namespace(namespace.clone());
        }
        let id = match &mut observed.what {
            Observation::Event(event) => event.object.as_mut(),
            other => other.id_mut(),
        };
        if let Some(id) = id.filter(|id| id.namespace.is_none() && id.kind.namespaced() != Some(false)) {
            id.namespace = Some(namespace.clone());
        }
    }
}

/// The namespace of each open part whose objects appear elsewhere in just one, or that shows static pods of the control plane.
fn by_objects(seen: &[Observed], open: &BTreeMap<u32, Vec<(&Kind, &str)>>) -> BTreeMap<u32, String> {
    let mut known: BTreeMap<(&Kind, &str), BTreeSet<&str>> = open.values().flatten().map(|object| (*object, BTreeSet::new())).collect();
    for observed in seen {
        let (object, namespace) = match (&observed.what, observed.what.object()) {
            // `kubectl logs web-1 -n shop` reveals the namespace of a table that was pasted without its command.
            (Observation::Log(log), _) => ((&Kind::Pod, log.name.as_deref().unwrap_or_default()), log.namespace.as_deref()),
            (_, Some(id)) => ((&id.kind, id.name.as_str()), id.namespace.as_deref()),
            _ => continue,
        };
        known.entry(object).and_modify(|namespaces| namespaces.extend(namespace));
    }
    let mut found = BTreeMap::new();
    // A table that gets its namespace from a description passes it on to another table of the same pods.
    for _ in 0..2 {
        for (part, objects) in open {
            let is_static = |(kind, name): &(&Kind, &str)| **kind == Kind::Pod && STATIC.iter().any(|prefix| name.starts_with(prefix));
            let namespaces = objects.iter().filter_map(|object| known.get(object)).flatten().copied();
            if let Some(namespace) = if objects.iter().any(is_static) { Some(SYSTEM) } else { only(namespaces) } {
                found.entry(*part).or_insert(namespace);
            }
        }
        for (part, namespace) in &found {
            for object in open.get(part).into_iter().flatten() {
                known.entry(*object).or_default().insert(namespace);
            }
        }
    }
    found.into_iter().map(|(part, namespace)| (part, namespace.to_owned())).collect()
}

/// Gives the remaining open parts the namespace of the other outputs without `-n`, unless those disagree.
fn share(found: &mut BTreeMap<u32, String>, open: &[u32], seen: &[Observed], parts: &Parts) {
    let mut revealed: BTreeMap<Group<'_>, BTreeSet<String>> = BTreeMap::new();
    let printed = seen.iter().filter_map(|observed| Some((observed.part, printed_namespace(&observed.what)?)));
    for (part, namespace) in printed.chain(found.iter().map(|(part, namespace)| (*part, namespace.as_str()))) {
        let Some(group) = parts.get(part).and_then(Group::of) else { continue };
        // Without its command, an output of kube-system most likely had `-n`.
        if matches!(group, Group::Typed(_)) || (namespace != SYSTEM && found.contains_key(&part)) {
            let namespaces = revealed.entry(group).or_default();
            if !namespaces.contains(namespace) {
                namespaces.insert(namespace.to_owned());
            }
        }
    }
    for part in open {
        let namespaces = parts.get(*part).and_then(Group::of).and_then(|group| revealed.get(&group));
        if let Some(namespace) = namespaces.and_then(|all| only(all.iter().map(String::as_str))) {
            found.entry(*part).or_insert_with(|| namespace.to_owned());
        }
    }
}

/// Outputs that are of one namespace.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Group<'a> {
    /// kubectl has read them without `-n` or `-A`, in this context.
    Typed(Option<&'a str>),
    /// The tables without a command in one paste or file, such as those of `kubectl get all`.
    Bare(SourceId),
}

impl<'a> Group<'a> {
    fn of(part: &'a Part) -> Option<Self> {
        let context = &part.context;
        if context.typed.text.is_empty() {
            return Some(Self::Bare(part.first.source));
        }
        // The objects in a file have their own namespaces.
        let command = &context.typed.command;
        let is_read =
            command.is_kubectl() && matches!(command.verb.as_str(), "get" | "describe" | "top" | "events") && !command.has("filename");
        let is_namespaced = context.asked.resources.iter().all(|resource| Kind::parse(resource).namespaced() != Some(false));
        (is_read && is_namespaced && context.namespace().is_none() && !context.asked.has_all_namespaces())
            .then_some(Self::Typed(context.asked.context.as_deref()))
    }
}

fn printed_namespace(what: &Observation) -> Option<&str> {
    if let Observation::Listing(list) = what
        && let Reach::Namespace(name) = &list.reach
    {
        return Some(name);
    }
    what.object()?.namespace.as_deref()
}

fn only<'a>(mut namespaces: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    namespaces.next().filter(|first| namespaces.all(|other| other == *first))
}
