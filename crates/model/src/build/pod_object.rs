//! A Pod object → pod.

use std::rc::Rc;

use porthole_base::kind::Kind;
use porthole_base::order::Map;
use porthole_base::span::Seen;
use porthole_base::time::Stamp;
use porthole_base::tree::{Sort, Value};
use porthole_read::parse::record::{Object, Places};

use crate::build::flatten::flatten_at;
use crate::build::part::Part;
use crate::build::pod_printed;
use crate::build::specs;
use crate::details::{Fields, Kept};
use crate::object_ref::ObjectRef;
use crate::pod::{APPLIED_MEMORY_LIMIT, Condition, Container, LAST_STARTED, Mount, Pod};

/// Fields of the specification that have a field of their own in the model.
const TYPED: &[&str] = &["containers", "initContainers", "ephemeralContainers", "nodeName"];

/// The same for a container and its status.
const OWN: &[&str] = &[
    "name",
    "image",
    "command",
    "args",
    "volumeMounts",
    "state",
    "lastState",
    "ready",
    "restartCount",
    "started",
    "containerID",
    "imageID",
];

/// Finalizers that the Job controller and the garbage collector remove.
const BUILT_IN_FINALIZERS: &[&str] = &["batch.kubernetes.io/job-tracking", "foregroundDeletion", "orphan"];

/// The items of a list or map under that key.
fn below<'t>(value: Option<Value<'t>>, key: &str) -> impl Iterator<Item = Value<'t>> + use<'t> {
    value.and_then(|value| value.get(key)).into_iter().flat_map(Value::children)
}

/// The labels or annotations of an object.
pub(super) fn metadata_map(it: Object<'_>, key: &str) -> Map<String, String> {
    below(Some(it.metadata), key).map(|entry| (entry.key().to_owned(), entry.str().unwrap_or_default().to_owned())).collect()
}

