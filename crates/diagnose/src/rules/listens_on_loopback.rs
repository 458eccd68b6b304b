//! A program listens on loopback only, so probes and callers cannot reach it.

use porthole_model::graph::Listener;

use crate::families::wiring::{SAME_WORKLOAD, described};
use crate::prelude::*;
use crate::texts::rules_listens_on_loopback as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs …; kubectl describe pod …",
    depth: Depth::Cause,
    site: &[Site::Pod],
    tags: &[Tag::Outage],
    check: |input| input.graph.workloads().filter_map(|workload| finding(input, workload)).collect(),
    explains: &[Consequence::new("probe-misconfigured", SAME_WORKLOAD)],
    ..Rule::DEFAULT
};

fn finding(input: &Input<'_>, workload: &Spec) -> Option<Candidate> {
    let (pod, listener, event) = input.graph.pods_of(input, workload).filter(|pod| pod.is_ready() == Some(false)).find_map(|pod| {
        let all = input.graph.listeners(&pod.id);
        let is_loopback = |it: &Listener| it.ip.is_some_and(|ip| ip.is_loopback());
        let mut closed = all.iter().filter(|it| all.iter().all(|other| other.port != it.port || is_loopback(other)));
        closed.find_map(|listener| {
            let refusal = format!(":{}: connect: connection refused", listener.port);
            Some((pod, listener, input.events_of(pod).find(|it| it.reason == "Unhealthy" && it.message.contains(&refusal))?))
        })
    })?;
    let ip = listener.ip?.to_string();
    let variables = workload.containers().into_iter().flat_map(|it| it.select("env.*"));
    // A variable may as well hold the address of a sidecar that the program calls.
    let is_own = |name: &str| matches!(name, "HOST" | "ADDRESS") || ["LISTEN", "BIND", "SERVER"].iter().any(|word| name.contains(word));
    let setting =
        variables.filter(|it| it.text_at("name").is_some_and(is_own)).filter_map(|it| it.get("value")).find(|it| it.text() == Some(&ip));
    let proof = Proof::new(listener.span, say!(note_address)).and(event.span, say!(note_probe));
    Some(
        Candidate::warning(say!(title, workload = described(&workload.id), ip, port = listener.port))
            .about(&workload.id)
            .also(Some(pod.id.clone()).filter(|id| *id != workload.id).into_iter().collect())
            .why(say!(why))
            .fix(say!(fix))
            .run(command!("kubectl logs{of} {name} --tail=50", of = namespace_flag(&pod.id), name = pod.id.name).suggest(say!(shows)))
            .proof(proof.with_edit(setting.and_then(|it| Edit::set(workload, it, "0.0.0.0")))),
    )
}
