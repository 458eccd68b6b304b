//! Questions about the API server and the control plane.

use porthole_base::i18n::{Phrase, thousands};
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_model::cluster::Cluster;
use porthole_model::component::{Placement, Role};
use porthole_model::pod::Pod;
use porthole_model::query::pods::{on_lost_node, pod_line, pod_status, pods_of};

use crate::lesson::case::{Case, Input, plain};

/// The API servers and how many of them are ready, if a complete list shows them.
fn servers(cluster: &Cluster) -> Option<(Vec<&Pod>, usize)> {
    let all: Vec<&Pod> = pods_of(cluster, Role::ApiServer).collect();
    cluster.scope.covering(&Kind::Pod, all.first()?.id.namespace.as_deref())?;
    all.iter().all(|pod| pod.is_ready().is_some() && !on_lost_node(cluster, pod)).then_some(())?;
    let ready = all.iter().filter(|pod| pod.is_ready() == Some(true)).count();
    Some((all, ready))
}

/// Adds the line of each pod, with its state.
fn shown(case: Case, pods: &[&Pod]) -> Case {
    pods.iter().take(5).fold(case, |case, pod| {
        // In a description, readiness is on a separate line that does not name the pod.
        let ready = pod.ready.as_ref().filter(|_| pod.is_ready() == Some(true));
        match ready {
            Some(it) => case.show(it.span, Phrase::untranslated(&pod.id.name)),
            None => case.show(pod_line(pod), phrase!("not ready: {s}", "未就绪：{s}", s = pod_status(pod))),
        }
    })
}

/// Is the API server highly available?
pub(crate) fn highly_available(input: &Input<'_>) -> Option<Case> {
    let (all, ready) = servers(input.cluster)?;
    let n = all.len();
    // Skip ambiguous cases. With at most one of several left, "only one" is arguably right. If kubectl uses one node's address, the other
    // servers do not help.
    let own = |host: &str| input.cluster.nodes.values().any(|it| it.internal_ip.as_ref().is_some_and(|ip| ip.value == host));
    let one_address = || input.cluster.endpoints.iter().any(|it| own(&it.value.host));
    (ready > 0 && (n == 1 || ready > 1 && !one_address())).then_some(())?;
    let healthy = |n: usize| phrase!("Yes: all {n} are ready", "是：共 {n} 个，全部就绪", n = n);
    let single = phrase!("No: there is only one", "否：只有一个");
    let weakened = |n: usize, down: usize| {
        phrase!("By design, but degraded: {down} of {n} down", "设计上是，但已降级：{n} 个中有 {down} 个失效", n = n, down = down)
    };
    let gone = phrase!("No: none is ready", "否：没有一个就绪");
    let right = match (n, ready) {
        (1, _) => single.clone(),
        (n, ready) if ready < n => weakened(n, n - ready),
        (n, _) => healthy(n),
    };
    let other = if n > ready { weakened(n, (n - ready + 1).min(n)) } else { weakened(n.max(2), 1) };
    let case = Case::new().with("n", n).with("ready", ready).say("right", right);
    let case = [healthy(n.max(2)), single, gone, other].into_iter().fold(case, |case, it| case.or(vec![("wrong", it)]));
    Some(shown(case, &all))
}

/// Which control-plane component is broken?
pub(crate) fn what_is_broken(input: &Input<'_>) -> Option<Case> {
    let cluster = input.cluster;
    let parts: Vec<&Pod> = cluster.pods.values().filter(|pod| is_part(pod)).collect();
    cluster.scope.covering(&Kind::Pod, parts.first()?.id.namespace.as_deref())?;
    let broken: Vec<&Pod> = parts.iter().copied().filter(|pod| pod.is_ready() == Some(false)).collect();
    let [culprit] = broken.as_slice() else { return None };
    (!parts.iter().any(|pod| on_lost_node(cluster, pod))).then_some(())?;
    // Tempting wrong answers: pods with many restarts that are ready, one of each component.
    let mut tempting: Vec<&Pod> = Vec::new();
    let mut sound: Vec<&Pod> = parts.iter().copied().filter(|pod| pod.is_ready() == Some(true)).collect();
    sound.order_by_key(|pod| (std::cmp::Reverse(pod.restart_count()), &pod.id));
    for pod in sound {
        let product = |pod: &Pod| pod.component.as_ref().map(|it| it.product.clone());
        if tempting.iter().all(|it| product(it) != product(pod)) {
            tempting.push(pod);
        }
    }
    tempting.truncate(3);
    let case = Case::new().with("broken", &culprit.id.name).with("status", pod_status(culprit));
    let case =
        tempting.iter().fold(case, |case, pod| case.or(vec![plain("sound", &pod.id.name), plain("count", thousands(pod.restart_count()))]));
    Some(shown(shown(case, &broken), tempting.get(..1).unwrap_or_default()))
}

fn is_part(pod: &Pod) -> bool {
    pod.component.as_ref().is_some_and(|it| it.role.is_control_plane() && it.placement == Placement::Static)
}

/// Why does kubectl still answer?
pub(crate) fn why_kubectl_answers(input: &Input<'_>) -> Option<Case> {
    let (all, ready) = servers(input.cluster)?;
    (ready > 0 && ready < all.len()).then_some(())?;
    let case = Case::new().with("ready", ready).with("n", all.len());
    let address = input.cluster.endpoints.first();
    let case =
        address.into_iter().fold(case, |case, it| case.show(it.span, phrase!("the address that kubectl uses", "kubectl 使用的地址")));
    Some(shown(case, &all))
}
