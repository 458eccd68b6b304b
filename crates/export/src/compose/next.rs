//! The next step as blocks.

use std::rc::Rc;

use porthole_base::phrase;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::verdict::Verdict;
use porthole_diagnose::views::search::Search;
use porthole_model::cluster::Cluster;
use porthole_model::query::pods::list_names;
use porthole_session::next_step::{Case, NextStep};

use crate::composer::Composer;
use crate::words;

impl Composer<'_> {
    pub(super) fn begin_cluster(&mut self, cluster: &Cluster, diagnosis: &Diagnosis) {
        self.search = Rc::new(Search::new(cluster, diagnosis));
        if let Some(dismissed) = words::dismissed_count(diagnosis.dismissed.len()) {
            self.paragraph(&dismissed);
        }
    }

    /// The step for a text without incidents. The story of an earlier incident prints its own check.
    pub(super) fn step_of_verdict(&mut self, diagnosis: &Diagnosis) {
        if diagnosis.incidents.is_empty() && diagnosis.leading_past_incident().is_none() {
            let search = Rc::clone(&self.search);
            let next = Case::new(diagnosis, &search, &self.outputs).next_step(None);
            if Verdict::from_diagnosis(diagnosis) == Verdict::Healthy && next != NextStep::None {
                self.heading(words::IS_FAILING);
            }
            self.next_step(&next);
        }
    }

    pub(super) fn next_step(&mut self, next: &NextStep<'_>) {
        match next {
            NextStep::Run(_) | NextStep::Choose(_) => {
                self.label(words::NEXT);
                self.commands(next.first().into_iter());
            }
            NextStep::Check(steps) => self.check(steps),
            NextStep::Repeat => {
                self.label(words::CHECK_REPAIR);
                self.paragraph(&words::REPEAT_COMMAND.phrase());
            }
            NextStep::Exhausted => {
                self.paragraph(&words::EXHAUSTED.phrase());
                self.paragraph(&phrase!(
                    "To share this input with a colleague, use `porthole link`.",
                    "如需把这些内容分享给同事，请使用 `porthole link`。"
                ));
            }
            NextStep::None => {}
        }
        if let NextStep::Choose(choices) = next {
            let names = list_names(choices.iter().map(|(name, _)| *name));
            self.paragraph(&phrase!(
                "Use the namespace of the failing application: {names}.",
                "请使用故障应用所在的命名空间：{names}。",
                names = names
            ));
        }
    }
}
