//! The step on the taint that reserves control-plane nodes.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_base::span::Seen;
use porthole_diagnose::command::command;
use porthole_diagnose::result::finding::Evidence;
use porthole_model::node::Node;
use porthole_session::report::Report;

use crate::lesson::case::Case;
use crate::lesson::steps::nodes::is_distribution;
use crate::lesson::steps::{MAX_LINES, step};
use crate::lesson::{Covered, Step};

/// How the keys of such taints begin. The manuals of k3s and RKE2 suggest the second.
const KEYS: [&str; 2] = ["node-role.kubernetes.io/", "CriticalAddonsOnly"];

/// The step; `None` unless the text shows a control-plane node.
pub(super) fn control_plane_taint(report: &Report) -> Option<Step> {
    let cluster = &report.cluster;
    let nodes: Vec<&Node> = cluster.nodes.values().filter(|node| node.is_control_plane()).collect();
    let first = nodes.first()?;
    // Sources: kubernetes.io, "Control plane node isolation"; talos.dev, "Control Plane"; docs.k3s.io and docs.rke2.io, "High Availability".
    let installer = if is_distribution(cluster, &["k3s", "k3d"]) {
        phrase!("k3s does not taint its control-plane nodes by default.", "k3s 默认不给控制平面节点加污点。")
    } else if is_distribution(cluster, &["rke2"]) {
        phrase!("RKE2 does not taint its control-plane nodes by default.", "RKE2 默认不给控制平面节点加污点。")
    } else if is_distribution(cluster, &["talos"]) {
        phrase!("Talos taints its control-plane nodes by default.", "Talos 默认给控制平面节点加上污点。")
    } else {
        phrase!("Installers such as kubeadm add that taint by default.", "kubeadm 等安装工具默认会加上这种污点。")
    };
    let mut step = step("control-plane-taint", Case::new(), Vec::new())?;
    step.screen.push(installer);
    if nodes.iter().all(|node| node.taints.is_some()) {
        step.covered.push(shown(&nodes));
    } else {
        step.covered.push(inferred(report));
        let purpose = phrase!("the node's taints, under `Taints`", "节点的污点，见 `Taints`");
        step.run = Some(command!("kubectl describe node {name}", name = first.id.name.as_str()).step(purpose));
    }
    Some(step)
}

/// The taint that keeps ordinary pods off a control-plane node.
fn taint(node: &Node) -> Option<&Seen<String>> {
    node.taints
        .iter()
        .flatten()
        .find(|taint| KEYS.iter().any(|key| taint.value.starts_with(key)) && !taint.value.ends_with("PreferNoSchedule"))
}

/// The answer if the text shows the taints of all these nodes.
fn shown(nodes: &[&Node]) -> Covered {
    let tainted: Vec<(&Node, &Seen<String>)> = nodes.iter().filter_map(|node| Some((*node, taint(node)?))).collect();
    let text = match tainted.first() {
        None => phrase!("No. No control-plane node has that taint.", "没有。控制平面节点都没有这种污点。"),
        Some((_, taint)) if tainted.len() == nodes.len() => phrase!(
            "Yes: `{taint}`. Only Pods that tolerate it are scheduled there.",
            "有：`{taint}`。只有容忍它的 Pod 才会被调度到那里。",
            taint = taint.value
        ),
        Some((_, taint)) => phrase!(
            "Only on {count} of the {all} control-plane nodes: `{taint}`.",
            "{all} 个控制平面节点中只有 {count} 个有：`{taint}`。",
            count = tainted.len(),
            all = nodes.len(),
            taint = taint.value
        ),
    };
    let line = |(node, taint): &(&Node, &Seen<String>)| Evidence { span: taint.span, note: Phrase::untranslated(&node.id.name) };
    Covered::new(text, tainted.iter().take(MAX_LINES).map(line).collect())
}

/// The answer if it does not. The diagnosis may have concluded from the pods that the taint is missing.
fn inferred(report: &Report) -> Covered {
    let Some(finding) = report.diagnosis.findings.iter().find(|finding| finding.rule == "controlplane-taint-missing") else {
        return Covered::new(
            phrase!("This input does not show it: `get nodes` has no column for taints.", "这份输入看不出来：`get nodes` 没有污点这一列。"),
            Vec::new(),
        );
    };
    let text = phrase!(
        "Probably not. The cluster has no workers, and ordinary Pods are running, so they run on the control plane.",
        "很可能没有。集群没有工作节点，而普通 Pod 正在运行，所以它们运行在控制平面节点上。"
    );
    Covered::new(text, finding.evidence.iter().last().cloned().into_iter().collect())
}
