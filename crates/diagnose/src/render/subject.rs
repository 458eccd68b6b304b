//! Gives a title its objects as an operator names them: a pod by its workload, and with its namespace if the input has several.
//! Only the values of slots for names change, before the sentence is written, so hosts and quotes stay as the input has them.

use std::collections::BTreeMap;

use porthole_base::strings::{has_random_end, without_ordinal};
use porthole_model::component::Placement;
use porthole_model::identity::{WorkloadId, whole_of};

use crate::prelude::*;
use crate::texts::render_subject as texts;
use crate::wording::template::Template;

/// A finding can have thousands of objects, and its title names only the first few.
const MAX_OBJECTS: usize = 8;
/// The slots that can equal the name of an object and yet mean something else.
const VERBATIM_SLOTS: [&str; 12] =
    ["host", "address", "image", "container", "namespace", "user", "key", "value", "said", "reason", "error", "message"];

pub(super) struct Subjects<'a> {
    cluster: &'a Cluster,
    has_several_namespaces: bool,
    /// Whether a workload has a ready pod, by namespace and name.
    has_ready_pod: BTreeMap<WorkloadId<'a>, bool>,
}

/// The state while the slots of one title are visited.
struct Title<'t> {
    original: &'t Wording,
    /// The subject first.
    objects: Vec<&'t ObjectRef>,
    /// The subject's namespace, until a slot has taken it.
    namespace: Option<&'t str>,
}

impl<'a> Subjects<'a> {
    pub(super) fn new(cluster: &'a Cluster) -> Self {
        Self {
            cluster,
            has_several_namespaces: cluster.namespaces().len() > 1 || cluster.observations.remarks.sender_namespaces > 1,
            has_ready_pod: BTreeMap::new(),
        }
    }

    /// The title of a candidate. An effect is read below its cause, which has already named their namespace.
    pub(super) fn title(&mut self, candidate: &Candidate, cause: Option<&Candidate>) -> Wording {
        let own = &candidate.subject.namespace;
        let is_needed = self.has_several_namespaces && cause.is_none_or(|cause| cause.subject.namespace != *own);
        // The components in `kube-system` are known by their names alone.
        let namespace = own.as_deref().filter(|name| is_needed && *name != "kube-system" && !has_namespace(&candidate.title, name));
        let mut title = Title { original: &candidate.title, objects: candidate.objects().take(MAX_OBJECTS).collect(), namespace };
        let named = self.bind(&candidate.title, "", &mut title);
        match title.namespace {
            Some(namespace) if candidate.also.iter().all(|id| id.namespace.is_none() || id.namespace == *own) => {
                say!(in_namespace, title = named, namespace)
            }
            _ => named,
        }
    }

    /// A headline that belongs to no candidate.
    pub(super) fn headline(&mut self, wording: &Wording) -> Wording {
        self.bind(wording, "", &mut Title { original: wording, objects: Vec::new(), namespace: None })
    }

    /// `before` is the English template up to this value.
    fn bind(&mut self, wording: &Wording, before: &str, title: &mut Title<'_>) -> Wording {
        let mut bound = wording.clone();
        match &mut bound {
            Wording::Value(value) => return self.object(value, before, title).unwrap_or(bound),
            Wording::Template(Template { texts: [english, _], .. }, values) => {
                let place = |slot: &str| english.find(&format!("{{{slot}}}")).or_else(|| english.find(&format!("{{{slot}|")));
                values.order_by_key(|(slot, _)| place(slot));
                for (slot, value) in values.iter_mut().filter(|(slot, _)| !VERBATIM_SLOTS.contains(slot)) {
                    let own = english.get(..place(slot).unwrap_or_default()).unwrap_or_default();
                    if own.matches(['`', '"']).count() % 2 == 0 && !own.ends_with('/') {
                        *value = self.bind(value, if own.is_empty() { before } else { own }, title);
                    }
                }
            }
            Wording::Joined(_, parts) => {
                let [first, second] = &**parts;
                **parts = [self.bind(first, before, title), self.bind(second, ": ", title)];
            }
            Wording::About { title: rest, who, .. } => {
                if let Wording::Value(name) = &**who
                    && rest.has_value(&|slot, value| !VERBATIM_SLOTS.contains(&slot) && value.rsplit('/').next() == Some(name))
                {
                    **who = Wording::Empty;
                }
                **who = self.bind(who, before, title);
                **rest = self.bind(rest, ": ", title);
            }
            _ => {}
        }
        bound
    }

