//! `kubectl logs`, `exec` and `port-forward` fail because the API server cannot reach the node's kubelet.

use crate::catalogue::connection::{Failure, host_on_port};
use crate::catalogue::server_answer::is_answer;
use crate::catalogue::stated::states;
use crate::diagnose::kubectl_errors;
use crate::diagnose::rule::prelude::*;
use crate::model::cluster::MessageClass;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("The API server cannot reach a kubelet: logs and exec fail.", "API 服务器连不上某个 kubelet：logs 和 exec 失败。"),
    needs: "the error of kubectl logs or exec",
    check,
    ..Rule::DEFAULT
};

const KUBELET_PORT: u16 = 10250;

fn check(cluster: &Cluster) -> Vec<Finding> {
    // Source: kubernetes/kubernetes, `pkg/registry/core/pod/strategy.go` (`containerLogs`, `exec`), apimachinery `proxy`: "error dialing backend".
    let errors = kubectl_errors::messages_where(cluster, |it| {
        is_answer(&it.text) && (host_on_port(&it.text, KUBELET_PORT).is_some() || it.text.contains("error dialing backend"))
    });
    let Some(first) = errors.first() else { return Vec::new() };
    let text = first.text.as_str();
    let host = host_on_port(text, KUBELET_PORT);
    let host = host.as_deref();
    let node =
        cluster.nodes.values().find(|it| it.internal_ip.as_ref().map(|ip| ip.value.as_str()) == host || Some(it.id.name.as_str()) == host);
    let title = if let Some(place) = node.map(|it| it.id.name.as_str()).or(host) {
        phrase!(
            "The API server cannot reach the kubelet on {place}: logs and exec fail",
            "API 服务器连不上 {place} 的 kubelet：logs 和 exec 失败",
            place = place
        )
    } else {
        phrase!(
            "The API server cannot reach the pod's kubelet: logs and exec fail",
            "API 服务器连不上 Pod 所在节点的 kubelet：logs 和 exec 失败"
        )
    };
    let is_rejected =
        matches!(first.class, MessageClass::Certificate | MessageClass::CertificateExpired | MessageClass::CertificateUnknown);
    let (why, fix) = if is_rejected || states("kubelet-no-serving-certificate", text) {
        // Source: client-go `util/certificate`: a kubelet without a valid certificate requests one as soon as it starts.
        (
            phrase!(
                "The kubelet has no serving certificate that the API server accepts. `tls: internal error` means it has none at \
                all, usually because its signing request is awaiting approval.",
                "kubelet 没有 API 服务器认可的服务端证书。`tls: internal error` 说明它还没有证书，\
                通常是因为证书请求仍在等待批准。"
            ),
            phrase!(
                "Approve the node's pending request (`kubectl certificate approve NAME`) if you recognise the node. If there is \
                no request, restart the kubelet to create one.",
                "确认该节点可信后，批准它的待处理请求（`kubectl certificate approve NAME`）。如果没有请求，就重启 \
                kubelet，它会重新申请证书。"
            ),
        )
    } else if Failure::read(text) == Some(Failure::Refused) {
        (
            phrase!(
                "The node is reachable, but nothing is listening on port 10250: the kubelet is down or restarting.",
                "该节点可以访问，但 10250 端口没有监听：kubelet 已停止，或正在重启。"
            ),
            phrase!("Check the kubelet on that node.", "检查该节点上的 kubelet。"),
        )
    } else {
        (
            phrase!(
                "Port 10250 is unreachable: the node is down, a firewall or security group blocks the control plane, or a \
                managed control plane's tunnel (konnectivity) is broken.",
                "10250 端口无法访问：节点宕机，防火墙或安全组阻断了控制平面，或托管控制平面的隧道（konnectivity）中断。"
            ),
            phrase!(
                "Open 10250/TCP from the control plane to the nodes; on a managed cluster, check the \
                konnectivity-agent pods in kube-system.",
                "放通控制平面到节点的 10250/TCP；托管集群请检查 kube-system 中的 konnectivity-agent Pod。"
            ),
        )
    };
    vec![
        Finding::warning(title)
            .about(&node.map_or_else(ObjectRef::cluster, |it| it.id.clone()))
            .why(why)
            .fix(fix)
            .run(command!("kubectl get csr").step(phrase!(
                "does the node have a pending request (kubernetes.io/kubelet-serving)?",
                "该节点是否有待处理的请求（kubernetes.io/kubelet-serving）？"
            )))
            .run(
                command!("kubectl get nodes -o wide")
                    .step(phrase!("is the node Ready, and does its address match?", "节点是否就绪，地址是否一致？")),
            )
            .proof(Proof::new(first.span, phrase!("kubectl's error", "kubectl 的报错"))),
    ]
}
