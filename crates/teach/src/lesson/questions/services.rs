//! Questions about Services and addresses.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_model::cluster::Other;
use porthole_model::component::Role;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::pods::{on_lost_node, pod_line, pods_of};
use porthole_model::query::replicas::pods_behind;
use porthole_model::query::services::pods_beside;
use porthole_model::query::workload::workload_name;

use crate::lesson::case::{Case, Input, plain};

const ADDRESS: &[&str] = &["CLUSTER-IP", "IP", "spec.clusterIP"];

fn services<'a>(input: &Input<'a>) -> Vec<&'a Other> {
    input.cluster.others_of(&Kind::Service).collect()
}

fn about(service: &Other) -> Case {
    Case::new().of(&service.id.name).with("service", &service.id.name)
}

fn endpoints<'a>(input: &Input<'a>, service: &Other) -> Option<&'a Other> {
    input.cluster.others.get(&ObjectRef { kind: Kind::Endpoints, ..service.id.clone() })
}

/// Whether the Service has no cluster IP.
pub(crate) fn is_headless(service: &Other) -> bool {
    service.field_text(ADDRESS) == "None"
}

/// The pods behind a Service, by its endpoints or its selector.
pub(crate) fn behind<'a>(input: &Input<'a>, service: &'a Other) -> Vec<&'a Pod> {
    if let Some(cell) = endpoints(input, service).and_then(|it| it.fields.get("ENDPOINTS")) {
        // A truncated cell such as `10.244.1.6:8080,10.244.3.6:8080 + 3 more...` does not identify all pods.
        let whole = Some(&cell.value).filter(|it| !it.contains('+')).map_or("", String::as_str);
        let addresses: BTreeSet<_> = whole.split(',').filter_map(|it| it.rsplit_once(':')).map(|(address, _)| address).collect();
        // Host-network pods share the node's address, so it does not identify them.
        let own = |pod: &&Pod| pod.id.namespace == service.id.namespace && !pod.has_finished() && !of_node(input, pod);
        let mut pods: Vec<&Pod> = addresses.into_iter().flat_map(|ip| input.cluster.pods_with_ip(ip)).filter(own).collect();
        pods.order_by(|a, b| a.id.cmp(&b.id));
        return pods;
    }
    pods_behind(input.cluster, &service.id)
}

/// Which pod backs a Service?
pub(crate) fn leads_to(input: &Input<'_>) -> Option<Case> {
    let known: Vec<_> = services(input).into_iter().map(|it| (it, behind(input, it))).collect();
    let all = |pods: &[&Pod]| pods.iter().map(|it| workload_name(it).to_owned()).collect::<BTreeSet<_>>();
    let is_certain = |(service, pods): &(&Other, Vec<&Pod>)| {
        all(pods).len() == 1
            && pods.iter().all(|it| it.is_ready() == Some(true) && !on_lost_node(input.cluster, it))
            && service.id.name != "kubernetes"
    };
    let (service, pods) = input.pick(known.iter().filter(|it| is_certain(it)).collect())?;
    let pod = pods.first()?;
    let case = about(service).with("pod", &pod.id.name).show(*service.sightings.first()?, Phrase::untranslated(&service.id.name));
    let case = case.show(pod_line(pod), Phrase::untranslated(&pod.id.name));
    let case = match endpoints(input, service).and_then(|it| it.fields.get("ENDPOINTS")) {
        Some(cell) => case.cell("ENDPOINTS", cell),
        None => case.show(input.cluster.graph.selection(&service.id)?.field.children().first()?.span, Phrase::untranslated("SELECTOR")),
    };
    let mut used = vec![workload_name(pod)];
    // Pods in the same namespace are more plausible wrong answers.
    let near = pods_beside(input.cluster, service).chain(input.cluster.pods.values());
    let mut case = case;
    // Without Endpoints, only labels or another namespace prove that a pod is not behind the Service.
    let clear = |it: &&Pod| endpoints(input, service).is_some() || !it.labels.is_empty() || it.id.namespace != service.id.namespace;
    for other in near.filter(|it| !it.has_finished()).filter(clear) {
        if used.len() < 4 && !used.contains(&workload_name(other)) && !pods.contains(&other) {
            used.push(workload_name(other));
            case = case.or(vec![plain("other", &other.id.name)]);
        }
    }
    Some(case)
}

