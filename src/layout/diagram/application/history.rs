//! The last events of the drawn pod, or the errors in its log if the incident quotes those.

use std::collections::BTreeSet;

use crate::base::i18n::Phrase;
use crate::base::strings::shorten;
use crate::explain::incident::start::sources;
use crate::explain::words::ago;
use crate::layout::card::Card;
use crate::layout::diagram::application::panel::Panel;
use crate::layout::diagram::application::subject::Subject;
use crate::layout::diagram::chips::words;
use crate::layout::scene::{Health, Setting, Symbol};
use crate::model::statement::{Carrier, Statement};
use crate::phrase;

const MAX_LINES: usize = 7;
const MAX_LINE_BYTES: usize = 260;

pub(super) fn panel(subject: &Subject<'_>) -> Option<Panel> {
    let is_logged = subject.message.as_ref().is_some_and(|message| message.carrier == Carrier::Log);
    let log = || of_carrier(subject, Carrier::Log, phrase!("From the log", "日志摘录"));
    let events = || of_carrier(subject, Carrier::Event, phrase!("Latest events", "最近的事件"));
    if is_logged { log().or_else(events) } else { events().or_else(log) }
}

fn of_carrier(subject: &Subject<'_>, carrier: Carrier, title: Phrase) -> Option<Panel> {
    let (_, mut statements) = sources(&subject.report.cluster, subject.id);
    statements.retain(|statement| statement.carrier == carrier && !statement.text.is_empty());
    let mut seen = BTreeSet::new();
    statements.retain(|statement| seen.insert(statement.text));
    // The container has this line already.
    if statements.iter().all(|statement| statement.text == subject.said()) {
        return None;
    }
    let shown = statements
        .iter()
        .enumerate()
        .filter(|(at, statement)| *at < MAX_LINES || subject.message.as_ref().is_some_and(|message| message.text == statement.text));
    let settings = shown.rev().map(|(_, statement)| line(statement).failing_if(statement.text == subject.said())).collect();
    let card = Card { health: Health::Unknown, ..Card::new(subject.part("history"), vec![words(title)]) };
    Some(Panel { settings, ..Panel::new(card, Symbol::Config) })
}

fn line(statement: &Statement<'_>) -> Setting {
    // The age of a log line is only a lower bound, so 0 says nothing.
    let age_secs = statement.age_secs.filter(|secs| *secs > 0 || statement.carrier == Carrier::Event);
    let label = age_secs.map_or_else(|| Phrase::untranslated("–"), ago);
    let words = shorten(statement.text, MAX_LINE_BYTES);
    Setting::new(label, if statement.count > 1 { format!("{words} ×{}", statement.count) } else { words })
}
