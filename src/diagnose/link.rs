//! The fourth stage: each candidate gets at most one cause. Chains of causes and effects are the incidents.

mod answers;
mod callers;
mod empty_services;
mod implicit;
pub(super) mod node_groups;
mod pairs;
mod related;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::base::order::equal_range;
use crate::diagnose::link::node_groups::NodeGroup;
use crate::diagnose::link::related::Related;
use crate::diagnose::merge::index::Index;
use crate::diagnose::prelude::*;
use crate::diagnose::read::Input;
use crate::diagnose::texts::link as texts;
use crate::model::health::Health;

/// How many other causes of one effect are considered, the strongest first. Each is compared with all objects of the effect.
const MAX_RIVALS: usize = 128;

/// A cause and its effect, by their indices among the candidates.
pub(super) struct Edge {
    pub cause: usize,
    pub effect: usize,
    pub because: Wording,
}

/// The causes of all candidates.
#[derive(Default)]
pub(super) struct Causes {
    /// The chosen edge of each effect.
    pub of: BTreeMap<usize, Edge>,
    /// Edges from other incidents that would also explain an effect, sorted by effect.
    rivals: Vec<Edge>,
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
pub(super) fn link(input: &Input<'_>, candidates: &[Candidate]) -> Causes {
    let cluster = input.cluster;
    let index = Index::new(cluster, candidates);
    let mut edges = declared(input, &index, candidates);
    let declared: BTreeSet<(usize, usize)> = edges.iter().map(|edge| (edge.cause, edge.effect)).collect();
    edges.extend(callers::edges(input, candidates).into_iter().filter(|edge| !declared.contains(&(edge.effect, edge.cause))));
    let known: BTreeSet<(usize, usize)> = edges.iter().map(|edge| (edge.cause, edge.effect)).collect();
    // Only a deeper cause can reverse a link that a rule declares: a failed probe does not explain what it probes.
    let is_allowed = |edge: &Edge| {
        let depth = |at: usize| candidates.get(at).map(|it| it.depth);
        !known.contains(&(edge.effect, edge.cause)) || depth(edge.cause) > depth(edge.effect).max(Some(Depth::Failure))
    };
    edges.extend(implicit::edges(input, &index, candidates).into_iter().filter(is_allowed));
    edges.extend(answers::edges(input, candidates).into_iter().chain(empty_services::edges(input, candidates)));
    // A probe that failed while a pod was starting is no effect of a present fault.
    let is_over = |it: &Candidate| !it.is_alarm() && it.objects().all(|id| id.kind == Kind::Pod && cluster.health(id) == Health::Healthy);
    edges.retain(|edge| !candidates.get(edge.effect).is_some_and(is_over));
    let strength = |at: usize| candidates.get(at).map(|it| (it.confidence, it.severity, it.depth));
    edges.order_by_key(|edge| (edge.effect, Reverse(strength(edge.cause)), edge.cause));
    let mut causes = Causes::default();
    let mut rivals: Vec<Edge> = edges.into_iter().filter_map(|edge| causes.choose(edge)).collect();
    let roots: Vec<usize> = (0..candidates.len()).filter(|at| !causes.of.contains_key(at)).collect();
    causes.node_groups = node_groups::groups(cluster, candidates, &roots);
    let peers: Vec<Edge> = causes.node_groups.iter().flat_map(NodeGroup::edges).chain(waits_for_both(input, candidates)).collect();
    for edge in peers {
        causes.choose(edge);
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

/// The links that rules declare.
fn declared(input: &Input<'_>, index: &Index, candidates: &[Candidate]) -> Vec<Edge> {
    let mut related = Related::new(input, index, candidates);
    let mut edges = Vec::new();
    for (cause, candidate) in candidates.iter().enumerate() {
        for link in candidate.rule.iter().flat_map(|rule| rule.explains) {
            let effects = related.effects(candidate, link).into_iter().filter(|(effect, _)| *effect != cause);
            edges.extend(effects.map(|(effect, because)| Edge { cause, effect, because }));
        }
    }
    edges
}

/// Events of a pod that waits for something before it starts. Fixing one reason reveals the next.
const BEFORE_START: &[&str] = &["FailedMount", "FailedMapVolume", "FailedAttachVolume", "Failed"];

/// A pod that waits for two things is one incident, and starts only when both are fixed.
fn waits_for_both(input: &Input<'_>, candidates: &[Candidate]) -> Vec<Edge> {
    let blocks_start = |it: &Candidate| {
        let mut quoted = it.messages.iter().filter_map(|at| input.message(*at)).map(|message| &message.statement);
        it.is_alarm()
            && it.subject.kind == Kind::Pod
            && quoted.any(|own| own.object.as_ref() == Some(&it.subject) && own.reason.is_some_and(|reason| BEFORE_START.contains(&reason)))
    };
    let mut first_of: BTreeMap<&ObjectRef, usize> = BTreeMap::new();
    let mut edges = Vec::new();
    for (effect, candidate) in candidates.iter().enumerate().filter(|(_, it)| blocks_start(it)) {
        let cause = *first_of.entry(&candidate.subject).or_insert(effect);
        let because = say!(pod_also_blocked);
        edges.extend((cause != effect).then_some(Edge { cause, effect, because }));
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
