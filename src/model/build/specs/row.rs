//! The row of a table → [`Spec`]. Columns print their values as descriptions do, so they are read as the fields of one.

use crate::base::kind::Kind;
use crate::base::span::Span;
use crate::model::build::specs::described::nodes::{group, map};
use crate::model::build::specs::described::{self, pairs, selector};
use crate::model::cluster::Other;
use crate::model::spec::{Form, Node, Spec};
use crate::parse::outline::Field;

/// Each column with the label of the same value in a description.
const LABELS: [(&str, &str); 16] = [
    ("TYPE", "Type"),
    ("CLUSTER-IP", "IP"),
    ("SELECTOR", "Selector"),
    ("CLASS", "Ingress Class"),
    ("VOLUME", "Volume"),
    ("CAPACITY", "Capacity"),
    ("ACCESS MODES", "Access Modes"),
    ("STORAGECLASS", "StorageClass"),
    ("VOLUMEMODE", "VolumeMode"),
    ("RECLAIM POLICY", "Reclaim Policy"),
    ("CLAIM", "Claim"),
    ("REFERENCE", "Reference"),
    ("MINPODS", "Min replicas"),
    ("MAXPODS", "Max replicas"),
    ("MIN AVAILABLE", "Min available"),
    ("MAX UNAVAILABLE", "Max unavailable"),
];

pub(super) fn spec(it: &Other) -> Spec {
    let span = it.sightings.last().copied().unwrap_or_default();
    let labels = cell(it, "LABELS", "Labels").and_then(|field| pairs("labels", &field));
    let root = map("", span, [group("metadata", [labels]), declared(it)]);
    Spec { id: it.id.clone(), form: Form::Row, root, span, is_partial: false, is_cut: false }
}

fn declared(it: &Other) -> Option<Node> {
    let mut fields: Vec<Field> = LABELS.iter().filter_map(|(column, label)| cell(it, column, label)).collect();
    match &it.id.kind {
        Kind::NetworkPolicy => {
            let chosen = it.fields.get("POD-SELECTOR")?;
            group("spec", [selector("podSelector", &chosen.value, chosen.span)])
        }
        Kind::Service => {
            fields.extend(cell(it, "EXTERNAL-IP", "External Name").filter(|_| it.field_text(&["TYPE"]) == "ExternalName"));
            fields.extend(ports(it));
            described::spec(&Kind::Service, &fields)
        }
        // The graph looks for the selector of every controller's row in `matchLabels`.
        Kind::ReplicationController => described::spec(&Kind::ReplicaSet, &fields),
        kind => described::spec(kind, &fields),
    }
}

fn cell(it: &Other, column: &str, label: &str) -> Option<Field> {
    it.fields.get(column).filter(|seen| !matches!(seen.value.as_str(), "N/A" | "<none>")).map(|seen| field(label, &seen.value, seen.span))
}

fn field(label: &str, value: &str, span: Span) -> Field {
    Field { key: label.to_owned(), value: value.to_owned(), span, ..Field::default() }
}

/// `80:30080/TCP,53/UDP`.
fn ports(it: &Other) -> Vec<Field> {
    let Some(seen) = it.fields.get("PORT(S)") else { return Vec::new() };
    let mut fields = Vec::new();
    for (numbers, protocol) in seen.value.split(',').filter_map(|port| port.split_once('/')) {
        let labelled = ["Port", "NodePort"].into_iter().zip(numbers.split(':'));
        fields.extend(labelled.map(|(label, number)| field(label, &format!("{number}/{protocol}"), seen.span)));
    }
    fields
}
