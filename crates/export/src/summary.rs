//! The short form of an incident as plain lines, for the incident channel.

use porthole_base::i18n::{Lang, Phrase, Text};
use porthole_base::{phrase, text};
use porthole_diagnose::command::complete::CHANGES_MARK;
use porthole_diagnose::result::answer::Answer;
use porthole_diagnose::result::finding::{Place, Step, node_in_words};
use porthole_diagnose::result::headline::Subject;
use porthole_diagnose::views::search::Search;
use porthole_diagnose::views::{alike, glance};
use porthole_session::next_step::{Case, NextStep};
use porthole_session::report::outputs::Outputs;
use porthole_session::report::{Report, stop_notices};

use crate::clean::printable;
use crate::line::Quote;
use crate::past_incident::sections;
use crate::proof::proofs;
use crate::words;

/// Longer lines are truncated.
const MAX_LINE_CHARS: usize = 300;
/// How many other incidents are named; the rest are counted.
const MAX_OTHER_INCIDENTS: usize = 5;

const SINCE: Text = text!("Since", "开始时间");
const PROOF: Text = text!("Proof", "依据");
const ALSO: Text = text!("Other incident", "其他故障");
const NEXT: Text = text!("Next", "下一步");

/// Summarises the incident with this index, and names the others. Without incidents, gives the verdict.
pub fn summary_text(report: &Report, incident: usize, lang: Lang, quote: Quote<'_>) -> String {
    let diagnosis = &report.diagnosis;
    let (search, outputs) = (Search::new(&report.cluster, diagnosis), Outputs::new(&report.sources));
    let next = Case::new(diagnosis, &search, &outputs).next_step(diagnosis.incidents.get(incident));
    let headline = diagnosis.headline();
    let lines = match diagnosis.subject() {
        _ if incident < diagnosis.incidents.len() => of_incident(report, incident, next, lang, quote),
        Subject::Past(_, answer) => of_past_incident(answer, lang, quote),
        _ => std::iter::once(plain(headline.title.get(lang)))
            .chain(headline.why.map(|it| plain(it.get(lang))))
            .chain(step_row(&next, lang).map(|row| labelled(&row, lang)))
            .collect(),
    };
    let stop = stop_notices(&report.sources).next().map(|it| plain(it.get(lang)));
    let earlier = diagnosis.further_past_incidents().take(MAX_OTHER_INCIDENTS).map(|(note, _)| plain(note.title.get(lang)));
    stop.into_iter().chain(lines).chain(earlier).collect::<Vec<_>>().join("\n")
}

fn of_incident(report: &Report, at: usize, next: NextStep<'_>, lang: Lang, quote: Quote<'_>) -> Vec<String> {
    let diagnosis = &report.diagnosis;
    let Some(incident) = diagnosis.incidents.get(at) else { return Vec::new() };
    let answer = &incident.answer;
    let in_words = |phrase: &Phrase| plain(phrase.get(lang));
    let mut rows = vec![(SINCE, glance::first_sign(&report.cluster, diagnosis, incident).as_ref().map_or_default(in_words))];
    rows.extend(answer.short_impact.iter().map(|impact| (words::HIT, in_words(impact))));
    rows.extend(answer.risk.iter().map(|risk| (words::AT_RISK, in_words(risk))));
    rows.extend(proofs(answer, &[], &|span| Some(quote(span).text)).iter().map(|(_, text)| (PROOF, as_code(&plain(text)))));
    rows.extend(next.fix_of(incident).map(|fix| (words::FIX, plain_of_any_length(fix.phrase().get(lang)))));
    rows.extend(step_row(&next, lang));
    let others: Vec<_> = alike::rows(diagnosis).into_iter().filter(|row| row.incidents != [at]).collect();
    for row in others.iter().take(MAX_OTHER_INCIDENTS) {
        let first = || row.incidents.first().and_then(|at| diagnosis.incidents.get(*at)).map(|other| &other.headline);
        rows.extend(row.group.as_ref().map(|group| &group.title).or_else(first).map(|title| (ALSO, in_words(title))));
    }
    let confidence = words::label(incident.answer.label).phrase();
    let title = phrase!("{title} ({confidence})", "{title}（{confidence}）", title = in_words(&answer.headline), confidence = confidence);
    let mut lines = vec![title.get(lang).to_owned(), plain_of_any_length(answer.reason.get(lang))];
    lines.extend(rows.iter().filter(|(_, value)| !value.is_empty()).map(|row| labelled(row, lang)));
    let unnamed: usize = others.iter().skip(MAX_OTHER_INCIDENTS).map(|row| row.incidents.len()).sum();
    lines.extend((unnamed > 0).then(|| in_words(&phrase!("… and {n} more", "……还有 {n} 项", n = unnamed))));
    lines.retain(|line| !line.is_empty());
    lines
}

fn step_row(next: &NextStep<'_>, lang: Lang) -> Option<(Text, String)> {
    Some((if matches!(next, NextStep::Check(_)) { words::CHECK_REPAIR } else { NEXT }, command(next.first()?, lang)))
}

fn labelled((label, value): &(Text, String), lang: Lang) -> String {
    [label.get(lang), if lang == Lang::Zh { "：" } else { ": " }, value].concat()
}

fn of_past_incident(answer: &Answer, lang: Lang, quote: Quote<'_>) -> Vec<String> {
    let mut lines = vec![plain(answer.headline.get(lang))];
    for section in sections(answer) {
        lines.push(section.label.get(lang).to_owned());
        lines.extend(section.sentences.iter().map(|sentence| format!("- {}", plain_of_any_length(sentence.get(lang)))));
        lines.extend(
            section.lines.iter().filter(|_| !section.is_proof).map(|line| format!("- {}", as_code(&plain(quote(line.span).text.trim())))),
        );
    }
    lines.extend(answer.check.open.first().map(|_| words::CHECK_REPAIR.get(lang).to_owned()));
    lines.extend(answer.check.open.iter().map(|step| format!("- {}", command(step, lang))));
    lines
}

fn command(step: &Step, lang: Lang) -> String {
    let mut line = format!("`{}`", printable(&step.command, usize::MAX));
    if let Place::Node(node) = &step.place {
        line = format!("{line} ({})", printable(node_in_words(node).get(lang), MAX_LINE_CHARS));
    }
    if step.safe { line } else { line + CHANGES_MARK.get(lang) }
}

/// A chat shows code as it is, so that a quoted line cannot become a link or a mention.
fn as_code(text: &str) -> String {
    if text.is_empty() { String::new() } else { format!("`{}`", text.replace('`', "'")) }
}

/// Removes mentions and control characters from pasted text.
fn plain(text: &str) -> String {
    plain_of_any_length(&printable(text, MAX_LINE_CHARS))
}

/// A fix is never truncated, because it can end in a command.
fn plain_of_any_length(text: &str) -> String {
    printable(text, usize::MAX).replace(" @", " @\u{200B}")
}
