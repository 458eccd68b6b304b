//! Certificate requests wait for approval.

use std::collections::BTreeSet;

use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::list_names;
use crate::model::signing::Signing;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Certificate signing requests are awaiting approval.", "证书签名请求在等待批准。"),
    needs: "kubectl get csr",
    check,
    explains: &[
        Link { effect: "client-cert-expired", because: awaits_approval },
        Link { effect: "node-unknown-lost-heartbeat", because: awaits_approval },
        Link { effect: "node-not-ready", because: awaits_approval },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let waiting: Vec<&Other> =
        cluster.others.values().filter(|it| it.id.kind == Kind::CertificateSigningRequest && waits(cluster, it)).collect();
    let Some((first, rest)) = waiting.split_first() else { return Vec::new() };
    let mut who: BTreeSet<&str> = BTreeSet::new();
    let mut evidence = Proof::new(line(first), phrase!("awaiting approval", "它在等待批准"));
    for it in &waiting {
        who.insert(it.requestor());
    }
    for it in rest.iter().take(2) {
        evidence = evidence.and(line(it), phrase!("same here", "同上"));
    }
    let serving = waiting.iter().all(|it| it.signer() == "kubernetes.io/kubelet-serving");
    let why = if serving {
        // Source: kubernetes.io, "TLS bootstrapping", certificate rotation.
        phrase!(
            "The controller manager does not approve kubelet serving certificates because it cannot verify their addresses. \
            Until they are approved, metrics-server, `kubectl logs` and `exec` may fail for these nodes.",
            "控制器管理器不会自动批准 kubelet 的服务证书，因为它无法核实地址。在批准之前，对这些节点的 `kubectl \
            logs`、`exec` 以及 metrics-server 可能失败。"
        )
    } else {
        // Source: kubernetes/kubernetes pkg/controller/certificates/approver/sarapprove.go.
        phrase!(
            "The controller manager normally approves kubelet client certificates immediately. Either it is not running, or \
            the requestor lacks permission for auto-approval. The node cannot join, or will lose access when its current \
            certificate expires.",
            "kubelet 的客户端证书通常由控制器管理器立即批准。要么控制器管理器没有运行，要么请求者没有被自动批准的权\
            限。节点将无法加入，或在旧证书到期后失去访问权限。"
        )
    };
    vec![
        Finding::warning(phrase!(
            "{n} certificate signing ‹request is|requests are› awaiting approval ({who})",
            "{n} 个证书请求在等待批准（{who}）",
            n = waiting.len(),
            who = list_names(who.iter().copied())
        ))
        .about(&first.id)
        .also(
            rest.iter()
                .map(|it| it.id.clone())
                .chain(who.iter().filter_map(|it| Some(ObjectRef::node(it.strip_prefix("system:node:")?))))
                .collect(),
        )
        .why(why)
        .fix(phrase!(
            "Approve only requests that you recognise: the holder of the certificate can act as that node. For serving \
            certificates, install an automatic approver.",
            "只批准你确认过来源的请求：证书持有者能以该节点的身份行事。服务证书可部署自动批准程序。"
        ))
        .run(
            command!("kubectl describe csr {name}", name = first.id.name)
                .step(phrase!("the requestor, and the names and addresses requested", "谁在申请，包含哪些名称和地址")),
        )
        .run(approve(&first.id.name))
        .proof(evidence),
    ]
}

/// The node requested a new client certificate that nobody has approved.
fn awaits_approval(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    let of_node = |id: &ObjectRef| {
        cluster.others.get(id).is_some_and(|it| {
            it.signer() == "kubernetes.io/kube-apiserver-client-kubelet"
                && it.requestor().strip_prefix("system:node:") == Some(effect.subject.name.as_str())
        })
    };
    // On OpenShift a kubelet whose certificate expired while it was off joins again like a new node.
    let is_bootstrap = |id: &ObjectRef| cluster.others.get(id).is_some_and(|it| it.requestor().ends_with(":node-bootstrapper"));
    if cause.objects().any(is_bootstrap) {
        return Some(phrase!(
            "the kubelets are requesting certificates with the bootstrap account because theirs have expired",
            "有 kubelet 通过引导账户申请证书，因为它们原来的证书已过期"
        ));
    }
    let asks = cause.objects().any(of_node);
    asks.then(|| {
        phrase!(
            "this node's kubelet requested a new certificate, which has not been approved",
            "该节点的 kubelet 申请了新证书，但一直没有人批准"
        )
    })
}

fn approve(name: &str) -> crate::diagnose::finding::Step {
    command!("kubectl certificate approve {name}", name).step(phrase!("approves the request", "批准该请求"))
}

/// A newer request may still be approved automatically.
const GRACE_SECS: i64 = 300;

fn waits(cluster: &Cluster, it: &Other) -> bool {
    it.signing() == Signing::Pending && cluster.age_of(it).is_none_or(|age| age >= GRACE_SECS)
}

fn line(it: &Other) -> crate::base::span::Span {
    it.sightings.first().copied().unwrap_or_default()
}
