//! Most nodes stopped reporting at the same time: the cause is something they share, not each node.

use crate::diagnose::families::node_trouble::{lost_together, node_trouble};
use crate::diagnose::rule::prelude::*;
use crate::model::node::Node;
use crate::model::query::pods::list_names;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Most nodes stopped reporting at the same time.", "多数节点同时失联。"),
    needs: "kubectl describe nodes",
    check,
    explains: crate::diagnose::families::causal_links::of_nodes![
        "etcd-quorum-at-risk" because SILENT,
        "etcd-quorum-lost" because SILENT,
        "pod-terminating-node-lost" because crate::diagnose::families::causal_links::ends_there,
    ],
    story,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let nodes = lost_together(cluster);
    finding(cluster, &nodes).into_iter().collect()
}

const SILENT: Because =
    |_, _, _| Some(phrase!("its members appear lost because their nodes stopped reporting", "其成员因所在节点失联而被视为失效"));

fn story(_: &Cluster, _: &Finding) -> Story {
    Story {
        still_works: vec![phrase!(
            "Running containers are unaffected, as they do not depend on the API server.",
            "运行中的容器会继续运行：它们不依赖 API 服务器。"
        )],
        alternatives: vec![
            phrase!(
                "The nodes cannot reach the API server because of a problem with its load balancer, virtual IP or certificate.",
                "节点连不上 API 服务器：负载均衡器、虚拟 IP 或证书出了问题。"
            ),
            phrase!(
                "The API server did not accept the kubelets' status updates because etcd has no leader or is overloaded.",
                "API 服务器没有接收 kubelet 的上报：etcd 没有领导者，或负载过高。"
            ),
            phrase!("Shared infrastructure failed: power, a switch or a hypervisor.", "主机共用的设施出了故障：电源、交换机、虚拟化平台。"),
        ],
        ..Story::default()
    }
}

fn finding(cluster: &Cluster, nodes: &[&Node]) -> Option<Finding> {
    let span = |node: &Node| node_trouble(cluster, node).map(|(_, span)| span).unwrap_or_default();
    let (first, rest) = nodes.split_first()?;
    let evidence =
        rest.iter().fold(Proof::new(span(first), phrase!("{name}: Unknown", "{name}：Unknown", name = first.id.name)), |proof, node| {
            proof.and(span(node), phrase!("{name}: at the same time", "{name}：同一时间", name = node.id.name))
        });
    let at = first.conditions.get("Ready").and_then(|it| it.value.since).map(crate::base::time::Stamp::utc).unwrap_or_default();
    Some(
        Finding::critical(phrase!(
            "{n} of {all} nodes stopped reporting at the same time",
            "{all} 个节点中有 {n} 个同时失联",
            n = nodes.len(),
            all = cluster.nodes.len()
        ))
        .likely()
        .also(nodes.iter().map(|node| node.id.clone()).collect())
        .why(phrase!(
            "{which} became Unknown within two minutes of {at}. Hosts rarely fail together, so suspect a shared dependency: \
            usually the network path to the API server, the API server itself, or etcd.",
            "{which} 在 {at} 前后两分钟内全部变为 Unknown。主机很少同时损坏，应怀疑它们共同的依赖：通常是到 API 服务器的网络，或 API 服\
             务器、etcd 本身。",
            which = list_names(nodes.iter().map(|node| node.id.name.as_str())),
            at = at,
        ))
        .fix(phrase!(
            "Check the API server, its load balancer and etcd at that time before touching the nodes. Once those recover, \
            the nodes resume reporting automatically.",
            "处理节点之前，先检查当时的 API 服务器、负载均衡器和 etcd；它们恢复后，节点会自行重新上报。"
        ))
        .run(
            command!("kubectl get --raw '/readyz?verbose'")
                .step(phrase!("are the API server and etcd healthy?", "API 服务器和 etcd 是否正常？")),
        )
        .run(
            command!("kubectl get leases -n kube-node-lease -o custom-columns=NODE:.metadata.name,RENEWED:.spec.renewTime")
                .step(phrase!("have any nodes resumed reporting?", "是否已有节点恢复上报？")),
        )
        .proof(evidence),
    )
}
