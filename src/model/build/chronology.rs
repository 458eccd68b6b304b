//! Which of two outputs is newer: by their own versions, ages and times, else by their place in a text, else by the order of pastes.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

use crate::base::kind::Kind;
use crate::base::span::Span;
use crate::base::strings::has_random_end;
use crate::base::time::Stamp;
use crate::model::build::observed::{Observed, same};
use crate::model::build::part::{Part, Parts};

/// A loop can print an object thousands of times, so each sighting is compared only with the next few.
pub(super) const MAX_COMPARED: usize = 8;

/// The folder of the texts in a link. Two runs of a command keep the order in which the sender pasted them.
const SHARED: &str = "shared/";

/// For each kind of sign, the strongest first: how many more objects show the first output as newer than the second.
type Votes = [i64; 4];

pub(super) struct Chronology<'a> {
    pub parts: &'a Parts,
    is_successive: bool,
    /// The last command that selected another cluster.
    switch: Option<Span>,
    /// The pairs of outputs that show the same pod with a generated name, and so are of one place.
    with_common_pod: BTreeSet<(u32, u32)>,
    of_sources: BTreeMap<(u32, u32), Votes>,
    /// For two outputs in one text.
    of_parts: BTreeMap<(u32, u32), Votes>,
}

impl<'a> Chronology<'a> {
    /// `seen` is sorted.
    pub(super) fn new(seen: &[Observed], parts: &'a Parts, is_successive: bool, switch: Option<Span>) -> Self {
        let mut chronology =
            Self { parts, is_successive, switch, with_common_pod: BTreeSet::new(), of_sources: BTreeMap::new(), of_parts: BTreeMap::new() };
        for sightings in seen.chunk_by(same).filter(|sightings| sightings.len() > 1) {
            for (index, one) in sightings.iter().enumerate() {
                for other in sightings.iter().skip(index + 1).take(MAX_COMPARED) {
                    chronology.vote(one, other);
                }
            }
        }
        chronology
    }

    /// `Greater` if the first part is newer; `Equal` if they are one moment, if nothing shows their order, or if they may be of two places.
    pub(super) fn compare(&self, one: u32, other: u32) -> Ordering {
        let Some((first, second)) = self.parts.get(one).zip(self.parts.get(other)) else { return Ordering::Equal };
        let sources = (first.first.source.0, second.first.source.0);
        let is_corrected = [first, second].iter().any(|part| part.context.told.as_ref().is_some_and(|correction| correction.at.is_some()));
        let by_user = if is_corrected { known(self.parts.printed(one), self.parts.printed(other)) } else { Ordering::Equal };
        let has_common_pod = self.with_common_pod.contains(&(one.min(other), one.max(other)));
        if self.is_switched(first, second) || !has_common_pod && may_be_apart(first, second) {
            return by_user;
        }
        if sources.0 == sources.1 {
            return by_user.then(count(&self.of_parts, (one, other))).then(one.cmp(&other));
        }
        let paths = [first, second].map(|part| &*part.context.path);
        let are_pastes = self.is_successive || paths.iter().all(|path| path.starts_with(SHARED)) && first.has_command_of(second);
        // The files of a folder or an archive were not pasted one after the other.
        let [own, its] = paths.map(|path| path.trim_start_matches(SHARED).split_once('/').map(|(folder, _)| folder));
        let by_paste = if are_pastes && (own.is_none() || own != its) { sources.0.cmp(&sources.1) } else { Ordering::Equal };
        by_user.then(count(&self.of_sources, sources)).then(by_paste)
    }

    pub(super) fn is_newer(&self, one: u32, other: u32) -> bool {
        self.compare(one, other).is_gt()
    }

    /// Whether the user selected another cluster between two outputs, and their commands do not name the same one.
    fn is_switched(&self, one: &Part, other: &Part) -> bool {
        let is_same = one.context.asked.context.is_some() && one.context.asked.context == other.context.asked.context;
        !is_same && self.switch.is_some_and(|switch| (one.first < switch) != (other.first < switch))
    }

