//! `NetworkPolicies` exist, but the pod network does not enforce them.

use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::query::pods::{list_names, pod_line, pods_of};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("NetworkPolicies exist, but the pod network does not enforce them.", "存在 NetworkPolicy，但网络插件不执行它们。"),
    needs: "kubectl get networkpolicies -A; kubectl get pods -A",
    check: |cluster| finding(cluster).into_iter().collect(),
    ..Rule::DEFAULT
};

/// Words in the names of pods that can enforce policies beside flannel.
const ENFORCERS: [&str; 9] = ["network-policies", "netpol", "kube-router", "calico", "canal", "antrea", "cilium", "npm", "ovn"];

fn finding(cluster: &Cluster) -> Option<Finding> {
    if !cluster.scope.covers_all(&Kind::Pod) {
        return None;
    }
    let policies: Vec<&Other> = cluster.others_of(&Kind::NetworkPolicy).collect();
    let place = policies.first()?.sightings.first().copied()?;
    let agents: Vec<&Pod> = pods_of(cluster, Role::Cni).collect();
    let agent = *agents.first()?;
    // Flannel's chart can add a second container that enforces them (`netpol.enabled`, Documentation/netpol.md). k3s enforces them without a
    // pod, but has no flannel pod either.
    let alone = |pod: &&Pod| {
        pod.component.as_ref().is_some_and(|it| it.product == "flannel") && pod.ready.as_ref().is_some_and(|it| it.value.total == 1)
    };
    let other = cluster.pods.keys().any(|id| ENFORCERS.iter().any(|word| id.name.contains(word)));
    if other || !agents.iter().all(alone) {
        return None;
    }
    Some(
        Finding::warning(phrase!(
            "NetworkPolicies have no effect: flannel does not enforce them ({n} found)",
            "{n} 个 NetworkPolicy 没有生效：flannel 不执行网络策略",
            n = policies.len()
        ))
        .likely()
        .also(policies.iter().map(|it| it.id.clone()).collect())
        .why(phrase!(
            "NetworkPolicies are enforced by the network plugin, not the API server. Flannel does not enforce them, and no \
            other listed pod does. All pods can reach each other despite {which}.",
            "NetworkPolicy 由网络插件而不是 API 服务器执行。flannel 本身不执行，列表中也没有其他执行策略的 Pod。尽管有 {which}，所有 \
             Pod 仍可互相访问。",
            which = list_names(policies.iter().map(|it| it.id.name.as_str())),
        ))
        // Source: flannel-io/flannel chart/kube-flannel/values.yaml.
        .fix(phrase!(
            "Add `kube-network-policies` (`netpol.enabled=true` in flannel's chart), or switch to a plugin such as Calico or \
            Cilium. Test the policies, as they have never been enforced.",
            "增加 `kube-network-policies`（flannel chart 的 `netpol.enabled=true`），或改用 Calico、Cilium 等网络。然\
            后测试这些策略：它们从未生效过。"
        ))
        .run(command!("kubectl get networkpolicies -A").step(phrase!("the policies that are not enforced", "没有生效的策略")))
        .proof(
            Proof::new(pod_line(agent), phrase!("the pod network is flannel", "Pod 网络是 flannel"))
                .and(place, phrase!("a policy", "一个策略")),
        ),
    )
}
