//! Questions about the network.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_model::component::{Certainty, Role};
use porthole_model::pod::Pod;
use porthole_model::products;
use porthole_model::query::pods::{pod_line, pods_of};

use crate::lesson::case::{Case, Input, plain};

const COMMON: [&str; 4] = ["calico", "flannel", "cilium", "weave-net"];

/// Network plugins, each with another plugin that it is built on.
const INSIDE: [(&str, &str); 5] =
    [("canal", "calico"), ("canal", "flannel"), ("gke-dataplane-v2", "cilium"), ("azure-cni", "cilium"), ("terway", "cilium")];

/// Which pod network?
pub(crate) fn which(input: &Input<'_>) -> Option<Case> {
    let cni = input.cluster.cni.as_ref()?;
    let case = Case::new().with("cni", products::name(&cni.value)).say("sign", cni.sign.clone());
    // One plugin can route while another enforces policies, so a plugin with pods here cannot be a wrong answer.
    let runs = |id: &str| input.cluster.pods.values().any(|pod| pod.component.as_ref().is_some_and(|it| it.product.starts_with(id)));
    let others = COMMON.iter().filter(|id| **id != cni.value && !INSIDE.contains(&(&cni.value, id)) && !runs(id)).take(2);
    let case = others.fold(case, |case, id| case.or(vec![plain("other", products::name(id))]));
    Some(cni.evidence.iter().take(3).fold(case, |case, span| case.show(*span, phrase!("identifies the plugin", "依据"))))
}

/// What does it mean that the list has no pod of the network plugin?
pub(crate) fn not_in_the_list(input: &Input<'_>) -> Option<Case> {
    let cluster = input.cluster;
    let cni = cluster.cni.as_ref().filter(|it| it.certainty == Certainty::Inferred)?;
    // Other operators share a namespace with their agents, so a list would show both.
    let apart = |pod: &Pod| pod.component.as_ref().is_some_and(|it| it.role == Role::CniController && it.product == "tigera-operator");
    (!cluster.scope.covers_all(&Kind::Pod) && pods_of(cluster, Role::CniController).all(apart)).then_some(())?;
    let list = cluster.scope.listings.iter().find(|it| it.kind == Kind::Pod && it.complete)?;
    let case = Case::new().show(list.span, phrase!("lists only one namespace", "只有一个命名空间的列表"));
    let sign = cni.evidence.iter().take(1);
    Some(sign.fold(case, |case, span| case.show(*span, phrase!("identifies the plugin", "依据"))))
}

/// Does kube-proxy run on every node?
pub(crate) fn kube_proxy(input: &Input<'_>) -> Option<Case> {
    let cluster = input.cluster;
    let pods: Vec<_> = pods_of(cluster, Role::KubeProxy).collect();
    let nodes = cluster.nodes.len();
    // With fewer than three nodes, counting is trivial.
    let namespace = pods.first().filter(|_| nodes > 2)?.id.namespace.as_deref();
    (cluster.scope.covers_all(&Kind::Node) && cluster.scope.covering(&Kind::Pod, namespace).is_some()).then_some(())?;
    let choice = |pods: usize| -> Phrase {
        match pods.cmp(&nodes) {
            std::cmp::Ordering::Equal => {
                phrase!("Yes: {pods} ‹Pod|Pods› for {nodes} ‹node|nodes›", "是：{nodes} 个节点，{pods} 个 Pod", pods = pods, nodes = nodes)
            }
            std::cmp::Ordering::Less => {
                phrase!(
                    "No: {pods} ‹Pod|Pods› for {nodes} ‹node|nodes›",
                    "否：{nodes} 个节点，只有 {pods} 个 Pod",
                    pods = pods,
                    nodes = nodes
                )
            }
            std::cmp::Ordering::Greater => {
                phrase!(
                    "Too many: {pods} ‹Pod|Pods› for {nodes} ‹node|nodes›",
                    "多了：{nodes} 个节点，却有 {pods} 个 Pod",
                    pods = pods,
                    nodes = nodes
                )
            }
        }
    };
    let count = pods.len();
    let case = Case::new().with("pods", count).with("nodes", nodes).say("right", choice(count));
    let case = case.or(vec![("wrong", choice(count + 1))]).or(vec![("wrong", choice(count.saturating_sub(1)))]);
    let note = || phrase!("a kube-proxy Pod", "kube-proxy 的一个 Pod");
    Some(pods.iter().take(5).fold(case, |case, pod| case.show(pod_line(pod), note())))
}
