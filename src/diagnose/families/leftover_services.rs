//! The Services without pods that a dump or bundle shows to be old and unused. Most clusters have some, so they are notes.

use std::cell::OnceCell;
use std::collections::BTreeSet;

use crate::base::time::{HOUR_SECS, Stamp};
use crate::diagnose::families::wiring::is_unchosen;
use crate::diagnose::prelude::*;
use crate::diagnose::texts::families_leftover_services as texts;
use crate::model::graph::{Break, Link as Reference, Relation, words};
use crate::model::identity::backends;
use crate::model::spec::{Node, Selector};

/// A younger Service, event or change may be what the user is asking about.
const RECENT_SECS: i64 = 24 * HOUR_SECS;
/// The labels that name an application.
const NAME_LABELS: [&str; 4] = ["app", "app.kubernetes.io/name", "k8s-app", "name"];
/// When the pods behind a Service last changed. Source: kubernetes/api, `core/v1/annotation_key_constants.go`.
const LAST_CHANGE: &str = "metadata.annotations.endpoints.kubernetes.io/last-change-trigger-time";

pub(crate) struct LeftoverServices<'a> {
    input: &'a Input<'a>,
    /// Built for the first Service that is old and has no pods.
    traces: OnceCell<Traces<'a>>,
}

/// What the rest of the input has that a Service may be meant for, or be used by.
#[derive(Default)]
struct Traces<'a> {
    /// By namespace: the labels of all pods and templates, also those of earlier revisions.
    labels: BTreeSet<(Option<&'a str>, &'a str, &'a str)>,
    /// By namespace: the names of workloads, and of the objects with a recent event, as [`plain_name`] gives them.
    names: BTreeSet<(Option<&'a str>, String)>,
    /// The words and addresses in the messages that are not over.
    mentioned: BTreeSet<&'a str>,
    /// What failing requests need.
    needed: BTreeSet<&'a ObjectRef>,
}

impl<'a> LeftoverServices<'a> {
    pub(crate) const fn new(input: &'a Input<'a>) -> Self {
        Self { input, traces: OnceCell::new() }
    }

    pub(crate) fn contains(&self, id: &ObjectRef) -> bool {
        let cluster = self.input.cluster;
        let Some(service) = cluster.graph.spec(id).filter(|spec| id.kind == Kind::Service && is_unchosen(cluster, spec)) else {
            return false;
        };
        let Some(selection) = cluster.graph.selection(id) else { return false };
        // A ServiceMonitor selects a Service, but sends it no requests.
        let is_referenced = cluster.graph.links_to(id).any(|link| link.relation != Relation::Selects);
        if is_exposed(service) || is_referenced || !is_old(cluster, id) || has_target(cluster, selection) {
            return false;
        }
        !self.traces.get_or_init(|| Traces::new(self.input)).concern(service, &Selector::new(&selection.field))
    }

    /// Turns the finding about such a Service into a note.
    pub(crate) fn weigh(&self, finding: Candidate) -> Candidate {
        if !finding.is_alarm() || !self.contains(&finding.subject) {
            return finding;
        }
        if shows_routes(self.input, &finding.subject) {
            return Candidate { severity: Severity::Info, why: say!(why), fix: say!(fix), ..finding };
        }
        let routes = command!("kubectl get ingresses{of}", of = namespace_flag(&finding.subject)).suggest(say!(shows_routes));
        let next = std::iter::once(routes).chain(finding.next).collect();
        Candidate { severity: Severity::Info, why: say!(why).then(&say!(why_no_routes)), fix: say!(fix), next, ..finding }
    }
}

/// Whether the input would show an Ingress that uses a Service. `cluster-info dump` has none.
pub(crate) fn shows_routes(cluster: &Cluster, service: &ObjectRef) -> bool {
    cluster.scope.covering(&Kind::Ingress, service.namespace.as_deref()).is_some()
}

/// Monitoring charts add these for control-plane pods, which many distributions do not have.
pub(crate) fn is_for_scraping(service: &Spec) -> bool {
    service.is_headless() && service.namespace() == Some("kube-system")
}

fn is_exposed(service: &Spec) -> bool {
    service.root.text_at("spec.type").is_some_and(|kind| kind != "ClusterIP") || !service.root.select("spec.externalIPs.*").is_empty()
}

/// Whether the Service is over a day old, and neither it nor its endpoints have changed since.
fn is_old(cluster: &Cluster, id: &ObjectRef) -> bool {
    let has_changed = |endpoints: &Other| {
        Stamp::parse(endpoints.text_at(LAST_CHANGE)).is_some_and(|time| cluster.since(endpoints, time).is_none_or(|ago| ago <= RECENT_SECS))
    };
    let endpoints = cluster.others.get(&ObjectRef { kind: Kind::Endpoints, ..id.clone() });
    let Some(service) = cluster.others.get(id) else { return false };
    let was_edited = service.last_edit().is_some_and(|(_, time)| cluster.since(service, time).is_none_or(|ago| ago <= RECENT_SECS));
    let has_aged = cluster.age_of(service).is_some_and(|secs| secs > RECENT_SECS);
    has_aged && !was_edited && !endpoints.into_iter().chain(cluster.slices_of(id)).any(has_changed)
}

/// Whether a selector matches a pod or a template, or was evidently meant for one.
fn has_target(cluster: &Cluster, selection: &Reference) -> bool {
    !selection.targets.is_empty()
        || matches!(selection.broken(), Some(Break::NearMiss(_) | Break::OtherNamespace(_)))
        || !backends(cluster, &selection.from).pods.is_empty()
}

/// A name without its punctuation, and without words such as `svc`.
fn plain_name(name: &str) -> String {
    words(name).concat()
}

impl<'a> Traces<'a> {
    fn new(input: &'a Input<'a>) -> Self {
        let mut traces = Self::default();
        for spec in input.graph.specs() {
            let of_revision = spec.stored_template.as_ref().and_then(|template| template.at("metadata.labels"));
            let labels = spec.pod_labels().or(of_revision).into_iter().flat_map(Node::children);
            traces.labels.extend(labels.filter_map(|label| Some((spec.namespace(), label.key.as_str(), label.text()?))));
        }
        for pod in input.pods.values() {
            let namespace = pod.id.namespace.as_deref();
            traces.labels.extend(pod.labels.iter().map(|(key, value)| (namespace, key.as_str(), value.as_str())));
        }
        let events = input.event_history().filter(|event| event.age_secs.is_none_or(|age| age <= RECENT_SECS));
        let objects = input.graph.workloads().map(|spec| &spec.id).chain(events.filter_map(|event| event.object.as_ref()));
        for id in objects {
            let (namespace, workload) = id.workload();
            traces.names.extend([(namespace, plain_name(workload)), (namespace, plain_name(&id.name))]);
        }
        for message in input.messages.iter().filter(|message| message.is_open()) {
            for word in message.statement.text.split(|c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '.') {
                traces.mentioned.extend([word.trim_end_matches('.')].into_iter().chain(word.split('.')));
            }
        }
        for outage in &input.outages {
            traces.needed.extend(outage.needs.iter().copied().chain([outage.subject]));
            traces.add_backend(outage.backend);
        }
        traces
    }

    /// A proxy joins the namespace, the name and the port of its backend with any character, also with `-`.
    fn add_backend(&mut self, backend: &'a str) {
        const MAX_PARTS: usize = 16;
        let gaps: Vec<usize> = backend.match_indices(|c: char| !c.is_ascii_alphanumeric()).map(|(at, _)| at).take(MAX_PARTS).collect();
        for start in gaps.iter().map(|gap| gap + 1).chain([0]) {
            self.mentioned.extend(gaps.iter().copied().chain([backend.len()]).filter_map(|end| backend.get(start..end)));
        }
        self.mentioned.insert(backend.split(':').next().unwrap_or_default());
    }

    fn concern(&self, service: &Spec, selector: &Selector<'_>) -> bool {
        let namespace = service.namespace();
        let has_label = |pair: &&Node| self.labels.contains(&(namespace, pair.key.as_str(), pair.text().unwrap_or_default()));
        let name_labels: Vec<&Node> = selector.pairs.iter().copied().filter(|pair| NAME_LABELS.contains(&pair.key.as_str())).collect();
        // Without a label for the name, any shared label may be the one that identifies the application.
        let identifying = if name_labels.is_empty() { &selector.pairs } else { &name_labels };
        let mut names = identifying.iter().filter_map(|pair| pair.text()).chain([service.name()]);
        identifying.iter().any(has_label)
            || names.any(|name| self.names.contains(&(namespace, plain_name(name))))
            || self.mentioned.contains(service.name())
            || service.root.text_at("spec.clusterIP").is_some_and(|address| address != "None" && self.mentioned.contains(address))
            || self.needed.contains(&service.id)
    }
}
