//! Errors in the text that nothing explains. They are always shown.

use std::cmp::Reverse;

use crate::diagnose::catalogue_findings::{MatchedStatement, quotes};
use crate::diagnose::families::log_findings;
use crate::diagnose::families::termination::RECENT_SECS;
use crate::diagnose::finding::{Evidence, Finding, Place, Severity, Step};
use crate::diagnose::queries::{self};
use crate::diagnose::read::innermost_error::innermost;
use crate::diagnose::workload::{strip_generated_suffix, workload_of};
use crate::i18n::Phrase;
use crate::kind::Kind;
use crate::meanings::PEOPLE;
use crate::meanings::complaint::tells_of_failure;
use crate::meanings::level::Level;
use crate::model::cluster::Cluster;
use crate::model::event::Event;
use crate::model::node::Node;
use crate::model::object_ref::ObjectRef;
use crate::model::pod::Pod;
use crate::model::statement::{Carrier, Statement};
use crate::order::sort_by_key;
use crate::strings::truncate;
use crate::{phrase, wire};

/// How many are shown.
const MOST: usize = 12;
/// Longer messages do not fit a line.
const MOST_LETTERS: usize = 160;
/// An older message about an object that the text does not show otherwise is over.
const PAST_SECS: i64 = 3_600;

/// An error in the text without a known meaning.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unexplained {
    /// What it is about; the cluster if unknown.
    pub subject: ObjectRef,
    /// The innermost reason of the message.
    pub message: String,
    /// How often it was reported.
    pub count: u64,
    /// The clearest line.
    pub evidence: Evidence,
    /// Commands that show more.
    pub next: Vec<Step>,
}

wire! { struct Unexplained { subject, message, count, evidence, next } }

impl Unexplained {
    /// `Reported: no known_hosts entry for git.example.com`
    pub fn title(&self) -> Phrase {
        phrase!("Reported: {message}", "文本中的报错：{message}", message = self.message)
    }

    /// `Certificate shop/web-tls · 9 times`
    pub fn subject_and_count(&self) -> Phrase {
        let name = match self.subject.kind {
            Kind::Cluster => phrase!("Unknown object", "未能对应到具体对象"),
            _ => Phrase::untranslated(
                [self.subject.kind.name(), " ", &ObjectRef::path(self.subject.namespace.as_deref(), &self.subject.name)].concat(),
            ),
        };
        if self.count < 2 {
            return name;
        }
        Phrase { en: format!("{} · {} times", name.en, self.count), zh: format!("{} · {} 次", name.zh, self.count) }
    }
}

