//! Everything that the text says about one cluster. Knows Kubernetes, not text.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::order::{self, Map};
use porthole_base::phrase;
use porthole_base::span::{Seen, Span};
use porthole_base::time::Stamp;
pub use porthole_read::parse::record::MessageClass;

use crate::change::Change;
use crate::client::Client;
use crate::component::{Certainty, Role};
use crate::event::Event;
use crate::graph::Graph;
use crate::history::History;
use crate::log_fact::{LogFact, LogText};
use crate::lookups::Lookups;
use crate::node::Node;
use crate::object_ref::ObjectRef;
use crate::observations::Observations;
use crate::pod::Pod;
use crate::pods::Pods;
use crate::provenance::Provenance;
use crate::scope::Scope;
use crate::topology::Topology;

/// A cluster as the text shows it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cluster {
    /// Its name, if the user or a command gives it: a context, a kubeconfig.
    pub name: Option<String>,
    /// The flags that connect kubectl to it, with their values: `--context`, `--kubeconfig`, `--as`.
    pub access: Vec<(String, String)>,
    /// Nodes, by name.
    pub nodes: Map<String, Node>,
    pub pods: Pods,
    /// Objects of every other kind: cells or fields as printed.
    pub others: Map<ObjectRef, Other>,
    /// Events, in the order of the text.
    pub events: Vec<Event>,
    /// Log lines with a meaning, grouped by it.
    pub logs: Vec<LogFact>,
    /// Every log that was read.
    pub log_texts: Vec<LogText>,
    /// Messages of kubectl in place of output.
    pub messages: Vec<KubectlMessage>,
    /// Checks of the API server's health that the text shows.
    pub checks: Vec<Check>,
    /// Differences between observations of an object.
    pub changes: Vec<Change>,
    /// The version of kubectl, if known.
    pub client_version: Option<Seen<String>>,
    /// Programs in the text: variants of kubectl, and others whose output was pasted.
    pub programs: Vec<Seen<String>>,
    /// The addresses of `kubectl cluster-info`: the control plane first.
    pub endpoints: Vec<Seen<Endpoint>>,
    /// The lists in the text, and what they cover.
    pub scope: Scope,
    /// The latest time mentioned in the text; the paste is not older.
    pub now: Option<Seen<Stamp>>,
    /// How the control plane is set up.
    pub topology: Topology,
    /// Kubernetes version, such as `v1.25.16`.
    pub version: Option<Seen<String>>,
    /// The pod network.
    pub cni: Option<Inference>,
    /// The container runtime (`docker`, `containerd`, `cri-o`).
    pub runtime: Option<Inference>,
    /// The distribution (`kubeadm`, `k3s`, `eks`, …).
    pub distribution: Option<Inference>,
    /// The pods on each node, by index. Searching hundreds of thousands of pods for every node would take too long.
    pub on_node: Map<String, Vec<usize>>,
    /// The pods with a role, by index.
    pub of_role: Map<Role, Vec<usize>>,
    /// The indices of the noteworthy pods: all but those that are simply running and ready. In a large cluster these are few.
    pub noteworthy: Vec<usize>,
    /// Names that a shell would not take as a single word, longest first; commands quote them. Kubernetes allows them for hardly any kind,
    /// so usually the text was tampered with.
    pub odd_names: Vec<String>,
    /// How the user reaches it.
    pub client: Client,
    /// Where its lines came from.
    pub provenance: Provenance,
    pub observations: Observations,
    pub history: History,
    /// The cluster as it would be with the manifests that the live objects overrule, and the objects of those manifests.
    pub intended: Option<Box<(Self, BTreeSet<ObjectRef>)>>,
    pub extent: Extent,
    /// What its objects declare, and the references between them.
    pub graph: Graph,
}

/// Which part of the input a cluster is made from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Extent {
    /// All outputs about it.
    #[default]
    Whole,
    /// What one root of a Kustomization declares.
    Kustomization,
    /// The rest of an input that has such roots.
    BesideKustomizations,
}

/// The sort key of a node: its first bytes as a number decide nearly every comparison.
fn key(node: &str) -> (u128, &str) {
    (order::beginning(node), node)
}

/// Whether a shell takes a text as a single word.
pub fn is_plain(text: &str) -> bool {
    // Counting has no branch for each byte, and every name in a cluster is checked. Between `-` and `:` are `.`, `/` and the digits.
    text.bytes().filter(|byte| matches!(byte, b'-'..=b':' | b'@'..=b'Z' | b'_' | b'a'..=b'z')).count() == text.len()
}

/// Whether a program takes a text as a single value: a word that is not an option.
pub fn is_bare_value(text: &str) -> bool {
    is_plain(text) && !text.starts_with('-')
}

impl Cluster {
    /// The messages of kubectl that `wanted` selects.
    pub fn messages_where(&self, wanted: fn(&KubectlMessage) -> bool) -> Vec<&KubectlMessage> {
        self.messages.iter().filter(|it| wanted(it)).collect()
    }

