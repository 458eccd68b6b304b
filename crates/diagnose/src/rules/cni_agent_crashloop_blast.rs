//! The network agent of a node fails, and pods on that node wait for their network.

use porthole_model::node::Node;
use porthole_model::node_trouble::{failing_agent, node_trouble};
use porthole_model::query::pods::{list_names, pod_line, pod_reason};

use crate::prelude::*;
use crate::texts::rules_cni_agent_crashloop_blast as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -A -o wide",
    depth: Depth::State,
    is_symptom: true,
    site: &[Site::Network],
    check,
    ..Rule::DEFAULT
};

/// A pod younger than this may simply be starting.
const GRACE_SECS: i64 = 120;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // A node that is NotReady because of it has a finding of its own.
    input.nodes.values().filter(|node| node_trouble(input, node).is_none()).filter_map(|node| finding(input, node)).collect()
}

fn stuck(input: &Input<'_>, pod: &Pod) -> bool {
    let has_failed = || input.events_of(pod).any(|event| event.reason == "FailedCreatePodSandBox");
    pod_reason(pod) == "ContainerCreating" && (pod.age_secs.as_ref().is_none_or(|it| it.value > GRACE_SECS) || has_failed())
}

fn finding(input: &Input<'_>, node: &Node) -> Option<Candidate> {
    let agent = failing_agent(input, node)?;
    let name = node.id.name.as_str();
    let pods: Vec<&Pod> = input.pods_on(name).filter(|pod| stuck(input, pod) && pod.id != agent.id).collect();
    let first = pods.first()?;
    let mut evidence = Proof::new(pod_line(agent), say!(note_network_agent, name)).and(pod_line(first), say!(note_pod_stuck));
    for pod in pods.iter().skip(1).take(3) {
        evidence = evidence.and(pod_line(pod), Wording::Empty);
    }
    Some(
        Candidate::critical(say!(title, name, n = pods.len()))
            .likely()
            .about(&agent.id)
            .also(pods.iter().map(|pod| pod.id.clone()).collect())
            .why(say!(
                why,
                state = pod_reason(agent),
                agent = agent.id.name,
                name,
                which = list_names(pods.iter().map(|pod| pod.id.name.as_str())),
            ))
            .fix(say!(fix))
            .run(
                // Init containers have no previous run, and kubectl stops at the first error.
                command!(
                    "kubectl logs{of} {name} --all-containers --ignore-errors --previous --tail=50",
                    of = namespace_flag(&agent.id),
                    name = agent.id.name
                )
                .suggest(say!(shows_why_agent)),
            )
            .run(Command::describe("pod", &first.id).suggest(say!(shows_network_plugin)))
            .proof(evidence),
    )
}
