//! Pods of several workloads on one node restarted together: the node or its runtime was restarted.

use porthole_base::time::age;
use porthole_model::query::pods::pod_line;

use crate::families::reboot::{Reboot, WINDOW_SECS, reboot};
use crate::prelude::*;
use crate::texts::rules_restarts_synchronised as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -A -o wide",
    depth: Depth::State,
    check: |input| input.on_node.keys().filter_map(|node| finding(input, node)).collect(),
    ..Rule::DEFAULT
};

/// The kubelet starts, and reports the reboot, some time before or after its pods.
const REBOOT_SECS: i64 = 600;

fn finding(input: &Input<'_>, node: &str) -> Option<Candidate> {
    let Reboot { ago_secs: latest, pods: together, workloads } = reboot(input, node)?;
    let (first, rest) = together.split_first()?;
    // If the restarts are the newest times in the text, it does not show how long ago they were.
    let when = if latest < WINDOW_SECS && first.printed_age_secs().is_none() { Wording::default() } else { say!(ago, time = age(latest)) };
    // The kubelet reports it when the boot id of its host has changed.
    let rebooted = input.events_about(&ObjectRef::node(node)).find(|it| it.reason == "Rebooted");
    let near = rebooted.filter(|it| it.age_secs.is_none_or(|age| (age - latest).abs() <= REBOOT_SECS));
    let first_line = Proof::new(pod_line(first), say!(note_restarted_time));
    let mut evidence = rest.iter().fold(first_line, |proof, pod| proof.and(pod_line(pod), Wording::Empty));
    if let Some(event) = near {
        evidence = evidence.and(event.span, say!(note_node_reports));
    }
    Some(
        Candidate::info(if near.is_some() {
            say!(title_rebooted_pods, node, when, n = together.len())
        } else {
            say!(title_probably_rebooted, node, when, n = together.len())
        })
        .confidence(if near.is_some() { Confidence::Certain } else { Confidence::Likely })
        .about(&ObjectRef::node(node))
        .also(together.iter().map(|pod| pod.id.clone()).collect())
        .why(say!(why, n = together.len(), workloads))
        .fix(say!(fix))
        .run(command!("kubectl get events -A --field-selector reason=Rebooted").suggest(say!(shows_reboot_event)))
        .run(command!("uptime -s; journalctl --list-boots --no-pager | tail -3").suggest_on(node, say!(shows_when_node)))
        .proof(evidence),
    )
}
