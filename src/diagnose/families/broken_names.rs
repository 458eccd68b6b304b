//! Describes a broken reference by name: what it refers to, what exists instead, and the edit that fixes it.

use crate::diagnose::families::selection::namespace_line;
use crate::diagnose::families::wiring::described;
use crate::diagnose::prelude::*;
use crate::diagnose::texts::families_broken_names as texts;
use crate::model::graph::{Break, Link as Reference, Relation};
use crate::model::query::pods::list_names;
use crate::model::spec::ServicePort;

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
pub(crate) fn misnamed(cluster: &Cluster, holder: &Spec, link: &Reference) -> Option<Misnamed> {
    let (kind, name) = (link.wanted.kind.name(), link.wanted.name.as_str());
    let is_listed = cluster.scope.covering(&link.wanted.kind, link.wanted.namespace.as_deref()).is_some();
    let confidence = if is_listed { Confidence::Certain } else { Confidence::Likely };
    let proof = Proof::new(link.field.span, say!(note_referenced_name));
    // A similar name is no reason to change who has a permission.
    let is_about_access = matches!(kind, "ServiceAccount" | "Role" | "ClusterRole");
    Some(match link.broken()? {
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
                .with_edit(Edit::replace(holder, &link.field, name, &id.name).filter(|_| !is_about_access)),
        },
        Break::OtherNamespace(id) => {
            let (own, other) = (link.wanted.namespace.as_deref()?, id.namespace.as_deref()?);
            let qualified = qualified_name(holder, link, other);
            let fix = match &qualified {
                Some(qualified) => say!(fix_use, qualified),
                None => say!(fix_put_same, holder = described(&holder.id), target = described(id)),
            };
            Misnamed {
                but: say!(namespace_not, own, other),
                fix,
                also: vec![id.clone()],
                confidence,
                proof: proof
                    .and(namespace_line(cluster.graph.spec(id)?), say!(note_other_namespace))
                    .with_edit(qualified.and_then(|it| Edit::replace(holder, &link.field, name, &it))),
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
