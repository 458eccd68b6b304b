//! The API server allows every authenticated request.

use crate::diagnose::families::flags_step::describe;
use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::query::pods::{command_line, pods_of};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("The API server runs without authorisation.", "API 服务器没有启用鉴权。"),
    needs: "kubectl describe pod kube-apiserver-…",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut res = Vec::new();
    for pod in pods_of(cluster, Role::ApiServer) {
        let mode = pod.flag("authorization-mode");
        // Source: kubernetes/kubernetes, pkg/kubeapiserver/options/authorization.go: AlwaysAllow unless --authorization-config is given.
        let span = match &mode {
            Some(mode) if mode.value.split(',').any(|it| it == "AlwaysAllow") => mode.span,
            None if pod.flag("authorization-config").is_none() && pod.flag("etcd-servers").is_some() => match command_line(pod) {
                Some(span) => span,
                None => continue,
            },
            _ => continue,
        };
        let found = Finding::warning(phrase!(
            "The API server allows every authenticated request (AlwaysAllow)",
            "API 服务器允许所有已认证的请求（AlwaysAllow）"
        ))
        .about(&pod.id)
        .why(phrase!(
            "If `--authorization-mode` is unset or includes AlwaysAllow, RBAC has no effect: any ServiceAccount token can read \
            all Secrets and run any workload.",
            "没有 `--authorization-mode`，或其中包含 AlwaysAllow 时，RBAC 不起作用：任何 ServiceAccount 令牌都能读取所有 Secret、运行任\
             意工作负载。",
        ))
        .fix(phrase!(
            "Grant your controllers the permissions they need, then set `--authorization-mode=Node,RBAC`.",
            "先授予各控制器所需的权限，再设置 `--authorization-mode=Node,RBAC`。"
        ))
        .run(describe(pod))
        .proof(Proof::new(span, phrase!("the authorisation mode is AlwaysAllow or unset", "鉴权模式为 AlwaysAllow 或未设置")));
        res.push(found);
    }
    res
}
