//! What objects without a type of their own report about themselves, in conditions, columns and status fields.

use crate::base::kind::Kind;
use crate::base::span::Seen;
use crate::catalogue::level::Level;
use crate::model::cluster::Other;
use crate::model::statement::{Statement, is_bad, of_state};

mod polarity;

/// Columns and fields with the state: those that report a problem when False, and those with words.
const CHECKS: &[&str] = &["READY", "AVAILABLE", "HEALTHY", "SYNCED", "SUCCEEDED", "PROGRAMMED", "READYTOUSE"];
const STATES: &[&str] = &["PHASE", "STATUS", "STATE", "HEALTH", "HEALTH STATUS", "ROBUSTNESS", "status.phase", "status.state"];
/// Columns and fields with the reason.
const REASONS: &[&str] = &["MESSAGE", "ERROR", "REASON", "STATUS", "status.message", "status.reason", "status.error"];
/// Substrings of states that report a problem.
const PROBLEM_WORDS: &[&str] = &[
    "fail",
    "error",
    "_err",
    "_warn",
    "unavailable",
    "unhealthy",
    "degraded",
    "faulted",
    "stalled",
    "notready",
    "invalid",
    "pending-",
    "uninstalling",
    "critical",
];
/// Reasons of conditions that report no problem. Sources: openshift/library-go, pkg/operator/v1helpers; the HPA controller before 1.12,
/// which waited between two changes.
const FINE: &[&str] = &["AsExpected", "BackoffBoth", "BackoffDownscale", "BackoffUpscale"];
/// States in which an object is not meant to be ready.
const IDLE: &[&str] = &["Stopped", "Halted", "Paused", "Suspended", "Hibernated", "Hibernating", "Succeeded", "Successful", "Completed"];

/// The messages in an object.
pub(super) fn statements(it: &Other) -> Vec<Statement<'_>> {
    if is_idle(it) {
        return Vec::new();
    }
    let conditions = it.fields.iter().filter(|(path, _)| path.contains("onditions."));
    conditions.filter_map(|(path, status)| of_condition(it, path, status)).chain(of_columns(it)).chain(of_annotation(it)).collect()
}

/// `autoscaling/v1` has no conditions, and keeps them as JSON in an annotation. This is the first that reports a failure.
fn of_annotation(it: &Other) -> Option<Statement<'_>> {
    let mut fields = it.fields.iter().filter(|_| it.id.kind == Kind::HorizontalPodAutoscaler);
    let (_, list) = fields.find(|(path, _)| path.ends_with("autoscaling.alpha.kubernetes.io/conditions"))?;
    list.value.split("{\"type\":\"").find_map(|condition| {
        let text = |key: &str| condition.split_once(&format!("\"{key}\":\"")).map(|(_, rest)| rest);
        let name = ["AbleToScale", "ScalingActive"].into_iter().find(|name| condition.starts_with(name))?;
        let reason = text("reason")?.split('"').next().filter(|it| it.starts_with("Failed"))?;
        let message = text("message")?.rsplit_once("\"}")?.0;
        Some(Statement { reason: Some(reason), state: Some((name, "False")), ..of_state(&it.id, message, list.span) })
    })
}

/// Whether a custom resource was stopped on purpose, or has done its work.
fn is_idle(it: &Other) -> bool {
    let mut states = STATES.iter().chain(&["status.printableStatus"]).filter_map(|name| it.fields.get(*name));
    let is_stopped = it.text_at("spec.running") == "false" || it.text_at("spec.runStrategy") == "Halted";
    matches!(it.id.kind, Kind::Other(_))
        && (is_stopped || states.any(|state| IDLE.iter().any(|idle| state.value.eq_ignore_ascii_case(idle))))
}

