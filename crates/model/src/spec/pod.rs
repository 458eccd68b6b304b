//! The pods that an object declares: a Pod, a workload's template, or that of a custom resource such as a Rollout.

use porthole_base::kind::Kind;

use crate::spec::{Node, Spec};

/// A port that a container declares.
#[derive(Clone, Copy, Debug)]
pub struct ContainerPort<'a> {
    /// The `containerPort` field.
    pub number: &'a Node,
    pub name: Option<&'a Node>,
    pub protocol: &'a str,
}

impl Spec {
    /// The map with the `metadata` and `spec` of its pods.
    pub fn pod_template(&self) -> Option<&Node> {
        match self.id.kind {
            Kind::Pod => Some(&self.root),
            Kind::CronJob => self.root.at("spec.jobTemplate.spec.template"),
            _ => self.root.at("spec.template"),
        }
    }

    /// The specification of its pods, if it has containers.
    pub fn pod_spec(&self) -> Option<&Node> {
        self.pod_template()?.get("spec").filter(|it| it.get("containers").is_some())
    }

    /// The labels of its pods.
    pub fn pod_labels(&self) -> Option<&Node> {
        self.pod_template()?.at("metadata.labels")
    }

    /// All containers of its pods, init containers first.
    pub fn containers(&self) -> Vec<&Node> {
        self.pod_spec().map_or_default(|pod| pod.select("initContainers|containers.*"))
    }

    /// The containers that keep running: the ordinary ones and sidecars.
    pub fn running_containers(&self) -> Vec<&Node> {
        let Some(pod) = self.pod_spec() else { return Vec::new() };
        let sidecars = pod.select("initContainers.*").into_iter().filter(|it| it.text_at("restartPolicy") == Some("Always"));
        pod.select("containers.*").into_iter().chain(sidecars).collect()
    }

    /// The ports that its running containers declare.
    pub fn container_ports(&self) -> Vec<ContainerPort<'_>> {
        self.running_containers().into_iter().flat_map(ContainerPort::of).collect()
    }
}

impl<'a> ContainerPort<'a> {
    /// The ports of one container.
    pub fn of(container: &'a Node) -> Vec<Self> {
        let port = |it: &'a Node| {
            Some(Self { number: it.get("containerPort")?, name: it.get("name"), protocol: it.text_at("protocol").unwrap_or("TCP") })
        };
        container.select("ports.*").into_iter().filter_map(port).collect()
    }

    /// Whether it has this number or name.
    pub fn is(&self, port: &str) -> bool {
        self.number.text() == Some(port) || self.name.and_then(Node::text) == Some(port)
    }
}
