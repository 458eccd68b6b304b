//! What stands behind a verdict: the errors that are over, the decisions of the diagnosis, and the files that were not read.

use crate::diagnose::diagnosis::Resolved;
use crate::i18n::Phrase;
use crate::phrase;
use crate::report::SourceReport;
use crate::share::compose::MOST_LISTED;
use crate::share::composer::Composer;
use crate::share::document::Block;
use crate::share::words;

/// Up to this many unread files are named one by one.
const MAX_NAMED_FILES: usize = 3;

impl Composer<'_> {
    pub(super) fn history(&mut self, history: &[Resolved]) {
        if history.is_empty() {
            return;
        }
        self.heading(words::HISTORY);
        let quotations = history.iter().take(MOST_LISTED).map(|it| self.quotation(it.evidence.span, self.translate(&it.evidence.note))).collect();
        self.blocks.push(Block::Quotes(quotations));
        self.rest(history.len());
    }

    pub(super) fn reasoning(&mut self, reasoning: &[Phrase]) {
        if !reasoning.is_empty() {
            self.heading(words::REASONING);
        }
        for sentence in reasoning {
            self.item(0, sentence);
        }
    }

    /// The files that gave nothing: each with its reason if they are few, else one line for all. A limit that stopped reading is always named.
    pub(super) fn unread_files(&mut self, sources: &[SourceReport]) {
        let unread = || sources.iter().filter_map(|source| Some((source, source.problem.as_ref()?)));
        let is_empty_or_foreign = |source: &SourceReport| source.lines > 0 || source.bytes == 0 && source.blocks.is_empty() && !is_archive(source);
        let fold = unread().count() > MAX_NAMED_FILES;
        let (folded, named): (Vec<_>, Vec<_>) = unread().partition(|(source, _)| fold && is_empty_or_foreign(source));
        for (source, problem) in named.iter().take(MAX_NAMED_FILES) {
            self.pair(0, &source.name, problem.get(self.lang));
        }
        let n = folded.len() + named.len().saturating_sub(MAX_NAMED_FILES);
        if n > 0 {
            let all = sources.len();
            self.paragraph(&phrase!(
                "Not read: {n} of {all} files are empty or of another kind.",
                "未读取：{all} 个文件中有 {n} 个为空或属于其他类型。",
                n = n,
                all = all
            ));
        }
    }
}

fn is_archive(source: &SourceReport) -> bool {
    [".zip", ".tar", ".tgz", ".gz"].iter().any(|end| source.name.ends_with(end))
}
