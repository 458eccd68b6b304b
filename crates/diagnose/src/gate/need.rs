//! Whether anything suffers from a setting, needs the part that it breaks, or has just changed it.

use std::cell::OnceCell;
use std::collections::BTreeSet;

use porthole_base::time::{HOUR_SECS, Stamp};
use porthole_model::graph::{Break, Relation};
use porthole_model::spec::{Node, Selector};

use crate::prelude::*;

/// A newer object, edit or event may be what the user is asking about.
const JUST_CHANGED_SECS: i64 = HOUR_SECS;
/// The labels that name an application.
const NAME_LABELS: [&str; 4] = ["app", "app.kubernetes.io/name", "k8s-app", "name"];
/// When the pods behind a Service last changed. Source: kubernetes/api, `core/v1/annotation_key_constants.go`.
const LAST_CHANGE: &str = "metadata.annotations.endpoints.kubernetes.io/last-change-trigger-time";

pub(super) struct Needs<'a> {
    input: &'a Input<'a>,
    /// The words and addresses in the messages that are not over.
    mentioned: OnceCell<BTreeSet<&'a str>>,
    /// The namespaces and names of the applications, by the labels of all pods and revisions.
    names: OnceCell<BTreeSet<(Option<&'a str>, &'a str)>>,
    /// The namespaces and names of the objects and workloads with a recent event.
    active: OnceCell<BTreeSet<(Option<&'a str>, &'a str)>>,
}

impl<'a> Needs<'a> {
    pub(super) const fn new(input: &'a Input<'a>) -> Self {
        Self { input, mentioned: OnceCell::new(), active: OnceCell::new(), names: OnceCell::new() }
    }

    pub(super) fn concern(&self, setting: &Candidate) -> bool {
        if setting.objects().any(|id| self.has_victim(id)) {
            return true;
        }
        // A guess needs a victim.
        setting.confidence > Confidence::Possible && (self.is_used(setting) || setting.objects().any(|id| self.has_just_changed(id)))
    }

    /// Whether an open error names an object, or failing requests may need it.
    fn has_victim(&self, id: &ObjectRef) -> bool {
        let (input, object) = (self.input, self.input.others.get(id));
        let mentioned = self.mentioned.get_or_init(|| {
            let mut words = BTreeSet::new();
            for message in input.messages.iter().filter(|message| message.is_open()) {
                for word in message.statement.text.split(|c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '.') {
                    words.extend(word.split('.').chain([word.trim_end_matches('.')]));
                }
            }
            words
        });
        let address = object.map(|service| service.text_at("spec.clusterIP")).filter(|address| address.contains('.'));
        let is_stopped = object.and_then(Other::replicas).is_some_and(|replicas| replicas.wanted == 0);
        address.into_iter().chain([id.name.as_str()]).any(|word| mentioned.contains(word))
            || input.outages.iter().any(|outage| outage.needs.contains(&id) || (is_stopped && outage.subject.namespace == id.namespace))
    }

    /// Whether users, a route, a caller or a workload depend on the broken part.
    fn is_used(&self, setting: &Candidate) -> bool {
        let graph = &self.input.cluster.graph;
        let Some(service) = graph.spec(&setting.subject).filter(|spec| spec.id.kind == Kind::Service) else {
            return setting.subject.kind == Kind::Ingress;
        };
        // A ServiceMonitor selects a Service, but sends it no requests.
        let mut users = graph.references_to(&service.id).filter(|reference| reference.relation != Relation::Selects);
        let is_quoted = |field: &Node| setting.evidence.iter().any(|line| line.span == field.span);
        let ports = service.root.select("spec.ports.*");
        if let Some(at @ 1..) = ports.iter().position(|port| port.children().iter().any(is_quoted)) {
            // A further port is often spare, so a user must name it.
            let names = ports.get(at).map_or_default(|port| port.select("name|port"));
            return users.filter_map(|reference| reference.port.as_ref()).any(|port| names.iter().any(|name| name.text() == port.text()));
        }
        service.is_exposed() || users.next().is_some() || self.is_meant_for_workload(service)
    }

    /// Whether a selector matches nothing, but nearly matches a workload or names one of its revisions.
    fn is_meant_for_workload(&self, service: &Spec) -> bool {
        let graph = &self.input.cluster.graph;
        let Some(selection) = graph.selection(&service.id).filter(|reference| reference.targets.is_empty()) else { return false };
        let names = self.names.get_or_init(|| {
            let mut names = BTreeSet::new();
            for spec in graph.specs() {
                let labels = spec.pod_labels().or_else(|| spec.stored_template.as_ref()?.at("metadata.labels"));
                names.extend(NAME_LABELS.iter().filter_map(|key| Some((spec.namespace(), labels?.get(key)?.text()?))));
            }
            names
        });
        let mut pairs = Selector::new(&selection.field).pairs;
        pairs.retain(|pair| NAME_LABELS.contains(&pair.key.as_str()));
        let names_application =
            !pairs.is_empty() && pairs.iter().all(|pair| names.contains(&(service.namespace(), pair.text().unwrap_or_default())));
        names_application || matches!(selection.broken(), Some(Break::NearMiss(_) | Break::OtherNamespace(_)))
    }

    /// An object without a date may be new.
    fn has_just_changed(&self, id: &ObjectRef) -> bool {
        let input = self.input;
        let Some(object) = input.others.get(id) else { return false };
        let is_recent = |secs: Option<i64>| secs.is_none_or(|secs| secs <= JUST_CHANGED_SECS);
        let active = self.active.get_or_init(|| {
            let objects = input.event_history().filter(|event| is_recent(event.age_secs)).filter_map(|event| event.object.as_ref());
            objects.flat_map(|id| [id.workload(), (id.namespace.as_deref(), id.name.as_str())]).collect()
        });
        let endpoints = input.others.get(&ObjectRef { kind: Kind::Endpoints, ..id.clone() }).into_iter().chain(input.slices_of(id));
        let mut edits = endpoints.filter_map(|own| Stamp::parse(own.text_at(LAST_CHANGE))).chain(object.last_edit().map(|(_, time)| time));
        is_recent(input.age_of(object))
            || edits.any(|time| is_recent(input.since(object, time)))
            || active.contains(&(id.namespace.as_deref(), id.name.as_str()))
    }
}
