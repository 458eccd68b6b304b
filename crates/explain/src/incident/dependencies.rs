//! The dependencies of a pod, including missing ones, and the objects that depend on the pod.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_diagnose::command::{command, namespace_flag};
use porthole_model::cluster::Cluster;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::pods::pod_reason;
use porthole_model::query::workload::workload_name;

use crate::incident::stage::Stage;
use crate::incident::{Form, Group, Item, State};

/// When a dependency is needed: the stage, and whether it comes last within it. Single variables are resolved after `envFrom`.
/// Source: kubelet, `makeEnvironmentVariables`.
type When = (Stage, bool);

/// The path suffixes of a pod's references, each with the kind referenced and when it is needed.
const REFERENCES: &[(&str, Kind, When)] = &[
    (".secretKeyRef.name", Kind::Secret, LAST),
    (".configMapKeyRef.name", Kind::ConfigMap, LAST),
    (".secretRef.name", Kind::Secret, (Stage::Configured, false)),
    (".configMapRef.name", Kind::ConfigMap, (Stage::Configured, false)),
    (".secret.secretName", Kind::Secret, (Stage::Volumes, false)),
    (".configMap.name", Kind::ConfigMap, (Stage::Volumes, false)),
    (".persistentVolumeClaim.claimName", Kind::PersistentVolumeClaim, (Stage::Scheduled, false)),
];
const LAST: When = (Stage::Configured, true);

/// Exists in every namespace. Source: kube-controller-manager, `rootcacertpublisher`.
const ROOT_CA: &str = "kube-root-ca.crt";

/// The distinct objects that a pod references, each with when it is first needed.
fn named(pod: &Pod) -> Vec<(Kind, String, When)> {
    let mut found: Vec<(Kind, String, When)> = Vec::new();
    for (path, seen) in pod.fields.iter().chain(pod.containers.iter().flat_map(|it| it.fields.iter())) {
        // The format in a description: `<set to the key 'password' in secret 'smtp'>`, `… of config map 'web'>`.
        let described = [("in secret '", Kind::Secret), ("of config map '", Kind::ConfigMap)].into_iter().find_map(|(before, kind)| {
            let (_, rest) = seen.value.split_once(before).filter(|_| path.starts_with("env."))?;
            Some((kind, rest.split('\'').next()?.to_owned(), LAST))
        });
        let of_api =
            || REFERENCES.iter().find(|(end, ..)| path.ends_with(end)).map(|(_, kind, stage)| (kind.clone(), seen.value.clone(), *stage));
        let Some((kind, name, when)) = described.or_else(of_api).filter(|(_, name, _)| name != ROOT_CA && !name.is_empty()) else {
            continue;
        };
        match found.iter_mut().find(|it| it.0 == kind && it.1 == name) {
            Some(it) => it.2 = it.2.min(when),
            None => found.push((kind, name, when)),
        }
    }
    found
}

/// Extracts the missing object from a kubelet error, and the key if only that is missing.
pub fn missing(text: &str) -> Option<(Kind, &str, Option<&str>)> {
    if let Some((key, of)) = text.split_once("couldn't find key ").and_then(|(_, rest)| rest.split_once(" in ")) {
        let (kind, path) = of.split_once(' ')?;
        let name = path.split([' ', ',', '"']).next()?;
        return Some((Kind::parse(kind), name.rsplit('/').next()?, Some(key)));
    }
    ["configmap", "secret", "persistentvolumeclaim"].into_iter().find_map(|kind| {
        let (name, rest) = text.split_once(kind)?.1.trim_start_matches('s').strip_prefix(" \"")?.split_once('"')?;
        rest.starts_with(" not found").then_some((Kind::parse(kind), name, None))
    })
}