/// The message of the condition whose status is the field at `path`, if it reports a problem.
fn of_condition<'a>(it: &'a Other, path: &'a str, field: &'a Seen<String>) -> Option<Statement<'a>> {
    // API objects have one field for each value. In a description, the message is below the condition.
    let beside = |key: &str| it.fields.get(&[path.trim_end_matches("status"), key].concat());
    let (name, message, (status, reason)) = match path.strip_prefix("Conditions.") {
        Some(name) => (name, it.fields.get(&[path, ".message"].concat()), field.value.split_once(' ').unwrap_or((&field.value, ""))),
        None if path.ends_with(".status") => (
            beside("type").map_or("", |it| it.value.as_str()),
            beside("message"),
            (field.value.as_str(), beside("reason").map_or("", |it| it.value.as_str())),
        ),
        None => return None,
    };
    let reports_problem = match (&it.id.kind, name) {
        // Rules judge the numbers of pods and the progress deadline, if the text shows them.
        (Kind::Deployment, "Available") => status == "False" && it.replicas().is_none(),
        (Kind::Deployment, "Progressing") => status == "False" && reason != "ProgressDeadlineExceeded",
        (Kind::HorizontalPodAutoscaler, "ScalingLimited") => reason == "TooManyReplicas" && it.at("spec.maxReplicas").is_none(),
        // In `kubectl get cs`, only the check of etcd is real.
        (Kind::ComponentStatus, _) if !it.id.name.starts_with("etcd") => false,
        (Kind::Job, "Suspended") => status == "True",
        _ if FINE.contains(&reason) => false,
        (Kind::Other(_), _) => {
            let message = message.map_or("", |it| it.value.as_str());
            polarity::reports_problem(name, status, reason, message, is_bad(&it.id.kind, name, status))
        }
        _ => is_bad(&it.id.kind, name, status),
    };
    // Without a message, the reason or the bare status of the most important conditions still counts.
    let needs_no_message =
        name == "Progressing" || matches!(it.id.kind, Kind::Other(_)) && matches!(name, "Ready" | "Available" | "Degraded");
    let (text, span) = match message.filter(|it| !it.value.is_empty()) {
        Some(message) => (message.value.as_str(), message.span),
        None if needs_no_message => (if reason.is_empty() { status } else { reason }, field.span),
        None => return None,
    };
    reports_problem.then(|| Statement {
        reason: Some(reason).filter(|it| !it.is_empty()),
        state: Some((name, status)),
        ..of_state(&it.id, text, span)
    })
}

/// The column or field that reports a problem, else one that may say what the object waits for.
fn of_columns(it: &Other) -> Option<Statement<'_>> {
    let cell = |names: &[&'static str]| names.iter().find_map(|name| Some((*name, it.fields.get(*name)?)));
    let is_problem = |value: &str| {
        let lower = value.to_ascii_lowercase();
        !lower.contains("no error") && PROBLEM_WORDS.iter().any(|word| lower.contains(word))
    };
    let custom = matches!(it.id.kind, Kind::Other(_));
    // In `kubectl get cs`, only the check of etcd is real.
    let checked = it.id.kind == Kind::ComponentStatus && it.id.name.starts_with("etcd");
    // The controller has not reported success yet.
    let undecided = |it: &Seen<String>| custom && it.value == "Unknown";
    let bad = cell(CHECKS).filter(|(_, it)| it.value.eq_ignore_ascii_case("false") || undecided(it)).or_else(|| {
        let mut all = STATES.iter().filter_map(|name| Some((*name, it.fields.get(*name)?)));
        all.find(|(_, it)| custom && is_problem(&it.value) || checked && it.value == "Unhealthy")
    });
    let why = REASONS.iter().filter_map(|name| it.fields.get(*name)).find(|it| it.value.contains(' '));
    let Some((name, state)) = bad else {
        return why.filter(|_| custom).map(|why| Statement { level: Level::Info, ..of_state(&it.id, &why.value, why.span) });
    };
    let why = why.or_else(|| it.fields.get("REASON")).or(cell(STATES).map(|(_, it)| it)).unwrap_or(state);
    Some(Statement {
        reason: it.fields.get("REASON").map(|it| it.value.as_str()),
        state: Some((name, &state.value)),
        ..of_state(&it.id, &why.value, state.span)
    })
}
