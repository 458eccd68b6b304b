//! How findings of the catalogue and of the rules combine: the message of a program explains its state.

use crate::diagnose::catalogue_findings::{MatchedStatement, is_meaning, quotes};
use crate::diagnose::families::causal_links::kubeadm_waits;
use crate::diagnose::finding::{Finding, Severity};
use crate::diagnose::incident::Incident;
use crate::diagnose::queries::pod_status;
use crate::diagnose::read::innermost_error::{innermost, with_short_paths};
use crate::diagnose::unexplained::Unexplained;
use crate::diagnose::workload;
use crate::i18n::Phrase;
use crate::kind::Kind;
use crate::meanings::catalogue::entry;
use crate::meanings::entry::Harm;
use crate::model::cluster::Cluster;
use crate::model::event::Event;
use crate::model::object_ref::ObjectRef;
use crate::order::{self, Set};
use crate::phrase;
use crate::span::Seen;
use crate::strings::truncate;

/// Rules that explain a line in general words. If the catalogue knows the line, its words replace theirs.
const OF_LINE: &[&str] = &[
    "image-pull",
    "volume-mount-failed",
    "pod-sandbox-failed",
    "config-error",
    "rs-failedcreate",
    "pvc-provisioning-failed",
    "hpa-unknown-metric",
];

/// The same for probes, but only for the very line: other messages of the pod do not explain the probe.
const OF_PROBE: &[&str] = &["readiness-failing", "liveness-failing"];

/// A passing message is a fault if it was repeated this often, or if the pod has waited this long.
const OFTEN: u64 = 20;
const LONG_SECS: i64 = 600;

/// Findings that only describe the state of an object. Messages of its program or the kubelet give the reason.
const STATES: &[&str] = &[
    "crashloop",
    "workload-unavailable",
    "image-pull",
    "pod-sandbox-failed",
    "volume-mount-failed",
    "config-error",
    "job-failed",
    "readiness-failing",
    "liveness-failing",
    "running-not-ready",
    "init-blocking",
    "restarts-recent",
    "deploy-rollout-stuck",
    "rs-failedcreate",
    "pvc-pending",
    "pvc-provisioning-failed",
    "node-not-ready",
    "node-unknown-lost-heartbeat",
    "kubelet-api-unreachable",
    "node-service-ends",
    "coredns-not-ready",
    "kubeadm-failed",
    "controlplane-container-exits",
    "svc-no-endpoints",
    "sched-no-event",
    "log-refused-joined",
    "systemd-exited",
];

/// Catalogue entries that only describe an outcome. Any other warning about the same object gives the reason.
const OUTCOMES: &[&str] = &[
    "helm-hook-failed",
    "helm-timed-out",
    "velero-incomplete",
    "kubeadm-failed",
    "kubeadm-phase-failed",
    "kubeadm-kubelet-silent",
    "kubeadm-control-plane-silent",
    "container-back-off",
    "systemd-unit-missing",
    "logs-image-missing",
    "flux-helm-gave-up",
    "argo-auto-sync-waits",
    "argo-sync-failed",
    "tekton-run-failed",
    "talos-service-restarts",
    "knative-revision-failed",
    "strimzi-not-ready",
    "airflow-pod-failed",
    "spark-no-executors",
];

/// What the scheduler says of a pod whose claim has no volume. The reason is told for the claim.
const WAITS_FOR_CLAIM: &str = "claim-unbound";

/// Node faults that keep every pod there from getting a sandbox, also those of the network plugin.
const NO_SANDBOX: &[&str] = &["image-pause-missing", "image-pause-registry", "node-program-missing"];

/// Whether the findings of a rule repeat a message of a program.
pub fn repeats_message(rule: &str) -> bool {
    is_meaning(rule) || OF_LINE.contains(&rule)
}

/// Whether a finding only tells what became of an object, and not why: a rule that quotes a message tells it, unless there is but a status.
pub fn is_state(finding: &Finding) -> bool {
    let rule = finding.rule.as_str();
    let bare = ["BackOff", "ErrImagePull", "Error"].iter().any(|it| finding.title.en.ends_with(it));
    OUTCOMES.contains(&rule) || STATES.contains(&rule) && (bare || !OF_LINE.contains(&rule))
}