/// Reads the fields of an object.
pub(super) fn read(pod: &mut Pod, it: Object<'_>, part: &mut Part) {
    let (spec, status) = (it.value.get("spec"), specs::status(it));
    // Old releases of kubectl dump absent fields as empty strings.
    let seen = |value: Value<'_>| Some(Seen::new(value.str().filter(|it| !it.is_empty())?.to_owned(), it.span(value)));
    let of_status = |key: &str| status.and_then(|status| seen(status.get(key)?));
    let stamp = |value: Option<Value<'_>>| value.and_then(|value| Some(Seen::new(Stamp::parse(value.str()?)?, it.span(value))));
    pod.created = stamp(it.metadata.get("creationTimestamp"));
    pod.started = stamp(status.and_then(|status| status.get("startTime")));
    pod.deleted = stamp(it.metadata.get("deletionTimestamp"));
    for seen in pod.created.iter().chain(&pod.started) {
        part.observed(Some(seen.value), seen.span);
    }
    pod.node = spec.and_then(|spec| seen(spec.get("nodeName")?)).filter(|node| !matches!(node.value.as_str(), "" | "<none>"));
    pod.ip = of_status("podIP");
    pod.owner = below(Some(it.metadata), "ownerReferences").next().and_then(|owner| {
        let kind = Kind::parse(owner.get("kind")?.str()?);
        let namespace = if kind.namespaced() == Some(false) { None } else { pod.id.namespace.clone() };
        Some(Seen::new(ObjectRef { kind, namespace, name: owner.get("name")?.str()?.to_owned() }, it.span(owner)))
    });
    (pod.labels, pod.annotations) = (metadata_map(it, "labels"), metadata_map(it, "annotations"));
    for condition in below(status, "conditions") {
        let text = |key: &str| condition.get(key).and_then(Value::str);
        let status_field = condition.get("status");
        if let (Some(kind), Some(status)) = (text("type"), status_field.and_then(Value::str)) {
            let since = part.observed_in(it, condition, "lastTransitionTime");
            let own = |key: &str| text(key).map(str::to_owned);
            let value = Condition { status: status.to_owned(), reason: own("reason"), message: own("message"), since };
            // The scheduler's reason is the line worth quoting.
            let line = condition.get("message").filter(|_| kind == "PodScheduled").or(status_field).unwrap_or(condition);
            pod.conditions.insert(kind.to_owned(), Seen::new(value, it.span(line)));
        }
    }
    let kept = spec.and_then(|spec| Kept::after(spec, it.places, &mut part.last_spec));
    if let Some(spec) = spec {
        pod.fields = Fields::read_or_defer(spec, it.places, kept.as_ref(), |spec, places| flatten_at(spec, places, TYPED));
    }
    // What can stop a drain: a finalizer that Kubernetes does not remove itself, and owners of which none is the controller.
    let finalizers = below(Some(it.metadata), "finalizers").filter_map(seen);
    for (at, finalizer) in finalizers.filter(|name| !BUILT_IN_FINALIZERS.contains(&name.value.as_str())).enumerate() {
        pod.fields.insert(format!("finalizers.{at}"), finalizer);
    }
    let is_controlled =
        below(Some(it.metadata), "ownerReferences").any(|owner| owner.get("controller").and_then(Value::bool) == Some(true));
    if let Some(owner) =
        pod.owner.as_ref().filter(|owner| !is_controlled && owner.value.kind != Kind::Node && it.metadata.get("uid").is_some())
    {
        pod.fields.insert("ownerReferences.controller".to_owned(), Seen::new("false".to_owned(), owner.span));
    }
    // Why it was evicted or could not be scheduled.
    let reason = of_status("reason");
    for (key, seen) in [("reason", reason.clone()), ("message", of_status("message"))] {
        if let Some(seen) = seen {
            pod.fields.insert(key.to_owned(), seen);
        }
    }
    for (specs, statuses, init) in [("initContainers", "initContainerStatuses", true), ("containers", "containerStatuses", false)] {
        let statuses: Vec<Value<'_>> = below(status, statuses).collect();
        for spec in below(spec, specs) {
            let name = spec.get("name").and_then(Value::str).unwrap_or_default();
            let status = statuses.iter().find(|status| status.get("name").and_then(Value::str) == Some(name)).copied();
            pod.containers.push(container(it, spec, status, init, part, kept.as_ref()));
        }
        // Fragments of an object are usually its status.
        if spec.is_none() {
            pod.containers.extend(statuses.into_iter().map(|status| container(it, status, Some(status), init, part, None)));
        }
    }
    // A vector reserves room for four containers, and each takes nearly a kilobyte.
    pod.containers.shrink_to_fit();
    if let Some(status) = status {
        let phase = of_status("phase");
        let ended = phase.as_ref().is_some_and(|it| matches!(it.value.as_str(), "Succeeded" | "Failed"));
        let place = phase.as_ref().map_or_else(|| it.span(status), |it| it.span);
        let word = reason.or(phase).map_or_else(|| "Unknown".to_owned(), |it| it.value);
        pod.status = Some(Seen::new(word, place));
        let now = part.newest.as_ref().map(|it| it.value);
        pod_printed::derive_columns(pod, ended, now);
        if let (Some(created), Some(now)) = (&pod.created, now) {
            pod.age_secs = Some(Seen::new((now.0 - created.value.0).max(0), created.span));
        }
    }
    pod.sightings = vec![it.name_span()];
}

