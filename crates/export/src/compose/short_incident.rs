//! The short form of an incident as blocks.

use std::rc::Rc;

use porthole_base::phrase;
use porthole_base::span::Span;
use porthole_diagnose::result::answer::Answer;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::edit::Edit;
use porthole_diagnose::result::finding::Finding;
use porthole_diagnose::result::fix::{Fix, FixLine};
use porthole_diagnose::result::incident::Incident;
use porthole_diagnose::views::alike::Group;
use porthole_model::identity::Basis;
use porthole_session::next_step::{Case, NextStep};

use crate::clean::printable;
use crate::compose::with_hidden;
use crate::composer::{Composer, MAX_PROSE_CHARS, MAX_QUOTED_CHARS};
use crate::document::{Block, Command, Quotation};
use crate::proof::proofs;
use crate::words;

/// Further steps are only counted.
const MAX_EFFECTS: usize = 2;

impl Composer<'_> {
    /// The first incident. `group` has it and the incidents that are like it.
    pub(super) fn short_incident(&mut self, diagnosis: &Diagnosis, incident: &Incident, group: Option<&Group>) {
        let search = Rc::clone(&self.search);
        let next = Case::new(diagnosis, &search, &self.outputs).next_step(Some(incident));
        let (Some(root), answer) = (diagnosis.findings.get(incident.root), &incident.answer) else { return };
        let text = self.translate(&with_hidden(diagnosis, incident, group.map_or(&answer.headline, |group| &group.title)));
        self.blocks.push(Block::Heading { severity: Some(incident.severity), text });
        if let Some(group) = group {
            self.paragraph(&group.shared);
        }
        let fix = next.fix_of(incident);
        self.statement_with(root, words::label(answer.label));
        self.paragraph(&answer.reason);
        self.proofs(answer, if fix.is_some_and(shows_diff) { root.edits() } else { &[] });
        self.impact(diagnosis, answer);
        if next.precedes_fix_of(incident) {
            self.next_step(&next);
            self.fix(root, fix);
        } else {
            self.fix(root, fix);
            if matches!(next, NextStep::Check(_)) {
                self.answered_checks(answer);
            }
            self.next_step(&next);
        }
    }

    fn proofs(&mut self, answer: &Answer, shown_edits: &[Edit]) {
        let chosen = proofs(answer, shown_edits, &|span| Some((self.quote)(span).text));
        let quotations: Vec<Quotation> = chosen
            .into_iter()
            .map(|(evidence, text)| Quotation {
                place: self.short_place(evidence.span),
                text: printable(&text, MAX_QUOTED_CHARS),
                note: self.translate(&evidence.note),
            })
            .collect();
        if !quotations.is_empty() {
            self.blocks.push(Block::Quotes(quotations));
        }
    }

    /// A single input needs no name.
    fn short_place(&self, span: Span) -> String {
        let line = (self.quote)(span);
        let is_only = self.inputs.iter().filter(|source| source.stop_notice().is_none()).count() == 1;
        if is_only {
            self.translate(&phrase!("line {n}", "第 {n} 行", n = line.number))
        } else {
            self.quotation(span, String::new()).place
        }
    }

    /// Who notices, and the steps that lead there.
    fn impact(&mut self, diagnosis: &Diagnosis, answer: &Answer) {
        let titles = answer.effects.iter().filter(|step| step.adds_to_impact).filter_map(|step| {
            let title = &diagnosis.findings.get(step.finding?)?.title;
            Some(match step.basis {
                Basis::Usual => phrase!("{title} (possible)", "{title}（有可能）", title = title),
                Basis::Guessed => phrase!("{title} (inferred)", "{title}（推断）", title = title),
                Basis::Proved => title.clone(),
            })
        });
        let mut lines = answer.short_impact.iter().cloned().chain(titles);
        if let Some(impact) = lines.next() {
            self.paragraph(&phrase!("{label}: {impact}", "{label}：{impact}", label = words::HIT.phrase(), impact = impact));
        }
        for effect in lines.by_ref().take(MAX_EFFECTS) {
            self.item(1, &effect);
        }
        if let n @ 1.. = lines.count() {
            self.item(1, &phrase!("… and {n} more", "……还有 {n} 项", n = n));
        }
        if let Some(risk) = &answer.risk {
            self.paragraph(&phrase!("{label}: {risk}", "{label}：{risk}", label = words::AT_RISK.phrase(), risk = risk));
        }
    }

    fn fix(&mut self, root: &Finding, fix: Option<&Fix>) {
        let Some(fix) = fix else { return };
        self.label(words::FIX);
        for part in fix.short_lines(self.lang) {
            self.blocks.push(match part {
                FixLine::Prose(text) => Block::Paragraph(printable(&text, MAX_PROSE_CHARS)),
                FixLine::Cause(text) => Block::Item { depth: 1, text: printable(&text, MAX_PROSE_CHARS) },
                FixLine::Command { line, makes_changes } => {
                    let purpose = if makes_changes { words::CHANGES.get(self.lang) } else { "" }.to_owned();
                    Block::Commands(vec![Command { node: None, command: printable(&line, usize::MAX), purpose }])
                }
            });
        }
        if shows_diff(fix) {
            self.diff(root);
        }
    }
}

/// A command that makes the change shows the old and the new value too.
fn shows_diff(fix: &Fix) -> bool {
    !fix.has_runnable_change()
}
