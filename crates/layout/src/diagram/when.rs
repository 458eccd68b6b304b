//! The band "When": the key moments of the open incident, or of the one that was repaired.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_base::time::Stamp;
use porthole_diagnose::views::ages;
use porthole_diagnose::views::moments::{KeyMoment, Stage, When, adds_fact, of_open};
use porthole_explain::words::ago;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_session::report::Report;

use crate::canvas::Canvas;
use crate::diagram::chips::{PAD, group, pod_part, words};
use crate::diagram::fit::{Band, GAP, MARGIN, Wants};
use crate::diagram::focus::Focus;
use crate::geometry::{Rect, Size};
use crate::scene::{Content, Health, Part, Texts};

/// Moments that are all closer together than this get seconds.
const SHORT_SPAN_SECS: i64 = 600;
const HEIGHT: f32 = 66.0;
/// The room for the heading, and the least for one moment.
const HEADING_WIDTH: f32 = 70.0;
const MIN_PITCH: f32 = 140.0;
/// A room of this height has space for the band on every level.
const TALL_ROOM: f32 = 600.0;

pub fn when_band() -> PartId {
    group("when", "")
}

pub(super) struct Moments {
    subject: ObjectRef,
    all: Vec<KeyMoment>,
    colour_of_cause: Health,
}

impl Moments {
    /// `None` if they add nothing to the verdict, or if the diagram is about something else.
    pub(super) fn new(report: &Report, focus: &Focus<'_>) -> Option<Self> {
        let (cluster, diagnosis, request) = (&report.cluster, &report.diagnosis, focus.request);
        if request.incident.is_none() || request.only_focus || !request.parts.is_empty() || !request.objects.is_empty() {
            return None;
        }
        let (subject, moments) = if let Some(incident) = focus.incident {
            let dated = of_open(cluster, diagnosis, incident);
            let moments = if adds_fact(&dated) { dated } else { ages::moments(cluster, diagnosis, incident, &focus.alike) };
            (&diagnosis.findings.get(incident.root)?.subject, moments)
        } else {
            let (note, past) = diagnosis.leading_past_incident()?;
            (&note.subject, past.recovery.moments.clone())
        };
        adds_fact(&moments).then(|| Self { subject: subject.clone(), all: moments, colour_of_cause: focus.colour_of_cause() })
    }

    /// What a level that fills any height may use of a room.
    pub(super) fn room_above(&self, room: Size) -> Size {
        let has_room = room.h >= TALL_ROOM && self.height(1, room.w - 2.0 * MARGIN) > 0.0;
        // The level may be enlarged, and the band with it.
        Size { w: room.w, h: if has_room { room.h - (HEIGHT + GAP) * 1.15 } else { room.h } }
    }
}

impl Band for Moments {
    fn draw(&self, level: usize, width: f32) -> Canvas {
        let mut canvas = Canvas::default();
        if level == 0 || self.is_cramped(width) {
            return canvas;
        }
        let heading = Part { focusable: false, ..Part::band(when_band(), words(phrase!("When", "时间"))) };
        let band = canvas.add(None, Rect { x: 0.0, y: 0.0, w: width, h: HEIGHT }, heading);
        let pitch = ((width - HEADING_WIDTH - PAD) / self.all.len() as f32).floor();
        for (at, (moment, time)) in self.all.iter().zip(times(&self.all)).enumerate() {
            let health = match moment.stage {
                Stage::Before | Stage::Change => Health::Unknown,
                Stage::Effect => Health::Look,
                Stage::Failure | Stage::Logged | Stage::LastCrash | Stage::StillFailing => self.colour_of_cause,
                Stage::Confirmed => Health::Ok,
            };
            let content = Content::Moment(Texts::with_details(words(moment.label.clone()), [words(time)]));
            let rect = Rect { x: HEADING_WIDTH + at as f32 * pitch, y: 5.0, w: pitch, h: HEIGHT - 10.0 };
            canvas.add(Some(band), rect, Part { health, ..Part::new(pod_part(&self.subject, &format!("when-{at}")), content) });
        }
        canvas
    }

    fn is_cramped(&self, width: f32) -> bool {
        width < HEADING_WIDTH + PAD + self.all.len() as f32 * MIN_PITCH
    }

    fn wants(&self) -> Wants {
        Wants { max_level: 1, ..Wants::default() }
    }
}

/// One text for each moment. The first clock time names the zone.
pub fn times(moments: &[KeyMoment]) -> Vec<Phrase> {
    let stamps: Vec<Stamp> = moments.iter().filter_map(|moment| if let When::At(time) = moment.when { Some(time) } else { None }).collect();
    // Positions in `2025-11-20 03:21:30 UTC`.
    let shown = match stamps.first().zip(stamps.last()) {
        Some((first, last)) if first.date() != last.date() => 0..16,
        Some((first, last)) if last.0 - first.0 < SHORT_SPAN_SECS => 11..19,
        _ => 11..16,
    };
    let mut zone = " UTC";
    let mut texts = Vec::new();
    for moment in moments {
        texts.push(match moment.when {
            When::At(time) => Phrase::untranslated([time.utc().get(shown.clone()).unwrap_or_default(), std::mem::take(&mut zone)].concat()),
            When::SecondsAgo(0) => phrase!("latest output", "最新输出"),
            When::SecondsAgo(secs) => ago(secs),
        });
    }
    texts
}
