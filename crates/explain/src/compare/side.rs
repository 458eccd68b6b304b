//! One of two texts: its objects by name, and what it could have shown.

use std::collections::BTreeMap;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::span::{SourceId, Span};
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::Evidence;
use porthole_model::cluster::{Cluster, Other};
use porthole_model::identity::WorkloadId;
use porthole_model::node::Node;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::pods as queries;
use porthole_model::scope::{Listing, Reach};
use porthole_session::report::{BlockReport, SourceReport};

use crate::compare::kin::Judged;

/// Kind, namespace and name of an object.
pub(super) type Key<'a> = (&'a Kind, Option<&'a str>, String);
/// The kind of an object, and the workload that replaces it.
pub(super) type FamilyKey<'a> = (&'a Kind, WorkloadId<'a>);

/// An object.
#[derive(Clone, Copy)]
pub(super) enum AnyObject<'a> {
    Pod(&'a Pod),
    Node(&'a Node),
    Other(&'a Other),
}

impl<'a> AnyObject<'a> {
    pub(crate) fn id(self) -> &'a ObjectRef {
        match self {
            Self::Pod(it) => &it.id,
            Self::Node(it) => &it.id,
            Self::Other(it) => &it.id,
        }
    }

    /// The line that best shows the object's state.
    pub(crate) fn line(self) -> Span {
        match self {
            Self::Pod(it) => queries::pod_line(it),
            Self::Node(it) => it.status.as_ref().map(|it| it.span).or(it.sightings.first().copied()).unwrap_or_default(),
            Self::Other(it) => it.sightings.first().copied().unwrap_or_default(),
        }
    }

    fn sightings(self) -> &'a [Span] {
        match self {
            Self::Pod(it) => &it.sightings,
            Self::Node(it) => &it.sightings,
            Self::Other(it) => &it.sightings,
        }
    }

    /// Whether it is healthy, if known.
    pub(crate) fn is_well(self) -> Option<bool> {
        match self {
            Self::Pod(it) => it.is_well(),
            Self::Node(it) => it.is_ready(),
            Self::Other(_) => None,
        }
    }
}

/// A text with its cluster.
pub(super) struct Side<'a> {
    pub cluster: &'a Cluster,
    pub diagnosis: &'a Diagnosis,
    sources: &'a [SourceReport],
    /// The number of its first source.
    first: u32,
    /// The namespace of objects whose text does not name it, taken from the other text.
    homes: BTreeMap<&'a Kind, Option<&'a str>>,
    /// Objects by name and by family.
    pub by_name: BTreeMap<Key<'a>, AnyObject<'a>>,
    pub by_family: BTreeMap<FamilyKey<'a>, Vec<AnyObject<'a>>>,
}

impl<'a> Side<'a> {
    pub(crate) fn new((cluster, diagnosis): Judged<'a>, sources: &'a [SourceReport], first: u32) -> Self {
        let mut side =
            Self { cluster, diagnosis, sources, first, homes: BTreeMap::new(), by_name: BTreeMap::new(), by_family: BTreeMap::new() };
        side.index();
        side
    }

    fn index(&mut self) {
        let objects = || {
            let nodes = self.cluster.nodes.values().map(AnyObject::Node);
            nodes.chain(self.cluster.pods.values().map(AnyObject::Pod)).chain(self.cluster.others.values().map(AnyObject::Other))
        };
        let mut by_name: Vec<(Key<'a>, AnyObject<'a>)> = objects().map(|it| (self.key(it.id()), it)).collect();
        by_name.order_by(|a, b| a.0.cmp(&b.0));
        let mut by_family: BTreeMap<FamilyKey<'a>, Vec<AnyObject<'a>>> = BTreeMap::new();
        for (_, object) in &by_name {
            by_family.entry(self.family_key(object.id())).or_default().push(*object);
        }
        self.by_name = by_name.into_iter().collect();
        self.by_family = by_family;
    }

