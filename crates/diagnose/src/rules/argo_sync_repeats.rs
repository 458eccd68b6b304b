//! Argo CD keeps syncing the same commit, because something else reverts the objects.

use std::collections::BTreeMap;

use porthole_catalogue::argo::{SyncEvent, sync_event};
use porthole_model::event::Event;

use crate::prelude::*;
use crate::texts::rules_argo_sync_repeats as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe application",
    depth: Depth::Cause,
    is_symptom: true,
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut by_object: BTreeMap<Option<&ObjectRef>, Vec<(&Event, SyncEvent<'_>)>> = BTreeMap::new();
    for event in input.events() {
        if let Some(sync) = sync_event(&event.message) {
            by_object.entry(event.object.as_ref()).or_default().push((event, sync));
        }
    }
    by_object.into_iter().filter_map(|(object, events)| repeated_sync(object, &events)).collect()
}

fn repeated_sync(object: Option<&ObjectRef>, events: &[(&Event, SyncEvent<'_>)]) -> Option<Candidate> {
    // Two manual syncs would leave the application in sync.
    let (undone, _) = events.iter().find(|(_, sync)| *sync == SyncEvent::Drifted)?;
    let mut first_syncs: BTreeMap<&str, &Event> = BTreeMap::new();
    events.iter().find_map(|(event, sync)| {
        let SyncEvent::Synced(revision) = sync else { return None };
        let first = *first_syncs.entry(revision).or_insert(event);
        let subject = object.cloned().unwrap_or_else(ObjectRef::cluster);
        (first.span != event.span).then(|| finding(&subject, revision, [first, event, undone]))
    })
}

fn finding(subject: &ObjectRef, revision: &str, [first, again, undone]: [&Event; 3]) -> Candidate {
    let commit = revision.get(..7).unwrap_or(revision);
    Candidate::warning(say!(title, commit))
        .about(subject)
        .why(say!(why))
        .fix(say!(fix))
        .run(command!("kubectl get applications.argoproj.io -A").suggest(say!(shows)))
        .proof(Proof::new(first.span, say!(note_synced)).and(undone.span, say!(note_out_sync)).and(again.span, say!(note_same_commit)))
}
