//! The [`Outgoing`] for the sender's choices. It is kept, so that a note repeats no search, and a struck quote only the last step.

use std::collections::BTreeSet;

use porthole_export::shared_comparison::{shared_sides, with_second_side};
use porthole_read::ingest::link_format::Payload;
use porthole_redact::aliases::Aliases;
use porthole_session::report::Report;
use porthole_share::cover::CoverDraft;
use porthole_share::names::{aliases, aliases_in_order};
use porthole_share::outgoing::Outgoing;
use porthole_share::outgoing::contents::Scope;
use porthole_teach::lesson::questions;

use crate::ui::worker::masked::MaskedCopy;
use crate::ui::worker::sharing::Sharing;
use crate::ui::worker::state::WorkerState;

#[derive(Clone)]
pub(super) struct Prepared {
    /// Without a cover.
    choices: Sharing,
    /// Before the sender's edits: the shown side, and the hidden side of a comparison.
    reduced: (Outgoing, Option<Outgoing>),
    /// Without the struck quotes, but with the real names.
    pub edited: Outgoing,
    /// What a file holds.
    pub file: Outgoing,
    pub hidden_side: Option<Outgoing>,
    pub aliases: Aliases,
    /// What a link holds, once that was requested.
    link: Option<Outgoing>,
}

impl WorkerState {
    pub(super) fn prepared(&self, sharing: &Sharing) -> Option<Prepared> {
        let choices = Sharing { cover: CoverDraft::default(), ..sharing.clone() };
        let last = self.prepared.borrow().clone();
        let reduced = match last {
            Some(last) if last.choices == choices => return Some(last),
            Some(last) if (&last.choices.contents, last.choices.homework) == (&choices.contents, choices.homework) => last.reduced,
            _ => self.reduced(&choices)?,
        };
        // A mask that was added since must not bring a quote back.
        let struck: BTreeSet<String> = choices.struck.iter().flat_map(|key| [key.clone(), self.masks.apply(key).into_owned()]).collect();
        let (edited, hidden_side) = (reduced.0.without(&struck), reduced.1.as_ref().map(|side| side.without(&struck)));
        let reports = [Some(self.shared()?.1), reduced.1.as_ref().map(Outgoing::report)];
        let quotes: Vec<_> = edited.quotes.iter().chain(hidden_side.iter().flat_map(|side| &side.quotes)).cloned().collect();
        let mut aliases = match choices.homework {
            Some(_) => aliases_in_order(self.shared()?.1, &quotes, choices.hide),
            None => aliases(&reports.into_iter().flatten().collect::<Vec<_>>(), &quotes, choices.hide),
        };
        let (mut file, hidden_side) = (edited.with_aliases(&mut aliases), hidden_side.map(|side| side.with_aliases(&mut aliases)));
        if let Some(seed) = choices.homework {
            let mut renaming = aliases.clone();
            let expected: BTreeSet<String> = homework(reduced.0.report(), seed).iter().map(|text| renaming.text(text)).collect();
            file.differs |= expected != homework(file.report(), seed).into_iter().collect();
        }
        let prepared = Prepared { choices, reduced, edited, file, hidden_side, aliases, link: None };
        self.prepared.replace(Some(prepared.clone()));
        Some(prepared)
    }

    fn reduced(&self, choices: &Sharing) -> Option<(Outgoing, Option<Outgoing>)> {
        let (shown, contents) = (self.shared()?, self.shared_contents(&choices.contents));
        if let Some(seed) = choices.homework {
            return Some((Outgoing::keeping(shown.0, shown.1, &contents, &|report| homework(report, seed)), None));
        }
        let Some(hidden) = self.hidden_side().filter(|_| matches!(contents.scope, Scope::Needed | Scope::Everything)) else {
            return Some((Outgoing::new(shown.0, shown.1, &contents), None));
        };
        let masked = (!self.masks.is_empty()).then(|| MaskedCopy::new(hidden.0, hidden.1, &self.masks));
        let hidden = masked.as_ref().map_or(hidden, |copy| (&copy.session, &copy.report));
        let [first, second] = shared_sides(self.in_order(shown, hidden), &contents.scope.into(), self.last_options.turned);
        let [shown, hidden] = self.in_order(first, second);
        Some((shown, Some(hidden)))
    }

    /// The shown and the hidden side of a comparison as its first and second, or the other way round.
    pub(super) fn in_order<T>(&self, shown: T, hidden: T) -> [T; 2] {
        if self.shows_second_side() { [hidden, shown] } else { [shown, hidden] }
    }

    /// What the link holds for the last choices.
    pub(super) fn link(&self) -> Option<Outgoing> {
        let mut last = self.prepared.borrow_mut();
        let Prepared { link, edited, file, aliases, .. } = last.as_mut()?;
        Some(link.get_or_insert_with(|| edited.for_link().map_or_else(|| file.clone(), |link| link.with_aliases(aliases))).clone())
    }

    /// `shown` is the file or the link of `prepared`.
    pub(super) fn payload(&self, prepared: &Prepared, shown: &Outgoing, cover: &CoverDraft) -> Option<Payload> {
        let (session, report) = self.shared()?;
        let covered = self.shared_cover(cover).on(shown, session, report, &self.masks, &mut prepared.aliases.clone());
        let Some(hidden) = &prepared.hidden_side else { return Some(covered) };
        let cover_notes = covered.notes.get(shown.payload().notes.len()..).unwrap_or_default();
        let [mut first, second] = self.in_order(shown, hidden).map(|side| side.payload().clone());
        first.notes += cover_notes;
        Some(with_second_side(first, &second, self.last_options.turned))
    }
}

/// The questions with their choices, without the lines that they point at.
fn homework(report: &Report, seed: u32) -> Vec<String> {
    let mut all = Vec::new();
    for question in questions(report, seed) {
        all.push(question.ask.en);
        all.extend(question.choices.into_iter().map(|choice| choice.text.en));
    }
    all
}
