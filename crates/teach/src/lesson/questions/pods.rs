//! Questions about a list of pods and what it does not say.

use std::collections::BTreeSet;

use porthole_base::i18n::{Phrase, thousands};
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_diagnose::command::namespace_flag;
use porthole_explain::glossary::{TermKind, term_meaning};
use porthole_explain::words::span_of;
use porthole_model::component::Placement;
use porthole_model::pod::Pod;
use porthole_model::query::pods::{on_lost_node, pod_line, pod_status};
use porthole_model::query::workload::replica_set;

use crate::lesson::case::{Case, Input, plain};

/// Maximum number of wrong answers taken from a list.
const MAX_WRONG_CHOICES: usize = 3;

/// Picks a pod that matches `wanted`. Skips pods on lost nodes, whose status is stale.
fn one<'a>(input: &Input<'a>, wanted: fn(&Pod) -> bool) -> Option<&'a Pod> {
    let pods = input.cluster.pods.values().filter(|pod| wanted(pod) && !pod.id.is_stand_in());
    input.pick(pods.filter(|pod| !on_lost_node(input.cluster, pod)).collect())
}

/// A case about a pod, with the line of its STATUS.
pub(crate) fn about(pod: &Pod) -> Case {
    let case = Case::new().of(&pod.id.name).with("pod", &pod.id.name).with("at", namespace_flag(&pod.id)).with("status", pod_status(pod));
    match &pod.status {
        Some(it) => case.cell("STATUS", it),
        None => case.show(pod_line(pod), Phrase::untranslated(&pod.id.name)),
    }
}

/// What does READY count?
pub(crate) fn ready_column(input: &Input<'_>) -> Option<Case> {
    let pod = one(input, |pod| pod_status(pod) == "Running" && pod.ready.as_ref().is_some_and(|it| it.value.total > 1))?;
    let ready = pod.ready.as_ref()?;
    let case = about(pod).with("ready", ready.value.ready).with("total", ready.value.total);
    Some(case.show(ready.span, Phrase::untranslated(format!("READY {}/{}", ready.value.ready, ready.value.total))))
}

/// Does a pod that is running but not ready get traffic?
pub(crate) fn not_ready(input: &Input<'_>) -> Option<Case> {
    // The cluster's own pods are seldom behind a Service.
    let waits = |pod: &Pod| {
        let none = pod.ready.as_ref().is_some_and(|it| it.value.total == 1 && it.value.ready == 0);
        pod_status(pod) == "Running" && pod.component.is_none() && none
    };
    one(input, waits).map(about)
}

/// Which pod has restarted most?
pub(crate) fn most_restarts(input: &Input<'_>) -> Option<Case> {
    let mut pods: Vec<&Pod> = input.cluster.pods.values().filter(|pod| pod.restarts.is_some()).collect();
    pods.order_by_key(|pod| std::cmp::Reverse(pod.restart_count()));
    let (most, rest) = pods.split_first()?;
    (most.restart_count() > rest.first()?.restart_count()).then_some(())?;
    let cell = most.restarts.as_ref()?;
    let case = Case::new().with("pod", &most.id.name).with("count", thousands(cell.value.count));
    let case = case.show(cell.span, Phrase::untranslated(format!("RESTARTS {}", cell.value.count)));
    let other = |case: Case, pod: &&Pod| case.or(vec![plain("other", &pod.id.name), plain("its", thousands(pod.restart_count()))]);
    Some(rest.iter().take(MAX_WRONG_CHOICES).fold(case, other))
}

/// Is a ready pod with many old restarts healthy?
pub(crate) fn many_restarts(input: &Input<'_>) -> Option<Case> {
    let pod = one(input, |pod| {
        let long_ago = pod.restarts.as_ref().is_some_and(|it| it.value.last_ago_secs.is_none_or(|ago| ago > 3_600));
        pod_status(pod) == "Running" && pod.is_ready() == Some(true) && pod.restart_count() >= 20 && long_ago
    })?;
    Some(about(pod).with("count", thousands(pod.restart_count())))
}

/// What is going on in a crash loop?
pub(crate) fn crash_loop(input: &Input<'_>) -> Option<Case> {
    one(input, |pod| pod_status(pod) == "CrashLoopBackOff").map(about)
}

/// Groups of statuses whose meanings are easily confused.
const ALIKE: [&[&str]; 2] = [
    &["CrashLoopBackOff", "Error", "OOMKilled", "Evicted"],
    &["ContainerCreating", "Pending", "PodInitializing", "ErrImagePull", "ImagePullBackOff"],
];

