//! A node evicted pods of several workloads at once, and the text does not show which resource is short.

use porthole_model::query::pods::pod_line;

use crate::families::evictions::{Wave, waves};
use crate::prelude::*;
use crate::texts::rules_node_evicts_pods as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -A -o wide",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Kubelet],
    check: |input| waves(input).iter().filter_map(finding).collect(),
    ..Rule::DEFAULT
};

fn finding(wave: &Wave<'_>) -> Option<Candidate> {
    let node = wave.node;
    let (_, ago, replacement) = wave.pods.iter().min_by_key(|(_, ago, _)| *ago)?;
    let mut lines = wave.pods.iter().map(|(pod, ..)| pod_line(pod));
    let first = Proof::new(lines.next()?, say!(note_evicted_node));
    let evidence = lines.take(3).fold(first, |proof, span| proof.and(span, say!(note_different_workload)));
    let minutes = ago / 60 + 1;
    Some(
        Candidate::warning(say!(title, node, n = wave.pods.len()))
            .likely()
            .about(&ObjectRef::node(node))
            .also(wave.pods.iter().map(|(pod, ..)| pod.id.clone()).collect())
            .why(say!(why, minutes))
            .fix(say!(fix))
            .run(command!("kubectl describe node {node}", node).suggest(say!(shows_diskpressure_memorypressure)))
            .run(command!("df -h; df -i; free -m").suggest_on(node, say!(shows_disk_full)))
            .proof(evidence.and(*replacement, say!(note_replacement_pod))),
    )
}
