//! An error of a program as Windows PowerShell shows it: after the program's name, wrapped, and followed by lines about the script.
//!
//! ```text
//! kubectl : Error from server (NotFound): pods "web-1" not
//! found
//! At line:1 char:1
//!     + FullyQualifiedErrorId : NativeCommandError
//! ```

use porthole_base::command_line::clients::is_tool;
use porthole_base::phrase;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened, Part, Reading, Sink};
use crate::parse::formats::sentence::sentence_meaning;
use crate::parse::log::said::truncate;
use crate::parse::message::{classify, is_notice};
use crate::parse::record::{Level, LogLine, LogOf, Message, Record};

pub(crate) const FORMAT: PowerShell = PowerShell;

pub(crate) struct PowerShell;

/// How many lines a wrapped error may have.
const MAX_LINES: usize = 12;

/// Whether a line names the place in the script.
fn is_place(line: &str) -> bool {
    line.starts_with("At ") && line.contains(" char:") || line.starts_with("所在位置 ")
}

/// Whether a line repeats the failed command. As a prompt, it would pass for a second run without the error.
fn is_echo(look: Lookahead<'_>) -> bool {
    look.text(0).starts_with("+ ") && look.text(1).strip_prefix('+').is_some_and(|rest| rest.trim_start().starts_with('~'))
}

/// Whether a line is one of the last that PowerShell adds.
fn is_trailer(line: &str) -> bool {
    let rest = line.trim_start().strip_prefix("+ ").map(str::trim_start);
    rest.is_some_and(|rest| ["~~~", "CategoryInfo ", "FullyQualifiedErrorId "].iter().any(|it| rest.starts_with(it)))
}

/// The error as the program wrote it, and the number of lines up to and including the script position.
fn error(look: Lookahead<'_>) -> Option<(String, usize)> {
    let (program, first) = look.text(0).split_once(' ')?;
    let first = first.strip_prefix(": ").filter(|_| is_tool(program) || program.trim_end_matches(".exe") == "helm")?;
    let place = (1..MAX_LINES).find(|at| is_place(look.text(*at)))?;
    let lines: Vec<&str> = std::iter::once(first).chain((1..place).map(|at| look.text(at))).map(str::trim).collect();
    Some((lines.join(" "), place + 1))
}

impl Format for PowerShell {
    fn matches(&self, look: Lookahead<'_>, _context: &Context) -> bool {
        is_trailer(look.text(0)) || error(look).is_some()
    }

    fn open(&self, _look: Lookahead<'_>, _context: &Context) -> Opened {
        Opened::Lines(Box::new(ErrorRecord { has_begun: false }))
    }
}

struct ErrorRecord {
    has_begun: bool,
}

impl Reading for ErrorRecord {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        let is_first = !std::mem::replace(&mut self.has_begun, true);
        let Some((text, lines)) = error(look).filter(|_| is_first) else { return usize::from(is_echo(look) || is_trailer(look.text(0))) };
        let span = look.span(0).to(look.span(lines.saturating_sub(2)));
        if let Some((class, namespace)) = classify(&text) {
            sink.record(Record::Message(Message { class, text: &text, namespace, span }));
        } else if !is_notice(&text) {
            // PowerShell shows whatever is written to standard error in this way, so the words decide.
            let signature = sentence_meaning(&text).unwrap_or_default();
            let message = truncate(&text);
            sink.record(Record::Log(LogLine { of: LogOf::default(), signature, level: Level::Unknown, at: None, message, span }));
        }
        lines
    }

    fn is_inside_object(&self, look: Lookahead<'_>) -> bool {
        is_echo(look)
    }

    fn close(self: Box<Self>, _sink: &mut dyn Sink) -> Part {
        Part::new("server-error", 0, phrase!("an error shown by PowerShell", "PowerShell 显示的错误"))
    }
}
