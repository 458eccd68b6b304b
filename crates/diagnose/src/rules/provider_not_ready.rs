//! A data store or an agent is too young for a finding of its own, but pods that usually need it are reported.

use std::collections::{BTreeMap, BTreeSet};

use porthole_model::identity::WorkloadId;
use porthole_model::query::pods::{pod_line, pod_status};

use crate::prelude::*;
use crate::texts::rules_provider_not_ready as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -A",
    depth: Depth::State,
    site: &[Site::Pod],
    for_effects: Some(check),
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>, others: &[Candidate]) -> Vec<Candidate> {
    let alarms = || others.iter().filter(|other| other.is_alarm());
    let mut needed: BTreeMap<WorkloadId<'_>, BTreeMap<&ObjectRef, &Pod>> = BTreeMap::new();
    let reported: BTreeSet<&ObjectRef> = alarms().flat_map(Candidate::objects).collect();
    for (_, pods) in alarms().filter_map(|alarm| input.usual_providers.of(input, alarm)) {
        if let Some(pod) = pods.first().filter(|_| pods.iter().all(|pod| !reported.contains(&pod.id))) {
            needed.entry(WorkloadId::of(&pod.id)).or_default().insert(&pod.id, pod);
        }
    }
    needed.into_values().filter_map(|pods| finding(&pods.into_values().collect::<Vec<_>>())).collect()
}

fn finding(pods: &[&Pod]) -> Option<Candidate> {
    let (first, rest) = pods.split_first()?;
    let name = first.id.name.as_str();
    let title = if first.state() == PodState::Running { say!(title, name) } else { say!(title_status, name, status = pod_status(first)) };
    Some(
        Candidate::warning(title)
            .about(&first.id)
            .also(rest.iter().map(|pod| pod.id.clone()).collect())
            .why(say!(why))
            .fix(say!(fix))
            .run(Command::describe("pod", &first.id).suggest(say!(shows)))
            .proof(Proof::new(pod_line(first), Wording::Empty)),
    )
}
