//! DNS cannot start, and the list of all pods shows no network plugin.

use porthole_catalogue::scheduler;
use porthole_model::event::Event;
use porthole_model::object_ref::NODE;
use porthole_model::query::pods::pod_line;

use crate::families::dns::all_down;
use crate::families::pod_network::dns_waits;
use crate::prelude::*;
use crate::texts::rules_coredns_pending_no_cni as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -A",
    depth: Depth::Cause,
    phases: &[Phase::Schedule, Phase::Sandbox],
    site: &[Site::Dns],
    absent_part: Some("cni"),
    check,
    explains: &[Consequence::new("sched-untolerated-taint", crate::families::dns::is_server)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let pods = all_down(input);
    if !dns_waits(input, &pods) {
        return Vec::new();
    }
    finding(input, &pods).into_iter().collect()
}

/// The scheduler says that nodes are not ready.
fn not_ready(event: &&Event) -> bool {
    event.reason == "FailedScheduling"
        && scheduler::read(&event.message).reasons.iter().any(|it| it.taint() == Some("node.kubernetes.io/not-ready"))
}

fn finding(input: &Input<'_>, pods: &[&Pod]) -> Option<Candidate> {
    let (first, rest) = pods.split_first()?;
    let name = first.id.name.as_str();
    let mut evidence = Proof::new(pod_line(first), say!(note_waiting_start));
    for pod in rest {
        evidence = evidence.and(pod_line(pod), Wording::Empty);
    }
    let event = pods.iter().flat_map(|pod| input.events_of(pod)).find(not_ready);
    if let Some(event) = event {
        evidence = evidence.and(event.span, say!(note_scheduler_finds));
    }
    Some(
        Candidate::critical(say!(title))
            .confidence(if event.is_some() { Confidence::Likely } else { Confidence::Possible })
            .about(&first.id)
            .also(rest.iter().map(|pod| pod.id.clone()).collect())
            .why(say!(why))
            .fix(say!(fix))
            .run(
                command!(
                    "kubectl get nodes -o custom-columns='NAME:.metadata.name,READY:.status.conditions[?(@.type==\"Ready\")].message'"
                )
                .suggest(say!(shows_cni_plugin)),
            )
            .run(command!("kubectl describe pod{of} {name}", of = namespace_flag(&first.id), name).suggest(say!(shows_why_pod)))
            .run(command!("ls /etc/cni/net.d").suggest_on(input.nodes.keys().next().map_or(NODE, String::as_str), say!(shows_empty_no)))
            .proof(evidence),
    )
}