    /// Finds missing namespaces: the one in which the other text has most of these objects, if it has at least half.
    pub(crate) fn fill_namespaces(&mut self, other: &Self) {
        let mut homes: BTreeMap<&'a Kind, BTreeMap<Option<&'a str>, usize>> = BTreeMap::new();
        let mut without_namespace: BTreeMap<&'a Kind, usize> = BTreeMap::new();
        let mut places: Vec<(&'a Kind, &str, Option<&'a str>)> =
            other.by_family.keys().map(|(kind, workload)| (*kind, workload.name(), workload.namespace())).collect();
        places.order();
        for (kind, workload) in self.by_family.keys() {
            let name = workload.name();
            if workload.namespace().is_some() || kind.namespaced() == Some(false) {
                continue;
            }
            *without_namespace.entry(kind).or_default() += 1;
            let from = places.partition_point(|(of, it, _)| (*of, *it) < (*kind, name));
            let same = places.get(from..).unwrap_or_default().iter().take_while(|(of, it, _)| of == kind && *it == name);
            for (_, _, home) in same {
                *homes.entry(kind).or_default().entry(*home).or_default() += 1;
            }
        }
        for (kind, found) in &homes {
            let best = found.iter().max_by_key(|(_, count)| **count);
            if let Some((home, count)) = best
                && count * 2 >= without_namespace.get(*kind).copied().unwrap_or_default()
            {
                self.homes.insert(kind, *home);
            }
        }
        if self.homes.values().any(Option::is_some) {
            self.index();
        }
    }

    fn namespace(&self, id: &'a ObjectRef) -> Option<&'a str> {
        id.namespace.as_deref().or_else(|| self.homes.get(&id.kind).copied().flatten())
    }

    pub(crate) fn key(&self, id: &'a ObjectRef) -> Key<'a> {
        (&id.kind, self.namespace(id), id.name.clone())
    }

    /// The key of objects that a controller creates one after the other.
    pub(crate) fn family_key(&self, id: &'a ObjectRef) -> FamilyKey<'a> {
        (&id.kind, WorkloadId::of(id).in_namespace(self.namespace(id)))
    }

    /// The complete list that would show an object of that kind and namespace.
    pub(crate) fn list_of(&self, kind: &Kind, namespace: Option<&str>) -> Option<&'a Listing> {
        let scope = &self.cluster.scope;
        scope.covering(kind, namespace).or_else(|| {
            let home = self.homes.get(kind)?;
            let here = |it: &&Listing| it.complete && it.kind == *kind && it.reach == Reach::Unknown && *home == namespace;
            scope.listings.iter().find(here)
        })
    }

    /// The object, or one of its family.
    pub(crate) fn find(&self, key: &Key<'a>, family: &FamilyKey<'a>) -> Option<AnyObject<'a>> {
        self.by_name.get(key).copied().or_else(|| self.by_family.get(family)?.first().copied())
    }

    /// The block that contains a span.
    pub(crate) fn block(&self, span: Span) -> Option<&'a BlockReport> {
        let source = self.sources.get(span.source.0.checked_sub(self.first)? as usize)?;
        source.blocks.iter().find(|it| (it.lines.0..=it.lines.1).contains(&span.line))
    }

    /// The first line of an actual output of kubectl.
    pub(crate) fn answer(&self) -> Option<Evidence> {
        let answered = |it: &&BlockReport| !matches!(it.format.as_str(), "server-error" | "unknown");
        let found = self.sources.iter().zip(self.first..).find_map(|(source, at)| Some((at, source.blocks.iter().find(answered)?)));
        let (source, block) = found?;
        let span = Span { source: SourceId(source), line: block.lines.0, last: block.lines.0, ..Span::default() };
        Some(Evidence { span, note: Phrase::default() })
    }

    pub(crate) fn blocks(&self) -> impl Iterator<Item = &'a BlockReport> {
        self.sources.iter().flat_map(|it| &it.blocks)
    }

    /// Whether the text shows the object in full, not just as a row.
    pub(crate) fn describes(&self, object: AnyObject<'a>) -> bool {
        object.sightings().iter().filter_map(|it| self.block(*it)).any(|it| matches!(it.format.as_str(), "describe" | "objects"))
    }
}
