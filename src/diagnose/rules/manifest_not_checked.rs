//! Notes on what limits the check of manifests: templates, Kustomize, placeholders and custom resources.

use std::collections::BTreeSet;

use crate::base::kind::is_foreign;
use crate::base::span::Span;
use crate::base::strings::truncate;
use crate::diagnose::families::wiring::{described, dry_run, manifests};
use crate::diagnose::rule::prelude::*;
use crate::model::spec::{Node, is_placeholder};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "Templates, patches, placeholders and custom resources are only partly checked.",
        "模板、补丁、占位符和自定义资源只能部分检查。"
    ),
    needs: "manifests",
    check,
    ..Rule::DEFAULT
};

/// Fields that hold scripts and files, in which `$NAME` and `<tag>` are meant literally.
const FREE_TEXT: [&str; 6] = ["command", "args", "data", "stringData", "binaryData", "annotations"];

fn check(cluster: &Cluster) -> Vec<Finding> {
    let has_output = cluster.shows_state() || !cluster.events.is_empty() || !cluster.logs.is_empty() || !cluster.messages.is_empty();
    if has_output || cluster.graph.specs().iter().any(|it| it.form != Form::Manifest) {
        return Vec::new();
    }
    let notes = &cluster.graph.notes;
    let unfilled = notes.template.map(template).or_else(|| placeholder(cluster));
    [unfilled, notes.kustomization.map(kustomization), custom_resources(cluster)].into_iter().flatten().collect()
}

fn template(line: Span) -> Finding {
    Finding::info(phrase!("Unrendered Helm templates are only partly checked", "Helm 模板在渲染之前只能部分检查"))
        .why(phrase!("Templated values, missing fields and YAML syntax were not checked.", "未检查模板中的值、缺少的字段和 YAML 语法。"))
        .fix(phrase!("Render the chart with `helm template`, and paste the output.", "用 `helm template` 渲染 chart，然后粘贴输出。"))
        .run(
            command!("helm template .")
                .step(phrase!("the rendered manifests; run this in the chart directory", "渲染后的清单；请在 chart 目录中运行")),
        )
        .proof(Proof::new(line, phrase!("a template action", "模板动作")))
}

fn kustomization(line: Span) -> Finding {
    Finding::info(phrase!("Manifests used with a Kustomization are only partly checked", "与 Kustomization 一起的清单只能部分检查"))
        .why(phrase!(
            "Kustomize can add labels, names and fields, and a patch is not a complete object.",
            "Kustomize 可以添加标签、名称和字段，而补丁不是完整的对象。"
        ))
        .fix(phrase!("Render the manifests with `kubectl kustomize` and paste the output.", "用 `kubectl kustomize` 渲染，然后粘贴输出。"))
        .run(command!("kubectl kustomize .").step(phrase!(
            "the rendered manifests; run this in the Kustomization's directory",
            "渲染后的清单；请在 Kustomization 所在目录中运行"
        )))
        .proof(Proof::new(line, phrase!("the Kustomization", "Kustomization 文件")))
}

fn placeholder(cluster: &Cluster) -> Option<Finding> {
    let (spec, field) = manifests(cluster).find_map(|spec| Some((spec, first_placeholder(&spec.root)?)))?;
    let title = phrase!("{object} has a placeholder, which was not checked", "{object} 含有占位符，未作检查", object = described(&spec.id));
    Some(
        Finding::info(title)
            .about(&spec.id)
            .why(phrase!("Values that are substituted later cannot be checked.", "稍后才填入的值无法检查。"))
            .fix(phrase!("Replace the placeholders before you apply the file.", "应用文件之前请替换占位符。"))
            .run(dry_run())
            .proof(Proof::new(field.span, phrase!("a placeholder", "占位符"))),
    )
}

fn first_placeholder(node: &Node) -> Option<&Node> {
    // Kubernetes expands `$(NAME)` itself, and a `$` elsewhere may be part of a regular expression.
    let is_variable = |text: &str| text.contains("${") || text.starts_with('$') && !text.starts_with("$(");
    let is_unfilled = |text: &str| is_placeholder(text) && !text.contains("redacted") && (is_variable(text) || !text.contains('$'));
    if node.text().is_some_and(is_unfilled) {
        return Some(node);
    }
    node.children().iter().filter(|it| !FREE_TEXT.contains(&it.key.as_str())).find_map(first_placeholder)
}

fn custom_resources(cluster: &Cluster) -> Option<Finding> {
    let custom: Vec<&Spec> = manifests(cluster).filter(|it| is_foreign(it.group()) || it.group() == "gateway.networking.k8s.io").collect();
    let first = custom.first()?;
    let kinds: BTreeSet<&str> = custom.iter().filter_map(|it| it.root.text_at("kind")).collect();
    let kinds = truncate(&kinds.into_iter().collect::<Vec<_>>().join(", "), 80);
    Some(
        Finding::info(phrase!(
            "Field names in custom resources were not checked: {kinds}",
            "未检查自定义资源的字段名：{kinds}",
            kinds = kinds
        ))
        .about(&first.id)
        .why(phrase!("The schemas for these resources are only available in the cluster.", "它们的 schema 只能从集群中获取。"))
        .fix(phrase!("Validate the resources with a server-side dry run.", "用服务端试运行检查它们。"))
        .run(dry_run())
        .proof(Proof::new(first.span, phrase!("a custom resource", "自定义资源"))),
    )
}
