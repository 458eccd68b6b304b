//! Navigation between incidents, and to lines of the input.

use porthole_base::span::Span;

use crate::ui::state::msg::Turn;
use crate::ui::state::view::View;
use crate::ui::state::{AppState, Place};

impl AppState {
    pub(super) fn walk(&mut self, turn: Turn) {
        let listed = self.listed_incidents();
        let count = listed.len();
        if count == 0 {
            return;
        }
        let place = match (listed.iter().position(|at| Some(*at) == self.incident), turn) {
            // In other views, the first key press highlights the open incident. The architecture already shows it.
            (Some(at), _) if !self.tracing && self.layout_request().is_some() => at,
            (None, Turn::Next) => 0,
            (None, Turn::Previous) => count - 1,
            (Some(at), Turn::Next) => (at + 1) % count,
            (Some(at), Turn::Previous) => (at + count - 1) % count,
        };
        if self.view.picture().is_none() || self.view == View::Lesson {
            self.view = View::Architecture;
        }
        self.forget_level();
        self.incident = listed.get(place).copied();
        self.tracing = true;
        self.look = None;
        // The inspector would cover the incident.
        self.selected = None;
    }

    pub(super) fn show(&mut self, span: Span) {
        let Some(lines) = self.analysis.as_ref().and_then(|analysis| analysis.lines_of(span)) else { return };
        self.open(span.source.0, Some(lines));
    }

    pub(super) fn open(&mut self, source: u32, lines: Option<(u32, u32)>) {
        let asked = self.drawer.map_or(0, |place| place.asked + 1);
        self.drawer = Some(Place { source, lines, asked });
    }
}
