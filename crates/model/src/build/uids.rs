//! Separates the events of an object from those of an earlier object with the same name, as a `StatefulSet` leaves them.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_base::strings::has_random_end;
use porthole_base::time::Stamp;
use porthole_base::tree::Value;
use porthole_read::parse::record::Object;

use crate::event::Event;
use crate::object_ref::ObjectRef;

/// The kubelet can report on a deleted pod for a moment after its successor was created.
const OVERLAP_SECS: i64 = 60;
/// Surplus events are folded while reading goes on, so this list needs a limit of its own. Further events are matched by name.
const MAX_EVENTS: usize = 100_000;

/// The UIDs in one part of a text.
#[derive(Clone, Debug, Default)]
pub(super) struct Uids {
    /// With the time of their creation.
    objects: Vec<Uid>,
    /// With the time at which they were last seen.
    events: Vec<(Uid, Span)>,
}

#[derive(Clone, Debug)]
struct Uid {
    object: ObjectRef,
    value: String,
    time: Stamp,
}

impl Uid {
    fn new(object: &ObjectRef, holder: Value<'_>, time: &dyn Fn() -> Option<Stamp>) -> Option<Self> {
        // A generated name is not used twice, and the kubelet gives the name of its node as the UID.
        if object.kind == Kind::Node || has_random_end(&object.name) {
            return None;
        }
        // The events of a static pod have the hash of its manifest, without dashes, instead of the UID of its mirror pod.
        let value = holder.get("uid")?.str().filter(|uid| uid.contains('-'))?.to_owned();
        Some(Self { object: object.clone(), value, time: time()? })
    }
}

impl Uids {
    pub(super) fn add_object(&mut self, id: &ObjectRef, object: Object<'_>) {
        if id.kind != Kind::Event {
            self.objects.extend(Uid::new(id, object.metadata, &|| Stamp::parse(object.metadata.get("creationTimestamp")?.str()?)));
        }
    }

    /// `regarding` is the event's reference to its object.
    pub(super) fn add_event(&mut self, event: &Event, regarding: Option<Value<'_>>) {
        if let Some((id, regarding)) = event.object.as_ref().zip(regarding)
            && event.kind != "Normal"
            && self.events.len() < MAX_EVENTS
        {
            self.events.extend(Uid::new(id, regarding, &|| event.last).map(|uid| (uid, event.span)));
        }
    }
}

/// The places of the warnings whose object has been replaced since, sorted.
pub(super) fn events_of_predecessors(parts: &[&Uids]) -> Vec<Span> {
    let with_events: BTreeSet<&ObjectRef> = parts.iter().flat_map(|part| &part.events).map(|(uid, _)| &uid.object).collect();
    let mut newest: BTreeMap<&ObjectRef, &Uid> = BTreeMap::new();
    for uid in parts.iter().flat_map(|part| &part.objects).filter(|uid| with_events.contains(&uid.object)) {
        let known = newest.entry(&uid.object).or_insert(uid);
        if (uid.time, &uid.value) > (known.time, &known.value) {
            *known = uid;
        }
    }
    let is_replaced =
        |old: &Uid| newest.get(&old.object).is_some_and(|new| new.value != old.value && old.time.0 <= new.time.0 + OVERLAP_SECS);
    let mut places: Vec<Span> =
        parts.iter().flat_map(|part| &part.events).filter(|(uid, _)| is_replaced(uid)).map(|(_, span)| *span).collect();
    places.sort_unstable();
    places
}
