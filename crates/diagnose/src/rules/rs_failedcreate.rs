//! The API server refuses the pods of a controller, and neither a quota nor a limit range is the reason.

use crate::families::refused_pods::{Refused, refused, workload};
use crate::families::termination::shorten_message;
use crate::prelude::*;
use crate::texts::rules_rs_failedcreate as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get events, kubectl describe rs …",
    depth: Depth::Failure,
    site: &[Site::Controllers, Site::ApiServer],
    check,
    ..Rule::DEFAULT
};

/// Refusals in the words of the API server and of `OpenShift`.
const WORDS: [&str; 5] =
    ["violates PodSecurity", "serviceaccount \"", "denied the request", "security context constraint", "no PriorityClass with name"];

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let refusals = refused(input, &WORDS);
    let mut found: Vec<Candidate> = refusals.iter().filter(|it| it.workload.kind != Kind::CronJob).map(finding).collect();
    // One finding for a Deployment and its ReplicaSet; an event says more than their conditions.
    let mut named: Vec<ObjectRef> = refused(input, &[""]).into_iter().map(|it| it.workload).collect();
    for it in input.others.values() {
        let workload = workload(input, &it.id);
        if !named.contains(&workload)
            && let Some(stated) = stated(it)
        {
            found.push(stated);
            named.push(workload);
        }
    }
    found
}

/// The condition reports that pods are refused, but the text lacks the event of the `ReplicaSet` that has the reason.
fn stated(it: &Other) -> Option<Candidate> {
    let stated = it.condition("ReplicaFailure").filter(|it| it.status == "True" && it.message.is_empty())?;
    let name = it.id.name.as_str();
    Some(
        Candidate::critical(say!(title_cannot_create, name))
            .about(&it.id)
            .why(say!(why_api_server_pods))
            .fix(say!(fix_fix_error))
            .run(events(&it.id))
            .proof(Proof::new(stated.span, say!(note_condition))),
    )
}

/// The events of the `ReplicaSet`, not of its Deployment, have the reason.
fn events(of: &ObjectRef) -> Suggestion {
    command!("kubectl get events{of} --field-selector reason=FailedCreate", of = namespace_flag(of)).suggest(say!(shows))
}

fn finding(refused: &Refused<'_>) -> Candidate {
    let message = refused.event.message.as_str();
    let name = refused.workload.name.as_str();
    Candidate::critical(say!(title_cannot_create_api, name))
        .about(&refused.workload)
        .why(say!(why_api_server_each, said = shorten_message(message)))
        .fix(say!(fix_change_pod))
        .run(events(&refused.workload))
        .proof(Proof::new(refused.event.span, Wording::Empty))
}
