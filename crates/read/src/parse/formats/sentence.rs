//! Messages of programs that were copied alone or quoted in a text, such as an error in a chat.
//!
//! ```text
//! since this morning I get `Failed to pull image "shop/web:1.4.3": … not found` on every deploy
//! ```

use std::rc::Rc;

use porthole_base::command_line::CommandLine;
use porthole_base::command_line::clients::is_missing_client;
use porthole_base::phrase;
use porthole_base::span::Span;
use porthole_catalogue::complaint::{complains, is_of_people, is_sentence, is_talk, quoted, reported};
use porthole_catalogue::entry::Harm;
use porthole_catalogue::{Circumstances, OWN_SHELL, PEOPLE, find};

use crate::ingest::clean::indent;
use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, MatchCertainty, Opened, Part, Reading, Sink};
use crate::parse::log::level::reports_failure;
use crate::parse::log::said::truncate;
use crate::parse::log::shapes::line;
use crate::parse::record::{Level, LogLine, LogOf, Record};

/// Messages of programs. Not in `formats!`: it is tried only for lines that no format recognises.
pub(crate) const FORMAT: Sentence = Sentence;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Sentence;

/// How many lines a wrapped sentence may span.
const MAX_LINES: usize = 3;

/// The meaning of one line, or of several together.
struct Found {
    text: String,
    /// The id of the catalogue entry that explains it; empty if none does.
    id: &'static str,
    lines: usize,
    /// Whether these are the author's own words, not a program's.
    is_by_person: bool,
}

/// The meaning of a line, if it has one.
fn recognise(look: Lookahead<'_>) -> Option<Found> {
    if let Some((text, lines)) = error_field(look) {
        return Some(Found { id: sentence_meaning(&text).unwrap_or_default(), text, lines, is_by_person: false });
    }
    if let Some(text) = failed_check(look) {
        return Some(Found { id: sentence_meaning(&text).unwrap_or_default(), text, lines: 2, is_by_person: false });
    }
    let shortened = without_rejected_value(look.text(0));
    let first = shortened.as_deref().unwrap_or(look.text(0)).trim();
    if let Some(id) = sentence_meaning(first) {
        return Some(Found { text: first.to_owned(), id, lines: 1, is_by_person: false });
    }
    if let Some((text, id, lines)) = join_wrapped_sentence(look) {
        return Some(Found { text, id, lines, is_by_person: false });
    }
    let is_by_person = is_of_people(first);
    let states = find(first, Circumstances { program: Some(PEOPLE), ..Circumstances::default() });
    if let Some(id) =
        states.map(|it| it.entry.id).filter(|_| is_by_person || is_talk(first) && line(first).is_none_or(|it| it.time.is_empty()))
    {
        return Some(Found { text: first.to_owned(), id, lines: 1, is_by_person: true });
    }
    // A timestamp in front is not part of the sentence.
    let first = line(first).filter(|it| !it.time.is_empty()).map_or(first, |it| it.rest);
    if let Some(quote) = reported(first) {
        return Some(Found { text: quote.to_owned(), id: "", lines: 1, is_by_person: false });
    }
    if is_setting(first) {
        return None;
    }
    let text =
        if is_by_person && !reports_failure(first) { quoted(first).filter(|it| reports_failure(it) || complains(it))? } else { first };
    (reports_failure(text) || complains(text)).then(|| Found { text: text.to_owned(), id: "", lines: 1, is_by_person: false })
}

/// A check with the mark of a failure, and the reason that is indented below it.
fn failed_check(look: Lookahead<'_>) -> Option<String> {
    let check = look.text(0).trim_start().strip_prefix(['×', '✗', '✘'])?.trim();
    let reason = Some(look.text(1)).filter(|it| look.len() > 1 && indent(it) > indent(look.text(0)) + 1 && !it.trim().is_empty())?;
    Some(format!("the check \"{check}\" failed: {}", reason.trim()))
}

/// A validation error without the object that it quotes. The reason follows the object, and would be lost when the message is cut.
fn without_rejected_value(line: &str) -> Option<String> {
    let (before, rest) = Some(line).filter(|it| truncate(it).len() < it.len())?.split_once("Invalid value: ")?;
    let (_, reason) = rest.rsplit_once("}: ")?;
    Some(format!("{before}Invalid value: {{…}}: {reason}"))
}

/// The value of a YAML field that holds an error, unfolded, with the number of its lines.
fn error_field(look: Lookahead<'_>) -> Option<(String, usize)> {
    let first = look.text(0);
    let field = first.trim_start_matches([' ', '-']);
    let (key, value) = field.split_once(": ").filter(|(key, _)| key.bytes().all(|byte| byte.is_ascii_alphabetic()))?;
    // `ImportError:` is the class of an exception, and part of its message.
    // `FAIL:` is a level.
    let is_class = key.starts_with(|c: char| c.is_ascii_uppercase()) && key.ends_with("Error") && key != "LastError";
    if is_class || key == "FAIL" {
        return None;
    }
    let lower = key.to_ascii_lowercase();
    let names_failure = lower.contains("fail") || lower.contains("error");
    // `Error:` and `error:` begin the messages of programs.
    if !(names_failure && lower != "error"
        || ["message", "reason"].iter().any(|end| lower.ends_with(end))
        || key == "error" && field != first)
    {
        return None;
    }
    let depth = first.len() - field.len();
    let more = (1..look.len()).map(|at| look.text(at)).take_while(|text| !text.trim().is_empty() && indent(text) > depth);
    let parts: Vec<&str> = std::iter::once(value).chain(more).map(|part| part.trim().trim_matches('\\').trim()).collect();
    let joined = parts.join(" ");
    let text = joined.trim_start_matches(['|', '>', '-', ' ']);
    let text =
        text.strip_prefix('\'').map_or_else(|| text.to_owned(), |quoted| quoted.strip_suffix('\'').unwrap_or(quoted).replace("''", "'"));
    let is_error =
        text.split(' ').count() > 2 && (names_failure || parts.len() > 1 && (sentence_meaning(&text).is_some() || complains(&text)));
    is_error.then_some((text, parts.len()))
}

