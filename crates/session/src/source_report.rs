//! Reports which parts of one text were recognised, or why none was.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_read::ingest::encoding::UNDECODED;
use porthole_read::ingest::sources::Source;
use porthole_read::parse::reader::Read as Block;
use porthole_read::parse::unrecognised::not_recognised;
use porthole_redact as redact;

use crate::report::{BlockReport, IssueReport, SourceReport, is_complaint};

pub(super) fn source_report(source: &Source, read: Vec<Block>) -> SourceReport {
    let mut blocks: Vec<BlockReport> = read.into_iter().map(block_report).collect();
    if let Some(line) = source.undecoded_line {
        let around = blocks.iter().rposition(|block| block.lines.0 <= line).unwrap_or_default();
        if let Some(block) = blocks.get_mut(around) {
            block.issues.push(IssueReport { line, message: UNDECODED.phrase() });
        }
    }
    let problem = source.problem.clone().or_else(|| blocks.is_empty().then(empty)).or_else(|| nothing_known(&blocks, source.lines));
    SourceReport { input: source.input, name: source.name.clone(), bytes: source.bytes, lines: source.lines, blocks, problem }
}

fn block_report(read: Block) -> BlockReport {
    let mut part = read.part;
    let command = read.command.map(|typed| {
        let shown = redact::value("", &typed).into_owned();
        // An issue's message may quote the command.
        for issue in part.issues.iter_mut().filter(|_| shown != typed) {
            for text in [&mut issue.message.en, &mut issue.message.zh] {
                *text = text.replace(&typed, &shown);
            }
        }
        shown
    });
    BlockReport {
        format: part.format.to_owned(),
        resource: part.resource,
        command,
        whole: read.whole.map(|it| redact::value("", &it).into_owned()),
        namespace: part.namespace,
        lines: read.lines,
        rows: part.rows,
        taken_for: part.taken_for,
        certainty: part.certainty,
        issues: part.issues.into_iter().map(|issue| IssueReport { line: issue.span.line, message: issue.message }).collect(),
    }
}

fn empty() -> Phrase {
    phrase!(
        "The input is empty. Run `kubectl get pods -A -o wide` and paste the output.",
        "里面没有文字。请运行 `kubectl get pods -A -o wide`，再粘贴它的输出。",
    )
}

/// If no block was recognised, the most specific reason, or else advice on what to run.
fn nothing_known(blocks: &[BlockReport], lines: u32) -> Option<Phrase> {
    if blocks.iter().any(|block| block.format != "unknown") {
        return None;
    }
    if is_complaint(blocks) {
        return Some(phrase!(
            "This describes a problem, but Porthole needs the output of kubectl to find its cause.",
            "这是对问题的描述，但 Porthole 需要 kubectl 的输出才能查找原因。"
        ));
    }
    let generic = not_recognised();
    let better = blocks.iter().flat_map(|block| &block.issues).map(|issue| &issue.message).find(|message| **message != generic);
    Some(better.cloned().unwrap_or_else(|| {
        let saw = if lines == 1 {
            phrase!("The only line was not recognised as kubectl output.", "唯一的一行没有识别为 kubectl 的输出。")
        } else {
            phrase!(
                "None of the {lines} lines were recognised as kubectl output.",
                "这 {lines} 行都没有识别为 kubectl 的输出。",
                lines = lines
            )
        };
        let run = phrase!(
            "Run `kubectl get pods -A -o wide` and paste the whole output, including the header line.",
            "请运行 `kubectl get pods -A -o wide`，粘贴它打印的全部内容，包括表头。",
        );
        Phrase { en: format!("{} {}", saw.en, run.en), zh: format!("{}{}", saw.zh, run.zh) }
    }))
}
