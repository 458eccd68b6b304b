//! A Service targets a port that its pods do not have.

use crate::base::span::Seen;
use crate::diagnose::families::name_list::name_list;
use crate::diagnose::families::wiring::{described, has_hidden_settings, is_unchosen, is_working, mentions_port};
use crate::diagnose::rule::prelude::*;
use crate::model::spec::{ContainerPort, Node, ServicePort};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A Service targets a port that its pods do not have.", "Service 的目标端口在 Pod 中不存在。"),
    needs: "manifests; kubectl get svc,pods -o yaml; kubectl describe svc,pods",
    check,
    explains: &[
        Link { effect: "log-refused-joined", because: crate::diagnose::families::service_links::link_called_service },
        Link {
            effect: "svc-no-endpoints",
            because: |_, cause, effect| {
                let same = effect.subject == cause.subject && cause.confidence > Confidence::Possible;
                same.then(|| phrase!("a pod becomes an endpoint only if it has a port with that name", "没有该名称端口的 Pod 不会成为端点"))
            },
        },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let by_hand = |service: &Spec| other_name(cluster, cluster.others.get(&service.id)?);
    cluster.graph.of_kind("Service").iter().filter_map(|service| finding(cluster, service).or_else(|| by_hand(service))).collect()
}

/// Hand-written endpoints whose port name differs from the Service's: kube-proxy matches them by name. Source: pkg/proxy,
/// `ServicePortName`.
fn other_name(cluster: &Cluster, service: &Other) -> Option<Finding> {
    let endpoints = cluster.others.get(&ObjectRef { kind: Kind::Endpoints, ..service.id.clone() })?;
    // A port without a name has the empty one.
    let ports = |it: &Other, begin: &str| -> Vec<Seen<String>> {
        let numbers = it.fields.iter().filter(|(path, _)| path.starts_with(begin) && path.contains("ports."));
        let named = numbers.filter_map(|(path, seen)| Some((path.strip_suffix(".port")?, seen)));
        named.map(|(path, seen)| it.fields.get(&format!("{path}.name")).cloned().unwrap_or(Seen::new(String::new(), seen.span))).collect()
    };
    let (wanted, have) = (ports(service, "spec.ports."), ports(endpoints, "subsets."));
    let port = wanted.iter().find(|port| have.iter().all(|it| it.value != port.value))?;
    let other = have.first()?;
    let shown = |it: &Seen<String>| if it.value.is_empty() { "\"\"".to_owned() } else { it.value.clone() };
    let name = service.id.name.as_str();
    Some(
        Finding::warning(phrase!(
            "Service {name} has no endpoints: its port is named {port}, but the Endpoints port is named {other}",
            "Service {name} 没有可用的后端：它的端口名为 {port}，而 Endpoints 中的端口名为 {other}",
            name = name,
            port = shown(port),
            other = shown(other)
        ))
        .about(&service.id)
        .also(vec![endpoints.id.clone()])
        .why(phrase!(
            "kube-proxy matches Service and Endpoints ports by name, not by number. Without a match, the Service has no endpoints \
            and connections are refused.",
            "kube-proxy 按端口名称而不是端口号匹配二者。名称不一致时 Service 没有端点，连接会被拒绝。"
        ))
        .fix(phrase!(
            "Give both ports the same name, or leave both unnamed if there is only one port.",
            "为两处的端口使用相同的名称；只有一个端口时也可以都不写名称。"
        ))
        .run(
            command!("kubectl get svc,endpoints{of} {name} -o yaml", of = namespace_flag(&service.id), name)
                .step(phrase!("the names of both ports", "两处端口的名称")),
        )
        .proof(
            Proof::new(port.span, phrase!("the name in the Service", "Service 中的名称"))
                .and(other.span, phrase!("the name in its Endpoints", "Endpoints 中的名称")),
        ),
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
fn lacks_number(cluster: &Cluster, service: &Spec, workload: &Spec, number: &str) -> Option<Confidence> {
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
    if may_listen || serves_another || service.is_headless() || is_unchosen(cluster, service) {
        return None;
    }
    let is_plain = containers.iter().all(|it| it.get("ports").is_some() && !has_hidden_settings(workload, it));
    match workload.form {
        Form::Manifest => is_plain.then_some(Confidence::Likely),
        _ => Some(Confidence::Possible),
    }
}

fn finding(cluster: &Cluster, service: &Spec) -> Option<Finding> {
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
        phrase!(
            "Service {name} targets port {wanted}, but {workload} has no port with that name",
            "Service {name} 指向端口 {wanted}，但 {workload} 没有该名称的端口",
            name = name,
            wanted = wanted,
            workload = described(&workload.id)
        )
    } else {
        phrase!(
            "Service {name} targets port {wanted}, but {workload} declares only {list}",
            "Service {name} 指向端口 {wanted}，但 {workload} 只声明了 {list}",
            name = name,
            wanted = wanted,
            workload = described(&workload.id),
            list = name_list(printed.iter().map(String::as_str))
        )
    };
    let why = if is_number {
        phrase!(
            "`containerPort` is informational, so the application may still listen on {wanted}. If it does not, clients get \
            \"connection refused\" even though the Service has endpoints.",
            "`containerPort` 只是声明，应用仍可能在监听 {wanted}。如果没有监听，即使 Service 有端点，\
            客户端也会收到“connection refused”。",
            wanted = wanted
        )
    } else {
        phrase!(
            "The selector matches, but a named targetPort only resolves to pods that declare a container port with that name.",
            "选择算符是匹配的，但 targetPort 为名称时，只有容器声明了同名端口的 Pod 才会成为端点。"
        )
    };
    let line = declared.first().map_or(workload.span, |it| it.name.filter(|_| !is_number).unwrap_or(it.number).span);
    let proof = Proof::new(target.span, phrase!("its target port", "它的目标端口"))
        .and(line, phrase!("the ports that a selected pod declares", "所选 Pod 声明的端口"))
        .with_edit(edit(service, port, target, &declared));
    let owner = if workload.id.kind == Kind::Pod { String::new() } else { format!("{}/", workload.kind().to_ascii_lowercase()) };
    let pods = cluster.graph.selected_pods(cluster, &service.id).map(|pod| &pod.id).filter(|id| **id != workload.id);
    Some(
        Finding::warning(title)
            .confidence(confidence)
            .about(&service.id)
            .also(std::iter::once(&workload.id).chain(pods).cloned().collect())
            .why(why)
            .fix(phrase!(
                "Set `targetPort` to the port that the application listens on, or to that port's name in the pod template.",
                "把 `targetPort` 改为程序监听的端口，或 Pod 模板中该端口的名称。"
            ))
            .run(
                command!("kubectl get endpointslices{of} -l kubernetes.io/service-name={name}", of, name)
                    .step(phrase!("the addresses and ports of its endpoints", "它的端点地址与端口")),
            )
            .run(
                command!("kubectl logs{of} {target} --tail=50", of, target = owner + workload.name())
                    .step(phrase!("which port the application listens on, if it logs that", "程序监听哪个端口（如果日志中有）")),
            )
            .proof(proof),
    )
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
