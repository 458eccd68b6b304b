//! A route or a Gateway uses an object of another namespace without a `ReferenceGrant`.
//! Source: kubernetes-sigs/gateway-api, `apis/v1beta1/referencegrant_types.go`.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::strings::truncate;
use porthole_model::spec::{Node, is_placeholder};

use crate::families::wiring::{describe, described, is_unchosen};
use crate::prelude::*;
use crate::texts::rules_gateway_reference_not_granted as texts;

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

/// The group, kind and namespace of a source.
type Source<'a> = (&'a str, &'a str, &'a str);
/// The group, kind and name of a target. Without a name, it is every object of that kind.
type Target<'a> = (&'a str, &'a str, Option<&'a str>);

/// What the pasted grants of one namespace allow.
struct Granted<'a> {
    first: &'a Spec,
    pairs: BTreeSet<(Source<'a>, Target<'a>)>,
    /// Whether one of them was not pasted whole, or has a placeholder.
    may_allow_anything: bool,
}

/// By the namespace of the grants; under `None` if it may be any.
type Grants<'a> = BTreeMap<Option<&'a str>, Granted<'a>>;

/// The API server refuses a grant with more sources or more targets.
const MAX_ITEMS: usize = 16;

impl<'a> Granted<'a> {
    fn add(&mut self, grant: &'a Spec) {
        let (sources, targets) = (grant.root.select("spec.from.*"), grant.root.select("spec.to.*"));
        if !grant.is_complete() || grant.root.get("spec").is_some_and(Node::has_placeholder) || sources.len().max(targets.len()) > MAX_ITEMS
        {
            self.may_allow_anything = true;
            return;
        }
        let text = |item: &'a Node, key: &str| item.text_at(key).unwrap_or_default();
        for source in sources {
            let source = (text(source, "group"), text(source, "kind"), text(source, "namespace"));
            self.pairs.extend(targets.iter().map(|target| (source, (text(target, "group"), text(target, "kind"), target.text_at("name")))));
        }
    }

    fn may_allow(&self, crossing: &Crossing<'a>) -> bool {
        let source = (GROUP, crossing.holder.kind(), crossing.from);
        let allows = |name| self.pairs.contains(&(source, (crossing.group, crossing.kind, name)));
        self.may_allow_anything || allows(None) || allows(Some(crossing.name))
    }
}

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
        let empty = || Granted { first: grant, pairs: BTreeSet::new(), may_allow_anything: false };
        grants.entry(grant.namespace().filter(|it| !is_placeholder(it))).or_insert_with(empty).add(grant);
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
}

fn finding<'a>(cluster: &'a Cluster, grants: &Grants<'a>, it: &Crossing<'a>) -> Option<Candidate> {
    let beside: Vec<&Granted<'a>> = [Some(it.to), None].iter().filter_map(|key| grants.get(key)).collect();
    if beside.iter().any(|granted| granted.may_allow(it)) {
        return None;
    }
    let nearest = beside.first().map(|granted| granted.first).or(cluster.graph.of_kind("ReferenceGrant").first());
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
