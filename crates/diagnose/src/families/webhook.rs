//! Failed calls of admission webhooks, from events, logs and errors of kubectl.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::span::Span;
use porthole_catalogue::webhook_call::FailedCall;

use crate::prelude::*;
use crate::texts::families_webhook as texts;

/// A webhook that rejects every new pod is named by many events and conditions.
const MAX_LINES: usize = 64;

/// Go begins an error of the connection to an HTTP proxy with these words.
pub(crate) const PROXY: &str = "proxyconnect tcp";

/// Why a call failed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Failure {
    /// The Service does not answer.
    Backend,
    /// The call times out.
    Slow,
    /// Its certificate is not trusted.
    Certificate,
}

/// One webhook that fails.
pub(crate) struct Failing<'a> {
    /// The webhook's name.
    pub name: &'a str,
    /// Its Service, if the text names it.
    pub service: Option<ObjectRef>,
    /// The lines that report it.
    pub spans: Vec<Span>,
    /// Whether the API server continues without its answer.
    pub ignored: bool,
    /// The address and the cause of its first failed call.
    pub error: &'a str,
}

/// The kind of failure in an error. Certificates come first: their errors may have a timeout in the URL.
pub(crate) fn webhook_failure(error: &str) -> Option<Failure> {
    let any = |words: &[&str]| words.iter().any(|it| error.contains(it));
    if error.contains(PROXY) {
        Some(Failure::Backend)
    } else if any(&["x509", "tls: "]) {
        Some(Failure::Certificate)
    } else if any(&[
        "connection refused",
        "no endpoints available",
        "no route to host",
        "no such host",
        "not found",
        "EOF",
        "connection reset",
    ]) {
        Some(Failure::Backend)
    } else if any(&["deadline exceeded", "imeout exceeded", "i/o timeout", "request canceled", "handshake timeout"]) {
        Some(Failure::Slow)
    } else {
        None
    }
}

/// The webhooks that fail in one way.
pub(crate) fn failing_webhooks<'a>(input: &'a Input<'_>, wanted: Failure) -> Vec<Failing<'a>> {
    let kubectl_errors = input.answers().map(|it| (it.text.as_str(), it.span));

    let in_events: BTreeSet<&str> = input.events().filter_map(|it| FailedCall::read(&it.message)).map(|call| call.webhook).collect();
    let events = input.events().map(|it| (it.message.as_str(), it.span));
    let logs = input.logs().map(|it| (it.message.as_str(), it.last_span));
    // A condition outlasts the events. It keeps the first refusal, so a current event about the same webhook is newer.
    let workloads = [Kind::Deployment, Kind::ReplicaSet, Kind::ReplicationController];
    let fields = workloads.iter().flat_map(|kind| input.others_of(kind)).flat_map(|it| it.below("status.conditions"));
    let conditions = fields.filter(|(path, _)| path.ends_with(".message")).map(|(_, it)| (it.value.as_str(), it.span));
    let conditions = conditions.filter(|(text, _)| FailedCall::read(text).is_some_and(|call| !in_events.contains(call.webhook)));
    let mut res: BTreeMap<&str, Failing<'_>> = BTreeMap::new();
    for (text, span) in kubectl_errors.chain(events).chain(logs).chain(conditions) {
        let Some(call) = FailedCall::read(text) else { continue };
        let FailedCall { webhook: name, is_ignored: ignored, error: rest } = call;
        if webhook_failure(rest) != Some(wanted) {
            continue;
        }
        let slot = res.entry(name).or_insert_with(|| Failing { name, service: None, spans: Vec::new(), ignored, error: rest });
        slot.service = slot.service.take().or_else(|| called_service(&call));
        slot.ignored &= ignored;
        if slot.spans.len() < MAX_LINES {
            slot.spans.push(span);
        }
    }
    res.into_values().map(|it| Failing { ignored: it.ignored || policy_of(input, it.name) == Some("Ignore"), ..it }).collect()
}

/// The Service that a call went to.
pub(crate) fn called_service(call: &FailedCall<'_>) -> Option<ObjectRef> {
    call.service().map(|(namespace, name)| ObjectRef::namespaced(Kind::Service, namespace, name))
}

/// The configuration object with the webhook, if the text shows it.
pub(crate) fn configuration<'a>(cluster: &'a Cluster, webhook: &str) -> Option<&'a ObjectRef> {
    let kinds = [Kind::ValidatingWebhookConfiguration, Kind::MutatingWebhookConfiguration];
    let mut all = cluster.others.values().filter(|it| kinds.contains(&it.id.kind));
    all.find(|it| it.below("webhooks").any(|(_, value)| value.value == webhook)).map(|it| &it.id)
}

/// The `failurePolicy` of a webhook, if the text shows its configuration.
fn policy_of<'a>(cluster: &'a Cluster, webhook: &str) -> Option<&'a str> {
    let webhooks = cluster.graph.spec(configuration(cluster, webhook)?)?.root.select("webhooks.*");
    webhooks.into_iter().find(|it| it.text_at("name") == Some(webhook))?.text_at("failurePolicy")
}

/// The finding for one failing webhook.
pub(crate) fn finding(cluster: &Cluster, it: &Failing<'_>, title: Wording, why: &Wording, fix: Wording) -> Option<Candidate> {
    let (first, rest) = it.spans.split_first()?;
    let mut evidence = Proof::new(*first, say!(note_failed_call));
    for span in rest {
        evidence = evidence.and(*span, say!(note_another_failed));
    }
    let policy = if it.ignored { say!(why_webhook_failurepolicy) } else { say!(why_unless_webhook) };
    let mut next = Vec::new();
    if let Some(service) = &it.service {
        let namespace = service.namespace.as_deref().unwrap_or_default();
        next.push(
            command!("kubectl get pods,endpointslices -n {namespace} -o wide", namespace)
                .suggest(say!(shows_ready_pods, service = service.name)),
        );
    }
    next.push(
        command!("kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o yaml")
            .suggest(say!(shows_rules_namespaceselector)),
    );
    let configuration = configuration(cluster, it.name).cloned();
    let subject = it.service.clone().or_else(|| configuration.clone()).unwrap_or_else(ObjectRef::cluster);
    Some(
        Candidate::with_severity(if it.ignored { Severity::Warning } else { Severity::Critical }, title)
            .about(&subject)
            .calls(&ObjectRef::cluster(), &subject)
            .also(configuration.into_iter().filter(|it| *it != subject).collect())
            .why(why.then(&policy))
            .fix(fix)
            .steps(next)
            .proof(evidence),
    )
}
