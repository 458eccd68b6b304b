//! The nodes that a pod may use have a taint that it does not tolerate, or are cordoned.

use crate::base::i18n::Text;
use crate::diagnose::families::name_list::name_list;
use crate::diagnose::families::pending::{Stuck, Verdict, Words, check, cordoned_matches, counts};
use crate::diagnose::read::scheduler::{Reason, RefusalReason};
use crate::diagnose::rule::prelude::*;
use crate::model::node::Node;
use crate::model::query::node_fit::{selected, selector, untolerated};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Taints that a pod does not tolerate keep it off the nodes.", "污点使 Pod 无法调度到节点上。"),
    needs: "kubectl describe pod …, kubectl get events",
    check: |cluster| [check(cluster, Verdict::Taint, words), check(cluster, Verdict::Unschedulable, unschedulable)].concat(),
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because crate::diagnose::families::causal_links::rollout, "coredns-not-ready" because crate::diagnose::families::causal_links::dns_pods],
    ..Rule::DEFAULT
};

/// Taints that Kubernetes sets by itself. Source: kubernetes.io/docs/reference/labels-annotations-taints.
static OWN: &[(&str, Text, Text)] = &[
    (
        "node.kubernetes.io/not-ready",
        text!(
            "Kubernetes taints a node this way until it is Ready. On a new cluster, the usual cause is that no pod network (CNI) is \
            installed yet.",
            "节点就绪之前，Kubernetes 会给它加上这个污点。在新集群上，通常的原因是还没有安装 Pod 网络插件（CNI）。"
        ),
        text!(
            "Fix the problem reported in the node's Ready condition. Do not remove the taint by hand.",
            "解决节点 Ready 状况中报告的问题。不要手工去掉这个污点。"
        ),
    ),
    (
        "node.kubernetes.io/unreachable",
        text!("Kubernetes sets this taint when a node stops reporting its status.", "节点失联后，Kubernetes 会自动加上这个污点。"),
        text!("Bring the node or its kubelet back; the taint is then removed automatically.", "恢复节点或其 kubelet；污点会自动消失。"),
    ),
    (
        "node.kubernetes.io/disk-pressure",
        text!(
            "The node's disk is nearly full, and the kubelet accepts no new pods until space is freed.",
            "节点磁盘将满，腾出空间之前 kubelet 不接受新的 Pod。"
        ),
        text!("Free disk space on the node: check images, logs and emptyDir volumes.", "清理节点磁盘：镜像、日志、emptyDir 卷。"),
    ),
    (
        "node.kubernetes.io/memory-pressure",
        text!(
            "The node is low on memory and accepts no new BestEffort pods (those without requests or limits).",
            "节点内存将尽，不接受服务质量类为 BestEffort（没有设置请求和限制）的新 Pod。"
        ),
        text!("Find out what is using the node's memory, and set requests on the pod.", "查明该节点上谁占用了内存，并给该 Pod 设置请求。"),
    ),
    (
        "node.cloudprovider.kubernetes.io/uninitialized",
        text!(
            "The kubelet is configured for an external cloud provider, but the cloud controller manager has not initialised the \
            node. That controller is missing or failing.",
            "kubelet 以外部云厂商模式启动，而云控制器管理器尚未初始化该节点：该控制器没有安装，或运行失败。"
        ),
        text!("Install the cloud controller manager, or check its logs.", "安装云控制器管理器，或查看它的日志。"),
    ),
    (
        "node.kubernetes.io/unschedulable",
        text!("The node is cordoned (marked unschedulable), usually for maintenance.", "节点已标记为不可调度（cordon），通常是为了维护。"),
        text!("Uncordon the node when maintenance is finished: `kubectl uncordon NODE`.", "维护结束后解除：`kubectl uncordon NODE`。"),
    ),
];

