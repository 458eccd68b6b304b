//! The tests of the table: do the newer outputs show that what failed works again?

mod commands;
mod logs;
pub(super) mod runs;

use std::cell::OnceCell;
use std::collections::BTreeMap;

use porthole_base::span::Span;
use porthole_base::time::age;
use porthole_model::health::Health;
use porthole_model::identity::{WorkloadId, runs_pods};
use porthole_model::log_fact::{LogText, ROLLOUT_DONE};
use porthole_model::query::pods::{on_lost_node, pod_line};
use porthole_model::scope::Listing;

use crate::prelude::*;
use crate::recovery::failure::{back_off_secs, is_shown, needed_run_secs};
use crate::recovery::restart::Restarts;
use crate::texts::recovery_proof as texts;

/// The parts of an object that a user edits.
const DECLARED: [&str; 6] = ["spec", "data", "rules", "subjects", "metadata.annotations", "metadata.labels"];

pub(super) enum TestResult {
    /// The line that proves it, and what that shows.
    Works(Span, Wording),
    /// A newer output shows the failure again.
    Fails,
    /// The list that no longer has its object.
    Gone(Span),
    /// What the text does not show yet.
    Unproved(Wording),
}

impl TestResult {
    pub(super) const fn works(&self) -> bool {
        matches!(self, Self::Works(..))
    }
}

/// The outputs that followed an earlier state.
pub struct NewerOutputs<'a> {
    pub(crate) then: &'a Cluster,
    pub(crate) now: &'a Cluster,
    /// Whether a line of `now` was printed after `then`.
    pub(crate) has: Box<dyn Fn(Span) -> bool + 'a>,
    /// The newer logs with their pods, by the name of their workload.
    logs: OnceCell<BTreeMap<String, Vec<(ObjectRef, &'a LogText)>>>,
    /// The runs of each command, and under `None` those of any kubectl command.
    runs: OnceCell<BTreeMap<Option<String>, Vec<commands::Run<'a>>>>,
    completed: OnceCell<runs::Completed>,
    restarts: OnceCell<Restarts<'a>>,
    shares_object: OnceCell<bool>,
}

impl<'a> NewerOutputs<'a> {
    pub fn new(then: &'a Cluster, now: &'a Cluster, has: impl Fn(Span) -> bool + 'a) -> Self {
        Self {
            then,
            now,
            has: Box::new(has),
            logs: OnceCell::new(),
            runs: OnceCell::new(),
            completed: OnceCell::new(),
            restarts: OnceCell::new(),
            shares_object: OnceCell::new(),
        }
    }

    /// For a fault that had ended before the first output, which then has both the failure and the proof.
    pub(crate) fn within(cluster: &'a Cluster) -> Self {
        Self::new(cluster, cluster, |_| true)
    }

