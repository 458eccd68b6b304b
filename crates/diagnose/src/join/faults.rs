//! The candidates as the general ways of joining see them: what each stops, and in which phase. Effects look up their causes here.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use porthole_model::component::Role;
use porthole_model::health::Health;
use porthole_model::identity::{Backends, Basis, WorkloadId, role_of, runs_pods, whole_of};
use porthole_model::query::pods::on_lost_node;
use porthole_model::query::workload::replica_set;

use crate::candidate::phase;
use crate::families::providers::gives_reason;
use crate::join::{Edge, strength};
use crate::prelude::*;

/// An effect needs one cause and a few alternatives, so only the strongest faults of one object, kind or role are compared with it.
pub(super) const MAX_CAUSES: usize = 64;

pub(super) struct Fault<'a> {
    /// The index of the candidate.
    pub at: usize,
    candidate: &'a Candidate,
    pub phases: &'static [Phase],
    /// The objects that fail, without those that they call or that it only mentions.
    pub failing: BTreeSet<&'a ObjectRef>,
    /// The same, with its workload for each pod.
    pub wholes: BTreeSet<ObjectRef>,
    /// The `ReplicaSets` of its pods; empty if it is not confined to known revisions.
    pub revisions: BTreeSet<&'a str>,
}

impl std::ops::Deref for Fault<'_> {
    type Target = Candidate;

    fn deref(&self) -> &Candidate {
        self.candidate
    }
}

impl<'a> Fault<'a> {
    fn new(input: &'a Input<'a>, at: usize, candidate: &'a Candidate) -> Self {
        let mut phases = candidate.phases(input);
        let mut failing: BTreeSet<&ObjectRef> = candidate.objects().collect();
        if let Some(call) = candidate.call.as_ref().filter(|_| candidate.reading.is_none()) {
            let caller = whole_of(input, &call.from);
            failing.retain(|id| whole_of(input, id) == caller);
        } else if candidate.subject.kind == Kind::Service && candidate.reading.is_none() {
            failing = BTreeSet::from([&candidate.subject]);
        }
        // A webhook or a node is the subject, but the pods that it rejects or evicts fail too.
        for message in candidate.quotes(input) {
            if let Some(lost @ [Phase::Create | Phase::Stop]) = phase::of_message(message) {
                failing.extend(&message.statement.object);
                phases = if phases.is_empty() { lost } else { phases };
            }
        }
        let wholes = failing.iter().map(|id| whole_of(input, id)).collect();
        let revisions = failing.iter().map(|id| replica_set(input.pods.get(id)?)).collect::<Option<_>>().unwrap_or_default();
        Self { at, candidate, phases, failing, wholes, revisions }
    }

    pub(super) fn is_in(&self, phase: Phase) -> bool {
        self.phases.contains(&phase)
    }

    /// Whether it shows that something fails, and leaves open why.
    pub(super) fn is_open(&self) -> bool {
        self.depth <= Depth::Failure || self.is_symptom()
    }

    /// Whether it is only a harmless message, which adds nothing to an incident.
    pub(super) fn is_remark(&self) -> bool {
        !self.is_alarm() && self.rule.is_none() && !self.has_tag(Tag::WaitsForClaim)
    }

    /// Its failing pods, as far as the text shows them.
    pub(super) fn pods<'c>(&self, cluster: &'c Cluster) -> impl Iterator<Item = &'c Pod> {
        self.failing.iter().filter_map(|id| cluster.pods.get(id))
    }
}

/// Some causes of an effect, and the reason that they share.
#[derive(Clone)]
pub(super) struct Explanation {
    pub causes: Vec<usize>,
    pub because: Wording,
    pub basis: Basis,
}

impl Explanation {
    /// `None` without a cause.
    pub(super) fn new(mut causes: Vec<usize>, because: Wording, basis: Basis) -> Option<Self> {
        causes.sort_unstable();
        causes.dedup();
        causes.truncate(MAX_CAUSES);
        (!causes.is_empty()).then_some(Self { causes, because, basis })
    }

    pub(super) fn edges(&self, effect: usize) -> impl Iterator<Item = Edge> {
        let others = self.causes.iter().filter(move |cause| **cause != effect);
        others.map(move |&cause| Edge { cause, effect, because: self.because.clone(), basis: self.basis })
    }
}

/// What alarms are looked up by.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Key {
    /// A failing object, or the workload of a failing pod.
    Object(ObjectRef),
    /// An owner of the subject.
    Owner(ObjectRef),
    /// The kind and namespace of the subject.
    Kind(Kind, Option<String>),
    Role(Role),
    /// The index of a quoted message.
    Message(usize),
}

pub(super) struct Faults<'a> {
    pub input: &'a Input<'a>,
    pub all: Vec<Fault<'a>>,
    /// The alarms, the strongest first.
    index: BTreeMap<Key, Vec<usize>>,
}

