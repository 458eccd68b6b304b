//! A node's kubelet has stopped reporting: the condition Ready is Unknown.

use std::collections::BTreeSet;

use porthole_base::span::Span;
use porthole_model::node::Node;
use porthole_model::node_trouble::{Trouble, node_trouble};
use porthole_model::query::pods::{list_names, pod_line};

use crate::families::node_trouble::lost_together;
use crate::prelude::*;
use crate::texts::rules_node_unknown_lost_heartbeat as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe nodes",
    depth: Depth::State,
    phases: &[Phase::Ready],
    site: &[Site::Kubelet, Site::ApiServer],
    check,
    story,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // If most stopped reporting at once, another rule reports the shared cause.
    let together: BTreeSet<&ObjectRef> = lost_together(input).into_iter().map(|it| &it.id).collect();
    let alone = |node: &&Node| !together.contains(&node.id);
    let silent = input.nodes.values().filter(alone).filter_map(|node| match node_trouble(input, node) {
        Some((Trouble::Silent, span)) => finding(input, node, span),
        _ => None,
    });
    silent.collect()
}

fn story(_: &Input<'_>, root: &Candidate) -> Story {
    let name = root.subject.name.as_str();
    Story {
        settle: vec![
            command!("systemctl status kubelet --no-pager; journalctl -u kubelet -n 50 --no-pager").suggest_on(name, say!(shows_you_log)),
        ],
        ..Story::default()
    }
}

fn finding(cluster: &Cluster, node: &Node, span: Span) -> Option<Candidate> {
    let name = node.id.name.as_str();
    let status = node.status.as_ref()?;
    let mut evidence = Proof::new(span, say!(note_kubelet_stopped)).and(status.span, say!(note_status, status = status.value));
    let on_it: Vec<_> = cluster.pods_on(name).collect();
    let stale: Vec<_> = on_it.iter().filter(|pod| porthole_model::query::pods::pod_status(pod) == "Running").collect();
    for pod in stale.iter().take(2) {
        evidence = evidence.and(pod_line(pod), say!(note_stale_status));
    }
    let why = if stale.is_empty() {
        // Source: kubernetes/kubernetes plugin/pkg/admission/defaulttolerationseconds: 300 s.
        say!(why_host_down_after)
    } else {
        say!(why_host_down_node, n = stale.len(), which = list_names(stale.iter().map(|pod| pod.id.name.as_str())))
    };
    Some(
        Candidate::critical(say!(title, name))
            .about(&node.id)
            .also(on_it.iter().map(|pod| pod.id.clone()).collect())
            .why(why)
            .fix(say!(fix))
            // Source: kubernetes.io, "Force Delete StatefulSet Pods".
            .last_resort(LastResort::if_node_lost(say!(last_resort)))
            .run(command!("kubectl get lease -n kube-node-lease {name} -o yaml", name).suggest(say!(shows_last_heartbeat)))
            .run(
                command!("systemctl status kubelet --no-pager; journalctl -u kubelet -n 50 --no-pager")
                    .suggest_on(name, say!(shows_you_log)),
            )
            .proof(evidence),
    )
}
