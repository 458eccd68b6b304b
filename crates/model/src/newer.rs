//! Which of two outputs is newer, by the objects that both show. A diagnosis and `diff` both ask here.
//!
//! Only values that never decrease count. The age of `db-0` or of a node does not, because the name can be used again.

use std::cmp::Ordering;

use porthole_base::span::Span;
use porthole_base::strings::has_random_end;
use porthole_base::time::duration::rounding_of_age;
use porthole_base::time::{DAY_SECS, Stamp};

use crate::node::Node;
use crate::pod::Pod;

/// Unless the ages show otherwise, a fault and its repair are printed within this time.
const MAX_REPAIR_SECS: i64 = DAY_SECS;

/// The `resourceVersion` of each object, by the line with its name, in the order of the text.
pub type Versions = Vec<(Span, u64)>;

/// What one output shows of an object's course in time.
#[derive(Clone, Copy, Default)]
pub struct Dates {
    version: Option<u64>,
    /// Whether its name is generated, and so belongs to this object alone.
    is_unique: bool,
    /// As a table prints it, in seconds.
    age: Option<i64>,
    restarts: Option<u64>,
    secs_since_restart: Option<i64>,
    created: Option<Stamp>,
    last_exit: Option<Stamp>,
    /// The last start or exit of a container, and the last change of a condition.
    changes: [Option<Stamp>; 2],
    /// The newest time in its output. That is only a lower bound, so it is left out where the order of the text is known.
    pub(crate) printed: Option<Stamp>,
}

impl Dates {
    pub fn of_object(lines: &[Span], versions: &Versions) -> Self {
        let version_at = |line: &Span| Some(versions.get(versions.binary_search_by_key(line, |(own, _)| *own).ok()?)?.1);
        Self { version: lines.iter().filter_map(version_at).max(), ..Self::default() }
    }

    pub fn of_node(node: &Node, versions: &Versions) -> Self {
        let changed = node.conditions.values().filter_map(|condition| condition.value.since).max();
        Self { changes: [None, changed], ..Self::of_object(&node.sightings, versions) }
    }

    pub fn of_pod(pod: &Pod, versions: &Versions) -> Self {
        let (age, restarts) = (pod.printed_age_secs(), pod.restarts.as_ref().map(|restarts| restarts.value));
        let last_exit = pod.containers.iter().filter_map(|container| Some(container.last_finished.as_ref()?.value)).max();
        let last_start = pod.containers.iter().filter_map(|container| Some(container.started.as_ref()?.value)).max();
        Self {
            is_unique: has_random_end(&pod.id.name),
            age,
            restarts: restarts.map(|restarts| restarts.count),
            secs_since_restart: age.and(restarts).and_then(|restarts| restarts.last_ago_secs),
            created: pod.created.as_ref().map(|created| created.value),
            last_exit,
            changes: [last_exit.max(last_start), pod.conditions.values().filter_map(|condition| condition.value.since).max()],
            ..Self::of_object(&pod.sightings, versions)
        }
    }

    /// The earliest time at which it can have been printed. An age gives one if the other output dates the creation or the last exit.
    pub(crate) fn earliest_print(&self, other: &Self) -> Option<Stamp> {
        let after = |time: Option<Stamp>, secs: Option<i64>| Some(Stamp(time?.0.saturating_add(secs?)));
        let by_exit = after(other.last_exit, self.secs_since_restart).filter(|_| self.restarts == other.restarts);
        after(other.created, self.age).filter(|_| self.is_unique).max(by_exit).max(self.printed)
    }

    /// The latest such time. kubectl rounds an age down.
    pub(crate) fn latest_print(&self, other: &Self) -> Option<Stamp> {
        let age = self.age.filter(|_| self.is_unique)?;
        Some(Stamp(other.created?.0.saturating_add(age).saturating_add(rounding_of_age(age))))
    }
}

/// What the common objects say about a first and a second output.
#[derive(Clone, Copy, Default)]
pub struct Signs {
    /// How many more objects show the first output as newer, by each sign. The most reliable sign comes first.
    by_version: i64,
    by_age: i64,
    by_changes: i64,
    by_output: i64,
    /// If the first is newer, the ages need at least this many seconds between the two, and allow at most that many.
    min_secs: i64,
    max_secs: Option<i64>,
    /// Whether both show a pod with a generated name, and so are of one cluster and namespace.
    pub(crate) has_common_pod: bool,
}

impl Signs {
    pub fn add(&mut self, first: &Dates, second: &Dates) {
        let by_restarts = known(first.restarts, second.restarts).then(known(first.secs_since_restart, second.secs_since_restart));
        let by_age = if first.is_unique { known(first.age, second.age).then(by_restarts) } else { Ordering::Equal };
        let by_changes = known(first.changes[0], second.changes[0]).then(known(first.changes[1], second.changes[1]));
        let by_output = known(first.earliest_print(second), second.earliest_print(first));
        self.by_version += known(first.version, second.version) as i64;
        self.by_age += by_age as i64;
        self.by_changes += by_changes as i64;
        self.by_output += by_output as i64;
        self.has_common_pod |= first.is_unique;
        let Some((age, earlier_age)) = first.age.zip(second.age) else { return };
        if first.is_unique {
            let longest = (age - earlier_age).saturating_add(rounding_of_age(age)).max(0);
            self.max_secs = Some(self.max_secs.map_or(longest, |secs| secs.min(longest)));
        } else {
            // With fewer restarts, it is a new pod, which has lived all its life between the outputs.
            let is_new = known(first.restarts, second.restarts).is_lt();
            self.min_secs = self.min_secs.max(if is_new { age } else { age - earlier_age - rounding_of_age(earlier_age) });
        }
    }

    /// `Greater` if the first output is newer, and `Equal` if nothing shows the order.
    pub fn order(&self) -> Ordering {
        self.order_by_objects().then(self.by_output.cmp(&0))
    }

    /// The same without the other times in the two outputs.
    pub(crate) fn order_by_objects(&self) -> Ordering {
        (self.by_version, self.by_age, self.by_changes).cmp(&(0, 0, 0))
    }

    pub fn is_by_ages(&self) -> bool {
        self.by_version == 0 && self.by_age != 0
    }

    /// The longest time that can have passed, if the first output is newer.
    pub(crate) fn max_secs(&self) -> i64 {
        self.max_secs.unwrap_or(MAX_REPAIR_SECS)
    }

    /// Whether the ages allow the first output to be newer.
    pub(crate) fn allows_first_newer(&self) -> bool {
        self.min_secs <= self.max_secs()
    }
}

/// Compares two values if both are known.
pub fn known<T: Ord>(one: Option<T>, other: Option<T>) -> Ordering {
    one.zip(other).map_or(Ordering::Equal, |(one, other)| one.cmp(&other))
}
