//! A Service targets a port that its pods do not have.

use crate::diagnose::queries::list_names;
use crate::diagnose::rule::prelude::*;
use crate::diagnose::services::{is_external_name, matches, pods_beside, selector, selects_workload, workloads_beside};
use crate::model::pod::Container;
use crate::order::{self, Map, Set};
use crate::span::{Seen, Span};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A Service targets a port that its pods do not have.", "Service 的目标端口在 Pod 中不存在。"),
    needs: "kubectl get svc,pods -o yaml; kubectl describe svc,pods",
    check,
    explains: &[
        Link { effect: "log-refused-joined", because: crate::diagnose::services::link_called_service },
        Link {
            effect: "svc-no-endpoints",
            because: |_, cause, effect| {
                let same = effect.subject == cause.subject && cause.confidence == Confidence::Certain;
                same.then(|| phrase!("a pod without a port of that name is no endpoint", "没有该名称端口的 Pod 不会成为端点"))
            },
        },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    cluster.others_of(&Kind::Service).filter_map(|service| finding(cluster, service).or_else(|| other_name(cluster, service))).collect()
}

/// The target ports of a Service: `http/TCP` of a description, `spec.ports.0.targetPort` of an object.
fn targets(service: &Other) -> impl Iterator<Item = (&str, Span)> {
    let is = |path: &str| path == "TargetPort" || path.starts_with("spec.ports.") && path.ends_with(".targetPort");
    service.fields.iter().filter(move |(path, _)| is(path)).map(|(_, seen)| (seen.value.split('/').next().unwrap_or_default(), seen.span))
}

/// Pods as the templates of the selected workloads describe them, for manifests without pods.
fn templates(cluster: &Cluster, service: &Other, pairs: &[(&str, &str)]) -> Vec<Pod> {
    let mut pods = Vec::new();
    for workload in workloads_beside(cluster, service).filter(|it| selects_workload(pairs, it) == Some(true)) {
        let mut pod = Pod::new(workload.id.clone());
        pod.sightings.clone_from(&workload.sightings);
        for at in 0.. {
            let prefix = format!("spec.template.spec.containers.{at}.");
            let fields = workload.fields.iter().filter_map(|(path, seen)| Some((path.strip_prefix(&prefix)?.to_owned(), seen.clone())));
            let fields: Map<String, Seen<String>> = fields.collect();
            if fields.is_empty() {
                break;
            }
            pod.containers.push(Container { fields: fields.into(), ..Container::default() });
        }
        pods.extend(Some(pod).filter(|it| !it.containers.is_empty()));
    }
    pods
}

/// Endpoints written by hand whose port has another name than that of the Service: kube-proxy matches them by name.
/// Source: pkg/proxy, `ServicePortName`.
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
            "Service {name} has no endpoint: its port is named {port}, that of its Endpoints {other}",
            "Service {name} 没有可用的后端：它的端口名为 {port}，而 Endpoints 中的端口名为 {other}",
            name = name,
            port = shown(port),
            other = shown(other)
        ))
        .about(&service.id)
        .also(vec![endpoints.id.clone()])
        .why(phrase!(
            "kube-proxy matches the two by port name, not by number. Without a match, the Service has no endpoint, \
            and connections are refused.",
            "kube-proxy 按端口名称而不是端口号匹配二者。名称不一致时 Service 没有端点，连接会被拒绝。"
        ))
        .fix(phrase!(
            "Give both ports the same name, or none if there is only one port.",
            "为两处的端口使用相同的名称；只有一个端口时也可以都不写名称。"
        ))
        .run(kubectl(
            format!("kubectl get svc,endpoints{} {name} -o yaml", in_namespace(&service.id)),
            phrase!("the names of both ports", "两处端口的名称"),
        ))
        .proof(
            Proof::new(port.span, phrase!("the name in the Service", "Service 中的名称"))
                .and(other.span, phrase!("the name in its Endpoints", "Endpoints 中的名称")),
        ),
    )
}

/// Containers that keep running; only these have ports.
fn lasting(pod: &Pod) -> impl Iterator<Item = &Container> {
    pod.containers.iter().filter(|it| !it.init || it.sidecar)
}

/// The names or numbers (by `ending`) of the declared container ports.
fn declared<'a>(pod: &'a Pod, ending: &'a str) -> impl Iterator<Item = &'a Seen<String>> {
    lasting(pod)
        .flat_map(|it| it.fields.iter())
        .filter(move |(path, _)| path.starts_with("ports.") && path.ends_with(ending))
        .map(|(_, seen)| seen)
}

/// Ports that Istio and Linkerd declare for their proxies. They do not show where the application listens.
const MESH_PORTS: [&str; 5] = ["15020", "15021", "15090", "4143", "4191"];

/// The numbers that a pod declares, `80/TCP, 443/TCP` in a description.
fn numbers(pod: &Pod) -> Set<&str> {
    let described = lasting(pod).filter_map(|it| it.fields.get("ports")).flat_map(|it| it.value.split(", "));
    let described = described.filter_map(|it| it.split('/').next());
    order::set(described.chain(declared(pod, ".containerPort").map(|it| it.value.as_str())).filter(|it| it.parse::<u16>().is_ok()))
}

/// Whether its port names are known: only an object of the API shows them, which has a pull policy for each container.
fn whole(pod: &Pod) -> bool {
    pod.id.kind != Kind::Pod || lasting(pod).next().is_some() && lasting(pod).all(|it| it.fields.contains_key("imagePullPolicy"))
}

