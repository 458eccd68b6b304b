//! The pod of a log that names none: by the workload or the selector in its command, else a guess. A bundle gets no guess.

use std::collections::BTreeMap;

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::pod_status::PodState;
use porthole_base::span::Span;
use porthole_catalogue::OWN_SHELL;

use crate::build::part::{Part, Parts};
use crate::build::specs::printed_selector;
use crate::build::subject::nameless::{Stage, fitting};
use crate::cluster::{Cluster, Other};
use crate::graph::Address;
use crate::identity::WorkloadId;
use crate::log_fact::LogFact;
use crate::object_ref::{ObjectRef, POD};
use crate::pod::Pod;
use crate::query::services::selector;
use crate::query::workload::replica_set;
use crate::spec::Selector;

pub(super) fn name(cluster: &mut Cluster, parts: &Parts) {
    let is_open = |log: &LogFact| {
        log.name.as_deref().is_none_or(|name| name.contains('/') || is_placeholder(name)) && log.program.as_deref() != Some(OWN_SHELL)
    };
    let index_of =
        |line: Span| parts.all.partition_point(|part| (part.first.source, part.first.line) <= (line.source, line.line)).saturating_sub(1);
    let mut by_command = BTreeMap::new();
    let mut selected = |cluster: &Cluster, line: Span| -> Option<ObjectRef> {
        let index = index_of(line);
        by_command.entry(index).or_insert_with(|| Some(selected_pod(cluster, parts.all.get(index)?)?.id.clone())).clone()
    };
    let mut by_program = BTreeMap::new();
    let mut owners = Vec::new();
    for (at, log) in cluster.logs.iter().enumerate().filter(|(_, log)| is_open(log)) {
        let Some((_, earlier)) = parts.all.get(..=index_of(log.span)).and_then(<[Part]>::split_last) else { continue };
        if let Some(pod) = selected(cluster, log.span) {
            owners.push((at, pod, false));
        } else if !cluster.provenance.is_collected(log.span) && log.name.as_deref().is_none_or(is_placeholder) {
            let program = log.program.as_deref();
            let only_failing = by_program.entry(program).or_insert_with(|| fitting(cluster, Stage::Running, program));
            owners.extend(guess(cluster, log, only_failing.as_ref(), earlier).map(|pod| (at, pod.id.clone(), true)));
        }
    }
    for (at, id, is_guess) in owners {
        let Some(log) = cluster.logs.get_mut(at) else { continue };
        if is_guess {
            cluster.observations.guessed.extend([log.span, log.last_span]);
        }
        (log.name, log.namespace) = (Some(id.name), id.namespace);
    }
    let mut texts = std::mem::take(&mut cluster.log_texts);
    for log in texts.iter_mut().filter(|log| log.name.as_deref().is_none_or(|name| name.contains('/'))) {
        if let Some(pod) = selected(cluster, log.span) {
            (log.name, log.namespace) = (Some(pod.name), pod.namespace);
        }
    }
    cluster.log_texts = texts;
    let mut traffic = std::mem::take(&mut cluster.observations.traffic);
    for log in traffic.iter_mut().filter(|log| log.pod.kind != Kind::Pod || log.pod.is_stand_in()) {
        if let Some(pod) = selected(cluster, log.first_line) {
            log.pod = pod;
        }
    }
    traffic.retain(|log| !log.pod.is_stand_in() || !cluster.provenance.is_collected(log.first_line));
    traffic.order_by(|one, other| one.pod.name.cmp(&other.pod.name));
    cluster.observations.traffic = traffic;
}

/// `$POD`, `$(…)` or `<pod>`.
fn is_placeholder(name: &str) -> bool {
    name.contains(['$', '<'])
}

