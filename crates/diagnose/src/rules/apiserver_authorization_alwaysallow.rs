//! The API server allows every authenticated request.

use porthole_model::component::Role;
use porthole_model::query::pods::{command_line, pods_of};

use crate::families::flags_step::describe;
use crate::prelude::*;
use crate::texts::rules_apiserver_authorization_alwaysallow as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod kube-apiserver-…",
    depth: Depth::Cause,
    site: &[Site::ApiServer],
    tags: &[Tag::BlocksApi],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut res = Vec::new();
    for pod in pods_of(input, Role::ApiServer) {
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
        let found = Candidate::warning(say!(title))
            .about(&pod.id)
            .why(say!(why))
            .fix(say!(fix))
            .run(describe(pod))
            .proof(Proof::new(span, say!(note)));
        res.push(found);
    }
    res
}
