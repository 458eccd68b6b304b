//! Health checks of the API server: `/readyz?verbose`, `/livez?verbose`, `/healthz?verbose`.
//!
//! ```text
//! [+]ping ok
//! [-]etcd failed: reason withheld
//! readyz check failed
//! ```

use porthole_base::phrase;
use porthole_base::span::Span;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened, Part, Reading, Sink};
use crate::parse::record::{Check, Record};

pub(crate) const FORMAT: Health = Health;

/// The entry in `formats!`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Health;

/// The endpoints. The last line of an answer begins with their name.
pub(crate) const ENDS: &[&str] = &["readyz", "livez", "healthz"];

/// A line without the words that kubectl puts before a failing server's answer.
fn bare(line: &str) -> &str {
    let line = line.trim();
    // A cheap test first, which rules out nearly every line.
    let error = line.starts_with("Error from server").then(|| line.split_once("an error on the server (\""));
    error.flatten().map_or(line, |(_, answer)| answer)
}

/// The name of a check, and whether it passed.
fn check(piece: &str) -> Option<(&str, bool)> {
    let passed = piece.starts_with("[+]");
    let rest = piece.strip_prefix(if passed { "[+]" } else { "[-]" })?;
    let (name, result) = rest.split_once(' ')?;
    let known = ["ok", "failed", "not ok", "excluded"].iter().any(|word| result.starts_with(word));
    (known && !name.is_empty()).then_some((name, passed))
}

fn is_end(piece: &str) -> bool {
    ENDS.iter().any(|end| piece.strip_prefix(end).is_some_and(|rest| rest.starts_with(" check ")))
}

/// The one-word answer of a request without `?verbose`.
fn is_ok(line: &str, context: &Context) -> bool {
    let command = &context.asked;
    let raw = command.verb == "get"
        && (command.resources.is_empty() || command.names.iter().any(|name| ENDS.iter().any(|end| name.starts_with(end))));
    line.trim() == "ok" && raw
}

impl Format for Health {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        let text = bare(look.text(0));
        text.starts_with('[') && text.split("\\n").next().and_then(check).is_some() || is_ok(text, context)
    }

    fn open(&self, look: Lookahead<'_>, context: &Context) -> Opened {
        Opened::Lines(Box::new(Checks { short: is_ok(look.text(0), context), context: context.clone(), rows: 0, failed: 0, ended: false }))
    }
}

struct Checks {
    /// Whether the answer is one word.
    short: bool,
    context: Context,
    rows: u32,
    failed: u32,
    ended: bool,
}

impl Checks {
    fn record(&mut self, name: &str, passed: bool, span: Span, sink: &mut dyn Sink) {
        self.rows += 1;
        self.failed += u32::from(!passed);
        sink.record(Record::Check(Check { name, passed, span }));
    }
}

impl Reading for Checks {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        if self.ended {
            return 0;
        }
        if self.short {
            self.ended = true;
            let command = self.context.asked.clone();
            let name = ENDS.iter().find(|end| command.names.iter().any(|name| name.starts_with(**end)));
            self.record(name.copied().unwrap_or("healthz"), true, look.span(0), sink);
            return 1;
        }
        // kubectl prints a failing server's answer on one line.
        let mut taken = 0;
        for piece in bare(look.text(0)).split("\\n") {
            if let Some((name, passed)) = check(piece) {
                self.record(name, passed, look.span(0), sink);
                taken = 1;
            } else if is_end(piece) {
                self.ended = true;
                taken = 1;
            }
        }
        taken
    }

    fn close(self: Box<Self>, _sink: &mut dyn Sink) -> Part {
        let words = phrase!(
            "{n} API server health ‹check|checks›, {failed} failed",
            "API Server 的健康检查：{n} 项，失败 {failed} 项",
            n = self.rows,
            failed = self.failed,
        );
        Part::new("health", self.rows, words)
    }
}
