//! Merges observations of the same object: the newer one wins, and differences are kept as changes.
//!
//! All kinds of observations share this code.

use std::cmp::Ordering;
use std::collections::BTreeMap;

use crate::base::order;
use crate::base::span::Seen;
use crate::base::time::{Stamp, parse_age};
use crate::model::build::part::Parts;
use crate::model::change::Change;
use crate::model::cluster::{Check, Endpoint, KubectlMessage, Other};
use crate::model::event::Event;
use crate::model::log_fact::LogFact;
use crate::model::node::Node;
use crate::model::object_ref::ObjectRef;
use crate::model::pod::Pod;
use crate::model::scope::Listing;

/// One observation.
#[derive(Debug)]
pub(super) struct Observed {
    /// The part that contains it.
    pub part: u32,
    /// Its position in the order of all texts.
    pub at: u32,
    pub what: Observation,
}

/// The content of a row, a description, an object or a line.
#[derive(Debug)]
pub(super) enum Observation {
    Pod(Box<Pod>),
    Node(Box<Node>),
    Other(Box<Other>),
    Event(Box<Event>),
    Listing(Box<Listing>),
    Endpoint(Box<Seen<Endpoint>>),
    Message(Box<KubectlMessage>),
    Check(Box<Check>),
    /// The version of kubectl.
    ClientVersion(Box<Seen<String>>),
    /// The version of the API server.
    ServerVersion(Box<Seen<String>>),
    Program(Box<Seen<String>>),
    Log(Box<LogFact>),
}

impl Observation {
    /// The object's id; `None` for observations that are never merged.
    pub fn id(&self) -> Option<&ObjectRef> {
        match self {
            Self::Pod(it) => Some(&it.id),
            Self::Node(it) => Some(&it.id),
            Self::Other(it) => Some(&it.id),
            _ => None,
        }
    }

    /// The object that it describes, or that the event is about.
    pub fn object(&self) -> Option<&ObjectRef> {
        if let Self::Event(it) = self { it.object.as_ref() } else { self.id() }
    }

    /// The mutable id of a namespaced object.
    pub fn id_mut(&mut self) -> Option<&mut ObjectRef> {
        match self {
            Self::Pod(it) => Some(&mut it.id),
            Self::Other(it) => Some(&mut it.id),
            _ => None,
        }
    }

    /// Its age when it was seen, in seconds.
    fn age(&self) -> Option<i64> {
        match self {
            Self::Pod(it) => it.age_secs.as_ref().map(|it| it.value),
            Self::Node(it) => it.age_secs.as_ref().map(|it| it.value),
            Self::Other(it) => it.at("summary.age").and_then(|it| parse_age(&it.value)),
            _ => None,
        }
    }

    /// The restart count and the seconds since the last restart. As a pair, they only grow over time.
    fn restarts(&self) -> (u64, Option<i64>) {
        let Self::Pod(it) = self else { return (0, None) };
        it.restarts.as_ref().map_or((0, None), |it| (it.value.count, it.value.last_ago_secs))
    }

    /// The restart count and the time of the latest container termination.
    fn ended(&self) -> Option<(u64, Stamp)> {
        let Self::Pod(it) = self else { return None };
        let last = it.containers.iter().filter_map(|it| it.last_finished.as_ref()).map(|it| it.value).max()?;
        Some((it.restarts.as_ref()?.value.count, last))
    }

    /// When it was created.
    fn created(&self) -> Option<Stamp> {
        match self {
            Self::Pod(it) => it.created.as_ref().map(|it| it.value),
            Self::Node(it) => it.created.as_ref().map(|it| it.value),
            Self::Other(it) => it.fields.get("metadata.creationTimestamp").and_then(|it| Stamp::parse(&it.value)),
            _ => None,
        }
    }

