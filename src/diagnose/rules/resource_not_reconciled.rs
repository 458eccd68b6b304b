//! A custom resource is still pending, or still has no status, long after it was created.

use crate::base::span::Span;
use crate::base::time::age;
use crate::diagnose::families::wiring::{describe, described};
use crate::diagnose::prelude::*;
use crate::diagnose::texts::rules_resource_not_reconciled as texts;

pub(super) const RULE: Rule = Rule { summary: texts::summary(), needs: "kubectl get KIND", depth: Depth::State, check, ..Rule::DEFAULT };

/// A controller writes a first status within seconds, and most work is done within minutes.
const GRACE_SECS: i64 = 600;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let custom = input.others.values().filter(|it| matches!(it.id.kind, Kind::Other(_)) && !it.id.kind.name().contains(' '));
    let late: Vec<_> = custom.filter_map(|it| Some((it, sign(it)?, input.age_of(it).filter(|secs| *secs >= GRACE_SECS)?))).collect();
    late.chunk_by(|a, b| a.0.id.kind == b.0.id.kind && a.0.id.namespace == b.0.id.namespace && a.1.0 == b.1.0)
        .filter_map(|group| finding(input, group))
        .collect()
}

/// Whether the object is pending, as opposed to without a status, and the line that shows it.
fn sign(it: &Other) -> Option<(bool, Span)> {
    // The label `Status` of a described custom resource holds its whole status.
    let phase = it.all_at("status.phase").find(|phase| it.label("status.phase") != Some(phase));
    let state = it.column("status.state").or(it.column("status.phase")).or(it.at("status.state")).or(phase);
    if let Some(state) = state.filter(|state| !state.value.is_empty()) {
        return state.value.eq_ignore_ascii_case("pending").then_some((true, state.span));
    }
    // Flux does not reconcile a HelmRepository of type OCI. Source: fluxcd.io, "Helm Repositories", Helm OCI repository.
    let is_static = it.text_at("spec.url").starts_with("oci://");
    let ready = it.at("summary.ready").filter(|cell| cell.value.is_empty() && !is_static)?;
    Some((false, it.at("summary.age").map_or(ready.span, |cell| cell.span)))
}

fn finding(cluster: &Cluster, group: &[(&Other, (bool, Span), i64)]) -> Option<Candidate> {
    let (&(first, (is_pending, line), secs), rest) = group.split_first()?;
    let (object, since) = (described(&first.id), age(secs));
    let (title, why) = if is_pending {
        (say!(still_pending_after, object, since), say!(why_controller_seen))
    } else {
        (say!(no_status_after, object, since), say!(why_ready_empty))
    };
    // A bundle has objects that wait on purpose, and nobody chose them.
    let severity = if cluster.provenance.is_collected(line) { Severity::Info } else { Severity::Warning };
    Some(
        Candidate::with_severity(severity, title)
            .likely()
            .about(&first.id)
            .also(rest.iter().map(|(it, ..)| it.id.clone()).collect())
            .why(why)
            .fix(say!(fix))
            .run(describe(&first.id, Wording::Empty))
            .proof(Proof::new(line, Wording::Empty)),
    )
}
