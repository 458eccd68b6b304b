//! The note below a diagram: the one command that would add most to it.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_diagnose::command::Command;
use porthole_model::query::pods::pod_status;
use porthole_session::report::Report;

use crate::architecture::gather::notes;
use crate::diagram::chips::words;
use crate::diagram::focus::Focus;
use crate::scene::{Caption, Part, Texts};

/// Beside nodes, it matters more that the pods are only those of some namespaces.
pub(super) fn note(report: &Report, focus: &Focus<'_>) -> Option<Part> {
    let cluster = &report.cluster;
    if !cluster.nodes.is_empty() && (cluster.pods.is_empty() || !cluster.scope.covers_all(&Kind::Pod)) {
        return notes(report);
    }
    // The answer to an incident has its own next command.
    if !focus.findings.is_empty() {
        return None;
    }
    let waits_for_node = cluster
        .noteworthy_pods()
        .any(|pod| pod.node.is_none() && pod_status(pod) == "Pending" && pod.events.iter().all(|event| event.reason == "FailedScheduling"));
    let (gain, command) = if waits_for_node && cluster.nodes.is_empty() {
        (phrase!("Add output to see the nodes", "添加输出可查看节点"), "kubectl describe nodes")
    } else if !cluster.pods.is_empty() && (cluster.graph.workloads().next().is_none() || cluster.others_of(&Kind::Service).next().is_none())
    {
        (phrase!("Add output to see who calls whom", "添加输出可查看调用关系"), "kubectl get deploy,sts,svc,ing -A -o yaml")
    } else {
        return None;
    };
    Some(card(gain, &Command::parse(command).for_user(cluster, None).render()))
}

fn card(gain: Phrase, command: &str) -> Part {
    Part::not_shown(Texts::with_details(words(gain), [Caption::Verbatim(command.to_owned())]))
}
