//! A Service targets a port that its pods do not have.

use porthole_base::span::Seen;
use porthole_model::graph::closest;
use porthole_model::spec::{ContainerPort, Node, ServicePort};

use crate::families::broken_names::serves_clients;
use crate::families::name_list::name_list;
use crate::families::wiring::{described, has_hidden_settings, is_working, mentions_port};
use crate::prelude::*;
use crate::texts::rules_svc_targetport_mismatch as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "manifests; kubectl get svc,pods -o yaml; kubectl describe svc,pods",
    depth: Depth::Cause,
    site: &[Site::Service, Site::Pod],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let by_hand = |service: &Spec| other_name(input, input.others.get(&service.id)?);
    input
        .graph
        .of_kind("Service")
        .iter()
        .filter_map(|service| by_log(input, service).or_else(|| finding(input, service)).or_else(|| by_hand(service)))
        .collect()
}

/// The log of a ready pod shows a different port from the target, and no setting mentions the target.
fn by_log(cluster: &Cluster, service: &Spec) -> Option<Candidate> {
    let [port] = service.service_ports()[..] else { return None };
    let (target, [workload]) = (port.target.filter(|it| it.int().is_some())?, &cluster.graph.selected_workloads(cluster, &service.id)[..])
    else {
        return None;
    };
    let (name, wanted) = (service.name(), target.text()?);
    let pod = cluster.graph.selected_pods(cluster, &service.id).find(|pod| !cluster.graph.listeners(&pod.id).is_empty())?;
    let listeners = cluster.graph.listeners(&pod.id);
    let declared = own_ports(workload);
    // A program may log only one of its ports, so the log must agree with the declared ones.
    let listener = listeners.iter().find(|it| declared.iter().any(|own| own.is(&it.port.to_string())))?;
    let is_mentioned = workload.pod_spec()?.select("containers|initContainers").iter().any(|it| mentions_port(it, wanted));
    if is_mentioned
        || service.is_headless()
        || workload.running_containers().len() > 1
        || listeners.iter().any(|it| it.port.to_string() == wanted)
    {
        return None;
    }
    let proof = Proof::new(target.span, say!(note_target_port)).and(listener.span, say!(note_listens));
    let is_used = cluster.graph.references_to(&service.id).next().is_some();
    let title = say!(title_listens, name, wanted, workload = described(&workload.id), port = listener.port);
    Some(
        Candidate::with_severity(if is_used { Severity::Critical } else { Severity::Warning }, title)
            .about(&service.id)
            .also(vec![workload.id.clone()])
            .why(say!(why_listens, wanted))
            .fix(say!(fix_listens, port = listener.port))
            .run(command!("kubectl describe svc{of} {name}", of = namespace_flag(&service.id), name).suggest(say!(shows_addresses_ports)))
            .proof(proof.with_edit(edit(service, port, target, &declared))),
    )
}

/// Hand-written endpoints whose port name differs from the Service's: kube-proxy matches them by name. Source: pkg/proxy,
/// `ServicePortName`.
fn other_name(cluster: &Cluster, service: &Other) -> Option<Candidate> {
    let endpoints = cluster.others.get(&ObjectRef { kind: Kind::Endpoints, ..service.id.clone() })?;
    // A port without a name has the empty one.
    let ports = |it: &Other, begin: &str| -> Vec<Seen<String>> {
        let numbers = it.below(begin).filter(|(path, _)| path.contains("ports."));
        let named = numbers.filter_map(|(path, seen)| Some((path.strip_suffix(".port")?, seen)));
        named.map(|(path, seen)| it.at(&format!("{begin}.{path}.name")).cloned().unwrap_or(Seen::new(String::new(), seen.span))).collect()
    };
    let (wanted, have) = (ports(service, "spec"), ports(endpoints, "subsets"));
    let port = wanted.iter().find(|port| have.iter().all(|it| it.value != port.value))?;
    let other = have.first()?;
    let shown = |it: &Seen<String>| if it.value.is_empty() { "\"\"".to_owned() } else { it.value.clone() };
    let name = service.id.name.as_str();
    Some(
        Candidate::warning(say!(title_service_no, name, port = shown(port), other = shown(other)))
            .about(&service.id)
            .also(vec![endpoints.id.clone()])
            .why(say!(why_kube_proxy))
            .fix(say!(fix_give_both))
            .run(
                command!("kubectl get svc,endpoints{of} {name} -o yaml", of = namespace_flag(&service.id), name)
                    .suggest(say!(shows_names_both)),
            )
            .proof(Proof::new(port.span, say!(note_name_service)).and(other.span, say!(note_name_endpoints))),
    )
}

/// Ports that Istio and Linkerd declare for their proxies. They do not show where the application listens.
const MESH_PORTS: [&str; 5] = ["15020", "15021", "15090", "4143", "4191"];

fn own_ports(workload: &Spec) -> Vec<ContainerPort<'_>> {
    workload.container_ports().into_iter().filter(|it| !MESH_PORTS.iter().any(|port| it.is(port))).collect()
}

/// The confidence that a workload has no port of that name.
fn lacks_name(cluster: &Cluster, service: &Spec, workload: &Spec, name: &str) -> Option<Confidence> {
    let ports = workload.container_ports();
    if workload.is_partial || ports.iter().any(|it| it.is(name) || it.name.is_some_and(Node::has_placeholder)) {
        return None;
    }
    // Older releases of kubectl describe ports without their names. Then a ready pod that is no endpoint shows the fault.
    let is_left_out = || is_working(cluster, workload) && cluster.others.get(&service.id).and_then(|it| cluster.no_endpoints(it)).is_some();
    let shows_names = workload.is_editable() || ports.iter().any(|it| it.name.is_some());
    if shows_names { Some(Confidence::Certain) } else { is_left_out().then_some(Confidence::Likely) }
}

