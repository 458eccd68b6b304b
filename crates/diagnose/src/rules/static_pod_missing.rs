//! A control-plane node lacks the pod of one component, although the list shows the pods of the others.

use porthole_model::component::Role;
use porthole_model::query::pods::pod_line;
use porthole_model::topology::ControlPlaneNode;

use crate::prelude::*;
use crate::texts::rules_static_pod_missing as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -n kube-system",
    depth: Depth::State,
    site: &[Site::Kubelet],
    check: |input| input.topology.control_plane.iter().filter_map(|member| finding(input, member)).collect(),
    ..Rule::DEFAULT
};

/// etcd is left out: it may run elsewhere, and has a rule of its own.
const COMPONENTS: [(Role, &str); 3] =
    [(Role::ApiServer, "kube-apiserver"), (Role::ControllerManager, "kube-controller-manager"), (Role::Scheduler, "kube-scheduler")];
/// The mirror pods of a new node appear one after the other.
const GRACE_SECS: i64 = 120;

fn finding(cluster: &Cluster, member: &ControlPlaneNode) -> Option<Candidate> {
    let list = cluster.scope.covering(&Kind::Pod, Some("kube-system"))?;
    let pod_of = |role: Role| cluster.pods.get(member.presence(role)?.pod()?);
    let present: Vec<&Pod> = COMPONENTS.iter().filter_map(|(role, _)| pod_of(*role)).collect();
    // If more are missing, the components run in another way, or rows were left out.
    let [one, other] = present.as_slice() else { return None };
    let (role, name) = *COMPONENTS.iter().find(|(role, _)| pod_of(*role).is_none())?;
    let node = member.node.as_str();
    // Every cluster has add-ons in kube-system, so a list without them is an excerpt.
    let has_add_ons = cluster.pods_in(Some("kube-system")).any(|pod| pod.component.as_ref().is_some_and(|it| !it.role.is_core()));
    let is_new = present.iter().all(|pod| pod.printed_age_secs().is_some_and(|age| age < GRACE_SECS));
    if !has_add_ons || is_new || cluster.nodes.get(node).is_some_and(|it| !it.answers()) {
        return None;
    }
    let is_last = cluster.pods_of(role).all(|pod| pod.is_ready() != Some(true));
    let why = match role {
        Role::ApiServer if is_last => say!(why_kubectl_returned),
        Role::Scheduler if is_last => say!(why_list_shows_scheduler),
        _ if is_last => say!(why_list_shows_controller),
        _ => say!(why_component_still),
    };
    // An API server has answered, whatever the list says. Outside a dump, a list without its command may be an excerpt.
    let is_whole = list.command_seen || cluster.scope.dumps.iter().any(|dump| dump.source == list.span.source);
    let severity = if is_last && role != Role::ApiServer && is_whole { Severity::Critical } else { Severity::Warning };
    let is_rke2 = cluster.distribution.as_ref().is_some_and(|it| it.value == "rke2");
    let manifests = if is_rke2 { "/var/lib/rancher/rke2/agent/pod-manifests" } else { "/etc/kubernetes/manifests" };
    let evidence =
        Proof::new(pod_line(one), say!(note_another_static)).and(pod_line(other), Wording::Empty).and(list.span, say!(note_list_no, name));
    Some(
        Candidate::with_severity(severity, say!(title, name, node))
            .confidence(if is_whole { Confidence::Likely } else { Confidence::Possible })
            .about(&ObjectRef::pod(Some("kube-system"), format!("{name}-{node}")))
            .why(why)
            .fix(say!(fix, manifests, name, node))
            .run(command!("ls -l {manifests}", manifests).suggest_on(node, say!(shows_manifest_exists)))
            .run(command!("crictl ps -a --name {name}", name).suggest_on(node, say!(shows_container_running)))
            .run(command!("journalctl -u kubelet --since '1 hour ago' | grep {name}", name).suggest_on(node, say!(shows_errors_about)))
            .proof(evidence),
    )
}
