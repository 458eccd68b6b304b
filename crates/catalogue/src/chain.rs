//! Reads an error as a chain: the outer words say what failed, and the innermost say why.

use std::cmp::Reverse;

use porthole_base::strings::contains_word;

use crate::complaint::is_of_people;
use crate::doubt::{is_doubtful, is_ordinary};
use crate::entry::{Entry, Harm};
use crate::fact::{Fact, Topic};
use crate::finder::Match;
use crate::phase::Phase;
use crate::schema::{Role, Speaker, Tag, When};
use crate::target::Target;
use crate::terms::{Term, named_in};
use crate::{Circumstances, Meaning, finder};

/// The meaning of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chain {
    /// The entry that represents the message: the wrapper if there is one, else the cause itself.
    pub outer: Meaning,
    /// The cause inside a wrapper.
    pub inner: Option<Meaning>,
    /// What the speaker tried to reach or open.
    pub target: Target,
    /// Whether the entry's texts were written for another speaker, and no other entry matches.
    pub is_for_other_speaker: bool,
    /// Whether a parser has named the entry, so that no pattern was matched.
    pub is_stated: bool,
    pub fit: Fit,
}

/// How well a message fits the pattern of its entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fit {
    Exact,
    /// The line ends before the pattern does.
    Cut,
    /// The rest of the clause does not fit the entry, or nothing shows the entry's product.
    Doubtful,
    /// The entry is about a different product from the one that the input shows.
    OtherProduct,
}

/// Who wrote a message, and what the rest of the text shows.
#[derive(Clone, Copy)]
pub struct Context<'a> {
    pub circumstances: Circumstances<'a>,
    pub speaker: Option<Speaker>,
    /// Whether an application wrote it, and not a component of the cluster.
    pub is_application: bool,
    /// Whether a fact of a variant's condition holds.
    pub holds: &'a dyn Fn(&Fact) -> bool,
    /// Whether the input shows a product; `None` if it shows none of that family.
    pub shows: &'a dyn Fn(&Term) -> Option<bool>,
}

impl Chain {
    /// The chain of a single entry.
    pub fn of(meaning: Meaning) -> Self {
        Self { outer: meaning, inner: None, target: Target::default(), is_for_other_speaker: false, is_stated: false, fit: Fit::Exact }
    }

    /// The innermost meaning.
    pub fn cause(&self) -> &Meaning {
        self.inner.as_ref().unwrap_or(&self.outer)
    }

    /// The wrapper sets the severity, unless the cause is both specific and critical.
    pub fn harm(&self) -> Harm {
        if self.cause().entry.harm == Harm::Critical && !self.cause().entry.general { Harm::Critical } else { self.outer.entry.harm }
    }

    pub fn is_doubted(&self) -> bool {
        matches!(self.fit, Fit::Doubtful | Fit::OtherProduct)
    }

    /// Whether only fallback entries matched, or the match is in doubt.
    pub fn is_vague(&self) -> bool {
        self.outer.entry.general && self.cause().entry.general || self.is_doubted()
    }

    pub fn has_tag(&self, tag: Tag) -> bool {
        self.outer.entry.has_tag(tag) || self.cause().entry.has_tag(tag)
    }
}

/// The chain in a message; `None` if no entry matches.
pub fn read(text: &str, context: Context<'_>) -> Option<Chain> {
    let (mut all, normalised) = finder().find_all(text, context.circumstances);
    all.retain(|it| !(context.is_application && it.meaning.entry.is_about_cluster()));
    let well_typed: Vec<&str> =
        all.iter().filter(|found| !found.is_mistyped && !found.meaning.slots.is_empty()).map(|found| found.meaning.entry.id).collect();
    all.retain(|found| !found.is_mistyped || !well_typed.contains(&found.meaning.entry.id));
    let fits = |it: &Match| it.meaning.entry.is_true_for(context.speaker);
    let (mut excluded, all): (Vec<Match>, Vec<Match>) = all.into_iter().partition(|it| it.is_excluded);
    // `unless` keeps a generic cause from explaining the lines of known programs on its own. It is still the cause inside their wrappers.
    excluded.retain(|it| role(it) == Role::Generic && !it.meaning.entry.general && fits(it));
    let (fitting, others): (Vec<Match>, Vec<Match>) = all.into_iter().partition(fits);
    let is_for_other_speaker = fitting.is_empty();
    let matches = if is_for_other_speaker { others } else { fitting };
    let lead = first_outcome(worst_clause(heaviest(matches.iter())?, &matches, &normalised), &matches);
    let (outer, inner) = match role(lead) {
        Role::Generic => around_generic(lead, &matches),
        Role::Wrapper | Role::Outcome | Role::State if is_alarm(lead.meaning.entry) => {
            let causes = [cause_inside(lead, &matches), cause_inside(lead, &excluded)];
            (lead, causes.into_iter().flatten().min_by_key(|it| it.meaning.entry.general))
        }
        _ => (lead, None),
    };
    let outer = inner_wrapper(outer, inner, &matches).unwrap_or(outer);
    let doubt = if inner.is_none() { doubt(outer, &normalised, context) } else { None };
    let fit = doubt.unwrap_or(if outer.is_cut { Fit::Cut } else { Fit::Exact });
    let target = Target::in_message(normalised.get(..end(inner.unwrap_or(outer))).unwrap_or_default());
    let meaning = |it: &Match| with_variant(it.meaning.clone(), text, context);
    Some(Chain { outer: meaning(outer), inner: inner.map(meaning), target, is_for_other_speaker, is_stated: false, fit })
}

