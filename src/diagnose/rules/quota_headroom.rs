//! A `ResourceQuota` has less than a tenth left.

use crate::base::span::Span;
use crate::diagnose::rule::prelude::*;
use crate::model::graph::{Break, Link as Reference};
use crate::model::quantity::milli;
use crate::model::query::services::{selector, selects_workload};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A ResourceQuota is nearly exhausted.", "配额即将用尽。"),
    needs: "kubectl get quota -A, kubectl describe quota …",
    check: |cluster| cluster.others_of(&Kind::ResourceQuota).filter_map(|quota| finding(cluster, quota)).collect(),
    explains: &[
        Link { effect: "log-refused-joined", because: crate::diagnose::families::service_links::link_called_service },
        Link { effect: "call-target-broken", because: NO_SERVICE },
        Link { effect: "ingress-backend-missing", because: NO_SERVICE },
    ],
    ..Rule::DEFAULT
};

/// The effect holds a reference to a missing Service, in a namespace whose quota allows no more of them.
const NO_SERVICE: Because = |cluster, cause, effect| {
    let is_missing = |it: &Reference| it.wanted.kind == Kind::Service && matches!(it.broken(), Some(Break::Missing(_)));
    let is_refused = |it: &Reference| is_missing(it) && it.wanted.namespace == cause.subject.namespace;
    (cause.severity > Severity::Info && cluster.graph.links_from(&effect.subject).iter().any(is_refused))
        .then(|| phrase!("the quota allows no more Services", "配额不允许再创建 Service"))
};

fn finding(cluster: &Cluster, quota: &Other) -> Option<Finding> {
    let name = quota.id.name.as_str();
    let mut tight: Vec<(String, Span, bool)> = Vec::new();
    let mut judge = |resource: &str, used: &str, hard: &str, span: Span| {
        // A hard limit of 0 forbids the resource on purpose.
        let Some((has, most)) = milli(used).zip(milli(hard)).filter(|(_, most)| *most > 0) else { return };
        if has >= most.saturating_sub(most / 10) && !tight.iter().any(|(it, _, _)| it.starts_with(&format!("{resource} "))) {
            tight.push((format!("{resource} {used}/{hard}"), span, has >= most));
        }
    };
    for (path, hard) in &quota.fields {
        if let Some(resource) = path.strip_prefix("status.hard.")
            && let Some(used) = quota.fields.get(format!("status.used.{resource}").as_str())
        {
            judge(resource, &used.value, &hard.value, hard.span);
        }
        // `pods: 2/2, requests.cpu: 800m/1`
        if matches!(path.as_str(), "REQUEST" | "LIMIT") {
            for (resource, rest) in hard.value.split(", ").filter_map(|it| it.split_once(": ")) {
                if let Some((used, most)) = rest.split_once('/') {
                    judge(resource, used, most, hard.span);
                }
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
        Finding::info(if full {
            phrase!("Quota {name} is exhausted: {list}", "配额 {name} 已用尽：{list}", name = name, list = list)
        } else {
            phrase!("Quota {name} is nearly exhausted: {list}", "配额 {name} 即将用尽：{list}", name = name, list = list)
        })
        .about(&quota.id)
        .why(phrase!(
            "Requests that exceed the quota are rejected. A rolling update also needs headroom because it creates new pods before \
            removing old ones.",
            "超出配额的请求会被拒绝。滚动更新同样需要余量：它会先创建新 Pod，再移除旧的。"
        ))
        .fix(phrase!(
            "Raise the quota, or lower requests and replicas, before the next update.",
            "在下次更新之前提高配额，或降低请求量与副本数。"
        ))
        .run(
            command!("kubectl describe quota{of} {name}", of = namespace_flag(&quota.id), name)
                .step(phrase!("usage and limit for each resource", "每种资源的已用量与上限")),
        )
        .proof(Proof::new(*span, phrase!("usage and limit", "已用量与上限"))),
    )
}

/// A Deployment beside the quota whose pods declare a port that no Service selects.
fn without_service<'a>(cluster: &'a Cluster, quota: &Other) -> Option<&'a Other> {
    let namespace = quota.id.namespace.as_deref();
    cluster.scope.covering(&Kind::Service, namespace)?;
    let services: Vec<&Other> = cluster.others_of(&Kind::Service).filter(|it| it.id.namespace == quota.id.namespace).collect();
    let may_select = |service: &Other, workload: &Other| {
        selector(service).is_none_or(|(pairs, _)| !pairs.is_empty() && selects_workload(&pairs, workload) != Some(false))
    };
    let has_port = |workload: &Other| {
        let pods = cluster.pods_in(namespace).filter(|pod| pod.id.workload().1 == workload.id.name);
        pods.flat_map(|pod| &pod.containers).any(|it| it.fields.contains_key("ports") || it.fields.contains_key("ports.0.containerPort"))
    };
    let mut workloads = cluster.others_of(&Kind::Deployment).filter(|it| it.id.namespace == quota.id.namespace);
    workloads.find(|it| !services.iter().any(|service| may_select(service, it)) && has_port(it))
}

fn service_missing(quota: &Other, usage: &str, span: Span, workload: &Other) -> Finding {
    let (name, of) = (workload.id.name.as_str(), namespace_flag(&quota.id));
    Finding::warning(phrase!(
        "{name} has no Service, and quota {quota} allows no more ({usage})",
        "{name} 没有 Service，而配额 {quota} 已不允许再创建（{usage}）",
        name = name,
        quota = quota.id.name,
        usage = usage
    ))
    .likely()
    .about(&quota.id)
    .also(vec![workload.id.clone()])
    .why(phrase!(
        "The workload's pods declare a port, but no Service selects them. The API server rejects a Service that exceeds the quota, \
        and the error appears only in the tool that applied it.",
        "它的 Pod 声明了端口，却没有 Service 选择它们。API 服务器会拒绝超出配额的 Service，而该错误只会显示在执行部署的工具中。"
    ))
    .fix(phrase!(
        "If {name} needs a Service, raise the quota or delete an unused Service, then apply its manifest again.",
        "如果 {name} 需要 Service，请提高配额或删除不用的 Service，然后重新应用它的清单。",
        name = name
    ))
    .run(command!("kubectl get svc{of}", of).step(phrase!("which Services count against the quota", "哪些 Service 占用了配额")))
    .proof(
        Proof::new(span, phrase!("usage and limit", "已用量与上限")).and(
            workload.sightings.first().copied().unwrap_or_default(),
            phrase!("the workload without a Service", "没有 Service 的工作负载"),
        ),
    )
}
