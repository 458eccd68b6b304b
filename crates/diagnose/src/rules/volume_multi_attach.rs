//! A volume that only one node may attach is still attached to the node of the old pod.

use porthole_model::query::pods::{pod_line, pod_status};
use porthole_model::query::workload::workload_of;

use crate::families::node_trouble::out_of_service;
use crate::families::volume_mounts::{MountProblem, Trouble, mount_problems, volume};
use crate::prelude::*;
use crate::texts::rules_volume_multi_attach as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl get events",
    depth: Depth::Cause,
    site: &[Site::Controllers, Site::Storage],
    check: |input| mount_problems(input, MountProblem::MultiAttach).iter().map(|it| finding(input, it)).collect(),
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, trouble: &Trouble<'_>) -> Candidate {
    let name = trouble.id.name.as_str();
    let event = trouble.event;
    let disk = volume(event);
    let workload = trouble.pod.map_or_else(|| workload_of(&Pod::new(trouble.id.clone())), workload_of);
    // `Volume is already used by pod(s) web-1`; else the terminating pod of the same workload.
    let named_holder = event.message.split_once("used by pod(s) ").and_then(|(_, rest)| rest.split([',', ' ']).next());
    let leaving = |pod: &&Pod| {
        pod.id != trouble.id
            && (Some(pod.id.name.as_str()) == named_holder || pod_status(pod) == "Terminating" && workload_of(pod) == workload)
    };
    let holder = named_holder
        .into_iter()
        .chain([workload.as_str()])
        .filter_map(|name| cluster.pods_related(trouble.id.namespace.as_deref(), name).find(leaving))
        .min_by_key(|pod| &pod.id);
    let node = holder.and_then(|pod| pod.node.as_ref()).map(|it| it.value.as_str());
    let lost = node.and_then(|node| cluster.nodes.get(node)).is_some_and(|node| node.is_ready() == Some(false));
    let mut evidence = Proof::new(event.span, say!(note_why_attachment));
    if let Some(pod) = holder {
        evidence = evidence.and(pod_line(pod), say!(note_pod_uses));
    }
    let who = holder.map(|pod| pod.id.name.as_str()).or(named_holder).unwrap_or_default();
    // Source: kubernetes/kubernetes, pkg/controller/volume/attachdetach/attach_detach_controller.go: MaxWaitForUnmountDuration is six minutes,
    // and applies only to nodes that are not healthy.
    let why = match (who.is_empty(), lost) {
        (false, true) => say!(why_volume_attached_not, who, node = node.unwrap_or_default()),
        (false, false) => say!(why_volume_attached_using, who),
        (true, _) => say!(why_volume_attached_another),
    };
    let fix = if lost {
        say!(fix_bring_old)
    } else {
        // Source: kubernetes/kubernetes pkg/controller/deployment/recreate.go, which scales the old ReplicaSets down first.
        say!(fix_set_deployment)
    };
    // During a rollout the old pod still serves.
    let serves = !lost && holder.is_some_and(|pod| pod.is_ready() == Some(true) && pod.deleted.is_none());
    Candidate::with_severity(if serves { Severity::Warning } else { Severity::Critical }, say!(title, name, disk))
        .about(&trouble.id)
        .also(trouble.also.iter().cloned().chain(holder.map(|pod| pod.id.clone())).collect())
        .why(why)
        .fix(fix)
        .last_resort(node.filter(|_| lost).map(out_of_service))
        .run(command!("kubectl get volumeattachments").suggest(say!(shows_node_volume)))
        .run(command!("kubectl get pods{of} -o wide", of = namespace_flag(&trouble.id)).suggest(say!(shows_old_pod)))
        .proof(evidence)
}
