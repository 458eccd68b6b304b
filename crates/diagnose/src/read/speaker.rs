//! Who wrote a message, inferred from its carrier.

use porthole_base::command_line::clients::NETWORK_CLIENTS;
use porthole_base::kind::Kind;
use porthole_catalogue::schema::Speaker;
use porthole_catalogue::{OWN_SHELL, PEOPLE, container_start};
use porthole_model::cluster::Cluster;
use porthole_model::log_fact::LogFact;
use porthole_model::provenance::Origin;
use porthole_model::statement::{Carrier, Statement};

use crate::read::Record;
use crate::read::standing::object_of_log;

/// Programs that set up a cluster, so there may be no API server yet.
const INSTALLERS: [&str; 13] = [
    "installer",
    "kubeadm",
    "minikube",
    "kind",
    "k3d",
    "ansible",
    "ansible-playbook",
    "sealos",
    "kk",
    "rke",
    "k0sctl",
    "kops",
    "openshift-install",
];
/// Programs that print what another program wrote.
const RELAYS: [&str; 15] =
    ["cat", "tail", "head", "less", "more", "grep", "zcat", "ssh", "watch", "bash", "sh", "jq", "type", "get-content", "dmesg"];
/// Verbs of kubectl whose output is that of other programs.
const RELAYING_VERBS: [&str; 8] = ["get", "describe", "events", "cluster-info", "logs", "exec", "run", "debug"];

const OF_KUBECTL: [&str; 2] = ["Unable to connect to the server", "The connection to the server"];

/// Paths and tags that only programs on a host print.
const HOST_SIGNS: [&str; 8] = [
    "[talos]",
    "/.minikube/",
    "/.kube/",
    "/var/lib/kubelet/",
    "/var/lib/rancher/",
    "/var/lib/containerd/",
    "/var/lib/docker/",
    "/etc/cni/",
];

/// Whether the speaker runs on a host, where advice about pods, Services and `NetworkPolicies` does not apply.
pub(super) fn is_outside_pods(speaker: Option<Speaker>, statement: &Statement<'_>, origin: Option<&Origin>) -> bool {
    if HOST_SIGNS.iter().any(|sign| statement.text.contains(sign)) {
        return true;
    }
    match speaker {
        Some(Speaker::Installer) => true,
        Some(Speaker::Node) => statement.carrier == Carrier::Log,
        Some(Speaker::Tool) => origin.is_some_and(|it| !NETWORK_CLIENTS.contains(&&*it.typed.program)),
        _ => false,
    }
}

/// The speaker of a statement; `None` if the text does not show it.
pub(super) fn infer(cluster: &Cluster, statement: &Statement<'_>, record: Record<'_>, origin: Option<&Origin>) -> Option<Speaker> {
    let kind = statement.object.as_ref().map(|it| &it.kind);
    match (statement.carrier, record) {
        (Carrier::Event, _) => match (statement.program, kind) {
            (Some("kubelet"), _) => Some(Speaker::Node),
            (Some(_), _) => Some(Speaker::Controller),
            (None, None | Some(Kind::Pod | Kind::Node)) => None,
            (None, Some(_)) => Some(Speaker::Controller),
        },
        // A container that exits with an error can leave a message of its own.
        (Carrier::Status, _) if kind == Some(&Kind::Pod) => (statement.reason != Some("Error")).then_some(Speaker::Node),
        (Carrier::Status, _) => Some(if kind == Some(&Kind::Node) { Speaker::Node } else { Speaker::Controller }),
        (Carrier::Log, Record::Log(fact)) => of_log(cluster, fact, origin),
        // kubectl prints its own errors in place of the log or the output that it was asked for.
        (Carrier::Answer, _)
            if origin.is_some_and(|it| it.typed.verb == "logs") && OF_KUBECTL.iter().any(|it| statement.text.starts_with(it)) =>
        {
            Some(Speaker::Tool)
        }
        // Any program can start a line with `error:`.
        (Carrier::Answer | Carrier::Log, _) => origin.and_then(of_command),
    }
}

/// The container of its pod that a statement is about: the one that an event names, or the one whose log it is in.
pub(crate) fn container_of<'a>(cluster: &Cluster, statement: &Statement<'a>) -> Option<&'a str> {
    let pod = statement.object.as_ref().filter(|id| id.kind == Kind::Pod)?;
    if statement.carrier != Carrier::Log {
        return container_start::container(statement.text);
    }
    let program = statement.program?;
    let is_declared = cluster.pods.get(pod).is_some_and(|pod| pod.containers.iter().any(|container| container.name == program));
    let was_asked_for = cluster.provenance.origin(statement.span).is_some_and(|origin| origin.typed.option("container") == Some(program));
    (is_declared || was_asked_for).then_some(program)
}

/// Whether an application wrote a statement, in its log or as its termination message.
pub(super) fn is_application(cluster: &Cluster, statement: &Statement<'_>, record: Record<'_>) -> bool {
    match (record, &statement.object) {
        (Record::Log(fact), _) => fact.is_of_application(cluster),
        (Record::Other, Some(id)) if id.kind == Kind::Pod && statement.reason == Some("Error") => cluster.is_application(id, None),
        _ => false,
    }
}

fn of_log(cluster: &Cluster, fact: &LogFact, origin: Option<&Origin>) -> Option<Speaker> {
    let program = fact.program.as_deref().unwrap_or_default();
    if program == PEOPLE {
        return Some(Speaker::Person);
    }
    if program == OWN_SHELL {
        return Some(Speaker::Tool);
    }
    if INSTALLERS.contains(&program) {
        return Some(Speaker::Installer);
    }
    let from_journal = cluster.observations.series(fact.span).is_some_and(|series| series.from_journal);
    if from_journal || fact.is_of_node_service() || origin.is_some_and(|it| matches!(&*it.typed.program, "journalctl" | "systemctl")) {
        return Some(Speaker::Node);
    }
    match object_of_log(cluster, fact).map(|it| it.kind) {
        Some(Kind::Node) => Some(Speaker::Node),
        _ if fact.name.is_some() => Some(Speaker::Pod),
        _ => origin.and_then(of_command),
    }
}

fn of_command(origin: &Origin) -> Option<Speaker> {
    let program = origin.typed.program.to_ascii_lowercase();
    if origin.typed.verb == "logs" && program != "minikube" {
        Some(Speaker::Pod)
    } else if program.is_empty() || RELAYS.contains(&&*program) || RELAYING_VERBS.contains(&&*origin.typed.verb) {
        None
    } else if INSTALLERS.contains(&&*program) {
        Some(Speaker::Installer)
    } else {
        Some(Speaker::Tool)
    }
}
