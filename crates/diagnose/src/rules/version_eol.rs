//! The release no longer gets fixes.

use crate::facts::releases::{AS_OF, day, end_of_life};
use crate::prelude::*;
use crate::texts::rules_version_eol as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl get nodes; kubectl version", depth: Depth::Cause, check, ..Rule::DEFAULT };

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let Some(version) = &input.version else { return Vec::new() };
    let day = day(input.now.as_ref().map(|it| it.value));
    let Some(end) = end_of_life(&version.value).filter(|end| *end < day.as_str()) else { return Vec::new() };
    let mut evidence = Proof::new(version.span, Wording::Empty);
    for node in input.nodes.values().filter_map(|node| node.version.as_ref()) {
        evidence = evidence.and(node.span, say!(note_kubelet_version));
    }
    vec![
        Candidate::info(say!(title, version = version.value, end))
            .why(say!(why, as_of = AS_OF))
            // Source: kubernetes.io, "Version Skew Policy".
            .fix(say!(fix))
            .run(command!("kubectl version").suggest(say!(shows)))
            .proof(evidence),
    ]
}
