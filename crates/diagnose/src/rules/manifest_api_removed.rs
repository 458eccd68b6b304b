//! The API server does not serve the `apiVersion` and `kind` of a manifest: the version was removed, or one of the two is wrong.

use porthole_base::strings::truncate;
use porthole_model::graph::edit_distance;
use porthole_model::spec::Node;

use crate::facts::api_fields::{ServedKind, newest, root_type, served_kinds};
use crate::facts::api_versions::{Removal, removal};
use crate::facts::releases::minor;
use crate::families::wiring::{described, manifests};
use crate::prelude::*;
use crate::texts::rules_manifest_api_removed as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "manifests",
    depth: Depth::Cause,
    site: &[Site::ApiServer],
    check: |input| manifests(input).filter_map(|spec| finding(input, spec)).collect(),
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, spec: &Spec) -> Option<Candidate> {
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

fn removed(cluster: &Cluster, spec: &Spec, field: &Node, removal: Removal) -> Option<Candidate> {
    let Removal { release, replacement, changed_fields, is_still_experimental } = removal;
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
        say!(fix_remove_object)
    } else if is_unchanged {
        set_version(replacement)
    } else {
        say!(fix_set_apiversion_update, version = replacement, fields = changed_fields)
    };
    let edit = Edit::set(spec, field, replacement).filter(|_| is_unchanged && !replacement.is_empty());
    let (object, version) = (described(&spec.id), field.text()?);
    let draft = if is_still_experimental {
        Candidate::info(say!(title_not_served, object, version, release))
    } else {
        Candidate::warning(say!(title_uses_removed, object, version, release))
    };
    let mut proof = Proof::new(field.span, say!(note_removed_api)).with_edit(edit);
    if let Some((_, span)) = running {
        proof = proof.and(span, say!(note_cluster_version));
    }
    Some(
        draft
            .confidence(if running.is_some() { Confidence::Certain } else { Confidence::Likely })
            .about(&spec.id)
            .why(say!(why_later_kubectl, release))
            .fix(fix)
            .run(api_resources())
            .proof(proof),
    )
}

fn wrong_version(spec: &Spec, version_field: &Node, kind_field: &Node, served: &ServedKind) -> Option<Candidate> {
    let (version, group) = (version_field.text()?, spec.group());
    // A custom resource may share its kind with a built-in one. Its group always has a dot.
    let is_built_in = !group.contains('.') || served_kinds().iter().any(|it| it.api_version.split('/').next() == Some(group));
    if !is_built_in && edit_distance(version, served.api_version) > 2 {
        return None;
    }
    // The versions of an autoscaler have different fields.
    let is_v1 = spec.root.at("spec.targetCPUUtilizationPercentage").is_some();
    let right = if is_v1 { "autoscaling/v1" } else { served.api_version };
    let title = say!(title_apiversion_but, object = described(&spec.id), version = truncate(version, 80), right);
    let proof = Proof::new(version_field.span, say!(note_api_version)).and(kind_field.span, Wording::Empty);
    Some(not_served(spec, title).fix(set_version(right)).proof(proof.with_edit(Edit::set(spec, version_field, right))))
}

fn wrong_kind(spec: &Spec, version: &str, field: &Node) -> Option<Candidate> {
    let kind = field.text()?;
    let allowed = if kind.len() < 8 { 1 } else { 2 };
    let is_near = |other: &str| edit_distance(&kind.to_ascii_lowercase(), &other.to_ascii_lowercase()) <= allowed;
    let right = served_kinds().iter().find(|it| it.api_version == version && is_near(it.kind))?.kind;
    let title = say!(title_unknown_kind, name = spec.name(), kind, right);
    let proof = Proof::new(field.span, Wording::Empty).with_edit(Edit::set(spec, field, right));
    Some(not_served(spec, title).fix(say!(fix_set_kind, kind = right)).proof(proof))
}

fn not_served(spec: &Spec, title: Wording) -> Draft {
    let why = say!(why_kubectl_fails);
    Candidate::warning(title).about(&spec.id).why(why).run(api_resources())
}

fn set_version(version: &str) -> Wording {
    say!(fix_set_apiversion, version)
}

fn api_resources() -> Suggestion {
    command!("kubectl api-resources").suggest(say!(shows))
}
