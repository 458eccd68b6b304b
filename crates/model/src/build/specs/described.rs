//! `kubectl describe` → a tree in the shape of the API. What a description does not show is absent.
//! Source: kubectl's describers (`staging/src/k8s.io/kubectl/pkg/describe/describe.go`).

mod container;
mod custom;
mod labels;
mod network;
pub(super) mod nodes;
mod pod;
mod policy;
mod rbac;
mod settings;
#[cfg(test)]
mod tests;

use porthole_base::kind::Kind;
use porthole_base::strings::MASK;
use porthole_read::parse::outline::{Field, find};
use porthole_read::parse::record::Described;

pub(in crate::build) use self::labels::{pairs, selector};
use self::nodes::{copied, group, known, list, map, text};
pub(super) use self::pod::template;
use crate::spec::Node;

/// The fields of a described object; `None` if the description shows none.
pub(super) fn root(kind: &Kind, it: &Described) -> Option<Node> {
    let fields = it.fields.as_slice();
    // The ReplicaSets and Jobs of a controller repeat its template.
    let is_copy = matches!(kind, Kind::ReplicaSet | Kind::Job) && known(fields, "Controlled By").is_some();
    let mut entries = vec![copied(fields, "API Version", "apiVersion"), metadata(fields)];
    match kind {
        Kind::Role | Kind::ClusterRole => entries.push(rbac::rules(fields)),
        Kind::RoleBinding | Kind::ClusterRoleBinding => entries.extend([rbac::role_ref(fields), rbac::subjects(fields)]),
        Kind::Secret => entries.extend([copied(fields, "Type", "type"), data(fields)]),
        Kind::ConfigMap => entries.push(data(fields)),
        _ if is_copy => {}
        _ => entries.push(spec(kind, fields).or_else(|| custom::body(kind, fields))),
    }
    Some(map("", it.span, entries)).filter(|root| !root.children().is_empty())
}

/// The `spec` of a kind that has a describer of its own.
pub(super) fn spec(kind: &Kind, fields: &[Field]) -> Option<Node> {
    match kind {
        Kind::Pod => pod::spec(fields),
        Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet | Kind::ReplicaSet | Kind::ReplicationController | Kind::Job => {
            pod::controller(kind, fields)
        }
        Kind::CronJob => pod::cron_job(fields),
        Kind::Service => network::service(fields),
        Kind::Ingress => network::ingress(fields),
        Kind::NetworkPolicy => policy::spec(fields),
        Kind::PersistentVolumeClaim => settings::claim(fields),
        Kind::PersistentVolume => settings::volume(fields),
        Kind::HorizontalPodAutoscaler => settings::autoscaler(fields),
        Kind::PodDisruptionBudget => settings::budget(fields),
        Kind::ResourceQuota => settings::quota(fields),
        _ => None,
    }
}

/// The keys of a ConfigMap or Secret. The reader skips their values.
fn data(fields: &[Field]) -> Option<Node> {
    let keys = fields.iter().filter(|field| field.key.is_empty() && field.value.starts_with("Data")).flat_map(|field| &field.children);
    group("data", keys.map(|key| text(key.raw.trim().trim_end_matches(':'), MASK, key.span)))
}

/// The `metadata` of an object or of a pod template.
fn metadata(fields: &[Field]) -> Option<Node> {
    let owner = known(fields, "Controlled By").and_then(|it| {
        let (kind, name) = it.value.split_once('/')?;
        Some(list("ownerReferences", it.span, [map("", it.span, [text("kind", kind, it.span), text("name", name, it.span)])]))
    });
    let own = find(fields, "Labels").and_then(|it| pairs("labels", it));
    let annotations = find(fields, "Annotations").and_then(labels::annotations);
    group("metadata", [copied(fields, "Name", "name"), copied(fields, "Namespace", "namespace"), own, annotations, owner])
}
