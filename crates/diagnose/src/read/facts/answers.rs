//! The facts that the output of a cause's check settles. Each is `None` until that output is pasted.

use porthole_base::kind::{Kind, stem_of};
use porthole_base::strings::contains_word;
use porthole_catalogue::level::Level;
use porthole_model::cluster::Cluster;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::{Container, Pod};
use porthole_model::spec::Node;

/// A log can be incomplete, so this is never false.
pub(super) fn has_logged(cluster: &Cluster, object: &ObjectRef, phrases: &[String]) -> Option<bool> {
    let mut complaints = cluster.logs_about(object).filter(|fact| fact.level >= Level::Warning);
    complaints.any(|fact| phrases.iter().any(|words| contains_word(&fact.message, words))).then_some(true)
}

/// `setting` is `PATH` or `PATH:VALUE`. For an object with pods, the path starts at their spec or at a container.
pub(super) fn sets(cluster: &Cluster, object: &ObjectRef, setting: &str) -> Option<bool> {
    let (path, value) = setting.split_once(':').map_or((setting, None), |(path, value)| (path, Some(value)));
    let spec = cluster.graph.spec(object).or_else(|| cluster.graph.workload_of(cluster, object))?;
    let levels = spec.pod_spec().into_iter().chain(spec.containers()).chain(spec.root.get("spec"));
    let has_value = |field: &Node| match value {
        Some(_) => field.text() == value,
        None => field.text().is_some() || !field.children().is_empty(),
    };
    if levels.flat_map(|level| level.select(path)).any(has_value) {
        return Some(true);
    }
    spec.is_complete().then_some(false)
}

pub(super) fn is_listed(cluster: &Cluster, object: &ObjectRef, resource: &str) -> Option<bool> {
    let kind = Kind::parse(resource);
    let namespace = object.namespace.as_deref().filter(|_| kind.namespaced() != Some(false));
    if cluster.others_starting(&kind, namespace, "").next().is_some() {
        return Some(true);
    }
    cluster.scope.covering(&kind, namespace).map(|_| false)
}

/// `container` is the one that used the path, if that is known. Otherwise all containers of the pod must agree.
pub(super) fn is_on_volume(container: Option<&Container>, pod: &Pod, path: &str) -> Option<bool> {
    // A relative path depends on the working directory.
    if !path.starts_with('/') {
        return None;
    }
    let covers = |mount: &str| path.strip_prefix(mount.trim_end_matches('/')).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'));
    // Nearly every container mounts a token, so one without mounts was only pasted in part.
    let is_mounted = |own: &Container| (!own.mounts.is_empty()).then(|| own.mounts.iter().any(|mount| covers(&mount.value.path)));
    if let Some(container) = container {
        return is_mounted(container);
    }
    let first = is_mounted(pod.containers.first()?)?;
    pod.containers.iter().all(|other| is_mounted(other) == Some(first)).then_some(first)
}

/// The target is the object itself if that is a Service, else what its `message` or the slot `host` names.
pub(super) fn is_target_ready(cluster: &Cluster, object: &ObjectRef, message: &str, host: Option<String>) -> Option<bool> {
    let (graph, namespace) = (&cluster.graph, object.namespace.as_deref());
    let target = if object.kind == Kind::Service {
        object.clone()
    } else if let Some(named) = graph.named_in(cluster, namespace, message) {
        named.clone()
    } else {
        graph.service_name(namespace, &host?)?
    };
    if target.kind == Kind::Pod {
        return cluster.pods.get(&target)?.is_ready();
    }
    if graph.selected_pods(cluster, &target).any(|pod| pod.is_ready() == Some(true)) {
        return Some(true);
    }
    let has_pods = graph.selected_pods(cluster, &target).next().is_some();
    (has_pods && graph.is_down(cluster, &target)).then_some(false)
}

/// A CRD is named `PLURAL.GROUP`. A plural can be irregular, so only a group without any CRD shows that one is missing.
pub(super) fn has_crd(cluster: &Cluster, kind: &str, api_version: &str) -> Option<bool> {
    let (group, _) = api_version.split_once('/')?;
    let definitions = Kind::parse("customresourcedefinitions");
    let names = cluster.others_of(&definitions).filter_map(|crd| crd.id.name.split_once('.'));
    let plurals: Vec<&str> = names.filter(|(_, own)| *own == group).map(|(plural, _)| plural).collect();
    if plurals.iter().any(|plural| stem_of(plural) == stem_of(kind)) {
        return Some(true);
    }
    (plurals.is_empty() && cluster.scope.covers_all(&definitions)).then_some(false)
}
