//! Keeps "certain" for a cause that the text proves. This runs after the ranking, so it changes no severity and no order.

use porthole_catalogue::chain::Fit;

use crate::advise::causes::alternatives;
use crate::prelude::*;
use crate::wording::short_why::offers_guess;

pub(super) fn limit(input: &Input<'_>, root: &mut Candidate) {
    if root.confidence == Confidence::Certain && root.is_alarm() {
        root.has_open_causes = is_loose_match(root) || !is_only_cause(input, root);
    }
}

fn is_loose_match(root: &Candidate) -> bool {
    root.chain().is_some_and(|chain| chain.fit != Fit::Exact || chain.is_vague() || chain.is_for_other_speaker)
}

fn is_only_cause(input: &Input<'_>, root: &Candidate) -> bool {
    if root.is_settled || !root.evidence.edits().is_empty() {
        return true;
    }
    if !root.is_specific_cause() || root.has_open_causes || root.has_guess_in_title() || offers_guess(root) {
        return false;
    }
    let ruled_out = root.rule.map_or_default(|rule| (rule.story)(input, root).ruled_out);
    alternatives(input, root, &ruled_out).is_empty()
}
