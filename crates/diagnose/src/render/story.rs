//! What an incident says beyond its root, in words.

use porthole_base::i18n::Phrase;

use crate::advise::causes::alternatives;
use crate::candidate::Candidate;
use crate::command::Suggestion;
use crate::read::Input;
use crate::wording::Wording;

#[derive(Default)]
pub(super) struct RenderedStory {
    /// The impact, worst first.
    pub hit: Vec<Phrase>,
    /// What still works, and why.
    pub still_works: Vec<Phrase>,
    /// What one more failure would do.
    pub at_risk: Vec<Phrase>,
    /// Other causes that fit.
    pub alternatives: Vec<Phrase>,
    /// Commands that confirm the cause; the root's own if empty.
    pub settle: Vec<Suggestion>,
}

pub(super) fn story(input: &Input<'_>, root: &Candidate) -> RenderedStory {
    let story = root.rule.map_or_default(|rule| (rule.story)(input, root));
    let lists = [story.hit, story.still_works, story.at_risk, alternatives(input, root, &story.ruled_out)];
    let [hit, still_works, at_risk, alternatives] = lists.map(|list| list.iter().map(Wording::phrase).collect());
    RenderedStory { hit, still_works, at_risk, alternatives, settle: story.settle }
}
