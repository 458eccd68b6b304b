//! Describes a broken reference by name: what it refers to, what exists instead, and the edit that fixes it.

use crate::diagnose::families::selection::namespace_line;
use crate::diagnose::families::wiring::described;
use crate::diagnose::rule::prelude::*;
use crate::model::graph::{Break, Link as Reference, Relation};
use crate::model::query::pods::list_names;
use crate::model::spec::ServicePort;

/// How a broken name differs from its target.
pub(crate) struct Misnamed {
    /// Completes "it refers to Kind name, …".
    pub but: Phrase,
    pub fix: Phrase,
    /// The other end, if there is one.
    pub also: Vec<ObjectRef>,
    pub confidence: Confidence,
    pub proof: Proof,
}

/// `None` unless the name is broken, as opposed to a key or a port.
pub(crate) fn misnamed(cluster: &Cluster, holder: &Spec, link: &Reference) -> Option<Misnamed> {
    let (kind, name) = (link.wanted.kind.name(), link.wanted.name.as_str());
    let is_listed = cluster.scope.covering(&link.wanted.kind, link.wanted.namespace.as_deref()).is_some();
    let confidence = if is_listed { Confidence::Certain } else { Confidence::Likely };
    let proof = Proof::new(link.field.span, phrase!("the referenced name", "它引用的名称"));
    // A similar name is no reason to change who has a permission.
    let is_about_access = matches!(kind, "ServiceAccount" | "Role" | "ClusterRole");
    Some(match link.broken()? {
        Break::NearMiss(id) => Misnamed {
            but: phrase!("but the {kind} here is called {other}", "但这里的 {kind} 名为 {other}", kind = kind, other = id.name),
            fix: if is_about_access {
                phrase!(
                    "Check which {kind} was meant, and create {name} if it is missing. Use {other} only if you know that it is the one: \
                    that changes who has which permissions.",
                    "确认原本要引用哪个 {kind}；如果缺少 {name}，请创建它。只有确定应当是 {other} 时才改用它：这会改变权限的归属。",
                    name = name,
                    other = id.name,
                    kind = kind
                )
            } else if is_listed {
                phrase!("Change {name} to {other}.", "把 {name} 改为 {other}。", name = name, other = id.name)
            } else {
                phrase!(
                    "Change {name} to {other}, unless {kind} {name} exists in the cluster and was not pasted.",
                    "把 {name} 改为 {other}，除非集群中另有未粘贴的 {kind} {name}。",
                    name = name,
                    other = id.name,
                    kind = kind
                )
            },
            also: vec![id.clone()],
            confidence,
            proof: proof
                .and(cluster.graph.spec(id)?.span, phrase!("the name that exists", "实际存在的名称"))
                .with_edit(Edit::replace(holder, &link.field, name, &id.name).filter(|_| !is_about_access)),
        },
        Break::OtherNamespace(id) => {
            let (own, other) = (link.wanted.namespace.as_deref()?, id.namespace.as_deref()?);
            let qualified = qualified_name(holder, link, other);
            let fix = match &qualified {
                Some(qualified) => phrase!("Use `{qualified}`.", "改写为 `{qualified}`。", qualified = qualified),
                None => phrase!(
                    "Put {holder} and {target} in the same namespace, or set the namespace in the reference if it has such a field.",
                    "把 {holder} 和 {target} 放入同一命名空间；如果该引用有命名空间字段，也可以在其中写明。",
                    holder = described(&holder.id),
                    target = described(id)
                ),
            };
            Misnamed {
                but: phrase!(
                    "which is in namespace {other}, not {own}",
                    "但它位于命名空间 {other}，而不是 {own}",
                    own = own,
                    other = other
                ),
                fix,
                also: vec![id.clone()],
                confidence,
                proof: proof
                    .and(namespace_line(cluster.graph.spec(id)?), phrase!("the other namespace", "另一个命名空间"))
                    .with_edit(qualified.and_then(|it| Edit::replace(holder, &link.field, name, &it))),
            }
        }
        Break::Missing(list) => Misnamed {
            but: phrase!("which does not exist", "但它不存在"),
            fix: phrase!(
                "Correct the name, or create {name} in the same namespace.",
                "更正名称，或在同一命名空间创建 {name}。",
                name = name
            ),
            also: Vec::new(),
            confidence,
            proof: proof.and(*list, phrase!("missing from this list", "列表中没有它")),
        },
        Break::NoKey(_) | Break::NoPort => return None,
    })
}

/// The name with its namespace, for references that can hold both in one field and hold only the name so far.
fn qualified_name(holder: &Spec, link: &Reference, namespace: &str) -> Option<String> {
    let name = link.wanted.name.as_str();
    let text = link.field.text()?;
    if text.contains(&format!("{name}.")) || text.contains(&format!("/{name}")) && !text.contains("://") {
        return None;
    }
    match (holder.kind(), &link.wanted.kind) {
        ("VirtualService", Kind::Service) => Some(format!("{name}.{namespace}.svc.cluster.local")),
        ("VirtualService", _) => Some(format!("{namespace}/{name}")),
        _ if link.relation == Relation::Calls => Some(format!("{name}.{namespace}")),
        _ => None,
    }
}

/// The ports of a Service as a list: `80 (http), 443`.
pub(crate) fn printed_ports(service: &Spec) -> String {
    let print = |port: &ServicePort<'_>| {
        let number = port.number.text().unwrap_or_default();
        port.name.and_then(|it| it.text()).map_or_else(|| number.to_owned(), |name| format!("{number} ({name})"))
    };
    let all: Vec<String> = service.service_ports().iter().map(print).collect();
    list_names(all.iter().map(String::as_str))
}

/// The Service port that was probably meant by `wrong`: the one with that target port, or else the only one.
pub(crate) fn meant_port<'a>(service: &'a Spec, wrong: &str) -> Option<ServicePort<'a>> {
    let ports = service.service_ports();
    let by_target = ports.iter().find(|it| it.target.is_some_and(|target| target.text() == Some(wrong)));
    by_target.or(ports.first().filter(|_| ports.len() == 1)).copied()
}
