//! The one thing that may leave: facts, and the quotes that the sender reviews. Links, files, pictures, Markdown, summaries, lessons,
//! drills and the answers to an assistant are all made from an [`Outgoing`].

pub mod contents;
mod link;
mod review;

use std::collections::BTreeSet;
use std::rc::Rc;

use porthole_base::i18n::Phrase;
use porthole_base::span::Span;
use porthole_diagnose::result::verdict::Verdict;
use porthole_model::unjudged::UnjudgedKind;
use porthole_read::ingest::link_format::Payload;
use porthole_read::ingest::link_format::named::Named;
use porthole_redact::aliases::Replacement;
use porthole_session::Session;
use porthole_session::report::Report;
use porthole_session::report::excerpt::Totals;

use crate::contents::draft_of;
use crate::draft::Draft;
use crate::excerpt::{Choice, Extent};
use crate::notes::Notes;
use crate::outgoing::contents::{Contents, Scope};
use crate::quotes::Quote;
use crate::redacted::Redacted;
use crate::reduce::incidents::{Subject, fits_chat, reduce_to};
use crate::reduce::quotes::{Wanted, without_needless};
use crate::reduce::withheld::with_details_withheld;
use crate::story::{self, Sentences};

/// A longer input is never the starting point as a whole, because the search could not remove what its answer does not need.
const MAX_LINES_TRIED_WHOLE: u64 = 2_000;

#[derive(Clone)]
pub struct Outgoing {
    draft: Rc<Draft>,
    /// Every text in it that is no fact, and those that the sender has struck out. Empty for [`Scope::Everything`].
    pub quotes: Vec<Quote>,
    /// Whether the recipient gets another diagnosis or other numbers.
    pub differs: bool,
    /// A headline that has lost a private value, as the recipient will read it.
    pub reduced_headline: Option<Phrase>,
    /// The names that pseudonyms have replaced.
    pub replaced: Vec<Replacement>,
    /// Whether a link may hold less.
    may_be_shortened: bool,
    /// Whether it holds the rest of a small paste.
    has_paste: bool,
    totals: Totals,
}

impl Outgoing {
    /// `session` and `report` have the user's masks already.
    pub fn new(session: &Session, report: &Report, contents: &Contents) -> Self {
        let outgoing = Self::keeping(session, report, contents, &|_| Vec::new());
        Self { may_be_shortened: matches!(contents.scope, Scope::Needed | Scope::Incidents(_)), ..outgoing }
    }

    /// Like [`Self::new`], if the recipient's report must also give the same `sentences`, such as the questions of homework.
    pub fn keeping(session: &Session, report: &Report, contents: &Contents, sentences: &Sentences<'_>) -> Self {
        let (corrections, dismissals) = session.notes();
        let notes = Notes { corrections, dismissals, cluster: report.shown, ..Notes::default() };
        let lines = contents.wanted_lines(report, session.first);
        let wanted = &Wanted { lines: &lines, merges_repeats: contents.scope == Scope::Drill };
        let totals = Totals::of(report);
        let outgoing = |draft| Self {
            draft: Rc::new(draft),
            quotes: Vec::new(),
            differs: false,
            reduced_headline: None,
            replaced: Vec::new(),
            may_be_shortened: false,
            has_paste: contents.has_paste(report),
            totals,
        };
        let choice = Choice { first: session.first, extent: Extent::All, wanted, has_pod_rows: false };
        if contents.scope == Scope::Everything {
            let whole = Redacted::whole(session, report);
            return outgoing(draft_of(report, &notes, choice, |filter, visit| whole.walk(filter, visit)));
        }
        let redacted = Redacted::new(session, report);
        let sender = redacted.report();
        let own_sentences = sentences(sender);
        let incidents = contents.incidents(&sender.diagnosis);
        let of_several = incidents.as_deref().filter(|_| sender.diagnosis.incidents.len() > 1);
        // Masks can make two equal values differ in `sender`, and leave them equal in the text.
        let has_story = |excerpt: &Report, incidents: Option<&[usize]>| {
            tells_story(excerpt, sender, incidents) || tells_story(excerpt, report, incidents)
        };
        let is_faithful = |excerpt: &Report| has_story(excerpt, of_several) && sentences(excerpt) == own_sentences;
        let whole = faithful_excerpt(&redacted, &notes, choice, &is_faithful);
        let is_small = || sender.diagnosis.incidents.len() <= 1 && contents.namespace.is_none() && fits_chat(&whole.payload);
        let part = incidents.as_deref().and_then(|incidents| {
            let totals = (!is_small()).then_some(totals);
            reduce_to(&Subject { report: sender, incidents, namespace: contents.namespace.as_deref(), totals }, &whole, wanted)
        });
        let shared = incidents.filter(|_| part.is_some());
        let draft = part.unwrap_or_else(|| {
            let whole = with_details_withheld(&whole).unwrap_or(whole);
            without_needless(&whole, wanted, sentences).unwrap_or(whole)
        });
        let draft = without_false_all_clear(draft, sender);
        let own = &report.diagnosis.incidents;
        let mut headlines = draft.report.diagnosis.incidents.iter().map(|incident| &incident.headline);
        let reduced_headline = headlines.find(|headline| own.iter().all(|incident| incident.headline != **headline)).cloned();
        let differs = !has_story(&draft.report, shared.as_deref()) || sentences(&draft.report) != own_sentences;
        Self { quotes: review::quotes_of(&draft), differs, reduced_headline, ..outgoing(draft) }
    }

