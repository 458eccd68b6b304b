//! The log of a program says that its service account lacks a right; the line holds all that a Role for it needs.

use porthole_model::log_fact::LogFact;

use crate::families::log_findings::{log_note, log_object};
use crate::families::rbac_grant::{Right, UserKind, by_right, no_master_key};
use crate::prelude::*;
use crate::texts::rules_rbac_forbidden_app as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs …",
    depth: Depth::Cause,
    site: &[Site::Pod, Site::ApiServer],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let refusals: Vec<(String, &LogFact)> =
        input.logs_meaning("rbac-forbidden-app").map(|fact| (fact.message.replace('\\', ""), fact)).collect();
    let rights = by_right(refusals.iter().filter_map(|(message, fact)| Some((Right::refused(message)?, *fact))));
    rights.iter().filter_map(|(right, facts)| finding(input, right, facts)).collect()
}

fn finding(cluster: &Cluster, right: &Right<'_>, facts: &[&LogFact]) -> Option<Candidate> {
    let UserKind::Account(namespace, account) = right.user_kind() else { return None };
    let (first, rest) = facts.split_first()?;
    let mut evidence = Proof::new(first.last_span, log_note(first));
    for fact in rest.iter().take(3) {
        evidence = evidence.and(fact.last_span, log_note(fact));
    }
    let subject = log_object(cluster, first);
    let mut also: Vec<ObjectRef> = rest.iter().map(|fact| log_object(cluster, fact)).filter(|id| *id != subject).collect();
    also.dedup();
    let (verb, resource, within) = (right.verb, right.resource(), right.namespace);
    // kubectl takes `pods/log` for the pod `log`. Source: kubernetes/kubectl pkg/cmd/auth/cani.go.
    let (plural, sub) = resource.split_once('/').unwrap_or((&resource, ""));
    let sub = if sub.is_empty() { Command::default() } else { command!(" --subresource={sub}", sub) };
    let scope = within.map_or_else(|| command!(" -A"), |within| command!(" -n {within}", within));
    let place = match within {
        Some(within) => say!(namespace, namespace = within),
        None => say!(cluster_wide),
    };
    let title = say!(title, account, verb, resource, place);
    Some(
        Candidate::warning(title)
            .about(&subject)
            .also(also)
            .why(say!(why, namespace, account))
            .fix(match right.command() {
                Some(grant) => say!(fix, grant),
                None => no_master_key(),
            })
            .grants_to((!right.is_master_key()).then_some(account))
            .run(
                command!("kubectl auth can-i {verb} {plural}{sub}{scope} --as={user}", verb, plural, sub, scope, user = right.user)
                    .suggest(say!(shows_request_allowed)),
            )
            .run(
                command!("kubectl auth can-i --list{of} --as={user}", of = within.map_or_default(|_| scope.clone()), user = right.user)
                    .suggest(say!(shows_all_permissions)),
            )
            .proof(evidence),
    )
}
