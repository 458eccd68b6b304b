//! `kubectl describe pod` → pod.

use porthole_base::kind::Kind;
use porthole_base::order::Map;
use porthole_base::span::Seen;
use porthole_base::strings::is_name;
use porthole_base::time::Stamp;
use porthole_read::parse::outline::{Field, find};
use porthole_read::parse::record::Described;

use crate::build::part::Part;
use crate::build::pod_printed;
use crate::object_ref::ObjectRef;
use crate::pod::{Condition, Container, GATES_MET, LAST_STARTED, Mount, Pod, SHOWS_EVENTS};

/// Reads the fields of a description.
pub(super) fn read(pod: &mut Pod, it: &Described, part: &mut Part) {
    let field = |key: &str| find(&it.fields, key);
    let seen = |key: &str| field(key).and_then(|field| Some(Seen::new(field.known()?.to_owned(), field.span)));
    if let Some(node) = seen("Node") {
        // `node-1/10.0.0.1`
        let name = node.value.split('/').next().unwrap_or_default().to_owned();
        pod.node = Some(Seen::new(name, node.span)).filter(|it| is_name(&it.value));
    }
    pod.ip = seen("IP").or(pod.ip.take());
    // Like `get`, which prints the reason instead of the phase: Evicted for Failed.
    // If only the message was copied, an eviction can be recognised by its text. Source: kubelet, `eviction/helpers.go`.
    let evicted = || {
        seen("Message").filter(|it| ["The node was low on resource", "The node had condition"].iter().any(|words| it.value.contains(words)))
    };
    let reason = seen("Reason").or_else(|| evicted().map(|it| Seen::new("Evicted".to_owned(), it.span)));
    pod.status = reason.or(seen("Status")).or(pod.status.take());
    pod.started = seen("Start Time").and_then(|it| Some(Seen::new(Stamp::parse(&it.value)?, it.span)));
    if let Some(started) = &pod.started {
        part.observed(Some(started.value), started.span);
    }
    if let Some(owner) = seen("Controlled By")
        && let Some((kind, name)) = owner.value.split_once('/')
    {
        let kind = Kind::parse(kind);
        let namespace = if kind.namespaced() == Some(false) { None } else { pod.id.namespace.clone() };
        pod.owner = Some(Seen::new(ObjectRef { kind, namespace, name: name.to_owned() }, owner.span));
    }
    pod.labels = labels(it);
    pod.annotations = annotations(it);
    for (section, init) in [("Init Containers", true), ("Containers", false)] {
        for child in field(section).into_iter().flat_map(|field| &field.children) {
            pod.containers.push(container(child, init, part));
        }
    }
    if let Some(conditions) = field("Conditions").map(|field| field.table()) {
        for row in conditions.rows() {
            if let (Some(kind), Some(status)) = (row.cell("Type"), row.cell("Status")) {
                let value = Condition { status: status.to_owned(), ..Condition::default() };
                pod.conditions.insert(kind.to_owned(), Seen::new(value, row.span));
            }
        }
    }
    if let Some(gates) = field("Readiness Gates") {
        let met: Vec<bool> = gates.table().rows().map(|row| row.cell("Status") == Some("True")).collect();
        let value = format!("{}/{}", met.iter().filter(|it| **it).count(), met.len());
        pod.fields.insert(GATES_MET.to_owned(), Seen::new(value, gates.span));
    }
    for (key, path) in [
        ("QoS Class", "qosClass"),
        ("Priority Class Name", "priorityClassName"),
        ("Service Account", "serviceAccountName"),
        ("Reason", "reason"),
        ("Message", "message"),
    ] {
        if let Some(value) = seen(key) {
            pod.fields.insert(path.to_owned(), value);
        }
    }
    for (key, path) in [("Node-Selectors", "nodeSelector"), ("Tolerations", "tolerations")] {
        for (at, (value, span)) in field(key).filter(|field| field.known().is_some()).into_iter().flat_map(Field::values).enumerate() {
            pod.fields.insert(format!("{path}.{at}"), Seen::new(value.to_owned(), span));
        }
    }
    for section in field("Resources").into_iter().flat_map(|field| &field.children) {
        for amount in &section.children {
            let path = format!("resources.{}.{}", section.key.to_ascii_lowercase(), amount.key);
            pod.fields.insert(path, Seen::new(amount.value.clone(), amount.span));
        }
    }
    if let Some(events) = field("Events") {
        pod.fields.insert(SHOWS_EVENTS.to_owned(), Seen::new(String::new(), events.span));
    }
    // That there are none is worth recording too.
    if let Some(none) = field("Node-Selectors").filter(|it| it.value == "<none>") {
        pod.fields.insert("nodeSelector".to_owned(), Seen::new(String::new(), none.span));
    }
    // Stored by API path, so that rules work for both forms.
    for (at, volume) in field("Volumes").into_iter().flat_map(|field| &field.children).enumerate() {
        let kind = volume.child("Type").map_or("", |it| it.value.as_str());
        for (key, path, of) in [
            ("ClaimName", "persistentVolumeClaim.claimName", "PersistentVolumeClaim"),
            ("SecretName", "secret.secretName", "Secret"),
            ("Name", "configMap.name", "ConfigMap"),
        ] {
            if let Some(name) = volume.child(key).filter(|_| kind.starts_with(of) || key == "ClaimName") {
                pod.fields.insert(format!("volumes.{at}.{path}"), Seen::new(name.value.clone(), name.span));
            }
        }
    }
    derive(pod, field("Status").map_or("", |it| it.value.as_str()));
    pod.sightings.push(it.span);
}