/// Whether a command, a variable or a probe contains the number: the program may listen there without a declaration.
fn mentioned(pod: &Pod, port: &str) -> bool {
    let word = |text: &str| text.split(|c: char| !c.is_ascii_digit()).any(|it| it == port);
    let env = |it: &Container| it.fields.iter().any(|(path, seen)| path.starts_with("env.") && word(&seen.value));
    lasting(pod).any(|it| it.command.iter().any(|it| word(&it.value)) || it.probes.values().any(|it| word(&it.value)) || env(it))
}

fn finding(cluster: &Cluster, service: &Other) -> Option<Finding> {
    // Clients of a headless Service connect to the pods directly, so its target port does not matter.
    let headless = service.field(&["IP", "spec.clusterIP"]).is_some_and(|it| it.value == "None");
    targets(service).next()?;
    let (pairs, _) = selector(service).filter(|(pairs, _)| !pairs.is_empty() && !is_external_name(service))?;
    let mut pods: Vec<&Pod> = pods_beside(cluster, service).filter(|pod| matches(pod, &pairs)).collect();
    let templates = if pods.is_empty() { templates(cluster, service, &pairs) } else { Vec::new() };
    pods.extend(&templates);
    let first = *pods.first()?;
    let (port, span, named) = targets(service).find_map(|(port, span)| {
        let named = port.parse::<u16>().is_err();
        let lacks = |pod: &&&Pod| {
            if named {
                whole(pod) && !declared(pod, ".name").any(|it| it.value == port)
            } else {
                // A declaration is informational, but a pod that declares ports seldom omits the one in use.
                let have = numbers(pod);
                // Some are omitted all the same: a ready pod that declares another port of the Service is the right one.
                // In a bundle, where nobody chose the Service, a ready pod is enough.
                let is_collected = cluster.provenance.origin(span).is_some_and(|it| it.collected);
                let right = pod.is_ready() == Some(true) && (is_collected || targets(service).any(|(other, _)| have.contains(other)));
                !headless
                    && pod.id.kind == Kind::Pod
                    && have.iter().any(|it| !MESH_PORTS.contains(it))
                    && !have.contains(port)
                    && !right
                    && !mentioned(pod, port)
                    && !pod.fields.contains_key("hostNetwork")
            }
        };
        (!port.is_empty() && pods.iter().filter(lacks).count() == pods.len()).then_some((port, span, named))
    })?;
    let have: Set<&str> = if named { order::set(declared(first, ".name").map(|it| it.value.as_str())) } else { numbers(first) };
    let (name, pod, list) = (service.id.name.as_str(), first.id.name.as_str(), list_names(have.iter().copied()));
    let place = declared(first, if named { ".name" } else { ".containerPort" }).next().map(|it| it.span);
    let place = place.or_else(|| lasting(first).find_map(|it| it.fields.get("ports")).map(|it| it.span));
    let mut evidence = Proof::new(span, phrase!("its target port", "它的目标端口"));
    if let Some(place) = place.or(first.sightings.first().copied()) {
        evidence = evidence.and(place, phrase!("the ports that a selected pod declares", "所选 Pod 声明的端口"));
    }
    let (confidence, why) = if named {
        (
            Confidence::Certain,
            phrase!(
                "Its targetPort is the name {port}, but no container of the selected pods has a port of that name ({pod} \
                has: {list}). So none of them is an endpoint for it.",
                "它的 targetPort 是名称 {port}，而所选 Pod 的容器都没有这个名称的端口（{pod} 的端口：{list}），因此没有\
                一个成为它的端点。",
                port = port,
                pod = pod,
                list = if list.is_empty() { "—" } else { &list },
            ),
        )
    } else {
        (
            Confidence::Possible,
            phrase!(
                "Its targetPort is {port}, but the selected pods only declare {list}. Declarations are informational, so \
                the program may still listen there. If it does not, clients get \"connection refused\" although the \
                Service has endpoints.",
                "它的 targetPort 是 {port}，而所选的 Pod 只声明了 {list}。声明仅供参考，程序仍可能监听该端口。如果没有监\
                听，Service 虽有端点，客户端仍会得到 \"connection refused\"。",
                port = port,
                list = list,
            ),
        )
    };
    let of = in_namespace(&service.id);
    let owner = if first.id.kind == Kind::Pod { String::new() } else { format!("{}/", first.id.kind.name().to_ascii_lowercase()) };
    Some(
        Finding::warning(phrase!(
            "Service {name} targets port {port}, which its pods do not declare",
            "Service {name} 指向端口 {port}，而它的 Pod 没有声明该端口",
            name = name,
            port = port
        ))
        .confidence(confidence)
        .about(&service.id)
        .also(pods.iter().map(|pod| pod.id.clone()).collect())
        .why(why)
        .fix(phrase!(
            "Set `targetPort` to the port on which the program listens, or to the name of that port in the pod \
            template.",
            "把 `targetPort` 改为程序监听的端口，或 Pod 模板中该端口的名称。"
        ))
        .run(kubectl(
            format!("kubectl get endpointslices{of} -l kubernetes.io/service-name={name}"),
            phrase!("the addresses and ports of its endpoints", "它的端点地址与端口"),
        ))
        .run(kubectl(
            format!("kubectl logs{of} {owner}{pod} --tail=50"),
            phrase!("on which port the program listens, if it logs that", "程序监听哪个端口（如果日志中有）"),
        ))
        .proof(evidence),
    )
}
