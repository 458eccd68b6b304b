//! A program's log says "connection refused", and the Service that it calls has no ready pod.

use porthole_model::log_fact::LogFact;
use porthole_model::query::pods::pod_line;
use porthole_model::query::services::selector;
use porthole_model::query::workload::workload_of;

use crate::families::log_findings::{log_note, log_object};
use crate::families::wiring::describe;
use crate::prelude::*;
use crate::texts::rules_log_refused_joined as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs …; kubectl get svc,pods -A -o wide",
    depth: Depth::State,
    is_symptom: true,
    restates: &["connection-refused", "upstream-refused"],
    tags: &[Tag::Unreachable],
    check: |input| input.logs_meaning("connection-refused").filter_map(|fact| finding(input, fact)).collect(),
    ..Rule::DEFAULT
};

/// A program calls a pod directly, and that pod is not ready.
fn of_pod(cluster: &Cluster, fact: &LogFact, id: &ObjectRef) -> Option<Candidate> {
    let subject = log_object(cluster, fact);
    let pod = cluster.pods.get(id).filter(|pod| pod.is_ready() == Some(false) && pod.id != subject && pod.component.is_none())?;
    let title = say!(title_cannot_connect_not, caller = cluster.pods.get(&subject)?.id.name, name = id.name);
    Some(
        Candidate::warning(title)
            .likely()
            .about(&subject)
            .also(vec![id.clone()])
            .calls(&subject, id)
            .why(say!(why_address_caller, name = id.name))
            .fix(say!(fix_fix_first, name = id.name))
            .run(describe(id, say!(shows_why_not)))
            .proof(Proof::new(fact.last_span, log_note(fact)).and(pod_line(pod), say!(note_pod_calls))),
    )
}

fn finding(cluster: &Cluster, fact: &LogFact) -> Option<Candidate> {
    let target = cluster.graph.named_in(cluster, fact.namespace.as_deref(), &fact.message)?;
    let Some(service) = cluster.others.get(target) else { return of_pod(cluster, fact, target) };
    let pairs = selector(service).map(|(pairs, _)| pairs);
    // Without a selector, as for the API server, endpoints are not made from pods.
    if pairs.as_ref().is_some_and(Vec::is_empty) {
        return None;
    }
    let name = service.id.name.as_str();
    let selected: Vec<&ObjectRef> = cluster.graph.selected_pods(cluster, target).map(|pod| &pod.id).collect();
    let behind = |pod: &&Pod| match &pairs {
        Some(_) if !pod.labels.is_empty() => selected.contains(&&pod.id),
        _ => workload_of(pod)
            .strip_prefix(name)
            .is_some_and(|rest| rest.is_empty() || rest.strip_prefix('-').is_some_and(|it| it.parse::<u32>().is_ok())),
    };
    let namespace = service.id.namespace.as_deref();
    let by_labels = selected.iter().filter_map(|id| cluster.pods.get(*id)).filter(|pod| pod.id.namespace.as_deref() == namespace);
    let mut pods: Vec<&Pod> =
        cluster.pods_related(namespace, name).chain(by_labels).filter(|pod| !pod.has_finished()).filter(behind).collect();
    pods.order_by(|a, b| a.id.cmp(&b.id));
    pods.dedup_by(|a, b| a.id == b.id);
    let selects_nothing = || cluster.graph.selection(target).filter(|it| it.broken().is_some()).map(|it| it.field.span);
    let empty = cluster.no_endpoints(service).or_else(selects_nothing);
    if pods.iter().any(|pod| pod.is_ready() != Some(false)) || pods.is_empty() && empty.is_none() {
        return None;
    }
    let subject = log_object(cluster, fact);
    let mut evidence = Proof::new(fact.last_span, log_note(fact));
    if let Some(span) = empty.or(service.sightings.first().copied()) {
        evidence = evidence.and(span, say!(note_service_calls));
    }
    for pod in pods.iter().take(3) {
        evidence = evidence.and(pod_line(pod), say!(note_pod_service));
    }
    let of = namespace_flag(&service.id);
    let caller = if subject.kind == Kind::Cluster { say!(a_client) } else { Wording::name(&subject.name) };
    let down = cluster.pods.get(&subject).is_some_and(|pod| pod.is_ready() == Some(false));
    Some(
        Candidate::with_severity(
            if down { Severity::Critical } else { Severity::Warning },
            say!(title_cannot_connect_service, caller, name),
        )
        .likely()
        .about(&subject)
        .also(std::iter::once(service.id.clone()).chain(pods.iter().map(|pod| pod.id.clone())).filter(|id| *id != subject).collect())
        .calls(&subject, &service.id)
        // Source: kubernetes/kubernetes pkg/proxy/iptables/proxier.go: REJECT.
        .why(say!(why_caller_log, name))
        .fix(say!(fix_fix_pods, name))
        .run(
            command!("kubectl get endpointslices{of} -l kubernetes.io/service-name={name} -o yaml", of, name)
                .suggest(say!(shows_service_ready)),
        )
        .run(command!("kubectl describe svc{of} {name}", of, name).suggest(say!(shows_service_selector)))
        .proof(evidence),
    )
}