/// Whether a finding only repeats words that many programs use. Others of the same weight come first.
pub fn is_vague(rule: &str) -> bool {
    entry(rule).is_some_and(|it| it.general)
}

/// Whether a rule never gives a reason. Then it hides no catalogue entry.
pub fn is_bare(rule: &str) -> bool {
    rule == "hpa-unknown-metric"
}

/// Whether a finding only repeats a line that the catalogue knows as harmless or passing.
pub fn is_harmless(cluster: &Cluster, said: &[MatchedStatement<'_>], finding: &Finding) -> bool {
    let lasts = |id: &ObjectRef| {
        cluster.pods.get(id).is_some_and(|pod| pod.is_well() == Some(false) && pod.age_secs.as_ref().is_some_and(|it| it.value > LONG_SECS))
    };
    let calm = |it: &MatchedStatement<'_>| {
        it.statement.count < OFTEN && it.meaning.as_ref().is_some_and(|it| matches!(it.entry.harm, Harm::None | Harm::Info))
    };
    let quoted = || said.iter().filter(|it| quotes(finding, &it.statement));
    OF_LINE.contains(&finding.rule.as_str())
        && said.iter().filter(|it| calm(it)).any(|it| quotes(finding, &it.statement))
        && quoted().all(calm)
        && !finding.objects().any(lasts)
}

/// Why a finding follows from one of the catalogue: both quote a line, or it only describes the state of the same object.
pub fn same_quote(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    if !repeats_message(&cause.rule) || cause.severity < Severity::Warning {
        return None;
    }
    if [&cause.rule, &effect.rule].into_iter().any(|it| it == WAITS_FOR_CLAIM) {
        let of_claim = cause.subject.kind == Kind::PersistentVolumeClaim || cause.rule == "pvc-provisioning-failed";
        let near = cause.subject.namespace == effect.subject.namespace || effect.subject.kind == Kind::Cluster;
        return (effect.rule == WAITS_FOR_CLAIM && of_claim && near && cause.severity == Severity::Critical)
            .then(|| phrase!("the pod waits for a claim without a volume", "Pod 在等待尚未绑定卷的 PVC"));
    }
    if same_line(cause, effect) && !is_meaning(&effect.rule) {
        return Some(phrase!("the same line has the reason", "同一行说明了原因"));
    }
    if NO_SANDBOX.contains(&cause.rule.as_str()) {
        // The message may name just the first pod.
        let place = |it: &ObjectRef| match it.kind {
            Kind::Node => Some(it.name.clone()),
            _ => cluster.pods.get(it)?.node.as_ref().map(|it| it.value.clone()),
        };
        let node = |id: &ObjectRef| cause.objects().any(|it| place(it).as_ref() == Some(&id.name));
        let there = |id: &ObjectRef| {
            cluster
                .pods
                .get(id)
                .is_some_and(|pod| pod.ip.is_none() && pod.node.as_ref().is_some_and(|it| node(&ObjectRef::node(it.value.as_str()))))
        };
        let all = effect.rule == "node-network-not-ready" && effect.objects().all(node) || effect.objects().all(there);
        return all.then(|| phrase!("no pod there gets a network", "那里的 Pod 都无法获得网络"));
    }
    if let Some(because) = no_node_takes(cluster, cause, effect) {
        return Some(because);
    }
    // kubeadm waits for the kubelet.
    if effect.rule == "kubeadm-failed" && cause.severity == Severity::Critical && cause.subject.kind == Kind::Node {
        return kubeadm_waits(cluster, cause, effect);
    }
    // A warning does not explain a critical finding.
    let ended = cause.rule != effect.rule && STATES.contains(&effect.rule.as_str());
    let outcome = |rule: &str| OUTCOMES.contains(&rule);
    let undone = outcome(&effect.rule) && !outcome(&cause.rule) && !is_vague(&cause.rule);
    ((cause.severity >= effect.severity && ended || undone) && share(cluster, cause, effect))
        .then(|| phrase!("its own messages give the reason", "它自己的消息说明了原因"))
}

/// Events of a pod that waits for something before it starts. Fixing one reason shows the next.
const BEFORE_START: &[&str] = &["FailedMount", "FailedMapVolume", "FailedAttachVolume", "Failed"];

