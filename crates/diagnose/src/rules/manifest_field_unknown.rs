//! A manifest does not fit the schema of its kind: a field is misspelt, misplaced or of the wrong type, or `apiVersion` is missing.

use porthole_base::strings::truncate;
use porthole_model::spec::{Content, Node};

use crate::facts::api_fields::{Shape, newest, release, root_type};
use crate::families::unknown_field::explanation::{Explanation, explain};
use crate::families::unknown_field::mismatch::{Mismatch, mismatches};
use crate::families::wiring::{described, dry_run, manifests};
use crate::prelude::*;
use crate::texts::rules_manifest_field_unknown as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "manifests",
    depth: Depth::Cause,
    site: &[Site::ApiServer],
    check: |input| manifests(input).filter(|spec| spec.is_complete()).flat_map(findings).collect(),
    ..Rule::DEFAULT
};

/// Maximum number of findings for one object. One wrong indentation can misplace many fields.
const MAX_FINDINGS: usize = 3;

fn findings(spec: &Spec) -> Vec<Candidate> {
    // SOPS replaces values by encrypted strings, and removes its own field before the object is applied.
    let Some(kind) = spec.root.text_at("kind").filter(|_| spec.root.get("sops").is_none()) else { return Vec::new() };
    let Some(version) = spec.root.text_at("apiVersion") else { return without_version(spec, kind).into_iter().collect() };
    let Some(root) = root_type(version, kind) else { return Vec::new() };
    let finding = |it: &Mismatch<'_>| it.expected.map_or_else(|| unknown(spec, it), |shape| wrong_type(spec, it, shape));
    let mut found: Vec<Candidate> = mismatches(&spec.root, root).iter().map(finding).collect();
    found.dedup_by(|a, b| a.fix == b.fix);
    found.order_by_key(|it| it.severity == Severity::Info);
    found.truncate(MAX_FINDINGS);
    found
}

fn without_version(spec: &Spec, kind: &str) -> Option<Candidate> {
    let served = newest(kind)?;
    let field = spec.root.get("kind")?;
    spec.root.get("metadata").and(spec.root.get("spec"))?;
    let misspelt = spec.root.children().iter().find(|it| it.key != "apiVersion" && it.key.eq_ignore_ascii_case("apiVersion"));
    let edit = misspelt.map_or_else(|| Edit::add(spec, field, "apiVersion", served.api_version), |it| Edit::rename(spec, it, "apiVersion"));
    Some(
        Candidate::warning(say!(title_no_apiversion, object = described(&spec.id)))
            // The first line may not have been copied.
            .likely()
            .about(&spec.id)
            .why(say!(why_kubectl_rejects))
            .fix(say!(fix_add_apiversion, version = served.api_version))
            .run(dry_run())
            .proof(Proof::new(misspelt.unwrap_or(field).span, say!(note_start_manifest)).with_edit(edit)),
    )
}

fn unknown(spec: &Spec, mismatch: &Mismatch<'_>) -> Candidate {
    let (object, key, path) = (described(&spec.id), truncate(&mismatch.node.key, 80), mismatch.path());
    let proof = Proof::new(mismatch.node.span, say!(note_unknown_field));
    let Some(explanation) = explain(mismatch) else {
        return Candidate::info(say!(title_unknown_field, object, key))
            .possible()
            .about(&spec.id)
            .why(say!(why_kubernetes_no, release = release(), path))
            .fix(say!(fix_check_spelling, key))
            .run(dry_run())
            .proof(proof);
    };
    let (hint, fix, edit) = match explanation {
        Explanation::Spelling(right) => (
            say!(correct_spelling, right),
            say!(fix_rename, key, right),
            Edit::rename(spec, mismatch.node, right).filter(|_| mismatch.can_be_renamed(right)),
        ),
        Explanation::Replaced(right) => (say!(api_version_uses, right), say!(fix_use_instead, right), None),
        Explanation::Misplaced(place) if place.is_empty() => (say!(belongs_top_level), say!(fix_move_top, key), None),
        Explanation::Misplaced(place) => (say!(belongs_under, place), say!(fix_move_under, key, place), None),
    };
    Candidate::warning(say!(title_unknown_field_hint, object, key, hint))
        .about(&spec.id)
        .why(say!(why_not_field, path))
        .fix(fix)
        .run(dry_run())
        .proof(proof.with_edit(edit))
}

fn wrong_type(spec: &Spec, mismatch: &Mismatch<'_>, shape: Shape) -> Candidate {
    let (node, path) = (mismatch.node, mismatch.path());
    let expected = match shape {
        Shape::String => say!(string),
        Shape::Integer => say!(integer),
        Shape::Boolean => say!(true_false),
        Shape::Scalar | Shape::Any => say!(number_string),
        Shape::List(_) => say!(list),
        Shape::Map(_) | Shape::Object => say!(map),
    };
    let actual = match node.content {
        Content::Map(_) => say!(map),
        Content::List(_) => say!(list),
        Content::Plain(_) => say!(number_boolean),
        Content::Text(_) | Content::Null => say!(string),
    };
    let needs_quotes = shape == Shape::String && node.text().is_some();
    let edit = node.literal().filter(|_| needs_quotes).and_then(|text| Edit::set(spec, node, &format!("\"{text}\"")));
    Candidate::warning(say!(title_must_not, object = described(&spec.id), field = mismatch.name(), expected, actual))
        .about(&spec.id)
        .why(say!(why_api_server, path))
        .fix(type_fix(node, &path, shape, &expected))
        .run(dry_run())
        .proof(Proof::new(node.span, say!(note_value_wrong)).with_edit(edit))
}

fn type_fix(node: &Node, path: &str, shape: Shape, expected: &Wording) -> Wording {
    let is_quoted = node.int().is_some() || matches!(node.text(), Some("true" | "false"));
    match (shape, &node.content) {
        (Shape::String, Content::Plain(_)) => say!(fix_put_value, path),
        (Shape::String, Content::Map(_)) if node.key == "matchLabels" => {
            say!(fix_remove_matchlabels)
        }
        (Shape::Integer | Shape::Boolean, Content::Text(_)) if is_quoted => {
            say!(fix_remove_quotes, path)
        }
        (Shape::List(_), _) => {
            say!(fix_start_each, path)
        }
        (Shape::Map(_) | Shape::Object, _) => say!(fix_write_indented, path),
        _ => say!(fix_set, path, expected),
    }
}
