//! Events as part of an object's history, without duplicates.

use porthole_base::kind::Kind;

use crate::event::Event;
use crate::moment::{Gathered, Grade, Moment, MomentKind};
use crate::object_ref::ObjectRef;

/// Two outputs taken shortly after each other show the same event with ages that differ by up to this many seconds.
const MAX_SKEW_SECS: i64 = 90;
/// How many neighbours are checked for duplicates.
const MAX_LOOKBACK: usize = 8;

/// Event reasons that mean something was killed, failed or stopped responding. Source: the kubelet's and the controllers' own.
const FAILURES: &str = " NodeNotReady OOMKilling SystemOOM Evicted Evicting Killing Preempted TaintManagerEviction BackoffLimitExceeded DeadlineExceeded Rebooted ";

/// Events of all objects except pods, which have their own.
pub(super) fn of_others(gathered: &mut Gathered<'_>) {
    let cluster = gathered.cluster;
    for event in &cluster.events {
        let Some(id) = &event.object else { continue };
        if gathered.wants(id) && !(id.kind == Kind::Pod && cluster.pods.contains_key(id)) {
            of_event(gathered, id, event);
        }
    }
}

/// An event, if the text dates it.
pub(super) fn of_event(gathered: &mut Gathered<'_>, id: &ObjectRef, event: &Event) {
    let Some(to) = event.last.or_else(|| event.age_secs.map(|secs| gathered.ago(secs))) else { return };
    let from = event.first_age_secs.map_or(to, |secs| gathered.ago(secs)).min(to);
    let moment = Moment {
        from,
        count: event.count.unwrap_or(1),
        message: event.message.clone(),
        ..Moment::at(to, MomentKind::Event(event.reason.clone()), grade(event), event.span)
    };
    gathered.add(id, moment);
}

fn grade(event: &Event) -> Grade {
    let reason = event.reason.as_str();
    let listed = FAILURES.split(' ').any(|it| it == reason);
    match event.kind.as_str() {
        _ if listed && !reason.is_empty() => Grade::Failure,
        "Warning" if reason.starts_with("Failed") && !matches!(reason, "FailedScheduling" | "FailedGetResourceMetric") => Grade::Failure,
        "Warning" => Grade::Warning,
        _ => Grade::Normal,
    }
}

/// Adds an entry unless it is a duplicate: a list and a description may show the same event.
pub(super) fn add_moment(moments: &mut Vec<Moment>, moment: Moment) {
    let near = |it: &Moment| {
        (it.to.0 - moment.to.0).abs() <= MAX_SKEW_SECS
            && (it.from.0 - moment.from.0).abs() <= MAX_SKEW_SECS.max(moment.to.0 - moment.from.0)
    };
    let same = |it: &Moment| it.what == moment.what && it.message == moment.message && near(it);
    match moments.iter_mut().rev().take(MAX_LOOKBACK).find(|it| same(it)) {
        Some(have) => {
            have.count = have.count.max(moment.count);
            have.to = have.to.max(moment.to);
        }
        None => moments.push(moment),
    }
}
