//! A manifest does not fit the schema of its kind: a field is misspelt, misplaced or of the wrong type, or `apiVersion` is missing.

mod explanation;
mod mismatch;

use self::explanation::{Explanation, explain};
use self::mismatch::{Mismatch, mismatches};
use crate::base::strings::truncate;
use crate::diagnose::facts::api_fields::{Shape, newest, release, root_type};
use crate::diagnose::families::wiring::{described, dry_run, manifests};
use crate::diagnose::rule::prelude::*;
use crate::model::spec::{Content, Node};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A manifest field is misspelt, wrongly nested or of the wrong type.", "清单中的字段拼写错误、层级错误或类型错误。"),
    needs: "manifests",
    check: |cluster| manifests(cluster).filter(|spec| spec.is_complete()).flat_map(findings).collect(),
    ..Rule::DEFAULT
};

/// Maximum number of findings for one object. One wrong indentation can misplace many fields.
const MAX_FINDINGS: usize = 3;

fn findings(spec: &Spec) -> Vec<Finding> {
    // SOPS replaces values by encrypted strings, and removes its own field before the object is applied.
    let Some(kind) = spec.root.text_at("kind").filter(|_| spec.root.get("sops").is_none()) else { return Vec::new() };
    let Some(version) = spec.root.text_at("apiVersion") else { return without_version(spec, kind).into_iter().collect() };
    let Some(root) = root_type(version, kind) else { return Vec::new() };
    let finding = |it: &Mismatch<'_>| it.expected.map_or_else(|| unknown(spec, it), |shape| wrong_type(spec, it, shape));
    let mut found: Vec<Finding> = mismatches(&spec.root, root).iter().map(finding).collect();
    found.dedup_by(|a, b| a.fix == b.fix);
    found.sort_by_key(|it| it.severity == Severity::Info);
    found.truncate(MAX_FINDINGS);
    found
}

fn without_version(spec: &Spec, kind: &str) -> Option<Finding> {
    let served = newest(kind)?;
    let field = spec.root.get("kind")?;
    spec.root.get("metadata").and(spec.root.get("spec"))?;
    let misspelt = spec.root.children().iter().find(|it| it.key != "apiVersion" && it.key.eq_ignore_ascii_case("apiVersion"));
    let edit = misspelt.map_or_else(|| Edit::add(spec, field, "apiVersion", served.api_version), |it| Edit::rename(spec, it, "apiVersion"));
    Some(
        Finding::warning(phrase!("{object} has no apiVersion", "{object} 缺少 apiVersion", object = described(&spec.id)))
            // The first line may not have been copied.
            .likely()
            .about(&spec.id)
            .why(phrase!("kubectl rejects the manifest with `apiVersion not set`.", "kubectl 会拒绝该清单，并报错 `apiVersion not set`。"))
            .fix(phrase!(
                "Add `apiVersion: {version}` above `kind`.",
                "在 `kind` 上方写入 `apiVersion: {version}`。",
                version = served.api_version
            ))
            .run(dry_run())
            .proof(Proof::new(misspelt.unwrap_or(field).span, phrase!("the start of the manifest", "清单的开头")).with_edit(edit)),
    )
}

fn unknown(spec: &Spec, mismatch: &Mismatch<'_>) -> Finding {
    let (object, key, path) = (described(&spec.id), truncate(&mismatch.node.key, 80), mismatch.path());
    let proof = Proof::new(mismatch.node.span, phrase!("the unknown field", "未知字段"));
    let Some(explanation) = explain(mismatch) else {
        return Finding::info(phrase!("{object} has the unknown field {key}", "{object} 含有未知字段 {key}", object = object, key = key))
            .possible()
            .about(&spec.id)
            .why(phrase!(
                "Kubernetes {release} has no field `{path}`. kubectl rejects the manifest unless the cluster's version supports \
                the field.",
                "Kubernetes {release} 没有字段 `{path}`。除非集群的版本有该字段，否则 kubectl 会拒绝该清单。",
                release = release(),
                path = path
            ))
            .fix(phrase!("Check the spelling of `{key}`, or remove the field.", "检查 `{key}` 的拼写，或删除该字段。", key = key))
            .run(dry_run())
            .proof(proof);
    };
    let (hint, fix, edit) = match explanation {
        Explanation::Spelling(right) => (
            phrase!("the correct spelling is {right}", "正确的拼写是 {right}", right = right),
            phrase!("Rename `{key}` to `{right}`.", "把 `{key}` 改名为 `{right}`。", key = key, right = right),
            Edit::rename(spec, mismatch.node, right).filter(|_| mismatch.can_be_renamed(right)),
        ),
        Explanation::Replaced(right) => (
            phrase!("this API version uses {right}", "此 API 版本使用 {right}", right = right),
            phrase!("Use `{right}` instead.", "改用 `{right}`。", right = right),
            None,
        ),
        Explanation::Misplaced(place) if place.is_empty() => (
            phrase!("it belongs at the top level", "它应位于顶层"),
            phrase!(
                "Move `{key}` to the top level, at the same indentation as `kind`.",
                "把 `{key}` 移到顶层，缩进与 `kind` 相同。",
                key = key
            ),
            None,
        ),
        Explanation::Misplaced(place) => (
            phrase!("it belongs under {place}", "它应位于 {place} 之下", place = place),
            phrase!(
                "Move `{key}` under `{place}`, and check its indentation.",
                "把 `{key}` 移到 `{place}` 之下，并检查缩进。",
                key = key,
                place = place
            ),
            None,
        ),
    };
    Finding::warning(phrase!(
        "{object} has the unknown field {key}: {hint}",
        "{object} 含有未知字段 {key}：{hint}",
        object = object,
        key = key,
        hint = hint
    ))
    .about(&spec.id)
    .why(phrase!(
        "`{path}` is not a field of this kind. kubectl rejects the manifest; with validation off, the field is silently \
        dropped.",
        "`{path}` 不是该类型的字段。kubectl 会拒绝该清单；如果不做校验，该字段会被静默丢弃。",
        path = path
    ))
    .fix(fix)
    .run(dry_run())
    .proof(proof.with_edit(edit))
}

