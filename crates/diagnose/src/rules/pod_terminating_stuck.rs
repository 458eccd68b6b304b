//! A pod is being deleted, but does not disappear.

use std::collections::BTreeSet;

use porthole_base::span::Span;
use porthole_model::query::workload::{Group, any_status, groups_by};

use crate::families::hanging::{leaving, since, together};
use crate::prelude::*;
use crate::texts::rules_pod_terminating_stuck as texts;
use crate::wording::duration::duration;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -o wide; kubectl describe pod …",
    depth: Depth::State,
    phases: &[Phase::Stop],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // Another rule reports pods that got stuck together.
    let together: BTreeSet<&ObjectRef> = together(input).into_iter().flat_map(|it| it.pods).map(|it| &it.id).collect();
    let alone = |pod: &&Pod| !together.contains(&pod.id);
    let stuck = leaving(input).filter(alone).filter(|pod| since(input, pod).is_some()).collect();
    groups_by(stuck, any_status)
        .iter()
        .filter_map(|group| Some(finding(group, group.pods().filter_map(|pod| since(input, pod)).max()?)))
        .collect()
}

fn finding(group: &Group<'_>, (secs, line): (i64, Span)) -> Candidate {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let of = namespace_flag(&pod.id);
    let age = duration(secs);
    let mut next = vec![
        command!("kubectl get pod{of} {name} -o jsonpath='{{.metadata.deletionTimestamp}} {{.metadata.finalizers}}'", of, name)
            .suggest(say!(shows_deletion_time)),
    ];
    if let Some(node) = &pod.node {
        next.insert(0, command!("kubectl get node {node}", node = node.value).suggest(say!(shows_pod_node)));
        next.push(
            command!("journalctl -u kubelet --since=-30min --no-pager | grep {name}", name)
                .suggest_on(&node.value, say!(shows_kubelet_waiting)),
        );
    }
    let who = group.one_or_several(say!(title_name, name), |n, workload| say!(title_pods, n, workload));
    Candidate::warning(say!(title_terminating_least, who, age))
        .likely()
        .about(&pod.id)
        .also(group.also())
        .why(say!(why))
        .fix(say!(fix))
        // Source: kubernetes.io, "Force Delete StatefulSet Pods".
        .last_resort(LastResort::if_node_lost(say!(last_resort)))
        .steps(next)
        .proof(group.quote(say!(note_being_deleted)).and(line, say!(note_minutes_ago, age)))
}
