//! The user has pasted an alert that is firing. It is a note, because only the cluster's own output proves a fault.

use porthole_model::health::Health;

use crate::families::wiring::{describe, described};
use crate::prelude::*;
use crate::texts::rules_alert_firing as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "Alertmanager", depth: Depth::Outcome, tags: &[Tag::Alert], check, ..Rule::DEFAULT };

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut notes = Vec::new();
    for (subject, firing) in input.firing_alerts() {
        let alert = &firing.name.value;
        let title =
            if subject.kind == Kind::Cluster { say!(title, alert) } else { say!(title_object, alert, object = described(&subject)) };
        let why = firing.description.as_ref().map_or_else(|| say!(why), |text| say!(why_described, description = text.value));
        let mut proof = Proof::new(firing.name.span, Wording::Empty);
        for field in firing.object.iter().map(|(_, name)| name).chain(&firing.namespace).chain(&firing.description) {
            proof.add(field.span, Wording::Empty);
        }
        let mut note = Candidate::info(title).about(&subject).why(why).fix(say!(fix));
        let is_unseen = input.health(&subject) == Health::Unknown || subject.kind == Kind::Node;
        if is_unseen && !matches!(subject.kind, Kind::Cluster | Kind::Namespace | Kind::Service | Kind::Ingress) {
            note = note.run(describe(&subject, say!(shows)));
        }
        notes.push(note.proof(proof));
    }
    notes
}
