//! A row of the tables of traps, and what its conditions can look at.

use std::collections::BTreeSet;

use porthole_base::i18n::Text;
use porthole_base::span::Span;
use porthole_model::spec::Node;

use crate::prelude::*;
use crate::wording::AnyText;

/// Matches every object with a pod template. Its paths begin at the pod's `spec`.
pub(super) const POD: &str = "*";

/// One trap. Paths are those of [`Node::select`].
#[derive(Clone, Copy)]
pub(super) struct Trap {
    /// The kinds, separated by `|`, or [`POD`].
    pub kinds: &'static str,
    /// The path of the map that has the field.
    pub holder: &'static str,
    /// The path of a scalar in that map.
    pub field: &'static str,
    pub when: fn(&Site<'_>) -> bool,
    /// The exceptions.
    pub unless: fn(&Site<'_>) -> bool,
    pub severity: Severity,
    pub title: fn(object: &str, value: &str) -> Wording,
    pub why: AnyText,
    pub fix: Text,
    /// The line of the setting that makes the value wrong.
    pub other_end: fn(&Site<'_>) -> Option<Span>,
    pub edit: fn(&Site<'_>) -> Option<Edit>,
}

impl Trap {
    pub(super) const DEFAULT: Self = Self {
        kinds: POD,
        holder: "",
        field: "",
        when: |_| true,
        unless: |_| false,
        severity: Severity::Warning,
        title: |_, _| Wording::default(),
        why: &Text::joined(""),
        fix: Text::joined(""),
        other_end: |_| None,
        edit: |_| None,
    };
}

/// A field that may be in a trap.
pub(super) struct Site<'a> {
    pub context: &'a Context<'a>,
    pub spec: &'a Spec,
    pub holder: &'a Node,
    pub field: &'a Node,
    pub value: &'a str,
}

impl Site<'_> {
    /// Whether an object of this kind is pasted.
    pub(super) fn has_kind(&self, kind: &str) -> bool {
        !self.context.cluster.graph.of_kind(kind).is_empty()
    }

    pub(super) fn set(&self, value: &str) -> Option<Edit> {
        Edit::set(self.spec, self.field, value)
    }
}

/// The cluster, with what is computed once for all rows.
pub(super) struct Context<'a> {
    pub cluster: &'a Cluster,
    /// The hosts whose paths are regular expressions. In ingress-nginx, one Ingress turns that on for all others of its host.
    pub regex_hosts: BTreeSet<&'a str>,
}

impl<'a> Context<'a> {
    pub(super) fn new(cluster: &'a Cluster) -> Self {
        let uses_regex = |it: &&Spec| has_annotation(it, &["regex", "rewrite-target", "pathmatcher", "rule-type", "path-type"]);
        Self { cluster, regex_hosts: cluster.graph.of_kind("Ingress").iter().filter(uses_regex).flat_map(rule_hosts).collect() }
    }
}

/// Whether the key of an annotation contains one of these parts.
pub(super) fn has_annotation(spec: &Spec, parts: &[&str]) -> bool {
    spec.root.select("metadata.annotations.*").iter().any(|it| parts.iter().any(|part| it.key.contains(part)))
}

/// The host of each rule of an Ingress; empty for a rule that takes all hosts.
pub(super) fn rule_hosts(ingress: &Spec) -> Vec<&str> {
    ingress.root.select("spec.rules.*").into_iter().map(|it| it.text_at("host").unwrap_or_default()).collect()
}
