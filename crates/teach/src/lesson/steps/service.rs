//! The step on Services, with an example from this cluster.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_base::span::Span;
use porthole_diagnose::command::command;
use porthole_diagnose::result::finding::Evidence;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_model::pod::Pod;
use porthole_model::query::pods::{pod_line, pod_names, pods_of};
use porthole_session::report::Report;

use crate::lesson::case::{Case, Input};
use crate::lesson::parts::parts;
use crate::lesson::questions::services::{behind, is_headless};
use crate::lesson::steps::{MAX_LINES, step};
use crate::lesson::{Covered, Step};

/// A Service, the line that shows it, and its ready pods.
struct Known<'a> {
    id: ObjectRef,
    line: Span,
    pods: Vec<&'a Pod>,
}

/// The step, using the most instructive Service in the cluster.
pub(crate) fn steps(report: &Report) -> Option<Step> {
    let cluster = &report.cluster;
    let mut service = step("service", Case::new(), Vec::new())?;
    let own = own(report);
    if own.is_none() {
        let purpose = phrase!("the Services and the Pods behind them", "Service 及其背后的 Pod");
        service.run = Some(command!("kubectl get services,endpoints,pods -A -o wide").step(purpose));
    }
    if let Some(it) = own.or_else(|| names(cluster)) {
        service.covered.push(answers(&it));
        service.lit = it.pods.iter().take(MAX_LINES).map(|pod| PartId::Pod(pod.id.clone())).collect();
        // Pods of one product may be drawn as one.
        let product = it.pods.first().and_then(|pod| pod.component.as_ref());
        service.lit.extend(product.into_iter().flat_map(|it| parts(cluster, &it.product)).filter(|it| matches!(it, PartId::Product(_))));
        service.lit.push(PartId::backends(&it.id));
        service.lit.push(PartId::Pod(it.id));
    } else {
        service.lit.extend(cluster.others_of(&Kind::Service).take(1).map(|it| PartId::Pod(it.id.clone())));
    }
    let mut empty = cluster.others_of(&Kind::Service).filter_map(|it| Some((it, cluster.no_endpoints(it)?)));
    if let Some((it, line)) = empty.next() {
        let text =
            phrase!("Requests to `{name}` fail: it has no ready Pods.", "`{name}` 无人应答：背后没有就绪的 Pod。", name = it.id.name);
        let line = Evidence { span: line, note: Phrase::untranslated("ENDPOINTS") };
        service.covered.push(Covered::new(text, vec![line]));
    }
    Some(service)
}

/// The answer that names a Service's pods, with evidence.
fn answers(it: &Known<'_>) -> Covered {
    let (name, names) = (it.id.name.as_str(), pod_names(&it.pods));
    let text = match it.pods.len() {
        1 => phrase!(
            "In this cluster, `{name}` is backed by only one Pod: {names}.",
            "这里的 `{name}` 就是这样的地址，只有一个 Pod 应答：{names}。",
            name = name,
            names = names
        ),
        n => phrase!(
            "In this cluster, `{name}` is backed by {n} Pods: {names}.",
            "这里的 `{name}` 就是这样的地址，由 {n} 个 Pod 应答：{names}。",
            name = name,
            n = n,
            names = names
        ),
    };
    let case = Case::new().show(it.line, Phrase::untranslated(name));
    let case = it.pods.iter().take(MAX_LINES - 1).fold(case, |case, pod| case.show(pod_line(pod), Phrase::untranslated(&pod.id.name)));
    Covered::new(text, case.evidence)
}

fn ready(cluster: &Cluster, pod: &Pod) -> bool {
    cluster.is_serving(pod) == Some(true)
}

/// The best example Service. Prefers one with several pods, then an application over a cluster component.
fn own(report: &Report) -> Option<Known<'_>> {
    let cluster = &report.cluster;
    let input = Input { report, cluster, seed: 0 };
    let known = cluster.others_of(&Kind::Service).filter(|it| !is_headless(it)).filter_map(|it| {
        let pods: Vec<&Pod> = behind(&input, it).into_iter().filter(|pod| ready(cluster, pod)).collect();
        (!pods.is_empty()).then_some(Known { id: it.id.clone(), line: *it.sightings.first()?, pods })
    });
    known.max_by_key(|it| (it.pods.len() > 1, it.pods.iter().all(|pod| pod.component.is_none())))
}

/// The Service of the cluster's DNS, which `kubectl cluster-info` names as well.
fn names(cluster: &Cluster) -> Option<Known<'_>> {
    // Source: kubernetes/kubernetes cluster/addons/dns/coredns: the Service `kube-dns` selects the pods of CoreDNS.
    const NAME: &str = "kube-dns";
    let from_cluster_info = cluster.endpoints.iter().find(|it| it.value.url.contains("/services/kube-dns")).map(|it| it.span);
    let listed = || cluster.others_of(&Kind::Service).find(|it| it.id.name == NAME)?.sightings.first().copied();
    let line = from_cluster_info.or_else(listed)?;
    let own = |pod: &&Pod| pod.component.as_ref().is_some_and(|it| it.product == "coredns") && ready(cluster, pod);
    let pods: Vec<&Pod> = pods_of(cluster, Role::Dns).filter(own).collect();
    let id = ObjectRef { kind: Kind::Service, namespace: Some("kube-system".to_owned()), name: NAME.to_owned() };
    (!pods.is_empty()).then_some(Known { id, line, pods })
}
