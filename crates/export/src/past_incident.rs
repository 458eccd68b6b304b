//! The sections of an incident that is no longer open, for the page, the terminal, Markdown and the copied summary.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::text;
use porthole_diagnose::result::answer::{Answer, State};
use porthole_diagnose::result::finding::Evidence;

pub struct Section<'a> {
    pub label: Text,
    pub sentences: Vec<&'a Phrase>,
    pub lines: Vec<&'a Evidence>,
    /// Whether each sentence says that something works.
    pub is_proof: bool,
}

/// The sections that have something to say. What is still missing comes first.
pub fn sections(answer: &Answer) -> Vec<Section<'_>> {
    let (past, lines) = (&answer.recovery, answer.proof.iter().map(|(line, _)| line));
    let section = |label, sentences| Section { label, sentences, lines: Vec::new(), is_proof: false };
    let proof = if answer.state == State::Resolved {
        text!("How we know that it is over", "判断故障已结束的依据")
    } else {
        text!("What the newer output shows", "较新的输出显示")
    };
    let mut all = vec![
        section(text!("Still missing", "尚缺少"), past.missing.iter().collect()),
        section(text!("Apart from this incident", "除该故障之外"), past.remark.iter().collect()),
        Section {
            lines: lines.clone().skip(past.proofs.len()).collect(),
            ..section(text!("What happened", "故障经过"), answer.happened().collect())
        },
        Section {
            lines: lines.take(past.proofs.len()).collect(),
            is_proof: answer.state != State::Gone,
            ..section(proof, past.proofs.iter().collect())
        },
        section(text!("Effects that were not checked again", "尚未复查的影响"), past.not_checked.iter().collect()),
    ];
    all.retain(|section| !section.sentences.is_empty() || !section.lines.is_empty());
    all
}
