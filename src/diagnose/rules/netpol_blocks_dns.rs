//! A `NetworkPolicy` does not allow pods to reach port 53, and names do not resolve.

use crate::diagnose::families::log_findings::current_facts;
use crate::diagnose::rule::prelude::*;
use crate::span::Seen;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A NetworkPolicy blocks DNS.", "NetworkPolicy 阻断了 DNS。"),
    needs: "kubectl describe networkpolicies; the error of the program",
    check: |cluster| finding(cluster).into_iter().collect(),
    explains: &[Link { effect: "host-unknown", because: UNASKED }, Link { effect: "dns-no-answer", because: UNASKED }],
    ..Rule::DEFAULT
};

const UNASKED: Because = |_, _, _| Some(phrase!("the policy drops the DNS queries of these pods", "该策略丢弃了这些 Pod 的 DNS 请求"));

/// Whether it restricts what pods send and does not allow port 53. Source: the API's `NetworkPolicySpec`: without `ports` all are open.
fn shuts_dns_off(policy: &Other) -> bool {
    let of = |path: &'static str| policy.fields.iter().filter(move |(key, _)| key.starts_with(path));
    let sends = of("spec.policyTypes").any(|(_, it)| it.value == "Egress");
    let dns = |port: &str| matches!(port, "53" | "dns" | "dns-tcp" | "5353");
    let all_open = ports(policy).next().is_none() && of("spec.egress").next().is_some();
    sends && !all_open && !ports(policy).any(|it| dns(&it.value))
}

/// Where it lets pods send to.
fn ports(policy: &Other) -> impl Iterator<Item = &Seen<String>> {
    let is_port = |key: &str| key.starts_with("spec.egress") && key.contains(".ports.") && key.rsplit('.').next() == Some("port");
    policy.fields.iter().filter(move |(key, _)| is_port(key)).map(|(_, it)| it)
}

fn finding(cluster: &Cluster) -> Option<Finding> {
    // An answer such as "no such name" means that DNS was reached.
    let unanswered = ["host-unknown", "dns-no-answer"].iter().flat_map(|id| current_facts(cluster, id));
    let unanswered = unanswered.filter(|it| !["no such host", "NXDOMAIN"].iter().any(|words| it.message.contains(words)));
    let spaces: Vec<Option<&str>> = unanswered.map(|it| it.namespace.as_deref()).collect();
    let beside = |it: &&Other| spaces.iter().any(|space| space.is_none() || *space == it.id.namespace.as_deref());
    let policy = cluster.others_of(&Kind::NetworkPolicy).filter(beside).find(|it| shuts_dns_off(it))?;
    let sends =
        policy.fields.iter().find(|(key, it)| key.starts_with("spec.policyTypes") && it.value == "Egress").map(|(_, it)| it.span)?;
    let mut proof = Proof::new(sends, phrase!("it restricts what pods send", "它限制 Pod 的出站流量"));
    if let Some(port) = ports(policy).next() {
        proof = proof.and(port.span, phrase!("it allows this, and not port 53", "它放行这个端口，但没有放行 53 端口"));
    }
    let name = policy.id.name.as_str();
    Some(
        Finding::critical(phrase!(
            "NetworkPolicy {name} blocks DNS, so names do not resolve",
            "NetworkPolicy {name} 阻断了 DNS，因此无法解析域名",
            name = name
        ))
        .likely()
        .about(&policy.id)
        .why(phrase!(
            "Once an Egress policy selects a pod, the pod may send only what some policy allows. This one does not allow port 53.",
            "只要有 Egress 策略选中某个 Pod，它就只能发送策略允许的流量，而该策略没有放行 53 端口。"
        ))
        .fix(phrase!(
            "Add a policy that allows these pods to reach the cluster DNS pods on port 53, UDP and TCP.",
            "增加一个策略，允许这些 Pod 通过 UDP 和 TCP 的 53 端口访问集群 DNS 的 Pod。"
        ))
        .run(kubectl(
            format!("kubectl get networkpolicies{} -o yaml", in_namespace(&policy.id)),
            phrase!("does another policy allow it?", "是否有其他策略放行？"),
        ))
        .proof(proof),
    )
}