/// What does a STATUS value mean?
pub(crate) fn status_meaning(input: &Input<'_>) -> Option<Case> {
    let pods = || input.cluster.pods.values().filter(|it| !it.id.is_stand_in());
    let statuses: BTreeSet<&str> = pods().map(pod_status).collect();
    let mut seen: Vec<&str> = statuses.into_iter().collect();
    let family = |word: &str| ALIKE.iter().position(|it| it.contains(&word));
    seen.retain(|it| family(it).is_some());
    let word = input.pick(seen)?;
    let pod = pods().find(|pod| pod_status(pod) == word)?;
    let case = about(pod).of(word).say("means", term_meaning(TermKind::Status, word)?);
    let others = ["Terminating", "ImagePullBackOff", "ContainerCreating", "CrashLoopBackOff"];
    let mut others = others.iter().filter(|it| family(it) != family(word) && **it != word).take(MAX_WRONG_CHOICES);
    others.try_fold(case, |case, it| Some(case.or(vec![("other", term_meaning(TermKind::Status, it)?), plain("word", it)])))
}

/// What does an exit code mean?
pub(crate) fn exit_code(input: &Input<'_>) -> Option<Case> {
    const CODES: [&str; 5] = ["1", "127", "137", "139", "143"];
    let ended = |pod: &&Pod| {
        pod.containers.iter().any(|container| container.exit_code.as_ref().is_some_and(|it| CODES.contains(&&*it.value.to_string())))
    };
    let pod = input.pick(input.cluster.pods.values().filter(|it| ended(it) && !it.id.is_stand_in()).collect())?;
    let code = pod.containers.iter().filter_map(|it| it.exit_code.as_ref()).find(|it| CODES.contains(&&*it.value.to_string()))?;
    let of = |code: &str| term_meaning(TermKind::Exit, code);
    let case = Case::new().of(&pod.id.name).with("pod", &pod.id.name).with("code", code.value).say("means", of(&code.value.to_string())?);
    let mut others = CODES.iter().filter(|it| **it != code.value.to_string()).take(MAX_WRONG_CHOICES);
    let case = others.try_fold(case, |case, it| Some(case.or(vec![("other", of(it)?), plain("its", it)])))?;
    Some(case.show(code.span, Phrase::untranslated(format!("Exit Code {}", code.value))))
}

/// Why did the kernel kill the container?
pub(crate) fn out_of_memory(input: &Input<'_>) -> Option<Case> {
    fn word(pod: &Pod) -> Option<&porthole_base::span::Seen<String>> {
        let reasons = pod.containers.iter().flat_map(|it| [&it.last_reason, &it.reason]);
        reasons.flatten().find(|it| it.value == "OOMKilled")
    }
    let pod = one(input, |pod| word(pod).is_some())?;
    Some(about(pod).cell("Reason", word(pod)?))
}

/// Which command shows the log from before a restart?
pub(crate) fn previous_log(input: &Input<'_>) -> Option<Case> {
    // In a crash loop, the log without `--previous` is that of the last attempt too.
    let pod = one(input, |pod| {
        let single = pod.ready.as_ref().is_some_and(|it| it.value.total == 1);
        single && pod_status(pod) == "Running" && pod.is_ready() == Some(true) && pod.restart_count() > 0
    })?;
    let cell = pod.restarts.as_ref()?;
    Some(about(pod).with("count", pod.restart_count()).show(cell.span, Phrase::untranslated(format!("RESTARTS {}", cell.value.count))))
}

/// Which command shows why a pod does not start?
pub(crate) fn why_not_started(input: &Input<'_>) -> Option<Case> {
    let waits = |pod: &Pod| {
        pod.state().is_waiting()
            && !pod_status(pod).starts_with("Init:")
            && pod.ready.as_ref().is_some_and(|it| it.value.ready == 0 && it.value.total == 1)
            && pod.restart_count() == 0
    };
    one(input, waits).map(about)
}

/// Is a completed Job pod a fault?
pub(crate) fn completed(input: &Input<'_>) -> Option<Case> {
    fn of_job(pod: &Pod) -> bool {
        let number = |part: &str| part.len() == 8 && part.bytes().all(|it| it.is_ascii_digit());
        pod.owner.as_ref().map_or_else(|| pod.id.name.split('-').any(number), |it| it.value.kind == Kind::Job)
    }
    one(input, |pod| pod.is_completed() && pod.restart_count() == 0 && of_job(pod)).map(about)
}

