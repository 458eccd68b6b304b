//! One answer: every output has the same state and headline, and no decision depends on the wording.

use porthole::ui::worker::protocol::AnalysisOptions;
use porthole::ui::worker::state::WorkerState;
use porthole::{compose, json, markdown};
use porthole_base::i18n::{Lang, Phrase};
use porthole_base::placeholders::with_placeholders;
use porthole_export::compose::assistant::{MIN_ASSISTANT_SIZE, Source, assistant_text};
use porthole_export::compose::headlines::headlines;
use porthole_export::compose::summary::summary;
use porthole_redact::aliases::HideOptions;
use serde_json::Value;

use super::*;
use crate::support::program::{fed, out};
use crate::support::share;

/// Without punctuation, which Markdown escapes.
fn letters(text: &str) -> String {
    text.replace("&lt;", "").replace("&gt;", "").replace("&amp;", "").chars().filter(|character| character.is_alphanumeric()).collect()
}

#[test]
fn every_output_has_the_headline() {
    check(&[faults(), pastes()].concat(), select(&Lang::ALL), |text, lang| {
        let mut session = Session::default();
        session.add("paste", text.as_bytes().to_vec());
        let report = session.analyze();
        let quote = |span| session.line_text(span).into();
        let headline = report.diagnosis.headline().title;
        // The short report gives one title to several incidents that are alike.
        let has_several = report.diagnosis.incidents.len() > 1;
        let mut page = WorkerState::default();
        page.add("paste", Box::new(text.as_bytes().to_vec()));
        page.analyze(AnalysisOptions::default());
        let copied = share::summary(&page, 0, lang, HideOptions::default());
        let outputs = [
            ("the full report", markdown(&compose(&report, lang, &quote), lang)),
            (
                "the short report",
                if has_several { headline.get(lang).to_owned() } else { markdown(&summary(&report, lang, &quote).0, lang) },
            ),
            ("--quiet", headlines(&report, lang).into_iter().map(|(_, line)| line).collect()),
            ("the assistant's text", assistant_text(&report, lang, &Source { quote: &quote, lines: None }, &[], MIN_ASSISTANT_SIZE)),
            ("JSON", serde_json::to_value(json(&report, lang, &quote)).unwrap()["headline"].as_str().unwrap().to_owned()),
        ];
        // A doubt about skipped files may follow it, and the summary cuts a long one.
        let start = |title: &Phrase| -> String { letters(title.get(lang).split([';', '；']).next().unwrap()).chars().take(80).collect() };
        let mut lacking: Vec<_> =
            outputs.iter().filter(|(_, output)| !letters(output).contains(&start(&headline))).map(|(name, _)| *name).collect();
        // The summary is for other people, so it has the headline without private values.
        let shared = share::file(&session, &report).report().diagnosis.headline().title;
        lacking.extend((!letters(&copied).contains(&start(&shared))).then_some("the summary"));
        (report.understood() && !lacking.is_empty()).then(|| format!("{lacking:?} lack {:?}", headline.en))
    });
}

#[test]
fn the_exit_code_agrees_with_the_answer() {
    check(&pastes(), Just(()), |text, ()| {
        let output = fed(&["diagnose", "-q", "--fail-on", "warning", "-"], text.as_bytes());
        let (code, answer) = (output.status.code()?, out(&output));
        let has_warning = answer.lines().any(|line| line.starts_with("Warning  ") || line.starts_with("Critical  "));
        let is_open = ["Not confirmed yet", "Gone, not repaired", "cannot judge", "not enough"].iter().any(|words| answer.contains(words));
        let allowed: &[i32] = match answer.as_str() {
            _ if has_warning => &[3],
            _ if answer.starts_with("No kubectl output") => &[2],
            _ if answer.starts_with("No fault found") && answer.lines().count() == 1 => &[0],
            // The remark below these headlines can be a warning.
            _ if is_open => &[1, 3],
            _ if answer.contains("Resolved: ") => &[0, 1, 3],
            _ => &[0, 1],
        };
        (!allowed.contains(&code)).then(|| format!("exit code {code} for {answer}"))
    });
}

#[test]
fn the_healthy_recordings_pass() {
    let mut healthy = [recordings("fault"), recordings("dump")].concat();
    healthy.retain(|(name, _)| name.contains("/healthy-"));
    check(&healthy, Just(()), |text, ()| {
        let output = fed(&["diagnose", "-q", "--fail-on", "warning", "-"], text.as_bytes());
        (!output.status.success()).then(|| out(&output))
    });
}

/// The JSON report without its sentences: the states, the confidence, the order and the commands.
fn decisions(text: &str) -> Vec<Value> {
    let mut session = Session::default();
    session.add("paste", text.as_bytes().to_vec());
    let report = session.analyze();
    let report = serde_json::to_value(json(&report, Lang::En, &|span| session.line_text(span).into())).unwrap();
    let mut all = vec![report["verdict"].clone()];
    for (list, fields) in [
        ("findings", &["rule", "subject", "severity", "confidence", "next"][..]),
        ("incidents", &["root", "symptoms", "severity", "confidence", "check"]),
        ("earlier", &["rule", "subject", "state", "check"]),
        ("next", &["command", "choice"]),
    ] {
        for item in report[list].as_array().into_iter().flatten() {
            all.extend(fields.iter().map(|field| item[field].clone()));
        }
    }
    all
}

#[test]
fn placeholders_for_all_wording_change_no_decision() {
    let inputs = [faults(), pastes(), recordings("fault")].concat();
    let headline = || diagnose(&[&inputs[0].1]).headline().title;
    assert_ne!(with_placeholders(headline), headline());
    check(&inputs, Just(()), |text, ()| {
        let (worded, replaced) = (decisions(text), with_placeholders(|| decisions(text)));
        let first = worded.iter().zip(&replaced).find(|(own, other)| own != other);
        (worded != replaced).then(|| format!("{first:?}"))
    });
}
