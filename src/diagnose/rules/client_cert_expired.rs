//! API servers reject a client whose certificate has expired, often a kubelet.

use crate::base::time::Stamp;
use crate::diagnose::families::log_findings;
use crate::diagnose::rule::prelude::*;
use crate::model::node::Node;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An API client is presenting an expired certificate.", "某个客户端用已过期的证书访问 API。"),
    needs: "kubectl logs -n kube-system kube-apiserver-…",
    check,
    explains: &[Link { effect: "node-not-ready", because: SAME }, Link { effect: "node-unknown-lost-heartbeat", because: SAME }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut facts = log_findings::current_facts(cluster, "client-cert-expired");
    facts.retain(|it| log_findings::is_from_program(it, "kube-apiserver"));
    let Some(first) = facts.first() else { return Vec::new() };
    let until = first.message.split_once("is after ").and_then(|(_, rest)| rest.split([' ', ',', ']', '"']).next()).unwrap_or("?");
    let node = silent_since(cluster, Stamp::parse(until));
    let (title, mut next) = match node {
        Some(node) => (
            phrase!(
                "{node}'s kubelet certificate has probably expired ({until})",
                "节点 {node} 的 kubelet 证书很可能已过期（{until}）",
                until = until,
                node = node.id.name
            ),
            vec![command!("openssl x509 -noout -subject -dates -in /var/lib/kubelet/pki/kubelet-client-current.pem").step_on(
                &node.id.name,
                phrase!("an expiry date of {until} confirms that this is the certificate", "如果到期时间是 {until}，就是它", until = until),
            )],
        ),
        None => (
            phrase!("A client is using a certificate that expired at {until}", "有客户端使用已在 {until} 过期的证书", until = until),
            Vec::new(),
        ),
    };
    next.push(
        command!("kubectl get nodes; kubectl get csr")
            .step(phrase!("nodes that are not Ready, and CSRs awaiting approval", "未就绪的节点，以及等待批准的证书请求")),
    );
    let mut found = log_findings::finding(
        cluster,
        &facts,
        Finding::with_severity(if node.is_some() { Severity::Critical } else { Severity::Warning }, title)
            .confidence(if node.is_some() { Confidence::Possible } else { Confidence::Certain })
            .why(phrase!(
                "The API servers reject the expired certificate. A kubelet rotates its certificate automatically, unless it \
                was down or unreachable at the time or its CSR was never approved. After expiry it can neither report status \
                nor request a new certificate. The log does not identify the client, which could also be a monitoring agent \
                or an old kubeconfig.",
                "API 服务器会拒绝过期的证书。kubelet 会自行续期，除非当时它已停机或失联，或没有人批准它的请求；过期之后它既不能上报状\
                 态，也不能申请新证书。日志没有写明是哪个客户端：也可能是监控程序或旧的 kubeconfig。",
            ))
            // Source: kubernetes.io, "Troubleshooting kubeadm", "Kubelet client certificate rotation fails".
            .fix(phrase!(
                "For a kubeadm node, run `kubeadm kubeconfig user --org system:nodes --client-name system:node:{name} > \
                kubelet-{name}.conf` on a control-plane node, and point `server:` in that file at the load balancer, if there \
                is one. On the affected node, replace /etc/kubernetes/kubelet.conf with that file, move \
                /var/lib/kubelet/pki/kubelet-client* aside and restart the kubelet. Once kubelet-client-current.pem has been \
                recreated, set `client-certificate` and `client-key` in kubelet.conf to its path in place of the embedded \
                data, and restart again. Otherwise the problem will recur in a year.",
                "若是 kubeadm 节点：在控制平面节点执行 `kubeadm kubeconfig user --org system:nodes --client-name \
                system:node:{name} > kubelet-{name}.conf`；如果有负载均衡，把文件中的 `server:` 改为它。在该节点上用它替\
                换 /etc/kubernetes/kubelet.conf，移走 /var/lib/kubelet/pki/kubelet-client*，再重启 kubelet。等该目录重新\
                出现 kubelet-client-current.pem 后，在 kubelet.conf 中用 `client-certificate` 和 `client-key` 指向它，替\
                换内嵌数据，并再次重启；否则一年后会再次失败。",
                name = node.map_or("NODE", |it| it.id.name.as_str()),
            ))
            .steps(next),
    );
    if let (Some(found), Some(node)) = (found.first_mut(), node) {
        found.also.insert(0, found.subject.clone());
        found.subject = node.id.clone();
        if let Some(status) = &node.status {
            found.evidence = found.evidence.clone().and(status.span, phrase!("the only node that has stopped reporting", "唯一失联的节点"));
        }
    }
    found
}

const SAME: Because = |_, cause, effect| {
    (cause.subject == effect.subject)
        .then(|| phrase!("a kubelet with an expired certificate cannot report status", "证书过期的 kubelet 无法上报状态"))
};

/// The only node that is not Ready, if that began after `instant`.
fn silent_since(cluster: &Cluster, instant: Option<Stamp>) -> Option<&Node> {
    let mut silent = cluster.nodes.values().filter(|it| it.is_ready() == Some(false));
    let node = silent.next().filter(|_| silent.next().is_none())?;
    let ready = node.conditions.get("Ready");
    // A kubelet that reports "not ready" has a valid certificate.
    let speaks = ready.is_some_and(|it| it.value.status == "False");
    let before = matches!((ready.and_then(|it| it.value.since), instant), (Some(since), Some(until)) if since < until);
    (!speaks && !before).then_some(node)
}
