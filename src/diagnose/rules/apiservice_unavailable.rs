//! An aggregated API is not available.

use crate::base::span::Span;
use crate::diagnose::families::termination::join_sentences;
use crate::diagnose::kubectl_errors;
use crate::diagnose::rule::prelude::*;
use crate::model::cluster::MessageClass;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An aggregated API is unavailable.", "聚合 API 不可用。"),
    needs: "kubectl get apiservices",
    check,
    explains: &[
        Link { effect: "metrics-api-missing-cascade", because: METRICS },
        Link { effect: "namespace-terminating-stuck", because: LEFT },
        Link { effect: "hpa-unknown-metric", because: crate::diagnose::families::metrics::link_unread_metrics },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let stated = cluster.others_of(&Kind::APIService).filter_map(finding);
    stated.chain(unlisted(cluster)).collect()
}

const METRICS: Because = |_, cause, _| {
    let metrics = cause.subject.name.ends_with(".metrics.k8s.io")
        && !cause.subject.name.contains(".custom.")
        && !cause.subject.name.contains(".external.");
    metrics.then(|| phrase!("`kubectl top` and HPAs depend on this API", "`kubectl top` 和 HPA 都访问这个 API"))
};

const LEFT: Because = |cluster, _, effect| {
    let stated = cluster.others.get(&effect.subject)?.condition("NamespaceDeletionDiscoveryFailure").filter(|it| it.status == "True");
    stated.map(|_| phrase!("this API's objects in the namespace cannot be listed", "无法列出命名空间中属于该 API 的对象"))
};

/// The reason and message of an API that is not available, with the place of the reason; `None` where it is available or not shown.
fn reason(it: &Other) -> Option<(&str, &str, Span)> {
    if let Some(cell) = it.fields.get("AVAILABLE") {
        let reason = cell.value.strip_prefix("False")?.trim_matches([' ', '(', ')']);
        return Some((reason, "", cell.span));
    }
    let field = |path: &str, name: &str| it.fields.get(&format!("{path}.{name}"));
    (0..4).map(|at| format!("status.conditions.{at}")).find_map(|path| {
        let is = |name: &str, value: &str| field(&path, name).is_some_and(|it| it.value == value);
        let reason = field(&path, "reason")?;
        let message = field(&path, "message").map_or("", |it| it.value.as_str());
        (is("type", "Available") && is("status", "False")).then_some((reason.value.as_str(), message, reason.span))
    })
}

/// Namespace and name of the Service behind it.
fn service(it: &Other) -> Option<(&str, &str)> {
    if let Some(cell) = it.fields.get("SERVICE") {
        return cell.value.split_once('/');
    }
    Some((it.fields.get("spec.service.namespace")?.value.as_str(), it.fields.get("spec.service.name")?.value.as_str()))
}

/// APIs that appear only in kubectl's errors. Every kubectl command first runs discovery against all of them.
fn unlisted(cluster: &Cluster) -> Vec<Finding> {
    let mut found: Vec<Finding> = Vec::new();
    for error in cluster.messages.iter().filter(|it| it.class == MessageClass::Unavailable) {
        for (group, version) in kubectl_errors::unavailable_api_groups(&error.text).filter_map(|it| it.split_once('/')) {
            let id = ObjectRef { kind: Kind::APIService, namespace: None, name: format!("{version}.{group}") };
            if cluster.others.contains_key(&id) || found.iter().any(|it| it.subject == id) {
                continue;
            }
            let name = id.name.as_str();
            found.push(
                Finding::warning(phrase!("API {name} is not responding", "API {name} 没有应答", name = name))
                    .likely()
                    .about(&id)
                    .why(join_sentences(
                        &phrase!(
                            "The API server is up, but the extension server for this API group is not responding.",
                            "API 服务器在运行，但提供该 API 组的扩展服务器没有应答。"
                        ),
                        &effect(),
                    ))
                    .fix(phrase!("Find the backing Service and restore its pods.", "查明它背后的 Service，并恢复其 Pod。"))
                    .run(
                        command!("kubectl describe apiservice {name}", name)
                            .step(phrase!("the backing Service, and why it is unavailable", "它背后的 Service，以及不可用的原因")),
                    )
                    .proof(Proof::new(error.span, phrase!("kubectl's error", "kubectl 的报错"))),
            );
        }
    }
    found
}

/// The impact on the cluster.
fn effect() -> Phrase {
    phrase!(
        "All requests to this API group fail with 503, and namespace deletion hangs because the contents cannot be listed.",
        "该组的所有请求都会返回 503；命名空间也无法彻底删除，因为无法列出其中的内容。",
    )
}

fn finding(it: &Other) -> Option<Finding> {
    let (reason, message, span) = reason(it)?;
    let (namespace, service) = service(it)?;
    let name = it.id.name.as_str();
    // Source: kubernetes/kubernetes staging/src/k8s.io/kube-aggregator, remote_available_controller.go.
    let cause = match reason {
        "MissingEndpoints" | "EndpointsNotFound" => {
            phrase!("Service {service} has no ready pods.", "Service {service} 没有就绪的 Pod。", service = service)
        }
        "ServiceNotFound" => phrase!(
            "Service {service} does not exist: the add-on was probably removed and its APIService left behind.",
            "Service {service} 不存在：很可能是组件已卸载，但其 APIService 被遗留下来。",
            service = service
        ),
        "FailedDiscoveryCheck" => phrase!(
            "The pods exist, but the API server gets no valid response: either it cannot reach the pod network (firewall, \
            port, hostNetwork), or the extension server is failing.",
            "它的 Pod 存在，但 API 服务器得不到正常应答：可能是访问不到 Pod 网络（防火墙、端口、hostNetwork），也可能是扩展服务器出现故\
             障。"
        ),
        _ => phrase!("The API server reports {reason}.", "API 服务器报告的原因：{reason}。", reason = reason),
    };
    let mut evidence = Proof::new(span, phrase!("unavailable: {reason}", "不可用：{reason}", reason = reason));
    if let Some(text) = it.fields.values().find(|it| !message.is_empty() && it.value == message) {
        evidence = evidence.and(text.span, phrase!("the API server's message", "API 服务器的消息"));
    }
    Some(
        Finding::warning(phrase!("API {name} is unavailable: {reason}", "API {name} 不可用：{reason}", name = name, reason = reason))
            .about(&it.id)
            .also(vec![ObjectRef::namespaced(Kind::Service, namespace, service)])
            .why(join_sentences(&cause, &effect()))
            .fix(if reason == "ServiceNotFound" {
                phrase!(
                    "Delete the APIService if this API is no longer needed. Otherwise reinstall the add-on that serves it.",
                    "如果不再需要该 API，删除这个 APIService；否则重新安装提供它的附加组件。"
                )
            } else {
                phrase!(
                    "Restore the pods behind {service}, or the network path to them. Do not delete an APIService that is \
                    still in use.",
                    "恢复 {service} 后面的 Pod，或打通到它们的网络；不要删除仍在使用的 APIService。",
                    service = service
                )
            })
            .run(command!("kubectl get pods,svc,endpointslices -n {namespace} -o wide", namespace).step(phrase!(
                "whether {service} has ready pods",
                "{service} 后面有就绪的 Pod 吗？",
                service = service
            )))
            .run(command!("kubectl describe apiservice {name}", name).step(phrase!("the API server's message", "API 服务器的消息")))
            .proof(evidence),
    )
}
