//! Explains an object that is neither pod nor node: what its kind is for, its fields, and what its conditions mean.

use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_base::span::Span;
use porthole_diagnose::command::{command, namespace_flag};
use porthole_model::cluster::Other;
use porthole_model::identity::UNKNOWN_KIND;
use porthole_model::identity::groups::owned_pods;
use porthole_model::object_ref::ObjectRef;

use crate::flags::config;
use crate::glossary::{TermKind, term_meaning};
use crate::panel::absent::absent;
use crate::panel::draft::Draft;
use crate::panel::{facts, sentences};

/// Maximum number of fields shown.
const MAX_FIELDS: usize = 8;
/// Maximum number of conditions, and of events, that are explained.
const MAX_EXPLAINED: usize = 6;
/// Maximum number of a workload's pods whose findings are collected.
const MAX_PODS: usize = 100;

/// The kinds that have an article, with its id.
const ARTICLES: [(&str, &str); 14] = [
    ("Pod", "pod"),
    ("Deployment", "deployment"),
    ("StatefulSet", "stateful-set"),
    ("DaemonSet", "daemon-set"),
    ("Job", "job"),
    ("CronJob", "cron-job"),
    ("Service", "service"),
    ("ConfigMap", "config-map"),
    ("Secret", "secret"),
    ("ServiceAccount", "service-account"),
    ("PersistentVolumeClaim", "persistent-volume-claim"),
    ("NetworkPolicy", "network-policy"),
    ("HorizontalPodAutoscaler", "horizontal-pod-autoscaler"),
    ("PodDisruptionBudget", "pod-disruption-budget"),
];

/// Explains an object.
pub(crate) fn object(draft: &mut Draft<'_>, id: &ObjectRef) {
    let cluster = draft.cluster();
    let found = cluster.others.get(id);
    draft.add_findings(id);
    let pods = owned_pods(cluster, id);
    for pod in pods.iter().filter(|it| it.is_well() == Some(false)).take(MAX_PODS) {
        draft.add_serious_findings(&pod.id);
    }
    facts::object::add(draft, id, &pods);
    if found.is_none() && pods.is_empty() {
        absent(draft, id);
    } else {
        draft.title_of_object(id);
    }
    if let Some(pod) = pods.iter().min_by_key(|pod| pod.is_well()).filter(|_| found.is_none()) {
        draft.add_sentence(phrase!(
            "The text shows only its pods, so its settings are unknown.",
            "文本中只有它的 Pod，因此无法得知它的配置。"
        ));
        let describe = command!("kubectl describe pod{of} {name}", of = namespace_flag(id), name = pod.id.name);
        draft.suggest(describe.step(phrase!("the Pod's owner, containers and events", "该 Pod 的所有者、容器和事件")));
    }
    match ARTICLES.iter().find(|(kind, _)| *kind == id.kind.name()) {
        Some((_, article)) => draft.article(article),
        None => draft.add_sentence_if(term_meaning(TermKind::Kind, id.kind.name())),
    }
    if let Some(it) = found {
        printed(draft, it);
        conditions(draft, it);
        draft.flags(config::explain_map(it));
    }
    for event in cluster.events.iter().filter(|it| it.kind == "Warning" && it.object.as_ref() == Some(id)).take(MAX_EXPLAINED) {
        draft.add_sentence(sentences::warning(event));
        draft.add_evidence(event.span, phrase!("an event for this object", "这个对象的事件"));
    }
    if !matches!(id.kind, Kind::Cluster | Kind::Event) && id.kind.name() != UNKNOWN_KIND {
        let kind = id.kind.name().to_ascii_lowercase();
        draft.suggest(
            command!("kubectl describe {kind} {name}{of}", kind, name = id.name, of = namespace_flag(id))
                .step(phrase!("the object's settings, status and events", "它的配置、状态和事件")),
        );
    }
}

/// Shows the short fields as printed, and what a STATUS means.
fn printed(draft: &mut Draft<'_>, it: &Other) {
    for span in it.sightings.iter().take(2) {
        draft.add_evidence(*span, phrase!("this object", "这个对象"));
    }
    let short = it.fields.iter().filter(|(key, seen)| {
        is_shown(key) && (1..=80).contains(&seen.value.len()) && seen.value != "<unset>" && !seen.value.contains(['\n', '`'])
    });
    let short: Vec<_> = short.take(MAX_FIELDS).collect();
    let all = |mark: &str| short.iter().map(|(key, seen)| format!("{key} `{}`", seen.value)).collect::<Vec<_>>().join(mark);
    // The facts and the status already have the fields of a manifest and of a workload.
    if !short.is_empty() && draft.cluster().graph.spec(&it.id).is_none_or(|spec| !spec.is_complete()) && it.replicas().is_none() {
        draft.add_sentence(sentences::phrase_of(format!("As printed: {}.", all(", ")), format!("输出内容：{}。", all("，"))));
    }
    for (_, seen) in short.iter().filter(|(key, _)| matches!(key.as_str(), "STATUS" | "Status" | "status.phase" | "CONDITION")) {
        // The glossary explains these statuses for pods, where they mean something else.
        let means = term_meaning(TermKind::Status, &seen.value)
            .filter(|_| !matches!(seen.value.as_str(), "Running" | "Failed" | "Terminating" | "Unknown"));
        draft.add_sentence_if(
            means.map(|means| sentences::phrase_of(format!("`{}`: {}", seen.value, means.en), format!("`{}`：{}", seen.value, means.zh))),
        );
    }
}

/// Whether a field is shown. Conditions are explained separately, metadata says little, and data may be secret.
fn is_shown(key: &str) -> bool {
    let hidden = [
        "metadata.",
        "spec.template.",
        "Pod Template",
        "CreationTimestamp",
        "data.",
        "stringData.",
        "status.conditions.",
        "Conditions",
        "Labels",
        "Annotations",
        "usage.",
    ];
    !hidden.iter().any(|hidden| key.starts_with(hidden))
}

fn conditions(draft: &mut Draft<'_>, it: &Other) {
    for (kind, state, reason, span) in stated(it).into_iter().take(MAX_EXPLAINED) {
        // The reason is more specific than the condition type, so prefer its meaning.
        let means = term_meaning(TermKind::Reason, reason).or_else(|| term_meaning(TermKind::Condition, kind)).unwrap_or_default();
        draft.add_sentence(sentences::phrase_of(
            format!("`{kind}` is {state} ({reason}). {}", means.en).replace(" ()", "").trim_end().to_owned(),
            format!("`{kind}` 为 {state}（{reason}）。{}", means.zh).replace("（）", ""),
        ));
        draft.add_evidence(span, phrase!("the {name} condition", "{name} 状况", name = kind));
    }
}

/// Type, status, reason and place of each condition, from a description or from the object's fields.
fn stated(it: &Other) -> Vec<(&str, &str, &str, Span)> {
    let described = it.below_label("status.conditions").filter(|(kind, _)| !kind.contains('.')).map(|(kind, seen)| {
        let (state, reason) = seen.value.split_once(' ').unwrap_or((&seen.value, ""));
        (kind, state, reason, seen.span)
    });
    let listed = it.below("status.conditions").filter_map(|(path, seen)| {
        let at = path.strip_suffix(".type")?;
        let text = |key: &str| it.text_at(&format!("status.conditions.{at}.{key}"));
        Some((seen.value.as_str(), text("status"), text("reason"), seen.span))
    });
    described.chain(listed).collect()
}
