//! Which objects can be called missing, from the lists in the text.

use std::collections::BTreeMap;

use porthole_base::kind::Kind;
use porthole_read::parse::format::Context;
use porthole_read::parse::record::{Listed, Message, MessageClass};

use crate::build::observed::{Observation, Observed};
use crate::build::part::Parts;
use crate::scope::{Listing, Reach, Scope};

/// A printed list. If its namespace is unknown here, its rows may reveal it later.
pub(super) fn listing_of(listed: Listed<'_>, context: &Context) -> Listing {
    let kind = Kind::parse(listed.resource);
    let command = &context.asked;
    let own = listed.namespace.or(context.namespace());
    let reach = if kind.namespaced() == Some(false) || listed.has_namespaces || command.has_all_namespaces() && !command.is_dump() {
        Reach::All
    } else {
        own.map_or(Reach::Unknown, |it| Reach::Namespace(it.to_owned()))
    };
    let got = command.verb.is_empty() || command.verb == "get" || command.verb == "cluster-info";
    let complete = got && listed.whole && !command.is_filtered() && command.names.is_empty() && !listed.resource.is_empty();
    let by = command.only_filter().map(str::to_owned).filter(|_| listed.whole && command.names.is_empty());
    Listing { kind, reach, complete, command_seen: context.command_seen, by, objects: listed.rows, span: listed.span }
}

/// Beside the error of a failed request, kubectl prints an empty List, or the pages that it had received. Neither proves that an object is
/// missing. An error among other outputs without their commands is left alone, unless it can end a list early.
pub(super) fn discount_failed_lists(seen: &mut Vec<Observed>, parts: &Parts) {
    let command = |part: u32| parts.get(part).filter(|it| it.context.command_seen).map(|it| (it.first.source, it.context.typed.line));
    // For each command with an error, whether the error can end a list early.
    let mut failed: BTreeMap<_, bool> = BTreeMap::new();
    for it in seen.iter() {
        if let (Observation::Message(message), Some(command)) = (&it.what, command(it.part))
            && !is_discovery_error(&message.text)
        {
            use MessageClass::{Etcd, Throttled, Timeout, Unavailable, Unreachable};
            *failed.entry(command).or_default() |= matches!(message.class, Etcd | Throttled | Timeout | Unavailable | Unreachable);
        }
    }
    if failed.is_empty() {
        return;
    }
    seen.retain_mut(|it| {
        let error = command(it.part).and_then(|command| failed.get(&command));
        let (Observation::Listing(listing), Some(ends_early)) = (&mut it.what, error) else { return true };
        listing.complete &= !ends_early;
        listing.objects > 0
    });
}

/// kubectl logs an API group that does not respond, and then runs the command as usual.
fn is_discovery_error(text: &str) -> bool {
    text.contains("couldn't get resource list for ")
}

/// Kinds of which a dump contains every object in its namespaces.
const DUMPED_KINDS: [Kind; 5] = [Kind::Pod, Kind::Service, Kind::Deployment, Kind::DaemonSet, Kind::ReplicaSet];

/// A dump with one file per namespace covers all namespaces if it includes one that users do not work in.
pub(super) fn whole_dump(scope: &mut Scope) {
    let Some(first) = scope.dumps.first().copied() else { return };
    let public = Reach::Namespace("kube-public".to_owned());
    for kind in DUMPED_KINDS {
        let lists: Vec<&Listing> = scope.listings.iter().filter(|it| it.kind == kind).collect();
        if lists.iter().any(|it| it.reach == public) && lists.iter().all(|it| it.complete) {
            let objects = lists.iter().map(|it| it.objects).sum();
            let command_seen = lists.iter().all(|it| it.command_seen);
            scope.listings.push(Listing { kind, reach: Reach::All, complete: true, command_seen, by: None, objects, span: first });
        }
    }
}

/// "No resources found" is a complete list without objects.
pub(super) fn message(message: Message<'_>, context: &Context) -> Option<Listing> {
    if message.class != MessageClass::Empty {
        return None;
    }
    let command = &context.asked;
    let kind = Kind::parse(context.resource()?);
    let reach = match (message.namespace, command.has_all_namespaces()) {
        (Some(namespace), _) => Reach::Namespace(namespace.to_owned()),
        (None, true) => Reach::All,
        (None, false) if kind.namespaced() == Some(false) => Reach::All,
        (None, false) => context.namespace().map_or(Reach::Unknown, |it| Reach::Namespace(it.to_owned())),
    };
    let complete = !command.is_filtered() && command.names.is_empty();
    Some(Listing { kind, reach, complete, command_seen: context.command_seen, by: None, objects: 0, span: message.span })
}