/// The pod of `logs deploy/NAME` or `logs -l KEY=VALUE`. kubectl prefers a ready pod, so replicas in different states leave it open.
fn selected_pod<'a>(cluster: &'a Cluster, part: &Part) -> Option<&'a Pod> {
    let context = Some(&part.context).filter(|context| context.asked.verb == "logs")?;
    let workload = part.logged_pod().and_then(|target| target.split_once('/')).map(|(_, name)| name);
    let labels = context.typed.command.option("selector").and_then(|typed| printed_selector("selector", typed, part.first));
    if workload.is_none() && labels.is_none() {
        return None;
    }
    let is_selected = |pod: &&Pod| match &labels {
        None => workload == Some(WorkloadId::around(pod).name()) || workload == replica_set(pod),
        // A table shows no labels, but one of them is usually the workload's name.
        Some(labels) if pod.labels.is_empty() => {
            labels.select("matchLabels.*").iter().any(|label| label.text() == Some(WorkloadId::around(pod).name()))
        }
        Some(labels) => Selector::new(labels).matches(&|key| pod.labels.get(key).map(String::as_str)),
    };
    let is_near = |pod: &&Pod| context.namespace().zip(pod.id.namespace.as_deref()).is_none_or(|(wanted, own)| wanted == own);
    let mut pods = cluster.pods.values().filter(is_near).filter(is_selected);
    let first = pods.next()?;
    pods.all(|pod| {
        pod.id.namespace == first.id.namespace
            && WorkloadId::around(pod).name() == WorkloadId::around(first).name()
            && pod.is_well() == first.is_well()
    })
    .then_some(first)
}

/// The only failing workload that fits, else the failing pod that the command before the log has examined.
fn guess<'a>(cluster: &'a Cluster, log: &LogFact, only_failing: Option<&ObjectRef>, earlier: &[Part]) -> Option<&'a Pod> {
    let examined = || {
        let context = &earlier
            .last()
            .filter(|part| cluster.provenance.timing.are_in_one_text(part.first, log.span) && log.program.is_none())?
            .context;
        let [name] = context.asked.names.as_slice() else { return None };
        cluster.pods.values().find(|pod| {
            pod.id.name == *name && pod.is_well() == Some(false) && pod.restarts.as_ref().is_some_and(|restarts| restarts.value.count > 0)
        })
    };
    let pod = match only_failing {
        Some(id) => cluster.pods.get(id).filter(|_| id.name != POD)?,
        None => examined()?,
    };
    (!is_called(cluster, pod, &log.message) && can_have_logged(cluster, pod, log)).then_some(pod)
}

/// The line after a command is that command's answer, and a container that was never created has no log.
fn can_have_logged(cluster: &Cluster, pod: &Pod, log: &LogFact) -> bool {
    let origin = cluster.provenance.origin(log.span).filter(|origin| !origin.command.is_empty() && !origin.command.contains("log"));
    let is_answer = origin.is_some_and(|origin| origin.command_line + 1 == log.span.line && !origin.command.contains(&pod.id.name));
    // The kubelet's reason for that state is pasted without a time.
    let is_never_created = pod.state() == PodState::CannotConfigure && log.last.is_some();
    !is_answer && !is_never_created
}

/// Whether a message is about a call to a pod, or to a Service in front of it. Then another program wrote it.
fn is_called(cluster: &Cluster, pod: &Pod, message: &str) -> bool {
    let is_in_front = |service: &&Other| match selector(service).filter(|_| !pod.labels.is_empty()) {
        Some((pairs, _)) => !pairs.is_empty() && pairs.iter().all(|(key, value)| pod.labels.get(*key).is_some_and(|it| it == value)),
        None => pod.id.name.starts_with(&service.id.name),
    };
    Address::all_in_message(message).filter(|it| it.port.is_some()).any(|address| {
        let has_address = |it: &&Other| it.text_at("spec.clusterIP") == address.host || address.host.split('.').next() == Some(&it.id.name);
        let mut services = cluster.others.values().filter(|it| it.id.kind == Kind::Service && it.id.namespace == pod.id.namespace);
        pod.ip.as_ref().is_some_and(|ip| ip.value == address.host) || services.any(|it| has_address(&it) && is_in_front(&it))
    })
}
