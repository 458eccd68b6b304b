//! Joins candidates that say the same about several objects.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::stem_of;
use porthole_catalogue::schema::Speaker;
use porthole_model::spec::may_be_same_namespace;

use crate::prelude::*;
use crate::read::Input;

/// The objects of a candidate that absorbs others, of which there may be thousands. It starts empty, and [`absorb`] fills it.
pub(super) type Objects = BTreeSet<ObjectRef>;

/// How many lines of one meaning are quoted.
const MAX_QUOTES: usize = 7;

/// One candidate for all messages with the same meaning and the same values, led by the clearest.
pub(super) fn join_same_meaning(input: &Input<'_>, mut candidates: Vec<Candidate>) -> Vec<Candidate> {
    let clarity = |it: &Candidate| {
        let message = input.message(*it.messages.first()?)?;
        let statement = &message.statement;
        // The order of the files in an archive is arbitrary.
        let collected_subject = message.is_collected().then(|| it.subject.clone());
        // A Deployment repeats the condition of its ReplicaSet. It stays the subject, whichever was printed last.
        let is_revision = it.subject.kind == Kind::ReplicaSet;
        let age = statement.age_secs.unwrap_or_default();
        Some((Reverse(it.severity), Reverse(statement.level), age, is_revision, collected_subject, statement.span))
    };
    candidates.order_by_key(clarity);
    // A summary of a message lacks its values, and adds nothing if the message itself is there.
    let has_values = |it: &Candidate| it.chain().is_some_and(|chain| !chain.outer.slots.is_empty() || chain.inner.is_some());
    let with_values: BTreeSet<&str> = candidates.iter().filter(|it| has_values(it)).map(|it| it.id).collect();
    // With a single namespace, a message that names none is from the same.
    let is_spread = candidates.iter().filter_map(|it| own_namespace(input, it)).collect::<BTreeSet<_>>().len() > 1;
    let mut joined: Vec<Candidate> = Vec::new();
    let mut places: BTreeMap<_, (usize, Objects)> = BTreeMap::new();
    let (detailed, summaries): (Vec<_>, Vec<_>) = candidates.into_iter().partition(has_values);
    for candidate in detailed.into_iter().chain(summaries) {
        let namespace = own_namespace(input, &candidate).filter(|_| is_spread).map(str::to_owned);
        // Resources of different kinds in the same state can be the steps of one chain.
        let kind = (candidate.subject.kind.is_custom() && candidate.depth <= Depth::State).then(|| stem_of(candidate.subject.kind.name()));
        let key = (candidate.id, candidate.title.clone(), namespace, kind);
        if let Some((first, objects)) = places.get_mut(&key).and_then(|(at, objects)| Some((joined.get_mut(*at)?, objects))) {
            absorb(first, &candidate, objects);
        } else if has_values(&candidate) || !with_values.contains(&candidate.id) {
            places.insert(key, (joined.len(), Objects::new()));
            joined.push(candidate);
        }
    }
    joined
}

/// The namespace to which a fault is confined. The same words in another one are about another database, Service or ConfigMap,
/// unless they are about a part of the cluster that all namespaces share.
fn own_namespace<'c>(input: &Input<'_>, candidate: &'c Candidate) -> Option<&'c str> {
    let message = input.message(*candidate.messages.first()?)?;
    // The full name of a Service means the same in every namespace.
    if message.statement.text.contains(".svc") {
        return None;
    }
    let mut sites = candidate.chain().into_iter().flat_map(|chain| chain.outer.entry.site());
    let is_shared = sites.any(|site| match site {
        Site::Pod | Site::Service | Site::Config | Site::Entry | Site::External | Site::Kubectl => false,
        // A short name means something else in each namespace.
        Site::Dns => message.speaker != Some(Speaker::Pod),
        _ => true,
    });
    candidate.subject.namespace.as_deref().filter(|_| !is_shared)
}

/// Joins adjacent findings of one rule that have the same text, as when each API server lacks the same flag. The commands of the first are
/// kept.
pub(super) fn join_same_words(candidates: Vec<Candidate>) -> Vec<Candidate> {
    let is_same = |one: &Candidate, other: &Candidate| {
        (one.id, one.severity, one.confidence) == (other.id, other.severity, other.confidence)
            && may_be_same_namespace(one.subject.namespace.as_deref(), other.subject.namespace.as_deref())
            && (&one.title, &one.why, &one.fix) == (&other.title, &other.why, &other.fix)
    };
    let mut joined: Vec<Candidate> = Vec::with_capacity(candidates.len());
    let mut objects = Objects::new();
    for candidate in candidates {
        if let Some(last) = joined.last_mut().filter(|last| last.reading.is_none() && is_same(last, &candidate)) {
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
    if objects.is_empty() {
        objects.extend(into.objects().cloned());
    }
    if other.chain().is_none() || into.evidence.iter().count() < MAX_QUOTES {
        other.evidence.iter().for_each(|it| into.evidence.add(it.span, it.note.clone()));
    }
    for object in other.objects().filter(|id| id.kind != Kind::Cluster) {
        let is_new = objects.insert(object.clone());
        if into.subject.kind == Kind::Cluster && into.also.is_empty() && into.reading.is_some() {
            into.subject = object.clone();
        } else if is_new {
            into.also.push(object.clone());
        }
    }
    into.messages.extend(&other.messages);
}
