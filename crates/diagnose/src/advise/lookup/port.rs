//! Looks up the process that holds a port on which a program cannot listen.

use porthole_model::identity::is_same_host;
use porthole_model::query::pods::uses_host_network;

use crate::advise::settled::Settled;
use crate::prelude::*;
use crate::texts::advise_lookup_port as texts;

pub(super) fn holder(input: &Input<'_>, root: &Candidate) -> Option<Settled> {
    let message = root.lead(input).filter(|_| root.has_tag(Tag::PortInUse))?;
    let ports: Vec<u16> = message.statement.text.split([' ', ':', ',', '"', ')']).filter_map(|word| word.parse().ok()).collect();
    let (port, process) = input.observations.port_holders.iter().rfind(|(port, _)| ports.contains(port))?;
    let host = match root.subject.kind {
        Kind::Pod => input.pods.get(&root.subject).and_then(|pod| Some(pod.node.as_ref()?.value.as_str())),
        _ => message.origin.and_then(|origin| origin.host.as_deref()),
    };
    let listed_on = input.provenance.origin(process.span).filter(|origin| !origin.collected)?.host.as_deref();
    if host.zip(listed_on).is_some_and(|(one, other)| !is_same_host(one, other)) {
        return None;
    }
    let name = &process.value;
    let why = if root.subject.kind == Kind::Pod { say!(why_pod, name, port) } else { say!(why, name, port) };
    // Stopping a part of a running cluster needs the entry's own precautions.
    let is_of_cluster = ["kube", "etcd", "k3s", "rke2"].iter().any(|prefix| name.starts_with(prefix));
    // Any other pod has ports of its own, which no program on the host can hold.
    let is_host_port = input.pods.get(&root.subject).is_none_or(|pod| uses_host_network(input, pod));
    let fix = if is_of_cluster || !is_host_port { root.fix.clone() } else { say!(fix, name, port) };
    Some(Settled::new(why, fix).shown_by(process.span, say!(note)))
}