    pub(super) fn restarts(&self) -> &Restarts<'a> {
        self.restarts.get_or_init(|| Restarts::new(self.now, &self.has))
    }

    /// The newer line that names an object.
    pub(super) fn sighting(&self, id: &ObjectRef) -> Option<Span> {
        self.now.sightings(id).iter().copied().rfind(|line| (self.has)(*line))
    }

    /// Whether they show any object of the earlier state.
    pub(super) fn shares_object(&self) -> bool {
        *self.shares_object.get_or_init(|| {
            let nodes = self.then.nodes.values().map(|node| &node.id);
            self.then.pods.keys().chain(nodes).chain(self.then.others.keys()).any(|id| self.sighting(id).is_some())
        })
    }

    /// The current pods of a workload, or of a pod's workload. One of the two states may lack the namespace.
    pub(super) fn pods(&self, id: &ObjectRef) -> Vec<&'a Pod> {
        let workload = WorkloadId::in_cluster(self.then, id);
        let (namespace, name) = (workload.namespace(), workload.name());
        let is_own = |pod: &&Pod| workload.has_pod(pod);
        let mut pods: Vec<&Pod> = self.now.pods_starting(namespace, name).filter(is_own).collect();
        if pods.is_empty() {
            pods.extend(self.now.pods_anywhere_starting(name).filter(|pod| pod.id.may_share_namespace(id)).filter(is_own));
        }
        pods
    }

    /// Whether a newer output shows a healthy pod of this workload that was not one before. A pod that is merely listed for the first
    /// time may have been healthy all along.
    pub(super) fn has_new_healthy_pod(&self, id: &ObjectRef) -> bool {
        if !runs_pods(&id.kind) {
            return false;
        }
        let has_failed = self.then.health(id) == Health::Harmed || (id.kind == Kind::Pod && !self.now.pods.contains_key(id));
        let is_new = |pod: &Pod| match self.then.pods.get(&pod.id) {
            Some(_) => self.then.health(&pod.id) != Health::Healthy,
            None => has_failed || self.then.scope.covering(&Kind::Pod, pod.id.namespace.as_deref()).is_some(),
        };
        self.pods(id).into_iter().any(|pod| self.is_healthy(pod) && self.sighting(&pod.id).is_some() && is_new(pod))
    }

    /// Whether an object was printed in full twice, and declares something else now.
    pub(super) fn is_edited(&self, id: &ObjectRef) -> bool {
        let Some((old, new)) = self.then.graph.spec(id).zip(self.now.graph.spec(id)) else { return false };
        let differs = |path: &&str| match (old.root.at(path), new.root.at(path)) {
            // What a share lacks is no evidence of a change.
            (Some(before), Some(after)) if self.then.observations.remarks.is_received => !before.is_part_of(after),
            (None, _) if self.then.observations.remarks.is_received => false,
            (Some(before), Some(after)) => !before.has_values_of(after),
            (before, after) => before.is_some() != after.is_some(),
        };
        let are_comparable = old.is_complete() && new.is_complete() && old.form == new.form;
        are_comparable && (self.has)(new.span) && DECLARED.iter().any(differs)
    }

    /// A pod on a lost node keeps its last status, and `Completed` also appears in a loop of exits and beside a running sidecar.
    fn is_healthy(&self, pod: &Pod) -> bool {
        let has_ended = pod.has_finished() && pod.ready.as_ref().is_none_or(|count| count.value.ready == 0);
        self.now.health(&pod.id) == Health::Healthy && !on_lost_node(self.now, pod) && (!pod.is_completed() || has_ended)
    }

    /// The newer healthy pods of a workload, if none of its pods still fails.
    fn healthy_pods(&self, id: &ObjectRef) -> Result<Vec<&'a Pod>, TestResult> {
        let pods = self.pods(id);
        if pods.is_empty() {
            return Err(self.absence(id));
        }
        let age_of = |pod: &Pod| pod.age_secs.as_ref().map(|age| age.value);
        let (mut healthy, others): (Vec<&Pod>, Vec<&Pod>) = pods.into_iter().partition(|pod| self.is_healthy(pod));
        // The successful runs before a failed one prove nothing.
        healthy.retain(|pod| self.sighting(&pod.id).is_some() && !self.then.pods.get(&pod.id).is_some_and(Pod::has_finished));
        let youngest = healthy.iter().filter_map(|pod| age_of(pod)).min();
        for pod in others {
            let is_leaving = pod.is_over() && !pod.has_finished() && !self.then.pods.get(&pod.id).is_some_and(Pod::is_over);
            let is_replaced = pod.has_finished() && youngest.is_some() && youngest <= age_of(pod);
            if !is_leaving && !is_replaced {
                let is_starting = !self.then.pods.contains_key(&pod.id) && !pod.has_restarted() && !pod.state().is_failing();
                let fails = self.sighting(&pod.id).is_some() && !is_starting && pod.state() != PodState::Creating;
                return Err(if fails {
                    TestResult::Fails
                } else {
                    TestResult::Unproved(say!(lacks_pods, name = WorkloadId::of(id).name()))
                });
            }
        }
        // A pod that had been replaced already, such as an evicted one, is not repaired by printing its replacement again.
        if self.now.pods.get(id).is_some_and(Pod::has_finished) && self.then.pods.get(id).is_some_and(Pod::has_finished) {
            healthy.retain(|pod| !self.then.pods.contains_key(&pod.id) || self.then.health(&pod.id) != Health::Healthy);
        }
        if healthy.is_empty() { Err(TestResult::Unproved(say!(lacks_pods, name = WorkloadId::of(id).name()))) } else { Ok(healthy) }
    }

    fn absence(&self, id: &ObjectRef) -> TestResult {
        let would_show = |list: &Listing| list.complete && (self.has)(list.span) && list.reach.may_cover(id.namespace.as_deref());
        match self.now.scope.last_list(&id.kind, would_show).filter(|_| is_shown(self.then, id) && !self.may_be_cut_off(id)) {
            Some(list) => TestResult::Gone(list.span),
            None => TestResult::Unproved(say!(lacks_object, kind = id.kind.name(), name = id.name)),
        }
    }

    /// Whether the newer list of pods, which is sorted by name, ends before this pod and also lacks a workload that was healthy.
    fn may_be_cut_off(&self, id: &ObjectRef) -> bool {
        let namespace = id.namespace.as_deref();
        let Some(last) = self.now.pods_starting(namespace, "").last().filter(|last| id.kind == Kind::Pod && last.id.name < id.name) else {
            return false;
        };
        let is_of_other = |pod: &Pod| [id, &last.id].iter().all(|own| !WorkloadId::of(own).has_pod(pod));
        self.then.pods_starting(namespace, "").any(|pod| pod.id.name > last.id.name && pod.merely_runs() && is_of_other(pod))
    }

    pub(super) fn has_ready_pods(&self, id: &ObjectRef) -> TestResult {
        let pods = match self.healthy_pods(id) {
            Ok(pods) => pods,
            Err(outcome) => return outcome,
        };
        let (name, line) = (WorkloadId::of(id).name(), pods.first().map_or_default(|pod| pod_line(pod)));
        match pods.iter().filter(|pod| !pod.has_finished()).count() {
            0 => TestResult::Works(line, say!(completed, name)),
            n => TestResult::Works(line, say!(ready, name, n)),
        }
    }

    /// Whether a newer table has the ready pods of a workload. A list of objects was asked for to find the cause, before any repair.
    pub(super) fn has_list_of(&self, id: &ObjectRef) -> bool {
        let is_table =
            |line: Span| self.now.provenance.origin(line).is_none_or(|own| !matches!(own.typed.option("output"), Some("yaml" | "json")));
        matches!(self.has_ready_pods(id), TestResult::Works(line, _) if is_table(line))
    }

    /// Ready pods, or a rollout that has finished. A pod that crashes later is ready too, so this does not prove that crashes are over.
    pub(super) fn has_started(&self, id: &ObjectRef) -> TestResult {
        let by_pods = self.has_ready_pods(id);
        if !matches!(by_pods, TestResult::Unproved(_)) {
            return by_pods;
        }
        let workload = WorkloadId::in_cluster(self.then, id);
        for line in self.now.logs_meaning(ROLLOUT_DONE).filter(|line| (self.has)(line.last_span)) {
            if line.rolled_out().is_some_and(|done| workload.is_same(WorkloadId::of(&done))) {
                return TestResult::Works(line.last_span, say!(rolled_out, name = workload.name()));
            }
        }
        by_pods
    }

    pub(super) fn has_longer_run(&self, crashed: &Pod) -> TestResult {
        let running = self.healthy_pods(&crashed.id).unwrap_or_default().into_iter().filter(|pod| !pod.has_finished());
        let Some((secs, line)) = running.map(|pod| (self.run_secs(pod), pod_line(pod))).min() else {
            return self.has_ready_pods(&crashed.id);
        };
        let (name, needed) = (WorkloadId::of(&crashed.id).name(), needed_run_secs(crashed));
        match secs {
            Some(secs) if secs >= needed => TestResult::Works(line, say!(has_run, name, time = age(secs))),
            Some(secs @ 1..) => TestResult::Unproved(say!(short_run, name, time = age(secs), needed = age(needed))),
            _ => TestResult::Unproved(say!(unknown_run, name, needed = age(needed))),
        }
    }

    /// For how many seconds all its containers have at least been running.
    fn run_secs(&self, pod: &Pod) -> Option<i64> {
        let started = pod.containers.iter().filter_map(|container| container.started.as_ref()).filter(|start| (self.has)(start.span));
        if let Some((start, now)) = started.map(|start| start.value).max().zip(self.now.now.as_ref()) {
            return Some(now.value.0 - start.0);
        }
        match pod.restarts.as_ref()?.value {
            restarts if restarts.count == 0 => Some(pod.age_secs.as_ref()?.value),
            // kubectl dates the last exit, which the kubelet's pause has followed.
            restarts => Some(restarts.last_ago_secs? - back_off_secs(restarts.count)),
        }
    }

    /// Whether a newer output shows as much of an object as the earlier state. A row lacks the fields in which the fault was found.
    fn has_detail(&self, id: &ObjectRef) -> bool {
        let details = |cluster: &Cluster| match cluster.nodes.get(&id.name).filter(|_| id.kind == Kind::Node) {
            Some(node) => node.conditions.values().map(|condition| condition.span).max(),
            None => cluster.graph.spec(id).filter(|spec| spec.form != Form::Row).map(|spec| spec.span),
        };
        details(self.now).map_or(details(self.then).is_none(), &self.has)
    }

    /// A setting is sound only if its rule no longer finds it, which the caller knows.
    pub(super) fn has_sound_object(&self, id: &ObjectRef) -> TestResult {
        if id.kind == Kind::Pod {
            return self.has_ready_pods(id);
        }
        let (kind, name) = (id.kind.name(), &id.name);
        let was_harmed = self.then.health(id) == Health::Harmed;
        let endpoints = ObjectRef { kind: Kind::Endpoints, ..id.clone() };
        let of_endpoints = || self.sighting(&endpoints).filter(|_| was_harmed && id.kind == Kind::Service);
        let Some(line) = self.sighting(id).or_else(of_endpoints) else {
            let wanted = self.then.others.get(id).and_then(Other::replicas).and_then(|count| usize::try_from(count.wanted).ok());
            if was_harmed && self.has_new_healthy_pod(id) && self.healthy_pods(id).is_ok_and(|pods| Some(pods.len()) >= wanted) {
                return self.has_ready_pods(id);
            }
            return if is_shown(self.now, id) { TestResult::Unproved(say!(lacks_object, kind, name)) } else { self.absence(id) };
        };
        let is_stopped = self.now.others.get(id).and_then(Other::replicas).is_some_and(|count| count.wanted == 0);
        let has_detail = self.has_detail(id);
        // An older description of a Service repeats its older endpoints.
        let lacked_endpoints = of_endpoints().is_some() && self.then.health(&endpoints) == Health::Harmed;
        match self.now.health(if lacked_endpoints { &endpoints } else { id }) {
            _ if is_stopped && was_harmed => TestResult::Gone(line),
            Health::Harmed if id.kind != Kind::Ingress || !has_detail => TestResult::Fails,
            Health::Healthy if was_harmed => TestResult::Works(line, say!(sound, kind, name)),
            _ if has_detail || of_endpoints().is_some() => TestResult::Works(line, say!(sound, kind, name)),
            _ => TestResult::Unproved(say!(lacks_object, kind, name)),
        }
    }
}