/// READY, STATUS and RESTARTS, if the description is complete enough.
fn derive(pod: &mut Pod, phase: &str) {
    let begun = pod_printed::has_begun(pod);
    for it in pod.containers.iter_mut().filter(|it| it.init) {
        // A description does not say which init containers are sidecars. Those keep running beside the others.
        let state = it.state.as_ref().map_or("", |it| it.value.as_str());
        it.sidecar = matches!(state, "Running" | "Waiting") && (begun || it.ready.as_ref().is_some_and(|it| it.value));
    }
    let has_states = pod.containers.iter().any(|it| it.state.is_some() || it.ready.is_some());
    // A pod that was never assigned to a node, or was rejected, has no container states.
    if !has_states && !(matches!(phase, "Pending" | "Failed") && !pod.containers.is_empty()) {
        return;
    }
    let own = pod.status.clone().filter(|_| phase.starts_with("Terminating"));
    pod_printed::derive_columns(pod, matches!(phase, "Succeeded" | "Failed"), None);
    pod.status = own.or(pod.status.take());
    // Sidecars count for READY, but among init containers that never started they cannot be identified.
    let unsure = pod.containers.iter().any(|it| it.init) && !has_states;
    if !pod.containers.iter().any(|it| it.ready.is_some()) && has_states || unsure {
        pod.ready = None;
    }
    if !pod.containers.iter().any(|it| it.restarts.is_some()) && has_states {
        pod.restarts = None;
    }
}

pub(super) fn labels(it: &Described) -> Map<String, String> {
    let lines = find(&it.fields, "Labels").into_iter().flat_map(Field::values);
    lines.map(|(line, _)| line.split_once('=').unwrap_or((line, ""))).map(|(key, value)| (key.to_owned(), value.to_owned())).collect()
}

pub(super) fn annotations(it: &Described) -> Map<String, String> {
    let lines = find(&it.fields, "Annotations").into_iter().flat_map(Field::values);
    lines.filter_map(|(line, _)| line.split_once(": ")).map(|(key, value)| (key.to_owned(), value.to_owned())).collect()
}

