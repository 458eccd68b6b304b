//! `porthole lesson`: the guided lesson and the worksheet.

use porthole::base::i18n::Lang;
use porthole::base::span::Span;
use porthole::export::lesson;
use porthole::export::line::Line;
use porthole::teach::lesson::{questions, steps};

use crate::options::Diagnose;
use crate::{analyzed, look_up};

/// Prints the lesson for the inputs, and a set of questions.
pub fn lesson(options: &Diagnose, set: u32, key: bool, lang: Lang) -> u8 {
    let (session, report) = match analyzed(&options.paths, &options.masks, lang) {
        Ok(it) => it,
        Err(code) => return code,
    };
    let quote = |span: Span| {
        let (source, number, text) = session.line_text(span);
        Line { source, number, text }
    };
    let mut blocks = lesson::steps(&steps(&report), lang, &quote);
    blocks.extend(lesson::sheet(&questions(&report, set), key, lang, &quote));
    look_up(&blocks, options.format, lang)
}
