//! The labels and annotations of one alert → its name, object and description.

use std::collections::BTreeMap;

use porthole_base::kind::Kind;
use porthole_base::span::{Seen, Span};
use porthole_base::strings::is_name;

use crate::parse::format::Sink;
use crate::parse::formats::alerts::Alert;
use crate::parse::log::said::truncate;
use crate::parse::record::Record;

pub(super) const NAME: &str = "alertname";
pub(super) const DESCRIPTIONS: [&str; 3] = ["description", "message", "summary"];
/// The labels that name an object. `pod`, `node` and `service` come last, because Prometheus also adds those of the target that it scrapes.
pub(super) const OBJECTS: [&str; 11] = [
    "deployment",
    "statefulset",
    "daemonset",
    "cronjob",
    "job_name",
    "persistentvolumeclaim",
    "horizontalpodautoscaler",
    "ingress",
    "pod",
    "node",
    "service",
];
/// These targets report on other objects.
const EXPORTERS: [&str; 3] = ["kube-state-metrics", "exporter", "kubelet"];
/// These alerts fire on purpose. Source: prometheus-operator/kube-prometheus, `general.libsonnet`.
const HEARTBEATS: [&str; 3] = ["Watchdog", "DeadMansSwitch", "InfoInhibitor"];

#[derive(Clone, Default)]
pub(super) struct Fields(BTreeMap<String, Seen<String>>);

impl Fields {
    pub(super) fn insert(&mut self, key: &str, value: &str, line: Span) {
        if !value.is_empty() {
            self.0.insert(key.to_ascii_lowercase(), Seen::new(truncate(value).to_owned(), line));
        }
    }

    pub(super) fn has(&self, key: &str) -> bool {
        self.0.contains_key(key)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns whether they are those of an alert.
    pub(super) fn emit(&self, is_firing: bool, sink: &mut dyn Sink) -> bool {
        // A template or a matcher of Alertmanager's configuration has the same key.
        let Some(name) = self.0.get(NAME).filter(|name| !name.value.contains("{{") && !name.value.starts_with('~')) else { return false };
        // Backticks would mark a part of the name as code.
        let name = Seen::new(name.value.replace('`', "'"), name.span);
        let mut states = ["status", "state", "alertstate"].into_iter().filter_map(|key| self.0.get(key));
        let is_quiet = states.any(|state| matches!(&*state.value.to_ascii_lowercase(), "resolved" | "pending" | "inactive" | "suppressed"));
        let mut alert = Alert {
            is_firing: is_firing && !is_quiet && !HEARTBEATS.contains(&name.value.as_str()),
            name,
            namespace: self.label("namespace").cloned(),
            object: None,
            description: DESCRIPTIONS.iter().find_map(|key| self.0.get(*key)).cloned(),
        };
        for key in OBJECTS {
            let Some(label) = self.label(key) else { continue };
            let is_described = alert.description.as_ref().is_some_and(|text| text.value.contains(&label.value));
            if is_described || !EXPORTERS.iter().any(|exporter| label.value.contains(exporter)) {
                alert.object = Some((Kind::parse(key.trim_end_matches("_name")), label.clone()));
                break;
            }
            alert.namespace = self.label("exported_namespace").cloned();
        }
        if let Some(text) = alert.description.as_ref().filter(|_| alert.object.is_none())
            && let Some((kind, namespace, name)) = object_in(&text.value)
        {
            alert.namespace = Some(Seen::new(namespace.to_owned(), text.span));
            alert.object = Some((kind, Seen::new(name.to_owned(), text.span)));
        }
        sink.record(Record::Alert(&alert));
        true
    }

    /// Prometheus renames a label of the metric if its target has the same one.
    fn label(&self, key: &str) -> Option<&Seen<String>> {
        self.0.get(&format!("exported_{key}")).or(self.0.get(key)).filter(|label| is_name(&label.value))
    }
}

/// `Pod shop/cart-1` in a sentence.
fn object_in(text: &str) -> Option<(Kind, &str, &str)> {
    text.split(' ').zip(text.split(' ').skip(1)).find_map(|(kind, path)| {
        let (namespace, name) = path.trim_matches(|c: char| !c.is_ascii_alphanumeric()).split_once('/')?;
        let kind = Kind::parse(kind);
        (kind.namespaced() == Some(true) && is_name(namespace) && is_name(name)).then_some((kind, namespace, name))
    })
}
