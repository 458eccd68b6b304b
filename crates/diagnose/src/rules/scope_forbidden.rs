//! The API server refused a request of kubectl (403), so whether the objects exist is unknown.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::strings::MASK;
use porthole_model::cluster::{KubectlMessage, MessageClass};

use crate::families::rbac_grant::{Right, UserKind, by_right, no_master_key};
use crate::prelude::*;
use crate::texts::rules_scope_forbidden as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "any kubectl command",
    depth: Depth::Cause,
    site: &[Site::Kubectl, Site::ApiServer],
    check,
    ..Rule::DEFAULT
};

/// If a user was refused more lists than this, they are reported together.
const MAX_SEPARATE_LISTS: usize = 2;
const MAX_NAMED_KINDS: usize = 3;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let refused = input.answers().filter(|it| it.class == MessageClass::Forbidden);
    let rights = by_right(refused.filter_map(|it| Some((Right::refused(&it.text).filter(|right| !right.resource().is_empty())?, it))));
    let proof = |error: &KubectlMessage| Proof::new(error.span, say!(note));
    let mut by_user: BTreeMap<&str, Vec<(Right<'_>, &KubectlMessage)>> = BTreeMap::new();
    for (right, error) in rights.iter().filter_map(|(right, errors)| Some((*right, *errors.first()?))) {
        by_user.entry(right.user).or_default().push((right, error));
    }
    let mut findings = Vec::new();
    for mut refused in by_user.into_values() {
        let is_list =
            |(right, _): &(Right<'_>, _)| right.verb == "list" && matches!(right.user_kind(), UserKind::User | UserKind::Account(..));
        if refused.iter().filter(|it| is_list(it)).count() > MAX_SEPARATE_LISTS {
            let lists: Vec<_> = refused.extract_if(.., |it| is_list(it)).collect();
            findings.extend(lists.first().map(|(first, error)| limited_account(input, first.user, &lists, proof(error))));
        }
        findings.extend(refused.iter().map(|(right, error)| finding(right, proof(error))));
    }
    findings
}

/// One finding for all lists that an account with few permissions was refused.
fn limited_account(cluster: &Cluster, user: &str, refused: &[(Right<'_>, &KubectlMessage)], evidence: Proof<Wording>) -> Candidate {
    let listed: BTreeSet<&Kind> = cluster.scope.listings.iter().map(|it| &it.kind).collect();
    let mut seen = BTreeSet::new();
    let kinds = refused.iter().map(|(right, _)| Kind::parse(&right.resource())).filter(|kind| seen.insert(kind.clone()));
    let hidden: Vec<String> = kinds.filter(|kind| !listed.contains(kind)).map(|kind| kind.plural().to_owned()).collect();
    let named = hidden.get(..MAX_NAMED_KINDS).unwrap_or(&hidden).join(", ");
    let title = match hidden.len().saturating_sub(MAX_NAMED_KINDS) {
        _ if hidden.is_empty() => {
            say!(title_forbidden_list_other, user)
        }
        0 => say!(title_forbidden_list_named, user, named),
        more => say!(forbidden_list_other, user, named, more),
    };
    Candidate::info(title)
        .why(say!(why_not_cluster))
        .fix(say!(fix_ask_administrator_commands))
        .run(command!("kubectl auth can-i --list").suggest(say!(shows_user_permissions)))
        .proof(evidence)
}

fn finding(right: &Right<'_>, evidence: Proof<Wording>) -> Candidate {
    let Right { user, verb, namespace, .. } = *right;
    let place = namespace.map_or_default(|it| command!(" -n {it}", it));
    let mut next = vec![command!("kubectl auth can-i --list{place}", place).suggest(say!(shows_user_permissions))];
    next.extend(right.command().map(|grant| grant.suggest(say!(shows_grants_only))));
    let (why, fix) = match right.user_kind() {
        UserKind::Nobody => (say!(why_request_unauthenticated), say!(fix_log_use)),
        UserKind::Component => (say!(why_identity_cluster, user), say!(fix_use_your)),
        UserKind::User | UserKind::Account(..) => (say!(why_no_role), say!(fix_ask_administrator_command)),
    };
    let user = if user.contains(MASK) { say!(user) } else { Wording::value(user) };
    Candidate::info(say!(title_forbidden, user, verb, full = right.resource()))
        .why(why)
        .fix(if right.is_master_key() { no_master_key() } else { fix })
        .grants_to(if let UserKind::Account(_, account) = right.user_kind() { Some(account) } else { None })
        .steps(next)
        .proof(evidence)
}
