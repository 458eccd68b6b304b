//! The ports and the type of a Service.

use crate::spec::{Node, Spec};

/// A port of a Service.
#[derive(Clone, Copy, Debug)]
pub struct ServicePort<'a> {
    /// The item of `spec.ports`.
    pub item: &'a Node,
    /// The `port` field.
    pub number: &'a Node,
    pub name: Option<&'a Node>,
    /// The number or name of the pods' port: `targetPort`, else `port`. `None` in a table, which does not show it.
    pub target: Option<&'a Node>,
    pub protocol: &'a str,
}

impl Spec {
    /// Monitoring charts add such Services for control-plane pods, which many distributions do not have.
    pub fn is_for_scraping(&self) -> bool {
        self.is_headless() && self.namespace() == Some("kube-system")
    }

    /// Whether a Service takes requests from outside the cluster.
    pub fn is_exposed(&self) -> bool {
        matches!(self.root.text_at("spec.type"), Some("LoadBalancer" | "NodePort")) || !self.root.select("spec.externalIPs.*").is_empty()
    }

    /// The ports of a Service.
    pub fn service_ports(&self) -> Vec<ServicePort<'_>> {
        let ports = self.root.select("spec.ports.*").into_iter().filter_map(|item| {
            let number = item.get("port")?;
            let target = item.get("targetPort").filter(|it| it.int() != Some(0)).or(self.is_editable().then_some(number));
            Some(ServicePort { item, number, name: item.get("name"), target, protocol: item.text_at("protocol").unwrap_or("TCP") })
        });
        ports.collect()
    }

    /// Clients of a headless Service connect to its pods directly, so its ports do not matter.
    pub fn is_headless(&self) -> bool {
        self.root.text_at("spec.clusterIP") == Some("None")
    }

    /// Whether a Service is only an alias for another DNS name.
    pub fn is_external_name(&self) -> bool {
        self.root.text_at("spec.type") == Some("ExternalName")
    }
}

impl ServicePort<'_> {
    /// Whether it has this number or name.
    pub fn is(&self, port: &str) -> bool {
        self.number.text() == Some(port) || self.name.and_then(Node::text) == Some(port)
    }
}
