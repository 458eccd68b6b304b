//! Examines the Service or pod that a failing call or probe goes to: its ports, what it selects, and its traffic policy.

use porthole_base::span::Span;
use porthole_catalogue::connection::Failure;
use porthole_catalogue::target::Target;
use porthole_model::graph::{Address, Listener};
use porthole_model::query::pods::pod_status;
use porthole_model::spec::ServicePort;

use crate::advise::settled::Settled;
use crate::families::broken_names::printed_ports;
use crate::families::name_list::name_list;
use crate::families::reported::failed_request;
use crate::prelude::*;
use crate::read::Message;
use crate::texts::advise_lookup_service as texts;

pub(super) fn failing_call(input: &Input<'_>, root: &Candidate) -> Option<Settled> {
    if ![Tag::Unreachable, Tag::CalleeFailed, Tag::FailsRequests].into_iter().any(|tag| root.has_tag(tag)) {
        return None;
    }
    let (target, called) = target_of(input, root)?;
    if let Some(pod) = input.pods.get(target) {
        let only_port = if let [only] = input.graph.listeners(target) { Some(only.port) } else { None };
        return closed_port(input, pod, called.or(only_port)?);
    }
    let service = input.graph.spec(target).filter(|spec| spec.id.kind == Kind::Service && spec.form != Form::Manifest)?;
    if service.is_headless() || service.is_external_name() {
        return None;
    }
    let ports = service.service_ports();
    let port = match called {
        Some(number) => ports.iter().find(|port| port.is(&number.to_string())),
        None => ports.first().filter(|_| ports.len() == 1),
    };
    if let (Some(number), None, Some(first)) = (called, port, ports.first()) {
        let (name, ports) = (service.name(), printed_ports(service));
        let settled = Settled::new(say!(why_no_port, name, ports, number), say!(fix_no_port, number)).because(say!(no_port, name, ports));
        return Some(settled.shown_by(first.number.span, say!(note_port)));
    }
    if root.rule.is_none() && input.graph.is_down(input, target) {
        return none_ready(input, service);
    }
    let behind = || {
        let number = u16::try_from(port?.target?.int()?).ok()?;
        input.graph.selected_pods(input, target).find_map(|pod| closed_port(input, pod, number))
    };
    let is_call = root.has_tag(Tag::Unreachable);
    let node_local = || local_only(input, service, &root.call.as_ref()?.from);
    stranger(input, service, port).or_else(|| node_local().or_else(behind).filter(|_| is_call))
}

/// A probe is refused on one port, and the pod's log names only others. The log may omit a port, so this is never certain.
pub(super) fn refused_probe(input: &Input<'_>, root: &mut Candidate) -> Option<Settled> {
    let is_refused = |message: &&Message<'_>| {
        message.statement.reason == Some("Unhealthy") && Failure::read(message.statement.text) == Some(Failure::Refused)
    };
    let probe = root.quotes(input).find(is_refused).filter(|_| !root.is_specific_cause())?;
    let port = port_in(probe)?;
    let listeners = input.graph.listeners(probe.statement.object.as_ref()?);
    let first = listeners.first().filter(|_| listeners.iter().all(|listener| listener.port != port))?;
    let ports = ports_of(listeners);
    root.confidence = root.confidence.min(Confidence::Likely);
    let settled = Settled::new(say!(why_probe_port, ports, port), say!(fix_probe_port, ports, port));
    let settled = settled.because(say!(log_names_port, ports)).shown_by(first.span, say!(note_listens));
    Some(Settled { next: root.next.first().cloned(), ..settled })
}

/// The user's own request to a node port, on a machine that is not a node.
pub(super) fn node_port(input: &Input<'_>, root: &Candidate) -> Option<Settled> {
    let request = failed_request(input, root).filter(|_| root.has_tag(Tag::Unreachable))?;
    let port = port_in(request)?;
    let is_local = ["localhost", "127.0.0.1", "minikube"]
        .iter()
        .any(|word| request.statement.text.contains(word) || request.origin.is_some_and(|origin| origin.command.contains(word)));
    if !is_local || request.origin.and_then(|origin| origin.host.as_ref()).is_some_and(|host| input.nodes.contains_key(host)) {
        return None;
    }
    let mut services = input.others_of(&Kind::Service).filter(|service| !input.graph.is_down(input, &service.id));
    let (service, line) = services.find_map(|service| Some((service, node_port_line(service, port)?)))?;
    let name = &service.id.name;
    let settled = Settled::new(say!(why_node_port, port, name), say!(fix_node_port, name));
    Some(settled.because(say!(is_node_port, name)).shown_by(line, say!(note_port)))
}

/// A table prints `8080:30712/TCP`, and a description `NodePort: http 30712/TCP`.
fn node_port_line(service: &Other, port: u16) -> Option<Span> {
    let number = port.to_string();
    let has_port = |path: &str, value: &str| {
        value.contains(&format!(":{number}/")) || path.ends_with("odePort") && value.split([' ', '/']).any(|word| word == number)
    };
    service.fields.iter().find(|(path, field)| has_port(path, &field.value)).map(|(_, field)| field.span)
}

