//! Orders the outputs of an input: by [their objects](crate::newer), else by their place in a text, else by the order in which the
//! page received them. The arguments of the terminal program have no order, and the files of a dump are one moment.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::span::{SourceId, Span};
use porthole_base::time::Stamp;

use crate::build::observed::Observation;
use crate::build::observed::{Observed, same};
use crate::build::part::{Part, Parts};
use crate::build::texts::{DumpTimes, SHARED, is_paste};
use crate::identity::WorkloadId;
use crate::newer::{Dates, Signs, known};
use crate::query::workload::replica_set;

/// A loop can print an object thousands of times, so each sighting is compared only with the next few.
pub(super) const MAX_COMPARED: usize = 8;

#[derive(Clone)]
pub(super) struct Chronology<'a> {
    pub parts: &'a Parts,
    is_successive: bool,
    /// The last command that selected another cluster.
    switch: Option<Span>,
    of_parts: BTreeMap<(u32, u32), Signs>,
    /// The same for whole texts.
    of_texts: BTreeMap<(SourceId, SourceId), Signs>,
    pub dumps: BTreeMap<Span, DumpTimes>,
    /// The time that each text has reached, by its own times and its ages.
    reached: BTreeMap<SourceId, Stamp>,
    /// The latest time at which the ages in a table allow it to have been printed.
    printed_by: BTreeMap<u32, Stamp>,
    /// The texts with a pod of a revision that no dump has.
    with_new_revision: BTreeSet<SourceId>,
}

impl<'a> Chronology<'a> {
    /// `seen` is sorted.
    pub(super) fn new(seen: &[Observed], parts: &'a Parts, is_successive: bool, switch: Option<Span>) -> Self {
        let mut chronology = Self {
            parts,
            is_successive,
            switch,
            of_parts: BTreeMap::new(),
            of_texts: BTreeMap::new(),
            dumps: parts.dump_times(),
            reached: BTreeMap::new(),
            printed_by: BTreeMap::new(),
            with_new_revision: texts_with_new_revision(seen, parts),
        };
        for part in &parts.all {
            chronology.reach(part.text, part.newest.as_ref().map(|time| time.value));
        }
        for sightings in seen.chunk_by(same).filter(|sightings| sightings.len() > 1) {
            for (index, one) in sightings.iter().enumerate() {
                for other in sightings.iter().skip(index + 1).take(MAX_COMPARED) {
                    chronology.vote(one, other);
                }
            }
        }
        chronology
    }

    /// The same order for a copy of the parts.
    pub(super) fn with_parts(&self, parts: &'a Parts) -> Self {
        Self { parts, ..self.clone() }
    }

    /// `Greater` if the first part is newer; `Equal` if they are one moment, if nothing shows their order, or if they may be of two places.
    pub(super) fn compare(&self, one: u32, other: u32) -> Ordering {
        let Some((first, second)) = self.parts.get(one).zip(self.parts.get(other)) else { return Ordering::Equal };
        let is_corrected =
            [first, second].iter().any(|part| part.context.correction.as_ref().is_some_and(|correction| correction.at.is_some()));
        let by_user = if is_corrected { known(self.parts.printed(one), self.parts.printed(other)) } else { Ordering::Equal };
        if by_user.is_ne() || self.is_switched(first, second) || (!self.signs(one, other).has_common_pod && may_be_apart(first, second)) {
            return by_user;
        }
        let (by_contents, by_position) = if first.text != second.text {
            (self.order_of_texts((one, first), (other, second)), self.order_of_inputs(first, second))
        } else if first.dump.is_some() && first.dump == second.dump && first.first.source != second.first.source {
            return Ordering::Equal;
        } else {
            (self.signs(one, other).order(), one.cmp(&other))
        };
        let later_first = if by_position.is_gt() { self.signs(one, other) } else { self.signs(other, one) };
        by_contents.then(if later_first.allows_first_newer() { by_position } else { Ordering::Equal })
    }

    /// What the contents of two texts show. A dump has one time for all its files, also for those that share no object with the other text.
    fn order_of_texts(&self, (one, first): (u32, &Part), (other, second): (u32, &Part)) -> Ordering {
        let signs = self.of_texts.get(&(first.text, second.text)).copied().unwrap_or_default();
        let by_time = match (self.time_of_dump(first), self.time_of_dump(second)) {
            (None, None) => return signs.order(),
            (Some(own), Some(its)) => own.cmp(&its),
            (None, Some(time)) => self.compare_with_dump(one, first, time),
            (Some(time), None) => self.compare_with_dump(other, second, time).reverse(),
        };
        signs.order_by_objects().then(by_time)
    }

    fn time_of_dump(&self, part: &Part) -> Option<Stamp> {
        self.dumps.get(&part.dump?)?.newest
    }

    /// The times in an output show only that it is not older than they are, so only its ages can place it before a dump.
    fn compare_with_dump(&self, number: u32, part: &Part, dumped: Stamp) -> Ordering {
        if self.printed_by.get(&number).is_some_and(|latest| *latest < dumped) {
            Ordering::Less
        } else if self.reached.get(&part.text).is_some_and(|time| *time > dumped) || self.with_new_revision.contains(&part.text) {
            Ordering::Greater
        } else {
            Ordering::Equal
        }
    }

