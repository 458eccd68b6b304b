//! Several workloads restarted within seconds and have not become ready since: they share a cause.

use std::collections::BTreeSet;

use porthole_base::time::age;
use porthole_model::identity::WorkloadId;
use porthole_model::query::pods::pod_line;

use crate::prelude::*;
use crate::texts::rules_workloads_restart_together as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods",
    depth: Depth::State,
    explains: &[Consequence::new(EFFECT, |_, cause, effect| cause.is_about(&effect.subject).then(|| say!(because)))],
    for_effects: Some(|input, others| finding(input, others).into_iter().collect()),
    ..Rule::DEFAULT
};

const EFFECT: &str = "running-not-ready";
const MIN_WORKLOADS: usize = 3;
/// The probes of several pods fail within one period of each other.
const WINDOW_SECS: i64 = 10;
/// kubectl prints longer times only in minutes.
const MAX_EXACT_SECS: i64 = 600;

fn finding(input: &Input<'_>, others: &[Candidate]) -> Option<Candidate> {
    let alarms = || others.iter().filter(|other| other.is_alarm());
    // Any other fault may be the cause, and is the better answer.
    if alarms().any(|alarm| alarm.id != EFFECT) {
        return None;
    }
    let ago = |pod: &Pod| pod.restarts.as_ref()?.value.last_ago_secs.filter(|secs| *secs < MAX_EXACT_SECS);
    let unready = alarms().flat_map(Candidate::objects).filter_map(|id| input.pods.get(id));
    let mut restarts: Vec<(i64, &Pod)> = unready.filter_map(|pod| Some((ago(pod)?, pod))).collect();
    restarts.order_by_key(|(secs, pod)| (*secs, &pod.id));
    let (middle, _) = *restarts.get(restarts.len() / 2)?;
    restarts.retain(|(secs, _)| (secs - middle).abs() <= WINDOW_SECS);
    let n = restarts.iter().map(|(_, pod)| WorkloadId::around(pod)).collect::<BTreeSet<_>>().len();
    let ((_, first), rest) = restarts.split_first().filter(|_| n >= MIN_WORKLOADS)?;
    let mut evidence = Proof::new(pod_line(first), say!(note_restart));
    for (_, pod) in rest {
        evidence.add(pod_line(pod), Wording::Empty);
    }
    let (name, of) = (&first.id.name, namespace_flag(&first.id));
    Some(
        Candidate::warning(say!(title, n))
            .likely()
            .also(restarts.iter().map(|(_, pod)| pod.id.clone()).collect())
            .why(say!(why, time = age(middle)))
            .fix(say!(fix))
            .run(command!("kubectl logs{of} {name} --previous --tail=50", of, name).suggest(say!(shows_log)))
            .run(command!("kubectl get pods{of} -o wide", of).suggest(say!(shows_nodes)))
            .proof(evidence),
    )
}
