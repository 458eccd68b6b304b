//! The API server refused a request of kubectl (403), so whether the objects exist is unknown.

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

fn check(cluster: &Cluster) -> Vec<Finding> {
    let refused = cluster.messages.iter().filter(|it| it.class == MessageClass::Forbidden);
    let rights = by_right(refused.filter_map(|it| Some((Right::refused(&it.text)?, it))));
    let proof = |error: &KubectlMessage| Proof::new(error.span, phrase!("the API server's response", "API 服务器的应答"));
    rights.iter().filter_map(|(right, error)| Some(finding(right, proof(error.first()?)))).collect()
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
    Finding::info(phrase!(
        "{user} is forbidden to {verb} {full}",
        "{user} 无权 {verb} {full}",
        user = user,
        verb = verb,
        full = right.resource()
    ))
    .why(why)
    .fix(if right.is_master_key() { no_master_key() } else { fix })
    .steps(next)
    .proof(evidence)
}