    fn vote(&mut self, one: &Observed, other: &Observed) {
        let source = |observed: &Observed| self.parts.get(observed.part).map_or(0, |part| part.first.source.0);
        let sources = (source(one), source(other));
        let by_version = known(one.what.version(), other.what.version());
        let by_age = known(one.what.age(), other.what.age());
        // Any other object may have been deleted and created again, and is then younger in the newer output.
        let is_unique = one.what.id().is_some_and(|id| id.kind == Kind::Node || id.kind == Kind::Pod && has_random_end(&id.name));
        let is_node = one.what.id().is_some_and(|id| id.kind == Kind::Node);
        if is_unique && !is_node {
            self.with_common_pod.insert((one.part.min(other.part), one.part.max(other.part)));
        }
        let if_unique = |order: Ordering| if is_unique { order } else { Ordering::Equal };
        if sources.0 == sources.1 {
            return add(
                &mut self.of_parts,
                (one.part, other.part),
                &[by_version, if is_node { Ordering::Equal } else { if_unique(by_age) }],
            );
        }
        let ((count, ago), (its_count, its_ago)) = (one.what.restarts(), other.what.restarts());
        let have_states = one.what.is_healthy().and(other.what.is_healthy()).is_some();
        let by_life = if have_states { by_age.then(count.cmp(&its_count)).then(known(ago, its_ago)) } else { by_age };
        let by_time = known(self.instant(one, other), self.instant(other, one));
        // The order of pastes is the better sign for an object that may have been created again.
        let by_any_life = if self.is_successive { Ordering::Equal } else { by_life };
        add(&mut self.of_sources, sources, &[by_version, if_unique(by_life), by_time, by_any_life]);
    }

    /// The earliest time at which a sighting can have been printed. An age gives one if the other sighting dates the creation or last exit.
    fn instant(&self, own: &Observed, other: &Observed) -> Option<Stamp> {
        let by_age = other.what.created().zip(own.what.age()).map(|(created, age)| Stamp(created.0 + age));
        let (count, ago) = own.what.restarts();
        let by_exit = other.what.ended().filter(|(restarts, _)| *restarts == count).zip(ago).map(|((_, exit), ago)| Stamp(exit.0 + ago));
        by_age.max(by_exit).max(self.parts.printed(own.part))
    }
}

/// Whether two commands may have asked different clusters or namespaces, whose objects can have the same names.
fn may_be_apart(one: &Part, other: &Part) -> bool {
    let (own, its) = (&one.context.asked, &other.context.asked);
    if !one.context.command_seen || !other.context.command_seen {
        return false;
    }
    let hosts_differ = one.context.typed.target_host().zip(other.context.typed.target_host()).is_some_and(|(own, its)| own != its)
        || one.context.typed.remote != other.context.typed.remote;
    let is_same_question =
        own.verb == "get" && (&own.verb, &own.resources, own.all_namespaces) == (&its.verb, &its.resources, its.all_namespaces);
    let namespaces_differ = one.context.namespace().unwrap_or("default") != other.context.namespace().unwrap_or("default");
    own.context != its.context || own.context.is_none() && hosts_differ || is_same_question && namespaces_differ
}

fn known<T: Ord>(one: Option<T>, other: Option<T>) -> Ordering {
    one.zip(other).map_or(Ordering::Equal, |(one, other)| one.cmp(&other))
}

fn add(all: &mut BTreeMap<(u32, u32), Votes>, (one, other): (u32, u32), signs: &[Ordering]) {
    if one == other || signs.iter().all(|sign| sign.is_eq()) {
        return;
    }
    for (pair, direction) in [((one, other), 1), ((other, one), -1)] {
        for (votes, sign) in all.entry(pair).or_default().iter_mut().zip(signs) {
            *votes += direction * *sign as i64;
        }
    }
}

fn count(all: &BTreeMap<(u32, u32), Votes>, pair: (u32, u32)) -> Ordering {
    all.get(&pair).map_or(Ordering::Equal, |votes| votes.cmp(&Votes::default()))
}
