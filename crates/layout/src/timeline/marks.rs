//! The marks in an object's lane. Points that are too close together are merged; time spans are drawn below them.

use porthole_base::order::SharedSort;
use porthole_base::strings::truncate;
use porthole_base::time::Stamp;
use porthole_model::moment::{Grade, Moment, MomentKind};
use porthole_model::part::PartId;

use crate::scene::{Caption, Content, Health, Part, Texts};
use crate::timeline::axis::Axis;
use crate::timeline::lanes::Lane;

/// Size of a point.
pub(crate) const SIZE: f32 = 16.0;
/// Distance between rows of marks in a lane.
pub(crate) const TRACK: f32 = 20.0;
/// Maximum rows of time spans in a lane; further ones are merged into the last.
const MAX_SPAN_ROWS: usize = 3;
/// Shorter spans are drawn as points.
const MIN_SPAN_WIDTH: f32 = 20.0;
/// The start of a log line names its mark.
const MAX_QUOTED_CHARS: usize = 80;

/// A mark in its lane.
pub(crate) struct Mark {
    /// Its left edge, from the start of the axis.
    pub x: f32,
    /// Its length; 0 for a point.
    pub w: f32,
    /// Its row in the lane.
    pub track: usize,
    /// What it represents.
    pub part: Part,
}

impl Mark {
    /// Its upper edge, from that of the lane.
    pub(crate) fn y(&self) -> f32 {
        12.0 + self.track as f32 * TRACK
    }
}

/// Entries that are drawn as one mark.
struct Group<'a> {
    x: f32,
    right: f32,
    of: Vec<&'a (usize, Moment)>,
}

/// The marks in an object's lane, sorted by time.
pub(crate) fn marks(lane: &Lane, axis: &Axis, end: Stamp) -> Vec<Mark> {
    let place = |at: Stamp| axis.x(end.0 - at.0);
    let long = |(_, it): &&(usize, Moment)| place(it.to) - place(it.from) >= MIN_SPAN_WIDTH;
    let (mut spans, mut points): (Vec<_>, Vec<_>) = lane.moments.iter().partition(long);
    points.order_by_key(|(_, it)| it.to);
    spans.order_by_key(|(_, it)| it.from);
    let mut heaps: Vec<Group<'_>> = Vec::new();
    for entry @ (_, moment) in points {
        let x = place(moment.to);
        match heaps.last_mut().filter(|heap| x - heap.x < SIZE) {
            Some(heap) => heap.of.push(entry),
            None => heaps.push(Group { x, right: x, of: vec![entry] }),
        }
    }
    let first_row = usize::from(!heaps.is_empty());
    let mut rows: Vec<Vec<Group<'_>>> = Vec::new();
    for entry @ (_, moment) in spans {
        let (x, right) = (place(moment.from), place(moment.to));
        // Entries with the same start and end become one bar.
        let same = |it: &&mut Group<'_>| it.of.iter().any(|(_, have)| (have.from, have.to) == (moment.from, moment.to));
        if let Some(have) = rows.iter_mut().flatten().find(same) {
            have.of.push(entry);
            continue;
        }
        let free = |row: &&mut Vec<Group<'_>>| row.last().is_none_or(|last| last.right + SIZE <= x);
        if let Some(row) = rows.iter_mut().find(free) {
            row.push(Group { x, right, of: vec![entry] });
        } else if rows.len() < MAX_SPAN_ROWS {
            rows.push(vec![Group { x, right, of: vec![entry] }]);
        } else if let Some(last) = rows.last_mut().and_then(|row| row.last_mut()) {
            last.right = last.right.max(right);
            last.of.push(entry);
        }
    }
    let heaps = heaps.into_iter().map(|it| (0, it));
    let spans = rows.into_iter().enumerate().flat_map(|(row, spans)| spans.into_iter().map(move |it| (row + first_row, it)));
    let mut marks: Vec<Mark> = heaps.chain(spans).filter_map(|(track, group)| mark(lane, group, track, end)).collect();
    // If two spans start and end together, one represents both.
    let mut have: Vec<PartId> = Vec::new();
    marks.retain(|it| {
        !have.contains(&it.part.id) && {
            have.push(it.part.id.clone());
            true
        }
    });
    marks.order_by(|a, b| a.x.total_cmp(&b.x));
    marks
}

/// A single mark for neighbouring entries, with the worst of them as its caption.
fn mark(lane: &Lane, group: Group<'_>, track: usize, end: Stamp) -> Option<Mark> {
    let (member, worst) = group.of.iter().max_by_key(|(_, it)| it.grade)?;
    let (from, to) = (group.of.iter().map(|(_, it)| it.from).min()?, group.of.iter().map(|(_, it)| it.to).max()?);
    let is_quotable = matches!(worst.what, MomentKind::Log(_)) && !worst.message.is_empty();
    let what =
        if is_quotable { Caption::Verbatim(truncate(&worst.message, MAX_QUOTED_CHARS)) } else { Caption::Happened(worst.what.clone()) };
    let mut details = Vec::new();
    if worst.count > 1 {
        details.push(Caption::Times(worst.count));
    }
    if let Some(more) = u32::try_from(group.of.len() - 1).ok().filter(|it| *it > 0) {
        details.push(Caption::More(more));
    }
    let lasting = group.right > group.x;
    details.push(if lasting { Caption::Between(end.0 - from.0, end.0 - to.0) } else { Caption::Ago(end.0 - to.0) });
    let id = PartId::Moment { of: lane.members.get(*member)?.clone(), from, to, lasting };
    let part = Part { health: health(worst.grade), ..Part::new(id, Content::Mark(Texts::with_details(what, details))) };
    Some(Mark { x: group.x, w: group.right - group.x, track, part })
}

/// The health shown for an event.
fn health(grade: Grade) -> Health {
    match grade {
        Grade::Normal => Health::Ok,
        Grade::Warning => Health::Look,
        Grade::Failure => Health::Broken,
    }
}
