//! The API server refused a request of kubectl (403), so whether the objects exist is unknown.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::strings::MASK;
use crate::diagnose::families::rbac_grant::{Right, UserKind, by_right, no_master_key};
use crate::diagnose::rule::prelude::*;
use crate::model::cluster::{KubectlMessage, MessageClass};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("The user lacks permission for a request (403).", "当前用户没有该请求所需的权限（403）。"),
    needs: "any kubectl command",
    check,
    ..Rule::DEFAULT
};

/// If a user was refused more lists than this, they are reported together.
const MAX_SEPARATE_LISTS: usize = 2;
const MAX_NAMED_KINDS: usize = 3;

fn check(cluster: &Cluster) -> Vec<Finding> {
    let refused = cluster.messages.iter().filter(|it| it.class == MessageClass::Forbidden);
    let rights = by_right(refused.filter_map(|it| Some((Right::refused(&it.text).filter(|right| !right.resource().is_empty())?, it))));
    let proof = |error: &KubectlMessage| Proof::new(error.span, phrase!("the API server's response", "API 服务器的应答"));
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
            findings.extend(lists.first().map(|(first, error)| limited_account(cluster, first.user, &lists, proof(error))));
        }
        findings.extend(refused.iter().map(|(right, error)| finding(right, proof(error))));
    }
    findings
}

/// One finding for all lists that an account with few permissions was refused.
fn limited_account(cluster: &Cluster, user: &str, refused: &[(Right<'_>, &KubectlMessage)], evidence: Proof) -> Finding {
    let listed: BTreeSet<&Kind> = cluster.scope.listings.iter().map(|it| &it.kind).collect();
    let mut seen = BTreeSet::new();
    let kinds = refused.iter().map(|(right, _)| Kind::parse(&right.resource())).filter(|kind| seen.insert(kind.clone()));
    let hidden: Vec<String> = kinds.filter(|kind| !listed.contains(kind)).map(|kind| kind.plural().to_owned()).collect();
    let named = hidden.get(..MAX_NAMED_KINDS).unwrap_or(&hidden).join(", ");
    let title = match hidden.len().saturating_sub(MAX_NAMED_KINDS) {
        _ if hidden.is_empty() => {
            phrase!("{user} is forbidden to list other namespaces", "{user} 无权列出其他命名空间中的对象", user = user)
        }
        0 => phrase!("{user} is forbidden to list {named}", "{user} 无权列出 {named}", user = user, named = named),
        more => phrase!(
            "{user} is forbidden to list {named} and {more} other ‹kind|kinds›",
            "{user} 无权列出 {named} 及另外 {more} 种资源",
            user = user,
            named = named,
            more = more
        ),
    };
    Finding::info(title)
        .why(phrase!(
            "This is not a cluster fault. The objects that this user cannot list were not checked: they may still exist, and may contain \
            a fault.",
            "这不是集群故障。该用户无法列出的对象未经检查：它们仍可能存在，故障也可能就在其中。",
        ))
        .fix(phrase!("Ask an administrator to run the commands that were refused.", "请管理员代为执行被拒绝的命令。"))
        .run(command!("kubectl auth can-i --list").step(phrase!("this user's permissions", "当前用户可以做什么")))
        .proof(evidence)
}

fn finding(right: &Right<'_>, evidence: Proof) -> Finding {
    let Right { user, verb, namespace, .. } = *right;
    let place = namespace.map(|it| command!(" -n {it}", it)).unwrap_or_default();
    let mut next = vec![command!("kubectl auth can-i --list{place}", place).step(phrase!("this user's permissions", "当前用户可以做什么"))];
    next.extend(right.command().map(|grant| {
        grant.step(phrase!(
            "grants only this permission; run it as an administrator if the user should have it",
            "如确应允许，只授予这一项权限；由管理员执行"
        ))
    }));
    let (why, fix) = match right.user_kind() {
        UserKind::Nobody => (
            phrase!(
                "The request was unauthenticated: either the kubeconfig has no credentials, or a load balancer that terminates TLS \
                drops the client certificate. The objects may still exist.",
                "请求未经认证：kubeconfig 中没有凭据，或终止 TLS 的负载均衡器丢掉了客户端证书。所请求的对象仍可能存在。",
            ),
            phrase!(
                "Log in, or use a kubeconfig with credentials. Do not grant permissions to `system:anonymous`: anyone who can reach \
                the API server would get them.",
                "先登录，或使用带有凭据的 kubeconfig。不要给 `system:anonymous` 授权：任何能访问 API 服务器的人都会得到\
                该权限。",
            ),
        ),
        UserKind::Component => (
            phrase!(
                "{user} is the identity of a cluster component and has only the permissions that component needs. The objects may \
                still exist.",
                "{user} 是集群组件的身份，只拥有该组件所需的权限。所请求的对象仍可能存在。",
                user = user,
            ),
            phrase!(
                "Use your own or an administrator's kubeconfig instead of the component's. Do not give the component extra \
                permissions.",
                "使用自己的或管理员的 kubeconfig，而不是该组件的 kubeconfig。不要给该组件额外的权限。",
            ),
        ),
        UserKind::User | UserKind::Account(..) => (
            phrase!(
                "No Role or ClusterRole bound to this user allows the request. This is not a cluster fault, and the objects may \
                still exist.",
                "绑定到该用户的 Role 和 ClusterRole 都不允许此请求。这不是集群故障，所请求的对象仍可能存在。",
            ),
            phrase!("Ask an administrator to run the command or grant the permission.", "请管理员代为执行，或申请相应权限。"),
        ),
    };
    let user = if user.contains(MASK) { phrase!("The user", "该用户") } else { Phrase::untranslated(user) };
    Finding::info(phrase!(
        "{user} is forbidden to {verb} {full}",
        "{user} 无权 {verb} {full}",
        user = user,
        verb = verb,
        full = right.resource()
    ))
    .why(why)
    .fix(if right.is_master_key() { no_master_key() } else { fix })
    .grants_to(if let UserKind::Account(_, account) = right.user_kind() { Some(account) } else { None })
    .steps(next)
    .proof(evidence)
}
