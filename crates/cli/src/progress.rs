//! One line of progress on standard error, if that is a terminal and the work takes long.
//!
//! The line uses only a carriage return and spaces, so the terminal has no state to restore if the program is interrupted.

use std::cell::Cell;
use std::io::{self, IsTerminal, Write};
use std::ops::ControlFlow;
use std::time::{Duration, Instant};

use porthole_base::i18n::{Lang, Phrase, thousands};
use porthole_base::phrase;
use porthole_export::wrap::{columns, fold};
use porthole_session::Session;

use crate::environment::error_width;

/// A shorter read shows nothing.
const DELAY: Duration = Duration::from_millis(500);
const REDRAW: Duration = Duration::from_millis(100);

#[derive(Clone, Copy)]
struct Line {
    lang: Lang,
    /// When it may be drawn next.
    due: Instant,
    /// Its width on the screen; 0 while it is not shown.
    columns: usize,
}

thread_local! {
    /// `None` if standard error is not a terminal.
    static LINE: Cell<Option<Line>> = const { Cell::new(None) };
}

/// Starts the delay after which progress is shown.
pub(crate) fn start(lang: Lang) {
    LINE.set(io::stderr().is_terminal().then(|| Line { lang, due: now() + DELAY, columns: 0 }));
}

/// Shows the progress of a session whenever it reads.
pub(crate) fn watch(session: &mut Session) {
    session.on_progress(Box::new(|read, total| {
        let percent = read.saturating_mul(100) / total.max(1);
        let (read, total) = (megabytes(read), megabytes(total));
        draw(&phrase!(
            "Reading: {read} of {total} MB ({percent}%)",
            "正在读取：{read} / {total} MB（{percent}%）",
            read = read,
            total = total,
            percent = percent
        ));
        ControlFlow::Continue(())
    }));
}

/// Shows how many bytes a pipe has delivered.
pub(crate) fn received(bytes: u64) {
    draw(&phrase!("Receiving: {n} MB", "正在接收：{n} MB", n = megabytes(bytes)));
}

/// Removes the line, if it is shown.
pub(crate) fn erase() {
    if let Some(line) = LINE.get().filter(|it| it.columns > 0) {
        write(&format!("\r{}\r", " ".repeat(line.columns)));
        LINE.set(Some(Line { columns: 0, ..line }));
    }
}

/// Whether [`draw`] would show a line now.
pub(crate) fn is_due() -> bool {
    LINE.get().is_some_and(|it| now() >= it.due)
}

pub(crate) fn draw(text: &Phrase) {
    let Some(line) = LINE.get().filter(|_| is_due()) else { return };
    // A carriage return cannot erase a line that has wrapped.
    let room = error_width().map_or(usize::MAX, |columns| columns.saturating_sub(1));
    let text = fold(text.get(line.lang), room).first().copied().unwrap_or_default();
    write(&format!("\r{text}{}", " ".repeat(line.columns.saturating_sub(columns(text)))));
    LINE.set(Some(Line { due: now() + REDRAW, columns: line.columns.max(columns(text)), ..line }));
}

fn write(text: &str) {
    // Progress is not worth an error.
    let _ = io::stderr().write_all(text.as_bytes());
}

fn megabytes(bytes: u64) -> String {
    format!("{}.{}", thousands(bytes / 1_000_000), bytes / 100_000 % 10)
}

#[expect(clippy::disallowed_methods, reason = "the clock is for progress and time limits, never for a diagnosis")]
pub(crate) fn now() -> Instant {
    Instant::now()
}
