//! Described kinds with a few flat settings: claims, volumes, autoscalers, budgets and quotas.

use porthole_read::parse::outline::{Field, find};

use crate::build::specs::described::labels::selector;
use crate::build::specs::described::nodes::{below, copied, copied_scalar, group, known, map, scalar, series, text, words};
use crate::spec::Node;

/// The capacity of a claim is that of its volume, not what it requests, so it is left out.
pub(super) fn claim(fields: &[Field]) -> Option<Node> {
    group("spec", storage(fields).into_iter().chain([copied(fields, "Volume", "volumeName")]))
}

pub(super) fn volume(fields: &[Field]) -> Option<Node> {
    let own = [
        group("capacity", [copied(fields, "Capacity", "storage")]),
        copied(fields, "Reclaim Policy", "persistentVolumeReclaimPolicy"),
        reference(fields, "Claim", "claimRef", "namespace"),
    ];
    group("spec", storage(fields).into_iter().chain(own))
}

/// What claims and volumes have in common. An empty class may be absent or `""`, so it is left out.
fn storage(fields: &[Field]) -> [Option<Node>; 3] {
    let modes = known(fields, "Access Modes").and_then(|field| {
        series("accessModes", field.value.split(',').map(|it| access_mode(it.trim()).map(|mode| text("", mode, field.span))))
    });
    [copied(fields, "StorageClass", "storageClassName"), modes, copied(fields, "VolumeMode", "volumeMode")]
}

fn access_mode(short: &str) -> Option<&'static str> {
    match short {
        "RWO" => Some("ReadWriteOnce"),
        "ROX" => Some("ReadOnlyMany"),
        "RWX" => Some("ReadWriteMany"),
        "RWOP" => Some("ReadWriteOncePod"),
        _ => None,
    }
}

/// `shop/data` or `Deployment/web`. `first` is the key of what precedes the name.
fn reference(fields: &[Field], label: &str, key: &str, first: &str) -> Option<Node> {
    let field = known(fields, label)?;
    let (before, name) = field.value.split_once('/')?;
    group(key, [text(first, before, field.span), text("name", name, field.span)])
}

pub(super) fn autoscaler(fields: &[Field]) -> Option<Node> {
    group(
        "spec",
        [
            reference(fields, "Reference", "scaleTargetRef", "kind"),
            series("metrics", below(fields, "Metrics").iter().map(utilization)),
            copied_scalar(fields, "Min replicas", "minReplicas"),
            copied_scalar(fields, "Max replicas", "maxReplicas"),
        ],
    )
}

/// `resource cpu on pods  (as a percentage of request):  12% (6m) / 70%`.
fn utilization(field: &Field) -> Option<Node> {
    let span = field.span;
    let (name, rest) = field.raw.trim().strip_prefix("resource ")?.split_once(" on pods").filter(|(name, _)| !name.contains(' '))?;
    let percent = rest.rsplit_once("/ ")?.1.strip_suffix('%')?;
    let target = map("target", span, [text("type", "Utilization", span), scalar("averageUtilization", percent, span)]);
    group("", [text("type", "Resource", span), map("resource", span, [text("name", name, span), target])])
}

pub(super) fn budget(fields: &[Field]) -> Option<Node> {
    let chosen = find(fields, "Selector").and_then(|it| selector("selector", &it.value, it.span));
    group(
        "spec",
        [copied_scalar(fields, "Min available", "minAvailable"), copied_scalar(fields, "Max unavailable", "maxUnavailable"), chosen],
    )
}

/// The table `Resource  Used  Hard` is not indented.
pub(super) fn quota(fields: &[Field]) -> Option<Node> {
    let hard = fields.iter().filter(|it| it.key.is_empty()).map(|row| {
        let cells: Vec<&str> = row.value.split_whitespace().collect();
        let &[resource, _, hard] = cells.as_slice() else { return None };
        hard.starts_with(|it: char| it.is_ascii_digit()).then(|| text(resource, hard, row.span))
    });
    group("spec", [group("hard", hard), known(fields, "Scopes").and_then(|it| words("scopes", &it.value, it.span))])
}