impl<'a> Faults<'a> {
    pub(super) fn new(input: &'a Input<'a>, candidates: &'a [Candidate]) -> Self {
        let all: Vec<Fault<'a>> = candidates.iter().enumerate().map(|(at, candidate)| Fault::new(input, at, candidate)).collect();
        // An unbound claim is only a note, until a pod waits for it.
        let is_unbound =
            |fault: &Fault<'_>| fault.subject.kind == Kind::PersistentVolumeClaim && fault.depth == Depth::State && !fault.is_remark();
        let mut alarms: Vec<&Fault<'a>> = all.iter().filter(|fault| fault.is_alarm() || is_unbound(fault)).collect();
        alarms.order_by_key(|fault| Reverse(strength(fault)));
        let mut index: BTreeMap<Key, Vec<usize>> = BTreeMap::new();
        for fault in alarms {
            let mut keys = vec![Key::Kind(fault.subject.kind.clone(), fault.subject.namespace.clone())];
            keys.extend(fault.failing.iter().copied().chain(&fault.wholes).cloned().map(Key::Object));
            keys.extend(
                input
                    .owners(&fault.subject)
                    .chain(input.server_of(&fault.subject).filter(|id| **id != fault.subject).cloned())
                    .map(Key::Owner),
            );
            keys.extend(fault.failing.iter().filter_map(|id| role_of(input, id)).map(|(role, _)| Key::Role(role)));
            keys.extend(fault.messages.iter().copied().map(Key::Message));
            for key in keys {
                let list = index.entry(key).or_default();
                if list.len() < MAX_CAUSES && list.last() != Some(&fault.at) {
                    list.push(fault.at);
                }
            }
        }
        Self { input, all, index }
    }

    pub(super) fn with<'s>(&'s self, key: &Key) -> impl Iterator<Item = &'s Fault<'a>> + use<'s, 'a> {
        self.index.get(key).into_iter().flatten().filter_map(|at| self.all.get(*at))
    }

    /// The indices of the alarms with a key that pass a test.
    pub(super) fn find(&self, key: &Key, test: &dyn Fn(&Fault<'a>) -> bool) -> Vec<usize> {
        self.with(key).filter(|fault| test(fault)).map(|fault| fault.at).collect()
    }

    /// Whether a fault keeps an object from working, as opposed to being a risk, or an error of one that is ready.
    pub(super) fn stops(&self, fault: &Fault<'_>) -> bool {
        // A finding about a node lists the pods that it harms.
        (!fault.phases.is_empty() || fault.subject.kind == Kind::Node || fault.subject.kind.is_custom() && fault.is_symptom())
            && fault.failing.iter().any(|id| self.input.health(id) != Health::Healthy)
    }

    /// Every reason why a workload or another object does not work.
    pub(super) fn stopping(&self, id: &ObjectRef) -> Vec<usize> {
        self.find(&Key::Object(id.clone()), &|fault| self.stops(fault))
    }

    /// Every reason why a pod does not work: its own faults, and those of its node.
    pub(super) fn stopping_pod(&self, pod: &Pod) -> Vec<usize> {
        let mut causes = if self.is_serving(pod) { Vec::new() } else { self.stopping(&pod.id) };
        causes.extend(self.stopping_node_of(pod));
        causes
    }

    pub(super) fn stopping_node_of(&self, pod: &Pod) -> Vec<usize> {
        match &pod.node {
            Some(node) if on_lost_node(self.input, pod) => self.find(&Key::Object(ObjectRef::node(node.value.as_str())), &is_node_down),
            _ => Vec::new(),
        }
    }

    /// Every reason why the backends of a Service do not work; `None` if one of them does.
    pub(super) fn stopping_all(&self, backends: &Backends<'_>) -> Option<Vec<usize>> {
        let has_ready_replica = |id: &ObjectRef| self.input.others.get(id).and_then(Other::replicas).is_some_and(|count| count.ready > 0);
        if backends.pods.iter().any(|pod| self.is_serving(pod))
            || backends.pods.is_empty() && backends.workloads.iter().any(has_ready_replica)
        {
            return None;
        }
        let of_nodes = backends.pods.iter().flat_map(|pod| self.stopping_node_of(pod));
        Some(backends.workloads.iter().flat_map(|id| self.stopping(id)).chain(of_nodes).collect())
    }

    /// Every reason why the pods and workloads that pass a test do not work. This visits all faults and pods.
    pub(super) fn stopping_any(&self, test: &dyn Fn(&ObjectRef) -> bool) -> Vec<usize> {
        let has_match = |fault: &Fault<'_>| fault.failing.iter().any(|id| runs_pods(&id.kind) && test(id));
        let own = self.all.iter().filter(|fault| fault.is_alarm() && has_match(fault) && self.stops(fault)).map(|fault| fault.at);
        let lost_nodes = self.input.nodes.values().filter(|node| node.is_ready() == Some(false));
        let lost_pods = lost_nodes.flat_map(|node| self.input.pods_on(&node.id.name)).filter(|pod| test(&pod.id));
        own.chain(lost_pods.flat_map(|pod| self.stopping_node_of(pod))).collect()
    }

    /// Whether another finding says why the workload of a bare state fails.
    pub(super) fn has_own_reason(&self, state: &Fault<'_>) -> bool {
        let explains = |other: &Fault<'_>| other.phases.iter().any(|phase| state.is_in(*phase)) && gives_reason(self.input, other);
        state.wholes.iter().take(1).any(|id| self.with(&Key::Object(id.clone())).any(explains))
    }

    /// Whether this pod or one of its replicas serves.
    pub(super) fn has_serving_replica(&self, pod: &Pod) -> bool {
        let name = WorkloadId::around(pod).name();
        self.input
            .pods_related(pod.id.namespace.as_deref(), name)
            .any(|replica| WorkloadId::around(replica).name() == name && self.is_serving(replica))
    }

    /// A pod on a silent node keeps the readiness that was last reported.
    pub(super) fn is_serving(&self, pod: &Pod) -> bool {
        self.input.is_serving(pod) == Some(true)
    }
}

/// Whether a fault is that nodes are not Ready.
pub(super) fn is_node_down(fault: &Fault<'_>) -> bool {
    fault.phases == [Phase::Ready] && fault.failing.iter().any(|id| id.kind == Kind::Node)
}
