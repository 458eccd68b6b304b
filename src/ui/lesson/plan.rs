//! The steps that a trainer has chosen, and the place that the class has reached. Both outlast the class screen.
//!
//! Steps are named by their ids, because their positions differ between clusters and releases.

use porthole_teach::lesson::Step;
use porthole_teach::lesson::short_class::short_class;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Plan {
    /// Whether the choice starts from all steps, instead of the short class.
    pub(super) is_full: bool,
    /// The steps that the trainer has left out.
    pub(super) skipped: Vec<String>,
    /// The steps that the trainer has added to the short class.
    pub(super) added: Vec<String>,
    /// The current step and the number of its revealed answers; `None` at the beginning.
    pub(super) place: Option<(String, usize)>,
    /// Whether the address names the lesson's cluster, and the page has yet to load it.
    pub(super) needs_example: bool,
    /// Whether the class resumes when the open what-if ends.
    pub(super) is_paused: bool,
}

impl Plan {
    /// The indices of the steps that are not taught.
    pub(super) fn left_out(&self, steps: &[Step]) -> Vec<usize> {
        let short = short_class(steps);
        let is_offered = |id: &String| self.is_full || short.contains(&id.as_str()) || self.added.contains(id);
        let all = steps.iter().enumerate();
        all.filter(|(_, step)| self.skipped.contains(&step.id) || !is_offered(&step.id)).map(|(at, _)| at).collect()
    }

    /// The steps that are taught, with their indices.
    pub(super) fn chosen<'a>(&self, steps: &'a [Step]) -> Vec<(usize, &'a Step)> {
        let left_out = self.left_out(steps);
        steps.iter().enumerate().filter(|(at, _)| !left_out.contains(at)).collect()
    }

    /// The index of the current step, and the number of its revealed answers. A step that this cluster lacks gives the beginning.
    pub(super) fn position(&self, steps: &[Step]) -> (usize, usize) {
        if let Some((id, uncovered)) = &self.place
            && let Some((at, step)) = steps.iter().enumerate().find(|(_, step)| step.id == *id)
        {
            return (at, step.covered.len().min(*uncovered));
        }
        self.beginning(steps)
    }

    pub(super) fn beginning(&self, steps: &[Step]) -> (usize, usize) {
        (self.chosen(steps).first().map_or(0, |(at, _)| *at), 0)
    }

    pub(super) fn move_to(&mut self, (at, uncovered): (usize, usize), steps: &[Step]) {
        if let Some(step) = steps.get(at) {
            self.place = ((at, uncovered) != self.beginning(steps)).then(|| (step.id.clone(), uncovered));
        }
    }

    /// Leaves a step out, or takes it back in.
    pub(super) fn toggle(&mut self, at: usize, steps: &[Step]) {
        let Some(step) = steps.get(at) else { return };
        self.change(steps, |plan| {
            let was_left_out = plan.left_out(steps).contains(&at);
            plan.skipped.retain(|id| *id != step.id);
            plan.added.retain(|id| *id != step.id);
            if plan.left_out(steps).contains(&at) == was_left_out {
                let exceptions = if was_left_out { &mut plan.added } else { &mut plan.skipped };
                exceptions.push(step.id.clone());
            }
        });
    }

    /// Switches between the short and the full class. Steps that were left out or added by hand stay so.
    pub(super) fn set_full(&mut self, is_full: bool, steps: &[Step]) {
        self.change(steps, |plan| plan.is_full = is_full);
    }

    /// Changes the choice. If that leaves out the current step, the place moves to the next one, or else to the last.
    fn change(&mut self, steps: &[Step], change: impl FnOnce(&mut Self)) {
        let (current, _) = self.position(steps);
        let was_chosen = !self.left_out(steps).contains(&current);
        change(self);
        if self.place.is_some() && was_chosen && self.left_out(steps).contains(&current) {
            let chosen = self.chosen(steps);
            if let Some((at, _)) = chosen.iter().find(|(at, _)| *at > current).or(chosen.last()) {
                self.move_to((*at, 0), steps);
            }
        }
    }
}

/// The planned duration of some steps.
pub(super) fn minutes(chosen: &[(usize, &Step)]) -> u32 {
    chosen.iter().map(|(_, step)| step.notes.minutes).sum()
}

#[cfg(test)]
mod tests;
