//! The effects that a cause can have, found without trying each. Thousands of causes can meet thousands of effects.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnose::families::storage_links::{ClaimUsers, uses_claim};
use crate::diagnose::link::pairs::Pairs;
use crate::diagnose::merge::index::Index;
use crate::diagnose::prelude::*;

/// Effects by the name of their node or namespace; `None` if it is unknown.
type Places<'a> = BTreeMap<Option<&'a str>, Vec<usize>>;

/// The indexes of each effect rule, built when a cause first needs them.
pub(super) struct Related<'a> {
    input: &'a Input<'a>,
    index: &'a Index,
    candidates: &'a [Candidate],
    claims: BTreeMap<&'static str, ClaimUsers<'a>>,
    places: BTreeMap<(&'static str, Tie), Places<'a>>,
    /// By the ids of cause and effect.
    pairs: BTreeMap<(&'static str, &'static str), Pairs>,
}

impl<'a> Related<'a> {
    pub(super) fn new(input: &'a Input<'a>, index: &'a Index, candidates: &'a [Candidate]) -> Self {
        Self { input, index, candidates, claims: BTreeMap::new(), places: BTreeMap::new(), pairs: BTreeMap::new() }
    }

    /// The candidates that follow from a cause by one link, ascending, each with the reason.
    pub(super) fn effects(&mut self, cause: &Candidate, link: &Link) -> Vec<(usize, Wording)> {
        let (input, index, candidates) = (self.input, self.index, self.candidates);
        let all: &'a [usize] = index.with_id(link.effect);
        if all.is_empty() {
            return Vec::new();
        }
        let findings = all.iter().filter_map(move |at| candidates.get(*at).map(|it| (*at, it)));
        // One effect can have thousands of pods, so here the index gives the answer itself.
        if link.tie == Some(Tie::Claim) {
            let users = self.claims.entry(link.effect).or_insert_with(|| ClaimUsers::new(input, findings));
            return users.of(&cause.subject).into_iter().map(|at| (at, uses_claim())).collect();
        }
        let follows = |at: usize| -> Option<(usize, Wording)> { Some((at, (link.because)(input, cause, candidates.get(at)?)?)) };
        let pairs = self.pairs.entry((cause.id, link.effect)).or_default();
        let tied = link.tie.and_then(|tie| Some((tie, places_of_cause(cause, tie)?)));
        if tied.is_none() && !pairs.admit(all).is_empty() {
            return all.iter().copied().filter_map(follows).collect();
        }
        // Past the limit, a cause still reaches its own nodes and workloads.
        let (tie, names) = tied.unwrap_or_else(|| (Tie::Node, places_of_cause(cause, Tie::Node).unwrap_or_default()));
        let places: &Places<'_> = self.places.entry((link.effect, tie)).or_insert_with(|| {
            let mut places: Places<'a> = BTreeMap::new();
            for (at, effect) in findings {
                places.entry(place_of_effect(input, effect, tie)).or_default().push(at);
            }
            places
        });
        let mut near: BTreeSet<usize> = BTreeSet::new();
        for name in names.into_iter().map(Some).chain([None]) {
            near.extend(places.get(&name).into_iter().flat_map(|effects| pairs.admit(effects)));
        }
        if pairs.is_spent() {
            let on_workload = cause.objects().flat_map(|id| pairs.admit(index.about(input, id)));
            near.extend(on_workload.filter(|at| all.binary_search(at).is_ok()));
        }
        near.into_iter().filter_map(follows).collect()
    }
}

/// The nodes or namespaces of a cause; `None` if it can reach any.
fn places_of_cause(cause: &Candidate, tie: Tie) -> Option<BTreeSet<&str>> {
    match tie {
        Tie::Node => Some(cause.objects().filter(|id| id.kind == Kind::Node).map(|id| id.name.as_str()).collect()),
        Tie::Namespace | Tie::Claim => cause.objects().map(|id| id.namespace.as_deref()).collect(),
    }
}

fn place_of_effect<'a>(cluster: &'a Cluster, effect: &'a Candidate, tie: Tie) -> Option<&'a str> {
    match tie {
        Tie::Node => cluster.pods.get(&effect.subject)?.node.as_ref().map(|node| node.value.as_str()),
        Tie::Namespace | Tie::Claim => effect.subject.namespace.as_deref(),
    }
}
