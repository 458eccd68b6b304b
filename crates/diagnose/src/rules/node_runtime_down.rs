//! A node is not Ready because its container runtime does not answer the kubelet.

use porthole_base::span::Span;
use porthole_catalogue::said::Said;
use porthole_model::node::Node;
use porthole_model::node_trouble::{Trouble, kubelet_facts, node_trouble};

use crate::families::node_trouble::nodes_from_logs;
use crate::prelude::*;
use crate::texts::rules_node_runtime_down as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe nodes; journalctl -u kubelet",
    depth: Depth::Cause,
    phases: &[Phase::Ready],
    is_symptom: true,
    site: &[Site::Kubelet, Site::Runtime],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let down = input.nodes.values().filter_map(|node| match node_trouble(input, node) {
        Some((Trouble::Runtime, span)) => Some(finding(input, node, span)),
        _ => None,
    });
    let logs = nodes_from_logs(input, "node-runtime-down");
    down.chain(logs.iter().map(|(node, span)| finding(input, node, *span))).collect()
}

fn finding(input: &Input<'_>, node: &Node, span: Span) -> Candidate {
    let name = node.id.name.as_str();
    let condition = node.conditions.get("Ready").and_then(|it| it.value.message.as_deref());
    let message =
        condition.or_else(|| input.log_history().find(|it| it.last_span == span).map(|it| it.message.as_str())).unwrap_or_default();
    let mut evidence = Proof::new(span, say!(note_kubelet_reason));
    if let Some(status) = &node.status {
        evidence = evidence.and(status.span, say!(note_status, status = status.value));
    }
    for fact in kubelet_facts(input, node, "node-runtime-down") {
        evidence = evidence.and(fact.last_span, say!(note_log_confirms));
    }
    let slow = Said::SlowRuntime.is_in(message);
    let unit = match node.runtime.as_ref().and_then(|it| it.value.split_once("://")).map(|it| it.0) {
        Some("docker") => "docker",
        Some("cri-o") => "crio",
        _ => "containerd",
    };
    Candidate::critical(if slow { say!(title_node_not_takes, name) } else { say!(title_node_not_container, name) })
        .about(&node.id)
        .also(input.pods_on(name).map(|pod| pod.id.clone()).collect())
        .why(if slow { say!(why_kubelet_lists) } else { say!(why_kubelet_running, unit) })
        .fix(if unit == "docker" {
            // Source: docs.docker.com/engine/daemon/live-restore
            say!(fix_check_docker)
        } else {
            say!(fix_check_log, unit)
        })
        .run(
            command!("systemctl status {unit} --no-pager; journalctl -u {unit} -n 50 --no-pager", unit)
                .suggest_on(name, say!(shows_runtime_running)),
        )
        .run(command!("df -h; cat /proc/pressure/io").suggest_on(name, say!(shows_disk_full)))
        .run(command!("kubectl describe node {name}", name).suggest(say!(shows_message_ready)))
        .proof(evidence)
}
