//! `ServiceLB`, the load balancer of k3s. It runs a pod on each node for every Service of type `LoadBalancer`, and that pod uses the ports
//! of the Service as host ports. Source: docs.k3s.io, "Networking Services".

use crate::prelude::*;
use crate::texts::families_service_lb as texts;

/// The Service that a pod belongs to: `svclb-web-4c1d9e72-g5h8n`, in old releases `svclb-web-g5h8n`.
pub(crate) fn service_of(pod: &ObjectRef) -> Option<&str> {
    let (rest, _) = pod.name.strip_prefix("svclb-")?.rsplit_once('-')?;
    let is_uid = |part: &str| part.len() == 8 && part.bytes().all(|it| it.is_ascii_hexdigit());
    Some(rest.rsplit_once('-').filter(|(_, last)| is_uid(last)).map_or(rest, |(service, _)| service))
}

/// The Service with an address that uses one of the ports of this Service, and that port.
pub(crate) fn port_holder<'a>(cluster: &'a Cluster, service: &'a Other) -> Option<(&'a Other, &'a str)> {
    let is_k3s = cluster.distribution.as_ref().is_some_and(|it| it.value == "k3s");
    // Where another load balancer replaces ServiceLB, each Service has an address of its own.
    let has_pod = cluster
        .pods_anywhere_starting(&format!("svclb-{}-", service.id.name))
        .any(|pod| service_of(&pod.id) == Some(service.id.name.as_str()));
    if !has_pod && (!is_k3s || cluster.scope.covering(&Kind::Pod, Some("kube-system")).is_some()) {
        return None;
    }
    let wanted = ports(service);
    let mut holders = cluster.others_of(&Kind::Service).filter(|it| it.has_load_balancer_address() == Some(true));
    holders.find_map(|it| Some((it, ports(it).into_iter().find(|port| wanted.contains(port))?.0)))
}

/// The ports of a Service with their protocols.
fn ports(service: &Other) -> Vec<(&str, &str)> {
    // `80:31080/TCP,443:31443/TCP` in a table, `http  80/TCP` in a description.
    let printed = service.printed("spec.ports").map_or("", |it| it.value.as_str()).split(',').filter_map(|it| {
        let (numbers, protocol) = it.rsplit(' ').next()?.split_once('/')?;
        Some((numbers.split(':').next()?, protocol))
    });
    let of_object = service.below("spec.ports").filter_map(|(path, seen)| {
        let protocol = service.at(&format!("spec.ports.{}.protocol", path.strip_suffix(".port")?));
        Some((seen.value.as_str(), protocol.map_or("TCP", |it| it.value.as_str())))
    });
    printed.chain(of_object).collect()
}

/// The waiting pods are those of the Service's load balancer.
pub(crate) fn explains_own_pods(_: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let is_own = effect.objects().all(|id| service_of(id) == Some(cause.subject.name.as_str()));
    is_own.then(|| say!(k3s_runs_pods))
}