    /// Merges a newer observation of the same object and records what it changes.
    fn absorb(&mut self, newer: Self, changes: &mut Vec<Change>) {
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
    let spaces = order::set(seen.iter().filter_map(|it| it.what.id()).map(|id| (&id.kind, id.namespace.as_deref())));
    let place = |id: &ObjectRef| spaces.place(&(&id.kind, id.namespace.as_deref())).map_or(0, |at| at + 1);
    let key = |id: &ObjectRef| {
        (place(id), order::beginning(&id.name), order::beginning_of_bytes(id.name.as_bytes().get(16..).unwrap_or_default()))
    };
    seen.iter().map(|it| it.what.id().map(key).unwrap_or_default()).collect()
}

fn name(it: &Observed) -> Option<&str> {
    it.what.id().map(|id| id.name.as_str())
}

/// Whether both are about the same object.
fn same(a: &(SortKey, Observed), b: &(SortKey, Observed)) -> bool {
    a.0 == b.0 && name(&a.1).is_some() && name(&a.1) == name(&b.1)
}

/// Merges the observations of each object and sorts everything independently of the order of the inputs: objects by id, the rest by
/// source and position. Within a source, the later observation wins. Between sources, the one with the later timestamp wins, else the
/// greater age, else that of the same command pasted later, else an arbitrary but fixed one.
pub(super) fn merge(seen: Vec<Observed>, parts: &Parts, changes: &mut Vec<Change>) -> Vec<Observation> {
    let mut seen: Vec<(SortKey, Observed)> = sort_keys(&seen).into_iter().zip(seen).collect();
    let place = |it: &Observed| (parts.source(it.part), it.at);
    seen.sort_by(|(key, a), (other, b)| key.cmp(other).then_with(|| name(a).cmp(&name(b))).then_with(|| place(a).cmp(&place(b))));
    let later = later(&seen, parts);
    let mut merged = Vec::with_capacity(seen.len());
    let mut rest = seen.into_iter().peekable();
    while let Some(first) = rest.next() {
        if !rest.peek().is_some_and(|more| same(&first, more)) {
            merged.push(first.1.what);
            continue;
        }
        let mut all = Vec::new();
        while let Some((_, more)) = rest.next_if(|more| same(&first, more)) {
            all.push(more);
        }
        all.insert(0, first.1);
        by_time(&mut all, parts, &later);
        let mut all = all.into_iter();
        let Some(mut object) = all.next().map(|it| it.what) else { continue };
        for newer in all {
            object.absorb(newer.what, changes);
        }
        merged.push(object);
    }
    merged
}

/// For two sources, which one was printed later, by the ages of the objects that both show. Positive means the second.
type Later = BTreeMap<(u64, u64), i64>;

/// How many sources of an object are compared to order them.
const MAX_SOURCES: usize = 8;

/// Compares the ages of all objects in two outputs, and the restarts of pods where ages are printed in days. Pods recreated by a
/// StatefulSet are younger in the later output, so names that end in a number count less.
fn later(seen: &[(SortKey, Observed)], parts: &Parts) -> Later {
    let mut later = Later::default();
    for same in seen.chunk_by(same).filter(|same| same.len() > 1) {
        let ages = same.iter().filter_map(|(_, it)| Some((parts.source(it.part), it.what.age()?, it.what.restarts())));
        let mut ages: Vec<(u64, i64, (u64, Option<i64>))> = ages.take(MAX_SOURCES).collect();
        ages.sort();
        let name = same.first().and_then(|(_, it)| name(it)).unwrap_or_default();
        let numbered = name.rsplit_once('-').is_some_and(|(_, end)| end.bytes().all(|byte| byte.is_ascii_digit()));
        for (at, (one, age, restarts)) in ages.iter().enumerate() {
            for (other, its_age, its_restarts) in ages.iter().skip(at + 1).filter(|(other, ..)| other != one) {
                let known = restarts.0 != its_restarts.0 || restarts.1.is_some() && its_restarts.1.is_some();
                let order = its_age.cmp(age).then(if known { its_restarts.cmp(restarts) } else { Ordering::Equal });
                let weight = if numbered { 1 } else { 1_000 };
                *later.entry((*one, *other)).or_default() += match order {
                    Ordering::Less => -weight,
                    Ordering::Equal => 0,
                    Ordering::Greater => weight,
                };
            }
        }
    }
    later
}

/// The sort key of a source's observations: latest timestamp, greatest age, the source's hash.
type Age = (Option<Stamp>, Option<i64>, u64);

/// Sorts the observations of one object, which are in the order of their sources, by time.
fn by_time(same: &mut Vec<Observed>, parts: &Parts, later: &Later) {
    let created = same.iter().find_map(|it| it.what.created());
    let ended = order::set(same.iter().filter_map(|it| it.what.ended()));
    // Given the time of creation or of the last termination, an age yields the time of the output. Ages in days are only accurate to a day.
    let instant = |it: &Observed| {
        let by_age = created.zip(it.what.age()).map(|(created, age)| Stamp(created.0 + age));
        let (count, ago) = it.what.restarts();
        let by_end = ended.iter().find(|(restarts, _)| *restarts == count).zip(ago).map(|((_, end), ago)| Stamp(end.0 + ago));
        by_age.max(by_end).max(parts.printed(it.part))
    };
    let mut groups: Vec<(Age, Vec<Observed>)> = Vec::new();
    for it in same.drain(..) {
        let age = (instant(&it), it.what.age(), parts.source(it.part));
        match groups.last_mut() {
            Some((have, group)) if have.2 == age.2 => {
                *have = (have.0.max(age.0), have.1.max(age.1), age.2);
                group.push(it);
            }
            _ => groups.push((age, vec![it])),
        }
    }
    let part = |group: &[Observed]| group.first().map_or(0, |it| it.part);
    order::sort_by(&mut groups, |(a, before), (b, after)| {
        let votes = later.get(&(a.2, b.2)).copied().or_else(|| later.get(&(b.2, a.2)).map(|it| -it)).filter(|it| *it != 0);
        // Without timestamps, the ages of all objects decide, not only those of this one.
        match votes.filter(|_| a.0.is_none() || b.0.is_none()) {
            Some(later) => 0.cmp(&later),
            // The output of a rerun command is pasted later.
            None if (a.0, a.1) == (b.0, b.1) => parts.repeated(part(before), part(after)).unwrap_or_else(|| a.cmp(b)),
            None => a.cmp(b),
        }
    });
    same.extend(groups.into_iter().flat_map(|(_, group)| group));
}
