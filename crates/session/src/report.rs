//! The result of an analysis, as the page and the terminal program show it.

pub mod excerpt;
pub mod outputs;

use porthole_base::i18n::Phrase;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_model::cluster::Cluster;
use porthole_read::ingest::encoding::UNDECODED;
use porthole_read::parse::format::MatchCertainty;
use porthole_read::parse::skim::MAX_MISSES;
use porthole_read::parse::table::reading::NO_HEADER;
use porthole_read::parse::unrecognised::{COMPLAINT, PROSE};
use serde::{Deserialize, Serialize};

/// The format of a yes-or-no answer from the user. A row count of 1 means yes.
pub const ANSWER: &str = "answer";
/// The name of a source that represents what was not read. Its problem says why reading stopped.
pub(crate) const UNREAD_REST: &str = "…";

/// The result of one analysis.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// What was read, input by input, in the order given.
    pub sources: Vec<SourceReport>,
    /// The selected cluster.
    pub cluster: Cluster,
    /// Its diagnosis.
    pub diagnosis: Diagnosis,
    /// The other clusters in the input, each with its diagnosis.
    pub others: Vec<(Cluster, Diagnosis)>,
    /// The index of `cluster` in [`Self::clusters`].
    pub shown: usize,
}

/// What was read from one input.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SourceReport {
    /// The index of the input that contains it. An archive contains many sources.
    pub input: usize,
    /// File name, or the name the page gave a paste.
    pub name: String,
    /// Size of the input, in bytes.
    pub bytes: u64,
    /// Lines of text.
    pub lines: u32,
    /// The blocks found, in order; they do not overlap.
    pub blocks: Vec<BlockReport>,
    /// Why none of it could be used, if that is the case.
    pub problem: Option<Phrase>,
}

impl SourceReport {
    /// Why reading stopped, if this is such a notice and not a file.
    pub fn stop_notice(&self) -> Option<&Phrase> {
        self.problem.as_ref().filter(|_| self.name == UNREAD_REST)
    }
}

/// Why reading was cancelled or which limits it reached, each with what to do. A report shows these before anything else.
pub fn stop_notices(sources: &[SourceReport]) -> impl Iterator<Item = &Phrase> {
    sources.iter().filter_map(SourceReport::stop_notice)
}

/// The number of unrecognised lines, if there are enough to start skimming and they make up at least a tenth of the input.
pub fn skimmed_lines(sources: &[SourceReport]) -> Option<usize> {
    let (mut unknown, mut all) = (0, 0);
    for block in sources.iter().filter(|source| source.problem.is_none()).flat_map(|source| &source.blocks) {
        let lines = block.lines.1.saturating_sub(block.lines.0) as usize + 1;
        all += lines;
        if block.format == "unknown" {
            unknown += lines;
        }
    }
    (unknown > MAX_MISSES as usize && unknown >= all / 10).then_some(unknown)
}

/// How one block of text was interpreted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BlockReport {
    /// The format's id: `table`, `describe`, `objects`, `events`, `log`, `cluster-info`, `version`, `health`, `server-error`,
    /// `top`, `answer`, `unrendered`, `kustomization` or `unknown`.
    pub format: String,
    /// Plural kind, where the block is about one. `prose` or `complaint` for unknown lines that a person has written.
    pub resource: Option<String>,
    /// The command, as seen in the text.
    pub command: Option<String>,
    /// The command with the context and namespace that were selected before it.
    pub whole: Option<String>,
    /// Namespace of its objects; `*` = all, `None` = unknown.
    pub namespace: Option<String>,
    /// First and last line, 1-based.
    pub lines: (u32, u32),
    /// Objects, rows, events or lines, by format.
    pub rows: u32,
    /// A description of the content, such as "26 pods".
    pub taken_for: Phrase,
    /// How certain the format detection is.
    pub certainty: MatchCertainty,
    /// Lines that were not understood.
    pub issues: Vec<IssueReport>,
}

/// A line that was not understood.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct IssueReport {
    /// 1-based line.
    pub line: u32,
    /// What was expected, and what to do.
    pub message: Phrase,
}

impl IssueReport {
    /// Whether the line was parsed anyway, and only its header is missing.
    pub fn is_read(&self) -> bool {
        self.message == NO_HEADER.phrase()
    }

    /// Whether it is only about single characters. The readers report each line that they lose through them.
    pub(crate) fn is_about_encoding(&self) -> bool {
        self.message == UNDECODED.phrase()
    }
}

impl Report {
    /// The number of dismissed findings in all clusters.
    #[doc(hidden)]
    pub fn dismissed_count(&self) -> usize {
        self.clusters().iter().map(|(_, diagnosis)| diagnosis.dismissed.len()).sum()
    }

