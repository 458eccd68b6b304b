//! Joins candidates that say the same about several objects.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::catalogue::chain::Chain;
use crate::diagnose::candidate::Candidate;
use crate::diagnose::finding::Finding;
use crate::diagnose::read::{Message, Messages};
use crate::model::object_ref::ObjectRef;

/// The objects of a candidate that absorbs others, of which there may be thousands. It starts empty, and [`absorb`] fills it.
pub(super) type Objects = BTreeSet<ObjectRef>;

/// Renders the title of a message without its subject. Messages with the same id and title are duplicates.
pub(crate) type TitleOf = fn(&Messages<'_>, &Message<'_>, &Chain) -> Phrase;

/// How many lines of one meaning are quoted.
const MAX_QUOTES: usize = 7;

/// One candidate for all messages with the same meaning and the same values, led by the clearest.
pub(super) fn join_same_meaning(messages: &Messages<'_>, mut candidates: Vec<Candidate>, title_of: TitleOf) -> Vec<Candidate> {
    let clarity = |it: &Candidate| {
        let statement = &messages.get(*it.messages.first()?)?.statement;
        Some((Reverse(it.finding.severity), Reverse(statement.level), statement.age_secs.unwrap_or_default(), statement.span))
    };
    candidates.sort_by_key(clarity);
    // A summary of a message lacks its values, and adds nothing if the message itself is there.
    let has_values = |it: &Candidate| it.chain().is_some_and(|chain| !chain.outer.slots.is_empty() || chain.inner.is_some());
    let with_values: BTreeSet<String> = candidates.iter().filter(|it| has_values(it)).map(|it| it.finding.rule.clone()).collect();
    let mut joined: Vec<Candidate> = Vec::new();
    let mut places: BTreeMap<_, (usize, Objects)> = BTreeMap::new();
    let (detailed, summaries): (Vec<_>, Vec<_>) = candidates.into_iter().partition(has_values);
    for candidate in detailed.into_iter().chain(summaries) {
        let Some(title) = candidate.reading.as_ref().and_then(|it| Some(title_of(messages, messages.get(it.message)?, &it.chain))) else {
            continue;
        };
        let key = (candidate.finding.rule.clone(), title);
        if let Some((first, objects)) = places.get_mut(&key).and_then(|(at, objects)| Some((joined.get_mut(*at)?, objects))) {
            absorb(first, &candidate, objects);
        } else if has_values(&candidate) || !with_values.contains(&candidate.finding.rule) {
            places.insert(key, (joined.len(), Objects::new()));
            joined.push(candidate);
        }
    }
    joined
}

/// Joins adjacent findings of one rule that have the same text, as when each API server lacks the same flag. The commands of the first are
/// kept.
pub(super) fn join_same_words(candidates: Vec<Candidate>) -> Vec<Candidate> {
    let is_same = |one: &Finding, other: &Finding| {
        (&one.rule, one.severity, one.confidence) == (&other.rule, other.severity, other.confidence)
            && (&one.title, &one.why, &one.fix) == (&other.title, &other.why, &other.fix)
    };
    let mut joined: Vec<Candidate> = Vec::with_capacity(candidates.len());
    let mut objects = Objects::new();
    for candidate in candidates {
        if let Some(last) = joined.last_mut().filter(|last| last.reading.is_none() && is_same(&last.finding, &candidate.finding)) {
            absorb(last, &candidate, &mut objects);
        } else {
            objects.clear();
            joined.push(candidate);
        }
    }
    joined
}

/// Adds the objects and the evidence of another candidate.
pub(super) fn absorb(into: &mut Candidate, other: &Candidate, objects: &mut Objects) {
    let finding = &mut into.finding;
    if objects.is_empty() {
        objects.extend(finding.objects().cloned());
    }
    if other.rule.is_some() || finding.evidence.iter().count() < MAX_QUOTES {
        other.finding.evidence.iter().for_each(|it| finding.evidence.add(it.span, it.note.clone()));
    }
    for object in other.finding.objects().filter(|id| id.kind != Kind::Cluster) {
        let is_new = objects.insert(object.clone());
        if finding.subject.kind == Kind::Cluster && finding.also.is_empty() && into.reading.is_some() {
            finding.subject = object.clone();
        } else if is_new {
            finding.also.push(object.clone());
        }
    }
    into.messages.extend(&other.messages);
}