    /// With its sources numbered after those of the first side of a comparison. Only its report and its lines may be used then.
    #[must_use]
    pub fn after(&self, first_side: &Self) -> Self {
        let first = u32::try_from(first_side.report().sources.len()).unwrap_or(u32::MAX);
        Self { draft: Rc::new(Draft::numbered_from(first, self.payload().clone(), self.draft.origins.clone())), ..self.clone() }
    }

    /// The texts, and the notes without a cover.
    pub fn payload(&self) -> &Payload {
        &self.draft.payload
    }

    /// The report that the recipient gets.
    pub fn report(&self) -> &Report {
        &self.draft.report
    }

    /// Whether its diagram has every arrow of the sender's. A call that is built from masked variables is lost.
    pub fn has_arrows_of(&self, sender: &Report) -> bool {
        story::arrows(self.report()) == story::arrows(sender)
    }

    /// The session of that report.
    pub fn session(&self) -> &Session {
        &self.draft.session
    }

    /// Like [`Session::line_text`], with the name and the number that the line has for the sender.
    pub fn line_text(&self, span: Span) -> (String, u32, String) {
        self.draft.line_text(span)
    }

    /// The lines of a small paste, for an assistant. Empty for any other scope or input.
    pub fn paste(&self) -> Vec<String> {
        let lines = self.payload().texts.iter().flat_map(|named| named.text.lines()).zip(&self.draft.origins);
        lines.filter(|_| self.has_paste).map(|(line, _)| line.to_owned()).collect()
    }

    /// The lines that come from one source of the sender, with their numbers there.
    pub(super) fn lines_from(&self, source: u32) -> impl Iterator<Item = (u32, &str)> {
        let lines = self.payload().texts.iter().flat_map(|named| named.text.lines()).zip(&self.draft.origins);
        lines.filter(move |(_, (own, _))| *own == source).map(|(line, (_, number))| (*number, line))
    }

    /// The sources of the sender that have a line in it.
    pub(super) fn sources(&self) -> BTreeSet<u32> {
        self.draft.origins.iter().map(|(source, _)| *source).collect()
    }
}

/// The smallest excerpt with all objects that has the sender's answer and arrows, or else comes closest to that.
fn faithful_excerpt(redacted: &Redacted<'_>, notes: &Notes, choice: Choice<'_>, is_faithful: &dyn Fn(&Report) -> bool) -> Draft {
    let sender = redacted.report();
    let with = |extent| draft_of(sender, notes, Choice { extent, ..choice }, |filter, visit| redacted.walk(filter, visit));
    let is_short = sender.lines() <= MAX_LINES_TRIED_WHOLE;
    let merits = |Draft { report, .. }: &Draft| {
        let has_story = is_faithful(report);
        let has_arrows = has_story && (!is_short || story::arrows(report) == story::arrows(sender));
        [has_story, has_arrows, has_story || story::has_same_faults(&report.diagnosis, &sender.diagnosis)]
    };
    let mut best = with(Extent::Used);
    let mut best_merits = merits(&best);
    for extent in [Extent::Quoted].into_iter().chain(is_short.then_some(Extent::All)) {
        if best_merits == [true; 3] || best.payload.is_too_large() {
            break;
        }
        let larger = with(extent);
        let own = merits(&larger);
        if own > best_merits {
            (best, best_merits) = (larger, own);
        }
    }
    best
}

/// Whether an excerpt has the sender's incidents with these indices, or all of them and no others.
fn tells_story(excerpt: &Report, sender: &Report, incidents: Option<&[usize]>) -> bool {
    let Some(indices) = incidents else {
        return story::has_same_faults(&excerpt.diagnosis, &sender.diagnosis)
            && story::of_incidents(excerpt) == story::of_incidents(sender);
    };
    let story_of = |report: &Report, incident| story::of_incident(&report.cluster, &report.diagnosis, incident);
    let stories: Vec<_> = excerpt.diagnosis.incidents.iter().map(|incident| story_of(excerpt, incident)).collect();
    indices.iter().filter_map(|at| sender.diagnosis.incidents.get(*at)).all(|incident| stories.contains(&story_of(sender, incident)))
}

/// What is left after a fault was masked, struck out or filtered must not look healthy.
fn without_false_all_clear(draft: Draft, sender: &Report) -> Draft {
    let is_healthy = |report: &Report| Verdict::from_diagnosis(&report.diagnosis) == Verdict::Healthy;
    if is_healthy(sender) || !is_healthy(&draft.report) {
        return draft;
    }
    let Draft { mut payload, origins, .. } = draft;
    payload.texts.push(Named { name: "unjudged".to_owned(), text: UnjudgedKind::Text.remark() });
    Draft::new(payload, origins)
}
