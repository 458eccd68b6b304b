//! An observation: what one row, description, object or line shows.

use std::collections::BTreeMap;

use porthole_base::order;
use porthole_base::span::Seen;
use porthole_base::span::Span;
use porthole_read::parse::formats::alerts::Alert;

use crate::build::part::Parts;
use crate::change::Change;
use crate::cluster::{Check, Endpoint, KubectlMessage, Other};
use crate::event::Event;
use crate::health::is_healthy_by_itself;
use crate::log_fact::LogFact;
use crate::newer::{Dates, Versions};
use crate::node::Node;
use crate::object_ref::ObjectRef;
use crate::pod::Pod;
use crate::scope::Listing;

/// One observation.
#[derive(Clone, Debug)]
pub(super) struct Observed {
    /// The part that contains it.
    pub part: u32,
    /// Its position in the order of all texts.
    pub at: u32,
    /// The same for all sightings of one object. [`sorted`] sets it, so that later passes need not compare names.
    pub object: Option<usize>,
    pub what: Observation,
}

/// The content of a row, a description, an object or a line.
#[derive(Clone, Debug)]
pub(super) enum Observation {
    Pod(Box<Pod>),
    Node(Box<Node>),
    Other(Box<Other>),
    Event(Box<Event>),
    Listing(Box<Listing>),
    Endpoint(Box<Seen<Endpoint>>),
    Message(Box<KubectlMessage>),
    Check(Box<Check>),
    Alert(Box<Alert>),
    /// The version of kubectl.
    ClientVersion(Box<Seen<String>>),
    /// The version of the API server.
    ServerVersion(Box<Seen<String>>),
    Program(Box<Seen<String>>),
    Log(Box<LogFact>),
}

impl Observation {
    /// The object's id; `None` for observations that are never merged.
    pub(crate) fn id(&self) -> Option<&ObjectRef> {
        match self {
            Self::Pod(it) => Some(&it.id),
            Self::Node(it) => Some(&it.id),
            Self::Other(it) => Some(&it.id),
            _ => None,
        }
    }

    /// The object that it describes, or that the event is about.
    pub(crate) fn object(&self) -> Option<&ObjectRef> {
        if let Self::Event(it) = self { it.object.as_ref() } else { self.id() }
    }

    /// The mutable id of a namespaced object.
    pub(crate) fn id_mut(&mut self) -> Option<&mut ObjectRef> {
        match self {
            Self::Pod(it) => Some(&mut it.id),
            Self::Other(it) => Some(&mut it.id),
            _ => None,
        }
    }

    /// The line with the object's name.
    pub(crate) fn line(&self) -> Option<Span> {
        match self {
            Self::Pod(pod) => pod.sightings.first().copied(),
            Self::Node(node) => node.sightings.first().copied(),
            Self::Other(other) => other.sightings.first().copied(),
            _ => None,
        }
    }

    pub(crate) fn dates(&self, versions: &Versions) -> Dates {
        match self {
            Self::Pod(pod) => Dates::of_pod(pod, versions),
            Self::Node(node) => Dates::of_node(node, versions),
            _ => Dates::of_object(self.line().as_slice(), versions),
        }
    }

    pub(crate) fn is_healthy(&self) -> Option<bool> {
        match self {
            Self::Pod(pod) => pod.is_well(),
            Self::Node(node) => node.is_ready(),
            Self::Other(other) => is_healthy_by_itself(other),
            _ => None,
        }
    }

    /// Merges a newer observation of the same object and records what it changes.
    pub(crate) fn absorb(&mut self, newer: Self, changes: &mut Vec<Change>) {
        match (self, newer) {
            (Self::Pod(have), Self::Pod(newer)) => have.absorb(*newer, changes),
            (Self::Node(have), Self::Node(newer)) => have.absorb(*newer, changes),
            (Self::Other(have), Self::Other(newer)) => have.absorb(*newer, changes),
            _ => {}
        }
    }
}

/// A sort key that distinguishes most objects: kind, namespace and the beginning of the name. 0 if it is not an object.
type SortKey = (usize, u128, u128);

fn sort_keys(seen: &[Observed]) -> Vec<SortKey> {
    // Kinds and namespaces are numbered as they appear, and then again in their order.
    let mut spaces = BTreeMap::new();
    let mut keys = Vec::with_capacity(seen.len());
    for observed in seen {
        keys.push(observed.what.id().map_or_else(SortKey::default, |id| {
            let next = spaces.len() + 1;
            let space = *spaces.entry((&id.kind, id.namespace.as_deref())).or_insert(next);
            (space, order::beginning(&id.name), order::beginning_of_bytes(id.name.as_bytes().get(16..).unwrap_or_default()))
        }));
    }
    let places: BTreeMap<usize, usize> = spaces.into_values().zip(1..).collect();
    for (space, ..) in &mut keys {
        *space = places.get(space).copied().unwrap_or_default();
    }
    keys
}

fn name(it: &Observed) -> Option<&str> {
    it.what.id().map(|id| id.name.as_str())
}

/// Whether two sorted observations are about the same object.
pub(super) fn same(a: &Observed, b: &Observed) -> bool {
    a.object.is_some() && a.object == b.object
}

/// Sorts independently of the order of the inputs: objects by id, the rest by source and position.
pub(super) fn sorted(seen: Vec<Observed>, parts: &Parts) -> Vec<Observed> {
    let mut seen: Vec<(SortKey, Observed)> = sort_keys(&seen).into_iter().zip(seen).collect();
    let place = |it: &Observed| (parts.source(it.part), it.at);
    seen.sort_by(|(key, a), (other, b)| key.cmp(other).then_with(|| name(a).cmp(&name(b))).then_with(|| place(a).cmp(&place(b))));
    let mut numbered: Vec<Observed> = Vec::with_capacity(seen.len());
    let mut last_key = SortKey::default();
    for (key, mut observed) in seen {
        let is_object = observed.what.id().is_some();
        let earlier = numbered.last().filter(|earlier| key == last_key && name(earlier) == name(&observed));
        observed.object = earlier.map_or(is_object.then_some(numbered.len()), |earlier| earlier.object);
        numbered.push(observed);
        last_key = key;
    }
    numbered
}
