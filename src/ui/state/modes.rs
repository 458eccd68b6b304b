//! Opens and closes what covers the diagnosis.

use porthole_explain::journey::Subject;

use crate::ui::state::AppState;

impl AppState {
    pub(super) fn show_journey(&mut self, subject: Option<Subject>) {
        (self.journey, self.selected, self.reference) = (subject, None, None);
        self.whatif.take_if(|whatif| whatif.failures.is_empty());
    }

    /// Closes the topmost dialog, panel or mode.
    pub(super) fn escape(&mut self) {
        if self.overlay.take().is_some() || self.drawer.take().is_some() || self.log.take().is_some() || self.reference.take().is_some() {
            return;
        }
        if self.drill.is_some() || std::mem::take(&mut self.received.is_log_open) {
            return;
        }
        if self.journey.is_some() {
            return self.show_journey(None);
        }
        if self.selected.is_none() {
            self.whatif = None;
        }
        self.select(None);
    }
}
