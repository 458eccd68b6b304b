//! The cells that need the whole object, because the model does not keep their fields.

use porthole_base::kind::Kind;
use porthole_base::time::Stamp;
use porthole_base::time::duration::human_duration;
use porthole_model::spec::Node;

use crate::drill::kubectl::tree::{joined, selector};

/// The kind, the column, the path of its values, and the cell if there are none.
const COPIED: [(&str, &str, &str, &str); 21] = [
    ("Event", "TYPE", "type", ""),
    ("Event", "REASON", "reason", ""),
    ("Event", "MESSAGE", "message|note", ""),
    ("Event", "SUBOBJECT", "involvedObject|regarding.fieldPath", ""),
    ("Event", "COUNT", "count", "1"),
    ("EndpointSlice", "ADDRESSTYPE", "addressType", ""),
    ("EndpointSlice", "PORTS", "ports.*.port", "<unset>"),
    ("EndpointSlice", "ENDPOINTS", "endpoints.*.addresses.*", "<unset>"),
    ("Ingress", "CLASS", "spec.ingressClassName", "<none>"),
    ("Ingress", "HOSTS", "spec.rules.*.host", "*"),
    ("Ingress", "ADDRESS", "status.loadBalancer.ingress.*.ip|hostname", ""),
    ("CronJob", "SCHEDULE", "spec.schedule", ""),
    ("CronJob", "TIMEZONE", "spec.timeZone", "<none>"),
    ("CronJob", "CONTAINERS", "spec.jobTemplate.spec.template.spec.containers.*.name", ""),
    ("CronJob", "IMAGES", "spec.jobTemplate.spec.template.spec.containers.*.image", ""),
    ("PersistentVolume", "CAPACITY", "spec.capacity.storage", ""),
    ("PersistentVolume", "STATUS", "status.phase", ""),
    ("PersistentVolume", "STORAGECLASS", "spec.storageClassName", ""),
    ("StorageClass", "PROVISIONER", "provisioner", ""),
    ("", "CONTAINERS", "spec.template.spec.containers.*.name", ""),
    ("", "IMAGES", "spec.template.spec.containers.*.image", ""),
];

pub(super) fn cell(root: &Node, kind: &Kind, column: &str, now: Option<Stamp>) -> Option<String> {
    if let Some((.., path, otherwise)) = COPIED.iter().find(|(of, own, ..)| *own == column && (of.is_empty() || *of == kind.name())) {
        return Some(joined(root, path, otherwise).trim().replace('\n', " "));
    }
    let time = |paths: &[&str]| paths.iter().find_map(|path| Stamp::parse(root.text_at(path)?));
    let age = |paths: &[&str]| Some(human_duration(now?.0 - time(paths)?.0));
    Some(match (kind, column) {
        (_, "AGE") => age(&["metadata.creationTimestamp"])?,
        (_, "SELECTOR") => selector(root, "spec.selector"),
        (Kind::NetworkPolicy, "POD-SELECTOR") => selector(root, "spec.podSelector"),
        (Kind::Event, "LAST SEEN") => age(&["series.lastObservedTime", "lastTimestamp", "eventTime"])?,
        (Kind::Event, "FIRST SEEN") => age(&["firstTimestamp", "eventTime"])?,
        (Kind::Event, "SOURCE") => joined(root, "source.component|host", &joined(root, "reportingComponent", "")).replace(',', ", "),
        (Kind::Event, "OBJECT") => {
            format!(
                "{}/{}",
                joined(root, "involvedObject|regarding.kind", "").to_lowercase(),
                joined(root, "involvedObject|regarding.name", "")
            )
        }
        (Kind::ConfigMap | Kind::Secret, "DATA") => root.select("data|binaryData.*").len().to_string(),

        (Kind::Ingress, "PORTS") => if root.at("spec.tls").is_some() { "80, 443" } else { "80" }.to_owned(),
        (Kind::CronJob, "SUSPEND") => if root.is_true("spec.suspend") { "True" } else { "False" }.to_owned(),
        (Kind::CronJob, "ACTIVE") => root.select("status.active.*").len().to_string(),
        (Kind::CronJob, "LAST SCHEDULE") => age(&["status.lastScheduleTime"]).unwrap_or_else(|| "<none>".to_owned()),
        (Kind::Job, "COMPLETIONS") => format!("{}/{}", joined(root, "status.succeeded", "0"), joined(root, "spec.completions", "1")),
        (Kind::Job, "DURATION") => human_duration(time(&["status.completionTime"]).or(now)?.0 - time(&["status.startTime"])?.0),
        (Kind::Job, "STATUS") => {
            let last = root.select("status.conditions.*").into_iter().rfind(|condition| condition.text_at("status") == Some("True"));
            last.and_then(|condition| condition.text_at("type")).unwrap_or("Running").to_owned()
        }
        _ => return None,
    })
}