/// The chain of a message whose entry and values a parser has stated. The cause of a wrapper is in its slot `reason`.
pub fn stated(outer: Meaning, context: Context<'_>) -> Chain {
    let reason = outer.slot("reason").filter(|_| outer.entry.role() == Role::Wrapper).unwrap_or_default();
    let is_cause = |it: &Chain| is_alarm(it.cause().entry) && matches!(it.cause().entry.role(), Role::Cause | Role::Generic);
    let inside = read(&reason, context).filter(is_cause);
    let slots = outer.slots.clone();
    let holds = |fact: &Fact| {
        fact.topic == Topic::Slot && slots.iter().any(|(slot, _)| fact.values.iter().any(|name| name == slot)) || (context.holds)(fact)
    };
    Chain {
        inner: inside.as_ref().map(|it| it.cause().clone()),
        target: inside.map_or_default(|it| it.target),
        is_stated: true,
        ..Chain::of(with_variant(outer, &reason, Context { holds: &holds, ..context }))
    }
}

/// People surround a message with their own words, and a program or an event reason that an entry asks for is a second sign.
fn doubt(found: &Match, text: &str, context: Context<'_>) -> Option<Fit> {
    let (entry, Circumstances { program, reason, .. }) = (found.meaning.entry, context.circumstances);
    let has_second_sign = program.is_some() && !entry.by.is_empty() || reason.is_some() && !entry.reason.is_empty();
    if !is_alarm(entry) || has_second_sign || context.speaker == Some(Speaker::Person) || is_of_people(text) {
        return None;
    }
    if is_ordinary(found, text) {
        let products = named_in(entry.en.title).into_iter().filter(|term| term.is_product());
        match products.map(context.shows).max() {
            Some(None) => return Some(Fit::Doubtful),
            Some(Some(false)) => return Some(Fit::OtherProduct),
            _ => {}
        }
    }
    is_doubtful(found, text).then_some(Fit::Doubtful)
}

/// Of two outcomes in one chain, the first says which run failed. The second only says how it ended.
fn first_outcome<'a>(lead: &'a Match, matches: &'a [Match]) -> &'a Match {
    let is_outcome = |found: &Match| role(found) == Role::Outcome && is_alarm(found.meaning.entry) && !found.meaning.entry.general;
    let is_worse = |found: &Match| found.meaning.entry.harm == Harm::Critical && lead.meaning.entry.harm != Harm::Critical;
    heaviest(matches.iter().filter(|found| is_outcome(lead) && is_outcome(found) && is_worse(found) && end(found) <= start(lead)))
        .unwrap_or(lead)
}

/// If the lead match is harmless, prefers a fault in another clause of the same list.
fn worst_clause<'a>(lead: &'a Match, matches: &'a [Match], text: &str) -> &'a Match {
    if is_alarm(lead.meaning.entry) {
        return lead;
    }
    let is_listed_apart = |it: &&Match| {
        let between = text.get(end(lead)..start(it)).or_else(|| text.get(end(it)..start(lead)));
        let in_list =
            text.get(..start(lead).min(start(it))).is_some_and(|before| before.matches('[').count() > before.matches(']').count());
        between.is_some_and(|words| words.contains("; ") || in_list && words.contains(", "))
    };
    heaviest(matches.iter().filter(|it| is_alarm(it.meaning.entry)).filter(is_listed_apart)).unwrap_or(lead)
}

/// Resolves a lead match that is a generic cause. A specific cause next to it replaces it; a wrapper before it becomes the outer match.
fn around_generic<'a>(lead: &'a Match, matches: &'a [Match]) -> (&'a Match, Option<&'a Match>) {
    let beside = || matches.iter().filter(|it| is_alarm(it.meaning.entry) && !overlaps(it, lead));
    // A cause that begins earlier has read the context too, even if it shares its last words with the generic one.
    let is_cause = |it: &&Match| role(it) == Role::Cause && is_alarm(it.meaning.entry) && !it.meaning.entry.general;
    // So has one that spells out the value in the first slot of the generic one, such as a well-known address.
    let spells_slot = |(from, to): (usize, usize)| lead.literals.get(1).is_some_and(|(next, _)| from == start(lead) && to >= *next);
    let has_own_words =
        |it: &&Match| !overlaps(it, lead) || it.literals.first().is_some_and(|first| first.1 < start(lead) || spells_slot(*first));
    if let Some(cause) = heaviest(matches.iter().filter(is_cause).filter(has_own_words)) {
        return (cause, None);
    }
    let wrapper = heaviest(beside().filter(|it| role(it) == Role::Wrapper && !it.meaning.entry.general && start(it) < start(lead)));
    let is_as_specific = |it: &Match| !it.meaning.entry.general || lead.meaning.entry.general;
    let cause = innermost(beside().filter(|it| role(it) == Role::Generic && is_as_specific(it) && start(it) >= end(lead)));
    // A second wording of the same cause that follows directly would take the last word of the first for its slot.
    let cause = cause.filter(|it| it.meaning.entry.id != lead.meaning.entry.id || start(it) > end(lead));
    match wrapper {
        Some(wrapper) => (wrapper, Some(cause.unwrap_or(lead))),
        None => (cause.unwrap_or(lead), None),
    }
}