fn container(
    it: Object<'_>,
    spec: Value<'_>,
    status: Option<Value<'_>>,
    init: bool,
    part: &mut Part,
    kept: Option<&Rc<Kept>>,
) -> Container {
    let seen = |value: Value<'_>| Some(Seen::new(value.str()?.to_owned(), it.span(value)));
    let of_status = |key: &str| status.and_then(|status| status.get(key));
    let state = of_status("state").and_then(|state| state.children().find(|it| it.sort() != Sort::Null));
    let of_state = |key: &str| state.and_then(|state| state.get(key));
    let last = of_status("lastState").and_then(|last| last.get("terminated"));
    let of_last = |key: &str| last.and_then(|last| last.get(key));
    let stamp = |value: Option<Value<'_>>| value.and_then(|value| Some(Seen::new(Stamp::parse(value.str()?)?, it.span(value))));
    let number = |value: Option<Value<'_>>| value.and_then(|value| Some(Seen::new(value.int()?, it.span(value))));
    let started = stamp(of_state("startedAt"));
    let finished = stamp(of_last("finishedAt"));
    for seen in started.iter().chain(&finished) {
        part.observed(Some(seen.value), seen.span);
    }
    // kubectl 1.8 dumped all three states under capitalised keys, two of them null.
    let word = |key: &str| match key {
        "running" | "Running" => "Running",
        "waiting" | "Waiting" => "Waiting",
        _ => "Terminated",
    };
    let list = |key: &str| spec.get(key).into_iter().flat_map(Value::children).filter_map(seen);
    let mounts = spec.get("volumeMounts").into_iter().flat_map(Value::children).filter_map(|mount| {
        let text = |key: &str| mount.get(key).and_then(Value::str).map(str::to_owned);
        Some(Seen::new(Mount { path: text("mountPath")?, volume: text("name")? }, it.span(mount)))
    });
    let mut fields = Fields::read_or_defer(spec, it.places, kept, |spec, places| flatten_at(spec, places, OWN));
    if let Some(last_started) = of_last("startedAt").and_then(seen) {
        fields.insert(LAST_STARTED.to_owned(), last_started);
    }
    for held in [of_status("allocatedResources"), of_status("resources").and_then(|actual| actual.get("requests"))].into_iter().flatten() {
        let wanted = |resource: &str| spec.get("resources")?.get("requests")?.get(resource)?.str();
        for amount in held.children().filter(|amount| amount.str() != wanted(amount.key())) {
            if let Some(value) = seen(amount) {
                fields.insert(format!("resources.held.{}", amount.key()), value);
            }
        }
    }
    let applied_limit = of_status("resources").and_then(|actual| actual.at("limits.memory"));
    if let Some(applied) =
        applied_limit.filter(|limit| limit.str() != spec.at("resources.limits.memory").and_then(Value::str)).and_then(seen)
    {
        fields.insert(APPLIED_MEMORY_LIMIT.to_owned(), applied);
    }
    Container {
        name: spec.get("name").and_then(Value::str).unwrap_or_default().to_owned(),
        init,
        sidecar: init && spec.get("restartPolicy").and_then(Value::str) == Some("Always"),
        image: spec.get("image").and_then(seen),
        runtime: of_status("containerID").and_then(|id| Some(Seen::new(id.str()?.split_once("://")?.0.to_owned(), it.span(id)))),
        command: list("command").chain(list("args")).collect(),
        state: state.map(|state| Seen::new(word(state.key()).to_owned(), it.span(state))),
        reason: of_state("reason").and_then(seen).filter(|it| !it.value.is_empty()),
        message: of_state("message").and_then(seen),
        started,
        up: of_status("started").and_then(Value::bool),
        ready: of_status("ready").and_then(|value| Some(Seen::new(value.bool()?, it.span(value)))),
        last_reason: of_last("reason").and_then(seen),
        last_message: of_last("message").and_then(seen),
        last_finished: finished,
        exit_code: number(of_state("exitCode")).or_else(|| number(of_last("exitCode"))),
        signal: number(of_state("signal")).or_else(|| number(of_last("signal"))),
        restarts: number(of_status("restartCount")).and_then(|it| Some(Seen::new(u64::try_from(it.value).ok()?, it.span))),
        mounts: mounts.collect(),
        probes: Fields::read_or_defer(spec, it.places, kept, probes),
        fields,
    }
}

/// Probes as `describe` prints them: `http-get http://:8080/healthz delay=0s timeout=1s period=10s #success=1 #failure=3`.
fn probes(spec: Value<'_>, places: &dyn Places) -> Map<String, Seen<String>> {
    let mut probes = Map::new();
    for (name, key) in [("Liveness", "livenessProbe"), ("Readiness", "readinessProbe"), ("Startup", "startupProbe")] {
        let Some(probe) = spec.get(key) else { continue };
        let text = |path: &str| probe.at(path).and_then(Value::str).unwrap_or_default();
        let how = if probe.get("httpGet").is_some() {
            let scheme = if text("httpGet.scheme") == "HTTPS" { "https" } else { "http" };
            format!("http-get {scheme}://{}:{}{}", text("httpGet.host"), text("httpGet.port"), text("httpGet.path"))
        } else if probe.get("tcpSocket").is_some() {
            format!("tcp-socket :{}", text("tcpSocket.port"))
        } else if probe.get("grpc").is_some() {
            format!("grpc <pod>:{} {}", text("grpc.port"), text("grpc.service"))
        } else {
            let words: Vec<&str> = probe.at("exec.command").into_iter().flat_map(Value::children).filter_map(Value::str).collect();
            format!("exec [{}]", words.join(" "))
        };
        let or = |path: &str, default: &str| if text(path).is_empty() { default.to_owned() } else { text(path).to_owned() };
        // The defaults, which the API server fills in but a manifest does not show.
        let whole = format!(
            "{how} delay={}s timeout={}s period={}s #success={} #failure={}",
            or("initialDelaySeconds", "0"),
            or("timeoutSeconds", "1"),
            or("periodSeconds", "10"),
            or("successThreshold", "1"),
            or("failureThreshold", "3")
        );
        probes.insert(name.to_owned(), Seen::new(whole, places.span(probe.place())));
    }
    probes
}
