//! Events, restarts, probes and condition changes on a common time axis: one lane for each workload, most relevant first, and the first sign
//! of each incident across all of them.

mod axis;
mod lanes;
mod marks;
mod signs;

use porthole_base::time::Stamp;
use porthole_model::moment::newest_time;
use porthole_model::part::PartId;
use porthole_session::report::Report;

use crate::canvas::{Canvas, MARGIN};
use crate::geometry::Rect;
use crate::health::Ranked;
use crate::request::LayoutRequest;
use crate::scene::{Caption, Content, Fineness, Part, Scene};
use crate::timeline::axis::{Axis, DAY, WIDTH};
use crate::timeline::lanes::Lane;

/// Room for the names.
pub const NAMES: f32 = 262.0;
/// Distance between the axis and the lanes.
const PAD: f32 = 42.0;
/// The left end of the axis.
const LEFT: f32 = MARGIN + NAMES + PAD;
/// Half the width of a tick's label.
const TICK: f32 = 36.0;
/// Height of the tick labels.
const TICK_WORDS: f32 = 34.0;
/// Height of the line that explains the axis, and of an incident's label.
const LINE: f32 = 20.0;
/// Distance between lanes.
const GAP: f32 = 4.0;

/// Draws the timeline; empty if the text has no times.
pub(crate) fn layout(report: &Report, request: &LayoutRequest) -> Scene {
    let (lanes, more) = lanes::lanes(report, request);
    if lanes.is_empty() {
        return Scene::default();
    }
    let end = newest_time(&report.cluster);
    let clock = report.cluster.now.is_some();
    let axis = Axis::new(lanes.iter().flat_map(|lane| &lane.moments).flat_map(|(_, it)| [end.0 - it.from.0, end.0 - it.to.0]));
    let signs = signs::signs(report, &lanes);
    let mut canvas = Canvas::default();
    let top = MARGIN + LINE + signs.len() as f32 * LINE;
    let first_lane = top + TICK_WORDS + GAP;
    let bottom = first_lane + lanes.iter().map(|it| it.height(&axis, end) + GAP).sum::<f32>();

    let legend = Content::Section { title: Caption::Name(String::new()), remark: Some(Caption::TimeAxis { uneven: axis.uneven, clock }) };
    canvas.add(None, Rect { x: MARGIN, y: MARGIN, w: NAMES + PAD + WIDTH, h: LINE - 2.0 }, Part::new(time("axis"), legend));
    let mut at = first_lane;
    let mut places = Vec::new();
    let ranked = Ranked::among(report, &|_| true);
    for lane in &lanes {
        let height = lane.height(&axis, end);
        let rect = Rect { x: MARGIN, y: at, w: NAMES + 2.0 * PAD + WIDTH, h: height };
        places.push(canvas.add(None, rect, lane.part(&ranked)));
        at += height + GAP;
    }
    ticks(&mut canvas, &axis, clock.then_some(end), (top, bottom));
    for (row, sign) in signs.iter().enumerate() {
        sign.draw(&mut canvas, &axis, end, MARGIN + LINE + row as f32 * LINE, bottom);
    }
    for (lane, place) in lanes.iter().zip(places) {
        draw(&mut canvas, lane, place, &axis, end);
    }
    if more > 0 {
        let rest = Part::section(time("more"), Caption::More(more));
        canvas.add(None, Rect { x: MARGIN + 10.0, y: bottom + 4.0, w: NAMES, h: LINE }, rest);
    }
    canvas.finish()
}

fn draw(canvas: &mut Canvas, lane: &Lane, place: usize, axis: &Axis, end: Stamp) {
    let Some(rect) = canvas.part(place).map(|it| it.rect) else { return };
    for mark in marks::marks(lane, axis, end) {
        let at = Rect { x: LEFT + mark.x - marks::SIZE / 2.0, y: rect.y + mark.y(), w: mark.w + marks::SIZE, h: marks::SIZE };
        canvas.add(Some(place), at, mark.part);
    }
}

/// Lines across the lanes, labelled with how long ago that was, and with the time if it is known.
fn ticks(canvas: &mut Canvas, axis: &Axis, end: Option<Stamp>, (top, bottom): (f32, f32)) {
    for ago in &axis.ticks {
        let fineness = match ago {
            _ if *ago >= DAY => Fineness::Day,
            _ if axis.fine => Fineness::Second,
            _ => Fineness::Minute,
        };
        let clock = end.map(|end| Caption::Clock(Stamp(end.0 - ago), fineness));
        let rect = Rect { x: LEFT + axis.x(*ago) - TICK, y: top, w: 2.0 * TICK, h: bottom - top };
        canvas.add(None, rect, Part::new(time(&ago.to_string()), Content::Tick { label: Caption::Ago(*ago), clock }));
    }
}

/// A part that belongs to the axis.
fn time(name: &str) -> PartId {
    PartId::Group { by: "time".to_owned(), name: name.to_owned() }
}