/// A second wrapper between the first and the cause names the step that failed. It has the better fix if it was written for that cause.
fn inner_wrapper<'a>(outer: &Match, cause: Option<&Match>, matches: &'a [Match]) -> Option<&'a Match> {
    let cause = cause.filter(|_| role(outer) == Role::Wrapper)?;
    let is_between = |it: &&Match| role(it) == Role::Wrapper && start(it) >= end(outer) && start(it) < start(cause);
    let knows_more = |it: &&Match| it.meaning.entry.covers(cause.meaning.entry) && !outer.meaning.entry.covers(it.meaning.entry);
    heaviest(matches.iter().filter(is_between).filter(knows_more))
}

/// The cause that follows the words of a wrapper. One that the wrapper's own pattern includes is already explained by it.
fn cause_inside<'a>(wrapper: &Match, matches: &'a [Match]) -> Option<&'a Match> {
    let inside = || matches.iter().filter(|it| is_alarm(it.meaning.entry) && last_start(it) > start(wrapper) && !ends_within(it, wrapper));
    heaviest(inside().filter(|it| role(it) == Role::Cause && !it.meaning.entry.general))
        .or_else(|| innermost(inside().filter(|it| matches!(role(it), Role::Generic | Role::Cause))))
}

/// Of equally heavy matches, the first in the catalogue.
pub(super) fn heaviest<'a>(matches: impl Iterator<Item = &'a Match>) -> Option<&'a Match> {
    matches.min_by_key(|it| Reverse(it.weight))
}

/// The match that ends last, or a more specific one of the same words. Fallback entries count only if there is no other.
fn innermost<'a>(matches: impl Iterator<Item = &'a Match> + Clone) -> Option<&'a Match> {
    let last = matches.clone().max_by_key(|it| (!it.meaning.entry.general, end(it)))?;
    heaviest(matches.filter(|it| overlaps(it, last)))
}

fn with_variant(meaning: Meaning, text: &str, context: Context<'_>) -> Meaning {
    let any = |list: &[String], test: &dyn Fn(&str) -> bool| list.is_empty() || list.iter().any(|it| test(it));
    // The kubelet reports a failed pull or mount, but the failing call is not its own.
    let program = || context.circumstances.program.filter(|_| Phase::of(&text.to_ascii_lowercase(), context.circumstances).is_none());
    let applies = |when: &When| {
        (when.speakers.is_empty() || context.speaker.is_some_and(|speaker| when.speakers.contains(&speaker)))
            && any(&when.programs, &|prefix| program().is_some_and(|program| program.starts_with(prefix)))
            && any(&when.contains, &|words| contains_word(text, &words.to_lowercase()))
            && (when.facts.is_empty() || when.facts.iter().any(context.holds))
    };
    let variant = meaning.entry.variants().iter().find(|(when, _)| applies(when));
    Meaning { entry: variant.map_or(meaning.entry, |(_, entry)| entry), ..meaning }
}

fn role(it: &Match) -> Role {
    it.meaning.entry.role()
}

fn is_alarm(entry: &Entry) -> bool {
    matches!(entry.harm, Harm::Critical | Harm::Warning)
}

fn start(it: &Match) -> usize {
    it.literals.first().map_or(0, |literal| literal.0)
}

fn last_start(it: &Match) -> usize {
    it.literals.last().map_or(0, |literal| literal.0)
}

fn end(it: &Match) -> usize {
    it.literals.last().map_or(0, |literal| literal.1)
}

/// Patterns share separators such as `: `, which is no overlap.
const SEPARATOR_LEN: usize = 3;

fn intersects(one: (usize, usize), other: (usize, usize)) -> bool {
    one.1.min(other.1).saturating_sub(one.0.max(other.0)) > SEPARATOR_LEN
}

fn overlaps(one: &Match, other: &Match) -> bool {
    one.literals.iter().any(|a| other.literals.iter().any(|b| intersects(*a, *b)))
}

/// Whether the last words of a match are among those of another.
fn ends_within(it: &Match, other: &Match) -> bool {
    let last = it.literals.iter().rfind(|(from, to)| to - from > SEPARATOR_LEN);
    last.is_none_or(|last| other.literals.iter().any(|literal| intersects(*last, *literal)))
}
