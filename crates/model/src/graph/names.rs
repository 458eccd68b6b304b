//! Resolves references by name.
//!
//! A name that finds nothing is a fault only if a complete list lacks it, or if an evident counterpart is left unused: a pair of loose
//! ends.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;

use crate::cluster::Cluster;
use crate::graph::Graph;
use crate::graph::reference::{Break, Reference, Relation, State};
use crate::graph::similar::{edit_distance, is_similar};
use crate::graph::table::{BY_NAME, ByName, POD};
use crate::object_ref::ObjectRef;
use crate::spec::{Form, Node, Spec, is_placeholder, may_be_same_namespace};

/// With more candidates than this, no match is obvious.
const MAX_CANDIDATES: usize = 200;

/// The references that the table finds, still unresolved.
pub(super) fn written(graph: &Graph) -> Vec<Reference> {
    let mut references = Vec::new();
    for row in BY_NAME {
        let specs: Vec<&Spec> =
            if row.from == POD { graph.workloads().collect() } else { row.from.split('|').flat_map(|kind| graph.of_kind(kind)).collect() };
        for spec in specs {
            for holder in row.holders(spec) {
                references.extend(holder.select(row.name).into_iter().filter_map(|field| reference(row, spec, holder, field)));
            }
        }
    }
    references
}

fn reference(row: &ByName, spec: &Spec, holder: &Node, field: &Node) -> Option<Reference> {
    let all = |path: &str| if path.is_empty() { Vec::new() } else { holder.select(path) };
    let text = |path: &str| all(path).first().and_then(|it| it.text()).filter(|it| !it.is_empty());
    let kind = Kind::parse(text(row.kind_field).unwrap_or(row.kind));
    let (namespace, name) = split_namespace(spec, &kind, field.text()?)?;
    let namespace = namespace.or(text(row.namespace)).or(spec.namespace()).filter(|_| kind.namespaced() != Some(false));
    let wanted = ObjectRef { kind, namespace: namespace.map(str::to_owned), name: name.to_owned() };
    let port = all(row.port).first().copied().cloned();
    // The AWS load balancer controller takes such a backend from the annotations.
    if is_built_in(&wanted) || port.as_ref().and_then(Node::text) == Some("use-annotation") {
        return None;
    }
    let keys = all(row.keys).into_iter().chain(sub_paths(spec, holder)).cloned().collect();
    Some(Reference { port, keys, is_optional: holder.is_true("optional"), ..Reference::new(&spec.id, row.relation, field, wanted) })
}

/// Istio writes the namespace into the name: `istio-system/edge`, `reviews.shop.svc.cluster.local`. `None` for a host outside the cluster.
/// Source: istio, `ResolveShortnameToFQDN` and `resolveGatewayName`.
fn split_namespace<'a>(holder: &Spec, kind: &Kind, name: &'a str) -> Option<(Option<&'a str>, &'a str)> {
    if holder.kind() != "VirtualService" {
        return Some((None, name));
    }
    if let Some((namespace, name)) = name.split_once('/') {
        return Some((Some(namespace).filter(|it| *it != "."), name));
    }
    match name.split('.').collect::<Vec<_>>().as_slice() {
        ["mesh"] if *kind != Kind::Service => None,
        [name] => Some((None, *name)),
        [name, namespace, "svc", ..] => Some((Some(*namespace), *name)),
        _ => None,
    }
}

/// Whether the target exists in every cluster, or is not an API object.
fn is_built_in(id: &ObjectRef) -> bool {
    let name = id.name.as_str();
    name.is_empty()
        || match id.kind.name() {
            "ServiceAccount" => name == "default",
            "ConfigMap" => matches!(name, "kube-root-ca.crt" | "openshift-service-ca.crt"),
            "ClusterRole" => matches!(name, "view" | "edit" | "admin" | "cluster-admin") || name.starts_with("system:"),
            "Role" => name == "extension-apiserver-authentication-reader",
            "Service" => name == "kubernetes",
            kind => matches!(kind, "User" | "Group"),
        }
}

/// Whether the API server or kubeadm created an object. These bind accounts that exist only once a controller is enabled.
/// Source: kubernetes.io, "Using RBAC Authorization", default roles and role bindings.
fn is_made_by_kubernetes(spec: &Spec) -> bool {
    let has_label = spec.root.select("metadata.labels.*").iter().any(|it| it.key == "kubernetes.io/bootstrapping");
    has_label || ["system:", "kubeadm:"].iter().any(|prefix| spec.name().starts_with(prefix))
}

