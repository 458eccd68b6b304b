//! A small paste tells one story: the user has followed a symptom to its cause, so the cause comes first.

use porthole_catalogue::schema::Speaker;
use porthole_model::cluster::MessageClass;
use porthole_model::identity::{is_same_host, whole_of};
use porthole_model::statement::Carrier;

use crate::families::reported::is_reported;
use crate::join::paste::MAX_INCIDENTS;
use crate::prelude::*;
use crate::views::namespace_filter::is_of_platform;

/// A logged error whose pod is unknown comes before crashing pods that show no reason.
pub(super) fn log_of_crashes(cluster: &Cluster, roots: &[&Candidate]) -> Option<usize> {
    let (at, first) = roots.iter().enumerate().find(|(_, root)| !is_bare_crash(cluster, root))?;
    (roots.iter().any(|root| is_bare_crash(cluster, root)) && is_ownerless_log(cluster, first)).then_some(at)
}

/// The place of the root that should pass the one at `first`. `roots` are in the order of their ranks.
pub(super) fn later_cause(input: &Input<'_>, roots: &[&Candidate], first: usize) -> Option<usize> {
    let symptom = roots.get(first)?;
    let seen = symptom.evidence.iter().map(|line| line.span).min()?;
    if roots.len() > MAX_INCIDENTS || symptom.is_specific_cause() || input.provenance.is_collected(seen) {
        return None;
    }
    // Only the first specific cause can pass, so none passes a finding that compared objects.
    let (at, cause) = roots.iter().enumerate().find(|(_, root)| root.is_specific_cause())?;
    let found = cause.evidence.iter().map(|line| line.span).max()?;
    let is_ordered = input.provenance.timing.are_in_one_text(found, seen) || input.provenance.timing.is_sequence;
    let is_later_output = found > seen && input.provenance.origin(found) != input.provenance.origin(seen);
    (is_ordered && is_later_output && !input.provenance.is_collected(found) && could_explain(input, cause, symptom)).then_some(at)
}

fn could_explain(input: &Input<'_>, cause: &Candidate, symptom: &Candidate) -> bool {
    let Some(part) = failing_part(input, cause).filter(|part| needs(input, symptom).contains(part)) else { return false };
    let is_of_application = (part == Site::Pod || cause.subject.kind == Kind::Pod) && !is_of_platform(input, &cause.subject);
    if is_of_application && is_named(cause) && is_named(symptom) {
        return symptom.wholes(input).any(|id| id == whole_of(input, &cause.subject));
    }
    let is_of_node = matches!(part, Site::Node | Site::Kubelet | Site::Runtime);
    !is_of_node || node_of(input, cause).zip(node_of(input, symptom)).is_none_or(|(one, other)| is_same_host(one, other))
}

/// `None` for what explains nothing: a guess, a setting that only carries a risk, or the refusal of the user's own command.
fn failing_part(input: &Input<'_>, cause: &Candidate) -> Option<Site> {
    let is_risk = cause.messages.is_empty() && cause.severity < Severity::Critical;
    if is_risk || cause.confidence == Confidence::Possible || is_reported(input, cause) {
        return None;
    }
    let is_of_tool = cause.lead(input).is_some_and(|line| line.speaker == Some(Speaker::Tool) || line.statement.carrier == Carrier::Answer);
    match cause.site().first() {
        None | Some(Site::ApiServer) if is_of_tool && !cause.has_tag(Tag::BlocksApi) => None,
        site => Some(site.copied().unwrap_or(Site::Pod)),
    }
}

/// The parts in which the cause of a symptom can be.
fn needs(input: &Input<'_>, symptom: &Candidate) -> Vec<Site> {
    use Site::{
        ApiServer, Config, Controllers, Dns, Entry, Etcd, External, Kubelet, Network, Node, Pod, Registry, Runtime, Scheduler, Service,
        Storage,
    };
    let mut parts = Vec::new();
    if symptom.subject.kind == Kind::Pod && !is_of_platform(input, &symptom.subject) && symptom.call.is_none() {
        for phase in symptom.phases(input) {
            parts.extend_from_slice(match phase {
                Phase::Schedule => &[Scheduler, Storage],
                Phase::Mount => &[Storage, Kubelet],
                Phase::Sandbox => &[Network, Runtime, Kubelet],
                Phase::Pull => &[Registry, Runtime],
                Phase::Configure | Phase::Run | Phase::Ready => &[Pod, Config],
                Phase::Create | Phase::Expose | Phase::Stop => &[],
            });
        }
    }
    for site in symptom.site() {
        parts.extend_from_slice(match site {
            ApiServer | Etcd | Scheduler | Controllers => &[ApiServer, Etcd, Node, Kubelet, Runtime],
            Node | Kubelet | Runtime => &[Node, Kubelet, Runtime, Network],
            Dns => &[Dns, Network],
            Entry | Service => &[Entry, Service, Pod, Network],
            Pod if symptom.has_tag(Tag::Unreachable) => &[Service, Dns, Network],
            Network | Storage | Registry | Config | External => std::slice::from_ref(site),
            Pod | Site::Kubectl => &[],
        });
    }
    parts
}

fn is_named(root: &Candidate) -> bool {
    root.subject.kind != Kind::Cluster && !root.subject.is_stand_in()
}

fn node_of<'a>(input: &'a Input<'_>, root: &'a Candidate) -> Option<&'a str> {
    match root.subject.kind {
        Kind::Node if is_named(root) => Some(&root.subject.name),
        Kind::Pod => Some(&input.pods.get(&root.subject)?.node.as_ref()?.value),
        _ => root.lead(input)?.origin?.host.as_deref(),
    }
}

fn is_bare_crash(cluster: &Cluster, root: &Candidate) -> bool {
    let restarts = cluster.pods.get(&root.subject).and_then(|pod| pod.restarts.as_ref());
    root.depth == Depth::State && root.messages.is_empty() && restarts.is_some_and(|restarts| restarts.value.count > 0)
}

fn is_ownerless_log(cluster: &Cluster, root: &Candidate) -> bool {
    // An error of kubectl is no log, but any program may begin a line with `Error:`.
    let of_kubectl = || {
        cluster.messages.iter().filter(|answer| {
            answer.class != MessageClass::Other || answer.text.starts_with("error: ") || answer.text.starts_with("Error from")
        })
    };
    let is_chosen = root
        .evidence
        .iter()
        .all(|line| !cluster.provenance.is_collected(line.span) && of_kubectl().all(|answer| !answer.span.has_line(line.span)));
    let is_variable = root.subject.name.starts_with('$');
    (root.subject.kind == Kind::Cluster || root.subject.is_stand_in() || is_variable) && !root.messages.is_empty() && is_chosen
}
