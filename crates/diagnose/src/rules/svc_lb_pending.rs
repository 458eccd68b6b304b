//! A Service of type `LoadBalancer` still has no address.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::span::Span;
use porthole_model::component::Role;
use porthole_model::query::services::on_cloud;
use porthole_model::statement::Statement;

use crate::families::service_lb::{explains_own_pods, port_holder};
use crate::families::termination::shorten_message;
use crate::prelude::*;
use crate::texts::rules_svc_lb_pending as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get svc",
    depth: Depth::Cause,
    phases: &[Phase::Expose],
    is_symptom: true,
    site: &[Site::Entry],
    check,
    explains: &[Consequence::new("hostport-conflict", own_pods), Consequence::new("sched-no-event", own_pods)],
    ..Rule::DEFAULT
};

/// A cloud creates a load balancer within a minute or two.
const GRACE_SECS: i64 = 180;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let is_pending = |it: &Other| it.has_load_balancer_address() == Some(false);
    // A controller such as Cilium's gives its reason in a condition of the Service.
    let mut by_reason: BTreeMap<Option<&str>, Vec<&Statement<'_>>> = BTreeMap::new();
    for it in input.messages.iter().map(|it| &it.statement).filter(|it| it.state.is_some() && it.is_loud()) {
        if it.object.as_ref().filter(|id| id.kind == Kind::Service).and_then(|id| input.others.get(id)).is_some_and(is_pending) {
            by_reason.entry(it.reason).or_default().push(it);
        }
    }
    let explained: BTreeSet<&ObjectRef> = by_reason.values().flatten().filter_map(|it| it.object.as_ref()).collect();
    let others = input.others_of(&Kind::Service).filter(|it| !explained.contains(&it.id)).filter_map(|service| finding(input, service));
    by_reason.values().filter_map(|conditions| of_conditions(conditions)).chain(others).collect()
}

fn of_conditions(conditions: &[&Statement<'_>]) -> Option<Candidate> {
    let (first, rest) = conditions.split_first()?;
    let service = first.object.as_ref()?;
    let name = service.name.as_str();
    let title = if rest.is_empty() { say!(title_service_no, name) } else { say!(title_services_no, n = conditions.len()) };
    let proof = rest.iter().take(3).fold(Proof::new(first.span, Wording::Empty), |proof, it| proof.and(it.span, Wording::Empty));
    Some(
        Candidate::warning(title.with_reason(Wording::value(shorten_message(first.text))))
            .about(service)
            .also(rest.iter().filter_map(|it| it.object.clone()).collect())
            .why(say!(why_condition))
            .fix(say!(fix_fix_error))
            .run(command!("kubectl describe svc{of} {name}", of = namespace_flag(service), name).suggest(Wording::Empty))
            .proof(proof),
    )
}

fn finding(input: &Input<'_>, service: &Other) -> Option<Candidate> {
    let kind = service.load_balancer_sign()?;
    let pending = service.has_load_balancer_address() == Some(false);
    let is_warning = |it: &&porthole_model::event::Event| it.kind == "Warning";
    let event = input
        .events_about(&service.id)
        .filter(is_warning)
        .find(|it| matches!(it.reason.as_str(), "SyncLoadBalancerFailed" | "AllocationFailed" | "FailedBuildModel" | "FailedDeployModel"));
    let old = input.has_had_time(service, GRACE_SECS);
    if !pending {
        return None;
    }
    if !old && event.is_none() {
        // A manifest has no age, and waits for nothing.
        let is_chosen = !input.provenance.is_collected(kind.span);
        return input.age_of(service).filter(|_| is_chosen).map(|_| still_waits(service, kind.span));
    }
    let name = service.id.name.as_str();
    let gives = |role: Role| matches!(role, Role::LoadBalancer | Role::CloudControllerManager);
    let giver = input.has_role(gives);
    let nobody = !giver && !on_cloud(input) && input.scope.covers_all(&Kind::Pod);
    let mut evidence = Proof::new(service.column("status.loadBalancer.ingress").unwrap_or(kind).span, say!(note_no_address));
    if let Some(event) = event {
        evidence = evidence.and(event.span, Wording::Empty);
    }
    if let Some((holder, port)) = port_holder(input, service).filter(|_| event.is_none()) {
        return Some(port_in_use(service, holder, port, evidence));
    }
    let (confidence, why, fix) = if let Some(event) = event {
        (Confidence::Certain, say!(load_balancer_could, message = event.message), say!(fix_fix_error))
    } else if !giver && input.distribution.as_ref().is_some_and(|it| it.value == "minikube") {
        let of = service.id.namespace.as_ref().map_or_default(|it| format!(" -n {it}"));
        (
            Confidence::Likely,
            say!(why_minikube_loadbalancer),
            // Source: kubernetes/minikube site/content/en/docs/handbook/accessing.md.
            say!(fix_run_minikube, name, of),
        )
    } else if nobody {
        (Confidence::Likely, say!(why_kubernetes_not), say!(fix_install_metallb))
    } else if !giver && !on_cloud(input) {
        (Confidence::Possible, say!(why_outside_cloud), say!(why_minikube_run))
    } else {
        (Confidence::Possible, say!(why_cloud_providers), say!(fix_check_service))
    };
    Some(
        Candidate::warning(say!(title_service_no, name))
            .confidence(confidence)
            .about(&service.id)
            .why(why)
            .fix(fix)
            .run(command!("kubectl describe svc{of} {name}", of = namespace_flag(&service.id), name).suggest(Wording::Empty))
            .proof(evidence),
    )
}

/// A wait that is still normal explains nothing.
fn own_pods(input: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    explains_own_pods(input, cause, effect).filter(|_| cause.severity > Severity::Info)
}

fn still_waits(service: &Other, line: Span) -> Candidate {
    let name = service.id.name.as_str();
    let title = say!(title_service_waiting, name);
    Candidate::with_severity(Severity::Info, title)
        .likely()
        .about(&service.id)
        .why(say!(why_service_new))
        .fix(say!(fix_check_again))
        .run(command!("kubectl describe svc{of} {name}", of = namespace_flag(&service.id), name).suggest(Wording::Empty))
        .proof(Proof::new(line, say!(note_no_address)))
}

/// On k3s, two Services of type `LoadBalancer` cannot use the same port on one node.
fn port_in_use(service: &Other, holder: &Other, port: &str, evidence: Proof<Wording>) -> Candidate {
    let (name, other) = (service.id.name.as_str(), holder.id.name.as_str());
    let line = holder.sightings.first().copied().unwrap_or_default();
    Candidate::warning(say!(title_service_cannot, name, other, port))
        .likely()
        .about(&service.id)
        .why(say!(why_k3s_load))
        .fix(say!(fix_give_different, name, other))
        .run(command!("kubectl get pods -n kube-system -o wide").suggest(say!(shows_svclb_pods)))
        .proof(evidence.and(line, say!(note_service_uses)))
}
