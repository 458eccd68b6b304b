//! Pastes with the answers that they must get, in `pastes/`, one file for each subject. A case has any of these expectations:
//!
//! | After `#= ` | Meaning |
//! |---|---|
//! | `why: SENTENCE` | The kind of fault that the case guards against |
//! | `input: NAME` | The input is this file or folder of `tests/corpus/pastes/`, and not the case's text |
//! | `missed` | Porthole is known to fail the case. The test requires that, so that a fix removes the line |
//! | `incident`, `finding`, `quiet` | There is an incident; there is at least a note; there is no incident |
//! | `says: PATTERN` | The first incident matches in its own words, without its quotes. If there is none, the notes do |
//! | `never: PATTERN` | No warning or critical finding matches, with its quotes |
//! | `object: NAME` | The first incident is about this object, its workload or one of its pods |
//! | `exit: CODE`, `rows: RESOURCE N` | The exit code; the number of rows or objects that were read |
//! | `count: PATH N` | The number at a path of the JSON report. A list counts its entries |
//! | `ARGUMENTS + PATTERN`, `ARGUMENTS - PATTERN` | The program prints a match, or none. Line breaks count as spaces |
//!
//! Patterns are regular expressions. `says` and `never` ignore case.

use std::collections::BTreeMap;
use std::process::Output;

use fancy_regex::Regex;
use serde_json::Value;

use crate::support::fixture::{Case, Cases};
use crate::support::parallel;
use crate::support::program::{fed, out, run};
use crate::support::source::files;

const JSON: &str = "diagnose --format json";

/// Runs the program on a case, once for each list of arguments.
struct Trial<'a> {
    case: &'a Case,
    outputs: BTreeMap<&'a str, Output>,
}

impl<'a> Trial<'a> {
    fn output(&mut self, arguments: &'a str) -> &Output {
        self.outputs.entry(arguments).or_insert_with(|| {
            let words: Vec<&str> = arguments.split(' ').collect();
            match self.case.expected.iter().find_map(|line| line.strip_prefix("input: ")) {
                Some(name) => run(&[&words[..], &[&format!("tests/corpus/pastes/{name}")]].concat()),
                None => fed(&[&words[..], &["-"]].concat(), self.case.input.as_bytes()),
            }
        })
    }

    fn report(&mut self) -> Value {
        serde_json::from_slice(&self.output(JSON).stdout).expect("a JSON report")
    }

    fn holds(&mut self, expectation: &'a str) -> bool {
        let (key, value) = expectation.split_once(": ").unwrap_or((expectation, ""));
        let matches = |text: &str| is_match(&format!("(?i){value}"), text);
        match key {
            "why" | "input" | "missed" => true,
            "incident" => !list(&self.report()["incidents"]).is_empty(),
            "quiet" => list(&self.report()["incidents"]).is_empty(),
            "finding" => !list(&self.report()["findings"]).is_empty(),
            "says" => matches(&first_answer(&self.report()).into_iter().map(own_words).collect::<Vec<_>>().join("\n")),
            "never" => {
                !list(&self.report()["findings"]).iter().any(|finding| finding["severity"] != "info" && matches(&all_words(finding)))
            }
            "object" => first_answer(&self.report()).into_iter().any(|finding| is_about(finding, value)),
            "exit" => self.output(JSON).status.code() == value.parse().ok(),
            "rows" | "count" => {
                let (subject, wanted) = value.split_once(' ').expect("a number");
                let found = if key == "rows" { rows(&self.report(), subject) } else { count(&self.report(), subject) };
                found.to_string() == wanted
            }
            _ => {
                let sign = [" + ", " - "].iter().filter_map(|sign| expectation.find(sign)).min().expect("a known expectation");
                let (arguments, pattern) = (&expectation[..sign], &expectation[sign + 3..]);
                let printed = out(self.output(arguments)).split_whitespace().collect::<Vec<_>>().join(" ");
                !printed.is_empty() && is_match(pattern, &printed) == expectation[sign..].starts_with(" +")
            }
        }
    }
}

fn is_match(pattern: &str, text: &str) -> bool {
    Regex::new(pattern).expect(pattern).is_match(text).expect(pattern)
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// The findings of the first incident, or all notes if there is none.
fn first_answer(report: &Value) -> Vec<&Value> {
    let findings = list(&report["findings"]);
    let Some(incident) = list(&report["incidents"]).first() else { return findings.iter().collect() };
    let ids = std::iter::once(&incident["root"]).chain(list(&incident["symptoms"]));
    ids.map(|id| findings.iter().find(|finding| finding["id"] == *id).unwrap()).collect()
}

fn own_words(finding: &Value) -> String {
    let texts = [&finding["title"], &finding["why"], &finding["fix"]].into_iter().chain(list(&finding["next"]));
    texts.filter_map(Value::as_str).collect::<Vec<_>>().join("\n")
}

fn all_words(finding: &Value) -> String {
    let mut words = own_words(finding);
    for quote in list(&finding["evidence"]) {
        words += &format!("\n{}", quote["text"].as_str().unwrap());
    }
    words
}

fn is_about(finding: &Value, wanted: &str) -> bool {
    let mut names = list(&finding["also"]).iter().chain([&finding["subject"]]).filter_map(|object| object["name"].as_str());
    names.any(|name| name == wanted || name.starts_with(&format!("{wanted}-")) || wanted.starts_with(&format!("{name}-")))
}

fn rows(report: &Value, resource: &str) -> u64 {
    let blocks = list(&report["sources"]).iter().flat_map(|source| list(&source["blocks"]));
    blocks.filter(|block| block["resource"] == resource).filter_map(|block| block["rows"].as_u64()).sum()
}

fn count(value: &Value, path: &str) -> u64 {
    let (key, rest) = path.split_once('.').unwrap_or((path, ""));
    match value {
        Value::Null => 0,
        Value::Array(entries) => entries.iter().map(|entry| count(entry, path)).sum(),
        _ if path.is_empty() => value.as_u64().unwrap_or(1),
        _ => count(&value[key], rest),
    }
}

fn breach(case: &Case) -> Option<String> {
    let mut trial = Trial { case, outputs: BTreeMap::new() };
    let unmet = case.expected.iter().find(|expectation| !trial.holds(expectation));
    match (unmet, case.expected.iter().any(|line| line == "missed")) {
        (Some(expectation), false) => Some(format!("{}: {expectation}\n{:.600}", case.name, out(trial.output("diagnose")))),
        (None, true) => Some(format!("{}: holds now, so remove `#= missed`", case.name)),
        _ => None,
    }
}

#[test]
fn every_paste_gets_its_answer() {
    let cases: Vec<Case> = files("tests/terminal/pastes", "txt").into_iter().flat_map(|path| Cases::read(path).cases).collect();
    assert!(!cases.is_empty() && cases.iter().all(|case| !case.expected.is_empty()));
    let breaches: Vec<String> = parallel::map(&cases, breach).into_iter().flatten().collect();
    assert!(breaches.is_empty(), "\n{}", breaches.join("\n"));
}