/// Which pod is the youngest?
pub(crate) fn youngest(input: &Input<'_>) -> Option<Case> {
    let mut pods: Vec<(i64, &Pod)> = input.cluster.pods.values().filter_map(|pod| Some((pod.age_secs.as_ref()?.value, pod))).collect();
    pods.order_by_key(|(age, _)| *age);
    let ((age, first), rest) = pods.split_first()?;
    (age * 3 / 2 < rest.first()?.0).then_some(())?;
    let case =
        Case::new().with("pod", &first.id.name).say("age", span_of(*age)).show(first.age_secs.as_ref()?.span, Phrase::untranslated("AGE"));
    let other = |case: Case, (age, pod): &(i64, &Pod)| case.or(vec![plain("other", &pod.id.name), ("its", span_of(*age))]);
    Some(rest.iter().take(MAX_WRONG_CHOICES).fold(case, other))
}

/// What does the list not show, and which command does?
pub(crate) fn show_nodes(input: &Input<'_>) -> Option<Case> {
    let listing = input.cluster.scope.listings.iter().find(|it| it.kind == Kind::Pod)?;
    input.cluster.pods.values().all(|pod| pod.node.is_none()).then_some(())?;
    Some(Case::new().show(listing.span, Phrase::untranslated("NAME READY STATUS RESTARTS AGE")))
}

/// On which node does a pod run?
pub(crate) fn its_node(input: &Input<'_>) -> Option<Case> {
    // A static pod has the node in its name.
    let elsewhere = |pod: &Pod| pod.node.as_ref().is_some_and(|it| !pod.id.name.ends_with(&it.value));
    let pod = one(input, elsewhere)?;
    let node = pod.node.as_ref()?;
    let case = Case::new().of(&pod.id.name).with("pod", &pod.id.name).with("node", &node.value).cell("NODE", node);
    let others = input.cluster.nodes.keys().filter(|it| **it != node.value).take(MAX_WRONG_CHOICES);
    Some(others.fold(case, |case, it| case.or(vec![plain("other", it)])))
}

/// What does READY count for a Deployment?
pub(crate) fn deployment(input: &Input<'_>) -> Option<Case> {
    let all = input.cluster.others_of(&Kind::Deployment).filter(|it| it.fields.contains_key("READY"));
    let known = all.filter_map(|deployment| Some((deployment, deployment.replicas().filter(|it| it.wanted > 1)?)));
    let (it, replicas) = input.pick(known.collect())?;
    let case = Case::new().of(&it.id.name).with("name", &it.id.name).with("ready", replicas.ready).with("wanted", replicas.wanted);
    Some(case.cell("READY", it.fields.get("READY")?))
}

/// What replaces a deleted pod?
pub(crate) fn replaced(input: &Input<'_>) -> Option<Case> {
    one(input, |pod| pod_status(pod) == "Running" && pod.component.is_none() && replica_set(pod).is_some()).map(about)
}

/// Which pod is evicted first under memory pressure?
pub(crate) fn first_evicted(input: &Input<'_>) -> Option<Case> {
    // Pods that exceed their requests are evicted first. `BestEffort` pods always do, and `Guaranteed` pods never. Critical pods are
    // exempt. Source: kubernetes.io, "Node-pressure Eviction"; `evictPod` in pkg/kubelet/eviction/eviction_manager.go.
    let critical = |pod: &Pod| {
        pod.fields.get("priorityClassName").is_some_and(|it| it.value.starts_with("system-"))
            || pod.component.as_ref().is_some_and(|it| it.placement == Placement::Static)
    };
    let class = |pod: &Pod, class: &str| pod.fields.get("qosClass").is_some_and(|it| it.value == class) && pod_status(pod) == "Running";
    let node = |pod: &Pod| pod.node.as_ref().map(|it| it.value.clone());
    let pods = || input.cluster.pods.values().filter(|pod| pod.node.is_some());
    let kept =
        |first: &Pod| pods().filter(|pod| class(pod, "Guaranteed") && node(pod) == node(first)).take(MAX_WRONG_CHOICES).collect::<Vec<_>>();
    let free = input.pick(pods().filter(|pod| class(pod, "BestEffort") && !critical(pod) && !kept(pod).is_empty()).collect())?;
    let case =
        Case::new().of(&free.id.name).with("pod", &free.id.name).with("node", node(free)?).cell("QoS Class", free.fields.get("qosClass")?);
    Some(kept(free).iter().fold(case, |case, pod| case.or(vec![plain("other", &pod.id.name)])))
}
