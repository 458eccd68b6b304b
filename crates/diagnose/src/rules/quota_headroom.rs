//! A `ResourceQuota` has less than a tenth left.

use porthole_base::span::Span;
use porthole_model::graph::{Break, Reference};
use porthole_model::quantity::milli;
use porthole_model::query::services::{selector, selects_pods_of};

use crate::prelude::*;
use crate::texts::rules_quota_headroom as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get quota -A, kubectl describe quota …",
    depth: Depth::Cause,
    check: |input| input.others_of(&Kind::ResourceQuota).filter_map(|quota| finding(input, quota)).collect(),
    explains: &[Consequence::new("call-target-broken", NO_SERVICE), Consequence::new("ingress-backend-missing", NO_SERVICE)],
    ..Rule::DEFAULT
};

/// The effect holds a reference to a missing Service, in a namespace whose quota allows no more of them.
const NO_SERVICE: Because = |cluster, cause, effect| {
    let is_missing = |it: &Reference| it.wanted.kind == Kind::Service && matches!(it.broken(), Some(Break::Missing(_)));
    let is_refused = |it: &Reference| is_missing(it) && it.wanted.namespace == cause.subject.namespace;
    (cause.severity > Severity::Info && cluster.graph.references_from(&effect.subject).iter().any(is_refused))
        .then(|| say!(quota_allows_no))
};

fn finding(cluster: &Cluster, quota: &Other) -> Option<Candidate> {
    let name = quota.id.name.as_str();
    let mut tight: Vec<(String, Span, bool)> = Vec::new();
    let mut judge = |resource: &str, used: &str, hard: &str, span: Span| {
        // A hard limit of 0 forbids the resource on purpose.
        let Some((has, most)) = milli(used).zip(milli(hard)).filter(|(_, most)| *most > 0) else { return };
        if has >= most.saturating_sub(most / 10) && !tight.iter().any(|(it, _, _)| it.starts_with(&format!("{resource} "))) {
            tight.push((format!("{resource} {used}/{hard}"), span, has >= most));
        }
    };
    for (resource, hard) in quota.below("status.hard") {
        if let Some(used) = quota.at(&format!("status.used.{resource}")) {
            judge(resource, &used.value, &hard.value, hard.span);
        }
    }
    // `pods: 2/2, requests.cpu: 800m/1`
    for usage in quota.all_at("summary.usage") {
        for (resource, rest) in usage.value.split(", ").filter_map(|it| it.split_once(": ")) {
            if let Some((used, most)) = rest.split_once('/') {
                judge(resource, used, most, usage.span);
            }
        }
    }
    let no_more_services = tight.iter().find(|(it, _, full)| *full && it.trim_start_matches("count/").starts_with("services "));
    if let Some((usage, span, _)) = no_more_services
        && let Some(workload) = without_service(cluster, quota)
    {
        return Some(service_missing(quota, usage, *span, workload));
    }
    let (_, span, _) = tight.first()?;
    let full = tight.iter().any(|(_, _, full)| *full);
    let list = tight.iter().map(|(it, _, _)| it.as_str()).collect::<Vec<_>>().join(", ");
    Some(
        Candidate::info(if full { say!(title_quota_exhausted, name, list) } else { say!(title_quota_nearly, name, list) })
            .about(&quota.id)
            .why(say!(why_requests_exceed))
            .fix(say!(fix_raise_quota))
            .run(command!("kubectl describe quota{of} {name}", of = namespace_flag(&quota.id), name).suggest(say!(shows_usage_limit)))
            .proof(Proof::new(*span, say!(note_usage_limit))),
    )
}

/// A Deployment beside the quota whose pods declare a port that no Service selects.
fn without_service<'a>(cluster: &'a Cluster, quota: &Other) -> Option<&'a Other> {
    let namespace = quota.id.namespace.as_deref();
    cluster.scope.covering(&Kind::Service, namespace)?;
    let services: Vec<&Other> = cluster.others_of(&Kind::Service).filter(|it| it.id.namespace == quota.id.namespace).collect();
    let may_select = |service: &Other, workload: &Other| {
        selector(service).is_none_or(|(pairs, _)| !pairs.is_empty()) && selects_pods_of(cluster, &service.id, workload) != Some(false)
    };
    let has_port = |workload: &Other| {
        let pods = cluster.pods_in(namespace).filter(|pod| pod.id.workload().1 == workload.id.name);
        pods.flat_map(|pod| &pod.containers).any(|it| it.fields.contains_key("ports") || it.fields.contains_key("ports.0.containerPort"))
    };
    let mut workloads = cluster.others_of(&Kind::Deployment).filter(|it| it.id.namespace == quota.id.namespace);
    workloads.find(|it| !services.iter().any(|service| may_select(service, it)) && has_port(it))
}

fn service_missing(quota: &Other, usage: &str, span: Span, workload: &Other) -> Candidate {
    let (name, of) = (workload.id.name.as_str(), namespace_flag(&quota.id));
    Candidate::warning(say!(title_no_service, name, quota = quota.id.name, usage))
        .likely()
        .about(&quota.id)
        .also(vec![workload.id.clone()])
        .why(say!(why_workload_pods))
        .fix(say!(fix_needs_service, name))
        .run(command!("kubectl get svc{of}", of).suggest(say!(shows_services_count)))
        .proof(
            Proof::new(span, say!(note_usage_limit))
                .and(workload.sightings.first().copied().unwrap_or_default(), say!(note_workload_without)),
        )
}
