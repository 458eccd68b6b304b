//! The metrics API does not answer.

use crate::diagnose::rule::prelude::*;
use crate::model::cluster::MessageClass;
use crate::model::component::Role;
use crate::model::query::pods::{pod_line, pods_of};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("The metrics API is unavailable: kubectl top and HPAs fail.", "指标 API 没有应答：kubectl top 和 HPA 无法工作。"),
    needs: "kubectl top",
    check,
    explains: &[Link { effect: "hpa-unknown-metric", because: crate::diagnose::families::metrics::link_unread_metrics }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let Some(error) = cluster.messages.iter().find(|it| it.class == MessageClass::NoMetrics) else { return Vec::new() };
    let server = pods_of(cluster, Role::Metrics).next();
    let scaled: Vec<_> = cluster.others.values().filter(|it| it.id.kind == Kind::HorizontalPodAutoscaler).map(|it| it.id.clone()).collect();
    // Without metrics-server and HPAs this is only a note, unless the error was pasted alone.
    let alone = cluster.pods.is_empty() && cluster.nodes.is_empty() && cluster.others.is_empty();
    let needed = server.is_some() || !scaled.is_empty() || alone;
    let mut evidence = Proof::new(error.span, phrase!("kubectl's error", "kubectl 的报错"));
    let why = match server {
        Some(pod) => {
            evidence = evidence.and(pod_line(pod), phrase!("metrics-server is installed", "已安装 metrics-server"));
            // Source: kubernetes-sigs/metrics-server README.md, requirements; FAQ.md, `metric-resolution`.
            phrase!(
                "{pod} exists, but the API server gets no metrics from it. This is normal for the first minute after startup. \
                After that, it usually means metrics-server cannot scrape the kubelets (certificates) or the API server cannot \
                reach it.",
                "{pod} 存在，但 API 服务器从它那里得不到指标。启动后的第一分钟内这是正常的；之后通常说明 metrics-server 无法抓取 kubelet\
                 （证书问题），或 API 服务器访问不到它。",
                pod = pod.id.name
            )
        }
        None if cluster.scope.covers_all(&Kind::Pod) => phrase!(
            "`kubectl top` and HPAs that scale on CPU or memory need the metrics-server add-on, which is missing from the \
            full pod list.",
            "`kubectl top` 以及按 CPU、内存扩缩的 HPA 需要 metrics-server。它是附加组件，而所有 Pod 的列表中没有它。"
        ),
        None => phrase!(
            "`kubectl top` and HPAs that scale on CPU or memory need the metrics-server add-on, which kubeadm does not \
            install.",
            "`kubectl top` 以及按 CPU、内存扩缩的 HPA 需要 metrics-server。它是附加组件，kubeadm 不会安装。"
        ),
    };
    let mut next = vec![
        command!("kubectl get apiservice v1beta1.metrics.k8s.io -o yaml")
            .step(phrase!("does the APIService exist, and why is it unavailable?", "它是否存在，为何不可用？")),
    ];
    let absent = server.is_none() && cluster.scope.covers_all(&Kind::Pod);
    if !absent {
        let (of, pod) = server.map_or((command!(" -n kube-system"), "deploy/metrics-server"), |it| (namespace_flag(&it.id), &it.id.name));
        next.push(
            command!("kubectl logs{of} {pod} --tail=30", of, pod)
                .step(phrase!("can metrics-server scrape the kubelets?", "metrics-server 能否抓取 kubelet 的指标？")),
        );
    }
    vec![
        Finding::with_severity(
            if needed { Severity::Warning } else { Severity::Info },
            phrase!(
                "The metrics API is unavailable: `kubectl top` and autoscaling on CPU or memory fail",
                "指标 API 没有应答：`kubectl top` 不可用，也无法按 CPU 或内存扩缩"
            ),
        )
        .also(scaled)
        .why(why)
        .fix(if absent {
            phrase!("Install metrics-server.", "安装 metrics-server。")
        } else {
            phrase!(
                "Check why the APIService is unavailable, or install metrics-server if it is missing.",
                "查明 APIService 为何不可用；若没有 metrics-server，则安装它。"
            )
        })
        .steps(next)
        .proof(evidence),
    ]
}
