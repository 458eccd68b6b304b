//! A link keeps the class, module, migration or route that a fault is about, and no private value in the same place.

use porthole_read::ingest::link_format::Payload;
use porthole_redact::aliases::HideOptions;
use porthole_redact::masks::Masks;
use porthole_share::cover::CoverDraft;
use porthole_share::names::aliases;
use porthole_share::outgoing::Outgoing;
use porthole_share::outgoing::contents::Scope;
use porthole_share::review::review_text;

use super::link::read;
use crate::support::share::{self, HIDE_ALL};

/// Lines of logs. A link must keep what is between `‹` and `›`, and lose what is between `«` and `»`.
const LINES: &str = include_str!("masks/needed-values.txt");
const MISSING_CLASS: &str = "java.lang.NoClassDefFoundError: com/example/S3AsyncClient";

/// The log of a crashing pod, or of a ready one whose requests fail.
fn paste(line: &str) -> String {
    let is_request = line.contains("HTTP/1.1") || line.contains("\"status\"");
    let (state, count) = if is_request { ("1/1     Running            0  ", 12) } else { ("0/1     CrashLoopBackOff   6  ", 1) };
    format!(
        "$ kubectl get pods -n tide-works\nNAME     READY   STATUS             RESTARTS   AGE\ntill-0   {state}        12m\n$ kubectl logs -n tide-works till-0\n{}",
        format!("{line}\n").repeat(count)
    )
}

fn link(text: &str, scope: Scope, mask: &str, hide: HideOptions, note: &str) -> Shared {
    let (mut session, mut report) = read(&vec![("paste".to_owned(), text.as_bytes().to_vec())]);
    let mut masks = Masks::default();
    masks.add(mask);
    if !masks.is_empty() {
        session = session.masked_copy(&masks).0;
        report = session.analyze();
    }
    let mut aliases = aliases(&[&report], &[], hide);
    let outgoing = share::link(&session, &report, scope).with_aliases(&mut aliases);
    let payload = CoverDraft { note: note.to_owned(), ..CoverDraft::default() }.on(&outgoing, &session, &report, &masks, &mut aliases);
    Shared { outgoing, payload }
}

struct Shared {
    outgoing: Outgoing,
    payload: Payload,
}

fn plain_link(text: &str, scope: Scope) -> Shared {
    link(text, scope, "", HideOptions::default(), "")
}

fn between(line: &str, open: char, close: char) -> impl Iterator<Item = &str> {
    line.split(open).skip(1).map(move |rest| rest.split(close).next().unwrap())
}

fn unmarked(line: &str) -> String {
    line.replace(['‹', '›', '«', '»'], "")
}

/// What is wrong with a shared text, by the marks in a line.
fn mistakes(line: &str, shared: &str) -> Vec<String> {
    let lost = between(line, '‹', '›').filter(|value| !shared.contains(value)).map(|value| format!("{value} is lost"));
    let leaked = between(line, '«', '»').filter(|value| shared.contains(value)).map(|value| format!("{value} is shared"));
    lost.chain(leaked).collect()
}

#[test]
fn a_link_keeps_needed_values_and_no_private_ones() {
    let mut all = Vec::new();
    for line in LINES.lines() {
        let shared = plain_link(&paste(&unmarked(line)), Scope::Needed);
        assert!(!shared.outgoing.differs, "{line}");
        all.extend(mistakes(line, &review_text(&shared.payload)));
    }
    assert!(all.is_empty(), "{all:#?}");
}

#[test]
fn a_note_that_quotes_a_line_is_reduced_like_it() {
    let mut all = Vec::new();
    for line in LINES.lines() {
        let shared = link(&paste("ERROR out of stock"), Scope::Needed, "", HideOptions::default(), &unmarked(line));
        all.extend(mistakes(line, &shared.payload.notes));
    }
    assert!(all.is_empty(), "{all:#?}");
}

#[test]
fn a_note_loses_the_secrets_of_its_input_and_keeps_its_names() {
    let text = paste(&format!("DB_PASSWORD=swordfish\n{MISSING_CLASS}"));
    let note = "till-0 lacks S3AsyncClient; I tried swordfish, call 415-555-0132 about GET /users/okoro";
    let expected = "till-0 lacks S3AsyncClient; I tried <redacted>, call <redacted> about GET /users/<redacted>";
    for (scope, mask) in [(Scope::Needed, ""), (Scope::Needed, "example"), (Scope::Everything, "example")] {
        let notes = link(&text, scope, mask, HideOptions::default(), note).payload.notes;
        assert!(notes.contains(expected), "{notes}");
    }
}

#[test]
fn a_known_secret_stays_masked_in_the_place_of_a_name() {
    let text = paste("DB_PASSWORD=Walnut7Ferry\nModuleNotFoundError: No module named 'Walnut7Ferry'");
    let shared = review_text(&plain_link(&text, Scope::Needed).payload);
    assert!(shared.contains("No module named '<redacted>'") && !shared.contains("Walnut"), "{shared}");
}

#[test]
fn masks_and_pseudonyms_apply_to_kept_values() {
    for (line, mask, expected) in [
        ("java.lang.NoClassDefFoundError: com/example/AcmeS3Client", "Acme", "com/example/masked1S3Client"),
        ("java.lang.NoClassDefFoundError: com/example/TideWorksS3Client", "", "com/example/ns1S3Client"),
        ("ERROR Migration 20260914103000_AddTideWorksKeys failed", "", "20260914103000_Addns1Keys"),
        ("Error: Cannot find module 'tide-works-s3Client'", "", "'ns-1-s3Client'"),
        (r#"10.42.0.9 - - [14/Sep/2026:10:39:10 +0000] "GET /api/v1/acme HTTP/1.1" 500 87"#, "acme", "GET /api/v1/masked1 "),
    ] {
        let shared = review_text(&link(&paste(line), Scope::Needed, mask, HIDE_ALL, "").payload);
        assert!(shared.contains(expected), "{shared}");
    }
}

#[test]
fn the_sender_is_told_of_a_headline_that_loses_a_value() {
    let losing = paste("Error: Cannot find module './cards/4111111111111111'");
    for scope in [Scope::Needed, Scope::Incident(0)] {
        let shared = plain_link(&losing, scope);
        assert_eq!(shared.outgoing.reduced_headline.as_ref(), Some(&share::opened(&shared.payload).1.diagnosis.incidents[0].headline));
        assert!(shared.outgoing.reduced_headline.unwrap().en.ends_with("./cards/<redacted>"));
        assert_eq!(plain_link(&paste(MISSING_CLASS), scope).outgoing.reduced_headline, None);
    }
    assert_eq!(plain_link(&losing, Scope::Everything).outgoing.reduced_headline, None);
}
