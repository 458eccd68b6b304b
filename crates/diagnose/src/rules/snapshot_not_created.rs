//! A snapshot waits for a CSI driver that does not create it.

use porthole_base::span::Span;
use porthole_model::event::Event;

use crate::prelude::*;
use crate::texts::rules_snapshot_not_created as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe volumesnapshot …",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Storage],
    check,
    ..Rule::DEFAULT
};

/// Most storage takes seconds, some copies the whole disk.
const GRACE_SECS: i64 = 600;

/// Source: external-snapshotter, `snapshot_controller.go`: `Waiting for a snapshot NAMESPACE/NAME to be created by the CSI driver.`
fn check(input: &Input<'_>) -> Vec<Candidate> {
    input
        .events()
        .filter_map(|event| {
            let name = event.message.strip_prefix("Waiting for a snapshot ")?.split_once(" to be created")?.0;
            let (namespace, bare) = name.split_once('/')?;
            let id = ObjectRef::namespaced(Kind::Other("VolumeSnapshot".into()), namespace, bare);
            let waited = event.first_age_secs.or(event.age_secs).is_some_and(|it| it >= GRACE_SECS);
            let is_explanation = |it: &&Event| {
                matches!(
                    it.reason.as_str(),
                    "SnapshotCreated" | "SnapshotReady" | "SnapshotCreationFailed" | "SnapshotContentCreationFailed"
                ) && (it.object.as_ref() == Some(&id) || it.message.contains(name))
            };
            let shown = input.others.get(&id);
            let ready = shown.is_some_and(|it| it.text_at("status.readyToUse") == "true");
            if !waited || ready || input.events().any(|it| is_explanation(&it)) {
                return None;
            }
            Some(finding(&id, event.span))
        })
        .collect()
}

fn finding(id: &ObjectRef, event: Span) -> Candidate {
    let (name, of) = (id.name.as_str(), namespace_flag(id));
    Candidate::warning(say!(title, name))
        .likely()
        .about(id)
        .why(say!(why))
        .fix(say!(fix))
        .run(command!("kubectl get pods -A").suggest(say!(shows_driver_controller)))
        .run(command!("kubectl describe volumesnapshotcontents").suggest(say!(shows_errors_reported)))
        .run(command!("kubectl describe volumesnapshot{of} {name}", of, name).suggest(say!(shows_latest_event)))
        .proof(Proof::new(event, say!(note)))
}
