//! The background of a verdict: the errors that are over, the decisions of the diagnosis, and the files that were not read.

use porthole_base::i18n::{Lang, Phrase, Text};
use porthole_base::{phrase, text};
use porthole_diagnose::result::diagnosis::Resolved;
use porthole_session::report::excerpt::typed_command;
use porthole_session::report::{BlockReport, SourceReport, skimmed_lines, stop_notices};

use crate::compose::MAX_LISTED;
use crate::composer::Composer;
use crate::document::Block;
use crate::words;

/// Up to this many unread files are named one by one.
const MAX_NAMED_FILES: usize = 3;
/// Up to this many notices about lines are listed.
const MAX_NAMED_ISSUES: usize = 2;

const INCOMPLETE: Text = text!("Reading stopped early", "读取提前停止");
const INPUT: Text = text!("About the input", "关于输入内容");
const UNUSED: Text = text!("skipped: empty or not kubectl output", "已跳过：内容为空，或不是 kubectl 的输出");

/// How much the report has answered. A notice asks for another paste only if that could improve the answer.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Answer {
    None,
    Symptom,
    Cause,
}

impl<'a> Composer<'a> {
    /// Why reading stopped, under a heading. Everything that follows is about a part of the input only.
    pub(super) fn stop_notices(&mut self) {
        for (at, notice) in stop_notices(self.inputs).take(MAX_LISTED).enumerate() {
            if at == 0 {
                self.heading(INCOMPLETE);
            }
            self.paragraph(notice);
        }
    }

    /// Says how much of a long input was not understood.
    pub(super) fn skim_notice(&mut self) {
        if let Some(n) = skimmed_lines(self.inputs) {
            self.paragraph(&phrase!("{n} ‹line was|lines were› not recognised.", "有 {n} 行未能识别。", n = n));
        }
    }

    pub(super) fn history(&mut self, history: &[Resolved]) {
        if history.is_empty() {
            return;
        }
        self.heading(words::HISTORY);
        let quotations =
            history.iter().take(MAX_LISTED).map(|it| self.quotation(it.evidence.span, self.translate(&it.evidence.note))).collect();
        self.blocks.push(Block::Quotes(quotations));
        self.count_rest(history.len(), MAX_LISTED);
    }

    pub(super) fn reasoning(&mut self, reasoning: &[Phrase]) {
        if !reasoning.is_empty() {
            self.heading(words::REASONING);
        }
        for sentence in reasoning {
            self.item(0, sentence);
        }
    }

    /// What each input was read as.
    pub(super) fn sources(&mut self, sources: &[SourceReport]) {
        self.heading(words::READ);
        let sources = files(sources);
        for source in sources.iter().take(MAX_LISTED) {
            match (&source.problem, source.blocks.as_slice()) {
                (Some(problem), _) => self.pair(0, &source.name, problem.get(self.lang)),
                (None, []) => self.pair(0, &source.name, words::EMPTY.get(self.lang)),
                (None, [block]) => self.block(0, &source.name, block),
                (None, blocks) => {
                    self.item(0, &Phrase::untranslated(source.name.as_str()));
                    for block in blocks.iter().take(MAX_LISTED) {
                        let (first, last) = block.lines;
                        let lines = if first == last {
                            phrase!("line {first}", "第 {first} 行", first = first)
                        } else {
                            phrase!("lines {first}–{last}", "第 {first}–{last} 行", first = first, last = last)
                        };
                        self.block(1, lines.get(self.lang), block);
                    }
                    self.count_rest(blocks.len(), MAX_LISTED);
                }
            }
        }
        self.count_rest(sources.len(), MAX_LISTED);
    }

    fn block(&mut self, depth: usize, place: &str, block: &BlockReport) {
        let command = match (typed_command(block), self.lang) {
            (None, _) => String::new(),
            (Some(command), Lang::En) => format!(" (`{command}`)"),
            (Some(command), Lang::Zh) => format!("（`{command}`）"),
        };
        self.pair(depth, place, &format!("{}{command}", block.taken_for.get(self.lang)));
        for issue in block.issues.iter().take(MAX_LISTED) {
            let line = phrase!("line {n}", "第 {n} 行", n = issue.line);
            self.pair(depth + 1, line.get(self.lang), issue.message.get(self.lang));
        }
        self.count_rest(block.issues.len(), MAX_LISTED);
    }

    /// What was not read, under a heading. Beside an answer, typed commands and prose are not worth a notice. Returns how many notices about lines are left out.
    pub(super) fn input_notices(&mut self, answer: Answer) -> usize {
        let start = self.blocks.len();
        self.unread_files(answer);
        let read = self.inputs.iter().filter(|source| source.problem.is_none());
        let of_source = |source: &'a SourceReport| {
            let blocks = source.blocks.iter().filter(|block| answer == Answer::None || block.may_have_lost_data());
            blocks.flat_map(|block| &block.issues).map(move |issue| (source, issue))
        };
        let issues: Vec<_> = read.flat_map(of_source).filter(|(_, issue)| answer != Answer::Cause || !issue.is_read()).collect();
        let is_few = issues.len() <= MAX_NAMED_ISSUES;
        for (source, issue) in issues.iter().filter(|_| is_few) {
            self.pair(0, &format!("{}:{}", source.name, issue.line), issue.message.get(self.lang));
        }
        if self.blocks.len() > start {
            self.blocks.insert(start, Block::Heading { severity: None, text: INPUT.get(self.lang).to_owned() });
        }
        if is_few { 0 } else { issues.len() }
    }

    /// Lists the unusable files with their reasons, or in one line if there are many.
    fn unread_files(&mut self, answer: Answer) {
        let sources = files(self.inputs);
        let unread = || sources.iter().filter_map(|source| Some((source, source.problem.as_ref()?)));
        let is_empty_or_foreign =
            |source: &SourceReport| source.lines > 0 || source.bytes == 0 && source.blocks.is_empty() && !is_archive(source);
        let fold = unread().count() > MAX_NAMED_FILES;
        let (folded, named): (Vec<_>, Vec<_>) = unread().partition(|(source, _)| fold && is_empty_or_foreign(source));
        for (source, problem) in named.iter().take(MAX_NAMED_FILES) {
            let is_needless = answer != Answer::None && is_empty_or_foreign(source);
            self.pair(0, &source.name, if is_needless { UNUSED.get(self.lang) } else { problem.get(self.lang) });
        }
        let n = folded.len() + named.len().saturating_sub(MAX_NAMED_FILES);
        if n > 0 {
            let all = sources.len();
            self.paragraph(&phrase!(
                "Skipped {n} of {all} files (empty or unsupported).",
                "未读取：{all} 个文件中有 {n} 个为空或属于其他类型。",
                n = n,
                all = all
            ));
        }
    }
}

/// The sources without the notices at their end.
fn files(sources: &[SourceReport]) -> &[SourceReport] {
    let notices = sources.iter().rev().take_while(|it| it.stop_notice().is_some()).count();
    sources.get(..sources.len() - notices).unwrap_or(sources)
}

/// An archive or a folder, whose own entry says what was not read in it.
fn is_archive(source: &SourceReport) -> bool {
    [".zip", ".tar", ".tgz", ".gz", ".xz", "/"].iter().any(|end| source.name.ends_with(end))
}