fn container(field: &Field, init: bool, part: &mut Part) -> Container {
    let seen = |key: &str| field.child(key).and_then(|it| Some(Seen::new(it.known()?.to_owned(), it.span)));
    let below = |state: &str, key: &str| {
        field.child(state).and_then(|it| it.child(key)).and_then(|it| Some(Seen::new(it.known()?.to_owned(), it.span)))
    };
    let items = |key: &str| field.child(key).into_iter().flat_map(Field::values).map(|(value, span)| Seen::new(value.to_owned(), span));
    let started = below("State", "Started").and_then(|it| Some(Seen::new(Stamp::parse(&it.value)?, it.span)));
    let stamp = |state: &str, key: &str| below(state, key).and_then(|it| Some(Seen::new(Stamp::parse(&it.value)?, it.span)));
    let finished = stamp("Last State", "Finished").or_else(|| stamp("State", "Finished"));
    for seen in started.iter().chain(&finished) {
        part.observed(Some(seen.value), seen.span);
    }
    let number = |state: &str, key: &str| below(state, key).and_then(|it| Some(Seen::new(it.value.parse().ok()?, it.span)));
    let mut fields = Map::new();
    for (section, path) in [("Limits", "resources.limits"), ("Requests", "resources.requests"), ("Environment", "env")] {
        let children = field.child(section).into_iter().flat_map(|it| &it.children);
        fields.insert_all(children.map(|it| (format!("{path}.{}", it.key), Seen::new(it.value.clone(), it.span))));
    }
    // `smtp  Secret  Optional: false`: the outline parses this line as a key with a value.
    for (at, from) in field.child("Environment Variables from").into_iter().flat_map(|it| &it.children).enumerate() {
        let mut words = from.key.split_whitespace().chain(from.value.split_whitespace());
        if let (Some(name), Some(kind @ ("ConfigMap" | "Secret"))) = (words.next(), words.next()) {
            let of = if kind == "Secret" { "secretRef" } else { "configMapRef" };
            fields.insert(format!("envFrom.{at}.{of}.name"), Seen::new(name.to_owned(), from.span));
        }
    }
    for (key, path) in [("Port", "ports"), ("Ports", "ports"), ("Host Port", "hostPorts"), ("Host Ports", "hostPorts")] {
        if let Some(value) = seen(key) {
            fields.insert(path.to_owned(), value);
        }
    }
    if let Some(last_started) = below("Last State", "Started") {
        fields.insert(LAST_STARTED.to_owned(), last_started);
    }
    let mut probes = Map::new();
    for name in ["Liveness", "Readiness", "Startup"] {
        if let Some(probe) = seen(name) {
            probes.insert(name.to_owned(), probe);
        }
    }
    Container {
        name: field.key.clone(),
        init,
        image: seen("Image"),
        runtime: seen("Container ID").and_then(|id| Some(Seen::new(id.value.split_once("://")?.0.to_owned(), id.span))),
        command: items("Command").chain(items("Args")).collect(),
        state: seen("State"),
        reason: below("State", "Reason"),
        message: below("State", "Message"),
        started,
        ready: seen("Ready").map(|it| Seen::new(it.value == "True", it.span)),
        last_reason: below("Last State", "Reason"),
        last_message: below("Last State", "Message"),
        last_finished: finished,
        exit_code: number("State", "Exit Code").or_else(|| number("Last State", "Exit Code")),
        signal: number("State", "Signal").or_else(|| number("Last State", "Signal")),
        restarts: seen("Restart Count").and_then(|it| Some(Seen::new(it.value.parse().ok()?, it.span))),
        mounts: items("Mounts").filter_map(|it| mount(&it)).collect(),
        probes: probes.into(),
        fields: fields.into(),
        ..Container::default()
    }
}

/// `/etc/kubernetes/pki from k8s-certs (ro)`.
fn mount(item: &Seen<String>) -> Option<Seen<Mount>> {
    let (path, volume) = item.value.split_once(" from ")?;
    let volume = volume.split(' ').next().unwrap_or(volume);
    Some(Seen::new(Mount { path: path.to_owned(), volume: volume.to_owned() }, item.span))
}
