//! The output of suggested commands. In `answers/*.txt`, a case with a title is a first paste. Each `### answer` below it is the
//! output of a command that Porthole then suggests, and expects an `Outcome` for the earlier finding, or `Nothing`. A command that an
//! incident asks for always has one.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use porthole::ui::worker::protocol::AnalysisOptions;
use porthole::ui::worker::state::WorkerState;
use porthole_diagnose::command::Command;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_session::Session;

use crate::support::fixture::Cases;
use crate::support::rule_inputs::rule_inputs;

/// A command that at least this many rule inputs suggest needs sample output in `tests/diagnosis/answers/`.
const MIN_SUGGESTIONS: usize = 8;

/// A first paste with its answers, each as the expected outcome and the text.
struct Exchange {
    title: String,
    first: String,
    answers: Vec<(String, String)>,
}

fn exchanges() -> Vec<Exchange> {
    let mut all: Vec<Exchange> = Vec::new();
    for path in std::fs::read_dir("tests/diagnosis/answers").unwrap().map(|it| it.unwrap().path()) {
        for case in Cases::read(path).cases {
            let paste = case.paste().to_owned();
            match (case.name.as_str(), case.expected.as_slice()) {
                ("answer", [outcome]) => all.last_mut().expect("a first paste").answers.push((outcome.clone(), paste)),
                (title, []) if title != "answer" => all.push(Exchange { title: title.to_owned(), first: paste, answers: Vec::new() }),
                (name, _) => panic!("{name}: an answer has one expectation, and a first paste has none"),
            }
        }
    }
    all
}

fn commands(diagnosis: &Diagnosis) -> BTreeSet<String> {
    let of_incidents = diagnosis.incidents.iter().flat_map(|it| &it.settle);
    let others = diagnosis.unexplained.iter().flat_map(|it| &it.next).chain(diagnosis.not_judged.iter().map(|it| &it.step));
    diagnosis.findings.iter().flat_map(|it| &it.next).chain(of_incidents).chain(others).map(|it| it.command.clone()).collect()
}

fn diagnosis(text: String) -> Diagnosis {
    let mut session = Session::default();
    session.add("paste", text.into_bytes());
    session.analyze().diagnosis
}

/// Short and long names of resource kinds, after `shape` has removed the final `s`.
const SHORT_NAMES: &[(&str, &str)] = &[
    ("svc", "service"),
    ("deploy", "deployment"),
    ("d", "daemonset"),
    ("n", "namespace"),
    ("st", "statefulset"),
    ("pvc", "persistentvolumeclaim"),
    ("pv", "persistentvolume"),
    ("hpa", "horizontalpodautoscaler"),
    ("pdb", "poddisruptionbudget"),
];

/// A command without names and numbers: `kubectl describe pod`.
fn shape(command: &str) -> String {
    let mut words = command.split_whitespace();
    let mut plain = Vec::new();
    while let Some(word) = words.next() {
        if word == "-n" {
            words.next();
        } else if !word.starts_with('-') {
            let word = word.trim_end_matches([';', 's']);
            plain.push(SHORT_NAMES.iter().find(|(_, long)| *long == word).map_or(word, |(short, _)| short));
        }
    }
    let most = if ["get", "describe"].contains(plain.get(1).unwrap_or(&"")) { 3 } else { 2 };
    plain.truncate(if plain[0] == "kubectl" { most } else { 1 });
    plain.join(" ")
}

#[test]
fn commonly_suggested_commands_have_sample_output() {
    let mut offered: BTreeMap<String, (usize, String)> = BTreeMap::new();
    for input in rule_inputs() {
        let read: BTreeMap<String, String> = commands(&input.diagnosis)
            .into_iter()
            .filter(|it| Command::parse(it).has_readable_output())
            .map(|it| (shape(&it), it))
            .collect();
        for (shape, command) in read {
            offered.entry(shape).or_insert((0, command)).0 += 1;
        }
    }
    let typed = |text: &str| text.lines().filter_map(|it| it.strip_prefix("$ ")).map(shape).collect::<Vec<_>>();
    let known: BTreeSet<String> = exchanges().iter().flat_map(|it| &it.answers).flat_map(|(_, text)| typed(text)).collect();
    let missing: Vec<_> = offered.iter().filter(|(shape, (count, _))| *count >= MIN_SUGGESTIONS && !known.contains(*shape)).collect();
    assert!(missing.is_empty(), "no samples in tests/diagnosis/answers of what these print: {missing:#?}");
    assert!(known.len() > 10, "few shapes: {known:?}");
}

#[test]
fn every_answer_is_parsed_and_has_the_expected_outcome() {
    let mut wrong = String::new();
    for it in exchanges() {
        let before = diagnosis(it.first.clone());
        let offered = commands(&before);
        let asked: BTreeSet<&str> = before.incidents.iter().flat_map(|it| &it.settle).map(|it| it.command.as_str()).collect();
        for (wanted, text) in &it.answers {
            let typed = text.lines().next().and_then(|it| it.strip_prefix("$ ")).unwrap();
            // Repeating the first command is allowed too: it shows whether the fault is over.
            if !offered.contains(typed) && !it.first.contains(typed) {
                writeln!(wrong, "{}: does not offer {typed}\n  but {offered:#?}", it.title).unwrap();
            }
            let mut worker = WorkerState::default();
            worker.add("first", Box::new(it.first.clone().into_bytes()));
            worker.analyze(AnalysisOptions::default());
            worker.add("second", Box::new(text.clone().into_bytes()));
            let (result, _) = worker.analyze(AnalysisOptions::default());
            for block in result.sources[1].blocks.iter().filter(|it| it.format == "unknown" || !it.issues.is_empty()) {
                writeln!(wrong, "{}, {typed}: line {} is not understood: {:?}", it.title, block.lines.0, block.issues).unwrap();
            }
            let outcomes: Vec<_> = result.rounds.last().unwrap().answers.iter().collect();
            let first = outcomes.first().map_or("Nothing".to_owned(), |it| format!("{:?}", it.outcome));
            if first == "Nothing" && asked.contains(typed) {
                writeln!(wrong, "{}, {typed}: an incident asks for this output, and does not use it", it.title).unwrap();
            } else if first != *wanted {
                let details: Vec<_> = outcomes.iter().map(|it| (it.outcome, &it.was.en, it.now.as_ref().map(|it| &it.en))).collect();
                writeln!(wrong, "{}, {typed}\n  wants {wanted}, is {first}: {details:#?}", it.title).unwrap();
            }
        }
    }
    assert!(wrong.is_empty(), "\n{wrong}");
}
