//! A route or a Gateway uses an object of another namespace without a `ReferenceGrant`.
//! Source: kubernetes-sigs/gateway-api, `apis/v1beta1/referencegrant_types.go`.

use std::collections::BTreeMap;

use crate::base::strings::truncate;
use crate::diagnose::families::wiring::{describe, described, is_unchosen};
use crate::diagnose::rule::prelude::*;
use crate::model::spec::{Node, is_placeholder};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "A route or Gateway references an object in another namespace without a ReferenceGrant.",
        "路由或 Gateway 使用了其他命名空间的对象，但没有 ReferenceGrant。"
    ),
    needs: "kubectl get gateways,httproutes,referencegrants -A -o yaml",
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

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut grants = Grants::new();
    for grant in cluster.graph.of_kind("ReferenceGrant") {
        grants.entry(grant.namespace().filter(|it| !is_placeholder(it))).or_default().push(grant);
    }
    let mut found = Vec::new();
    for (kinds, path, kind) in REFERENCES {
        for holder in kinds.split('|').flat_map(|it| cluster.graph.of_kind(it)).filter(|it| is_checked(cluster, it)) {
            let mut crossings = holder.root.select(path).into_iter().filter_map(|it| Crossing::new(holder, it, kind));
            found.extend(crossings.find_map(|it| finding(cluster, &grants, &it)));
        }
    }
    found
}

fn is_checked(cluster: &Cluster, holder: &Spec) -> bool {
    // A route of a mesh has Services as parents, and needs no grant.
    let parents = holder.root.select("spec.parentRefs.*");
    let is_of_mesh = !parents.is_empty() && parents.iter().all(|it| it.text_at("kind").is_some_and(|kind| kind.starts_with("Service")));
    let says = |word: &str| cluster.others.get(&holder.id).is_some_and(|it| it.fields.values().any(|field| field.value == word));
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

fn finding(cluster: &Cluster, grants: &Grants<'_>, it: &Crossing<'_>) -> Option<Finding> {
    let beside: Vec<&Spec> = [Some(it.to), None].iter().filter_map(|key| grants.get(key)).flatten().copied().collect();
    if beside.iter().any(|grant| it.may_be_allowed_by(grant)) {
        return None;
    }
    let nearest = beside.first().copied().or(cluster.graph.of_kind("ReferenceGrant").first());
    let (target, to) = (truncate(&format!("{} {}", it.kind, it.name), 80), truncate(it.to, 80));
    let mut proof = Proof::new(it.field.span, phrase!("the cross-namespace reference", "对其他命名空间的引用"));
    if let Some(grant) = nearest {
        proof = proof.and(grant.span, phrase!("a ReferenceGrant that does not cover this reference", "未涵盖该引用的 ReferenceGrant"));
    }
    let title = phrase!(
        "{holder} references {target} in namespace {to}, but no pasted ReferenceGrant allows it",
        "{holder} 使用了命名空间 {to} 中的 {target}，但粘贴的内容中没有允许该引用的 ReferenceGrant",
        holder = described(&it.holder.id),
        target = target,
        to = to
    );
    Some(
        Finding::with_severity(if nearest.is_some() { Severity::Warning } else { Severity::Info }, title)
            .likely()
            .about(&it.holder.id)
            .also(nearest.map(|grant| grant.id.clone()).into_iter().collect())
            .why(phrase!(
                "A cross-namespace reference requires a ReferenceGrant in the target's namespace. Without one, the controller \
                reports RefNotPermitted, and requests that depend on the target fail.",
                "跨命名空间的引用需要目标所在命名空间中有 ReferenceGrant。否则控制器会报告 RefNotPermitted，依赖该目标的请求都会失败。"
            ))
            .fix(phrase!(
                "Create a ReferenceGrant in {to} with `from` set to group {group}, kind {kind} and namespace {from}, and with \
                `to` covering {target}.",
                "在 {to} 中创建 ReferenceGrant：`from` 的 group 为 {group}、kind 为 {kind}、namespace 为 {from}，`to` 涵盖 {target}。",
                to = to,
                group = GROUP,
                kind = it.holder.kind(),
                from = it.from,
                target = target
            ))
            .run(describe(&it.holder.id, phrase!("the ResolvedRefs condition and its reason", "ResolvedRefs 状况及其原因")))
            .run(command!("kubectl get referencegrants -A -o yaml").step(phrase!("the existing ReferenceGrants", "存在哪些授权")))
            .proof(proof),
    )
}
