//! The API server does not serve the `apiVersion` and `kind` of a manifest: the version was removed, or one of the two is wrong.

use crate::base::strings::truncate;
use crate::diagnose::facts::api_fields::{ServedKind, newest, root_type, served_kinds};
use crate::diagnose::facts::api_versions::{Removal, removal};
use crate::diagnose::facts::releases::minor;
use crate::diagnose::families::wiring::{described, manifests};
use crate::diagnose::rule::prelude::*;
use crate::model::graph::edit_distance;
use crate::model::spec::Node;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "A manifest uses an API version that was removed or does not include its kind.",
        "清单使用的 API 版本已被移除，或其中没有该类型。"
    ),
    needs: "manifests",
    check: |cluster| manifests(cluster).filter_map(|spec| finding(cluster, spec)).collect(),
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, spec: &Spec) -> Option<Finding> {
    let (version_field, kind_field) = (spec.root.get("apiVersion")?, spec.root.get("kind")?);
    let (version, kind) = (version_field.literal()?, kind_field.literal()?);
    // A template chooses between several versions, and manifests that were pasted without `---` are read as one.
    let is_ambiguous = spec.root.children().iter().filter(|it| matches!(it.key.as_str(), "apiVersion" | "kind")).count() > 2;
    if cluster.graph.notes.template.is_some() || is_ambiguous || root_type(version, kind).is_some() {
        return None;
    }
    if let Some(removal) = removal(version, kind) {
        return removed(cluster, spec, version_field, removal);
    }
    // The table lacks the alpha versions that an old cluster may serve.
    if cluster.version.is_some() && version.contains("alpha") {
        return None;
    }
    match newest(kind) {
        Some(served) => wrong_version(spec, version_field, kind_field, served),
        None => wrong_kind(spec, version, kind_field),
    }
}

fn removed(cluster: &Cluster, spec: &Spec, field: &Node, removal: Removal) -> Option<Finding> {
    let Removal { release, replacement, changed_fields } = removal;
    let removed_in = release.strip_prefix("Kubernetes ").and_then(minor);
    let running = cluster.version.as_ref().filter(|_| removed_in.is_some()).and_then(|it| Some((minor(&it.value)?, it.span)));
    if running.zip(removed_in).is_some_and(|((running, _), removed_in)| running < removed_in) {
        return None;
    }
    // In v1 a workload needs a selector, and the empty selector of a budget selects every pod instead of none.
    let has_selector = spec.root.at("spec.selector").is_some_and(|it| !it.children().is_empty());
    let has_old_fields = !spec.root.select("spec.rollbackTo|templateGeneration").is_empty();
    let is_unchanged = changed_fields.is_empty() || changed_fields == "spec.selector" && has_selector && !has_old_fields;
    let fix = if replacement.is_empty() {
        phrase!(
            "Remove the object, and use Pod Security Admission labels on the namespace instead.",
            "删除该对象，改为在命名空间上使用 Pod 安全准入标签。"
        )
    } else if is_unchanged {
        set_version(replacement)
    } else {
        phrase!(
            "Set `apiVersion: {version}` and update the fields that changed in that version: {fields}.",
            "设置 `apiVersion: {version}`，并调整随之变化的字段：{fields}。",
            version = replacement,
            fields = changed_fields
        )
    };
    let edit = Edit::set(spec, field, replacement).filter(|_| is_unchanged && !replacement.is_empty());
    let mut proof = Proof::new(field.span, phrase!("the removed API version", "已移除的 API 版本")).with_edit(edit);
    if let Some((_, span)) = running {
        proof = proof.and(span, phrase!("the cluster version", "集群的版本"));
    }
    Some(
        Finding::warning(phrase!(
            "{object} uses {version}, which was removed in {release}",
            "{object} 使用的 {version} 已在 {release} 中移除",
            object = described(&spec.id),
            version = field.text()?,
            release = release
        ))
        .confidence(if running.is_some() { Confidence::Certain } else { Confidence::Likely })
        .about(&spec.id)
        .why(phrase!(
            "With {release} or later, kubectl fails with `no matches for kind`, and the object is not created.",
            "在 {release} 及更高版本中，kubectl 会报错 `no matches for kind`，对象不会被创建。",
            release = release
        ))
        .fix(fix)
        .run(api_resources())
        .proof(proof),
    )
}

fn wrong_version(spec: &Spec, version_field: &Node, kind_field: &Node, served: &ServedKind) -> Option<Finding> {
    let (version, group) = (version_field.text()?, spec.group());
    // A custom resource may share its kind with a built-in one. Its group always has a dot.
    let is_built_in = !group.contains('.') || served_kinds().iter().any(|it| it.api_version.split('/').next() == Some(group));
    if !is_built_in && edit_distance(version, served.api_version) > 2 {
        return None;
    }
    // The versions of an autoscaler have different fields.
    let is_v1 = spec.root.at("spec.targetCPUUtilizationPercentage").is_some();
    let right = if is_v1 { "autoscaling/v1" } else { served.api_version };
    let title = phrase!(
        "{object} has apiVersion {version}, but its kind is in {right}",
        "{object} 的 apiVersion 是 {version}，但该类型属于 {right}",
        object = described(&spec.id),
        version = truncate(version, 80),
        right = right
    );
    let proof = Proof::new(version_field.span, phrase!("the API version", "API 版本")).and(kind_field.span, phrase!("the kind", "类型"));
    Some(not_served(spec, title).fix(set_version(right)).proof(proof.with_edit(Edit::set(spec, version_field, right))))
}

fn wrong_kind(spec: &Spec, version: &str, field: &Node) -> Option<Finding> {
    let kind = field.text()?;
    let allowed = if kind.len() < 8 { 1 } else { 2 };
    let is_near = |other: &str| edit_distance(&kind.to_ascii_lowercase(), &other.to_ascii_lowercase()) <= allowed;
    let right = served_kinds().iter().find(|it| it.api_version == version && is_near(it.kind))?.kind;
    let title = phrase!(
        "{name} has the unknown kind {kind}: the correct spelling is {right}",
        "{name} 的类型 {kind} 不存在：正确的拼写是 {right}",
        name = spec.name(),
        kind = kind,
        right = right
    );
    let proof = Proof::new(field.span, phrase!("the kind", "类型")).with_edit(Edit::set(spec, field, right));
    Some(not_served(spec, title).fix(phrase!("Set `kind: {kind}`.", "设置 `kind: {kind}`。", kind = right)).proof(proof))
}

fn not_served(spec: &Spec, title: Phrase) -> Draft {
    let why = phrase!(
        "kubectl fails with `no matches for kind`, and the object is not created.",
        "kubectl 会报错 `no matches for kind`，对象不会被创建。"
    );
    Finding::warning(title).about(&spec.id).why(why).run(api_resources())
}

fn set_version(version: &str) -> Phrase {
    phrase!("Set `apiVersion: {version}`.", "设置 `apiVersion: {version}`。", version = version)
}

fn api_resources() -> Step {
    command!("kubectl api-resources")
        .step(phrase!("the API version that the cluster serves for each kind", "集群为每种类型提供的 API 版本"))
}
