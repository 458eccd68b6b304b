//! A custom resource has been progressing, short of replicas or without a status for too long.

use porthole_base::span::Span;
use porthole_base::time::age;
use porthole_model::status::State;
use porthole_model::status::words::is_initial;

use crate::families::termination::shorten_message;
use crate::families::wiring::{describe, described};
use crate::prelude::*;
use crate::texts::rules_resource_not_reconciled as texts;

pub(super) const RULE: Rule = Rule { summary: texts::summary(), needs: "kubectl get KIND", depth: Depth::State, check, ..Rule::DEFAULT };

/// A controller writes a first status within seconds, and most work is done within minutes.
const GRACE_SECS: i64 = 600;

/// An upgrade or a restore takes longer than a first start.
const MAX_PROGRESS_SECS: i64 = 3_600;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Delay<'a> {
    NoStatus,
    /// Some tables have no AGE column.
    NoStatusOrAge,
    /// With the state or its message.
    Progress(&'a str),
    Replicas {
        ready: u64,
        wanted: u64,
    },
}

struct Late<'a> {
    id: &'a ObjectRef,
    delay: Delay<'a>,
    secs: i64,
    line: Span,
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let custom = input.others.values().filter(|it| it.id.kind.is_custom() && !it.id.kind.name().contains(' '));
    let late: Vec<Late<'_>> = custom.filter_map(|object| late(input, object)).collect();
    late.chunk_by(|a, b| a.id.kind == b.id.kind && a.id.namespace == b.id.namespace && a.delay == b.delay)
        .filter_map(|group| finding(input, group))
        .collect()
}

fn late<'a>(cluster: &Cluster, object: &'a Other) -> Option<Late<'a>> {
    let (id, status) = (&object.id, object.status());
    let age = cluster.age_of(object).filter(|secs| *secs >= GRACE_SECS);
    for sign in status.signs.iter().filter(|_| status.state == State::Progressing) {
        // A table does not show since when an object has been undecided.
        let is_first_state = is_initial(sign.value) || sign.value == "Unknown" && sign.since.is_none();
        let lasted = sign.since.and_then(|time| cluster.since(object, time)).filter(|secs| *secs >= MAX_PROGRESS_SECS);
        if let Some(secs) = lasted.or(age.filter(|_| is_first_state)) {
            return Some(Late { id, delay: Delay::Progress(sign.text), secs, line: sign.span });
        }
    }
    if let Some(count) = status.shortage.filter(|_| cluster.has_had_time(object, GRACE_SECS)) {
        return Some(Late { id, delay: Delay::Replicas { ready: count.ready, wanted: count.wanted }, secs: 0, line: count.span });
    }
    // Flux does not reconcile a HelmRepository of type OCI. Source: fluxcd.io, "Helm Repositories", Helm OCI repository.
    let is_static = object.text_at("spec.url").starts_with("oci://");
    let ready = object
        .at("summary.ready")
        .filter(|cell| cell.value.is_empty() && !is_static && status.state == State::Unknown && status.signs.is_empty())?;
    match cluster.age_of(object) {
        Some(_) => Some(Late { id, delay: Delay::NoStatus, secs: age?, line: ready.span }),
        None => Some(Late { id, delay: Delay::NoStatusOrAge, secs: 0, line: ready.span }),
    }
}

fn finding(cluster: &Cluster, group: &[Late<'_>]) -> Option<Candidate> {
    let (first, rest) = group.split_first()?;
    let (object, since, line) = (described(first.id), age(first.secs), first.line);
    let (title, why) = match first.delay {
        Delay::NoStatus => (say!(no_status_after, object, since), say!(why_ready_empty)),
        Delay::NoStatusOrAge => (say!(not_reported_ready, object), say!(why_ready_empty_or_new)),
        Delay::Progress(state) if state.eq_ignore_ascii_case("pending") => {
            (say!(still_pending_after, object, since), say!(why_controller_seen))
        }
        Delay::Progress(state) => (say!(unfinished_after, object, since, state = shorten_message(state)), say!(why_controller_seen)),
        Delay::Replicas { ready, wanted } => (say!(few_replicas, object, ready, wanted), say!(why_few_replicas)),
    };
    // A bundle has objects that wait on purpose, and nobody chose them.
    let severity = if cluster.provenance.is_collected(line) { Severity::Info } else { Severity::Warning };
    Some(
        Candidate::with_severity(severity, title)
            .likely()
            .about(first.id)
            .also(rest.iter().map(|late| late.id.clone()).collect())
            .why(why)
            .fix(say!(fix))
            .run(describe(first.id, Wording::Empty))
            .proof(Proof::new(line, Wording::Empty)),
    )
}
