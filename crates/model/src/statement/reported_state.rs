//! What objects without a type of their own report about themselves, in conditions, columns and status fields.

use porthole_base::kind::Kind;
use porthole_catalogue::level::Level;

use crate::cluster::Other;
use crate::statement::{Statement, is_bad, of_state};
use crate::status::conditions::{self, is_known_fault};
use crate::status::{Sign, State};

/// Source: the HPA controller before 1.12, which waited between two changes.
const HARMLESS_REASONS: [&str; 3] = ["BackoffBoth", "BackoffDownscale", "BackoffUpscale"];
/// An object can list thousands of failing parts.
const MAX_SIGNS: usize = 8;

/// The messages in an object.
pub(super) fn statements(object: &Other) -> Vec<Statement<'_>> {
    match object.id.kind {
        // In `kubectl get cs`, only the check of etcd is real.
        Kind::ComponentStatus if !object.id.name.starts_with("etcd") => Vec::new(),
        Kind::ComponentStatus | Kind::Other(_) => of_status(object),
        _ => {
            let problems = conditions::current(object).into_iter().filter(|sign| is_built_in_problem(object, sign));
            problems.map(|sign| statement(object, &sign)).chain(of_annotation(object)).collect()
        }
    }
}

fn statement<'a>(object: &Other, sign: &Sign<'a>) -> Statement<'a> {
    let reason = Some(sign.reason).filter(|reason| !reason.is_empty());
    Statement { reason, state: Some((sign.field, sign.value)), ..of_state(&object.id, sign.text, sign.span) }
}

/// The most informative sign, and the others that add something to it.
fn of_status(object: &Other) -> Vec<Statement<'_>> {
    let mut status = object.status();
    status.signs.truncate(if matches!(status.state, State::Good | State::Idle) { 0 } else { MAX_SIGNS });
    let is_explained = status.signs.iter().any(|sign| is_known_fault(sign.text));
    let mut all: Vec<Statement<'_>> = Vec::new();
    for sign in &status.signs {
        let adds_words = sign.has_message() && !is_explained && all.iter().all(|known| !known.text.contains(sign.text));
        if all.is_empty() || adds_words || is_known_fault(sign.text) && all.iter().all(|known| known.text != sign.text) {
            // The catalogue may know what an object is waiting for.
            let level = if status.state == State::Bad { Level::Warning } else { Level::Info };
            all.push(Statement { level, ..statement(object, sign) });
        }
    }
    let remarks = status.remarks.iter().filter(|sign| status.state != State::Bad || is_known_fault(sign.text));
    all.extend(remarks.take(MAX_SIGNS).map(|sign| statement(object, sign)));
    all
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

fn is_built_in_problem(object: &Other, sign: &Sign<'_>) -> bool {
    let (status, reason) = (sign.value, sign.reason);
    match (&object.id.kind, sign.field) {
        // Rules judge the numbers of pods and the progress deadline, if the text shows them.
        (Kind::Deployment, "Progressing") => status == "False" && reason != "ProgressDeadlineExceeded",
        _ if sign.text == reason || sign.text == status || HARMLESS_REASONS.contains(&reason) => false,
        (Kind::Deployment, "Available") => status == "False" && object.replicas().is_none(),
        (Kind::HorizontalPodAutoscaler, "ScalingLimited") => reason == "TooManyReplicas" && object.at("spec.maxReplicas").is_none(),
        (Kind::Job, "Suspended") => status == "True",
        // False is the normal state of a condition such as `Unused`.
        (kind, name) => is_bad(kind, name, status) && conditions::is_problem(sign),
    }
}
