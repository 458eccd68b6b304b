//! A failed call follows from the fault of its target, or of something that the target calls.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use porthole_catalogue::schema::Speaker;
use porthole_model::graph::Relation;
use porthole_model::identity::{Basis, backends};

use crate::join::Edge;
use crate::join::faults::{Explanation, Fault, Faults, Key};
use crate::prelude::*;
use crate::read::standing::calls::calls_of;
use crate::texts::join_dependants as texts;

/// How many Services behind one target are searched, the nearest first.
const MAX_SEARCHED: usize = 128;

/// What is wrong with the target of calls.
struct Target<'a> {
    /// Why it accepts no connections.
    refusing: Vec<usize>,
    /// The errors of its ready pods, which can make it answer with an error.
    erring: Vec<usize>,
    /// What it calls, if it runs.
    callees: Vec<&'a ObjectRef>,
    basis: Basis,
}

pub(super) fn edges(faults: &Faults<'_>) -> Vec<Edge> {
    let mut targets: BTreeMap<&ObjectRef, Target<'_>> = BTreeMap::new();
    let mut edges = Vec::new();
    for effect in faults.all.iter().filter(|effect| effect.reading.is_some() || effect.is_open()) {
        let Some(call) = &effect.call else { continue };
        // A target with ready pods accepts connections, whatever is wrong behind it.
        let was_answered = effect.reading.is_some() && !effect.has_tag(Tag::Unreachable)
            || effect.has_tag(Tag::FailsRequests)
            || effect.quotes(faults.input).any(|message| message.continues && message.chain.is_none());
        let mut seen: BTreeSet<&ObjectRef> = call.to.iter().collect();
        let mut open: VecDeque<(&ObjectRef, &ObjectRef)> = call.to.iter().map(|id| (id, id)).collect();
        while let Some((id, called)) = open.pop_front() {
            let target = targets.entry(id).or_insert_with(|| Target::new(faults, id));
            let mut causes = target.refusing.clone();
            if was_answered {
                causes.extend(&target.erring);
            }
            if was_answered && seen.len() < MAX_SEARCHED {
                open.extend(target.callees.iter().filter(|callee| seen.insert(callee)).map(|callee| (*callee, called)));
            }
            let (kind, name) = (id.kind.name(), &id.name);
            let because =
                if id == called { say!(calls_target, kind, name) } else { say!(calls_dependant, kind, name, target = called.name) };
            edges.extend(Explanation::new(causes, because, target.basis).iter().flat_map(|found| found.edges(effect.at)));
        }
    }
    edges
}

impl<'a> Target<'a> {
    fn new(faults: &Faults<'a>, id: &ObjectRef) -> Self {
        let (cluster, graph) = (faults.input.cluster, &faults.input.cluster.graph);
        let errors_of = |id: &ObjectRef| faults.find(&Key::Object(id.clone()), &|fault| is_error_of_ready_pod(faults.input, fault));
        if let Some(pod) = cluster.pods.get(id) {
            return Self { refusing: faults.stopping_pod(pod), erring: errors_of(id), callees: Vec::new(), basis: Basis::Proved };
        }
        if id.kind != Kind::Service && graph.references_from(id).iter().any(|reference| reference.relation == Relation::Routes) {
            let refusing = faults.find(&Key::Object(id.clone()), &|fault| fault.subject == *id && !fault.has_tag(Tag::FailsRequests));
            return Self { refusing, erring: Vec::new(), callees: Vec::new(), basis: Basis::Guessed };
        }
        let behind = backends(cluster, id);
        let mut refusing = faults.find(&Key::Object(id.clone()), &|fault| fault.is_in(Phase::Ready));
        let basis = if refusing.is_empty() { behind.basis } else { Basis::Proved };
        let mut callees = Vec::new();
        match faults.stopping_all(&behind) {
            Some(causes) if basis == behind.basis => refusing.extend(causes),
            Some(_) => {}
            None => {
                let calls = graph.selected_workloads(cluster, id).into_iter().flat_map(|workload| calls_of(cluster, &workload.id));
                callees.extend(calls.flat_map(|reference| reference.targets.iter()));
            }
        }
        Self { refusing, erring: behind.workloads.iter().flat_map(errors_of).collect(), callees, basis }
    }
}

fn is_error_of_ready_pod(input: &Input<'_>, fault: &Fault<'_>) -> bool {
    let logged = fault.quotes(input).filter(|message| message.is_open() && message.speaker == Some(Speaker::Pod));
    let mut writers = logged.filter_map(|message| input.pods.get(message.statement.object.as_ref()?));
    let is_wrong_call = fault.call.is_some() && fault.reading.is_none() && !fault.is_open();
    is_wrong_call || fault.has_tag(Tag::FailsRequests) || writers.any(|pod| pod.is_ready() == Some(true))
}