    /// The pods known to run on that node, in order.
    pub fn pods_on<'a>(&'a self, node: &str) -> impl Iterator<Item = &'a Pod> + use<'a> {
        self.pods_at(self.on_node.get(node).map_or(&[], Vec::as_slice))
    }

    /// The pods of a role, in order.
    pub fn pods_of(&self, role: Role) -> impl Iterator<Item = &Pod> {
        self.pods_at(self.of_role.get(&role).map_or(&[], Vec::as_slice))
    }

    /// All pods but those that are simply running and ready, in order. Any pod with a problem is among them.
    pub fn noteworthy_pods(&self) -> impl Iterator<Item = &Pod> {
        self.pods_at(&self.noteworthy)
    }

    /// The pods of a namespace, or those without a known one, in order.
    pub fn pods_in<'a>(&'a self, namespace: Option<&str>) -> impl Iterator<Item = &'a Pod> + use<'a> {
        self.pods.part(&|id| id.namespace.as_deref().cmp(&namespace)).map(|(_, pod)| pod)
    }

    /// The objects of a kind other than pod and node, in order.
    pub fn others_of<'a>(&'a self, kind: &Kind) -> impl Iterator<Item = &'a Other> + use<'a> {
        self.others.part(&|id| id.kind.cmp(kind)).map(|(_, other)| other)
    }

    pub(crate) fn pods_at<'a>(&'a self, places: &'a [usize]) -> impl Iterator<Item = &'a Pod> + use<'a> {
        places.iter().filter_map(|at| self.pods.nth(*at)).map(|(_, pod)| pod)
    }

    /// Builds the indices. Must be called after objects were added.
    pub fn index(&mut self) {
        self.graph.lookups = Lookups::default();
        // Nodes are sorted, so starting with them keeps the index sorted.
        let mut on_node: Map<(u128, &str), Vec<usize>> = self.nodes.keys().map(|node| (key(node), Vec::new())).collect();
        let mut of_role: Map<Role, Vec<usize>> = Map::new();
        let (mut noteworthy, mut odd) = (Vec::new(), Vec::new());
        let mut see = |name: &str| {
            if !is_bare_value(name) {
                odd.push(name.to_owned());
            }
        };
        for (at, pod) in self.pods.values().enumerate() {
            let own = [Some(&pod.id.name), pod.id.namespace.as_ref()];
            own.into_iter().flatten().chain(pod.containers.iter().map(|it| &it.name)).for_each(|it| see(it));
            if let Some(node) = &pod.node {
                on_node.slot(key(&node.value), Vec::new).push(at);
            }
            if let Some(component) = &pod.component {
                of_role.slot(component.role, Vec::new).push(at);
            }
            if !pod.merely_runs() {
                noteworthy.push(at);
            }
        }
        on_node.keys().for_each(|(_, node)| see(node));
        self.on_node = on_node.into_iter().filter(|(_, pods)| !pods.is_empty()).map(|((_, node), pods)| (node.to_owned(), pods)).collect();
        (self.of_role, self.noteworthy) = (of_role, noteworthy);
        let objects = self.others.keys().chain(self.events.iter().filter_map(|it| it.object.as_ref()));
        let logs = self.logs.iter().flat_map(|it| [it.name.as_deref(), it.namespace.as_deref(), it.program.as_deref()]);
        let names = objects.flat_map(|it| [Some(it.name.as_str()), it.namespace.as_deref()]).chain(logs).flatten();
        names.for_each(see);
        odd.order_by(|a, b| b.len().cmp(&a.len()).then_with(|| a.cmp(b)));
        odd.dedup();
        self.odd_names = odd;
    }

    /// A name by which the user can refer to it: its own, else that of a node.
    pub fn handle(&self) -> Option<&str> {
        self.name.as_deref().or_else(|| self.nodes.keys().next().map(String::as_str))
    }

    /// Its label if the text shows several clusters: its name, else its nodes.
    pub fn label(&self) -> Phrase {
        if let Some(name) = &self.name {
            return Phrase::untranslated(name);
        }
        match (self.nodes.keys().next(), self.nodes.len()) {
            (None, _) if self.extent == Extent::BesideKustomizations => phrase!("other files", "其他文件"),
            (None, _) => phrase!("a cluster with no nodes listed", "一个文本中没有列出节点的集群"),
            (Some(node), 1) => phrase!("the cluster containing {node}", "{node} 所在的集群", node = node),
            (Some(node), n) => {
                phrase!("the cluster containing {node} ({n} ‹node|nodes›)", "{node} 所在的集群（{n} 个节点）", node = node, n = n)
            }
        }
    }
}

/// A line of `kubectl cluster-info`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Endpoint {
    /// The service as printed: `Kubernetes control plane`, `CoreDNS`.
    pub what: String,
    pub url: String,
    /// Host of the URL, without port.
    pub host: String,
    pub port: Option<u16>,
}

/// A message of kubectl.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct KubectlMessage {
    /// The kind of message.
    pub class: MessageClass,
    /// The requested resource in the plural, if the command is known.
    pub resource: Option<String>,
    /// The namespace of the command.
    pub namespace: Option<String>,
    pub text: String,
    pub span: Span,
}

impl KubectlMessage {
    /// Whether it only records that a collection lacks the output of its command.
    pub fn is_collection_gap(&self) -> bool {
        self.text.starts_with(porthole_read::parse::message::NOT_COLLECTED)
    }
}

/// A check of the API server's health.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Check {
    /// `etcd`, `poststarthook/rbac/bootstrap-roles`.
    pub name: String,
    pub passed: bool,
    pub span: Span,
}

/// A conclusion with its evidence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inference {
    /// The answer: a lower-case id such as `calico`.
    pub value: String,
    /// How certain it is.
    pub certainty: Certainty,
    /// The evidence in words.
    pub sign: Phrase,
    /// The lines that support it.
    pub evidence: Vec<Span>,
}

/// An object whose kind has no type of its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Other {
    pub id: ObjectRef,
    /// Fields by column header or `describe` key, as printed; for API objects by path (`spec.replicas`).
    pub fields: Map<String, Seen<String>>,
    /// Every place that shows it, in order.
    pub sightings: Vec<Span>,
}