/// What happens to requests to a Service without endpoints?
pub(crate) fn nobody(input: &Input<'_>) -> Option<Case> {
    let empty = services(input).into_iter().filter_map(|it| Some((it, input.cluster.no_endpoints(it)?)));
    let (service, span) = input.pick(empty.collect())?;
    Some(about(service).show(span, Phrase::untranslated("ENDPOINTS <none>")))
}

/// Which port do the nodes open?
pub(crate) fn node_port(input: &Input<'_>) -> Option<Case> {
    // `80:31208/TCP`
    let ports = |it: &Other| {
        let cell = it.fields.get("PORT(S)")?;
        let pair = cell.value.split(',').next()?;
        let (own, rest) = pair.split_once(':')?;
        Some((pair.to_owned(), own.to_owned(), rest.split('/').next()?.to_owned(), cell.clone()))
    };
    let known = services(input).into_iter().filter_map(|it| Some((it, ports(it)?)));
    let (service, (pair, own, node, cell)) = input.pick(known.collect())?;
    let case = about(service).with("pair", pair).with("own", &own).with("port", node).cell("PORT(S)", &cell);
    Some(case)
}

/// What does `None` in CLUSTER-IP mean?
pub(crate) fn headless(input: &Input<'_>) -> Option<Case> {
    // The name resolves only if DNS works and a pod is ready.
    let works = |pod: &Pod| pod.is_ready() == Some(true) && !on_lost_node(input.cluster, pod);
    let mut dns = pods_of(input.cluster, Role::Dns).peekable();
    (dns.peek().is_none() || dns.any(works)).then_some(())?;
    let known = services(input).into_iter().filter(|it| is_headless(it) && behind(input, it).into_iter().any(works));
    let service = input.pick(known.collect())?;
    Some(about(service).cell("CLUSTER-IP", service.field(ADDRESS)?))
}

/// Which address stays when pods are replaced?
pub(crate) fn stable(input: &Input<'_>) -> Option<Case> {
    let digits = |it: &&Other| it.field_text(ADDRESS).contains('.') && it.id.name != "kubernetes";
    let service = input.pick(services(input).into_iter().filter(digits).collect())?;
    let cell = service.field(ADDRESS)?;
    let hosts: BTreeSet<_> = input.cluster.nodes.values().filter_map(|it| Some(it.internal_ip.as_ref()?.value.as_str())).collect();
    let pods = input.cluster.pods.values().filter(|it| it.ip.as_ref().is_some_and(|ip| !hosts.contains(&ip.value.as_str())));
    let case = about(service).with("address", &cell.value).cell("CLUSTER-IP", cell);
    let own = |case: Case, pod: &Pod| match &pod.ip {
        Some(ip) => case.or(vec![plain("other", &ip.value), plain("pod", &pod.id.name)]),
        None => case,
    };
    let case = pods.filter(|_| !hosts.is_empty()).take(3).fold(case, own);
    (!case.others.is_empty()).then_some(case)
}

/// Whether the pod has the same IP address as its node.
fn of_node(input: &Input<'_>, pod: &Pod) -> bool {
    let node = pod.node.as_ref().and_then(|it| input.cluster.nodes.get(&it.value)?.internal_ip.as_ref());
    node.zip(pod.ip.as_ref()).is_some_and(|(node, pod)| node.value == pod.value)
}

/// Why does a pod have its node's address?
pub(crate) fn host_network(input: &Input<'_>) -> Option<Case> {
    let pod = input.pick(input.cluster.pods.values().filter(|pod| of_node(input, pod)).collect())?;
    let node = &pod.node.as_ref()?.value;
    let case = Case::new().of(&pod.id.name).with("pod", &pod.id.name).with("node", node).cell("IP", pod.ip.as_ref()?);
    Some(case.cell("INTERNAL-IP", input.cluster.nodes.get(node)?.internal_ip.as_ref()?))
}