    /// The longest time that can have passed between two outputs, in seconds.
    pub(super) fn max_secs_between(&self, older: u32, newer: u32) -> i64 {
        self.signs(newer, older).max_secs()
    }

    fn signs(&self, first: u32, second: u32) -> Signs {
        self.of_parts.get(&(first, second)).copied().unwrap_or_default()
    }

    /// The order in which the page received two texts. A link keeps it for pastes, and for two runs of a command.
    fn order_of_inputs(&self, first: &Part, second: &Part) -> Ordering {
        let are_shared = first.context.path.starts_with(SHARED) && second.context.path.starts_with(SHARED);
        let later = if first.first < second.first { second } else { first };
        let has_order = self.is_successive || (are_shared && (is_paste(&later.context.path, false) || first.has_command_of(second)));
        // The files of a folder or an archive were not added one after the other.
        if has_order && !are_in_one_folder(first, second) { first.first.source.cmp(&second.first.source) } else { Ordering::Equal }
    }

    /// Whether all outputs are in one text, or were added one after the other.
    pub(super) fn is_sequence(&self) -> bool {
        let mut neighbours = self.parts.all.array_windows();
        neighbours.all(|[first, second]| first.text == second.text || self.order_of_inputs(first, second).is_ne())
    }

    pub(super) fn is_newer(&self, one: u32, other: u32) -> bool {
        self.compare(one, other).is_gt()
    }

    /// Whether the user selected another cluster between two outputs, and their commands do not name the same one.
    fn is_switched(&self, one: &Part, other: &Part) -> bool {
        let is_same = one.context.asked.context.is_some() && one.context.asked.context == other.context.asked.context;
        !is_same && self.switch.is_some_and(|switch| (one.first < switch) != (other.first < switch))
    }

    /// Notes what two sightings of one object show about their outputs, for both orders.
    fn vote(&mut self, one: &Observed, other: &Observed) {
        let Some((own, its)) = self.parts.get(one.part).zip(self.parts.get(other.part)).filter(|_| one.part != other.part) else { return };
        let (mut first, mut second) = (one.what.dates(&own.versions), other.what.dates(&its.versions));
        self.of_parts.entry((one.part, other.part)).or_default().add(&first, &second);
        self.of_parts.entry((other.part, one.part)).or_default().add(&second, &first);
        if own.text != its.text {
            (first.printed, second.printed) = (self.parts.printed(one.part), self.parts.printed(other.part));
            self.of_texts.entry((own.text, its.text)).or_default().add(&first, &second);
            self.of_texts.entry((its.text, own.text)).or_default().add(&second, &first);
            self.date_table(one.part, own.text, &first, &second);
            self.date_table(other.part, its.text, &second, &first);
        }
    }

    /// Notes when a row was printed, by its age and the times that another output gives for its pod.
    fn date_table(&mut self, part: u32, text: SourceId, row: &Dates, other: &Dates) {
        self.reach(text, row.earliest_print(other));
        if let Some(time) = row.latest_print(other) {
            let latest = self.printed_by.entry(part).or_insert(time);
            *latest = time.min(*latest);
        }
    }

    fn reach(&mut self, text: SourceId, time: Option<Stamp>) {
        if let Some(time) = time {
            let reached = self.reached.entry(text).or_insert(time);
            *reached = time.max(*reached);
        }
    }
}

/// A dump also lists the earlier `ReplicaSets` of a Deployment, so a pod of any other was created afterwards.
fn texts_with_new_revision(seen: &[Observed], parts: &Parts) -> BTreeSet<SourceId> {
    let is_dumped = |observed: &&Observed| parts.get(observed.part).is_some_and(|part| part.dump.is_some());
    if parts.all.iter().all(|part| part.dump.is_some()) || parts.all.iter().all(|part| part.dump.is_none()) {
        return BTreeSet::new();
    }
    let mut revisions: BTreeMap<WorkloadId<'_>, BTreeSet<&str>> = BTreeMap::new();
    for id in seen.iter().filter(is_dumped).filter_map(|observed| observed.what.id()).filter(|id| id.kind == Kind::ReplicaSet) {
        revisions.entry(WorkloadId::of(id)).or_default().insert(&id.name);
    }
    let mut texts = BTreeSet::new();
    for observed in seen.iter().filter(|observed| !is_dumped(observed)) {
        if let Observation::Pod(pod) = &observed.what
            && revisions.get(&WorkloadId::of(&pod.id)).zip(replica_set(pod)).is_some_and(|(known, own)| !known.contains(own))
        {
            texts.extend(parts.get(observed.part).map(|part| part.text));
        }
    }
    texts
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
        own.verb == "get" && (&own.verb, &own.resources, own.has_all_namespaces()) == (&its.verb, &its.resources, its.has_all_namespaces());
    let namespaces_differ = one.context.namespace().unwrap_or("default") != other.context.namespace().unwrap_or("default");
    let aliases_differ = own.program != its.program && [one, other].iter().any(|part| part.context.typed.command.has_personal_alias);
    own.context != its.context || (own.context.is_none() && (hosts_differ || aliases_differ)) || (is_same_question && namespaces_differ)
}

pub(super) fn are_in_one_folder(one: &Part, other: &Part) -> bool {
    let [own, its] = [one, other].map(|part| part.context.path.trim_start_matches(SHARED).split_once('/').map(|(folder, _)| folder));
    own.is_some() && own == its
}
