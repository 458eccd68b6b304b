//! The chain of hops from client to server, with the broken one marked: to an API server, through a Service, or from a claim to its volume.
//! Each hop whose state is unknown gets a command that checks it.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::Map;
use porthole_base::phrase;
use porthole_diagnose::command::{command, namespace_flag};
use porthole_diagnose::families::kubectl_errors;
use porthole_diagnose::result::finding::Finding;
use porthole_model::cluster::{Cluster, MessageClass, Other};
use porthole_model::component::Role;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::replicas::{pods_behind, shown_selector};
use porthole_model::query::storage::{claims_of, event_driver, pending_event, storage_class, volume_status as phase};
use porthole_model::topology::Presence;

use crate::incident::{Form, Group, Item, State};

/// The chain for a finding, if its subject has one.
pub(crate) fn group(cluster: &Cluster, root: &Finding) -> Option<Group> {
    let id = &root.subject;
    let items = match id.kind {
        Kind::Cluster => to_server(cluster),
        Kind::Pod => control_plane(cluster, role(cluster, id)?),
        Kind::Service => through_service(cluster, id),
        Kind::PersistentVolumeClaim => to_volume(cluster, id),
        _ => return None,
    };
    (!items.is_empty()).then(|| Group { title: phrase!("Where it breaks", "断在哪一环"), form: Form::Way, items })
}

/// The control-plane role of a pod, which may be one that is expected but missing.
fn role(cluster: &Cluster, id: &ObjectRef) -> Option<Role> {
    let own = cluster.pods.get(id).and_then(|pod| pod.component.as_ref()).map(|it| it.role).filter(|it| it.is_core());
    own.or_else(|| {
        let absent = |it: &Presence| matches!(it, Presence::Absent { expected, .. } if expected == id);
        let of = |role: &Role| cluster.topology.control_plane.iter().filter_map(|it| it.presence(*role)).any(absent);
        COMPONENTS.iter().map(|(role, _)| *role).find(of)
    })
}

/// The control-plane components, clients first. Only the API server connects to etcd.
const COMPONENTS: [(Role, &str); 4] = [
    (Role::Scheduler, "kube-scheduler"),
    (Role::ControllerManager, "kube-controller-manager"),
    (Role::ApiServer, "kube-apiserver"),
    (Role::Etcd, "etcd"),
];

/// The chain from the component with this role through the API server to etcd.
fn control_plane(cluster: &Cluster, role: Role) -> Vec<Item> {
    let on_the_way = |it: &&(Role, &str)| matches!(it.0, Role::ApiServer | Role::Etcd) || it.0 == role;
    COMPONENTS.iter().filter(on_the_way).map(|(role, name)| part(cluster, *role, name, None)).collect()
}

/// A control-plane component, with its state on each control-plane node.
fn part(cluster: &Cluster, role: Role, name: &str, address: Option<&str>) -> Item {
    let mut item = Item::new(State::NotShown, Phrase::untranslated(name));
    for node in &cluster.topology.control_plane {
        let mut one = Item::new(State::NotShown, Phrase::untranslated(node.node.as_str()));
        match node.presence(role) {
            Some(Presence::Seen(id)) => {
                one.about = Some(id.clone());
                one.state = match cluster.pods.get(id).and_then(Pod::is_ready) {
                    Some(ready) => {
                        if ready {
                            State::Done
                        } else {
                            State::Failed
                        }
                    }
                    None => State::NotShown,
                };
            }
            Some(Presence::Absent { .. }) => {
                one.state = State::Failed;
                one = one.note(phrase!("missing", "缺失"));
            }
            _ => {}
        }
        item.then.push(one);
    }
    let any = |state: State| item.then.iter().any(|it| it.state == state);
    item.state = match (any(State::Failed), any(State::Done)) {
        (true, true) => State::Look,
        (true, false) => State::Failed,
        (false, true) => State::Done,
        (false, false) => State::NotShown,
    };
    if item.state != State::NotShown {
        return item;
    }
    item.then.clear();
    let purpose = phrase!("whether the container is running", "容器是否在运行");
    item.run(cluster, command!("crictl ps -a --name {name}", name).step_at(kubectl_errors::control_plane(cluster, address), purpose))
}

/// The chain from kubectl to an unreachable API server.
fn to_server(cluster: &Cluster) -> Vec<Item> {
    let errors = cluster.messages_where(|it| {
        matches!(it.class, MessageClass::Refused | MessageClass::Timeout | MessageClass::Unreachable)
            && kubectl_errors::is_connection_error(it)
    });
    let Some(last) = errors.last() else { return Vec::new() };
    let address = kubectl_errors::server_address(cluster, &errors);
    let mut endpoint = Item::new(State::Failed, Phrase::untranslated(kubectl_errors::server_name(address.as_deref())));
    endpoint.line = Some(last.span);
    endpoint.notes.push(match last.class {
        MessageClass::Refused => phrase!("connection refused", "拒绝连接"),
        MessageClass::Timeout => phrase!("timed out", "超时"),
        _ => phrase!("unreachable", "无法到达"),
    });
    let address = address.as_deref();
    vec![
        Item::new(State::Done, Phrase::untranslated("kubectl")),
        endpoint,
        part(cluster, Role::ApiServer, "kube-apiserver", address),
        part(cluster, Role::Etcd, "etcd", address),
    ]
}

