//! `--sort-by` for commonly used fields, based on the table cells that show them.

use std::collections::BTreeMap;

use porthole_base::order::SharedSort;
use porthole_base::time::parse_age;

use crate::drill::pasted::Sighting;

/// A substring of the path, the column that shows it, and whether to reverse the order (a greater age means an earlier time).
const PATHS: &[(&str, &str, bool)] = &[
    ("metadata.name", "NAME", false),
    ("creationTimestamp", "AGE", true),
    ("startTime", "AGE", true),
    ("restartCount", "RESTARTS", false),
    ("lastTimestamp", "LAST SEEN", true),
    ("eventTime", "LAST SEEN", true),
    ("nodeName", "NODE", false),
    ("status.phase", "STATUS", false),
    ("involvedObject.name", "OBJECT", false),
    (".reason", "REASON", false),
    (".type", "TYPE", false),
    ("cpu", "CPU(cores)", true),
    ("memory", "MEMORY(bytes)", true),
];

/// The reasons of the events of a pod's start, in the order in which they happen.
const START: [&str; 6] = ["Scheduled", "SuccessfulAttachVolume", "Pulling", "Pulled", "Created", "Started"];

/// Sorts by a `--sort-by` path. The order is unchanged if no column shows that path.
pub(super) fn by(all: &mut [&Sighting], path: &str, cell: &dyn Fn(&Sighting, &str) -> Option<String>) {
    let Some((_, column, back)) = PATHS.iter().find(|(part, _, _)| path.contains(part)) else { return };
    let of_event = all.first().is_some_and(|it| it.kind == porthole_base::kind::Kind::Event);
    let column = if of_event && *column == "AGE" { "LAST SEEN" } else { column };
    all.order_by_key(|sighting| {
        let text = cell(sighting, column).unwrap_or_default();
        let number = number(&text).map(|it| if *back { -it } else { it });
        (number, text)
    });
    if of_event && column == "LAST SEEN" {
        let cells = |it: &&Sighting| ["LAST SEEN", "OBJECT", "REASON"].map(|header| cell(it, header).unwrap_or_default());
        let events: Vec<[String; 3]> = all.iter().map(cells).collect();
        in_start_order(all, &events);
    }
}

/// Orders the events of a pod's start that have the same age, since a list does not show their exact times.
/// `events` has the age, object and reason of each item. Where a reason repeats, several containers started, and the order is kept.
pub(super) fn in_start_order<T: Clone>(items: &mut [T], events: &[[String; 3]]) {
    let mut starts: BTreeMap<(&str, &str), Vec<(usize, usize)>> = BTreeMap::new();
    for (at, [age, object, reason]) in events.iter().enumerate() {
        if let Some(step) = START.iter().position(|it| *it == reason.as_str()) {
            starts.entry((age.as_str(), object.as_str())).or_default().push((step, at));
        }
    }
    let before = items.to_vec();
    for start in starts.values() {
        let mut sorted = start.clone();
        sorted.sort_unstable();
        sorted.dedup_by_key(|it| it.0);
        if sorted.len() < start.len() {
            continue;
        }
        for ((_, to), (_, from)) in start.iter().zip(&sorted) {
            if let (Some(slot), Some(item)) = (items.get_mut(*to), before.get(*from)) {
                slot.clone_from(item);
            }
        }
    }
}

/// An age, an amount or a count: `3d20h`, `250m`, `12 (2m ago)`.
fn number(cell: &str) -> Option<i64> {
    let first = cell.split(' ').next().unwrap_or_default();
    let amount = |end: &str, times: i64| Some(first.strip_suffix(end)?.parse::<i64>().ok()? * times);
    first.parse().ok().or_else(|| amount("Gi", 1024)).or_else(|| amount("Mi", 1)).or_else(|| parse_age(first))
}
