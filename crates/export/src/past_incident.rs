//! The sections of an incident that is no longer open, for the page, the terminal, Markdown and the copied summary.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::text;
use porthole_diagnose::recovery::{PastIncident, State};
use porthole_diagnose::result::finding::{Evidence, Finding};

pub struct Section<'a> {
    pub label: Text,
    pub sentences: &'a [Phrase],
    pub lines: Vec<&'a Evidence>,
    /// Whether each sentence says that something works.
    pub is_proof: bool,
}

/// The sections that have something to say. What is still missing comes first.
pub fn sections<'a>(note: &'a Finding, past: &'a PastIncident) -> Vec<Section<'a>> {
    let section = |label, sentences| Section { label, sentences, lines: Vec::new(), is_proof: false };
    let proof = if past.state == State::Resolved {
        text!("How we know that it is over", "判断故障已结束的依据")
    } else {
        text!("What the newer output shows", "较新的输出显示")
    };
    let mut all = vec![
        section(text!("Still missing", "尚缺少"), past.missing.as_slice()),
        section(text!("Apart from this incident", "除该故障之外"), past.remark.as_slice()),
        Section {
            lines: note.evidence.iter().skip(past.proofs.len()).take(1).collect(),
            ..section(text!("What happened", "故障经过"), &past.happened)
        },
        Section {
            lines: note.evidence.iter().take(past.proofs.len()).collect(),
            is_proof: past.state != State::Gone,
            ..section(proof, &past.proofs)
        },
        section(text!("Effects that were not checked again", "尚未复查的影响"), &past.not_checked),
    ];
    all.retain(|section| !section.sentences.is_empty() || !section.lines.is_empty());
    all
}
