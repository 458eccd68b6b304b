//! An incident in six lines, for the channel where others wait: what is wrong, since when, who is hit, what still works, what is
//! run next, and the link to all of it.

use crate::diagnose::finding::Place;
use crate::diagnose::glance;
use crate::diagnose::incident::Incident;
use crate::i18n::{Lang, Phrase, Text};
use crate::report::{Report, answered};
use crate::share::clean::printable;
use crate::share::words;
use crate::text;

/// A longer line is cut: whoever wants more opens the link.
const MOST: usize = 300;
/// So much of what is hit, or works, is told.
const TOLD: usize = 2;

const SINCE: Text = text!("Since", "开始时间");
const UNDATED: Text = text!("not told by this output", "这份输出没有说明");
const NEXT: Text = text!("Next", "下一步");

/// Said where the text does not show what still works.
pub const NOT_SHOWN: Text = text!("not shown by this text", "这段文本没有显示");

/// The incident at that place in the report, in five lines; the link is the sixth. Where there is no incident, the verdict.
pub fn summary(report: &Report, incident: usize, lang: Lang) -> String {
    let diagnosis = &report.diagnosis;
    let lines = match diagnosis.incidents.get(incident) {
        Some(it) => of_incident(report, it, lang),
        None => vec![plain(diagnosis.headline().title.get(lang)), plain(words::coverage(diagnosis.rules_run, &diagnosis.looked_at).get(lang))],
    };
    lines.join("\n")
}

fn of_incident(report: &Report, incident: &Incident, lang: Lang) -> Vec<String> {
    let diagnosis = &report.diagnosis;
    let line = |label: Text, said: &str| {
        let colon = if lang == Lang::Zh { "：" } else { ": " };
        [label.get(lang), colon, said].concat()
    };
    let told = |phrases: &[Phrase]| match phrases {
        [] => NOT_SHOWN.get(lang).to_owned(),
        _ => plain(&phrases.iter().take(TOLD).map(|it| it.get(lang)).collect::<Vec<_>>().join(" ")),
    };
    let since = glance::first_sign(&report.cluster, diagnosis, incident).unwrap_or_else(|| UNDATED.phrase());
    let next = glance::next_steps(diagnosis, incident, &|command| answered(&report.sources, command));
    let next = next.first().map_or_else(
        || diagnosis.findings.get(incident.root).map(|it| plain(it.fix.get(lang))).unwrap_or_default(),
        |step| match &step.place {
            Place::Kubectl => format!("`{}`", printable(&step.command, usize::MAX)),
            Place::Node(node) => format!("`{}` ({})", printable(&step.command, usize::MAX), printable(node, MOST)),
        },
    );
    vec![
        plain(incident.headline.get(lang)),
        line(SINCE, since.get(lang)),
        line(words::HIT, &told(&glance::impact(diagnosis, incident))),
        line(words::STILL_WORKS, &told(&incident.still_works)),
        line(NEXT, &next),
    ]
}

/// Text of a paste that calls nobody and steers nothing.
fn plain(text: &str) -> String {
    printable(text, MOST).replace(" @", " @\u{200B}")
}
