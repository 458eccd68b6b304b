//! `kubectl get cs` shows scheduler and controller manager as unhealthy although they run.

use crate::catalogue::connection::{Failure, host_on_port};
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("kubectl get cs shows running components as Unhealthy.", "kubectl get cs 把正常的组件显示为 Unhealthy。"),
    needs: "kubectl get cs",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    // Source: kubernetes/kubernetes#93472 and the changelog of 1.19: componentstatuses are deprecated. Old API servers probe the insecure
    // ports 10251 and 10252, which `--port=0` (kubeadm) closes; newer ones probe 10259 and 10257, where a refusal is a real fault.
    let closed = |message: &str| {
        Failure::read(message) == Some(Failure::Refused) && [10251, 10252].into_iter().any(|port| host_on_port(message, port).is_some())
    };
    // If one of the two answers there, those ports are in use and the other component is down.
    let answers = |name: &str| {
        let mut all = cluster.others.values().filter(|it| it.id.kind == Kind::ComponentStatus && it.id.name == name);
        all.any(|it| it.fields.get("STATUS").is_some_and(|status| status.value == "Healthy"))
    };
    let down = match (answers("scheduler"), answers("controller-manager")) {
        (false, true) => "kube-scheduler",
        (true, false) => "kube-controller-manager",
        _ => "",
    };
    let mut lines = cluster.others.values().filter(|it| it.id.kind == Kind::ComponentStatus).filter_map(|it| {
        let message = it.fields.values().find(|field| closed(&field.value))?;
        Some((it, message.span))
    });
    let Some((first, span)) = lines.next() else { return Vec::new() };
    let mut evidence = Proof::new(span, phrase!("the check used the old HTTP port", "访问的是旧的明文端口"));
    let mut also = Vec::new();
    for (it, span) in lines {
        evidence = evidence.and(span, phrase!("same here", "同上"));
        also.push(it.id.clone());
    }
    if !down.is_empty() {
        return vec![half(first.id.clone(), down, evidence)];
    }
    vec![
        Finding::info(phrase!(
            "`kubectl get cs` shows Unhealthy, but the check is obsolete",
            "`kubectl get cs` 显示 Unhealthy，但该检查已过时"
        ))
        .about(&first.id)
        .also(also)
        .why(phrase!(
            "The check probes the old HTTP ports 10251 and 10252 on the API server's host. The scheduler and controller \
            manager now serve TLS on 10259 and 10257, so a refused connection says nothing about their health. The command \
            has been deprecated since 1.19.",
            "它访问的是 API 服务器本机上旧的明文端口 10251 和 10252。调度器和控制器管理器使用 TLS 端口 10259 和 \
            10257，连接被拒绝与它们的状态无关。该命令自 1.19 起已弃用。",
        ))
        .fix(phrase!("No action is needed. Check the leases or the pods instead.", "无须修复。请改看 Lease 或 Pod。"))
        .run(
            command!(
                "kubectl get lease -n kube-system kube-scheduler kube-controller-manager \
            -o custom-columns=NAME:.metadata.name,RENEWED:.spec.renewTime"
            )
            .step(phrase!("a lease renewed in the last few seconds means the component is running", "如果几秒前刚续租，说明该组件在运行")),
        )
        .run(
            command!("kubectl get --raw '/readyz?verbose'").step(phrase!("the API server's own health checks", "API 服务器自身的健康检查")),
        )
        .proof(evidence),
    ]
}

/// The finding where one of the two answers and the other does not.
fn half(subject: ObjectRef, down: &str, evidence: Proof) -> Finding {
    Finding::warning(phrase!("{down} is not responding on the API server's host", "{down} 在 API 服务器所在主机上没有应答", down = down))
        .possible()
        .about(&subject)
        .why(phrase!(
            "`kubectl get cs` probes the old HTTP ports 10251 and 10252. The other component responds, so either {down} is not \
            running on that host, or only {down} was started with `--port=0`.",
            "`kubectl get cs` 访问的是旧的明文端口 10251 和 10252。另一个组件在那里有应答，所以 {down} 没有在该主机\
            上运行，或只有它启动时带了 `--port=0`。",
            down = down,
        ))
        .fix(phrase!("Check that the component is running, and read its log.", "查看它是否在运行，并查看它的日志。"))
        .run(
            command!("systemctl status {down} --no-pager || crictl ps -a --name {down}", down)
                .step_on("control-plane", phrase!("whether the component is running there", "它在那里运行吗？")),
        )
        .proof(evidence)
}
