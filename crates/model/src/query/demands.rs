//! What a pod requires of a node, as a key. Thousands of waiting pods usually share a few, so each is compared with the nodes only once.

use crate::details::Fields;
use crate::pod::Pod;

/// The beginnings of the fields that `node_fit` reads.
const FIELDS: [&str; 5] = ["overhead.", "nodeSelector", "affinity.nodeAffinity.", "tolerations.", "resources."];

type Settings<'a> = Vec<(&'a str, &'a str)>;

/// Pods with equal demands fit the same nodes, unless their volumes, ports or other pods decide.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub struct Demands<'a> {
    of_pod: Settings<'a>,
    /// With whether each is an init container and a sidecar.
    of_containers: Vec<(bool, bool, Settings<'a>)>,
}

impl<'a> Demands<'a> {
    pub fn of(pod: &'a Pod) -> Self {
        let containers = pod.containers.iter().map(|container| (container.init, container.sidecar, settings(&container.fields)));
        Self { of_pod: settings(&pod.fields), of_containers: containers.collect() }
    }
}

fn settings(fields: &Fields) -> Settings<'_> {
    let relevant = fields.iter().filter(|(path, _)| FIELDS.iter().any(|start| path.starts_with(start)));
    relevant.map(|(path, seen)| (path.as_str(), seen.value.as_str())).collect()
}
