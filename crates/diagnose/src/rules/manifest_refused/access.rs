//! Fields of a role binding's subjects that depend on the kind of the subject.

use porthole_model::spec::Node;

use super::fault::{Fault, given, lacks, shown};
use super::scope::Scope;
use crate::prelude::*;
use crate::texts::rules_manifest_refused_access as texts;

const RBAC_GROUP: &str = "rbac.authorization.k8s.io";

pub(super) fn faults(spec: &Spec) -> Vec<Fault> {
    let subjects = Scope::Of("RoleBinding ClusterRoleBinding").select(spec, "subjects.*");
    subjects.into_iter().filter_map(|it| wrong_group(spec, it).or_else(|| no_namespace(spec, it))).collect()
}

fn wrong_group(spec: &Spec, subject: &Node) -> Option<Fault> {
    let (kind, group) = (subject.get("kind")?, given(subject, "apiGroup")?);
    let written = group.literal()?;
    let is_wrong = match kind.text()? {
        "ServiceAccount" => true,
        "User" | "Group" => written != RBAC_GROUP,
        _ => false,
    };
    is_wrong.then(|| {
        Fault::new(group, say!(subject_cannot_apigroup, kind = shown(kind), group = shown(group)), say!(why), say!(fix))
            .against(Some(kind))
            .with_edit(Edit::remove(spec, group).filter(|_| subject.children().first().is_some_and(|it| it.key != "apiGroup")))
    })
}

/// In a `RoleBinding` the namespace defaults to that of the binding.
fn no_namespace(spec: &Spec, subject: &Node) -> Option<Fault> {
    (spec.id.kind == Kind::ClusterRoleBinding && subject.text_at("kind") == Some("ServiceAccount") && lacks(subject, "namespace"))
        .then(|| Fault::missing(subject, "ServiceAccount", "namespace"))
}