    /// The words for a value that is a name, a kind with a name, or a list of names.
    fn object(&mut self, value: &str, before: &str, title: &mut Title<'_>) -> Option<Wording> {
        if value.contains(", ") {
            return self.list(value, title);
        }
        let (kind, name) = value.rsplit_once(' ').unwrap_or(("", value));
        let id = self.find(name, title).filter(|id| kind.is_empty() || kind == id.kind.name())?;
        let is_generated =
            id.kind == Kind::Pod && has_random_end(name) || id.kind == Kind::ReplicaSet && before.is_empty() && kind.is_empty();
        let short = if is_generated { whole_of(self.cluster, &id).name } else { name.to_owned() };
        let is_subject = title.objects.first() == Some(&&id);
        let path = ObjectRef::path(title.namespace.take_if(|_| is_subject), &short);
        if short == name {
            return Some(Wording::value(format!("{kind} {path}").trim_start()));
        }
        let pod = self.cluster.pods.get(&id);
        let node = pod.and_then(own_node).filter(|node| !title.original.has_value(&|_, value| value == *node));
        let has_noun = !kind.is_empty() || before.to_ascii_lowercase().ends_with("pod ");
        let is_one_of_several = (before.is_empty() || before.ends_with("for ")) && pod.is_some_and(|pod| self.has_ready_sibling(pod));
        Some(Wording::Object(Box::new(match node {
            Some(node) => say!(on_node, name = path, node),
            None if !has_noun && !is_one_of_several => Wording::Value(path),
            None if matches!(before, "" | "Pod " | "The pod ") => say!(one_pod_first, name = path),
            None => say!(one_pod, name = path),
        })))
    }

    /// `web-x2k4p, web-b7n9q, db-0 +2` → `web, db-0 +2`
    fn list(&self, value: &str, title: &Title<'_>) -> Option<Wording> {
        let (shown, more) = value.split_at(value.find(" +").unwrap_or(value.len()));
        let mut names = Vec::new();
        for name in shown.split(", ") {
            let id = self.find(name, title)?;
            names.push(if id.kind == Kind::Pod && has_random_end(name) { whole_of(self.cluster, &id).name } else { name.to_owned() });
        }
        names.dedup();
        Some(Wording::Value(names.join(", ") + more))
    }

    /// The object that a name means. The name of the subject's workload means the subject.
    fn find(&self, name: &str, title: &Title<'_>) -> Option<ObjectRef> {
        let subject = title.objects.first().copied();
        let own = title.objects.iter().copied().find(|id| id.name == name);
        let by_workload = || subject.filter(|id| whole_of(self.cluster, id).name == name || without_ordinal(&id.name) == Some(name));
        let any_pod = || self.cluster.pod_named(subject.and_then(|id| id.namespace.as_deref()), name).map(|pod| &pod.id);
        own.or_else(by_workload).or_else(|| if has_random_end(name) { any_pod() } else { None }).cloned()
    }

    fn has_ready_sibling(&mut self, pod: &'a Pod) -> bool {
        let (cluster, workload) = (self.cluster, WorkloadId::of_replica(pod));
        let search = || workload.replicas(cluster).any(|sibling| cluster.is_serving(sibling) == Some(true));
        pod.is_well() == Some(false) && *self.has_ready_pod.entry(workload).or_insert_with(search)
    }
}

fn has_namespace(title: &Wording, namespace: &str) -> bool {
    title.has_value(&|slot, value| slot == "namespace" && value == namespace || value.contains(&format!("{namespace}/")))
}

/// The node of a pod whose workload has one on every node.
fn own_node(pod: &Pod) -> Option<&str> {
    let is_on_every_node = pod.owner.as_ref().is_some_and(|owner| owner.value.kind == Kind::DaemonSet)
        || pod.component.as_ref().is_some_and(|component| component.placement == Placement::PerNode);
    pod.node_name().filter(|_| is_on_every_node)
}
