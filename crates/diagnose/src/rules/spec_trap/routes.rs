//! Traps in Ingresses and other routes.
//! Sources: kubernetes.io, "Ingress"; ingress-nginx, "Rewrite" and `buildProxyPass`; the references of the Gateway API and Istio.

use porthole_model::graph::edit_distance;
use porthole_model::spec::{Node, is_placeholder};

use super::trap::{Site, Trap, has_annotation, rule_hosts};
use crate::prelude::*;
use crate::texts::rules_spec_trap_routes as texts;

const PATHS: &str = "spec.rules.*.http.paths.*";
const CLASS: &str = "kubernetes.io/ingress.class";
const REWRITE: &str = "nginx.ingress.kubernetes.io/rewrite-target";

pub(super) const TRAPS: &[Trap] = &[
    Trap {
        kinds: "Ingress",
        holder: PATHS,
        field: "path",
        when: |it| is_pattern(it.value) && matches!(it.holder.text_at("pathType"), Some("Prefix" | "Exact")),
        // Azure's Application Gateway and Kong read patterns in every type of path.
        unless: |it| {
            rule_hosts(it.spec).iter().any(|host| it.context.regex_hosts.contains(host))
                || class(it.spec).is_some_and(|name| name.contains("azure") && name.contains("gateway"))
                || it.value.starts_with("/~")
        },
        other_end: |it| Some(it.holder.get("pathType")?.span),
        edit: |it| without_star(it).filter(|_| it.holder.text_at("pathType") == Some("Prefix")),
        ..LITERAL_PATH
    },
    Trap {
        kinds: "Ingress",
        holder: PATHS,
        field: "path",
        when: |it| is_pattern(it.value) && matches!(it.holder.text_at("pathType"), Some("Prefix" | "Exact")),
        unless: |it| !has_annotation(it.spec, &[REWRITE, "nginx.ingress.kubernetes.io/use-regex"]),
        // The text does not show the version of the controller.
        severity: Severity::Info,
        title: |object, value| say!(title_strict_path, object, value),
        why: &texts::why_strict_path(),
        fix: texts::fix_strict_path(),
        other_end: |it| Some(it.holder.get("pathType")?.span),
        ..Trap::DEFAULT
    },
    Trap {
        kinds: "HTTPRoute",
        holder: "spec.rules.*.matches.*.path",
        field: "value",
        unless: |it| it.holder.text_at("type") == Some("RegularExpression"),
        edit: |it| without_star(it).filter(|_| it.holder.text_at("type") != Some("Exact")),
        ..LITERAL_PATH
    },
    Trap { kinds: "VirtualService", holder: "spec.http.*.match.*.uri", field: "prefix|exact", ..LITERAL_PATH },
    Trap {
        // A target that equals the path rewrites nothing.
        when: |it| rewrite(it).is_some_and(|target| !target.contains('$') && target != it.value),
        title: |object, value| say!(title_rewrite_target_sends, object, value),
        why: &texts::why_ingress_nginx(),
        ..REWRITTEN_PATH
    },
    Trap {
        when: |it| rewrite(it).and_then(lowest_group).is_some_and(|group| group > it.value.matches('(').count()),
        title: |object, value| say!(title_rewrite_target_uses, object, value),
        why: &texts::why_missing_capture(),
        ..REWRITTEN_PATH
    },
    Trap {
        kinds: "Ingress",
        field: "spec.ingressClassName",
        when: |it| it.spec.annotation(CLASS).and_then(Node::literal).is_some_and(|name| name != it.value),
        title: |object, value| say!(title_ingressclassname_but, object, value),
        why: &texts::why_api_server(),
        fix: texts::fix_remove_annotation(),
        other_end: |it| Some(it.spec.annotation(CLASS)?.span),
        ..Trap::DEFAULT
    },
    Trap { when: |it| is_nearly_a_rule(it) && no_tls_host_has_rule(it.spec), ..TLS_HOST },
    // The certificate may cover more hosts than are listed.
    Trap { when: |it| !is_nearly_a_rule(it) && no_tls_host_has_rule(it.spec), severity: Severity::Info, ..TLS_HOST },
];

const LITERAL_PATH: Trap = Trap {
    when: |it| is_pattern(it.value),
    title: |object, value| say!(title_path_matched, object, value),
    why: &texts::why_prefix_exact(),
    fix: texts::fix_use_plain(),
    ..Trap::DEFAULT
};

const REWRITTEN_PATH: Trap = Trap {
    kinds: "Ingress",
    holder: PATHS,
    field: "path",
    unless: |it| {
        it.holder.text_at("pathType") == Some("Exact")
            || it.value.ends_with('$')
            || has_annotation(it.spec, &["-snippet"])
            || class(it.spec).is_some_and(|name| !name.contains("nginx"))
    },
    fix: texts::fix_strip_prefix(),
    other_end: |it| Some(it.spec.annotation(REWRITE)?.span),
    ..Trap::DEFAULT
};

const TLS_HOST: Trap = Trap {
    kinds: "Ingress",
    field: "spec.tls.*.hosts.*",
    unless: |it| it.spec.root.at("spec.defaultBackend").is_some(),
    title: |object, value| say!(title_tls_but, object, value),
    why: &texts::why_none_tls(),
    fix: texts::fix_use_same(),
    other_end: |it| Some(it.spec.root.select("spec.rules.*.host").first()?.span),
    ..Trap::DEFAULT
};

fn is_pattern(path: &str) -> bool {
    path.contains(['*', '|', '^']) || path.contains("(.") || path.contains("[0-9]")
}

/// Turns `/reports/*` into `/reports`.
fn without_star(site: &Site<'_>) -> Option<Edit> {
    let prefix = site.value.strip_suffix("/*").filter(|it| !is_pattern(it))?;
    site.set(if prefix.is_empty() { "/" } else { prefix })
}

fn class(ingress: &Spec) -> Option<&str> {
    ingress.root.at("spec.ingressClassName").or(ingress.annotation(CLASS))?.text()
}

/// The target of the rewrite, unless it has a variable other than a numbered group.
fn rewrite<'a>(site: &Site<'a>) -> Option<&'a str> {
    let target = site.spec.annotation(REWRITE)?.text().filter(|it| it.starts_with('/'))?;
    let has_only_groups = target.split('$').skip(1).all(|it| it.starts_with(|c: char| c.is_ascii_digit()));
    (has_only_groups && !is_placeholder(&target.replace('$', ""))).then_some(target)
}

/// The lowest, because a target such as `/$1$2` may serve paths with different numbers of groups.
fn lowest_group(target: &str) -> Option<usize> {
    target.split('$').skip(1).filter_map(|it| it.get(..1)?.parse::<usize>().ok()).min()
}

fn is_nearly_a_rule(site: &Site<'_>) -> bool {
    let hosts = rule_hosts(site.spec);
    !hosts.contains(&site.value) && hosts.iter().any(|host| edit_distance(host, site.value) <= 2)
}

fn no_tls_host_has_rule(ingress: &Spec) -> bool {
    let covers = |wide: &str, narrow: &str| wide.strip_prefix('*').is_some_and(|suffix| narrow.ends_with(suffix));
    let rules = rule_hosts(ingress);
    let has_rule =
        |host: &str| rules.iter().any(|it| it.is_empty() || is_placeholder(it) || *it == host || covers(it, host) || covers(host, it));
    !rules.is_empty() && !ingress.root.select("spec.tls.*.hosts.*").iter().any(|it| it.literal().is_none_or(has_rule))
}
