//! A node registered with the address of the NAT interface of `VirtualBox`, which is the same in every virtual machine.

use crate::diagnose::families::duplicate_values::addresses;
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::list_names;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A node registered with the address of the wrong interface.", "节点注册了错误网卡的地址。"),
    needs: "kubectl get nodes -o wide",
    check: |cluster| finding(cluster).into_iter().collect(),
    ..Rule::DEFAULT
};

/// `VirtualBox` gives this address to the NAT interface of every guest. Source: `VirtualBox` manual, "Network Address Translation".
const NAT: &str = "10.0.2.15";

fn finding(cluster: &Cluster) -> Option<Finding> {
    let all = addresses(cluster);
    let nodes: Vec<_> = all.iter().filter(|(_, address)| address.value == NAT).collect();
    // A single node has no peers to reach.
    let ((name, address), rest) = nodes.split_first().filter(|_| all.len() > 1)?;
    // Machines on one NAT network get different addresses of it, and reach each other.
    if rest.is_empty() && all.iter().any(|(_, other)| other.value != NAT && other.value.starts_with("10.0.2.")) {
        return None;
    }
    let evidence = rest.iter().fold(Proof::new(address.span, phrase!("the node's address", "节点的地址")), |proof, (_, address)| {
        proof.and(address.span, phrase!("the same address", "相同的地址"))
    });
    Some(
        Finding::critical(phrase!(
            "{which} registered with the NAT address {nat}, which no other node can reach",
            "{which} 以 NAT 地址 {nat} 注册，其他节点无法访问",
            which = list_names(nodes.iter().map(|(name, _)| *name)),
            nat = NAT
        ))
        .about(&if rest.is_empty() { ObjectRef::node(*name) } else { ObjectRef::cluster() })
        .also(nodes.iter().map(|(name, _)| ObjectRef::node(*name)).collect())
        .why(phrase!(
            "VirtualBox assigns {nat} to the first interface of every VM, and the kubelet picked that interface because it \
            has the default route. `kubectl logs` and `exec` reach the wrong machine, and pods on different nodes cannot \
            communicate.",
            "VirtualBox 给每台虚拟机的第一块网卡都分配 {nat}，kubelet 因默认路由而选用了它。`kubectl logs` 和 `exec` \
            会连到错误的机器，不同节点上的 Pod 也无法互通。",
            nat = NAT
        ))
        .fix(phrase!(
            "Set each kubelet's `--node-ip` to the address of the host-only or bridged interface, then restart the kubelet. \
            Configure the same interface in the network plugin (flannel: `--iface`).",
            "把每个 kubelet 的 `--node-ip` 设为 host-only 或桥接网卡的地址并重启它；在网络插件中也指定该网卡（\
            flannel：`--iface`）。"
        ))
        .run(
            command!("ip -4 addr; ip route; cat /var/lib/kubelet/kubeadm-flags.env")
                .step_on(name, phrase!("the interfaces and the kubelet's flags", "网卡列表与 kubelet 的启动参数")),
        )
        .proof(evidence),
    )
}
