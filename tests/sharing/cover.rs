//! A link carries the sender's note, incident and log, masked like the rest.

use porthole_base::i18n::Lang;
use porthole_base::span::Span;
use porthole_read::ingest::link_format::Payload;
use porthole_read::ingest::link_format::letters;
use porthole_redact::aliases::HideOptions;
use porthole_redact::masks::Masks;
use porthole_share::cover::{Cover, CoverDraft};
use porthole_share::headline::with_headline;
use porthole_share::names::aliases;
use porthole_share::notes::Notes;
use porthole_share::outgoing::Outgoing;
use porthole_share::outgoing::contents::Contents;
use porthole_share::review::review_text;

use super::link::read;
use crate::support::share::opened;

/// With one mask, and with pseudonyms for namespaces.
fn shared(draft: &CoverDraft, includes_log: bool) -> Payload {
    let (session, _) = read(&vec![("paste".to_owned(), include_bytes!("cover.txt").to_vec())]);
    let mut masks = Masks::default();
    masks.add("leakcorp");
    let (mut session, _) = session.masked_copy(&masks);
    let (report, hide) = (session.analyze(), HideOptions { namespaces: true, ..HideOptions::default() });
    let contents = Contents { around: draft.log.into_iter().filter(|_| includes_log).collect(), ..Contents::default() };
    let mut aliases = aliases(&[&report], &[], hide);
    draft.on(&Outgoing::new(&session, &report, &contents).with_aliases(&mut aliases), &session, &report, &masks, &mut aliases)
}

fn at_error() -> CoverDraft {
    CoverDraft { incident: 1, log: Some(Span { line: 11, ..Span::default() }), ..CoverDraft::default() }
}

#[test]
fn no_planted_secret_is_in_the_cover_or_the_headline() {
    let note = "leakcorp in wharf uses postgres://tally:Tr0ub4dor-x9@db/quay".to_owned();
    let shared = shared(&CoverDraft { note, ..at_error() }, true);
    let link = with_headline(&format!("#d={}&l=en", shared.link()), Lang::En);
    let headline = String::from_utf8(letters::read(link.split_once("&h=").unwrap().1)).unwrap();
    let (cover, diagnosis) = (Cover::read(&shared.notes), opened(&shared).1.diagnosis);
    assert!(cover.note.starts_with("masked1 in ns-2 uses"), "{cover:?}");
    assert_eq!(cover.incident_in(&diagnosis), Some(1));
    assert_eq!(headline, diagnosis.incidents[1].headline.en.replace('`', ""));
    let leaving = review_text(&shared) + &headline;
    for secret in ["leakcorp", "wharf", "harbour", "Tr0ub4dor"] {
        assert!(!leaving.contains(secret), "{secret} in {leaving}");
    }
}

#[test]
fn other_log_lines_leave_only_if_the_sender_includes_them() {
    for (includes_log, wanted) in [(false, &[2, 4][..]), (true, &[1, 2, 3, 4])] {
        let log = Cover::read(&shared(&at_error(), includes_log).notes).log;
        assert_eq!(log.lines.iter().map(|(number, _)| *number).collect::<Vec<_>>(), wanted);
        assert_eq!((log.name.as_str(), log.open_line, log.last_line), ("tally-0", 4, 4));
    }
}

#[test]
fn a_note_cannot_add_another_line_to_the_notes() {
    let notes = shared(&CoverDraft { note: "see\ncluster\t3".to_owned(), ..CoverDraft::default() }, false).notes;
    assert_eq!((Notes::read(&notes, "").cluster, Cover::read(&notes).note.as_str()), (0, "see cluster 3"));
}

#[test]
fn a_headline_never_makes_a_link_too_long_for_a_chat() {
    let fragment = format!("#d={}&l=en", shared(&CoverDraft::default(), false).link());
    for (length, has_headline) in [(3_700, true), (4_000, false)] {
        assert_eq!(with_headline(&format!("{fragment:x>length$}"), Lang::En).contains("&h="), has_headline);
    }
}