    /// All clusters, starting with the one that has the most objects.
    pub fn clusters(&self) -> Vec<(&Cluster, &Diagnosis)> {
        let mut all: Vec<_> = self.others.iter().map(|(cluster, diagnosis)| (cluster, diagnosis)).collect();
        all.insert(self.shown.min(all.len()), (&self.cluster, &self.diagnosis));
        all
    }

    /// The current and the earlier states of all clusters.
    #[doc(hidden)]
    pub fn states(&self) -> impl Iterator<Item = &Cluster> {
        self.clusters().into_iter().flat_map(|(cluster, _)| cluster.states())
    }

    /// The number of lines in all sources.
    #[doc(hidden)]
    pub fn lines(&self) -> u64 {
        self.sources.iter().map(|source| u64::from(source.lines)).sum()
    }

    /// Selects a cluster by its index in [`Self::clusters`], or the first if the index is out of range.
    pub fn select_cluster(&mut self, at: usize) {
        let at = if at <= self.others.len() { at } else { 0 };
        let shown = (std::mem::take(&mut self.cluster), std::mem::take(&mut self.diagnosis));
        self.others.insert(self.shown.min(self.others.len()), shown);
        (self.cluster, self.diagnosis) = self.others.remove(at);
        self.shown = at;
    }

    /// Whether any block was understood.
    pub fn understood(&self) -> bool {
        understood(&self.sources)
    }
}

/// Whether any block of these inputs was understood.
pub fn understood(sources: &[SourceReport]) -> bool {
    sources.iter().flat_map(|source| &source.blocks).any(|block| block.format != "unknown")
}

/// Whether these blocks only say, in a person's words, that something does not work.
pub fn is_complaint<'a>(blocks: impl IntoIterator<Item = &'a BlockReport> + Clone) -> bool {
    blocks.clone().into_iter().all(BlockReport::is_prose) && blocks.into_iter().any(|block| block.resource.as_deref() == Some(COMPLAINT))
}

impl BlockReport {
    /// Whether a person has written it.
    pub fn is_prose(&self) -> bool {
        self.format == "unknown" && matches!(self.resource.as_deref(), Some(PROSE | COMPLAINT))
    }

    /// Whether kubectl printed an error or a notice in place of an output.
    pub fn is_error(&self) -> bool {
        self.format == "server-error"
    }

    /// Whether its issues can be fields or rows that were not read. Elsewhere they are commands, prose or progress lines.
    pub fn may_have_lost_data(&self) -> bool {
        matches!(&*self.format, "describe" | "objects" | "table")
    }
}

#[cfg(test)]
mod tests {
    use porthole_read::parse::describe::reading::description_of;

    use super::*;

    fn typed(command: &str) -> Vec<SourceReport> {
        let block = BlockReport {
            format: "describe".to_owned(),
            resource: None,
            command: Some(command.to_owned()),
            whole: None,
            namespace: None,
            lines: (1, 1),
            rows: 1,
            taken_for: Phrase::default(),
            certainty: MatchCertainty::Certain,
            issues: Vec::new(),
        };
        vec![SourceReport { input: 0, name: String::new(), bytes: 0, lines: 1, blocks: vec![block], problem: None }]
    }

    #[test]
    fn a_command_is_answered_however_it_was_typed() {
        let answered = |sources: &[SourceReport], command| {
            outputs::Outputs::new(sources).was_run(&porthole_base::command_line::CommandLine::parse(command))
        };
        let suggested = "kubectl logs -n shop cart-1 --previous --tail=50";
        for (command, is) in [
            ("kubectl logs -n shop cart-1 --previous --tail=50", true),
            ("k -n shop logs cart-1 -p", true),
            ("kubectl logs --namespace=shop cart-1 --previous | tail", true),
            ("kubectl logs -n shop cart-1", false),
            ("kubectl logs -n shop cart-2 --previous", false),
        ] {
            assert_eq!(answered(&typed(command), suggested), is, "{command}");
        }
        assert!(answered(&typed("kubectl describe nodes"), "kubectl describe nodes | grep -A 12 -E '^(Name|Allocatable):'"));
        assert!(!answered(&typed("kubectl get pods"), ""));
        let mut copied = typed("");
        copied[0].blocks[0].command = None;
        copied[0].blocks[0].taken_for = description_of("cart-1");
        assert!(answered(&copied, "kubectl describe pod -n shop cart-1"), "copied without its command");
        assert!(!answered(&copied, "kubectl describe pod -n shop cart-2") && !answered(&copied, "kubectl get pod cart-1"));
    }
}
