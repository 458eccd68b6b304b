//! The cover of a received diagnosis.

use std::rc::Rc;

use porthole_share::cover::Cover;

use crate::ui::state::AppState;
use crate::ui::state::analysis::Analysis;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Received {
    pub cover: Rc<Cover>,
    pub is_log_open: bool,
    /// Whether the next result opens where the sender was.
    is_new: bool,
}

impl AppState {
    /// Back and a reload deliver the same cover again, and must leave the user's place alone.
    pub(super) fn take_cover(&mut self, cover: Rc<Cover>) {
        if self.shared_by.is_some() && self.received.cover != cover {
            self.received = Received { cover, is_log_open: false, is_new: true };
        }
    }

    pub(super) fn follow_sender(&mut self, analysis: &Analysis) {
        let is_new = std::mem::take(&mut self.received.is_new);
        self.received.is_log_open = is_new && !self.received.cover.log.lines.is_empty();
        if is_new && let Some(incident) = self.received.cover.incident_in(&analysis.summary.diagnosis) {
            (self.incident, self.tracing) = (Some(incident), true);
        }
    }

    pub(super) fn show_shared_log(&mut self, is_open: bool) {
        (self.received.is_log_open, self.log, self.drawer) = (is_open, None, None);
    }
}
