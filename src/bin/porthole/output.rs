//! Writes to standard output and standard error.

use std::io::{self, Write};

use anstream::{AutoStream, ColorChoice};
use porthole::base::i18n::{Lang, Phrase};
use porthole::export::document::Block;
use porthole::export::markdown::markdown;
use porthole::export::text::{Piece, screen_text, text};
use porthole::phrase;

use crate::environment::screen_width;
use crate::options::{Format, Options};
use crate::paint::paint;
use crate::progress;

/// Columns of text that goes to a file or a pipe.
const DEFAULT_WIDTH: usize = 100;

/// The columns to wrap text at.
pub fn width() -> usize {
    screen_width().unwrap_or(DEFAULT_WIDTH)
}

/// Lays out blocks for standard output. In a file or a pipe, quoted lines stay whole, so that they can be searched for.
pub fn pieces(blocks: &[Block], lang: Lang) -> Vec<Piece> {
    screen_width().map_or_else(|| text(blocks, lang, DEFAULT_WIDTH), |width| screen_text(blocks, lang, width))
}

/// Prints blocks as text or Markdown.
pub fn print_blocks(blocks: &[Block], options: &Options) -> Result<(), Phrase> {
    match options.format {
        Format::Text => print_pieces(&pieces(blocks, options.lang), options.color),
        Format::Markdown => print(&markdown(blocks, options.lang)),
        Format::Json => Err(phrase!("--format json is not supported by this command", "该命令不支持 --format json")),
    }
}

pub fn print_json(value: &impl serde::Serialize) -> Result<(), Phrase> {
    print(&(serde_json::to_string_pretty(value).map_err(|error| Phrase::untranslated(error.to_string()))? + "\n"))
}

pub fn print_pieces(pieces: &[Piece], color: ColorChoice) -> Result<(), Phrase> {
    write(&paint(pieces), if color == ColorChoice::Auto { AutoStream::choice(&io::stdout()) } else { color })
}

/// Prints text without colours.
pub fn print(page: &str) -> Result<(), Phrase> {
    write(page, ColorChoice::Never)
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
pub fn notice(message: &Phrase, lang: Lang) {
    log(&format!("porthole: {}", message.get(lang)));
}

/// Writes a line to standard error.
pub fn log(line: &str) {
    progress::erase();
    // If standard error is closed, there is nowhere left to report to.
    let _ = writeln!(io::stderr(), "{line}");
}
