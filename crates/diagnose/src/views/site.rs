//! Where in a cluster a finding happens: from the site that its rule or entry declares, the kind and role of its subject, and who wrote its line.

use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_catalogue::entries::entry;
pub use porthole_catalogue::schema::Site;
use porthole_catalogue::schema::Tag;
use porthole_catalogue::target::Target;
use porthole_catalogue::{Circumstances, find};
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::log_fact::LogFact;
use porthole_model::object_ref::ObjectRef;
use porthole_model::query::pods::pod_reason;

use crate::families::service_log::{Duty, duty, node_of, units_down};
use crate::result::finding::Finding;
use crate::rule_with_id;

/// The two ends of a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Whereabouts {
    /// The part that fails or reports the error.
    pub at: Site,
    /// The part that it cannot reach or use.
    pub target: Option<Site>,
}

impl Whereabouts {
    /// The sites of a kubelet that has stopped reporting to the API server.
    pub const HEARTBEAT: Self = Self { at: Site::Kubelet, target: Some(Site::ApiServer) };
}

/// The line that shows that the kubelet of a node is stopped or keeps exiting.
pub fn stopped_kubelet(cluster: &Cluster, node: &ObjectRef) -> Option<Span> {
    units_down(cluster).find(|(unit, ..)| duty(&unit.name) == Some(Duty::Kubelet) && node_of(cluster, unit) == *node).map(|(.., line)| line)
}

/// The rules about systemd units cover every service, so only the quoted line shows that a finding is about the kubelet.
fn quotes_stopped_kubelet(cluster: &Cluster, finding: &Finding) -> bool {
    finding.subject.kind == Kind::Node
        && stopped_kubelet(cluster, &finding.subject).is_some_and(|line| finding.evidence.iter().any(|it| same_line(it.span, line)))
}

/// Where a finding happens; `None` rather than a guess.
pub fn whereabouts(cluster: &Cluster, finding: &Finding) -> Option<Whereabouts> {
    let declared_ends = declared(&finding.rule);
    if declared_ends.is_none_or(|(_, target)| target.is_none()) && quotes_stopped_kubelet(cluster, finding) {
        return Some(Whereabouts::HEARTBEAT);
    }
    let (at, target) = match of_sandbox(cluster, finding).or(declared_ends) {
        // Any program can log these messages, so the source decides the site.
        Some((Site::Pod, target)) => (speaker(cluster, finding)?, target.or_else(|| unreached(cluster, finding))),
        Some(ends) => ends,
        None => (of_object(cluster, &finding.subject).or_else(|| of_program(log_of(cluster, finding)?))?, None),
    };
    Some(Whereabouts { at, target: target.filter(|it| *it != at && (*it != Site::Registry || tries_to_pull(cluster, &finding.subject))) })
}

/// With these states, the kubelet never calls a registry. Source: kubernetes/kubernetes, `pkg/kubelet/images/image_manager.go`.
fn tries_to_pull(cluster: &Cluster, id: &ObjectRef) -> bool {
    cluster.pods.get(id).is_none_or(|pod| !matches!(pod_reason(pod), "InvalidImageName" | "ErrImageNeverPull" | "ImageInspectError"))
}

/// The ends that the rule or entry with this id declares.
fn declared(id: &str) -> Option<(Site, Option<Site>)> {
    let site = rule_with_id(id).filter(|it| !it.is_entry).map(|it| it.site).or_else(|| Some(entry(id)?.site()))?;
    Some((*site.first()?, site.get(1).copied()))
}

/// One rule reports all failing sandboxes. The catalogue entry for the event distinguishes a network fault from a missing pause image.
fn of_sandbox(cluster: &Cluster, finding: &Finding) -> Option<(Site, Option<Site>)> {
    if finding.rule != "pod-sandbox-failed" {
        return None;
    }
    let is_quoted = |span: Span| finding.evidence.iter().any(|it| same_line(it.span, span));
    let event = cluster.events.iter().find(|it| is_quoted(it.span))?;
    let (at, target) = declared(find(&event.message, Circumstances::default())?.entry.id)?;
    Some((Site::Runtime, if at == Site::Network { Some(at) } else { target.filter(|_| at == Site::Runtime) }))
}

