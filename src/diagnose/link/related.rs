//! The effects that a cause can have, found without trying each. Thousands of causes can meet thousands of effects.
//!
//! An index skips only pairs that the link's function would reject, so the result equals that of trying every pair, as long as no function
//! in [`TIES`] accepts more than its tie allows. Any other function is tried with every effect, as is one whose address the compiler did
//! not keep unique.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::diagnose::candidate::Candidate;
use crate::diagnose::families::causal_links::{ends_there, guarded, rollout};
use crate::diagnose::families::init_wait::link_awaited_pods;
use crate::diagnose::families::storage_links::{ClaimUsers, same_claim, uses_claim};
use crate::diagnose::finding::Finding;
use crate::diagnose::merge::index::Index;
use crate::diagnose::rule::{Because, Link};
use crate::model::cluster::Cluster;

/// What a cause and its effect must share.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Tie {
    /// The effect's subject is a pod on a node of the cause.
    Node,
    /// The effect's subject is in the namespace of an object of the cause, or one of the namespaces is unknown.
    Namespace,
}

const TIES: [(Because, Tie); 4] =
    [(ends_there, Tie::Node), (link_awaited_pods, Tie::Namespace), (rollout, Tie::Namespace), (guarded, Tie::Namespace)];

const SAME_CLAIM: Because = same_claim;

/// Effects by the name of their node or namespace; `None` if it is unknown.
type Places<'a> = BTreeMap<Option<&'a str>, Vec<usize>>;

/// The indexes of each effect rule, built when a cause first needs them.
pub(super) struct Related<'a> {
    cluster: &'a Cluster,
    index: &'a Index,
    candidates: &'a [Candidate],
    claims: BTreeMap<&'static str, ClaimUsers<'a>>,
    places: BTreeMap<(&'static str, Tie), Places<'a>>,
}

impl<'a> Related<'a> {
    pub(super) fn new(cluster: &'a Cluster, index: &'a Index, candidates: &'a [Candidate]) -> Self {
        Self { cluster, index, candidates, claims: BTreeMap::new(), places: BTreeMap::new() }
    }

    /// The candidates that follow from a cause by one link, ascending, each with the reason.
    pub(super) fn effects(&mut self, cause: &Finding, link: &Link) -> Vec<(usize, Phrase)> {
        let (cluster, index, candidates) = (self.cluster, self.index, self.candidates);
        let all: &'a [usize] = index.with_id(link.effect);
        if all.is_empty() {
            return Vec::new();
        }
        let findings = all.iter().filter_map(move |at| candidates.get(*at).map(|it| (*at, &it.finding)));
        // One effect can have thousands of pods, so here the index gives the answer itself.
        if std::ptr::fn_addr_eq(link.because, SAME_CLAIM) {
            let users = self.claims.entry(link.effect).or_insert_with(|| ClaimUsers::new(cluster, findings));
            return users.of(&cause.subject).into_iter().map(|at| (at, uses_claim())).collect();
        }
        let follows = |at: usize| -> Option<(usize, Phrase)> { Some((at, (link.because)(cluster, cause, &candidates.get(at)?.finding)?)) };
        let tie = TIES.into_iter().find(|it| std::ptr::fn_addr_eq(link.because, it.0)).map(|it| it.1);
        let Some((tie, names)) = tie.and_then(|tie| Some((tie, places_of_cause(cause, tie)?))) else {
            return all.iter().copied().filter_map(follows).collect();
        };
        let places: &Places<'_> = self.places.entry((link.effect, tie)).or_insert_with(|| {
            let mut places: Places<'a> = BTreeMap::new();
            for (at, effect) in findings {
                places.entry(place_of_effect(cluster, effect, tie)).or_default().push(at);
            }
            places
        });
        let mut near: BTreeSet<usize> = BTreeSet::new();
        for name in names.into_iter().map(Some).chain([None]) {
            near.extend(places.get(&name).into_iter().flatten().copied());
        }
        near.into_iter().filter_map(follows).collect()
    }
}

/// The nodes or namespaces of a cause; `None` if it can reach any.
fn places_of_cause(cause: &Finding, tie: Tie) -> Option<BTreeSet<&str>> {
    match tie {
        Tie::Node => Some(cause.objects().filter(|id| id.kind == Kind::Node).map(|id| id.name.as_str()).collect()),
        Tie::Namespace => cause.objects().map(|id| id.namespace.as_deref()).collect(),
    }
}

fn place_of_effect<'a>(cluster: &'a Cluster, effect: &'a Finding, tie: Tie) -> Option<&'a str> {
    match tie {
        Tie::Node => cluster.pods.get(&effect.subject)?.node.as_ref().map(|node| node.value.as_str()),
        Tie::Namespace => effect.subject.namespace.as_deref(),
    }
}
