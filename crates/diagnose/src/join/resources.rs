//! The chains of custom resources: a producer explains its missing product, and a resource explains those that wait for it.

use std::collections::BTreeMap;

use porthole_base::kind::stem_of;
use porthole_base::strings::is_generated;
use porthole_model::graph::Relation;
use porthole_model::identity::Basis;
use porthole_model::spec::may_be_same_namespace;

use crate::families::relatives::missing_objects;
use crate::join::Edge;
use crate::join::faults::{Explanation, Fault, Faults, MAX_CAUSES};
use crate::prelude::*;
use crate::texts::join_resources as texts;

/// The causes that references prove.
pub(super) fn edges(faults: &Faults<'_>) -> Vec<Edge> {
    let graph = &faults.input.graph;
    let mut edges = Vec::new();
    for effect in faults.all.iter().filter(|effect| effect.is_alarm() || effect.subject.kind.is_custom()) {
        let mut add = |cause: &ObjectRef, because: Wording| {
            edges.extend(Explanation::new(faults.stopping(cause), because, Basis::Proved).iter().flat_map(|found| found.edges(effect.at)));
        };
        for reference in graph
            .references_from(&effect.subject)
            .iter()
            .filter(|reference| matches!(reference.relation, Relation::DependsOn | Relation::CreatedBy))
        {
            add(&reference.wanted, say!(depends_on, kind = reference.wanted.kind.name(), name = reference.wanted.name));
        }
        for product in missing_objects(faults.input, effect) {
            if let Some(producer) = graph.operators.producer(&product).filter(|producer| **producer != effect.subject) {
                add(producer, say!(creates, kind = producer.kind.name(), name = producer.name, product = product.name));
            }
        }
    }
    edges
}

/// The causes that only names suggest, as in tables: a status names what it waits for, and a child is named after its owner.
pub(super) fn guessed_edges(faults: &Faults<'_>) -> Vec<Edge> {
    let effects: Vec<&Fault<'_>> = faults.all.iter().filter(|fault| fault.subject.kind.is_custom()).collect();
    if effects.is_empty() {
        return Vec::new();
    }
    let mut by_name: BTreeMap<&str, Vec<(&ObjectRef, usize)>> = BTreeMap::new();
    for cause in faults
        .all
        .iter()
        .filter(|cause| (cause.is_alarm() || cause.subject.kind.is_custom() && cause.depth == Depth::State) && faults.stops(cause))
    {
        for id in cause.failing.iter().copied().chain(&cause.wholes) {
            for name in names_of_owners(id).chain([id.name.as_str()]) {
                by_name.entry(name).or_default().push((id, cause.at));
            }
        }
    }
    let named = |name: &str| by_name.get(name).into_iter().flatten().take(MAX_CAUSES);
    let mut edges = Vec::new();
    for effect in effects {
        let own = &effect.subject;
        let is_beside = |id: &ObjectRef| may_be_same_namespace(id.namespace.as_deref(), own.namespace.as_deref());
        let mut add = |cause: usize, because: Wording| {
            // A wait passes a fault on, but is none itself.
            if !effect.is_alarm() || faults.all.get(cause).is_some_and(|cause| cause.is_alarm()) {
                edges.push(Edge { cause, effect: effect.at, because, basis: Basis::Guessed });
            }
        };
        for (_, cause) in named(&own.name).filter(|(id, _)| id.name != own.name && id.kind != own.kind && is_beside(id)) {
            add(*cause, say!(named_after, kind = own.kind.name(), name = own.name));
        }
        let text = effect.lead(faults.input).filter(|_| effect.is_open()).map_or("", |message| message.statement.text);
        let words: Vec<&str> = text.split(|c: char| !c.is_alphanumeric() && c != '-').filter(|word| !word.is_empty()).collect();
        for (at, word) in words.iter().enumerate() {
            let before = words.get(at.saturating_sub(2)..at).unwrap_or_default();
            for (id, cause) in named(word).filter(|(id, _)| id.name == *word && *id != own) {
                let has_kind = before.iter().any(|word| stem_of(word) == stem_of(id.kind.name()));
                let has_namespace = id.namespace.is_some() && before.last().copied() == id.namespace.as_deref();
                if has_kind && (has_namespace || is_beside(id) || is_cluster_scoped(id)) || has_namespace && id.kind == own.kind {
                    add(*cause, say!(waits_for, kind = id.kind.name(), name = id.name));
                }
            }
        }
    }
    edges.retain(|edge| edge.cause != edge.effect);
    edges
}

/// Whether a custom resource belongs to no namespace, although its events are in `default`. Only the name of its kind shows that.
fn is_cluster_scoped(id: &ObjectRef) -> bool {
    let kind = id.kind.name().split('.').next().unwrap_or_default().to_ascii_lowercase();
    // `Cluster` and `clusters` are usually databases.
    let has_global_kind = kind.strip_prefix("cluster").is_some_and(|rest| rest.len() > 1) || kind.ends_with("class");
    id.kind.is_custom() && id.namespace.as_deref() == Some("default") && has_global_kind
}

/// The beginnings of a name that end in a generated part, and for a custom resource, those that one follows.
fn names_of_owners(id: &ObjectRef) -> impl Iterator<Item = &str> {
    let is_hash = |word: Option<&str>| word.is_some_and(|word| is_generated(word, 5..=10));
    id.name.match_indices('-').filter_map(move |(at, _)| {
        let (owner, rest) = id.name.split_at_checked(at)?;
        let next = rest.split('-').nth(1);
        let is_appended = id.kind.is_custom() && (is_hash(next) || next?.parse::<u64>().is_ok());
        (is_appended || is_hash(owner.rsplit_once('-').map(|(_, last)| last))).then_some(owner)
    })
}
