//! Writes to standard output and standard error. All text passes through `reveal_for_page` here, so that it cannot control the terminal.

use std::io::{self, Write};

use anstream::{AutoStream, ColorChoice};
use porthole_base::i18n::{Lang, Phrase};
use porthole_base::phrase;
use porthole_base::visible::reveal_for_page;
use porthole_export::document::Block;
use porthole_export::json_text::json_text;
use porthole_export::markdown::markdown;
use porthole_export::text::{Piece, Tone, screen_text, text};
use porthole_export::wrap::{columns, wrap};

use crate::environment::screen_width;
use crate::options::{Format, Options};
use crate::paint::paint;
use crate::progress;

/// Columns of text that goes to a file or a pipe.
const DEFAULT_WIDTH: usize = 100;
/// The rows of a small terminal. The prompt takes the last one.
const SCREEN_ROWS: usize = 24;

/// The columns to wrap text at.
pub(crate) fn width() -> usize {
    screen_width().unwrap_or(DEFAULT_WIDTH)
}

/// Lays out blocks for standard output. In a file or a pipe, quoted lines stay whole, so that they can be searched for.
pub(crate) fn pieces(blocks: &[Block], lang: Lang) -> Vec<Piece> {
    screen_width().map_or_else(|| text(blocks, lang, DEFAULT_WIDTH), |width| screen_text(blocks, lang, width))
}

/// Prints blocks as text or Markdown.
pub(crate) fn print_blocks(blocks: &[Block], options: &Options) -> Result<(), Phrase> {
    match options.format {
        Format::Text => print_pieces(&pieces(blocks, options.lang), options.color),
        Format::Markdown | Format::Assistant => print(&markdown(blocks, options.lang)),
        Format::Json => Err(phrase!("--format json is not supported by this command", "该命令不支持 --format json")),
    }
}

/// Prints a report as text, and what `--verbose` would add. If the report is longer than a screen, its verdict is repeated at the end.
pub(crate) fn print_report_text(blocks: &[Block], more: &Phrase, verdict: &str, options: &Options) -> Result<(), Phrase> {
    let paragraph = |tone: Tone, text: &str| Piece { tone, text: format!("\n{}\n", wrap(text, width()).join("\n")) };
    let mut pieces = pieces(blocks, options.lang);
    if !more.en.is_empty() {
        let hint = phrase!("--verbose shows {more}.", "加上 --verbose 可查看：{more}", more = more);
        pieces.push(paragraph(Tone::Dim, hint.get(options.lang)));
    }
    // Commands are not wrapped, but the terminal breaks them.
    let text: String = pieces.iter().map(|it| it.text.as_str()).collect();
    if text.lines().map(|line| columns(line).div_ceil(width()).max(1)).sum::<usize>() >= SCREEN_ROWS {
        pieces.push(paragraph(Tone::Strong, verdict));
    }
    print_pieces(&pieces, options.color)
}

pub(crate) fn print_json(value: &impl serde::Serialize) -> Result<(), Phrase> {
    print(&json_text(value).map_err(|error| Phrase::untranslated(error.to_string()))?)
}

pub(crate) fn print_pieces(pieces: &[Piece], color: ColorChoice) -> Result<(), Phrase> {
    let pieces: Vec<Piece> = pieces.iter().map(|it| Piece { tone: it.tone, text: reveal_for_page(&it.text) }).collect();
    write(&paint(&pieces), if color == ColorChoice::Auto { AutoStream::choice(&io::stdout()) } else { color })
}

/// Prints text without colours.
pub(crate) fn print(page: &str) -> Result<(), Phrase> {
    write(&reveal_for_page(page), ColorChoice::Never)
}

/// A closed pipe (`| head`) is not an error.
fn write(page: &str, color: ColorChoice) -> Result<(), Phrase> {
    progress::erase();
    let mut out = AutoStream::new(io::stdout().lock(), color);
    match out.write_all(page.as_bytes()).and_then(|()| out.flush()) {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => {
            Err(phrase!("cannot write to standard output: {why}", "无法写入标准输出：{why}", why = error))
        }
        _ => Ok(()),
    }
}

/// Writes a message to standard error.
pub(crate) fn notice(message: &Phrase, lang: Lang) {
    log(&format!("porthole: {}", message.get(lang)));
}

/// Writes a line to standard error.
pub(crate) fn log(line: &str) {
    log_part(&[line, "\n"].concat());
}

/// Writes text to standard error, without ending the line.
pub(crate) fn log_part(text: &str) {
    progress::erase();
    // If standard error is closed, there is nowhere left to report to.
    let _ = io::stderr().write_all(reveal_for_page(text).as_bytes());
}
