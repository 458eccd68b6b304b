//! Notes on what limits the check of manifests: templates, Kustomize, placeholders and custom resources.

use std::collections::BTreeSet;

use porthole_base::kind::is_foreign;
use porthole_base::span::Span;
use porthole_base::strings::folders_of;
use porthole_base::strings::truncate;
use porthole_model::observations::{Renderer, Unrendered};
use porthole_model::spec::{Node, is_placeholder};

use crate::families::wiring::{described, dry_run, manifests};
use crate::prelude::*;
use crate::texts::rules_manifest_not_checked as texts;

pub(super) const RULE: Rule = Rule { summary: texts::summary(), needs: "manifests", depth: Depth::Cause, check, ..Rule::DEFAULT };

/// Fields that hold scripts and files, in which `$NAME` and `<tag>` are meant literally.
const FREE_TEXT: [&str; 6] = ["command", "args", "data", "stringData", "binaryData", "annotations"];

/// A repository can have hundreds of overlays.
const MAX_COMMANDS: usize = 3;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let unrendered = [Renderer::Helm, Renderer::Kustomize].into_iter().filter_map(|it| not_rendered(input, it));
    unrendered.chain(partly_checked(input)).collect()
}

/// The charts or overlays of a folder, with the commands that render them.
fn not_rendered(cluster: &Cluster, renderer: Renderer) -> Option<Candidate> {
    let all = || cluster.observations.unrendered.iter().filter(|it| it.renderer == renderer);
    let folders: BTreeSet<&str> = all().map(|it| it.folder.as_str()).collect();
    // A subchart is rendered with its parent.
    let is_inside = |it: &Unrendered| folders_of(&it.folder).any(|it| folders.contains(it));
    let mut roots: Vec<&Unrendered> = all().filter(|it| renderer == Renderer::Kustomize || !is_inside(it)).collect();
    roots.order_by_key(|it| (!it.folder.contains("overlays/"), it.folder.matches('/').count(), &it.folder));
    let (first, n) = (roots.first()?, roots.len());
    let render = |it: &&Unrendered| {
        let (opened, below) = it.folder.split_once('/').unwrap_or((&it.folder, ""));
        let path = format!("./{below}");
        let command = match renderer {
            Renderer::Helm => command!("helm template {path}", path),
            Renderer::Kustomize => command!("kubectl kustomize {path}", path),
        };
        command.suggest(say!(shows_rendered_in, opened))
    };
    let title = if renderer == Renderer::Helm { say!(title_charts, n) } else { say!(title_overlays, n) };
    Some(
        Candidate::info(title)
            .why(say!(why_not_rendered))
            .fix(say!(fix_render_folder))
            .steps(roots.iter().take(MAX_COMMANDS).map(render).collect())
            .proof(Proof::new(first.span, say!(note_not_rendered))),
    )
}

fn partly_checked(input: &Input<'_>) -> Vec<Candidate> {
    let has_output = input.shows_state() || !input.messages.is_empty();
    if has_output || input.graph.specs().iter().any(|it| it.form != Form::Manifest) {
        return Vec::new();
    }
    let notes = &input.graph.notes;
    let unfilled = notes.template.map(template).or_else(|| placeholder(input));
    [unfilled, notes.kustomization.map(kustomization), custom_resources(input)].into_iter().flatten().collect()
}

fn template(line: Span) -> Candidate {
    Candidate::info(say!(title_unrendered_helm))
        .why(say!(why_templated_values))
        .fix(say!(fix_render_chart))
        .run(command!("helm template .").suggest(say!(shows_rendered_manifests_chart)))
        .proof(Proof::new(line, say!(note_template_action)))
}

fn kustomization(line: Span) -> Candidate {
    Candidate::info(say!(title_manifests_used))
        .why(say!(why_kustomize_add))
        .fix(say!(fix_render_manifests))
        .run(command!("kubectl kustomize .").suggest(say!(shows_rendered_manifests_kustomization)))
        .proof(Proof::new(line, say!(note_kustomization)))
}

fn placeholder(cluster: &Cluster) -> Option<Candidate> {
    let (spec, field) = manifests(cluster).find_map(|spec| Some((spec, first_placeholder(&spec.root)?)))?;
    let title = say!(title_placeholder_not, object = described(&spec.id));
    Some(
        Candidate::info(title)
            .about(&spec.id)
            .why(say!(why_values_substituted))
            .fix(say!(fix_replace_placeholders))
            .run(dry_run())
            .proof(Proof::new(field.span, say!(note_placeholder))),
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

fn custom_resources(cluster: &Cluster) -> Option<Candidate> {
    let custom: Vec<&Spec> = manifests(cluster).filter(|it| is_foreign(it.group()) || it.group() == "gateway.networking.k8s.io").collect();
    let first = custom.first()?;
    let kinds: BTreeSet<&str> = custom.iter().filter_map(|it| it.root.text_at("kind")).collect();
    let kinds = truncate(&kinds.into_iter().collect::<Vec<_>>().join(", "), 80);
    Some(
        Candidate::info(say!(title_field_names, kinds))
            .about(&first.id)
            .why(say!(why_schemas_resources))
            .fix(say!(fix_validate_resources))
            .run(dry_run())
            .proof(Proof::new(first.span, say!(note_custom_resource))),
    )
}
