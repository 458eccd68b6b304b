//! The limit for mutating requests in flight is higher than the limit for read-only ones, and the two limits are enforced separately.

use porthole_model::component::Role;
use porthole_model::query::pods::pods_of;

use crate::families::flags_step::describe;
use crate::prelude::*;
use crate::texts::rules_apiserver_inflight_limits as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod kube-apiserver-…",
    depth: Depth::Cause,
    site: &[Site::ApiServer],
    tags: &[Tag::BlocksApi],
    check,
    ..Rule::DEFAULT
};

/// Default of --max-requests-inflight. Source: `kube-apiserver --help`, 1.36; unchanged since 1.4.
const READING: u64 = 400;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut res = Vec::new();
    // By default the two are summed to one limit, and which is greater does not matter. Source: `kube-apiserver --help`.
    let apart = |pod: &&Pod| pod.flag("enable-priority-and-fairness").is_some_and(|it| it.value == "false");
    for pod in pods_of(input, Role::ApiServer).filter(apart) {
        let Some(mutating) = pod.flag("max-mutating-requests-inflight") else { continue };
        let reading = pod.flag("max-requests-inflight");
        let Ok(writes) = mutating.value.parse::<u64>() else { continue };
        let reads = reading.as_ref().and_then(|it| it.value.parse::<u64>().ok()).unwrap_or(READING);
        if writes <= reads {
            continue;
        }
        let mut it = Candidate::info(say!(title, writes, reads))
            .about(&pod.id)
            .why(say!(why))
            .fix(say!(fix))
            .run(describe(pod))
            .proof(Proof::new(mutating.span, say!(note_write_limit)));
        if let Some(reading) = reading {
            it.evidence = it.evidence.and(reading.span, say!(note_read_limit));
        }
        res.push(it);
    }
    res
}