/// Whether a line is a key with a value, as in a manifest: `timeoutSeconds: 2`.
fn is_setting(text: &str) -> bool {
    let Some((name, value)) = text.split_once(": ") else { return false };
    let value = value.trim();
    !name.contains(' ') && (!value.contains(' ') || value.starts_with(['[', '{'])) && !reports_failure(text)
}

/// The id of the catalogue entry that explains a sentence.
pub(crate) fn sentence_meaning(text: &str) -> Option<&'static str> {
    find(text, Circumstances::default()).map(|it| it.entry.id)
}

/// A sentence wrapped over lines that mean nothing by themselves, with the number of lines.
pub(crate) fn join_wrapped_sentence(look: Lookahead<'_>) -> Option<(String, &'static str, usize)> {
    let mut text = look.text(0).trim().to_owned();
    let max_lines = (0..MAX_LINES.min(look.len())).take_while(|at| !look.is_data(*at)).count();
    for lines in 2..=max_lines {
        let next = look.text(lines - 1).trim();
        // A line that has a meaning of its own starts another sentence.
        if next.is_empty() || sentence_meaning(next).is_some() {
            break;
        }
        text.push(' ');
        text.push_str(next);
        if let Some(id) = sentence_meaning(&text) {
            return Some((text, id, lines));
        }
    }
    None
}

/// Emits the meaning of a line that another format would skip.
pub(crate) fn emit_sentence(text: &str, span: Span, sink: &mut dyn Sink) {
    if let Some(meaning) = find(text, Circumstances::default()).filter(|it| it.entry.harm != Harm::None) {
        let message = truncate(text.trim());
        sink.record(Record::Log(LogLine {
            of: LogOf::default(),
            signature: meaning.entry.id,
            level: Level::Unknown,
            at: None,
            message,
            span,
        }));
    }
}

/// Emits a vague report of a problem. The text is kept only if it reads like a program's message, not like the author's own words.
pub(crate) fn trouble(look: Lookahead<'_>, sink: &mut dyn Sink) {
    let text = look.text(0).trim();
    let message = if is_of_people(text) || !is_sentence(text) { "" } else { truncate(text) };
    let of = LogOf { program: Some(PEOPLE), ..LogOf::default() };
    sink.record(Record::Log(LogLine { of, signature: "", level: Level::Unknown, at: None, message, span: look.span(0) }));
}

impl Format for Sentence {
    fn matches(&self, look: Lookahead<'_>, _context: &Context) -> bool {
        recognise(look).is_some()
    }

    fn open(&self, _look: Lookahead<'_>, context: &Context) -> Opened {
        Opened::Lines(Box::new(Sentences { rows: 0, command: Rc::clone(&context.asked) }))
    }
}

/// The object of a line taken from its description: `kubectl describe node a | grep Ready`.
fn described_object(command: &CommandLine) -> LogOf<'_> {
    let [name] = command.names.as_slice() else { return LogOf::default() };
    let cut = command.verb == "describe" && command.is_filtered();
    match command.resource().filter(|_| cut) {
        // A node's conditions are reported by its kubelet.
        Some("nodes") => LogOf { name: Some(name), program: Some("kubelet"), namespace: None },
        Some("pods") => LogOf { name: Some(name), program: None, namespace: command.namespace.as_deref() },
        _ => LogOf::default(),
    }
}

struct Sentences {
    rows: u32,
    command: Rc<CommandLine>,
}

impl Reading for Sentences {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        // One line at a time, because the next may be output of a command.
        if self.rows > 0 {
            return 0;
        }
        let Some(Found { text, id: signature, lines, is_by_person }) = recognise(look) else { return 0 };
        self.rows += 1;
        let level = if !is_by_person && (reports_failure(&text) || signature.is_empty()) { Level::Error } else { Level::Unknown };
        let span = look.span(0).to(look.span(lines - 1));
        let of = if is_by_person {
            LogOf { program: Some(PEOPLE), ..LogOf::default() }
        } else if is_missing_client(&text) {
            LogOf { program: Some(OWN_SHELL), ..LogOf::default() }
        } else {
            described_object(&self.command)
        };
        sink.record(Record::Log(LogLine { of, signature, level, at: None, message: truncate(&text), span }));
        lines
    }

    fn close(self: Box<Self>, _sink: &mut dyn Sink) -> Part {
        Part {
            certainty: MatchCertainty::Likely, ..Part::new("log", self.rows, phrase!("an application message", "程序输出的一句话"))
        }
    }
}