/// The errors that no finding quotes, the most serious first, each kind once.
pub fn unexplained(cluster: &Cluster, said: &[MatchedStatement<'_>], found: &[Finding]) -> Vec<Unexplained> {
    let mut groups: Vec<(String, &Statement<'_>, u64)> = Vec::new();
    let unknown = said.iter().filter(|it| it.meaning.is_none()).map(|it| &it.statement);
    for it in unknown.filter(|it| it.is_loud() && !it.text.trim().is_empty()) {
        if found.iter().any(|found| quotes(found, it)) || is_over(cluster, it) {
            continue;
        }
        let shape = shape(it);
        match groups.iter_mut().find(|(have, ..)| *have == shape) {
            Some((_, best, count)) => {
                *count += it.count;
                if (it.level, it.count, it.span) > (best.level, best.count, best.span) {
                    *best = it;
                }
            }
            None => groups.push((shape, it, it.count)),
        }
    }
    // Without any other error, use a sentence in which the author reports a problem.
    if groups.is_empty() && found.iter().all(|it| it.severity == Severity::Info) {
        let mut spoken = said.iter().filter(|it| it.meaning.is_none() && it.statement.program == Some(PEOPLE)).map(|it| &it.statement);
        groups.extend(spoken.rfind(|it| !it.text.is_empty()).map(|it| (String::new(), it, 1)));
    }
    sort_by_key(&mut groups, |(_, it, count)| (Reverse(it.level), it.carrier, !tells_of_failure(it.text), Reverse(*count), it.span));
    groups.into_iter().take(MOST).map(|(_, it, count)| one(it, count)).collect()
}

fn one(it: &Statement<'_>, count: u64) -> Unexplained {
    let subject = it.object.clone().unwrap_or_else(ObjectRef::cluster);
    let note = phrase!("reported as an error", "文本中的报错");
    let plain = it.text.replace("\\\"", "\"");
    let message = truncate(innermost(&plain).unwrap_or(&plain).trim(), MOST_LETTERS);
    Unexplained { next: next(it, &subject), evidence: Evidence { span: it.span, note }, subject, message, count }
}

/// The message without numbers and generated names, to compare messages.
fn shape(it: &Statement<'_>) -> String {
    let word = |word: &str| if word.bytes().any(|byte| byte.is_ascii_digit()) { "#".to_owned() } else { word.to_owned() };
    let words: Vec<String> = it.text.split_whitespace().take(12).map(word).collect();
    [it.reason.unwrap_or_default(), " ", &words.join(" ")].concat()
}

/// Whether the text shows that it is over: the object is healthy by now, has completed, or is gone.
pub fn is_over(cluster: &Cluster, it: &Statement<'_>) -> bool {
    let past = it.age_secs.is_some_and(|age| age > PAST_SECS && !is_newest(cluster, it, age)) && !still_mounts(cluster, it);
    // A kubelet reports errors until it has registered its node.
    if it.carrier == Carrier::Log
        && cluster
            .logs
            .iter()
            .any(|up| up.signature == "node-service-up" && up.last_span.source == it.span.source && up.last_span.start > it.span.start)
    {
        return true;
    }
    if it.carrier == Carrier::Log && cluster.logs.iter().any(|fact| fact.last_span == it.span && log_findings::is_over(cluster, fact)) {
        return true;
    }
    if it.carrier == Carrier::Event && taken_back(cluster, it, it.object.as_ref()) {
        return true;
    }
    let Some(object) = &it.object else { return past };
    if it.carrier == Carrier::Event && settled(cluster, it, object) {
        return true;
    }
    match object.kind {
        Kind::Pod => match cluster.pods.get(object) {
            // A single error line in the log of a ready pod does not count, and a last one not for ever.
            Some(pod) if pod.is_well() == Some(true) && !only_events(pod) => {
                it.carrier != Carrier::Log || it.level < Level::Fatal || runs_long(pod)
            }
            Some(_) => past || passing(it),
            None => past || cluster.scope.covering(&Kind::Pod, object.namespace.as_deref()).is_some() && !goes_on(cluster, object),
        },
        Kind::Node => past || it.carrier == Carrier::Event && cluster.nodes.get(&object.name).and_then(Node::is_ready) == Some(true),
        _ => past || gone(cluster, object),
    }
}

/// Whether its last restart was long ago.
fn runs_long(pod: &Pod) -> bool {
    pod.restarts.as_ref().and_then(|it| it.value.last_ago_secs).is_some_and(|ago| ago > RECENT_SECS)
}

/// Events of an object that has got what it waited for. Sources: `MetalLB`, the service controller, the external provisioner.
const GOT_IT: &[&str] = &["IPAllocated", "EnsuredLoadBalancer", "ProvisioningSucceeded"];

/// Whether the object got what it waited for after that event.
fn settled(cluster: &Cluster, it: &Statement<'_>, object: &ObjectRef) -> bool {
    let later = |at: Option<i64>| at.zip(it.age_secs).is_some_and(|(at, this)| at < this);
    cluster
        .events
        .iter()
        .any(|event| GOT_IT.contains(&event.reason.as_str()) && event.object.as_ref() == Some(object) && later(event.age_secs))
}

/// Whether an event is as recent as any that the text shows: what was cut out of an old description ends with its last event.
fn is_newest(cluster: &Cluster, it: &Statement<'_>, age: i64) -> bool {
    it.carrier == Carrier::Event && !cluster.events.iter().any(|event| event.age_secs.is_some_and(|other| age - other > PAST_SECS))
}

/// Whether the pod still waits for its volumes, so that the last reason why one is not attached or mounted holds, however old.
fn still_mounts(cluster: &Cluster, it: &Statement<'_>) -> bool {
    let of_volume = matches!(it.reason, Some("FailedAttachVolume" | "FailedMount")) && it.carrier == Carrier::Event;
    let since = |event: &Event| event.object == it.object && event.age_secs.zip(it.age_secs).is_some_and(|(this, then)| this < then);
    let waits =
        |event: &Event| event.reason == "FailedMount" && event.message.starts_with("Unable to") && event.message.contains("mount volumes");
    let done = |event: &Event| matches!(event.reason.as_str(), "SuccessfulAttachVolume" | "Started");
    of_volume
        && cluster.events.iter().any(|event| waits(event) && since(event))
        && !cluster.events.iter().any(|event| done(event) && since(event))
}

/// Whether the scheduler has found a node since, or given a newer reason: it checks all nodes again each time.
fn taken_back(cluster: &Cluster, it: &Statement<'_>, object: Option<&ObjectRef>) -> bool {
    let again = |event: &Event| matches!(event.reason.as_str(), "FailedScheduling" | "Scheduled") && event.object.as_ref() == object;
    // Without times the last is the newest: `kubectl describe` prints them in order.
    let later = |event: &Event| match (event.age_secs, it.age_secs) {
        (Some(this), Some(then)) => this < then,
        (None, None) => event.span.source == it.span.source && event.span.start > it.span.start,
        _ => false,
    };
    it.reason == Some("FailedScheduling") && cluster.events.iter().any(|event| again(event) && later(event))
}

/// Whether only events show the state of a pod. Then nothing contradicts them.
fn only_events(pod: &Pod) -> bool {
    pod.status.as_ref().is_some_and(|status| pod.events.iter().any(|event| event.span == status.span))
}

/// Whether a probe failed once or twice, minutes ago, as is usual while a program starts or is busy.
fn passing(it: &Statement<'_>) -> bool {
    it.carrier == Carrier::Event && it.reason == Some("Unhealthy") && it.count < 3 && it.age_secs.is_some_and(|age| age > 120)
}

/// Whether another pod of the workload fails. Then a message about the deleted pod still counts.
fn goes_on(cluster: &Cluster, gone: &ObjectRef) -> bool {
    let own = strip_generated_suffix(&gone.name, true);
    cluster.noteworthy_pods().any(|pod| pod.id.namespace == gone.namespace && pod.is_well() == Some(false) && workload_of(pod) == own)
}

fn gone(cluster: &Cluster, object: &ObjectRef) -> bool {
    !cluster.others.contains_key(object) && cluster.scope.covering(&object.kind, object.namespace.as_deref()).is_some()
}

/// The command that would show more.
fn next(it: &Statement<'_>, subject: &ObjectRef) -> Vec<Step> {
    let space = queries::in_namespace(subject);
    let name = subject.name.as_str();
    match (&subject.kind, it.carrier) {
        (Kind::Cluster, Carrier::Answer) => {
            vec![queries::kubectl(
                "kubectl get --raw '/readyz?verbose'",
                phrase!("whether the API server is healthy", "API 服务器是否正常"),
            )]
        }
        (Kind::Cluster, _) => vec![queries::kubectl("kubectl get pods -A -o wide", phrase!("which pods fail", "哪些 Pod 有问题"))],
        (Kind::Pod, Carrier::Log) => {
            vec![queries::kubectl(format!("kubectl describe pod {name}{space}"), phrase!("its state and its events", "它的状态和事件"))]
        }
        (Kind::Node, Carrier::Log) => vec![Step {
            command: "journalctl --no-pager --since -1h -p warning".to_owned(),
            place: Place::Node(name.to_owned()),
            purpose: phrase!("other errors there", "那里的其他错误"),
            safe: true,
        }],
        // Lists of other programs have no API kind.
        (kind, _) if kind.name().is_empty() || kind.name().contains(' ') => Vec::new(),
        (kind, _) => {
            let command = format!("kubectl describe {} {name}{space}", kind.plural());
            vec![queries::kubectl(command, phrase!("its state and its events", "它的状态和事件"))]
        }
    }
}
