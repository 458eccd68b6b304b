//! A program's log says "connection refused", and the Service that it calls has no ready pod.

use crate::diagnose::families::log_findings::{current_facts, is_about, log_note, log_object};
use crate::diagnose::families::wiring::describe;
use crate::diagnose::rule::prelude::*;
use crate::model::graph::Address;
use crate::model::log_fact::LogFact;
use crate::model::query::pods::pod_line;
use crate::model::query::services::selector;
use crate::model::query::workload::workload_of;

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("An application calls a Service that has no ready pods.", "程序访问的 Service 没有就绪的 Pod。"),
    needs: "kubectl logs …; kubectl get svc,pods -A -o wide",
    check: |cluster| current_facts(cluster, "connection-refused").into_iter().filter_map(|fact| finding(cluster, fact)).collect(),
    explains: &[
        Link { effect: "crashloop", because: CALLER },
        Link { effect: "liveness-failing", because: CALLER },
        Link { effect: "readiness-failing", because: CALLER },
        Link { effect: "running-not-ready", because: CALLER },
    ],
    ..Rule::DEFAULT
};

const CALLER: Because = |_, cause, effect| {
    is_about(effect, &cause.subject)
        .then(|| phrase!("its log shows that the Service it calls refuses connections", "日志显示它调用的服务拒绝连接"))
};

/// The Service or pod that a message names by its address or DNS name. The innermost error is last in the message.
fn called<'a>(cluster: &'a Cluster, fact: &LogFact) -> Option<&'a ObjectRef> {
    let bare = fact.message.split(|c: char| !c.is_ascii_digit() && c != '.').filter_map(Address::host).filter(Address::is_ip);
    let addresses = Address::all_in(&fact.message).chain(bare);
    let targets: Vec<&ObjectRef> = addresses.filter_map(|it| cluster.graph.resolve(cluster, fact.namespace.as_deref(), &it)).collect();
    targets.iter().find(|id| id.kind == Kind::Service).or(targets.iter().rfind(|id| id.kind == Kind::Pod)).copied()
}

/// A program calls a pod directly, and that pod is not ready.
fn of_pod(cluster: &Cluster, fact: &LogFact, id: &ObjectRef) -> Option<Finding> {
    let subject = log_object(cluster, fact);
    let pod = cluster.pods.get(id).filter(|pod| pod.is_ready() == Some(false) && pod.id != subject && pod.component.is_none())?;
    let title = phrase!(
        "{caller} cannot connect to pod {name}, which is not ready",
        "{caller} 无法连接 Pod {name}：后者未就绪",
        caller = cluster.pods.get(&subject)?.id.name,
        name = id.name
    );
    Some(
        Finding::warning(title)
            .likely()
            .about(&subject)
            .also(vec![id.clone()])
            .why(phrase!("The address in the caller's log belongs to {name}.", "日志中的地址属于 {name}。", name = id.name))
            .fix(phrase!(
                "Fix {name} first; most callers then recover automatically.",
                "先修复 {name}；之后多数调用方会自行恢复。",
                name = id.name
            ))
            .run(describe(id, phrase!("why it is not ready", "它为什么未就绪")))
            .proof(Proof::new(fact.last_span, log_note(fact)).and(pod_line(pod), phrase!("the pod it calls", "它调用的 Pod"))),
    )
}

fn finding(cluster: &Cluster, fact: &LogFact) -> Option<Finding> {
    let target = called(cluster, fact)?;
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
    pods.sort_by(|a, b| a.id.cmp(&b.id));
    pods.dedup_by(|a, b| a.id == b.id);
    let selects_nothing = || cluster.graph.selection(target).filter(|it| it.broken().is_some()).map(|it| it.field.span);
    let empty = cluster.no_endpoints(service).or_else(selects_nothing);
    if pods.iter().any(|pod| pod.is_ready() != Some(false)) || pods.is_empty() && empty.is_none() {
        return None;
    }
    let subject = log_object(cluster, fact);
    let mut evidence = Proof::new(fact.last_span, log_note(fact));
    if let Some(span) = empty.or(service.sightings.first().copied()) {
        evidence = evidence.and(span, phrase!("the Service it calls", "它调用的 Service"));
    }
    for pod in pods.iter().take(3) {
        evidence = evidence.and(pod_line(pod), phrase!("a pod of that Service, not ready", "该 Service 的 Pod，未就绪"));
    }
    let of = namespace_flag(&service.id);
    let down = cluster.pods.get(&subject).is_some_and(|pod| pod.is_ready() == Some(false));
    Some(
        Finding::with_severity(
            if down { Severity::Critical } else { Severity::Warning },
            phrase!(
                "{caller} cannot connect to Service {name}, which has no ready pod",
                "{caller} 无法连接 Service {name}：后者没有就绪的 Pod",
                caller = subject.name,
                name = name
            ),
        )
        .likely()
        .about(&subject)
        .also(std::iter::once(service.id.clone()).chain(pods.iter().map(|pod| pod.id.clone())).filter(|id| *id != subject).collect())
        // Source: kubernetes/kubernetes pkg/proxy/iptables/proxier.go: REJECT.
        .why(phrase!(
            "The caller's log shows \"connection refused\" for Service {name}. That is expected when a Service has no ready \
            pods; the caller itself may be fine.",
            "日志显示访问 Service {name} 时 \"connection refused\"。Service 没有就绪的 Pod 时就会这样；调用方本身可能没有问题。",
            name = name
        ))
        .fix(phrase!(
            "Fix the pods behind {name} first; most callers then recover automatically.",
            "先修复 {name} 的 Pod；之后多数调用方会自行恢复。",
            name = name
        ))
        .run(
            command!("kubectl get endpointslices{of} -l kubernetes.io/service-name={name}", of, name)
                .step(phrase!("does the Service have a ready pod now?", "它现在是否有就绪的 Pod？")),
        )
        .run(command!("kubectl describe svc{of} {name}", of, name).step(phrase!("the Service's selector", "它的选择算符")))
        .proof(evidence),
    )
}
