//! The fourth stage: each candidate gets at most one cause. Chains of causes and effects are the incidents.

mod answers;
mod bare_counts;
mod checks;
mod declared;
mod dependants;
mod exceptions;
mod faults;
pub(super) mod node_groups;
mod owners;
pub(super) mod paste;
mod peers;
mod reported;
mod resources;
mod same_object;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use porthole_base::order::equal_range;
use porthole_model::health::Health;
use porthole_model::identity::Basis;

use crate::families::reported::is_reported;
use crate::join::faults::Faults;
use crate::join::node_groups::NodeGroup;
use crate::prelude::*;
use crate::read::Input;
use crate::texts::join as texts;

/// How many other causes of one effect are considered, the strongest first. Each is compared with all objects of the effect.
const MAX_RIVALS: usize = 128;

/// A cause and its effect, by their indices among the candidates.
pub(super) struct Edge {
    pub cause: usize,
    pub effect: usize,
    pub because: Wording,
    pub basis: Basis,
}

/// The causes of all candidates.
#[derive(Default)]
pub(super) struct Causes {
    /// The chosen edge of each effect.
    pub of: BTreeMap<usize, Edge>,
    /// Edges from other incidents that would also explain an effect, sorted by effect.
    rivals: Vec<Edge>,
    /// The effects whose cause is only probable.
    pub probable: Vec<usize>,
    /// Nodes with the same fault.
    pub node_groups: Vec<NodeGroup>,
}

/// A root cause with everything that follows from it.
pub(super) struct Cascade {
    pub root: usize,
    /// Depth first, so that each effect comes right after its cause.
    pub effects: Vec<usize>,
}

impl Cascade {
    pub(super) fn members(&self) -> impl Iterator<Item = usize> + Clone + '_ {
        std::iter::once(self.root).chain(self.effects.iter().copied())
    }
}

/// Chooses the cause of each candidate: the most certain, severe and deep one that closes no cycle.
pub(super) fn join(input: &Input<'_>, candidates: &[Candidate]) -> Causes {
    let cluster = input.cluster;
    let faults = Faults::new(input, candidates);
    let mut edges = edges(&faults, candidates);
    // A probe that failed while a pod was starting is no effect of a present fault.
    let is_over = |it: &Candidate| !it.is_alarm() && it.objects().all(|id| id.kind == Kind::Pod && cluster.health(id) == Health::Healthy);
    edges.retain(|edge| !candidates.get(edge.effect).is_some_and(is_over));
    let is_symptom = |at: usize| candidates.get(at).is_some_and(|candidate| is_reported(input, candidate));
    edges.retain(|edge| !is_symptom(edge.cause) || is_symptom(edge.effect));
    edges.order_by_key(|edge| (edge.effect, Reverse((edge.basis, candidates.get(edge.cause).map(strength))), edge.cause));
    edges.dedup_by_key(|edge| (edge.effect, edge.cause));
    let usual: Vec<Edge> = edges.extract_if(.., |edge| edge.basis == Basis::Usual).collect();
    let mut causes = Causes::default();
    let mut rivals: Vec<Edge> = edges.into_iter().filter_map(|edge| causes.choose(edge)).collect();
    for effect in &faults.all {
        if !causes.of.contains_key(&effect.at)
            && let Some(edge) = bare_counts::edge(&faults, effect)
        {
            causes.choose(edge);
            causes.probable.extend(causes.of.get(&effect.at).map(|edge| edge.effect));
        }
    }
    for edge in reported::edges(&faults) {
        causes.choose(edge);
    }
    let roots: Vec<usize> = (0..candidates.len()).filter(|at| !causes.of.contains_key(at)).collect();
    causes.node_groups = node_groups::groups(cluster, candidates, &roots);
    let peers: Vec<Edge> = causes.node_groups.iter().flat_map(NodeGroup::edges).chain(peers::same_trouble(input, &faults.all)).collect();
    for edge in peers {
        causes.choose(edge);
    }
    for edge in peers::same_dns(input, faults.all.iter().filter(|fault| !causes.of.contains_key(&fault.at))) {
        causes.choose(edge);
    }
    let alarms: Vec<_> = faults.all.iter().filter(|fault| fault.is_alarm() && !causes.of.contains_key(&fault.at)).collect();
    for edge in paste::edges(input, &alarms) {
        causes.choose(edge);
    }
    // Any reason in the text overrules a usual cause, also one for another finding about the same pods.
    for edge in usual {
        if !faults.all.get(edge.effect).is_some_and(|effect| faults.has_own_reason(effect)) {
            causes.choose(edge);
        }
    }
    let mut compared: BTreeMap<usize, usize> = BTreeMap::new();
    rivals.retain(|rival| {
        let finding = |at: usize| candidates.get(at);
        let chosen = causes.of.get(&rival.effect).and_then(|edge| finding(edge.cause));
        let (Some(effect), Some(chosen), Some(other)) = (finding(rival.effect), chosen, candidates.get(rival.cause)) else { return false };
        if !other.is_alarm() || causes.root(rival.effect) == causes.root(rival.cause) {
            return false;
        }
        let count = compared.entry(rival.effect).or_default();
        *count += 1;
        *count <= MAX_RIVALS && !add_up(cluster, effect, chosen, other)
    });
    Causes { rivals, ..causes }
}

