//! Chooses the one next step among the commands of an answer, for the page, the terminal, the summary, MCP and JSON. It is no part of the
//! answer, because it also depends on the commands that were run and on the namespace that is selected in the page.
//!
//! | The text shows | The next step |
//! |---|---|
//! | A cause and its fix | The check that will show the repair |
//! | A symptom, or several possible causes | The output that decides, then the logs and objects of the namespace |
//! | Only ready pods, an alert or a failed request | The application's logs, its objects, the nodes and the ingress controller's log |
//! | That a step was refused or failed | A narrower command, or the step after it |
//! | All of these, and no cause | None |

use porthole_base::kind::Kind;
use porthole_diagnose::result::answer::{FixUrgency, Leads, State};
use porthole_diagnose::result::diagnosis::{Diagnosis, Limit};
use porthole_diagnose::result::finding::{Confidence, Finding, Step};
use porthole_diagnose::result::fix::Fix;
use porthole_diagnose::result::headline::Subject;
use porthole_diagnose::result::incident::Incident;
use porthole_diagnose::result::verdict::Verdict;
use porthole_diagnose::views::glance;
use porthole_diagnose::views::search::{Search, only_finds_name};

use crate::report::outputs::Outputs;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NextStep<'a> {
    /// A command that repairs the fault, or whose output can change the answer.
    Run(&'a Step),
    /// The first step for each namespace. The user knows which application fails.
    Choose(Vec<(&'a str, &'a Step)>),
    /// The commands that show whether a repair has worked.
    Check(&'a [Step]),
    /// The user's own command shows whether a repair has worked.
    Repeat,
    /// kubectl can show nothing more about the application.
    Exhausted,
    None,
}

impl<'a> NextStep<'a> {
    /// The first command, if there is one.
    pub fn first(&self) -> Option<&'a Step> {
        match self {
            Self::Run(step) => Some(step),
            Self::Choose(choices) => choices.first().map(|(_, step)| *step),
            Self::Check(steps) => steps.first(),
            Self::Repeat | Self::Exhausted | Self::None => None,
        }
    }

    /// The fix that the short answer shows beside this step.
    pub fn fix_of<'i>(&self, incident: &'i Incident) -> Option<&'i Fix> {
        let is_shown = match incident.answer.urgency {
            FixUrgency::Never => false,
            FixUrgency::AfterReason => !matches!(self, Self::Run(step) if step.safe && incident.settle.contains(step)),
            FixUrgency::Now => true,
        };
        is_shown.then_some(&incident.answer.fix)
    }

    /// A check comes before the change that it may rule out.
    pub fn precedes_fix_of(&self, incident: &Incident) -> bool {
        incident.answer.fix.has_change() && matches!(self, Self::Run(step) if step.safe)
    }

    const fn check(steps: &'a [Step]) -> Self {
        if steps.is_empty() { Self::None } else { Self::Check(steps) }
    }
}

/// What is known so far.
pub struct Case<'a, 'o> {
    diagnosis: &'a Diagnosis,
    search: &'a Search,
    outputs: &'o Outputs<'o>,
    /// The commands whose output the page has received. The inputs do not show those with a placeholder.
    pub also_run: Vec<&'o str>,
    /// The namespace that is selected in the page.
    pub namespace: Option<&'o str>,
}

impl<'a, 'o> Case<'a, 'o> {
    pub const fn new(diagnosis: &'a Diagnosis, search: &'a Search, outputs: &'o Outputs<'o>) -> Self {
        Self { diagnosis, search, outputs, also_run: Vec::new(), namespace: None }
    }

