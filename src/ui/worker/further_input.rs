//! Examines an input before it joins a diagnosis: whether it is usable, and which suggested command it answers if it shows none.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_diagnose::command::Command;
use porthole_diagnose::result::finding::Step;
use porthole_diagnose::views::search::Search;
use porthole_read::ingest::origin::Origin;
use porthole_read::ingest::prompt::prompted;
use porthole_session::Session;
use porthole_session::next_step::{Case, NextStep};
use porthole_session::report::Report;
use porthole_session::report::outputs::Outputs;
use serde::{Deserialize, Serialize};

use crate::ui::worker::output_form::BareOutput;

/// A larger input is added without a look, because it would be read twice.
const MAX_EXAMINED_BYTES: u64 = 32 << 20;
/// The page lists this many incidents with their commands.
const MAX_INCIDENTS: usize = 12;

/// What the page showed when the input arrived.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Screen {
    /// The command that was copied last, or whose field was used.
    pub chosen: Option<String>,
    pub incident: Option<usize>,
    pub namespace: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Examined {
    /// The commands that may have printed it, the likeliest first. Empty if it shows its own, or has the form of none.
    Output(Vec<String>),
    /// Why it cannot be used.
    Unusable(Phrase),
}

/// `session` and `report` are those of the earlier inputs.
pub(super) fn examine(session: &Session, report: &Report, name: &str, origin: Box<dyn Origin>, screen: &Screen) -> Examined {
    if origin.size() > MAX_EXAMINED_BYTES {
        return Examined::Output(Vec::new());
    }
    let mut own = session.another();
    own.add_origin(name, origin);
    let whole = own.analyze();
    let texts = own.held(0).unwrap_or_default();
    let (mut commands, mut has_prompt) = (Vec::new(), false);
    if let [(None, text)] = texts.as_slice() {
        // A copy often ends with the next prompt.
        let bare: String = text.split_inclusive('\n').take_while(|line| prompted(line.trim_end()).is_none()).collect();
        has_prompt = bare.len() < text.len();
        let output = BareOutput::new(&bare, &whole, report);
        let chosen = screen.chosen.as_deref().filter(|command| output.fits(&Command::parse(command), true));
        let suggested = suggested_commands(report, screen).into_iter().filter(|step| Some(step.command.as_str()) != chosen);
        commands.extend(chosen.map(str::to_owned));
        commands.extend(suggested.filter(|step| output.fits(step.parsed(), false)).map(|step| step.command));
    }
    let problem = whole.sources.iter().find_map(|source| source.problem.clone());
    match problem.filter(|_| commands.is_empty() && !has_prompt && !whole.understood()) {
        Some(problem) => Examined::Unusable(problem),
        None => Examined::Output(commands),
    }
}

/// The commands that the page offers, each once. Those of the open incident come first.
pub fn suggested_commands(report: &Report, screen: &Screen) -> Vec<Step> {
    let diagnosis = &report.diagnosis;
    let (search, outputs) = (Search::new(&report.cluster, diagnosis), Outputs::new(&report.sources));
    let mut case = Case::new(diagnosis, &search, &outputs);
    case.namespace = screen.namespace.as_deref();
    let shown = diagnosis.incidents.get(screen.incident.unwrap_or_default());
    let mut steps: Vec<&Step> = Vec::new();
    for incident in std::iter::once(shown).chain(diagnosis.incidents.iter().take(MAX_INCIDENTS).map(Some)) {
        match case.next_step(incident) {
            NextStep::Choose(choices) => steps.extend(choices.into_iter().map(|(_, step)| step)),
            NextStep::Check(checks) => steps.extend(checks),
            next => steps.extend(next.first()),
        }
        if let Some(incident) = incident {
            steps.extend(case.open_steps(incident));
            steps.extend(&incident.answer.check.open);
        }
    }
    steps.extend(diagnosis.past_incidents().flat_map(|(_, answer)| &answer.check.open).chain(&diagnosis.check));
    steps.extend(diagnosis.not_judged.iter().map(|gap| &gap.step));
    let mut seen = BTreeSet::new();
    steps.into_iter().filter(|step| step.safe && seen.insert(&step.command)).cloned().collect()
}
