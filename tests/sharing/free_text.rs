//! Secrets without a name or a known format stay out of links, unless something shown depends on their line.

use porthole_base::i18n::Lang;
use porthole_export::compose::assistant::{ASSISTANT_SIZE, Source, assistant_text};
use porthole_share::outgoing::contents::Scope;
use porthole_share::review::review_text;

use super::link::read;
use crate::support::share;

/// Each case follows its `=== name`, and has one secret that begins with `Zq`.
const CASES: &str = include_str!("masks/free-text.txt");
const FAULT: &str = "$ kubectl get pods -n shop\nNAME    READY   STATUS             RESTARTS      AGE\napi-0   0/1     CrashLoopBackOff   9 (40s ago)   31m\n";

fn cases_that_leak(shared: impl Fn(&porthole_session::Session, &porthole_session::report::Report) -> String) -> Vec<&'static str> {
    let leaks = |text: &str| {
        let (session, report) = read(&vec![("paste.txt".to_owned(), [FAULT, text].concat().into_bytes())]);
        shared(&session, &report).contains("Zq")
    };
    CASES.split("=== ").filter_map(|it| it.split_once('\n')).filter(|(_, text)| leaks(text)).map(|(name, _)| name).collect()
}

fn in_link(scope: Scope) -> Vec<&'static str> {
    cases_that_leak(|session, report| review_text(share::link(session, report, scope).payload()))
}

#[test]
fn a_link_leaves_out_free_text() {
    assert_eq!(in_link(Scope::Needed), [""; 0]);
}

#[test]
fn everything_masked_keeps_it() {
    assert!(in_link(Scope::Everything).len() > 35);
}

#[test]
fn the_text_for_an_assistant_quotes_only_the_proof() {
    let leaking = cases_that_leak(|session, report| {
        let outgoing = share::file(session, report);
        let quote = |span| outgoing.line_text(span).into();
        assistant_text(outgoing.report(), Lang::En, &Source { quote: &quote, lines: None }, &[], ASSISTANT_SIZE)
    });
    assert!(leaking.is_empty(), "{leaking:?}");
}