/// Whether a finding says what keeps a pod from starting.
pub fn blocks_start(cluster: &Cluster, it: &Finding) -> bool {
    let told = |event: &Event| {
        BEFORE_START.contains(&event.reason.as_str())
            && event.object.as_ref() == Some(&it.subject)
            && it.evidence.iter().any(|line| line.span == event.span)
    };
    it.severity == Severity::Critical && it.subject.kind == Kind::Pod && cluster.events.iter().any(told)
}

/// Every listed node has the taint that a finding quotes, and pods wait for a node.
fn no_node_takes(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    if cause.subject.kind != Kind::Node {
        return None;
    }
    let quoted = |it: &Seen<String>| cause.evidence.iter().any(|proof| proof.span == it.span);
    let all = !cluster.nodes.is_empty() && cluster.nodes.values().all(|node| node.taints.iter().flatten().any(quoted));
    let waits = |id: &ObjectRef| cluster.pods.get(id).is_some_and(|pod| pod_status(pod) == "Pending");
    (all && effect.objects().any(waits)).then(|| phrase!("every node has this taint", "所有节点都带有该污点"))
}

/// Whether two findings quote the same line.
pub fn same_line(a: &Finding, b: &Finding) -> bool {
    a.evidence.iter().any(|a| b.evidence.iter().any(|b| a.span.source == b.span.source && a.span.line == b.span.line))
}

/// Whether two findings are about pods of one workload, or about the same object.
fn share(cluster: &Cluster, a: &Finding, b: &Finding) -> bool {
    a.objects().any(|a| b.objects().any(|b| share_objects(cluster, a, b)))
}

/// Whether two objects are the same or belong to one workload.
fn share_objects(cluster: &Cluster, a: &ObjectRef, b: &ObjectRef) -> bool {
    a == b || a.namespace == b.namespace && a.kind != Kind::Cluster && workload(cluster, a) == workload(cluster, b)
}

fn workload(cluster: &Cluster, id: &ObjectRef) -> String {
    cluster.pods.get(id).map_or_else(|| workload::strip_generated_suffix(&id.name, id.kind == Kind::Pod), workload::workload_of)
}

/// The workloads that findings are about, by rule. There may be thousands of both.
pub struct Workloads<'a> {
    cluster: &'a Cluster,
    of_rules: Set<String>,
}

impl<'a> Workloads<'a> {
    /// Those of some findings.
    pub fn new(cluster: &'a Cluster, found: &[Finding]) -> Self {
        let rules = |it: &Finding| [it.rule.clone(), if it.severity < Severity::Warning { "info" } else { "" }.to_owned()];
        let keys = found.iter().flat_map(|it| rules(it).into_iter().flat_map(|rule| it.objects().map(move |id| key(cluster, &rule, id))));
        Self { cluster, of_rules: order::set(keys) }
    }

    /// Whether a finding of a rule is about the workload of an object; without a rule any that needs attention.
    pub fn has_finding(&self, rule: &str, id: &ObjectRef) -> bool {
        self.of_rules.contains(&key(self.cluster, rule, id))
    }
}

fn key(cluster: &Cluster, rule: &str, id: &ObjectRef) -> String {
    [rule, "\n", id.namespace.as_deref().unwrap_or_default(), "\n", &workload(cluster, id)].concat()
}

/// Removes findings that say in general words what a catalogue finding says exactly. Their lines are kept as proof.
pub fn drop_vaguer(cluster: &Cluster, found: Vec<Finding>, meant: &mut [Finding]) -> Vec<Finding> {
    let mut kept = Vec::with_capacity(found.len());
    for finding in found {
        let of_line = OF_LINE.contains(&finding.rule.as_str());
        let general = finding.severity >= Severity::Warning && (of_line || OF_PROBE.contains(&finding.rule.as_str()));
        let covers = |it: &Finding| {
            of_line && it.severity >= Severity::Warning && share(cluster, it, &finding) || general && same_line(it, &finding)
        };
        // Prefer the one that explains the same line.
        let at = meant.iter().position(|it| covers(it) && same_line(it, &finding)).or_else(|| meant.iter().position(covers));
        match at.and_then(|at| meant.get_mut(at)) {
            Some(by) => {
                for line in finding.evidence.iter() {
                    by.evidence = by.evidence.clone().and(line.span, line.note.clone());
                }
                let more: Vec<ObjectRef> = finding.objects().filter(|it| !by.objects().any(|have| have == *it)).cloned().collect();
                by.also.extend(more);
                // A bare rule knows the severity better than the words.
                by.severity = if is_bare(&finding.rule) { finding.severity } else { by.severity.max(finding.severity) };
                // Keep the rule's id: stored dismissals and links use it.
                by.rule = finding.rule;
            }
            None => kept.push(finding),
        }
    }
    kept
}