/// The "Needs to start" and "Needed by" groups, if not empty. `failed` is the stage at which startup fails, with its error message.
pub(crate) fn groups(cluster: &Cluster, id: &ObjectRef, pod: Option<&Pod>, failed: Option<(Stage, &str)>) -> Vec<Group> {
    let (stage, message) = failed.map_or((None, ""), |(stage, message)| (Some(stage), message));
    let gone = missing(message);
    let mut parts = pod.map_or_default(named);
    let is_gone = |it: &(Kind, String, When)| gone.as_ref().is_some_and(|(kind, name, _)| it.0 == *kind && it.1 == *name);
    // Everything that is needed before the missing object must have existed.
    let at = parts.iter().find(|it| is_gone(it)).map(|it| it.2).or(stage.map(|it| (it, false)));
    let past = |when: When| pod.is_some() && at.is_some_and(|it| it > when);
    let mut items = Vec::new();
    for it in pod.into_iter().flat_map(|pod| &pod.containers) {
        let Some(image) = &it.image else { continue };
        let waits = it.reason.as_ref().is_some_and(|it| it.value.contains("Image"));
        let has_run = it.state.as_ref().is_some_and(|it| it.value != "Waiting");
        let there = past((Stage::Image, true)) || has_run || it.runtime.is_some();
        let state = if waits {
            State::Failed
        } else if there {
            State::Done
        } else {
            State::NotShown
        };
        items.push(Item::new(state, Phrase::untranslated(image.value.as_str())).note(phrase!("image", "镜像")));
    }
    let image = message.split_once("image \"").and_then(|(_, rest)| rest.split('"').next());
    if let Some(image) = image.filter(|_| items.is_empty() && stage == Some(Stage::Image)) {
        items.push(Item::new(State::Failed, Phrase::untranslated(image)).note(phrase!("image", "镜像")));
    }
    if let Some((kind, name, _)) = &gone
        && !parts.iter().any(is_gone)
    {
        parts.push((kind.clone(), (*name).to_owned(), LAST));
    }
    for (kind, name, needed) in parts {
        let of = ObjectRef { kind, namespace: id.namespace.clone(), name };
        let key = gone.as_ref().filter(|it| (&it.0, it.1) == (&of.kind, of.name.as_str())).map(|it| it.2);
        let state = match key {
            Some(_) => State::Failed,
            None if cluster.others.contains_key(&of) || past(needed) => State::Done,
            None => State::NotShown,
        };
        let item = Item::of(state, &of).note(Phrase::untranslated(of.kind.name()));
        items.push(match key {
            Some(Some(key)) => item.note(phrase!("has no key {key}", "没有键 {key}", key = key)),
            Some(None) => item.note(phrase!("does not exist", "不存在")),
            None => item,
        });
    }
    let group = |title, items| Group { title, form: Form::Cards, items };
    let groups = [
        group(phrase!("Needs to start", "启动所需"), items),
        group(phrase!("Needed by", "被谁依赖"), pod.map_or_default(|pod| needed_by(cluster, pod))),
    ];
    groups.into_iter().filter(|it| !it.items.is_empty()).collect()
}

/// The workload of a pod and the Services that select it.
fn needed_by(cluster: &Cluster, pod: &Pod) -> Vec<Item> {
    let mut items = Vec::new();
    let namespace = pod.id.namespace.as_deref();
    let of_deployment = pod.labels.contains_key("pod-template-hash");
    if let Some(owner) = pod.owner.as_ref().map(|it| &it.value).filter(|owner| owner.kind != Kind::Node) {
        let (kind, name) = if of_deployment { (Kind::Deployment, workload_name(pod)) } else { (owner.kind.clone(), owner.name.as_str()) };
        let id = ObjectRef { kind, namespace: pod.id.namespace.clone(), name: name.to_owned() };
        let replicas = cluster.others.get(&id).and_then(porthole_model::cluster::Other::replicas);
        let state = replicas.map_or(State::NotShown, |it| match it.ready {
            ready if ready >= it.wanted => State::Done,
            0 => State::Failed,
            _ => State::Look,
        });
        let item = Item::of(state, &id).note(Phrase::untranslated(id.kind.name()));
        items.push(match replicas {
            Some(it) => item.note(phrase!("{ready} of {wanted} ready", "{ready}/{wanted} 就绪", ready = it.ready, wanted = it.wanted)),
            None => item,
        });
    }
    for service in cluster.services_selecting(pod) {
        let none = cluster.no_endpoints(service).is_some();
        let item = Item::of(if none { State::Failed } else { State::Done }, &service.id).note(Phrase::untranslated("Service"));
        items.push(if none { item.note(phrase!("no endpoints", "没有端点")) } else { item });
    }
    // Unlisted Services may also select the pod. Without its labels, listing them would not help.
    if cluster.scope.covering(&Kind::Service, namespace).is_none() && !pod.labels.is_empty() && pod_reason(pod) != "Completed" {
        let command = command!("kubectl get svc,endpoints{of} -o wide", of = namespace_flag(&pod.id));
        let purpose = phrase!("which Services select this pod", "哪些 Service 选择了该 Pod");
        items.push(Item::new(State::NotShown, Phrase::untranslated("Services")).run(cluster, command.step(purpose)));
    }
    items
}
