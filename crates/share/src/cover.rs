//! What a sender adds to a payload: a note, the open incident and log, and what is new in a reply. It never changes the diagnosis.
//!
//! A cover is a few more lines of the payload's notes, which earlier releases skip.

use std::collections::BTreeMap;

use porthole_base::i18n::Phrase;
use porthole_base::span::Span;
use porthole_base::strings::truncate;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::incident::Incident;
use porthole_model::object_ref::ObjectRef;
use porthole_read::ingest::link_format::Payload;
use porthole_redact::aliases::Aliases;
use porthole_redact::masks::Masks;
use porthole_session::Session;
use porthole_session::report::Report;
use serde::{Deserialize, Serialize};

use crate::excerpt::{is_prompt, is_received};
use crate::notes::note_line;
use crate::outgoing::Outgoing;
use crate::outgoing::contents::LOG_CONTEXT;
use crate::redacted::Redacted;

pub const MAX_NOTE_CHARS: usize = 280;
/// Masks and pseudonyms can make a note longer than it was typed.
const MAX_LINE_CHARS: usize = 600;
const MAX_ADDED: usize = 5;

/// A cover as the sender chose it, before masking.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CoverDraft {
    pub note: String,
    /// The index of the open incident.
    pub incident: usize,
    /// The open line of a log.
    pub log: Option<Span>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cover {
    pub note: String,
    /// The rule and the subject of its cause, because an index would not survive an excerpt or a later release.
    pub incident: Option<(String, String)>,
    pub log: SharedLog,
    pub added: Vec<Phrase>,
    /// Whether the text is whole, and meant only for the user who made the file.
    pub is_private: bool,
}

/// Some lines of one log, numbered from 1.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SharedLog {
    pub name: String,
    pub last_line: u32,
    pub open_line: u32,
    pub lines: Vec<(u32, String)>,
}

impl CoverDraft {
    /// The payload of `outgoing` with this cover. `session` and `report` are the sender's, with the masks already.
    pub fn on(&self, outgoing: &Outgoing, session: &Session, report: &Report, masks: &Masks, aliases: &mut Aliases) -> Payload {
        let diagnosis = &report.diagnosis;
        let incident = diagnosis.incidents.get(self.incident).filter(|_| self.incident > 0).and_then(|open| cause_of(diagnosis, open));
        let mut cover = Cover {
            log: self.shared_log(outgoing, session, report, aliases).unwrap_or_default(),
            note: aliases.text(&Redacted::note(session, report, masks, self.note.trim())),
            incident: incident.map(|(rule, subject)| (rule, aliases.text(&subject))),
            added: added_outputs(outgoing, report),
            is_private: false,
        };
        if cover.incident_in(&outgoing.report().diagnosis).is_none_or(|at| at == 0) {
            cover.incident = None;
        }
        Payload { notes: outgoing.payload().notes.clone() + &cover.to_text(), texts: outgoing.payload().texts.clone() }
    }

    /// The shared lines around the open one.
    fn shared_log(&self, outgoing: &Outgoing, session: &Session, report: &Report, aliases: &mut Aliases) -> Option<SharedLog> {
        let open = self.log?;
        let log = report.cluster.log_texts.iter().find(|log| log.span.has_line(open))?;
        let number = |line: u32| line - log.span.line + 1;
        let around = open.line.saturating_sub(LOG_CONTEXT).max(log.span.line)..=(open.line + LOG_CONTEXT).min(log.span.last);
        let mut lines = BTreeMap::new();
        for (line, text) in outgoing.lines_from(open.source.0.checked_sub(session.first)?).filter(|(line, _)| around.contains(line)) {
            // A command comes before the first line of its log, and a count after its line.
            if !is_prompt(text) && !text.trim().is_empty() && text != "```" {
                lines.entry(number(line)).or_insert_with(|| text.to_owned());
            }
        }
        let name = aliases.text(log.name.as_deref().unwrap_or_default());
        Some(SharedLog { name, last_line: number(log.span.last), open_line: number(open.line), lines: lines.into_iter().collect() })
    }
}

/// What a reply holds beside the text that its sender has received, as its own recipient reads it.
fn added_outputs(outgoing: &Outgoing, sender: &Report) -> Vec<Phrase> {
    if !sender.sources.iter().any(is_received) {
        return Vec::new();
    }
    // The texts are in the order of their sources, and Porthole's own remarks follow them.
    let sources = outgoing.sources().into_iter().filter_map(|at| sender.sources.get(at as usize)).zip(&outgoing.report().sources);
    let blocks = sources.filter(|(own, _)| !is_received(own)).flat_map(|(_, shared)| &shared.blocks);
    blocks.filter(|block| block.format != "unknown").take(MAX_ADDED).map(|block| block.taken_for.clone()).collect()
}

impl Cover {
    /// Anyone can write a link, so the limits apply here too.
    pub fn read(notes: &str) -> Self {
        let mut cover = Self::default();
        let number = |word: &str| word.parse().unwrap_or_default();
        for line in notes.lines() {
            match truncate(line, MAX_LINE_CHARS).split('\t').collect::<Vec<_>>()[..] {
                ["note", note, ..] => note.clone_into(&mut cover.note),
                ["private", ..] => cover.is_private = true,
                ["incident", rule, subject, ..] => cover.incident = Some((rule.to_owned(), subject.to_owned())),
                ["added", en, zh, ..] if cover.added.len() < MAX_ADDED => cover.added.push(Phrase { en: en.to_owned(), zh: zh.to_owned() }),
                ["log", name, last, open, ..] => {
                    cover.log = SharedLog { name: name.to_owned(), last_line: number(last), open_line: number(open), lines: Vec::new() };
                }
                ["line", at, text, ..] if cover.log.lines.len() <= 2 * LOG_CONTEXT as usize => {
                    cover.log.lines.push((number(at), text.to_owned()));
                }
                _ => {}
            }
        }
        cover
    }

    /// Each line begins with a line break, so that the text can follow other notes.
    pub fn to_text(&self) -> String {
        let mut text = String::new();
        let mut line = |words: &[&str]| text += &truncate(&note_line(words), MAX_LINE_CHARS);
        if self.is_private {
            line(&["private"]);
        }
        if !self.note.is_empty() {
            line(&["note", &self.note]);
        }
        if let Some((rule, subject)) = &self.incident {
            line(&["incident", rule, subject]);
        }
        for what in &self.added {
            line(&["added", &what.en, &what.zh]);
        }
        if !self.log.lines.is_empty() {
            line(&["log", &self.log.name, &self.log.last_line.to_string(), &self.log.open_line.to_string()]);
        }
        for (number, words) in &self.log.lines {
            line(&["line", &number.to_string(), words]);
        }
        text
    }

    /// The index of the sender's incident in the recipient's diagnosis.
    pub fn incident_in(&self, diagnosis: &Diagnosis) -> Option<usize> {
        let wanted = self.incident.as_ref()?;
        diagnosis.incidents.iter().position(|incident| cause_of(diagnosis, incident).as_ref() == Some(wanted))
    }
}

fn cause_of(diagnosis: &Diagnosis, incident: &Incident) -> Option<(String, String)> {
    let root = diagnosis.findings.get(incident.root)?;
    Some((root.rule.clone(), ObjectRef::path(root.subject.namespace.as_deref(), &root.subject.name)))
}
