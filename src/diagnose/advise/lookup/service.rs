//! Examines the Service or pod that a failing call goes to: its ports, what it selects, and its traffic policy.

use crate::diagnose::advise::settled::Settled;
use crate::diagnose::families::broken_names::printed_ports;
use crate::diagnose::families::name_list::name_list;
use crate::diagnose::prelude::*;
use crate::diagnose::texts::advise_lookup_service as texts;
use crate::model::graph::{Address, Listener};
use crate::model::query::pods::pod_status;
use crate::model::spec::ServicePort;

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
    let mut numbers: Vec<String> = all.iter().map(|listener| listener.port.to_string()).collect();
    numbers.dedup();
    let ports = name_list(numbers.iter().map(String::as_str));
    let settled = Settled::new(say!(why_closed, name, ports, port), say!(fix_closed, port)).because(say!(listens_on, ports));
    Some(settled.shown_by(first.span, say!(note_listens)))
}
