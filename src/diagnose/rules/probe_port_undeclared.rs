//! A probe in a manifest calls a port that its container does not declare. Once pods run, their failed probes show it.

use crate::diagnose::families::wiring::{SAME_WORKLOAD, described, has_hidden_settings, is_unchosen, is_working, mentions_port};
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::list_names;
use crate::model::spec::{ContainerPort, Node};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A probe uses a port that its container does not declare.", "探针访问的端口未在容器中声明。"),
    needs: "manifests",
    check,
    explains: &[
        Link { effect: "liveness-failing", because: SAME_WORKLOAD },
        Link { effect: "readiness-failing", because: SAME_WORKLOAD },
        Link { effect: "probe-misconfigured", because: SAME_WORKLOAD },
        Link { effect: "running-not-ready", because: SAME_WORKLOAD },
        Link { effect: "crashloop", because: SAME_WORKLOAD },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let is_open = |it: &&Spec| it.form == Form::Manifest && !it.is_partial && !is_unchosen(cluster, it) && !is_working(cluster, it);
    let first = |workload: &Spec| workload.running_containers().into_iter().find_map(|container| finding(workload, container));
    cluster.graph.workloads().filter(is_open).filter_map(first).collect()
}

/// The port of each probe that calls the pod itself, with the key of the probe.
fn probed(container: &Node) -> Vec<(&str, &Node)> {
    let probes = container.select("readinessProbe|livenessProbe|startupProbe");
    let handlers = probes.into_iter().flat_map(|probe| probe.select("httpGet|tcpSocket|grpc").into_iter().map(move |it| (probe, it)));
    handlers.filter(|(_, it)| it.get("host").is_none()).filter_map(|(probe, it)| Some((probe.key.as_str(), it.get("port")?))).collect()
}

/// The confidence that nothing listens at a probe's port.
fn is_wrong(workload: &Spec, container: &Node, port: &Node) -> Option<Confidence> {
    let (text, own) = (port.literal()?, ContainerPort::of(container));
    if container.get("ports").is_some_and(Node::has_placeholder) {
        return None;
    }
    // Source: kubelet, `ResolveContainerPort`: a name is looked up in the probed container only.
    if port.int().is_none() {
        return own.iter().all(|it| !it.is(text)).then_some(Confidence::Certain);
    }
    // Many programs serve health checks on a port of their own, which their arguments or settings choose.
    let others = workload.running_containers();
    let is_configured = container.get("command").or(container.get("args")).is_some() || has_hidden_settings(workload, container);
    let has_right_probe = probed(container).iter().any(|(_, other)| other.text().is_some_and(|other| own.iter().any(|it| it.is(other))));
    let in_settings = container.select("command|args|env").into_iter().any(|it| mentions_port(it, text));
    let may_answer = own.is_empty()
        || workload.container_ports().iter().any(|it| it.is(text))
        || others.iter().any(|it| it.get("ports").is_none())
        || in_settings
        || is_configured && !has_right_probe;
    (!may_answer).then_some(Confidence::Likely)
}

fn finding(workload: &Spec, container: &Node) -> Option<Finding> {
    let wrong: Vec<_> =
        probed(container).into_iter().filter_map(|(probe, port)| Some((probe, port, is_wrong(workload, container, port)?))).collect();
    let &(probe, port, confidence) = wrong.first()?;
    let own = ContainerPort::of(container);
    let is_number = port.int().is_some();
    let shown = |it: &'_ ContainerPort<'_>| it.name.filter(|_| !is_number).unwrap_or(it.number).text().unwrap_or_default().to_owned();
    let declared: Vec<String> = own.iter().map(shown).collect();
    let but = if declared.is_empty() {
        phrase!("declares no ports", "没有声明端口")
    } else {
        phrase!("declares only {list}", "只声明了 {list}", list = list_names(declared.iter().map(String::as_str)))
    };
    let title = phrase!(
        "The {probe} of {workload} uses port {port}, but its container {but}",
        "{workload} 的 {probe} 访问端口 {port}，但其容器{but}",
        probe = probe,
        workload = described(&workload.id),
        port = port.text()?,
        but = but
    );
    let why = if is_number {
        phrase!(
            "If nothing listens on that port, the probe fails. A failing readiness probe keeps the pod out of its Services; \
            a failing liveness or startup probe restarts the container.",
            "如果该端口没有进程监听，探针就会失败：就绪探针失败会使 Pod 无法加入 Service，存活探针或启动探针失败会使容器重启。"
        )
    } else {
        phrase!(
            "The kubelet cannot run a probe whose port name the container does not declare.",
            "容器没有声明该端口名称时，kubelet 无法执行探针。"
        )
    };
    let proof = Proof::new(port.span, phrase!("the probe's port", "探针的端口"))
        .and(own.first().map_or(workload.span, |it| it.number.span), phrase!("the port that the container declares", "它声明的端口"));
    let only = declared.first().filter(|_| declared.len() == 1);
    let proof = wrong.iter().fold(proof, |proof, (_, port, _)| proof.with_edit(only.and_then(|it| Edit::set(workload, port, it))));
    Some(
        Finding::warning(title)
            .confidence(confidence)
            .about(&workload.id)
            .why(why)
            .fix(phrase!("Point the probe at the port that the application listens on.", "把探针指向程序实际监听的端口。"))
            .run(
                command!("kubectl get events{of} --field-selector reason=Unhealthy", of = namespace_flag(&workload.id))
                    .step(phrase!("whether the probe fails", "探针是否失败")),
            )
            .proof(proof),
    )
}
