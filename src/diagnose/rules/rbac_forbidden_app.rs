//! The log of a program says that its service account lacks a right; the line holds all that a Role for it needs.

use crate::diagnose::families::log_findings::{current_facts, log_note, log_object};
use crate::diagnose::families::rbac_grant::{Right, UserKind, by_right, no_master_key};
use crate::diagnose::families::termination::share_object;
use crate::diagnose::rule::prelude::*;
use crate::model::log_fact::LogFact;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A service account lacks a permission that its application needs.", "ServiceAccount 缺少程序所需的权限。"),
    needs: "kubectl logs …",
    check,
    explains: &[
        Link { effect: "crashloop", because: LACKS },
        Link { effect: "running-not-ready", because: LACKS },
        Link { effect: "readiness-failing", because: LACKS },
        Link { effect: "deploy-rollout-stuck", because: crate::diagnose::families::causal_links::rollout },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let refusals: Vec<(String, &LogFact)> =
        current_facts(cluster, "rbac-forbidden-app").into_iter().map(|fact| (fact.message.replace('\\', ""), fact)).collect();
    let rights = by_right(refusals.iter().filter_map(|(message, fact)| Some((Right::refused(message)?, *fact))));
    rights.iter().filter_map(|(right, facts)| finding(cluster, right, facts)).collect()
}

const LACKS: Because = |_, cause, effect| {
    share_object(cause, effect).then(|| phrase!("the application's log shows a missing permission", "日志显示该程序缺少权限"))
};

fn finding(cluster: &Cluster, right: &Right<'_>, facts: &[&LogFact]) -> Option<Finding> {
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
        Some(within) => phrase!("in namespace {within}", "命名空间 {within} 中", within = within),
        None => phrase!("cluster-wide", "整个集群范围内"),
    };
    let title = phrase!(
        "Service account {account} is forbidden to {verb} {resource} {place}",
        "ServiceAccount {account} 无权 {verb} {resource}（{place}）",
        account = account,
        verb = verb,
        resource = resource,
        place = place
    );
    Some(
        Finding::warning(title)
            .about(&subject)
            .also(also)
            .why(phrase!(
                "No Role bound to the application's service account, {namespace}:{account}, allows this request. Common causes: the \
                chart was installed without its RBAC objects, `serviceAccountName` is unset so the pod uses `default`, or a new \
                version needs more permissions.",
                "程序使用的 ServiceAccount 是 {namespace}:{account}，绑定到它的 Role 都不允许此操作。常见原因：安装 \
                chart 时关闭了 RBAC、没有设置 `serviceAccountName` 而使用了 `default`，或新版本需要更多权限。",
                namespace = namespace,
                account = account,
            ))
            .fix(match right.command() {
                Some(grant) => phrase!(
                    "Restore the Role that ships with the chart or manifest. If there is none and the application should have this \
                    permission, run `{grant}`.",
                    "恢复 chart 或清单自带的 Role。如果没有，而程序确实需要该权限：`{grant}`。",
                    grant = grant
                ),
                None => no_master_key(),
            })
            .grants_to(Some(account).filter(|_| !right.is_master_key()))
            .run(
                command!("kubectl auth can-i {verb} {plural}{sub}{scope} --as={user}", verb, plural, sub, scope, user = right.user)
                    .step(phrase!("whether the request is allowed now", "现在是否已有权限")),
            )
            .run(
                command!(
                    "kubectl auth can-i --list{of} --as={user}",
                    of = within.map(|_| scope.clone()).unwrap_or_default(),
                    user = right.user
                )
                .step(phrase!("all permissions of the service account", "它的全部权限")),
            )
            .proof(evidence),
    )
}
