//! One end of a connection, and the port that it goes to.

use std::collections::BTreeMap;
use std::fmt;

use crate::cluster::Cluster;
use crate::graph::policy::labels::Labels;
use crate::object_ref::ObjectRef;
use crate::pod::Pod;
use crate::spec::{Form, Node, ServicePort, Spec};

/// The pods of a workload, one pod, the cluster DNS, or a host outside the cluster.
#[derive(Clone, Debug, Default)]
pub struct End<'a> {
    pub id: Option<&'a ObjectRef>,
    /// The spec with its pod template.
    pub spec: Option<&'a Spec>,
    /// Its unfinished pods in the text.
    pub pods: Vec<&'a Pod>,
    pub namespace: Option<&'a str>,
    pub(super) labels: Labels<'a>,
    pub(super) addresses: Vec<&'a str>,
    /// The policy whose selector is all that is known about it.
    pub(super) selected_by: Option<&'a ObjectRef>,
    pub(super) is_dns: bool,
    pub(super) is_outside: bool,
}

/// A port of the callee's pods. Without a number and a name, it is unknown.
#[derive(Clone, Copy, Debug)]
pub struct Port<'a> {
    pub number: Option<i64>,
    pub name: Option<&'a str>,
    pub protocol: &'a str,
}

impl<'a> End<'a> {
    /// A workload or a pod.
    pub fn new(cluster: &'a Cluster, id: &'a ObjectRef) -> Self {
        let graph = &cluster.graph;
        let spec = graph.spec(id).filter(|it| it.pod_spec().is_some()).or_else(|| graph.workload_of(cluster, id));
        let pod: Option<&Pod> = cluster.pods.get(id);
        let pods: Vec<&Pod> = match (pod, spec) {
            (Some(pod), _) => vec![pod],
            (None, Some(spec)) => graph.pods_of(cluster, spec).filter(|it| !it.has_finished()).collect(),
            (None, None) => Vec::new(),
        };
        let is_whole = |it: &Spec| it.form > Form::Row && !it.is_partial;
        let labels = match (pod.filter(|it| !it.labels.is_empty()), spec) {
            (Some(pod), _) => {
                Labels::new(pod.labels.iter().map(|(key, value)| (key.as_str(), value.as_str())), !spec.is_some_and(|it| it.is_partial))
            }
            (None, Some(spec)) if spec.pod_labels().is_some() || is_whole(spec) => Labels::of_map(spec.pod_labels(), is_whole(spec)),
            // A table shows only the selector of a controller, which is a part of the labels of its pods.
            (None, _) => Labels::of_map(spec.or(graph.spec(id)).and_then(|it| it.root.at("spec.selector.matchLabels")), false),
        };
        let addresses = pods.iter().copied().filter_map(|it| Some(it.ip.as_ref()?.value.as_str())).collect();
        Self { id: Some(id), spec, pods, namespace: id.namespace.as_deref(), labels, addresses, ..Self::default() }
    }

    /// What the selector of a Service or a policy matches, one end for each workload.
    pub fn all_selected(cluster: &'a Cluster, holder: &ObjectRef) -> Vec<Self> {
        let graph = &cluster.graph;
        let mut distinct = BTreeMap::new();
        for id in graph.selection(holder).into_iter().flat_map(|it| it.targets.iter()) {
            let id = graph.workload_of(cluster, id).map_or(id, |it| &it.id);
            distinct.entry(id.workload()).or_insert(id);
        }
        distinct.into_values().map(|id| Self::new(cluster, id)).collect()
    }

    /// Any pod that a policy selects, for a text that shows none.
    pub fn any_selected(policy: &'a Spec) -> Self {
        let labels = Labels::of_map(policy.root.at("spec.podSelector.matchLabels"), false);
        Self { namespace: policy.namespace(), labels, selected_by: Some(&policy.id), ..Self::default() }
    }

    /// A host outside the cluster, with its IP address if that is known.
    pub fn outside(address: Option<&'a str>) -> Self {
        Self { addresses: address.into_iter().collect(), is_outside: true, ..Self::default() }
    }

    /// The DNS pods as kubeadm and most other installers label them.
    pub(super) fn dns() -> Self {
        Self { namespace: Some("kube-system"), labels: Labels::new([("k8s-app", "kube-dns")], true), is_dns: true, ..Self::default() }
    }

    pub fn label(&self, key: &str) -> Option<&'a str> {
        self.labels.known.get(key).copied()
    }

    /// `app=web,tier=front`.
    pub fn printed_labels(&self) -> String {
        self.labels.known.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join(",")
    }

    /// Whether its pods send their queries to the cluster DNS.
    pub fn uses_cluster_dns(&self) -> bool {
        match self.spec.and_then(Spec::pod_spec).and_then(|it| it.text_at("dnsPolicy")) {
            Some("None" | "Default") => false,
            Some("ClusterFirstWithHostNet") => true,
            _ => !self.is_on_host_network(),
        }
    }

    pub(super) fn is_on_host_network(&self) -> bool {
        self.spec.and_then(Spec::pod_spec).is_some_and(|it| it.is_true("hostNetwork"))
    }

    /// Its port of this number or name.
    pub fn port(&self, written: &'a str, protocol: &'a str) -> Port<'a> {
        if let Ok(number) = written.parse() {
            return Port { number: Some(number), name: None, protocol };
        }
        let declared = self.spec.map_or_default(Spec::container_ports);
        let found = declared.iter().find(|it| it.is(written) && it.protocol == protocol);
        Port { number: found.and_then(|it| it.number.int()), name: Some(written), protocol }
    }

    /// Its port to which a port of a Service leads. Policies see this one, not that of the Service.
    pub fn port_behind(&self, service: &Spec, port: &ServicePort<'a>) -> Port<'a> {
        let target = if service.is_headless() { Some(port.number) } else { port.target };
        target.and_then(Node::literal).map_or(Port { number: None, name: None, protocol: port.protocol }, |it| self.port(it, port.protocol))
    }
}

impl fmt::Display for Port<'_> {
    /// `8080/TCP`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.number, self.name) {
            (Some(number), _) => write!(f, "{number}/{}", self.protocol),
            (None, Some(name)) => write!(f, "{name}/{}", self.protocol),
            (None, None) => f.write_str(self.protocol),
        }
    }
}
