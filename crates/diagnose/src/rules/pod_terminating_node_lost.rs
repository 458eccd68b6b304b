//! Pods stay Terminating because their node does not report.

use porthole_model::node_trouble::is_silent;
use porthole_model::query::pods::{on_lost_node, pod_names, pod_status};
use porthole_model::query::workload::status_line;

use crate::families::hanging::of_stateful_set;
use crate::families::node_trouble::out_of_service;
use crate::prelude::*;
use crate::texts::rules_pod_terminating_node_lost as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get nodes; kubectl get pods -A -o wide",
    depth: Depth::Cause,
    phases: &[Phase::Stop],
    is_symptom: true,
    check: |input| input.nodes.values().filter(|node| !node.answers()).filter_map(|node| finding(input, &node.id.name)).collect(),
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, node: &str) -> Option<Candidate> {
    let here = |pod: &&Pod| pod_status(pod).starts_with("Terminating") && on_lost_node(cluster, pod);
    let pods: Vec<&Pod> = cluster.pods_on(node).filter(here).collect();
    let (first, rest) = pods.split_first()?;
    let fixed: Vec<&Pod> = pods.iter().copied().filter(|pod| of_stateful_set(pod)).collect();
    let mut evidence = Proof::new(status_line(first), say!(note_being_deleted));
    for pod in rest {
        evidence = evidence.and(status_line(pod), Wording::Empty);
    }
    // Source: kubernetes.io, "Force Delete StatefulSet Pods".
    let why =
        if fixed.is_empty() { say!(why_pods_evicted, node) } else { say!(why_pods_evicted_statefulsets, node, which = pod_names(&fixed)) };
    Some(
        Candidate::warning(say!(title, n = pods.len(), node))
            // A kubelet that still reports can be unable to stop a pod, too.
            .confidence(if is_silent(cluster, cluster.nodes.get(node)?) { Confidence::Certain } else { Confidence::Likely })
            .about(&first.id)
            .also(rest.iter().map(|pod| pod.id.clone()).collect())
            .why(why)
            .fix(say!(fix))
            .last_resort(out_of_service(node))
            .run(command!("kubectl get pods -A -o wide --field-selector spec.nodeName={node}", node).suggest(say!(shows)))
            .proof(evidence),
    )
}
