//! Described roles and their bindings.

use porthole_read::parse::outline::Field;

use crate::build::specs::described::nodes::{below, copied, group, lines, list, series, text, words};
use crate::spec::Node;

pub(super) fn rules(fields: &[Field]) -> Option<Node> {
    series("rules", lines(below(fields, "PolicyRule")).into_iter().map(rule))
}

/// `deployments.apps/scale  []  [web]  [get update]`: the resource, URLs, names and verbs.
fn rule(row: &Field) -> Option<Node> {
    let span = row.span;
    let cells: Vec<&str> = row.raw.split(['[', ']']).map(str::trim).collect();
    let &[printed, urls, _, names, _, verbs, _] = cells.as_slice() else { return None };
    let (whole, part) = printed.split_at_checked(printed.find('/').unwrap_or(printed.len()))?;
    let (resource, api_group) = whole.split_once('.').unwrap_or((whole, ""));
    group(
        "",
        [
            (!resource.is_empty()).then(|| list("apiGroups", span, [text("", api_group, span)])),
            words("resources", &[resource, part].concat(), span),
            words("nonResourceURLs", urls, span),
            words("resourceNames", names, span),
            words("verbs", verbs, span),
        ],
    )
}

pub(super) fn role_ref(fields: &[Field]) -> Option<Node> {
    let inner = below(fields, "Role");
    group("roleRef", [copied(inner, "Kind", "kind"), copied(inner, "Name", "name")])
}

pub(super) fn subjects(fields: &[Field]) -> Option<Node> {
    series("subjects", below(fields, "Subjects").iter().map(subject))
}

/// A row of the table `Kind  Name  Namespace`. The name of a user or a group may contain spaces.
fn subject(row: &Field) -> Option<Node> {
    let (kind, rest) = row.raw.trim().split_once(char::is_whitespace)?;
    let rest = rest.trim_start();
    let (name, namespace) = match kind {
        "ServiceAccount" => rest.split_once(char::is_whitespace).unwrap_or((rest, "")),
        "User" | "Group" => rest.split_once("  ").unwrap_or((rest, "")),
        _ => return None,
    };
    let namespace = (!namespace.is_empty()).then(|| text("namespace", namespace.trim(), row.span));
    group("", [Some(text("kind", kind, row.span)), Some(text("name", name, row.span)), namespace])
}
