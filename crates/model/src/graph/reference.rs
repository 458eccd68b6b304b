//! An edge of the dependency graph.

use std::slice;
use std::sync::Arc;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_base::span::Span;

use crate::object_ref::ObjectRef;
use crate::spec::Node;

/// The kind of a host outside the cluster.
const HOST: &str = "Host";
/// The key of a field that stands for a log line.
pub(super) const LOG: &str = "log";

/// A reference from an object to others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reference {
    /// The object that holds it. For a reference in a pod template, the workload.
    pub from: ObjectRef,
    pub relation: Relation,
    /// The field with the name or the address, or the selector.
    pub field: Node,
    /// The object that it names. For a selector, only the kind is set.
    pub wanted: ObjectRef,
    /// The port of the target that it names, by number or name.
    pub port: Option<Node>,
    /// The keys of the target that it reads.
    pub keys: Vec<Node>,
    /// Whether the holder works without the target.
    pub is_optional: bool,
    /// The objects that it leads to. A selector of pods leads to pods and to the workloads whose templates match.
    /// Equal selectors share the list.
    pub targets: Arc<[ObjectRef]>,
    pub state: State,
}

/// What the holder of a reference does with its target.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Relation {
    /// An Ingress, a route, a webhook or an `APIService` sends requests to a Service.
    Routes,
    /// A route attaches to a Gateway.
    Attaches,
    /// A Service, budget, policy or monitor selects objects by their labels.
    Selects,
    /// A workload has an address in a variable, an argument or a ConfigMap.
    Calls,
    /// A pod cannot start without this ConfigMap, Secret, claim or service account.
    Needs,
    /// An autoscaler scales a workload.
    Scales,
    /// Any other use: a certificate, a pull secret, a Role, a volume, a governing Service.
    Uses,
    /// A workload has the address of a host outside the cluster in a variable, or its log names one.
    CallsOutside,
    /// A log shows that a workload connects to a Service or a pod, or fails to. No field declares it.
    Connects,
    /// An event shows that a quota, a webhook or a missing StorageClass blocks the holder, or which Service a webhook calls.
    BlockedBy,
    /// A custom resource needs another, such as its issuer or its source.
    DependsOn,
    /// A custom resource creates the holder, such as a Secret.
    CreatedBy,
    /// A custom resource owns or delivers the target.
    Controls,
}

impl Relation {
    /// Whether a workload calls the target, by its configuration or according to its log.
    pub fn is_call(self) -> bool {
        matches!(self, Self::Calls | Self::CallsOutside | Self::Connects)
    }

    pub fn is_of_operator(self) -> bool {
        matches!(self, Self::DependsOn | Self::CreatedBy | Self::Controls)
    }

    /// Whether a field of the holder names an object of the cluster.
    pub fn is_declared(self) -> bool {
        !matches!(self, Self::CallsOutside | Self::Connects | Self::BlockedBy) && !self.is_of_operator()
    }
}

impl ObjectRef {
    /// A host outside the cluster, as the target of a reference.
    pub(crate) fn outside_host(host: &str) -> Self {
        Self::cluster_scoped(Kind::Other(HOST.to_owned()), host.to_ascii_lowercase())
    }

    #[doc(hidden)]
    pub fn is_outside_host(&self) -> bool {
        self.namespace.is_none() && self.kind.name() == HOST
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum State {
    Resolved,
    /// The target is not in the text, which proves nothing.
    NotPasted,
    /// One end is a placeholder.
    Undecided,
    Broken(Break),
}

/// Why a reference leads nowhere.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Break {
    /// A complete list, which begins at this line, does not have the target.
    Missing(Span),
    /// The target is not in the text, but this evident counterpart is, and nothing else refers to it.
    NearMiss(ObjectRef),
    /// The target exists, but not in the namespace in which it is looked up.
    OtherNamespace(ObjectRef),
    /// The target lacks this one of [`Reference::keys`].
    NoKey(Node),
    /// The target lacks [`Reference::port`].
    NoPort,
}

impl Reference {
    /// A reference that has not been resolved yet.
    pub(super) fn new(from: &ObjectRef, relation: Relation, field: &Node, wanted: ObjectRef) -> Self {
        Self {
            from: from.clone(),
            relation,
            field: field.clone(),
            wanted,
            port: None,
            keys: Vec::new(),
            is_optional: false,
            targets: Arc::default(),
            state: State::NotPasted,
        }
    }

    /// The objects at which it ends. For a misspelt name or selector, that is the evident counterpart.
    pub fn ends(&self) -> &[ObjectRef] {
        match &self.state {
            State::Broken(Break::NearMiss(it) | Break::OtherNamespace(it)) => slice::from_ref(it),
            _ if self.targets.is_empty() && !self.wanted.name.is_empty() => slice::from_ref(&self.wanted),
            _ => &self.targets,
        }
    }

    /// What its holder does with the target, and how that is known: `calls cart:7070`.
    pub fn purpose(&self) -> Phrase {
        let port = self.port.as_ref().and_then(Node::literal).map_or_default(|it| format!(":{it}"));
        let target = format!("{}{port}", self.wanted.name);
        match self.relation {
            Relation::Routes => phrase!("routes requests to {target}", "把请求转发到 {target}", target = target),
            Relation::Attaches => phrase!("attaches to the gateway {target}", "挂载到网关 {target}", target = target),
            Relation::Selects => phrase!("selects by labels", "按标签选择"),
            Relation::CallsOutside if self.field.key == LOG => {
                phrase!("connects to {target}, according to its log", "据日志连接 {target}", target = target)
            }
            Relation::Connects => phrase!("connects to {target}, according to a log", "据日志连接 {target}", target = target),
            Relation::Calls | Relation::CallsOutside => phrase!("is configured to call {target}", "按配置访问 {target}", target = target),
            Relation::Needs => phrase!("cannot start without {target}", "缺少 {target} 就无法启动", target = target),
            Relation::DependsOn => phrase!("depends on {target}", "依赖 {target}", target = target),
            Relation::CreatedBy => phrase!("is created by {target}", "由 {target} 创建", target = target),
            Relation::Controls => phrase!("controls {target}", "管理 {target}", target = target),
            Relation::Scales => phrase!("scales {target}", "伸缩 {target}", target = target),
            Relation::Uses => phrase!("refers to {target}", "引用 {target}", target = target),
            Relation::BlockedBy => phrase!("depends on {target}, according to an event", "据事件依赖 {target}", target = target),
        }
    }

    /// Why it is broken, if it is.
    pub fn broken(&self) -> Option<&Break> {
        match &self.state {
            State::Broken(why) => Some(why),
            _ => None,
        }
    }
}
