//! The step on the four commands that the lesson reads, each with what it shows in this cluster.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_diagnose::families::flags_step::describe;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::hosting::hosting;

use crate::lesson::case::Case;
use crate::lesson::steps::components::instance;
use crate::lesson::steps::nodes::is_distribution;
use crate::lesson::steps::{described_api_server, step};
use crate::lesson::{Covered, Step};

pub(super) fn four_commands(cluster: &Cluster) -> Option<Step> {
    let mut step = step("four-commands", Case::new(), Vec::new())?;
    let server = instance(cluster, Role::ApiServer);
    let is_elsewhere = server.is_some_and(|pod| pod.id.namespace.as_deref().is_some_and(|namespace| namespace != "kube-system"));
    let pods =
        if is_elsewhere || is_distribution(cluster, &["openshift"]) { "kubectl get pods -A" } else { "kubectl get pods -n kube-system" };
    let (description, shows) = match described_api_server(cluster) {
        Some(pod) => (describe(pod).step().command, phrase!("the API server's flags", "API Server 的启动参数")),
        None if hosting(cluster).is_some() => (
            "kubectl describe pod NAME".to_owned(),
            phrase!("one Pod in detail; this cluster's API server has no Pod", "一个 Pod 的详情；这个集群的 API Server 没有 Pod"),
        ),
        None => {
            ("kubectl describe pod NAME".to_owned(), phrase!("one Pod's containers, flags and events", "一个 Pod 的容器、启动参数和事件"))
        }
    };
    step.covered = vec![
        answer("kubectl get nodes -o wide", &phrase!("the nodes, with status, role and version", "节点及其状态、角色和版本")),
        answer(pods, &phrase!("the components that run as Pods", "以 Pod 运行的组件")),
        answer("kubectl cluster-info", &phrase!("the API server's address", "API Server 的地址")),
        answer(&description, &shows),
    ];
    Some(step)
}

fn answer(command: &str, shows: &Phrase) -> Covered {
    Covered::new(phrase!("`{command}`: {shows}.", "`{command}`：{shows}。", command = command, shows = shows), Vec::new())
}