fn wrong_type(spec: &Spec, mismatch: &Mismatch<'_>, shape: Shape) -> Finding {
    let (node, path) = (mismatch.node, mismatch.path());
    let expected = match shape {
        Shape::String => phrase!("a string", "字符串"),
        Shape::Integer => phrase!("an integer", "整数"),
        Shape::Boolean => phrase!("true or false", "布尔值"),
        Shape::Scalar | Shape::Any => phrase!("a number or a string", "数字或字符串"),
        Shape::List(_) => phrase!("a list", "列表"),
        Shape::Map(_) | Shape::Object => phrase!("a map", "映射"),
    };
    let actual = match node.content {
        Content::Map(_) => phrase!("a map", "映射"),
        Content::List(_) => phrase!("a list", "列表"),
        Content::Plain(_) => phrase!("a number or boolean", "数字或布尔值"),
        Content::Text(_) | Content::Null => phrase!("a string", "字符串"),
    };
    let needs_quotes = shape == Shape::String && node.text().is_some();
    let edit = node.literal().filter(|_| needs_quotes).and_then(|text| Edit::set(spec, node, &format!("\"{text}\"")));
    Finding::warning(phrase!(
        "{object}: {field} must be {expected}, not {actual}",
        "{object}：{field} 必须是{expected}，而不是{actual}",
        object = described(&spec.id),
        field = mismatch.name(),
        expected = expected,
        actual = actual
    ))
    .about(&spec.id)
    .why(phrase!(
        "The API server cannot unmarshal `{path}` and rejects the object.",
        "API 服务器无法解析 `{path}`，会拒绝该对象。",
        path = path
    ))
    .fix(type_fix(node, &path, shape, &expected))
    .run(dry_run())
    .proof(Proof::new(node.span, phrase!("this value has the wrong type", "类型错误的值")).with_edit(edit))
}

fn type_fix(node: &Node, path: &str, shape: Shape, expected: &Phrase) -> Phrase {
    let is_quoted = node.int().is_some() || matches!(node.text(), Some("true" | "false"));
    match (shape, &node.content) {
        (Shape::String, Content::Plain(_)) => phrase!("Put the value of `{path}` in quotes.", "给 `{path}` 的值加上引号。", path = path),
        (Shape::String, Content::Map(_)) if node.key == "matchLabels" => {
            phrase!("Remove `matchLabels` and move its labels up one level.", "删除 `matchLabels`，把其中的标签直接写在该位置。")
        }
        (Shape::Integer | Shape::Boolean, Content::Text(_)) if is_quoted => {
            phrase!("Remove the quotes from the value of `{path}`.", "去掉 `{path}` 的值的引号。", path = path)
        }
        (Shape::List(_), _) => {
            phrase!("Start each item of `{path}` on a new line with `- `.", "`{path}` 的每一项另起一行，并以 `- ` 开头。", path = path)
        }
        (Shape::Map(_) | Shape::Object, _) => phrase!(
            "Write `{path}` as indented `key: value` lines, with a space after each colon.",
            "把 `{path}` 写成缩进的 `key: value` 行，每个冒号后留一个空格。",
            path = path
        ),
        _ => phrase!("Set `{path}` to {expected}.", "把 `{path}` 设为{expected}。", path = path, expected = expected),
    }
}
