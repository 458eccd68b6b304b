//! The answer in as few lines as possible: for `--quiet`, and for the end of a report that is longer than a screen.

use porthole_base::i18n::{Lang, Phrase};
use porthole_base::phrase;
use porthole_diagnose::result::finding::Severity;
use porthole_session::report::{Report, stop_notices};

use crate::clean::printable;
use crate::compose::with_hidden;
use crate::composer::MAX_PROSE_CHARS;
use crate::words;

/// One line for each incident, with its severity. A cluster without incidents has one line with its verdict.
pub fn headlines(report: &Report, lang: Lang) -> Vec<(Option<Severity>, String)> {
    let mut lines: Vec<(Option<Severity>, Phrase)> = stop_notices(&report.sources).take(1).map(|it| (None, it.clone())).collect();
    if !report.understood() && lines.is_empty() {
        lines.push((None, phrase!("No kubectl output found", "没有找到 kubectl 的输出")));
    }
    let clusters = report.clusters();
    for (cluster, diagnosis) in clusters.iter().filter(|_| report.understood()) {
        let headline = diagnosis.headline();
        let verdict = diagnosis.incidents.is_empty().then_some((headline.severity, headline.title));
        for (severity, title) in
            diagnosis.incidents.iter().map(|it| (Some(it.severity), with_hidden(diagnosis, it, &it.headline))).chain(verdict)
        {
            let named = || phrase!("{cluster}: {title}", "{cluster}：{title}", cluster = cluster.label(), title = title);
            lines.push((severity, if clusters.len() > 1 { named() } else { title.clone() }));
        }
    }
    lines.into_iter().map(|(severity, line)| (severity, printable(line.get(lang), MAX_PROSE_CHARS))).collect()
}

/// The most severe of the [`headlines`], with the number of the other incidents.
pub fn closing_line(report: &Report, lang: Lang) -> String {
    let Some((severity, title)) = headlines(report, lang).into_iter().min_by_key(|(severity, _)| std::cmp::Reverse(*severity)) else {
        return String::new();
    };
    let line = match severity {
        Some(severity) => {
            phrase!("{severity}: {title}", "{severity}：{title}", severity = words::severity(severity).phrase(), title = title)
        }
        None => Phrase::untranslated(title),
    };
    let line = match report.clusters().iter().map(|(_, it)| it.incidents.len()).sum::<usize>() {
        0 | 1 => line,
        all => phrase!("{line} (and {n} more ‹incident|incidents›)", "{line}（另有 {n} 起故障）", line = line, n = all - 1),
    };
    line.get(lang).to_owned()
}
