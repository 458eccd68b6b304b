//! Described pods, and the controllers that have a template for them.

use porthole_base::kind::Kind;
use porthole_read::parse::outline::Field;

use crate::build::specs::described::container::container;
use crate::build::specs::described::labels::{pairs, selector};
use crate::build::specs::described::metadata;
use crate::build::specs::described::nodes::{below, copied, copied_scalar, group, known, map, scalar, series, text};
use crate::spec::Node;

/// The `spec` of a pod or of a template.
pub(super) fn spec(fields: &[Field]) -> Option<Node> {
    let each =
        |label: &str, key: &str, read: fn(&Field) -> Node| series(key, below(fields, label).iter().filter(|it| is_named(it)).map(read));
    group(
        "spec",
        [
            copied(fields, "Service Account", "serviceAccountName"),
            each("Init Containers", "initContainers", container),
            each("Containers", "containers", container),
            each("Volumes", "volumes", volume),
            known(fields, "Node-Selectors").and_then(|it| pairs("nodeSelector", it)),
        ],
    )
}

/// Whether a line is the heading of a container or a volume.
fn is_named(field: &Field) -> bool {
    !field.key.is_empty() && !field.key.contains(' ') && field.value.is_empty()
}

pub(super) fn controller(kind: &Kind, fields: &[Field]) -> Option<Node> {
    let chosen = known(fields, "Selector").and_then(|it| match kind {
        Kind::ReplicationController => pairs("selector", it),
        _ => selector("selector", &it.value, it.span),
    });
    let claims = below(fields, "Volume Claims").iter().filter(|it| it.key == "Name");
    let claims = claims.map(|it| map("", it.span, [group("metadata", [text("name", &it.value, it.span)])]));
    group("spec", [chosen, replicas(fields), template(fields), series("volumeClaimTemplates", claims)])
}

pub(super) fn cron_job(fields: &[Field]) -> Option<Node> {
    group("spec", [copied(fields, "Schedule", "schedule"), group("jobTemplate", [group("spec", [template(fields)])])])
}

pub(in crate::build::specs) fn template(fields: &[Field]) -> Option<Node> {
    let inner = below(fields, "Pod Template");
    group("template", [metadata(inner), spec(inner)])
}

/// `3 desired | 3 updated` or `2 current / 3 desired`. Old releases print the address of a StatefulSet's number, which is too large.
fn replicas(fields: &[Field]) -> Option<Node> {
    let field = known(fields, "Replicas")?;
    let number = field.value.split_once(" desired")?.0.rsplit(' ').next()?;
    number.parse::<i32>().is_ok().then(|| scalar("replicas", number, field.span))
}

fn volume(field: &Field) -> Node {
    let inner = field.children.as_slice();
    let optional = || copied_scalar(inner, "Optional", "optional");
    let source = known(inner, "Type").and_then(|it| match it.value.split(' ').next()? {
        "ConfigMap" => group("configMap", [copied(inner, "Name", "name"), optional()]),
        "Secret" => group("secret", [copied(inner, "SecretName", "secretName"), optional()]),
        "PersistentVolumeClaim" => group("persistentVolumeClaim", [copied(inner, "ClaimName", "claimName")]),
        "HostPath" => group("hostPath", [copied(inner, "Path", "path")]),
        "EmptyDir" => Some(map("emptyDir", it.span, [copied(inner, "Medium", "medium")])),
        "Projected" => {
            group("projected", [series("sources", inner.iter().zip(inner.iter().skip(1)).map(|(name, next)| projection(name, next)))])
        }
        _ => None,
    });
    map("", field.span, [Some(text("name", &field.key, field.span)), source])
}

/// A source of a projected volume, whose next line says whether it is optional.
fn projection(name: &Field, next: &Field) -> Option<Node> {
    let key = match name.key.as_str() {
        "ConfigMapName" => "configMap",
        "SecretName" => "secret",
        _ => return None,
    };
    let optional = match next.value.as_str() {
        "<nil>" => None,
        "true" | "false" if next.key.contains("Optional") => Some(scalar("optional", &next.value, next.span)),
        // Older releases print the address of the flag, so it is unknown whether the pod needs this source.
        _ => return None,
    };
    group("", [group(key, [Some(text("name", &name.value, name.span)), optional])])
}