/// Adds the quoted reason to titles that only say what failed.
pub fn give_reasons(findings: &mut [Finding], said: &[MatchedStatement<'_>]) {
    for finding in findings.iter_mut().filter(|it| OF_LINE.contains(&it.rule.as_str())) {
        let quoted = said.iter().map(|it| &it.statement).filter(|it| it.is_loud() && quotes(finding, it));
        // A timeout is the consequence, not the reason.
        let waited = |text: &str| text.contains("waiting for volumes") || text.contains("timed out waiting");
        let quoted = quoted.filter(|it| !waited(it.text) || !it.text.contains("unattached volumes=["));
        let text = quoted.max_by_key(|it| (!waited(it.text), it.text.len())).map(|it| with_short_paths(it.text));
        if let Some(reason) = text.as_deref().and_then(innermost) {
            append_reason(&mut finding.title, &Phrase::untranslated(reason));
        }
    }
    // The answer to a probe says more than its failure.
    for finding in findings.iter_mut().filter(|it| it.severity > Severity::Info && OF_PROBE.contains(&it.rule.as_str())) {
        let known = said.iter().filter(|it| quotes(finding, &it.statement)).find_map(|it| it.meaning.as_ref());
        if let Some(meaning) = known.filter(|it| !it.entry.general && !it.entry.en.title.is_empty()) {
            let reason = meaning.entry.phrase(|it| it.title, &|slot| meaning.slot(slot));
            append_reason(&mut finding.title, &reason);
        } else if let Some((_, got)) =
            said.iter().filter(|it| quotes(finding, &it.statement)).find_map(|it| it.statement.text.split_once("probe failed: "))
        {
            append_reason(&mut finding.title, &Phrase::untranslated(innermost(got).unwrap_or(&truncate(got.trim(), MOST_LETTERS))));
        }
    }
}

/// Longest answer to a probe in a title.
const MOST_LETTERS: usize = 120;

/// Entries that say that a program exited, but not why.
const ENDS: &[&str] = &["systemd-exited", "program-ended", "container-back-off"];

/// If it is only known that a program exited, its unexplained message is the reason.
pub fn explain_exits(findings: &mut [Finding], reported: &[Unexplained]) {
    let ends = |it: &Finding| ENDS.contains(&it.rule.as_str());
    let Some(reason) = reported.first().filter(|_| findings.iter().all(|it| ends(it) || it.severity == Severity::Info)) else { return };
    for finding in findings.iter_mut().filter(|it| ends(it)) {
        append_reason(&mut finding.title, &Phrase::untranslated(reason.message.as_str()));
    }
}

/// Adds a reason to a title that lacks it.
pub fn append_reason(title: &mut Phrase, reason: &Phrase) {
    if !title.en.contains(&reason.en) {
        title.en = [&title.en, ": ", &reason.en].concat();
        title.zh = [&title.zh, "：", &reason.zh].concat();
    }
}

/// Replaces general guesses at the cause of an effect once its real cause is known.
pub fn soften(findings: &mut [Finding], incidents: &[Incident]) {
    for effect in incidents.iter().flat_map(|it| &it.effects) {
        let cause = findings.get(effect.cause).filter(|it| is_meaning(&it.rule)).map(|it| it.title.clone());
        if let Some((cause, finding)) = cause.zip(findings.get_mut(effect.finding).filter(|it| STATES.contains(&it.rule.as_str()))) {
            finding.why = effect.because.clone();
            finding.fix = Phrase { en: format!("Fix the cause: {}.", cause.en), zh: format!("先解决原因：{}。", cause.zh) };
            finding.next = Vec::new();
        }
    }
}
