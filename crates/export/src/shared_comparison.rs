//! Shares both sides of a comparison, so that its recipient gets the same changes.

use porthole_base::i18n::Lang;
use porthole_base::span::Span;
use porthole_base::text;
use porthole_explain::compare::compare;
use porthole_read::ingest::link_format::Payload;
use porthole_session::Session;
use porthole_session::report::Report;
use porthole_share::outgoing::Outgoing;
use porthole_share::outgoing::contents::Contents;

use crate::compared::compose_comparison;
use crate::document::Block;
use crate::markdown::markdown;

/// The lines of the notes that hold the second side, as a link's payload, and the user's choice of the order. Earlier releases skip them.
const SECOND_SIDE: &str = "\ncompared\t";
const TURNED: &str = "\nturned";

/// Each side keeps what the comparison with the other needs. `is_turned` says that the user has reversed their order.
pub fn shared_sides([first, second]: [(&Session, &Report); 2], contents: &Contents, is_turned: bool) -> [Outgoing; 2] {
    let story = |one: &Report, other: &Report| {
        let blocks = compose_comparison(&compare(one, other, is_turned), ("", ""), Lang::En, &|_| (String::new(), 0, String::new()).into());
        vec![markdown(&blocks, Lang::En)]
    };
    let one = Outgoing::keeping(first.0, first.1, contents, &|report| story(report, second.1));
    let other = Outgoing::keeping(second.0, second.1, contents, &|report| story(one.report(), report));
    [one, other]
}

/// All changes between two shared sides.
pub fn changes([first, second]: &[Outgoing; 2], is_turned: bool, lang: Lang) -> Vec<Block> {
    let second = second.after(first);
    let comparison = compare(first.report(), second.report(), is_turned);
    let quote = |span: Span| if (span.source.0 as usize) < first.report().sources.len() { first } else { &second }.line_text(span).into();
    compose_comparison(&comparison, (text!("before", "之前").get(lang), text!("after", "之后").get(lang)), lang, &quote)
}

pub fn with_second_side(mut first: Payload, second: &Payload, is_turned: bool) -> Payload {
    first.notes.extend([SECOND_SIDE, &second.link(), if is_turned { TURNED } else { "" }]);
    first
}

/// The second side as a link's payload, and whether the order is reversed.
pub fn second_side(payload: &Payload) -> Option<(&str, bool)> {
    let link = payload.notes.split_once(SECOND_SIDE)?.1.lines().next()?;
    Some((link, payload.notes.contains(TURNED)))
}