impl Causes {
    /// Accepts an edge unless it would close a cycle. Returns the edge if its effect already has a cause.
    fn choose(&mut self, edge: Edge) -> Option<Edge> {
        if self.of.contains_key(&edge.effect) {
            return Some(edge);
        }
        if self.root(edge.cause) != edge.effect {
            self.of.insert(edge.effect, edge);
        }
        None
    }

    fn root(&self, mut at: usize) -> usize {
        while let Some(edge) = self.of.get(&at) {
            at = edge.cause;
        }
        at
    }

    /// The edges from other incidents to the effects of a cascade.
    pub(super) fn rivals_of(&self, cascade: &Cascade) -> impl Iterator<Item = &Edge> {
        let effects: BTreeSet<usize> = cascade.effects.iter().copied().collect();
        effects.into_iter().flat_map(|effect| equal_range(&self.rivals, move |it| it.effect.cmp(&effect)))
    }

    /// The cascades that contain an alarm.
    pub(super) fn cascades(&self, candidates: &[Candidate]) -> Vec<Cascade> {
        let mut effects_of: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        for edge in self.of.values() {
            effects_of.entry(edge.cause).or_default().push(edge.effect);
        }
        let cascade = |root: usize| {
            let (mut members, mut open) = (Vec::new(), vec![root]);
            while let Some(at) = open.pop() {
                members.push(at);
                open.extend(effects_of.get(&at).into_iter().flatten().rev());
            }
            Cascade { root, effects: members.split_off(1) }
        };
        let all = (0..candidates.len()).filter(|at| !self.of.contains_key(at)).map(cascade);
        all.filter(|it| it.members().filter_map(|at| candidates.get(at)).any(Candidate::is_alarm)).collect()
    }
}

/// Of several causes of one effect, the greatest is chosen.
fn strength(cause: &Candidate) -> (Confidence, Severity, Depth) {
    (cause.confidence, cause.severity, cause.depth)
}

/// All possible edges. The more specific kinds come first, and only a deeper message can reverse them.
fn edges(faults: &Faults<'_>, candidates: &[Candidate]) -> Vec<Edge> {
    let mut edges = declared::edges(faults.input, candidates);
    let can_reverse = |edge: &Edge| {
        let pair = candidates.get(edge.cause).zip(candidates.get(edge.effect));
        pair.is_some_and(|(cause, effect)| cause.reading.is_some() && cause.depth > effect.depth.max(Depth::Failure))
    };
    for general in [
        checks::edges,
        exceptions::edges,
        dependants::edges,
        resources::edges,
        owners::edges,
        resources::guessed_edges,
        same_object::edges,
        same_object::edges_of_lines,
    ] {
        let known: BTreeSet<(usize, usize)> =
            edges.iter().filter(|edge| edge.basis != Basis::Usual).map(|edge| (edge.cause, edge.effect)).collect();
        edges.extend(general(faults).into_iter().filter(|edge| !known.contains(&(edge.effect, edge.cause)) || can_reverse(edge)));
    }
    edges.extend(answers::edges(faults.input, candidates));
    for edge in edges.iter_mut().filter(|edge| edge.basis == Basis::Guessed) {
        edge.because = say!(guessed, because = edge.because);
    }
    edges
}

/// Whether two causes explain different parts of an effect: one etcd member crashes and the node of another is silent, or one report
/// lists two failed checks.
fn add_up(cluster: &Cluster, effect: &Candidate, one: &Candidate, other: &Candidate) -> bool {
    let line_of = |cause: &Candidate| effect.evidence.iter().position(|own| cause.evidence.iter().any(|it| it.span == own.span));
    if line_of(one).zip(line_of(other)).is_some_and(|(one, other)| one != other) && effect.subject.kind == Kind::Cluster {
        return true;
    }
    let hits = |cause: &Candidate, object: &ObjectRef| {
        // An effect can have thousands of pods and of rival causes, so a pod is looked up only if its node matters.
        let has_node = cause.objects().any(|it| it.kind == Kind::Node);
        let node = if has_node { cluster.pods.get(object).and_then(|pod| pod.node.as_ref()) } else { None };
        cause.objects().any(|it| it == object || it.kind == Kind::Node && node.is_some_and(|node| node.value == it.name))
    };
    let of_both: Vec<(bool, bool)> = effect.objects().map(|object| (hits(one, object), hits(other, object))).collect();
    of_both.contains(&(true, false)) && of_both.contains(&(false, true)) && !of_both.contains(&(true, true))
}
