//! A probe in a manifest calls a port that its container does not declare. Once pods run, their failed probes show it.

use porthole_model::query::pods::list_names;
use porthole_model::spec::{ContainerPort, Node};

use crate::families::wiring::{SAME_WORKLOAD, described, has_hidden_settings, is_unchosen, is_working, mentions_port};
use crate::prelude::*;
use crate::texts::rules_probe_port_undeclared as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "manifests",
    depth: Depth::Cause,
    site: &[Site::Pod],
    check,
    explains: &[Consequence::new("probe-misconfigured", SAME_WORKLOAD)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let is_open = |it: &&Spec| it.form == Form::Manifest && !it.is_partial && !is_unchosen(input, it) && !is_working(input, it);
    let first = |workload: &Spec| workload.running_containers().into_iter().find_map(|container| finding(workload, container));
    input.graph.workloads().filter(is_open).filter_map(first).collect()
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

fn finding(workload: &Spec, container: &Node) -> Option<Candidate> {
    let wrong: Vec<_> =
        probed(container).into_iter().filter_map(|(probe, port)| Some((probe, port, is_wrong(workload, container, port)?))).collect();
    let &(probe, port, confidence) = wrong.first()?;
    let own = ContainerPort::of(container);
    let is_number = port.int().is_some();
    let shown = |it: &'_ ContainerPort<'_>| it.name.filter(|_| !is_number).unwrap_or(it.number).text().unwrap_or_default().to_owned();
    let declared: Vec<String> = own.iter().map(shown).collect();
    let but = if declared.is_empty() {
        say!(declares_no_ports)
    } else {
        say!(declares_only, list = list_names(declared.iter().map(String::as_str)))
    };
    let title = say!(title, probe, workload = described(&workload.id), port = port.text()?, but);
    let why = if is_number { say!(why_nothing_listens) } else { say!(why_kubelet_cannot) };
    let proof =
        Proof::new(port.span, say!(note_probe_port)).and(own.first().map_or(workload.span, |it| it.number.span), say!(note_port_container));
    let only = declared.first().filter(|_| declared.len() == 1);
    let proof = wrong.iter().fold(proof, |proof, (_, port, _)| proof.with_edit(only.and_then(|it| Edit::set(workload, port, it))));
    Some(
        Candidate::warning(title)
            .confidence(confidence)
            .about(&workload.id)
            .why(why)
            .fix(say!(fix))
            .run(
                command!("kubectl get events{of} --field-selector reason=Unhealthy", of = namespace_flag(&workload.id))
                    .suggest(say!(shows)),
            )
            .proof(proof),
    )
}
