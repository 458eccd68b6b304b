//! The row of a table → [`Spec`]. Columns print their values as descriptions do, so they are read as the fields of one.

use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_read::parse::outline::Field;

use crate::build::specs::described::nodes::{group, map};
use crate::build::specs::described::{self, pairs, selector};
use crate::cluster::Other;
use crate::fields::printed_names;
use crate::spec::{Form, Node, Spec};

/// The fields whose column can be read like their line in a description.
const PATHS: [&str; 16] = [
    "spec.type",
    "spec.clusterIP",
    "spec.selector",
    "spec.ingressClassName",
    "spec.volumeName",
    "spec.capacity",
    "spec.accessModes",
    "spec.storageClassName",
    "spec.volumeMode",
    "spec.persistentVolumeReclaimPolicy",
    "spec.claimRef.name",
    "spec.scaleTargetRef",
    "spec.minReplicas",
    "spec.maxReplicas",
    "spec.minAvailable",
    "spec.maxUnavailable",
];

pub(super) fn spec(it: &Other) -> Spec {
    let span = it.sightings.last().copied().unwrap_or_default();
    let labels = cell(it, "metadata.labels").and_then(|field| pairs("labels", &field));
    let root = map("", span, [group("metadata", [labels]), declared(it)]);
    Spec::new(it.id.clone(), Form::Row, root, span)
}

fn declared(it: &Other) -> Option<Node> {
    let mut fields: Vec<Field> = PATHS.iter().filter_map(|path| cell(it, path)).collect();
    match &it.id.kind {
        Kind::NetworkPolicy => {
            let chosen = it.column("spec.podSelector")?;
            group("spec", [selector("podSelector", &chosen.value, chosen.span)])
        }
        Kind::Service => {
            fields.extend(cell(it, "spec.externalName").filter(|_| it.text_at("spec.type") == "ExternalName"));
            fields.extend(ports(it));
            described::spec(&Kind::Service, &fields)
        }
        // The graph looks for the selector of every controller's row in `matchLabels`.
        Kind::ReplicationController => described::spec(&Kind::ReplicaSet, &fields),
        kind => described::spec(kind, &fields),
    }
}

fn cell(it: &Other, path: &str) -> Option<Field> {
    let label = printed_names(path).1.first()?;
    it.column(path).filter(|seen| !matches!(seen.value.as_str(), "N/A" | "<none>")).map(|seen| field(label, &seen.value, seen.span))
}

fn field(label: &str, value: &str, span: Span) -> Field {
    Field { key: label.to_owned(), value: value.to_owned(), span, ..Field::default() }
}

/// `80:30080/TCP,53/UDP`.
fn ports(it: &Other) -> Vec<Field> {
    let Some(seen) = it.column("spec.ports") else { return Vec::new() };
    let mut fields = Vec::new();
    for (numbers, protocol) in seen.value.split(',').filter_map(|port| port.split_once('/')) {
        let labelled = ["Port", "NodePort"].into_iter().zip(numbers.split(':'));
        fields.extend(labelled.map(|(label, number)| field(label, &format!("{number}/{protocol}"), seen.span)));
    }
    fields
}
