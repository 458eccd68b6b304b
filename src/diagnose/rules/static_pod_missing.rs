//! A control-plane node lacks the pod of one component, although the list shows the pods of the others.

use crate::diagnose::families::causal_links::{nobody_controls, nobody_schedules};
use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::query::pods::pod_line;
use crate::model::topology::ControlPlaneNode;

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("A control-plane node is missing one of its static pods.", "控制平面节点缺少一个静态 Pod。"),
    needs: "kubectl get pods -n kube-system",
    check: |cluster| cluster.topology.control_plane.iter().filter_map(|member| finding(cluster, member)).collect(),
    explains: &[
        Link { effect: "scheduler-down-symptoms", because: NO_SCHEDULER },
        Link { effect: "sched-no-event", because: NO_SCHEDULER },
        Link { effect: "workload-unavailable", because: NO_CONTROLLERS },
        Link { effect: "svc-no-endpoints", because: NO_CONTROLLERS },
    ],
    ..Rule::DEFAULT
};

/// etcd is left out: it may run elsewhere, and has a rule of its own.
const COMPONENTS: [(Role, &str); 3] =
    [(Role::ApiServer, "kube-apiserver"), (Role::ControllerManager, "kube-controller-manager"), (Role::Scheduler, "kube-scheduler")];
/// The mirror pods of a new node appear one after the other.
const GRACE_SECS: i64 = 120;

const NO_SCHEDULER: Because =
    |cluster, cause, effect| nobody_schedules(cluster, cause, effect).filter(|_| cause.subject.name.starts_with("kube-scheduler-"));
const NO_CONTROLLERS: Because =
    |cluster, cause, effect| nobody_controls(cluster, cause, effect).filter(|_| cause.subject.name.starts_with("kube-controller-manager-"));

fn finding(cluster: &Cluster, member: &ControlPlaneNode) -> Option<Finding> {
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
        Role::ApiServer if is_last => phrase!(
            "kubectl returned this list, so an API server is running. The kubelet probably cannot create its mirror pod.",
            "kubectl 取得了这份列表，说明有 API 服务器在运行。很可能是 kubelet 无法创建代表它的镜像 Pod（mirror pod）。"
        ),
        Role::Scheduler if is_last => phrase!(
            "The list shows no other scheduler. If none is running, new pods stay Pending.",
            "列表中没有其他调度器。如果没有调度器在运行，新 Pod 会一直处于 Pending。"
        ),
        _ if is_last => phrase!(
            "The list shows no other controller manager. If none is running, pods are not created or replaced.",
            "列表中没有其他控制器管理器。如果没有实例在运行，Pod 不会被创建或替换。"
        ),
        _ => phrase!("The component is still running on other nodes, but with less redundancy.", "它仍在其他节点上运行，但冗余已减少。"),
    };
    let is_rke2 = cluster.distribution.as_ref().is_some_and(|it| it.value == "rke2");
    let manifests = if is_rke2 { "/var/lib/rancher/rke2/agent/pod-manifests" } else { "/etc/kubernetes/manifests" };
    let evidence = Proof::new(pod_line(one), phrase!("another static pod on that node", "该节点的另一个静态 Pod"))
        .and(pod_line(other), phrase!("the same", "同上"))
        .and(list.span, phrase!("the list has no {name} pod for that node", "列表中没有该节点的 {name} Pod", name = name));
    Some(
        Finding::warning(phrase!("The {name} pod is missing on {node}", "{node} 上缺少 {name} Pod", name = name, node = node))
            .confidence(if list.command_seen { Confidence::Likely } else { Confidence::Possible })
            .about(&ObjectRef::pod(Some("kube-system"), format!("{name}-{node}")))
            .why(why)
            .fix(phrase!(
                "Check that {manifests}/{name}.yaml exists on {node} and is valid. The kubelet's log shows why it rejects a manifest or \
                cannot create a mirror pod.",
                "检查 {node} 上的 {manifests}/{name}.yaml 是否存在且有效。kubelet 的日志会说明它为何拒绝清单或无法创建镜像 Pod。",
                manifests = manifests,
                name = name,
                node = node
            ))
            .run(command!("ls -l {manifests}", manifests).step_on(node, phrase!("whether the manifest exists", "清单文件是否存在")))
            .run(
                command!("crictl ps -a --name {name}", name)
                    .step_on(node, phrase!("whether the container is running", "它的容器是否在运行")),
            )
            .run(
                command!("journalctl -u kubelet --since '1 hour ago' | grep {name}", name)
                    .step_on(node, phrase!("errors about its manifest or mirror pod", "有关其清单或镜像 Pod 的错误")),
            )
            .proof(evidence),
    )
}
