//! A question set with the trainer's choice from it, as the one number that links, files and saved sessions store.

/// Marks a number that includes a choice. Any other number is only a seed.
const HAS_CHOICE: u32 = 1 << 31;
/// With a choice, the seed takes the low bits, and each question one of the bits above them.
const SEED_BITS: usize = 16;
const MAX_QUESTIONS: usize = 15;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct QuestionSet {
    /// Selects the questions that are on offer.
    pub seed: u32,
    /// The indices of the questions that the trainer has picked; empty for all of them.
    pub picked: Vec<usize>,
}

impl QuestionSet {
    pub(crate) fn from_number(number: u32) -> Self {
        if number & HAS_CHOICE == 0 {
            return Self { seed: number, picked: Vec::new() };
        }
        let picked = (0..MAX_QUESTIONS).filter(|at| number & (1 << (SEED_BITS + at)) != 0).collect();
        Self { seed: number % (1 << SEED_BITS), picked }
    }

    pub(crate) fn number(&self) -> u32 {
        let mut choice = 0;
        for at in self.picked.iter().filter(|at| **at < MAX_QUESTIONS) {
            choice |= HAS_CHOICE | (1 << (SEED_BITS + at));
        }
        if choice == 0 { self.seed } else { choice | (self.seed % (1 << SEED_BITS)) }
    }

    /// Reads the `pick` option of an address, which counts from 1: `1,6,11`.
    pub(crate) fn with_picks(self, option: &str) -> Self {
        let picked = option.split(',').filter_map(|number| number.parse::<usize>().ok()?.checked_sub(1)).collect();
        Self { picked, ..self }
    }

    /// The options for an address, each after a semicolon.
    pub(crate) fn options(&self) -> String {
        let mut options = String::new();
        if self.seed > 0 {
            options += &format!(";set={}", self.seed);
        }
        if !self.picked.is_empty() {
            options += &format!(";pick={}", self.picked.iter().map(|at| (at + 1).to_string()).collect::<Vec<_>>().join(","));
        }
        options
    }

    /// The set with one question picked, or no longer picked.
    pub(super) fn toggled(mut self, at: usize) -> Self {
        if self.picked.contains(&at) {
            self.picked.retain(|picked| *picked != at);
        } else {
            self.picked.push(at);
        }
        self
    }

    /// The questions to ask, with their indices. If the cluster has none of the picked ones, all are asked.
    pub(super) fn asked<'a, T>(&self, questions: &'a [T]) -> Vec<(usize, &'a T)> {
        let asks_all = self.picked.iter().all(|at| *at >= questions.len());
        questions.iter().enumerate().filter(|(at, _)| asks_all || self.picked.contains(at)).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::route::Route;

    #[test]
    fn the_address_keeps_the_picked_questions() {
        let set = QuestionSet { seed: 7, picked: Vec::new() }.toggled(14).toggled(3).toggled(0).toggled(5).toggled(3);
        let route = Route { set: Some(set.number()), ..Route::parse("#v=lesson") };
        assert_eq!(route.fragment(), "#v=lesson;set=7;pick=1,6,15");
        assert_eq!(Route::parse(&route.fragment()), route);
        assert_eq!(Route::parse("#v=lesson;pick=0,x,15,99,6,1;set=7"), route);
    }

    #[test]
    fn a_set_without_a_choice_asks_every_question() {
        let questions = ["a", "b", "c"];
        assert_eq!(QuestionSet::from_number(123_456), QuestionSet { seed: 123_456, picked: Vec::new() });
        assert_eq!(QuestionSet::default().asked(&questions).len(), 3);
        assert_eq!(QuestionSet::default().toggled(9).asked(&questions).len(), 3);
        assert_eq!(QuestionSet::default().toggled(2).toggled(0).asked(&questions), [(0, &"a"), (2, &"c")]);
    }
}