/// The confidence that a workload does not listen on that port. A declaration is informational, but a pod that declares ports seldom omits
/// the one in use.
fn lacks_number(_: &Cluster, service: &Spec, workload: &Spec, number: &str) -> Option<Confidence> {
    let (ports, containers) = (own_ports(workload), workload.running_containers());
    let may_listen = ports.is_empty()
        || workload.is_partial
        || ports.iter().any(|it| it.is(number) || it.number.has_placeholder())
        || containers
            .iter()
            .flat_map(|it| it.select("command|args|env|livenessProbe|readinessProbe|startupProbe"))
            .any(|it| mentions_port(it, number))
        || workload.pod_spec().is_some_and(|it| it.is_true("hostNetwork"));
    // Ports do get omitted, though: a pod that declares another of the Service's ports is probably the intended one.
    let serves_another =
        service.service_ports().iter().filter_map(|it| it.target?.text()).any(|target| ports.iter().any(|it| it.is(target)));
    if may_listen || serves_another || service.is_headless() {
        return None;
    }
    let is_plain = containers.iter().all(|it| it.get("ports").is_some() && !has_hidden_settings(workload, it));
    match workload.form {
        Form::Manifest => is_plain.then_some(Confidence::Likely),
        _ => Some(Confidence::Possible),
    }
}

fn finding(cluster: &Cluster, service: &Spec) -> Option<Candidate> {
    let workloads = cluster.graph.selected_workloads(cluster, &service.id);
    let (port, target, confidence) = service.service_ports().into_iter().filter(|_| !service.is_partial).find_map(|port| {
        let target = port.target?;
        let lacks = if target.int().is_some() { lacks_number } else { lacks_name };
        let confidence = workloads.iter().map(|workload| lacks(cluster, service, workload, target.literal()?)).min()??;
        Some((port, target, confidence))
    })?;
    let workload = *workloads.first()?;
    let (declared, is_number) = (own_ports(workload), target.int().is_some());
    let print = |it: &ContainerPort<'_>| match (it.number.text().unwrap_or_default(), it.name.and_then(Node::text)) {
        (number, Some(name)) if !is_number => format!("{name} ({number})"),
        (number, _) => number.to_owned(),
    };
    let printed: Vec<String> = declared.iter().map(print).collect();
    let (name, of, wanted) = (service.name(), namespace_flag(&service.id), target.text()?);
    let title = if printed.is_empty() || !is_number && confidence < Confidence::Certain {
        say!(title_service_targets, name, wanted, workload = described(&workload.id))
    } else {
        say!(service_targets_port, name, wanted, workload = described(&workload.id), list = name_list(printed.iter().map(String::as_str)))
    };
    let why = if is_number { say!(why_containerport_informational, wanted) } else { say!(why_selector_matches) };
    let line = declared.first().map_or(workload.span, |it| it.name.filter(|_| !is_number).unwrap_or(it.number).span);
    let mut proof = Proof::new(target.span, say!(note_target_port)).and(line, say!(note_ports_selected));
    if declared.iter().all(|declared| has_same_purpose(service, port, declared)) {
        proof = proof.with_edit(edit(service, port, target, &declared));
    }
    let owner = if workload.id.kind == Kind::Pod { String::new() } else { format!("{}/", workload.kind().to_ascii_lowercase()) };
    let pods = cluster.graph.selected_pods(cluster, &service.id).map(|pod| &pod.id).filter(|id| **id != workload.id);
    Some(
        Candidate::warning(title)
            .confidence(confidence)
            .about(&service.id)
            .also(std::iter::once(&workload.id).chain(pods).cloned().collect())
            .why(why)
            .fix(say!(fix_set_targetport))
            .run(
                command!("kubectl get endpointslices{of} -l kubernetes.io/service-name={name}", of, name)
                    .suggest(say!(shows_addresses_ports)),
            )
            .run(
                command!("kubectl logs{of} {target} --tail=50", of, target = owner + workload.name()).suggest(say!(shows_port_application)),
            )
            .proof(proof),
    )
}

/// Whether a container's port is evidently for the traffic of a Service's port.
fn has_same_purpose(service: &Spec, port: ServicePort<'_>, declared: &ContainerPort<'_>) -> bool {
    let mut names = [port.name, port.target].into_iter().flatten().filter(|name| name.int().is_none());
    let has_its_name = declared.name.and_then(Node::text).is_some_and(|own| closest(own, names.clone().filter_map(Node::text)).is_some());
    let are_main_ports = service.service_ports().len() == 1
        && serves_clients(service, declared.name)
        && names.all(|name| serves_clients(service, Some(name)));
    port.protocol == declared.protocol && (has_its_name || are_main_ports || port.number.int() == declared.number.int())
}

/// Points the Service at the only port that its pods declare.
fn edit(service: &Spec, port: ServicePort<'_>, target: &Node, declared: &[ContainerPort<'_>]) -> Option<Edit> {
    let [only] = declared else { return None };
    let value = only.name.filter(|_| target.int().is_none()).unwrap_or(only.number).text()?;
    match port.item.get("targetPort") {
        Some(written) => Edit::set(service, written, value),
        None => Edit::add(service, port.number, "targetPort", value),
    }
}
