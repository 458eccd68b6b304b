//! The keys of the diagram: the arrows move, Space selects, and Enter opens.

use std::cell::RefCell;
use std::rc::Rc;

use porthole_layout::scene::Content;
use porthole_model::part::PartId;
use web_sys::Element;
use yew::prelude::*;

use crate::ui::diagram::picture::part_index;
use crate::ui::diagram::sheet::Sheet;
use crate::ui::diagram::steer::{Direction, next_in_direction};
use crate::ui::diagram::toolbar::Move;

pub(super) struct Keys {
    pub scene: Sheet,
    /// The index of the part that has the keyboard position.
    pub active: usize,
    /// Gets the part that is chosen, so that the focus can follow it into the next scene.
    pub entered: Rc<RefCell<Option<PartId>>>,
    /// Moves the keyboard position.
    pub go: Callback<usize>,
    pub on_move: Callback<Move>,
    pub on_select: Callback<Option<PartId>>,
    pub on_enter: Callback<PartId>,
}

impl Keys {
    pub(crate) fn press(&self, event: &KeyboardEvent) {
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return;
        }
        // On a busy page, a key can arrive before the render that follows a change of focus.
        let active = event.target_dyn_into::<Element>().and_then(|target| part_index(&target.id())).unwrap_or(self.active);
        let key = event.key();
        if let Some(direction) = Direction::of_key(&key) {
            if let Some(next) = next_in_direction(&self.scene, active, direction) {
                self.go.emit(next);
            }
        } else if let Some(which) = Move::of_key(&key) {
            self.on_move.emit(which);
        } else if key == "Enter" || key == " " {
            let part = self.scene.parts.get(active);
            let can_open = part.filter(|part| matches!(part.content, Content::Chip(_) | Content::Band(_) | Content::Card(..)));
            self.entered.replace(can_open.map(|part| part.id.clone()));
            match part.filter(|part| key == "Enter" && !part.is_fold()) {
                Some(part) => self.on_enter.emit(part.id.clone()),
                None => self.on_select.emit(part.map(|part| part.id.clone())),
            }
        } else if key == "Escape" {
            self.on_select.emit(None);
        } else {
            return;
        }
        event.prevent_default();
        event.stop_propagation();
    }
}
