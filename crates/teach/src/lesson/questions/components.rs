//! Questions about the role of each component.

use porthole_base::i18n::Phrase;
use porthole_explain::articles::article;
use porthole_model::component::{Placement, Role};
use porthole_model::pod::Pod;
use porthole_model::query::pods::{on_lost_node, pod_line, pods_of};

use crate::lesson::case::{Case, Input, plain};

/// A case with the first pod of a component.
fn shown(input: &Input<'_>, role: Role) -> Option<Case> {
    let pod = pods_of(input.cluster, role).next()?;
    Some(Case::new().with("pod", &pod.id.name).show(pod_line(pod), Phrase::untranslated(&pod.id.name)))
}

/// Which component holds the state?
pub(crate) fn store(input: &Input<'_>) -> Option<Case> {
    shown(input, Role::Etcd)
}

/// Which component picks a node for a pod?
pub(crate) fn scheduler(input: &Input<'_>) -> Option<Case> {
    shown(input, Role::Scheduler)
}

/// Which component routes Service traffic to pods?
pub(crate) fn proxy(input: &Input<'_>) -> Option<Case> {
    shown(input, Role::KubeProxy)
}

/// Which component resolves Service names?
pub(crate) fn names(input: &Input<'_>) -> Option<Case> {
    let dns = pods_of(input.cluster, Role::Dns).find(|pod| pod.component.as_ref().is_some_and(|it| it.product == "coredns"))?;
    // A node-local DNS cache would answer first.
    pods_of(input.cluster, Role::Dns).all(|pod| pod.component.as_ref().is_some_and(|it| it.product == "coredns")).then_some(())?;
    Some(Case::new().show(pod_line(dns), Phrase::untranslated(&dns.id.name)))
}

/// A ready static pod of a core component.
fn static_pod<'a>(input: &Input<'a>) -> Option<&'a Pod> {
    let own = |pod: &&Pod| pod.component.as_ref().is_some_and(|it| it.placement == Placement::Static && it.role.is_core());
    input.pick(
        input.cluster.pods.values().filter(|pod| own(pod) && pod.is_ready() == Some(true) && !on_lost_node(input.cluster, pod)).collect(),
    )
}

/// What happens when a static pod is deleted?
pub(crate) fn delete_static(input: &Input<'_>) -> Option<Case> {
    let pod = static_pod(input)?;
    Some(Case::new().of(&pod.id.name).with("pod", &pod.id.name).show(pod_line(pod), Phrase::untranslated(&pod.id.name)))
}

/// Why does the kubelet have no pod?
pub(crate) fn kubelet(input: &Input<'_>) -> Option<Case> {
    let pod = static_pod(input)?;
    let node = input.cluster.nodes.values().next()?;
    Some(
        Case::new()
            .show(node.status.as_ref().map(|it| it.span).or_else(|| node.sightings.first().copied())?, Phrase::untranslated(&node.id.name))
            .show(pod_line(pod), Phrase::untranslated(&pod.id.name)),
    )
}

/// How many schedulers are active at a time?
pub(crate) fn leader(input: &Input<'_>) -> Option<Case> {
    let pods: Vec<&Pod> =
        pods_of(input.cluster, Role::Scheduler).filter(|it| it.is_ready() == Some(true) && !on_lost_node(input.cluster, it)).collect();
    let on = pods.iter().all(|pod| pod.flag("leader-elect").is_none_or(|it| it.value == "true"));
    (pods.len() > 1 && on).then_some(())?;
    let case = Case::new().with("n", pods.len());
    Some(pods.iter().take(5).fold(case, |case, pod| case.show(pod_line(pod), Phrase::untranslated(&pod.id.name))))
}

/// Which component does an analogy describe?
pub(crate) fn picture(input: &Input<'_>) -> Option<Case> {
    const ALL: [(&str, Role); 6] = [
        ("kube-apiserver", Role::ApiServer),
        ("etcd", Role::Etcd),
        ("kube-controller-manager", Role::ControllerManager),
        ("kube-scheduler", Role::Scheduler),
        ("kube-proxy", Role::KubeProxy),
        ("coredns", Role::Dns),
    ];
    let runs =
        |(id, role): &(&str, Role)| pods_of(input.cluster, *role).any(|pod| pod.component.as_ref().is_some_and(|it| it.product == *id));
    let here: Vec<_> = ALL.into_iter().filter(runs).collect();
    let (id, role) = input.pick(here.clone())?;
    let case = shown(input, role)?.of(id).with("id", id).say("picture", article(id)?.picture.phrase());
    let mut others = here.iter().filter(|(other, _)| *other != id).take(3);
    others.try_fold(case, |case, (other, _)| Some(case.or(vec![plain("other", other), ("its", article(other)?.picture.phrase())])))
}

/// Rules whose findings cannot be mistaken for an effect. Other rules summarise their effects or restate the same fault.
const CAUSES: [&str; 11] = [
    "ccm-node-uninitialised",
    "crashloop",
    "db-missing",
    "etcd-member-missing",
    "exit-137-oom",
    "file-not-permitted",
    "file-system-read-only",
    "liveness-failing",
    "node-unknown-lost-heartbeat",
    "pvc-pending-class-missing",
    "x509-expired",
];

/// Which finding of an incident is the cause?
pub(crate) fn cause(input: &Input<'_>) -> Option<Case> {
    use porthole_diagnose::result::finding::Confidence;
    let findings = &input.report.diagnosis.findings;
    let is_certain = |it: &&porthole_diagnose::result::incident::Incident| it.confidence != Confidence::Possible && !it.effects.is_empty();
    let incident = input.report.diagnosis.incidents.iter().find(is_certain)?;
    let root = findings.get(incident.root).filter(|it| CAUSES.contains(&it.rule.as_str()))?;
    let first = root.evidence.iter().next()?;
    let case = Case::new().say("cause", root.title.clone()).show(first.span, first.note.clone());
    let mut effects = incident.effects.iter().filter(|it| it.cause == incident.root).take(3);
    effects.try_fold(case, |case, effect| {
        let finding = findings.get(effect.finding)?;
        let line = finding.evidence.iter().next()?;
        Some(case.or(vec![("effect", finding.title.clone()), ("because", effect.because.clone())]).show(line.span, line.note.clone()))
    })
}