/// The `subPath` of each mount of a volume that holds a whole ConfigMap or Secret names one of its keys.
fn sub_paths<'a>(spec: &'a Spec, source: &Node) -> Vec<&'a Node> {
    // A description does not show `items`.
    if !spec.is_editable() || !matches!(source.key.as_str(), "configMap" | "secret") || source.get("items").is_some() {
        return Vec::new();
    }
    let volumes = spec.pod_spec().map_or_default(|pod| pod.select("volumes.*"));
    let volume = volumes.into_iter().find(|it| it.children().iter().any(|child| std::ptr::eq(child, source)));
    let Some(name) = volume.and_then(|it| it.text_at("name")) else { return Vec::new() };
    let mounts = spec.containers().into_iter().flat_map(|it| it.select("volumeMounts.*")).filter(|it| it.text_at("name") == Some(name));
    mounts.filter_map(|it| it.get("subPath")).filter(|it| !matches!(it.text(), Some("" | "."))).collect()
}

/// Gives each reference its target and its state.
pub(super) fn resolve(cluster: &Cluster, graph: &Graph, mut references: Vec<Reference>) -> Vec<Reference> {
    for reference in &mut references {
        if is_placeholder(&reference.wanted.name) {
            reference.state = State::Undecided;
        } else if let Some(target) = graph.find(reference.wanted.kind.name(), reference.wanted.namespace.as_deref(), &reference.wanted.name)
        {
            reference.state = check(graph, reference, target);
            reference.targets = [target.id.clone()].into();
        }
    }
    let loose = LooseEnds::new(cluster, graph, &references);
    let may_be_broken = |it: &Reference| !it.is_optional && !graph.spec(&it.from).is_some_and(is_made_by_kubernetes);
    for reference in references.iter_mut().filter(|it| it.state == State::NotPasted && may_be_broken(it)) {
        reference.state = loose.explain(cluster, reference).map_or(State::NotPasted, State::Broken);
    }
    references
}

/// Compares the keys and the port that a reference names with those of its target.
fn check(graph: &Graph, reference: &Reference, target: &Spec) -> State {
    let keys = keys_of(target);
    // A controller may fill an empty Secret later.
    let knows_keys = target.form > Form::Row && !target.is_partial && !keys.is_empty() && !keys.iter().any(|it| is_placeholder(it));
    let absent = reference.keys.iter().find(|key| key.literal().is_some_and(|key| !keys.contains(&key)));
    if let Some(key) = absent.filter(|_| knows_keys && !reference.is_optional) {
        return State::Broken(Break::NoKey(key.clone()));
    }
    let Some(port) = reference.port.as_ref().and_then(Node::literal) else { return State::Resolved };
    let ports = target.service_ports();
    let is_direct = target.is_external_name() || target.is_headless() && reference.relation == Relation::Calls;
    let knows_ports = !ports.is_empty() && !target.is_partial && !ports.iter().any(|it| it.item.has_placeholder());
    let knows_names = target.form > Form::Row || port.parse::<u16>().is_ok();
    let by_target_port = graph.spec(&reference.from).is_some_and(accepts_target_port)
        && ports.iter().any(|it| it.target.is_none_or(|target| target.text() == Some(port)));
    if is_direct || !knows_ports || !knows_names || by_target_port || ports.iter().any(|it| it.is(port)) {
        State::Resolved
    } else {
        State::Broken(Break::NoPort)
    }
}

/// Source: ingress-nginx, `serviceEndpoints`.
fn accepts_target_port(holder: &Spec) -> bool {
    let class = holder.root.at("spec.ingressClassName").or(holder.annotation("kubernetes.io/ingress.class"));
    let annotations = holder.root.select("metadata.annotations.*");
    class.and_then(Node::text).is_some_and(|it| it.contains("nginx")) || annotations.iter().any(|it| it.key.starts_with("nginx.ingress."))
}

impl Spec {
    /// The entries of a ConfigMap or Secret.
    pub fn data_entries(&self) -> Vec<&Node> {
        self.root.select("data|stringData|binaryData.*")
    }
}

fn keys_of(spec: &Spec) -> Vec<&str> {
    spec.data_entries().into_iter().map(|it| it.key.as_str()).collect()
}

/// Finds the unused counterpart of a name that leads nowhere.
pub struct LooseEnds<'a> {
    graph: &'a Graph,
    /// The targets of all references. Services and service accounts are recorded with the relation: a Service that is routed to may still lack its
    /// caller, and an account that a workload uses may lack its binding.
    used: BTreeSet<(ObjectRef, Option<Relation>)>,
    by_namespace: BTreeMap<(&'a str, Option<&'a str>), Vec<&'a Spec>>,
    /// The values in custom resources whose references are unknown. Any of them may be the name of an object that they create.
    in_resources: BTreeSet<&'a str>,
}

