//! A Pending pod is no fault while an autoscaler is adding a node for it.

use porthole_model::event::Event;

use crate::prelude::*;
use crate::read::standing::RECENT_SECS;
use crate::texts::merge_scale_up as texts;

pub(super) fn await_nodes(input: &Input<'_>, candidates: &mut [Candidate]) {
    let of_unnamed_pod = scale_up(&input.cluster.events.iter().filter(|event| event.object.is_none()).collect::<Vec<_>>());
    for candidate in candidates {
        await_node(input, candidate, of_unnamed_pod);
    }
}

fn await_node(input: &Input<'_>, candidate: &mut Candidate, of_unnamed_pod: Option<&Event>) {
    let Some(message) = candidate.lead(input).filter(|message| message.statement.reason == Some("FailedScheduling")) else { return };
    let event = match &message.statement.object {
        Some(pod) => scale_up(&input.cluster.events_about(pod).collect::<Vec<_>>()),
        None => of_unnamed_pod,
    };
    let is_served = |id: &ObjectRef| id.kind != Kind::Pod || scale_up(&input.cluster.events_about(id).collect::<Vec<_>>()).is_some();
    let Some(event) = event.filter(|_| candidate.also.iter().all(is_served)) else { return };
    (candidate.severity, candidate.reading, candidate.fix_commands) = (Severity::Info, None, None);
    let pod = if candidate.subject.kind == Kind::Pod { &candidate.subject.name } else { porthole_model::object_ref::POD };
    (candidate.title, candidate.why, candidate.fix) = (say!(title, pod), say!(why), say!(fix));
    candidate.next = vec![command!("kubectl get nodes").suggest(say!(shows_new_node))];
    candidate.evidence.add(event.span, Wording::Empty);
}

/// The event of Karpenter or the cluster autoscaler, if the wait is still short and no attempt has failed.
fn scale_up<'a>(events: &[&'a Event]) -> Option<&'a Event> {
    let is_hopeful = |event: &&Event| {
        event.first_age_secs.or(event.age_secs).is_some_and(|age| age < RECENT_SECS)
            && !matches!(event.reason.as_str(), "FailedScaleUp" | "NotTriggerScaleUp")
    };
    events
        .iter()
        .copied()
        .find(|event| matches!(event.reason.as_str(), "Nominated" | "TriggeredScaleUp"))
        .filter(|_| events.iter().all(is_hopeful))
}
