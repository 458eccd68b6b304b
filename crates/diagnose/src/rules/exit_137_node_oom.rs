//! A container was killed because its node ran out of memory.

use std::collections::BTreeSet;

use porthole_base::span::Span;
use porthole_model::pod::Container;
use porthole_model::query::pods::pod_line;

use crate::families::termination::out_of_memory;
use crate::prelude::*;
use crate::read::recency::{ended_ago, newest_event};
use crate::read::standing::is_old;
use crate::texts::rules_exit_137_node_oom as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get events -A; kubectl describe pod …",
    depth: Depth::Cause,
    phases: &[Phase::Run],
    is_symptom: true,
    site: &[Site::Pod],
    check,
    ..Rule::DEFAULT
};

/// The event or log line of a node without memory. Source: the kubelet's `SystemOOM`, node-problem-detector's `OOMKilling`.
fn out(input: &Input<'_>, node: &str) -> Option<Span> {
    let event =
        newest_event(input.events_about(&ObjectRef::node(node)).filter(|it| matches!(it.reason.as_str(), "SystemOOM" | "OOMKilling")));
    let log = || input.logs_meaning("oom-killed-node").find(|it| it.name.as_deref() == Some(node)).map(|it| it.last_span);
    event.map(|it| it.span).or_else(log)
}

/// The container that was killed, where the reason is not `OOMKilled`.
fn killed<'a>(cluster: &Cluster, pod: &'a Pod) -> Option<&'a Container> {
    let by_signal = |it: &&Container| it.exit_code.as_ref().is_some_and(|code| code.value == 137) && !out_of_memory(it);
    let old = ended_ago(cluster, pod).is_some_and(is_old);
    pod.containers.iter().find(by_signal).filter(|_| !old)
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let nodes: BTreeSet<_> = input
        .noteworthy_pods()
        .filter(|pod| killed(input, pod).is_some())
        .filter_map(|pod| pod.node.as_ref())
        .map(|it| it.value.as_str())
        .collect();
    nodes.iter().filter_map(|node| finding(input, node, out(input, node)?)).collect()
}

fn finding(cluster: &Cluster, node: &str, oom_line: Span) -> Option<Candidate> {
    let pods: Vec<&Pod> = cluster.pods_on(node).filter(|pod| killed(cluster, pod).is_some()).collect();
    let mut evidence = Proof::new(oom_line, say!(note_node_ran));
    for pod in &pods {
        evidence = evidence.and(
            killed(cluster, pod)?.exit_code.as_ref().map_or_else(|| pod_line(pod), |it| it.span),
            say!(note_killed_exit, name = pod.id.name),
        );
    }
    Some(
        Candidate::critical(say!(title, node))
            .likely()
            .about(&ObjectRef::node(node))
            .also(pods.iter().map(|pod| pod.id.clone()).collect())
            .why(say!(why))
            .fix(say!(fix))
            .run(command!("kubectl top pods -A --sort-by=memory").suggest(say!(shows_pods_use)))
            .run(command!("journalctl -k --no-pager | grep -i 'out of memory'").suggest_on(node, say!(shows_processes_kernel)))
            .proof(evidence),
    )
}