/// The part of a cluster that an object belongs to.
pub fn of_object(cluster: &Cluster, id: &ObjectRef) -> Option<Site> {
    Some(match id.kind {
        Kind::Pod => cluster.pods.get(id).and_then(|pod| pod.component.as_ref()).map_or(Site::Pod, |it| of_role(it.role)),
        Kind::Deployment
        | Kind::ReplicaSet
        | Kind::ReplicationController
        | Kind::DaemonSet
        | Kind::StatefulSet
        | Kind::Job
        | Kind::CronJob => Site::Pod,
        Kind::Node => Site::Node,
        Kind::Service | Kind::Endpoints | Kind::EndpointSlice => Site::Service,
        Kind::Ingress | Kind::IngressClass => Site::Entry,
        Kind::NetworkPolicy => Site::Network,
        Kind::ConfigMap | Kind::Secret => Site::Config,
        Kind::PersistentVolumeClaim
        | Kind::PersistentVolume
        | Kind::StorageClass
        | Kind::VolumeAttachment
        | Kind::CSINode
        | Kind::CSIDriver => Site::Storage,
        _ => return None,
    })
}

const fn of_role(role: Role) -> Site {
    match role {
        Role::ApiServer => Site::ApiServer,
        Role::Etcd => Site::Etcd,
        Role::Scheduler => Site::Scheduler,
        Role::ControllerManager | Role::CloudControllerManager => Site::Controllers,
        Role::KubeProxy | Role::Cni | Role::CniController => Site::Network,
        Role::Dns => Site::Dns,
        Role::Storage => Site::Storage,
        Role::Ingress | Role::LoadBalancer => Site::Entry,
        _ => Site::Pod,
    }
}

/// The site that wrote a finding's line. A line with no known source is assumed to come from an application.
fn speaker(cluster: &Cluster, finding: &Finding) -> Option<Site> {
    let program = || of_program(log_of(cluster, finding)?);
    match finding.subject.kind {
        Kind::Pod => of_object(cluster, &finding.subject),
        Kind::Node => program().or(Some(Site::Node)),
        Kind::Cluster => program().or_else(|| of_command(cluster, first_line(finding)?)),
        // A controller reports on a custom resource, and the text does not show where that controller runs.
        Kind::Other(_) => None,
        _ => Some(Site::Pod),
    }
}

fn of_program(fact: &LogFact) -> Option<Site> {
    match fact.program.as_deref()? {
        "kubelet" => Some(Site::Kubelet),
        "containerd" | "crio" | "dockerd" => Some(Site::Runtime),
        "kube-apiserver" => Some(Site::ApiServer),
        "etcd" => Some(Site::Etcd),
        "kube-scheduler" => Some(Site::Scheduler),
        "kube-controller-manager" => Some(Site::Controllers),
        "kube-proxy" => Some(Site::Network),
        "coredns" => Some(Site::Dns),
        _ => fact.is_of_node_service().then_some(Site::Node),
    }
}

/// The error of a tool at a prompt happens outside the cluster.
fn of_command(cluster: &Cluster, line: Span) -> Option<Site> {
    let Some(origin) = cluster.provenance.origin(line) else { return Some(Site::Pod) };
    match (origin.typed.program.as_str(), origin.typed.verb.as_str()) {
        ("", _) | (_, "logs" | "exec" | "run" | "debug" | "describe" | "events") => Some(Site::Pod),
        _ if origin.typed.is_kubectl() => Some(Site::Kubectl),
        _ => None,
    }
}

/// The target of a failed connection. Only the API server can be recognised by its address.
fn unreached(cluster: &Cluster, finding: &Finding) -> Option<Site> {
    let is_unreachable = entry(&finding.rule)?.has_tag(Tag::Unreachable);
    (is_unreachable && Target::in_message(&log_of(cluster, finding)?.message).is_api_server).then_some(Site::ApiServer)
}

fn first_line(finding: &Finding) -> Option<Span> {
    finding.evidence.iter().next().map(|it| it.span)
}

fn log_of<'a>(cluster: &'a Cluster, finding: &Finding) -> Option<&'a LogFact> {
    let line = first_line(finding)?;
    cluster.logs.iter().find(|it| same_line(it.last_span, line) || same_line(it.span, line))
}

fn same_line(a: Span, b: Span) -> bool {
    a.source == b.source && a.line == b.line
}
