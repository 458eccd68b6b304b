//! Fits a fix to the input: of its possible causes, it keeps those that the input leaves open, or the one that it shows.

use crate::advise::other_products;
use crate::advise::steps::{filled, lacks_name};
use crate::cause::{Cause, Causes};
use crate::causes::{of_rule, replacing};
use crate::families::unknown_field::rejected;
use crate::prelude::*;
use crate::read::facts::{Facts, value_about};
use crate::texts::advise_causes as texts;
use crate::wording::entry_title;

const MAX_CAUSES_IN_FIX: usize = 4;

/// A candidate, and what the input shows about it.
struct Case<'a> {
    subject: &'a ObjectRef,
    facts: Facts<'a>,
    value: &'a dyn Fn(&str) -> Option<String>,
}

pub(super) fn fit(input: &Input<'_>, candidate: &mut Candidate) {
    let (mut why, mut fix, mut open) = (candidate.why.clone(), candidate.fix.clone(), Vec::new());
    let value = |slot: &str| value_of(input, candidate, slot);
    let case = Case::new(input, candidate, &value);
    // An exact change is better than any list.
    if candidate.fix_commands.is_none() && candidate.evidence.edits().is_empty() {
        fix.replace_templates(&mut |[english, _], _| {
            let list = replacing(english)?;
            let causes = case.remaining(list);
            let fitted = case.fix(list, &causes);
            match causes.first().filter(|cause| case.is_shown(cause)) {
                // A cause with `when` is an exception, for which the general explanation is wrong.
                Some(shown) if !shown.when.is_empty() => why = say!(why_shown, cause = case.text(&shown.cause)),
                Some(shown) => why = why.then(&say!(why_shown, cause = case.text(&shown.cause))),
                None => open = causes,
            }
            fitted
        });
    }
    other_products::leave_out(&case.facts, &mut why);
    other_products::leave_out(&case.facts, &mut fix);
    let (check, alternatives) = case.checks(&open);
    (candidate.why, candidate.fix) = (why, fix);
    if let Some(check) =
        check.filter(|check| candidate.next.iter().all(|step| !check.command.first_call_line().was_run_as(&step.command.first_call_line())))
    {
        // The short answer has one command. Without an object to examine, that should test the likeliest cause.
        let is_first =
            open.len() > 1 && candidate.subject.kind == Kind::Cluster && open.first().is_some_and(|cause| !cause.check.is_empty());
        candidate.next.insert(if is_first { 0 } else { candidate.next.len() }, check);
    }
    candidate.has_open_causes |= open.len() > 1;
    candidate.other_causes.extend(alternatives);
}

/// The other causes of the incident with this root, without those whose ids its rule has ruled out.
pub(crate) fn alternatives(input: &Input<'_>, root: &Candidate, ruled_out: &[&str]) -> Vec<Wording> {
    let value = |slot: &str| value_of(input, root, slot);
    let case = Case::new(input, root, &value);
    let causes = of_rule(root.id).filter(|_| !root.is_settled).map_or_default(|list| case.remaining(list));
    let open = causes.into_iter().filter(|cause| !ruled_out.contains(&cause.id.as_str()));
    open.map(|cause| case.alternative(cause, case.check(cause))).chain(root.other_causes.iter().cloned()).collect()
}

fn value_of(input: &Input<'_>, candidate: &Candidate, slot: &str) -> Option<String> {
    let of_message = || {
        let message = candidate.lead(input)?;
        let chain = message.chain.as_ref()?;
        entry_title::slot(input, message, chain, chain.cause(), slot)
            .or_else(|| chain.outer.slot(slot))
            .or_else(|| rejected(message.statement.text, slot))
    };
    let of_rule = || [&candidate.fix, &candidate.title, &candidate.why].into_iter().find_map(|text| text.slot(slot)).map(str::to_owned);
    of_message().or_else(of_rule).or_else(|| value_about(input, Some(&candidate.subject), slot))
}

impl<'a> Case<'a> {
    fn new(input: &'a Input<'a>, candidate: &'a Candidate, value: &'a dyn Fn(&str) -> Option<String>) -> Self {
        let message = candidate.lead(input);
        // The advice about a call is for the caller.
        let caller = message.and_then(|message| message.statement.object.as_ref()).filter(|id| id.kind == Kind::Pod);
        let subject = caller.filter(|_| candidate.subject.kind != Kind::Pod).unwrap_or(&candidate.subject);
        Self { subject, facts: Facts::new(input, subject, message, value), value }
    }

    fn remaining(&self, list: &'static Causes) -> Vec<&'static Cause> {
        let fits = |cause: &&Cause| {
            cause.only.iter().chain(&cause.when).all(|fact| self.facts.holds(fact))
                && !cause.unless.iter().any(|fact| self.facts.holds(fact))
        };
        let open: Vec<&Cause> = list.causes.iter().filter(fits).collect();
        match open.iter().find(|cause| self.is_shown(cause)) {
            Some(shown) => vec![*shown],
            None => open,
        }
    }

    /// Whether the input shows that one of the remaining causes is the real one.
    fn is_shown(&self, cause: &Cause) -> bool {
        !cause.when.is_empty() || !cause.confirmed_by.is_empty() && cause.confirmed_by.iter().all(|fact| self.facts.holds(fact))
    }

    /// The first check of these causes, and sentences for those that have another check or no room in the fix.
    fn checks(&self, causes: &[&'static Cause]) -> (Option<Suggestion>, Vec<Wording>) {
        let (mut first, mut alternatives): (Option<Suggestion>, _) = (None, Vec::new());
        for (rank, cause) in causes.iter().enumerate() {
            let is_new = |command: &Command| first.as_ref().is_none_or(|first| first.command != *command);
            match self.check(cause).filter(is_new) {
                Some(command) if first.is_none() => first = Some(command.suggest(say!(shows_whether, cause = self.text(&cause.cause)))),
                None if rank < MAX_CAUSES_IN_FIX => {}
                check => alternatives.push(self.alternative(cause, check)),
            }
        }
        (first, alternatives)
    }

    /// `None` if no cause remains, so that the general fix stays.
    fn fix(&self, list: &'static Causes, causes: &[&'static Cause]) -> Option<Wording> {
        let fix = if let [only] = causes {
            say!(sentence, clause = self.templates([&only.capitalised[1], &only.fix[1]]))
        } else {
            let sentences = causes
                .iter()
                .take(MAX_CAUSES_IN_FIX)
                .map(|cause| Wording::Cause(Box::new(say!(fix_if, cause = self.text(&cause.cause), fix = self.text(&cause.fix)))));
            sentences.reduce(|all, next| all.then(&next))?
        };
        Some(list.always.iter().fold(fix, |fix, always| fix.then(&self.text(always))))
    }

    fn alternative(&self, cause: &'static Cause, check: Option<Command>) -> Wording {
        let sentence = say!(sentence, clause = self.templates([&cause.capitalised[0], &cause.cause[1]]));
        check.iter().fold(sentence, |sentence, command| sentence.then(&say!(to_check, command)))
    }

    fn check(&self, cause: &Cause) -> Option<Command> {
        let can_run = !cause.check.is_empty() && !lacks_name(&cause.check, self.subject) && self.facts.is_outside_pods() != Some(true);
        filled(&cause.check, self.subject, self.value).filter(|_| can_run)
    }

    fn text(&self, [english, chinese]: &'static [String; 2]) -> Wording {
        self.templates([english, chinese])
    }

    fn templates(&self, templates: [&'static str; 2]) -> Wording {
        Wording::of_templates(templates, &|slot| (self.value)(slot).map(Wording::Value))
    }
}