/// The chain from a Service to its pods.
fn through_service(cluster: &Cluster, id: &ObjectRef) -> Vec<Item> {
    let service = cluster.others.get(id);
    let of = namespace_flag(id);
    let mut first = Item::of(if service.is_some() { State::Done } else { State::NotShown }, id).note(Phrase::untranslated("Service"));
    let mut behind = Item::new(State::NotShown, phrase!("Backend pods", "后端 Pod"));
    if let Some(selector) = shown_selector(cluster, id) {
        first = first.note(Phrase::untranslated(selector.to_string()));
        let pods = pods_behind(cluster, id).into_iter();
        behind.then = pods
            .take(8)
            .map(|pod| Item::of(if cluster.is_serving(pod) == Some(true) { State::Done } else { State::Failed }, &pod.id))
            .collect();
    }
    if let Some(pod) = behind.then.first() {
        behind.state = if behind.then.iter().any(|it| it.state == State::Done) { State::Done } else { pod.state };
    } else {
        let labels = command!("kubectl get pods{of} --show-labels", of).step(phrase!("the pods' actual labels", "Pod 实际的标签"));
        behind = behind.run(cluster, labels);
    }
    let mut endpoints = Item::new(State::NotShown, phrase!("Endpoints", "端点"));
    // Endpoints may be shown without their Service.
    let bare = Other { id: id.clone(), fields: Map::new(), sightings: Vec::new() };
    let of_port = || service.and_then(Other::port_without_endpoints).map(|(_, span)| span);
    endpoints.line = cluster.no_endpoints(service.unwrap_or(&bare)).or_else(of_port);
    if endpoints.line.is_some() {
        endpoints.state = State::Failed;
        endpoints = endpoints.note(phrase!("none", "无"));
    } else {
        let command = command!("kubectl get endpoints{of} {name}", of, name = id.name)
            .step(phrase!("the Service's backend addresses", "Service 的后端地址"));
        endpoints = endpoints.run(cluster, command);
    }
    vec![first, endpoints, behind]
}

/// The chain from a pod through its claim and storage class to the provisioner.
fn to_volume(cluster: &Cluster, id: &ObjectRef) -> Vec<Item> {
    let of = namespace_flag(id);
    let claim = cluster.others.get(id);
    let mut items = Vec::new();
    let uses = |pod: &&Pod| claims_of(cluster, pod).contains(&id.name);
    items.extend(cluster.pods_in(id.namespace.as_deref()).find(uses).map(|pod| {
        let state = if cluster.is_serving(pod) == Some(true) { State::Done } else { State::Waits };
        Item::of(state, &pod.id).note(Phrase::untranslated("Pod"))
    }));
    let event = claim.and_then(|it| pending_event(cluster, it));
    let words = claim.map_or("", phase);
    let mut own =
        Item::of(if words == "Bound" { State::Done } else { State::Failed }, id).note(Phrase::untranslated("PersistentVolumeClaim"));
    own.line = claim.and_then(|it| it.sightings.first().copied()).or(event.map(|it| it.span));
    items.push(if words.is_empty() { own } else { own.note(Phrase::untranslated(words)) });
    let class = claim.and_then(storage_class);
    let class_id = ObjectRef::cluster_scoped(Kind::StorageClass, class.unwrap_or_default());
    // The default class is printed with `(default)` after its name.
    let there = cluster.others_of(&Kind::StorageClass).any(|it| it.id.name.split(' ').next() == class);
    items.push(match class {
        Some(_) if there => Item::of(State::Done, &class_id).note(Phrase::untranslated("StorageClass")),
        Some(_) if cluster.scope.covers_all(&Kind::StorageClass) => {
            Item::of(State::Failed, &class_id).note(Phrase::untranslated("StorageClass")).note(phrase!("does not exist", "不存在"))
        }
        _ => {
            let step = command!("kubectl get storageclass").step(phrase!("which StorageClasses exist", "有哪些 StorageClass"));
            Item::new(State::NotShown, Phrase::untranslated(class.unwrap_or("StorageClass"))).run(cluster, step)
        }
    });
    let failed = event.is_some_and(|it| it.reason == "ProvisioningFailed");
    let mut provisioner = Item::new(if failed { State::Failed } else { State::NotShown }, phrase!("Provisioner", "制备器"));
    provisioner.notes.extend(event.and_then(event_driver).map(Phrase::untranslated));
    provisioner.line = event.filter(|_| failed).map(|it| it.span);
    if !failed {
        let step = command!("kubectl describe pvc{of} {name}", of, name = id.name)
            .step(phrase!("events from the provisioner", "制备器报告的事件"));
        provisioner = provisioner.run(cluster, step);
    }
    items.push(provisioner);
    items
}
