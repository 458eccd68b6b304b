//! From a cluster to its findings: rules, the catalogue, incidents, verdicts and advice.

mod advice;
mod answers;
mod bundles;
mod catalogue_entries;
mod changes;
mod compare;
mod first_answers;
mod fitted_advice;
mod fix_diffs;
mod forms;
mod impact;
mod incidents;
mod later_pastes;
mod laws;
mod live_faults;
mod many_causes;
mod many_policies;
mod misreads;
mod next_steps;
mod operators;
mod rollbacks;
mod rules;
mod suggested_commands;
mod verdicts;
