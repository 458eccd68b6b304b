//! Describes a broken reference by name: what it refers to, what exists instead, and the edit that fixes it.

use porthole_model::graph::{Break, Reference, Relation, is_sibling, words};
use porthole_model::query::pods::list_names;
use porthole_model::spec::{Node, ServicePort};

use crate::families::selection::namespace_line;
use crate::families::wiring::described;
use crate::prelude::*;
use crate::texts::families_broken_names as texts;

/// How a broken name differs from its target.
pub(crate) struct Misnamed {
    /// Completes "it refers to Kind name, …".
    pub but: Wording,
    pub fix: Wording,
    /// The other end, if there is one.
    pub also: Vec<ObjectRef>,
    pub confidence: Confidence,
    pub proof: Proof<Wording>,
}

/// `None` unless the name is broken, as opposed to a key or a port.
pub(crate) fn misnamed(cluster: &Cluster, holder: &Spec, reference: &Reference) -> Option<Misnamed> {
    let (kind, name) = (reference.wanted.kind.name(), reference.wanted.name.as_str());
    let is_listed = cluster.scope.covering(&reference.wanted.kind, reference.wanted.namespace.as_deref()).is_some();
    let confidence = if is_listed { Confidence::Certain } else { Confidence::Likely };
    let proof = Proof::new(reference.field.span, say!(note_referenced_name));
    // A similar name is no reason to change who has a permission.
    let is_about_access = matches!(kind, "ServiceAccount" | "Role" | "ClusterRole");
    Some(match reference.broken()? {
        Break::NearMiss(id) if !is_about_access && belongs_elsewhere(cluster, reference, id) => Misnamed {
            but: if is_listed { say!(not_exist) } else { say!(but_here_called, kind, other = id.name) },
            fix: ask_if_meant(reference, &id.name),
            also: vec![id.clone()],
            confidence,
            proof: proof.and(cluster.graph.spec(id)?.span, say!(note_name_exists)),
        },
        Break::NearMiss(id) => Misnamed {
            but: say!(but_here_called, kind, other = id.name),
            fix: if is_about_access {
                say!(fix_check_meant, name, other = id.name, kind)
            } else if is_listed {
                say!(fix_change, name, other = id.name)
            } else {
                say!(fix_change_unless, name, other = id.name, kind)
            },
            also: vec![id.clone()],
            confidence,
            proof: proof
                .and(cluster.graph.spec(id)?.span, say!(note_name_exists))
                .with_edit(Edit::replace(holder, &reference.field, name, &id.name).filter(|_| !is_about_access)),
        },
        Break::OtherNamespace(id) => {
            let (own, other) = (reference.wanted.namespace.as_deref()?, id.namespace.as_deref()?);
            // No text shows whether two namespaces are parts of one application or two environments, so there is no edit.
            let fix = match qualified_name(holder, reference, other) {
                Some(qualified) => say!(fix_other_namespace, qualified, kind, name, own, other),
                None => say!(fix_put_same, holder = described(&holder.id), target = described(id)),
            };
            Misnamed {
                but: say!(namespace_not, own, other),
                fix,
                also: vec![id.clone()],
                confidence,
                proof: proof.and(namespace_line(cluster.graph.spec(id)?), say!(note_other_namespace)),
            }
        }
        Break::Missing(list) => Misnamed {
            but: say!(not_exist),
            fix: say!(fix_correct_name, name),
            also: Vec::new(),
            confidence,
            proof: proof.and(*list, say!(note_missing_list)),
        },
        Break::NoKey(_) | Break::NoPort => return None,
    })
}

/// Whether an object that resembles the target of a reference has a purpose or an owner of its own.
fn belongs_elsewhere(cluster: &Cluster, reference: &Reference, similar: &ObjectRef) -> bool {
    let (wanted, found) = (words(&reference.wanted.name), words(&similar.name));
    let is_named_after_holder = words(&reference.from.name).iter().any(|word| wanted.contains(word) && !found.contains(word));
    let is_exclusive = similar.kind == Kind::PersistentVolumeClaim || reference.relation == Relation::Scales || is_named_after_holder;
    is_sibling(&reference.wanted.name, &similar.name) || is_exclusive && has_other_user(cluster, reference, similar)
}

/// Whether another object uses `target` in the way that the holder of a reference would.
pub(crate) fn has_other_user(cluster: &Cluster, reference: &Reference, target: &ObjectRef) -> bool {
    cluster.graph.references_to(target).any(|other| other.relation == reference.relation && other.from != reference.from)
}

/// The fix for a missing target if nothing proves that `other` can replace it.
pub(crate) fn ask_if_meant(reference: &Reference, other: &str) -> Wording {
    say!(fix_ask_if_meant, kind = reference.wanted.kind.name(), name = reference.wanted.name, other)
}

/// The name with its namespace, for references that can hold both in one field and hold only the name so far.
fn qualified_name(holder: &Spec, reference: &Reference, namespace: &str) -> Option<String> {
    let name = reference.wanted.name.as_str();
    let text = reference.field.text()?;
    if text.contains(&format!("{name}.")) || text.contains(&format!("/{name}")) && !text.contains("://") {
        return None;
    }
    match (holder.kind(), &reference.wanted.kind) {
        ("VirtualService", Kind::Service) => Some(format!("{name}.{namespace}.svc.cluster.local")),
        ("VirtualService", _) => Some(format!("{namespace}/{name}")),
        _ if reference.relation == Relation::Calls => Some(format!("{name}.{namespace}")),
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
    by_target.or(ports.first().filter(|only| ports.len() == 1 && serves_clients(service, only.name))).copied()
}

/// Whether a port has no name, or one that marks it as the main port of a Service. Any other may be for metrics or a debugger.
pub(crate) fn serves_clients(service: &Spec, port_name: Option<&Node>) -> bool {
    port_name.and_then(Node::text).is_none_or(|name| matches!(name, "http" | "https" | "grpc" | "web") || service.name().contains(name))
}
