//! Agents of two network plugins run side by side.

use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::products;
use crate::model::query::pods::{pod_line, pods_of};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Two network plugins are installed.", "安装了两个网络插件。"),
    needs: "kubectl get pods -A",
    check,
    ..Rule::DEFAULT
};

/// Each of these can give pods their addresses. A cloud's own plugin often runs beside one of them, which then only enforces policies.
const WHOLE: [&str; 8] = ["flannel", "weave-net", "calico", "canal", "cilium", "antrea", "kube-router", "kube-ovn"];

fn check(cluster: &Cluster) -> Vec<Finding> {
    let product = |pod: &Pod| pod.component.as_ref().map(|it| it.product.clone()).unwrap_or_default();
    let agents = || pods_of(cluster, Role::Cni).filter(|pod| WHOLE.contains(&product(pod).as_str()));
    let Some(first) = agents().next() else { return Vec::new() };
    let Some(second) = agents().find(|pod| product(pod) != product(first)) else { return Vec::new() };
    let (one, other) = (product(first), product(second));
    let (one, other) = (products::name(&one), products::name(&other));
    let node = first.node.as_ref().map_or("NODE", |it| it.value.as_str());
    vec![
        Finding::warning(phrase!(
            "Two pod networks are installed: {one} and {other}",
            "安装了两个 Pod 网络：{one} 和 {other}",
            one = one,
            other = other
        ))
        // Only their configuration would show whether they are meant to run together.
        .possible()
        .also(vec![first.id.clone(), second.id.clone()])
        // Source: kubernetes.io, "Network Plugins"; containerd's `max_conf_num` is 1.
        .why(phrase!(
            "This may be intentional: Cilium can be chained to another plugin, and Calico or kube-router can run in \
            policy-only mode. If both assign pod IPs, they conflict. The runtime uses the alphabetically first file in \
            /etc/cni/net.d, so nodes can end up on different networks, and both plugins write routes and iptables rules. Pods \
            then cannot reach each other, or get no IP address.",
            "这可能是有意为之：Cilium 可以链接在另一个插件之后，Calico 或 kube-router 可以只负责网络策略。如果两者都给 Pod 分配地址，就\
             会冲突：容器运行时使用 /etc/cni/net.d 中按名称排序的第一个文件，各节点可能分属不同网络，而且两者都会写入路由和 iptables 规\
             则。结果是 Pod 之间不通，或得不到地址。",
        ))
        .fix(phrase!(
            "Check first whether the plugins are meant to run together: look for `cni-chaining-mode` in the ConfigMap \
            cilium-config, or for `--run-router=false` or `--enable-cni=false` on kube-router. If so, keep both; removing \
            either breaks NetworkPolicies or the network. Otherwise remove one: delete its manifests, delete its file in \
            /etc/cni/net.d and its interfaces on every node (a reboot clears the interfaces), then recreate the pods.",
            "先确认两者是否本应配合使用：查看 ConfigMap cilium-config 中是否有 `cni-chaining-mode`，或 kube-router 是否带有 \
             `--run-router=false` 或 `--enable-cni=false`。如果是，就都保留：移除任何一个都会破坏 NetworkPolicy 或网络。否则移除其中一\
             个：删除它的清单，再在每个节点上删除它在 /etc/cni/net.d 中的文件和网络接口（重启节点即可清除接口），然后重建 Pod。",
        ))
        .run(command!("grep '\"type\"' /etc/cni/net.d/*").step_on(
            node,
            phrase!(
                "the first file is the one in use; if it lists both plugins, they are chained",
                "第一个文件正在使用；如果其中有两个插件，说明它们是链接在一起的"
            ),
        ))
        .run(command!("kubectl get pods -A -o wide").step(phrase!("the pod IPs", "各 Pod 的地址")))
        .proof(
            Proof::new(pod_line(first), phrase!("the {name} agent", "{name} 的代理", name = one))
                .and(pod_line(second), phrase!("the {name} agent", "{name} 的代理", name = other)),
        ),
    ]
}