    /// The step for an incident, or for a text without one.
    pub fn next_step(&self, incident: Option<&'a Incident>) -> NextStep<'a> {
        let Some((incident, root)) = incident.and_then(|incident| Some((incident, self.diagnosis.findings.get(incident.root)?))) else {
            return self.without_incident();
        };
        let answer = &incident.answer;
        let check = NextStep::check(&answer.check.open);
        if answer.state == State::AwaitsCheck || self.is_confirmed(incident) {
            return check;
        }
        if self.search.begins_with(root) && !self.search.choices.is_empty() {
            return self.find_application();
        }
        let is_proved = answer.is_settled();
        let is_bare = !is_proved && root.is_bare_symptom();
        // A general command may need values from an output. One that was written for this input needs none unless the cause is in doubt.
        let fix = &answer.fix;
        let is_open = match (fix.has_change(), fix.has_exact_change()) {
            (false, _) => !is_proved,
            (true, false) => true,
            (true, true) => !is_proved && incident.confidence < Confidence::Certain,
        };
        if let Some(list) = self.search.replacement_of(root).filter(|_| is_open) {
            return NextStep::Run(list);
        }
        let mut steps = self.open_steps(incident);
        steps.retain(|step| (is_bare || !only_finds_name(root, step)) && !only_measures(root, step));
        if let Some(step) = steps.first().filter(|step| !step.safe || (is_open && incident.settle.contains(step))) {
            return NextStep::Run(self.first_open(self.search.in_place_of(step).into_iter()).unwrap_or(step));
        }
        let leads = if is_open || !fix.has_change() { answer.leads } else { Leads::None };
        let namespace = root.subject.home().unwrap_or_default();
        let is_namespaced = root.subject.kind.namespaced() != Some(false) && !root.subject.is_stand_in();
        let wider =
            if is_namespaced && self.search.applications.contains(namespace) { self.survey(namespace, leads) } else { NextStep::None };
        match (wider, steps.first()) {
            (step @ NextStep::Run(_), _) => step,
            (NextStep::Exhausted, _) if is_bare => NextStep::Exhausted,
            (_, Some(step)) if is_bare => NextStep::Run(step),
            _ if root.reported().is_some() => self.find_application(),
            // A manifest has no state to check, but the API server can test it.
            (_, Some(step)) if check == NextStep::None && step.line().is_dry_run() => NextStep::Check(std::slice::from_ref(step)),
            _ if check == NextStep::None && answer.check.needs_own_command => NextStep::Repeat,
            // Without a cause, there is no repair to check.
            _ if root.names_no_cause() => NextStep::None,
            _ => check,
        }
    }

    /// All commands of an incident that are still worth running.
    pub fn open_steps(&self, incident: &'a Incident) -> Vec<&'a Step> {
        if self.is_confirmed(incident) { Vec::new() } else { glance::next_steps(self.diagnosis, incident, &|step| self.is_done(step)) }
    }

    fn without_incident(&self) -> NextStep<'a> {
        match self.next_output() {
            NextStep::Exhausted | NextStep::None if !self.diagnosis.check.is_empty() => NextStep::Check(&self.diagnosis.check),
            step => step,
        }
    }

    fn next_output(&self) -> NextStep<'a> {
        let diagnosis = self.diagnosis;
        let headline = diagnosis.headline();
        let note = match diagnosis.subject() {
            Subject::Past(_, answer) => return NextStep::check(&answer.check.open),
            Subject::Incident(_) => return self.find_application(),
            _ if headline.verdict == Verdict::Healthy => return self.find_application(),
            Subject::Note(note) => Some(note),
            Subject::Input => None,
        };
        if let Some(list) = note.and_then(|note| self.search.replacement_of(note)) {
            return NextStep::Run(list);
        }
        let gaps = diagnosis.not_judged.iter().map(|gap| &gap.step);
        let of_doubt = gaps.clone().take_while(|step| diagnosis.is_in_doubt() && names_object(step));
        let of_error = diagnosis.unexplained.first().filter(|_| diagnosis.limit != Some(Limit::ErrorsContinue)).map(|error| &error.next);
        let own = of_error.or(note.map(|note| &note.next)).into_iter().flatten().chain(of_doubt);
        if let Some(step) = self.first_open(own.filter(|step| !self.search.is_filtered_out(step))) {
            return NextStep::Run(step);
        }
        if matches!(diagnosis.limit, Some(Limit::PartlyRead | Limit::Stopped | Limit::NotCollected)) {
            NextStep::None
        } else if !self.search.choices.is_empty() || note.is_some_and(|note| note.reported().is_some()) {
            self.find_application()
        } else if headline.severity.is_none() {
            self.first_open(gaps.chain(&self.search.pods)).map_or(NextStep::None, NextStep::Run)
        } else {
            NextStep::None
        }
    }

    fn find_application(&self) -> NextStep<'a> {
        let all = match (self.namespace, self.search.choices.as_slice()) {
            (Some(name), _) => return self.survey(name, Leads::All),
            (None, [name]) => return self.survey(name, Leads::All),
            (None, []) => return self.first_open(self.search.pods.iter()).map_or(NextStep::None, NextStep::Run),
            (None, all) => all,
        };
        let choices: Vec<_> = all.iter().filter_map(|name| Some((name.as_str(), self.survey(name, Leads::All).first()?))).collect();
        match choices.first() {
            None => NextStep::Exhausted,
            Some((_, first)) if choices.len() == all.len() && choices.iter().all(|(_, step)| step == first) => NextStep::Run(first),
            Some(_) => NextStep::Choose(choices),
        }
    }

    fn survey(&self, namespace: &str, leads: Leads) -> NextStep<'a> {
        let Some(survey) = self.search.by_namespace.get(namespace) else { return NextStep::None };
        match leads {
            Leads::None => NextStep::None,
            Leads::Objects => self.first_open(survey.objects.iter()).map_or(NextStep::None, NextStep::Run),
            Leads::Namespace | Leads::All => {
                let surroundings = self.search.surroundings.iter().filter(|_| leads == Leads::All);
                let outputs = [&survey.logs, &survey.objects, &survey.longer_tail, &survey.omitted].into_iter().flatten();
                let steps = survey.pods.iter().chain(&survey.unready).chain(outputs).chain(surroundings);
                self.first_open(steps).map_or(NextStep::Exhausted, NextStep::Run)
            }
        }
    }

    fn first_open(&self, mut steps: impl Iterator<Item = &'a Step>) -> Option<&'a Step> {
        steps.find(|step| !self.is_done(step))
    }

    fn is_done(&self, step: &Step) -> bool {
        let line = step.line();
        let is_shown = self.outputs.is_redundant(step) && !self.search.adds_events(&line);
        is_shown || self.also_run.contains(&step.command.as_str()) || self.search.is_futile(&line)
    }

    /// A user who has seen the cause in an output needs the fix, not more commands.
    fn is_confirmed(&self, incident: &Incident) -> bool {
        incident.settle.iter().any(|step| self.outputs.is_confirmed(step))
    }
}

/// The gaps about the object that a headline doubts come first, and name it.
fn names_object(step: &Step) -> bool {
    let command = step.line();
    matches!(command.verb.as_str(), "describe" | "logs") && !command.operands.is_empty()
}

/// The current usage of a pod does not show why it has failed.
fn only_measures(root: &Finding, step: &Step) -> bool {
    root.subject.kind == Kind::Pod && step.line().verb == "top"
}
