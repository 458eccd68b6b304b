//! The first sign of each incident: the first message of its cause, or else the earliest warning of its objects.
//! An incident that must be older than these has none.

use porthole_base::i18n::Phrase;
use porthole_base::order::SharedSort;
use porthole_base::time::Stamp;
use porthole_diagnose::result::finding::Severity;
use porthole_diagnose::views::glance::incident_age;
use porthole_diagnose::views::moments::can_be_first;
use porthole_model::moment::{Moment, newest_time};
use porthole_model::part::PartId;
use porthole_session::report::Report;

use crate::canvas::Canvas;
use crate::geometry::Rect;
use crate::measure::{DETAIL, caption_ems};
use crate::scene::{Caption, Content, Health, Part};
use crate::timeline::axis::{Axis, WIDTH};
use crate::timeline::lanes::{Lane, findings};
use crate::timeline::{LEFT, PAD};

/// Maximum number of lines. More would hide the marks.
const MAX_SIGNS: usize = 4;

/// The first sign of an incident.
pub(crate) struct Sign {
    incident: usize,
    at: Stamp,
    headline: Phrase,
    health: Health,
}

/// The first signs of the worst incidents, sorted by time.
pub(crate) fn signs(report: &Report, lanes: &[Lane]) -> Vec<Sign> {
    let mut signs: Vec<Sign> = Vec::new();
    for (incident, details) in report.diagnosis.incidents.iter().enumerate() {
        let findings = findings(report, incident);
        let of = |lane: &&Lane| findings.iter().any(|it| it.objects().any(|id| lane.members.binary_search(id).is_ok()));
        let Some(earliest) = lanes.iter().filter(of).filter_map(|lane| first_sign(report, lane)).min() else { continue };
        let Some(age) = incident_age(&report.cluster, &report.diagnosis, details) else { continue };
        let of_cause = findings.first().and_then(|root| root.first_seen_secs());
        let at = Stamp(newest_time(&report.cluster).0 - of_cause.unwrap_or(age)).max(earliest);
        let health = if details.severity == Severity::Critical { Health::Broken } else { Health::Look };
        signs.push(Sign { incident, at, headline: details.headline.clone(), health });
        if signs.len() == MAX_SIGNS {
            break;
        }
    }
    signs.order_by_key(|it| it.at);
    signs
}

fn first_sign(report: &Report, lane: &Lane) -> Option<Stamp> {
    let is_sign =
        |(member, moment): &&(usize, Moment)| lane.members.get(*member).is_some_and(|id| can_be_first(&report.cluster, id, moment));
    lane.moments.iter().filter(is_sign).map(|(_, moment)| moment.from).min()
}

impl Sign {
    /// Its line, with the label on the side that has room.
    pub(crate) fn draw(&self, canvas: &mut Canvas, axis: &Axis, end: Stamp, top: f32, bottom: f32) {
        let x = axis.x(end.0 - self.at.0);
        let caption = |before: bool| Caption::FirstSign { headline: self.headline.clone(), before };
        let wanted = caption_ems(&caption(false)) * DETAIL;
        // A label beyond the lanes would make the picture wider than the stage.
        let before = x > WIDTH / 2.0 || x + wanted > WIDTH + PAD;
        let w = if before { wanted.min(LEFT + x) } else { wanted };
        let rect = Rect { x: LEFT + if before { x - w } else { x }, y: top, w, h: bottom - top };
        let id = PartId::Group { by: "first-sign".to_owned(), name: self.incident.to_string() };
        canvas.add(None, rect, Part { health: self.health, ..Part::new(id, Content::Tick { label: caption(before), clock: None }) });
    }
}
