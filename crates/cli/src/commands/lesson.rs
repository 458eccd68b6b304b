//! `porthole lesson`: the guided lesson and the worksheet.

use porthole_base::i18n::Phrase;
use porthole_base::text;
use porthole_export::lesson;
use porthole_share::outgoing::contents::Contents;
use porthole_teach::lesson::{questions, steps};

use super::{Command, PATH_AS_FOR_DIAGNOSE, PATHS};
use crate::NOT_KUBECTL;
use crate::analysis::analyzed;
use crate::flags::{COLOR, KEY, MASK, MAX_MEMORY, PROSE_FORMAT, SET};
use crate::options::Options;
use crate::output::print_blocks;
use crate::share;

pub(crate) const LESSON: Command = Command {
    name: "lesson",
    operands: PATHS,
    summary: text!("print a lesson and a worksheet for the cluster", "输出关于该集群的课程和练习题"),
    paragraphs: &[
        text!(
            "Prints a step-by-step lesson about a cluster, with notes for the trainer and a worksheet that can be answered from the input.",
            "输出关于某个集群的课程：每一步展示什么、讲师备注，以及答案就在输入中的练习题。"
        ),
        PATH_AS_FOR_DIAGNOSE,
    ],
    flags: &[KEY, SET, PROSE_FORMAT, MASK, MAX_MEMORY, COLOR],
    tables: &[],
    examples: &["porthole lesson outputs/", "porthole lesson --set 7 --key -o markdown outputs/ > solutions.md"],
    run: print_lesson,
};

fn print_lesson(options: &Options) -> Result<u8, Phrase> {
    let (session, report) = analyzed(&options.paths(0)?, options)?;
    let outgoing = share::outgoing(&session, &report, &Contents::default())?;
    let report = outgoing.report();
    if !report.understood() {
        return Ok(NOT_KUBECTL);
    }
    let quote = |span| outgoing.line_text(span).into();
    let mut blocks = lesson::steps(&steps(report), options.lang, &quote);
    blocks.extend(lesson::sheet(&questions(report, options.set), options.key, options.lang, &quote));
    print_blocks(&blocks, options).map(|()| 0)
}