/// The nodes that would take the pod are cordoned, or in old releases not ready.
fn unschedulable(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    let sum = counts(&stuck.refusal);
    let next = vec![
        command!("kubectl get nodes")
            .step(phrase!("which nodes are SchedulingDisabled or NotReady", "哪些节点为 SchedulingDisabled 或 NotReady")),
    ];
    if !stuck.refusal.reasons.iter().any(Reason::is_cordon) {
        return Words {
            tail: phrase!("the nodes are not ready ({sum})", "节点未就绪（{sum}）", sum = sum),
            why: phrase!("Only Ready nodes accept new pods.", "只有 Ready 的节点才接受新 Pod。"),
            fix: phrase!("Fix the problem reported in the nodes' Ready condition.", "解决节点 Ready 状况中报告的问题。"),
            next,
        };
    }
    let matching = cordoned_matches(cluster, stuck.pod, &stuck.refusal);
    let which = name_list(matching.iter().map(|node| node.id.name.as_str()));
    Words {
        tail: if matching.is_empty() {
            phrase!("the nodes that could run it are cordoned ({sum})", "能运行它的节点已标记为不可调度（{sum}）", sum = sum)
        } else {
            phrase!("every matching node is cordoned ({which})", "带有所需标签的节点都已标记为不可调度（{which}）", which = which)
        },
        why: phrase!(
            "A cordoned node accepts no new pods. Nodes are marked unschedulable by `kubectl cordon`, a drain or an upgrade.",
            "已标记为不可调度（cordon）的节点不接受新 Pod。`kubectl cordon`、排空节点或升级都会设置该标记。"
        ),
        fix: phrase!(
            "Run `kubectl uncordon {node}` when maintenance is finished.",
            "维护完成后执行 `kubectl uncordon {node}`。",
            node = matching.first().map_or("NODE", |node| node.id.name.as_str())
        ),
        next,
    }
}

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    let pod = stuck.pod;
    let sum = counts(&stuck.refusal);
    // A node that matches the selector of the pod and is excluded by its taint alone.
    let wanted = |node: &&Node| !selector(pod).is_empty() && selected(pod, node) == Some(true) && !untolerated(pod, node).is_empty();
    let reported_taint =
        || stuck.refusal.of_kind(RefusalReason::Taint).filter_map(Reason::taint).find(|it| !it.starts_with("node-role.kubernetes.io/"));
    let next = vec![
        command!("kubectl get nodes -o custom-columns=NAME:.metadata.name,TAINTS:.spec.taints")
            .step(phrase!("the taints of each node", "每个节点的污点")),
    ];
    if let Some(node) = cluster.nodes.values().find(wanted) {
        let taint = untolerated(pod, node).into_iter().next().unwrap_or_default();
        let name = node.id.name.as_str();
        let selector_keys = name_list(selector(pod).iter().map(|(key, _)| *key));
        return Words {
            tail: phrase!(
                "{name} has the right label but is tainted with {taint}",
                "{name} 有它要求的标签，但带有污点 {taint}",
                name = name,
                taint = taint
            ),
            why: phrase!(
                "The pod's node selector ({asked}) matches {name}, but the pod does not tolerate that node's taint {taint}. A \
                selector does not override a taint; the pod also needs a toleration.",
                "它的节点选择算符（{asked}）指向 {name}，但它不容忍该节点的污点 {taint}。选择算符不能绕过污点，Pod 还需要对应的容忍度。",
                asked = selector_keys,
                name = name,
                taint = taint
            ),
            fix: phrase!(
                "Add a toleration for {taint} if the workload belongs on that node. Otherwise, remove the selector.",
                "如果该工作负载确实属于那里，给它加上对 {taint} 的容忍度；否则去掉选择算符。",
                taint = taint
            ),
            next,
        };
    }
    let fix = phrase!(
        "Add a toleration to the workload, or remove the taint if it was set by mistake. Kubernetes removes its \
        own taints (`node.kubernetes.io/…`) when the node recovers.",
        "给工作负载加上容忍度；如果污点是误加的，则去掉污点。Kubernetes 自己加的污点（`node.kubernetes.io/…`）会\
        在节点恢复后消失。"
    );
    if let Some(taint) = reported_taint() {
        if let Some((_, why, fix)) = OWN.iter().find(|(own, _, _)| *own == taint) {
            return Words {
                tail: phrase!("untolerated taint {taint} ({sum})", "污点 {taint}（{sum}）", taint = taint, sum = sum),
                why: why.phrase(),
                fix: fix.phrase(),
                next: vec![command!("kubectl describe nodes").step(phrase!("the conditions and taints of the nodes", "节点的状况与污点"))],
            };
        }
        return Words {
            tail: phrase!("untolerated taint {taint} ({sum})", "污点 {taint}（{sum}）", taint = taint, sum = sum),
            why: phrase!(
                "The pod has no toleration for {taint}, so it cannot run on nodes with that taint.",
                "带有污点 {taint} 的节点只接受容忍它的 Pod，而该 Pod 不容忍它。",
                taint = taint
            ),
            fix,
            next,
        };
    }
    let (known, control_plane) = (cluster.nodes.len(), cluster.nodes.values().filter(|node| node.is_control_plane()).count());
    let why = if known > 0 && known == control_plane {
        phrase!(
            "The text shows only control-plane nodes ({n}), whose taint keeps ordinary pods off. No worker node has joined.",
            "文本中的 {n} 个节点都是控制平面节点，其污点不接受普通 Pod：还没有工作节点加入。",
            n = known
        )
    } else {
        phrase!(
            "Every node that is not cordoned has a taint that the pod does not tolerate.",
            "未标记为不可调度的节点都带有该 Pod 不容忍的污点。"
        )
    };
    Words { tail: phrase!("untolerated taints ({sum})", "有它不容忍的污点（{sum}）", sum = sum), why, fix, next }
}