impl<'a> LooseEnds<'a> {
    pub fn new(cluster: &'a Cluster, graph: &'a Graph, references: &[Reference]) -> Self {
        let used = references.iter().flat_map(|reference| reference.targets.iter().map(|id| usage(id, reference.relation))).collect();
        let mut by_namespace: BTreeMap<_, Vec<&Spec>> = BTreeMap::new();
        for spec in graph.specs() {
            by_namespace.entry((spec.kind(), spec.namespace())).or_default().push(spec);
        }
        let holders: BTreeSet<&ObjectRef> = references.iter().map(|reference| &reference.from).collect();
        let unknown = cluster.others.values().filter(|object| object.id.kind.is_custom() && !holders.contains(&object.id));
        let in_resources = unknown.flat_map(|object| object.below("spec")).map(|(_, seen)| seen.value.as_str()).collect();
        Self { graph, used, by_namespace, in_resources }
    }

    /// Like a reference, for a name that only an error shows.
    pub fn look_up(&self, cluster: &Cluster, from: &ObjectRef, wanted: &ObjectRef) -> Option<Break> {
        let relation = if wanted.kind == Kind::Service { Relation::Calls } else { Relation::Needs };
        self.explain(cluster, &Reference::new(from, relation, &Node::default(), wanted.clone()))
    }

    fn explain(&self, cluster: &Cluster, reference: &Reference) -> Option<Break> {
        let ObjectRef { kind, namespace, name } = &reference.wanted;
        let list = cluster.scope.covering(kind, namespace.as_deref());
        let is_configured = matches!(kind, Kind::Secret | Kind::ConfigMap) && self.in_resources.contains(name.as_str());
        if is_configured || self.graph.operators.producer(&reference.wanted).is_some() {
            return list.map(|it| Break::Missing(it.span));
        }
        let is_unused = |it: &&Spec| !self.used.contains(&usage(&it.id, reference.relation));
        let elsewhere = self.graph.named(kind.name(), name);
        if let [only] = elsewhere
            && is_unused(&only)
        {
            return Some(Break::OtherNamespace(only.id.clone()));
        }
        let counterparts = self
            .beside(reference)
            .into_iter()
            .filter(|it| is_counterpart(reference, it, is_unused(it)) || list.is_some() && is_similar(name, it.name()));
        let nearest = counterparts.min_by_key(|it| edit_distance(name, it.name()));
        nearest.map(|it| Break::NearMiss(it.id.clone())).or(list.map(|it| Break::Missing(it.span)))
    }

    /// The objects of the wanted kind that may be in the wanted namespace.
    fn beside(&self, reference: &Reference) -> Vec<&'a Spec> {
        let (kind, namespace) = (reference.wanted.kind.name(), reference.wanted.namespace.as_deref());
        let all = self.graph.of_kind(kind);
        if all.len() <= MAX_CANDIDATES {
            return all.iter().filter(|it| may_be_same_namespace(it.namespace(), namespace)).collect();
        }
        let key = all.first().map(|it| (it.kind(), self.graph.spec(&reference.from).and_then(Spec::namespace)));
        key.filter(|it| it.1 == namespace)
            .and_then(|it| self.by_namespace.get(&it))
            .filter(|it| it.len() <= MAX_CANDIDATES)
            .cloned()
            .unwrap_or_default()
    }
}

fn usage(id: &ObjectRef, relation: Relation) -> (ObjectRef, Option<Relation>) {
    (id.clone(), matches!(id.kind, Kind::Service | Kind::ServiceAccount).then_some(relation))
}

/// Whether a reference evidently means this object: by its name, or because it has every key that the reference reads.
fn is_counterpart(reference: &Reference, candidate: &Spec, is_unused: bool) -> bool {
    let (wanted, name) = (reference.wanted.name.as_str(), candidate.name());
    let keys = keys_of(candidate);
    let has_key = |key: &Node| key.text().is_some_and(|key| keys.contains(&key));
    let has_keys = !reference.keys.is_empty() && reference.keys.iter().all(has_key);
    let lacks_keys = !reference.keys.is_empty() && !keys.is_empty() && !reference.keys.iter().any(has_key);
    // `httpbin-gateway-old` for `httpbin-gateway`. A name of one word, such as that of the release, begins many names.
    let extends =
        name.contains('-') && wanted.strip_prefix(name).and_then(|rest| rest.strip_prefix('-')).is_some_and(|it| !it.contains('-'));
    is_unused
        && !is_placeholder(name)
        && (has_keys || (is_similar(wanted, name) || extends || lacks_release(reference, candidate)) && !lacks_keys)
}

/// Whether a workload calls a Service of its own Helm release without the release's prefix: `redis` for `shop-redis`.
fn lacks_release(reference: &Reference, service: &Spec) -> bool {
    let Some(release) = service.labels().and_then(|labels| labels.get("app.kubernetes.io/instance")?.text()) else { return false };
    let is_of_release = reference.from.name.strip_prefix(release).is_some_and(|rest| rest.is_empty() || rest.starts_with('-'));
    reference.relation == Relation::Calls && is_of_release && service.name() == format!("{release}-{}", reference.wanted.name)
}
