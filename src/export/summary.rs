//! An incident in a few lines, for the incident channel: what is wrong, since when, the impact, what still works, the next command, and
//! the other incidents.

use crate::base::i18n::{Lang, Phrase, Text};
use crate::base::order::SharedSort;
use crate::diagnose::finding::{Place, node_in_words};
use crate::diagnose::glance;
use crate::diagnose::incident::Incident;
use crate::diagnose::render::impact::{Statement, Topic, statements_by_incident};
use crate::export::clean::printable;
use crate::export::words;
use crate::report::outputs::Outputs;
use crate::report::{Report, stop_notices};
use crate::{phrase, text};

/// Longer lines are truncated.
const MAX_LINE_CHARS: usize = 300;
/// Number of sentences shown for the impact and for what still works.
const MAX_SENTENCES: usize = 2;
/// How many other incidents are named; the rest are counted.
const MAX_OTHER_INCIDENTS: usize = 5;

const SINCE: Text = text!("Since", "开始时间");
const ALSO: Text = text!("Other incident", "其他故障");
const NEXT: Text = text!("Next", "下一步");

/// A value that the text does not show. The summary leaves such rows out.
pub const NOT_SHOWN: Text = text!("unknown", "未知");

/// Summarises the incident with this index in up to five lines, plus one line for each other incident. Without incidents, gives the
/// verdict.
pub fn summary(report: &Report, incident: usize, lang: Lang) -> String {
    let diagnosis = &report.diagnosis;
    let lines = match diagnosis.incidents.get(incident) {
        Some(it) => of_incident(report, incident, it, lang),
        None => {
            let headline = diagnosis.headline();
            std::iter::once(plain(headline.title.get(lang))).chain(headline.why.map(|it| plain(it.get(lang)))).collect()
        }
    };
    let stop = stop_notices(&report.sources).next().map(|it| plain(it.get(lang)));
    stop.into_iter().chain(lines).collect::<Vec<_>>().join("\n")
}

fn of_incident(report: &Report, at: usize, incident: &Incident, lang: Lang) -> Vec<String> {
    let diagnosis = &report.diagnosis;
    let line = |label: Text, value: &str| {
        let colon = if lang == Lang::Zh { "：" } else { ": " };
        [label.get(lang), colon, value].concat()
    };
    let sentences = |phrases: &[Phrase]| plain(&phrases.iter().take(MAX_SENTENCES).map(|it| it.get(lang)).collect::<Vec<_>>().join(" "));
    let since = glance::first_sign(&report.cluster, diagnosis, incident).map(|it| it.get(lang).to_owned()).unwrap_or_default();
    let outputs = Outputs::new(&report.sources);
    let next = glance::next_steps(diagnosis, incident, &|command| outputs.is_redundant(command));
    let next = next.first().filter(|_| !glance::is_proved(diagnosis, incident)).map_or_else(
        || diagnosis.findings.get(incident.root).map(|it| plain_of_any_length(it.fix.get(lang))).unwrap_or_default(),
        |step| match &step.place {
            Place::Kubectl => format!("`{}`", printable(&step.command, usize::MAX)),
            Place::Node(node) => {
                format!("`{}` ({})", printable(&step.command, usize::MAX), printable(node_in_words(node).get(lang), MAX_LINE_CHARS))
            }
        },
    );
    let statements = statements_by_incident(&report.cluster, diagnosis).into_iter().nth(at).unwrap_or_default();
    let topic = |phrase: &Phrase| statements.iter().find(|it| it.phrase == *phrase).map(|it: &Statement| &it.topic);
    // Named applications say more than a count of pods.
    let mut hit = glance::impact(diagnosis, incident);
    hit.order_by_key(|phrase| topic(phrase) == Some(&Topic::AllPods));
    let is_minor = |phrase: &Phrase| matches!(topic(phrase), Some(Topic::Workload { is_minor: true, .. }));
    let works = incident.still_works.iter().enumerate().filter(|(place, phrase)| *place == 0 || !is_minor(phrase));
    let still_works: Vec<Phrase> = works.map(|(_, phrase)| phrase.clone()).collect();
    let rows = [(SINCE, since), (words::HIT, sentences(&hit)), (words::STILL_WORKS, sentences(&still_works)), (NEXT, next)];
    let mut lines = vec![plain(incident.headline.get(lang))];
    lines.extend(rows.iter().filter(|(_, value)| !value.is_empty()).map(|(label, value)| line(*label, value)));
    let others = diagnosis.incidents.iter().enumerate().filter(|(place, _)| *place != at);
    lines.extend(others.take(MAX_OTHER_INCIDENTS).map(|(_, other)| line(ALSO, &plain(other.headline.get(lang)))));
    let unnamed = diagnosis.incidents.len().saturating_sub(1 + MAX_OTHER_INCIDENTS);
    if unnamed > 0 {
        lines.push(phrase!("… and {n} more", "……还有 {n} 项", n = unnamed).get(lang).to_owned());
    }
    lines
}

/// Removes mentions and control characters from pasted text.
fn plain(text: &str) -> String {
    plain_of_any_length(&printable(text, MAX_LINE_CHARS))
}

/// A fix is never truncated, because it can end in a command.
fn plain_of_any_length(text: &str) -> String {
    printable(text, usize::MAX).replace(" @", " @\u{200B}")
}
