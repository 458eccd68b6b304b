//! Every rule against its own inputs: `tests/rules/<id>/fires-*.txt` and `silent-*.txt`.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use porthole_catalogue::entries::entry;
use porthole_diagnose::result::finding::{Finding, Severity};
use porthole_diagnose::rules::RULES;
use porthole_session::Session;

use crate::support::fixture::{fixture, is_recording, record, verdict};
use crate::support::parallel;

/// `RULE=id` limits these tests to the inputs of one rule.
#[expect(clippy::disallowed_methods, reason = "the ban on reading the environment is for the library")]
fn is_chosen(rule: &str) -> bool {
    std::env::var_os("RULE").is_none_or(|chosen| chosen == rule)
}

fn cases(rule: &str, prefix: &str) -> Vec<PathBuf> {
    let folder = Path::new("tests/rules").join(rule);
    let mut files: Vec<PathBuf> = std::fs::read_dir(&folder).map_or_default(|it| it.map(|it| it.unwrap().path()).collect());
    files.retain(|path| path.file_name().unwrap().to_string_lossy().starts_with(prefix));
    files.sort();
    files
}

fn found(text: &str, path: &Path) -> Vec<Finding> {
    let mut session = Session::default();
    session.add("paste", text.as_bytes().to_vec());
    let report = session.analyze();
    assert!(report.understood(), "{}: nothing was read", path.display());
    for finding in &report.diagnosis.findings {
        for evidence in finding.evidence.iter() {
            assert!(!session.line_text(evidence.span).2.trim().is_empty(), "{}: {} quotes an empty line", path.display(), finding.rule);
        }
    }
    report.diagnosis.findings
}

/// `INSTA_UPDATE=always` writes the verdicts into the `fires-*` inputs. Read the diff before you commit it.
#[test]
fn every_rule_fires_and_stays_silent_as_expected() {
    let folders = std::fs::read_dir("tests/rules").unwrap().map(|it| it.unwrap().file_name().into_string().unwrap());
    let ids: BTreeSet<String> = folders.chain(RULES.iter().map(|rule| rule.id.to_owned())).collect();
    assert!(ids.iter().any(|id| is_chosen(id)), "RULE names no rule");
    let wrong = parallel::map(ids.iter().filter(|id| is_chosen(id)), |id| {
        let mut wrong = String::new();
        let (fires, silent) = (cases(id, "fires-"), cases(id, "silent-"));
        if fires.is_empty() || silent.is_empty() {
            wrong += &format!("{id}: needs a fires-* and a silent-* input\n");
        }
        for path in fires.iter().chain(&silent) {
            let (text, wanted) = fixture(path);
            let verdicts: Vec<String> = found(&text, path).iter().filter(|it| it.rule == *id).map(verdict).collect();
            if is_recording() && fires.contains(path) && !verdicts.is_empty() && verdicts != wanted {
                record(path, &verdicts);
            } else if verdicts != wanted || verdicts.is_empty() == fires.contains(path) {
                wrong += &format!("{}\n  wants {wanted:?}\n  finds {verdicts:?}\n", path.display());
            }
        }
        wrong
    })
    .concat();
    assert!(wrong.is_empty(), "\n{wrong}");
}

/// A catalogue entry that replaced a rule keeps that rule's folder.
#[test]
fn every_folder_is_a_rule_or_an_entry_and_every_file_a_case() {
    let ids: BTreeSet<&str> = RULES.iter().map(|rule| rule.id).collect();
    assert_eq!(ids.len(), RULES.len(), "ids are unique");
    for folder in std::fs::read_dir("tests/rules").unwrap().map(|it| it.unwrap().path()) {
        let id = folder.file_name().unwrap().to_string_lossy().into_owned();
        let meaning = entry(&id).is_some();
        assert!(meaning || ids.contains(id.as_str()), "nothing is called {id}");
        for file in std::fs::read_dir(&folder).unwrap().map(|it| it.unwrap().file_name()) {
            let name = file.to_string_lossy().into_owned();
            assert!(name.starts_with("fires-") || name.starts_with("silent-"), "{id}/{name} is no case");
        }
        let source = format!("crates/diagnose/src/rules/{}.rs", id.replace('-', "_"));
        assert!(meaning || Path::new(&source).exists(), "{id} lives in {source}");
    }
}

#[test]
fn inputs_without_a_fault_raise_no_alarm() {
    for path in RULES.iter().filter(|rule| is_chosen(rule.id)).flat_map(|rule| cases(rule.id, "silent-healthy")) {
        let mut session = Session::default();
        session.add("paste", fixture(&path).0.into_bytes());
        let loud: Vec<_> =
            session.analyze().diagnosis.findings.into_iter().filter(|it| it.severity > Severity::Info).map(|it| it.rule).collect();
        assert!(loud.is_empty(), "{}: {loud:?}", path.display());
    }
}
