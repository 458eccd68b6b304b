//! The step on where the components of this cluster run.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_diagnose::command::command;
use porthole_model::application::is_system_namespace;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::hosting::hosting;
use porthole_model::pod::Pod;

use crate::lesson::case::Case;
use crate::lesson::steps::nodes::{is_distribution, unseen};
use crate::lesson::steps::rows::rows;
use crate::lesson::steps::step;
use crate::lesson::{Covered, Step};

const KUBE_SYSTEM: &str = "kube-system";

const CONTROL_PLANE: [Role; 4] = [Role::ApiServer, Role::Etcd, Role::ControllerManager, Role::Scheduler];
const NETWORK: [Role; 3] = [Role::KubeProxy, Role::Cni, Role::Dns];

pub(super) fn kube_system(cluster: &Cluster) -> Option<Step> {
    let control_plane: Vec<&Pod> = CONTROL_PLANE.into_iter().filter_map(|role| instance(cluster, role)).collect();
    let mut step = step("kube-system", Case::new(), Vec::new())?;
    step.screen.push(placement(cluster, &control_plane));
    if is_distribution(cluster, &["talos"]) && instance(cluster, Role::Etcd).is_none() {
        step.covered.push(Covered::new(unseen(cluster, "etcd").phrase(), Vec::new()));
    }
    let network = NETWORK.into_iter().filter_map(|role| instance(cluster, role));
    let shown = control_plane.iter().copied().chain(network);
    step.rows = rows(cluster, &Kind::Pod, shown.map(|pod| &pod.sightings));
    if control_plane.is_empty() && cluster.scope.covering(&Kind::Pod, Some(KUBE_SYSTEM)).is_none() {
        step.run = Some(command!("kubectl get pods -n kube-system").step(phrase!("the components that run as Pods", "以 Pod 运行的组件")));
    }
    Some(step)
}

/// One of the cluster's own pods with this role, a ready one if possible. An application can have its own etcd.
pub(super) fn instance(cluster: &Cluster, role: Role) -> Option<&Pod> {
    let is_own = |pod: &&Pod| !pod.is_done() && pod.id.namespace.as_deref().is_none_or(is_system_namespace);
    cluster.pods_of(role).filter(is_own).min_by_key(|pod| pod.is_ready() == Some(false))
}

/// Where the control plane runs, given one pod of each of its components that has any.
fn placement(cluster: &Cluster, pods: &[&Pod]) -> Phrase {
    if let Some(hosting) = hosting(cluster) {
        return phrase!(
            "This cluster's control plane is {hosting}, so it has no Pods there.",
            "这个集群的控制平面{hosting}，所以那里没有它的 Pod。",
            hosting = hosting.phrase()
        );
    }
    if pods.is_empty() {
        return phrase!(
            "kubeadm runs the control plane there as Pods. This input shows no such Pod.",
            "kubeadm 在那里以 Pod 运行控制平面。这份输入中没有这样的 Pod。"
        );
    }
    let products: Vec<String> = pods.iter().filter_map(|pod| Some(format!("`{}`", pod.component.as_ref()?.product))).collect();
    let names = Phrase { en: products.join(", "), zh: products.join("、") };
    let namespaces: BTreeSet<Option<&str>> = pods.iter().map(|pod| pod.id.namespace.as_deref()).collect();
    if namespaces.contains(&None) {
        phrase!("In this cluster, the control plane runs as Pods: {names}.", "在这个集群里，控制平面以 Pod 运行：{names}。", names = names)
    } else if namespaces.iter().all(|namespace| *namespace == Some(KUBE_SYSTEM)) {
        phrase!("These control-plane components run there as Pods: {names}.", "这些控制平面组件在那里以 Pod 运行：{names}。", names = names)
    } else {
        let other = namespaces.into_iter().flatten().find(|namespace| *namespace != KUBE_SYSTEM).unwrap_or_default();
        phrase!(
            "This cluster runs its control plane as Pods in other namespaces, such as `{other}`.",
            "这个集群的控制平面以 Pod 运行在其他命名空间中，例如 `{other}`。",
            other = other
        )
    }
}
