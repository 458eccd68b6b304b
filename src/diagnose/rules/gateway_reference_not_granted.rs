//! A route or a Gateway uses an object of another namespace without a `ReferenceGrant`.
//! Source: kubernetes-sigs/gateway-api, `apis/v1beta1/referencegrant_types.go`.

use std::collections::BTreeMap;

use crate::base::strings::truncate;
use crate::diagnose::families::wiring::{describe, described, is_unchosen};
use crate::diagnose::prelude::*;
use crate::diagnose::texts::rules_gateway_reference_not_granted as texts;
use crate::model::spec::{Node, is_placeholder};

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get gateways,httproutes,referencegrants -A -o yaml",
    depth: Depth::Cause,
    site: &[Site::Entry],
    check,
    ..Rule::DEFAULT
};

const GROUP: &str = "gateway.networking.k8s.io";
const ROUTES: &str = "HTTPRoute|GRPCRoute|TLSRoute|TCPRoute|UDPRoute";
/// The references that need a grant: the kinds that hold them, their path, and the default kind of the target.
const REFERENCES: [(&str, &str, &str); 3] = [
    (ROUTES, "spec.rules.*.backendRefs.*", "Service"),
    (ROUTES, "spec.rules.*.filters.*.requestMirror.backendRef", "Service"),
    ("Gateway", "spec.listeners.*.tls.certificateRefs.*", "Secret"),
];

/// The pasted grants by their namespace; under `None` if it may be any.
type Grants<'a> = BTreeMap<Option<&'a str>, Vec<&'a Spec>>;

/// A reference that crosses namespaces.
struct Crossing<'a> {
    holder: &'a Spec,
    from: &'a str,
    /// The field with the namespace of the target.
    field: &'a Node,
    to: &'a str,
    group: &'a str,
    kind: &'a str,
    name: &'a str,
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut grants = Grants::new();
    for grant in input.graph.of_kind("ReferenceGrant") {
        grants.entry(grant.namespace().filter(|it| !is_placeholder(it))).or_default().push(grant);
    }
    let mut found = Vec::new();
    for (kinds, path, kind) in REFERENCES {
        for holder in kinds.split('|').flat_map(|it| input.graph.of_kind(it)).filter(|it| is_checked(input, it)) {
            let mut crossings = holder.root.select(path).into_iter().filter_map(|it| Crossing::new(holder, it, kind));
            found.extend(crossings.find_map(|it| finding(input, &grants, &it)));
        }
    }
    found
}

fn is_checked(cluster: &Cluster, holder: &Spec) -> bool {
    // A route of a mesh has Services as parents, and needs no grant.
    let parents = holder.root.select("spec.parentRefs.*");
    let is_of_mesh = !parents.is_empty() && parents.iter().all(|it| it.text_at("kind").is_some_and(|kind| kind.starts_with("Service")));
    let says = |word: &str| cluster.others.get(&holder.id).is_some_and(|it| it.values().any(|field| field.value == word));
    let is_permitted = says("ResolvedRefs") && !says("RefNotPermitted");
    holder.group() == GROUP && holder.is_complete() && !is_of_mesh && !is_permitted && !is_unchosen(cluster, holder)
}

impl<'a> Crossing<'a> {
    fn new(holder: &'a Spec, reference: &'a Node, default_kind: &'a str) -> Option<Self> {
        let (from, field) = (holder.namespace().filter(|it| !is_placeholder(it))?, reference.get("namespace")?);
        let to = field.text().filter(|it| *it != from && !it.is_empty() && !reference.has_placeholder())?;
        let (group, kind) = (reference.text_at("group").unwrap_or_default(), reference.text_at("kind").unwrap_or(default_kind));
        Some(Self { holder, from, field, to, group, kind, name: reference.text_at("name")? })
    }

    /// Whether a grant in the namespace of the target may allow it.
    fn may_be_allowed_by(&self, grant: &Spec) -> bool {
        let is = |it: &Node, group: &str, kind: &str| it.text_at("group").unwrap_or_default() == group && it.text_at("kind") == Some(kind);
        let is_source = |it: &Node| is(it, GROUP, self.holder.kind()) && it.text_at("namespace") == Some(self.from);
        let is_target = |it: &Node| is(it, self.group, self.kind) && it.text_at("name").is_none_or(|name| name == self.name);
        !grant.is_complete()
            || grant.root.get("spec").is_some_and(Node::has_placeholder)
            || grant.root.select("spec.from.*").into_iter().any(is_source) && grant.root.select("spec.to.*").into_iter().any(is_target)
    }
}

fn finding(cluster: &Cluster, grants: &Grants<'_>, it: &Crossing<'_>) -> Option<Candidate> {
    let beside: Vec<&Spec> = [Some(it.to), None].iter().filter_map(|key| grants.get(key)).flatten().copied().collect();
    if beside.iter().any(|grant| it.may_be_allowed_by(grant)) {
        return None;
    }
    let nearest = beside.first().copied().or(cluster.graph.of_kind("ReferenceGrant").first());
    let (target, to) = (truncate(&format!("{} {}", it.kind, it.name), 80), truncate(it.to, 80));
    let mut proof = Proof::new(it.field.span, say!(note_cross_namespace));
    if let Some(grant) = nearest {
        proof = proof.and(grant.span, say!(note_referencegrant_not));
    }
    let title = say!(title, holder = described(&it.holder.id), target, to);
    Some(
        Candidate::with_severity(if nearest.is_some() { Severity::Warning } else { Severity::Info }, title)
            .likely()
            .about(&it.holder.id)
            .also(nearest.map(|grant| grant.id.clone()).into_iter().collect())
            .why(say!(why))
            .fix(say!(fix, to, group = GROUP, kind = it.holder.kind(), from = it.from, target))
            .run(describe(&it.holder.id, say!(shows_resolvedrefs_condition)))
            .run(command!("kubectl get referencegrants -A -o yaml").suggest(say!(shows_existing_referencegrants)))
            .proof(proof),
    )
}
