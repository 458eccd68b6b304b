//! A pod cannot be scheduled because its claim has no volume, or does not exist.

use porthole_catalogue::mention::mention;
use porthole_model::query::storage::{claims_of, pending_claims};

use crate::families::pending::{Stuck, Verdict, Words, with_verdict};
use crate::prelude::*;
use crate::texts::rules_pvc_unbound as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl get pvc",
    depth: Depth::Cause,
    phases: &[Phase::Schedule],
    tags: &[Tag::WaitsForClaim],
    is_symptom: true,
    site: &[Site::Scheduler, Site::Storage],
    check: |input| with_verdict(input, &input.waiting, Verdict::Claim).map(|it| finding(input, it)).collect(),
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, stuck: &Stuck<'_>) -> Candidate {
    let pod = stuck.pod;
    let claims = claims_of(cluster, pod);
    let quoted = mention(stuck.refusal.words, "persistentvolumeclaim");
    // The claim in question: the one that the message names, else one that the text shows waiting, else the first.
    let shown =
        pending_claims(cluster).into_iter().map(|it| it.id).find(|id| id.namespace == pod.id.namespace && claims.contains(&id.name));
    let claim = quoted.map(|it| it.name.to_owned()).or_else(|| shown.map(|id| id.name)).or_else(|| claims.first().cloned());
    let absent = quoted.is_some_and(|it| it.is_missing);
    let name = claim.as_ref().map_or_else(Command::default, |name| command!("{name}", name));
    let scope = namespace_flag(&pod.id);
    let tail = match (&claim, absent) {
        (Some(claim), true) => say!(title, claim),
        (Some(claim), false) => say!(claim_pvc_unbound_claim, claim),
        (None, _) => say!(claim_pvc_unbound),
    };
    let words = Words {
        tail,
        why: say!(why),
        fix: if absent { say!(fix_create_claim) } else { say!(fix_check_claim) },
        next: vec![if absent {
            command!("kubectl get pvc -A").suggest(say!(shows_similar))
        } else {
            command!("kubectl describe pvc{scope} {name}", scope, name).suggest(say!(shows))
        }],
    };
    let mut finding = crate::families::pending::finding(cluster, stuck, words);
    if let Some(name) = claim {
        let pod = std::mem::replace(
            &mut finding.subject,
            ObjectRef { kind: Kind::PersistentVolumeClaim, namespace: pod.id.namespace.clone(), name },
        );
        finding.also.insert(0, pod);
    }
    finding
}