/// The port that a message could not reach: `10.0.0.4:8080`, `localhost port 8080`.
fn port_in(message: &Message<'_>) -> Option<u16> {
    let text = message.statement.text;
    match text.split_once(" port ") {
        Some((_, rest)) => rest.split([' ', ':']).next()?.parse().ok(),
        None => Target::in_message(text).address?.rsplit_once(':')?.1.parse().ok(),
    }
}

fn ports_of(listeners: &[Listener]) -> Wording {
    let mut numbers: Vec<String> = listeners.iter().map(|listener| listener.port.to_string()).collect();
    numbers.dedup();
    name_list(numbers.iter().map(String::as_str))
}

/// What a pod has called, or the user through `kubectl exec`, with the port if the message has one.
fn target_of<'a>(input: &'a Input<'_>, root: &'a Candidate) -> Option<(&'a ObjectRef, Option<u16>)> {
    let message = root.lead(input);
    let (namespace, target) = match &root.call {
        Some(call) => (call.from.namespace.as_deref(), call.to.first().filter(|_| call.to.len() == 1)?),
        None => {
            let statement = &message.filter(|message| message.origin.is_some_and(|origin| origin.typed.verb == "exec"))?.statement;
            (statement.namespace, input.graph.named_in(input, statement.namespace, statement.text)?)
        }
    };
    let is_target = |address: &Address<'_>| input.graph.resolve(input, namespace, address) == Some(target);
    Some((target, message.and_then(|message| Address::all_in(message.statement.text).find(is_target)?.port)))
}

/// Pods that are still starting have no finding of their own that could explain the call.
fn none_ready(cluster: &Cluster, service: &Spec) -> Option<Settled> {
    let pod = cluster.graph.selected_pods(cluster, &service.id).find(|pod| !pod.is_over())?;
    let (name, pod_name) = (service.name(), pod.id.name.as_str());
    let describe = command!("kubectl describe pod{of} {pod_name}", of = namespace_flag(&pod.id), pod_name);
    let settled = Settled::new(say!(why_none_ready, name, pod_name, status = pod_status(pod)), say!(fix_none_ready, pod_name));
    let settled = settled.because(say!(none_ready, name)).shown_by(*pod.sightings.last()?, say!(note_unready));
    Some(Settled { next: Some(describe.suggest(say!(shows_wait))), ..settled })
}

/// Source: kubernetes.io, "Service Internal Traffic Policy": without a local endpoint, the Service behaves as if it had none.
fn local_only(cluster: &Cluster, service: &Spec, caller: &ObjectRef) -> Option<Settled> {
    let policy = service.root.at("spec.internalTrafficPolicy").filter(|policy| policy.text() == Some("Local"))?;
    let node = cluster.pods.get(caller)?.node.as_ref()?;
    let mut ready = cluster.graph.selected_pods(cluster, &service.id).filter(|pod| pod.is_ready() == Some(true)).peekable();
    if ready.peek().is_none() || ready.any(|pod| pod.node.as_ref().is_none_or(|own| own.value == node.value)) {
        return None;
    }
    let (name, node) = (service.name(), &node.value);
    let settled = Settled::new(say!(why_local, name, node), say!(fix_local, name)).because(say!(is_local, name, node));
    Some(settled.shown_by(policy.span, say!(note_policy)))
}

/// A selected workload that lacks the target port, beside one that declares it.
fn stranger(cluster: &Cluster, service: &Spec, port: Option<&ServicePort<'_>>) -> Option<Settled> {
    // Pods without a port of that name do not become endpoints.
    let target = port?.target.filter(|target| target.int().is_some())?.text()?;
    let workloads = cluster.graph.selected_workloads(cluster, &service.id);
    let has_port = |workload: &Spec| workload.container_ports().iter().any(|own| own.is(target));
    let meant = workloads.iter().find(|workload| has_port(workload))?;
    let other = workloads.iter().find(|workload| !has_port(workload) && !workload.is_partial)?;
    let (name, meant, stranger) = (service.name(), meant.name(), other.name());
    let settled = Settled::new(say!(why_stranger, name, meant, stranger, target), say!(fix_stranger, meant, stranger));
    let selector = service.root.at("spec.selector")?;
    Some(settled.because(say!(selects_stranger, name, stranger)).shown_by(selector.children().first()?.span, say!(note_selector)))
}

/// What a pod listens on, by `ss` or by its log, if that is not the port or only its loopback address.
fn closed_port(cluster: &Cluster, pod: &Pod, port: u16) -> Option<Settled> {
    let (all, name) = (cluster.graph.listeners(&pod.id), &pod.id.name);
    let (first, own): (_, Vec<&Listener>) = (all.first()?, all.iter().filter(|listener| listener.port == port).collect());
    if let Some(listener) = own.first() {
        let ip = listener.ip.filter(|_| own.iter().all(|other| other.ip.is_some_and(|ip| ip.is_loopback())))?.to_string();
        let settled = Settled::new(say!(why_loopback, name, ip, port), say!(fix_loopback)).because(say!(is_loopback, ip));
        return Some(settled.shown_by(listener.span, say!(note_listens)));
    }
    // A program may log only some of its ports, but `ss` lists them all.
    cluster.provenance.origin(first.span).filter(|origin| origin.typed.verb == "exec")?;
    let ports = ports_of(all);
    let settled = Settled::new(say!(why_closed, name, ports, port), say!(fix_closed, port)).because(say!(listens_on, ports));
    Some(settled.shown_by(first.span, say!(note_listens)))
}
