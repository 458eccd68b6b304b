//! Whatever stops pods explains their workload, their Services and their budgets. A failing object of any kind explains its owners.

use porthole_model::identity::{Basis, backends, runs_pods};
use porthole_model::query::pdb;
use porthole_model::query::replicas::selects;
use porthole_model::query::workload::workload_name;

use crate::join::faults::{Explanation, Fault, Faults, Key};
use crate::join::{Edge, same_object};
use crate::prelude::*;
use crate::texts::join_owners as texts;

pub(super) fn edges(faults: &Faults<'_>) -> Vec<Edge> {
    let mut edges = Vec::new();
    for effect in &faults.all {
        let explanations = match &effect.subject.kind {
            Kind::Pod | Kind::Node | Kind::Cluster => continue,
            kind if runs_pods(kind) => of_workload(faults, effect),
            Kind::Service => vec![of_service(faults, effect)],
            Kind::PodDisruptionBudget => vec![of_budget(faults, effect)],
            _ if effect.is_open() || effect.depth == Depth::GenericCause => {
                vec![of_owner(faults, effect), of_cluster_operator(faults, effect)]
            }
            _ => continue,
        };
        edges.extend(explanations.iter().flatten().flat_map(|explanation| explanation.edges(effect.at)));
    }
    edges
}

fn of_workload(faults: &Faults<'_>, effect: &Fault<'_>) -> Vec<Option<Explanation>> {
    if effect.depth > Depth::State {
        return Vec::new();
    }
    let input = faults.input;
    let mut explanations = Vec::new();
    for cause in effect.wholes.first().into_iter().flat_map(|id| faults.with(&Key::Object(id.clone()))) {
        let is_below = cause.depth > effect.depth || cause.subject.kind == Kind::Pod;
        if is_below && !cause.phases.is_empty() && effect.wholes.is_subset(&cause.wholes) && same_object::is_enough(input, cause, effect) {
            let because = match effect.subject.kind {
                _ if cause.phases == [Phase::Create] => say!(pods_not_created),
                Kind::Job | Kind::CronJob => say!(pods_of_job),
                _ => say!(waits_for_pods, kind = effect.subject.kind.name()),
            };
            explanations.push(Explanation::new(vec![cause.at], because, same_object::basis(input, cause, effect)));
        }
    }
    explanations
}

fn of_service(faults: &Faults<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    if effect.phases != [Phase::Ready] {
        return None;
    }
    let behind = backends(faults.input, &effect.subject);
    // Pods that do not exist also explain why a selector matches nothing.
    if !effect.is_open() && (!behind.pods.is_empty() || !effect.also.is_empty()) {
        return None;
    }
    // A pod that keeps restarting can be ready in one output and missing from the endpoints in the next.
    let harms = |cause: &Fault<'_>| faults.stops(cause) || cause.rule.is_some() && cause.call.is_none() && cause.is_in(Phase::Run);
    let causes = behind.workloads.iter().flat_map(|id| faults.find(&Key::Object(id.clone()), &harms)).collect();
    Explanation::new(causes, say!(selects_pods), behind.basis)
}

fn of_budget(faults: &Faults<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let input = faults.input;
    // A budget that requires all pods forbids every eviction, even if all are ready.
    let budget = &input.others.get(&effect.subject).filter(|budget| effect.is_in(Phase::Stop) && !pdb::demands_all(budget))?.id;
    let mut pods: Vec<&Pod> = input.graph.selected_pods(input, budget).collect();
    let basis = if pods.is_empty() { Basis::Guessed } else { Basis::Proved };
    if pods.is_empty() {
        let name = budget.name.trim_start_matches("pdb-").trim_end_matches("-pdb");
        let near = input.pods_related(budget.namespace.as_deref(), name);
        pods.extend(near.filter(|pod| workload_name(pod) == name && selects(input, budget, pod) != Some(false)));
    }
    Explanation::new(pods.into_iter().flat_map(|pod| faults.stopping_pod(pod)).collect(), say!(budget_covers_pods), basis)
}

fn of_owner(faults: &Faults<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let key = Key::Owner(effect.subject.clone());
    // A failing resource between the two is the nearer cause.
    let between: Vec<&ObjectRef> =
        faults.with(&key).filter(|fault| fault.is_alarm() && faults.stops(fault)).map(|fault| &fault.subject).collect();
    let is_nearest =
        |cause: &Fault<'_>| !faults.input.owners(&cause.subject).any(|owner| owner.kind.is_custom() && between.contains(&&owner));
    let causes = faults.find(&key, &|cause| faults.stops(cause) && is_nearest(cause));
    let has_reference = |cause: &Fault<'_>| faults.input.owners(&cause.subject).any(|owner| owner == effect.subject);
    let basis = if causes.iter().filter_map(|at| faults.all.get(*at)).all(has_reference) { Basis::Proved } else { Basis::Guessed };
    Explanation::new(causes, say!(owns_object, kind = effect.subject.kind.name(), name = effect.subject.name), basis)
}

/// An operator of `OpenShift` owns its pods without a reference. They are in its own namespaces, or in one that its message names.
fn of_cluster_operator(faults: &Faults<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    if !effect.subject.kind.name().to_ascii_lowercase().starts_with("clusteroperator") {
        return None;
    }
    let operator = effect.subject.name.as_str();
    let message = faults.input.others.get(&effect.subject)?.column("status.message").map_or("", |field| field.value.as_str());
    let named =
        message.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-').filter(|word| word.starts_with("openshift-"));
    let namespaces = named.map(str::to_owned).chain([format!("openshift-{operator}"), format!("openshift-{operator}-operator")]);
    let causes = namespaces.flat_map(|namespace| faults.find(&Key::Kind(Kind::Pod, Some(namespace)), &|cause| faults.stops(cause)));
    Explanation::new(causes.collect(), say!(operator_runs_pods, operator), Basis::Guessed)
}
