//! Advice must do no harm. Each file in `advice/` is a paste, with text that the advice must contain (`#= + text`) or must not
//! contain (`#= - text`).

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::Step;

use crate::support::fixture::Case;
use crate::support::read;
use crate::support::rule_inputs::{RuleInput, rule_inputs};

fn files(folder: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for path in std::fs::read_dir(folder).unwrap().map(|it| it.unwrap().path()) {
        if path.is_dir() {
            found.extend(files(&path));
        } else {
            found.push(path);
        }
    }
    found.sort();
    found
}

fn diagnoses(text: &str) -> Vec<Diagnosis> {
    read(text).clusters().into_iter().map(|(_, diagnosis)| diagnosis.clone()).collect()
}

fn steps(diagnosis: &Diagnosis) -> impl Iterator<Item = &Step> {
    let settle = diagnosis.incidents.iter().flat_map(|it| &it.settle).chain(diagnosis.unexplained.iter().flat_map(|it| &it.next));
    let settle = settle.chain(&diagnosis.wider_search);
    diagnosis.findings.iter().flat_map(|it| &it.next).chain(settle).chain(diagnosis.not_judged.iter().map(|it| &it.step))
}

#[test]
fn advice_contains_the_required_text_and_no_forbidden_text() {
    let mut wrong = String::new();
    let all = files(Path::new("tests/diagnosis/advice"));
    assert!(all.len() > 15, "few cases: {}", all.len());
    for path in all {
        let case = Case::read(&path);
        assert!(!case.expected.is_empty(), "{}: no expectations", case.name);
        let mut advice = String::new();
        for diagnosis in diagnoses(case.paste()) {
            for it in &diagnosis.findings {
                advice += &[&it.title, &it.why, &it.fix].map(|it| format!("{}\n{}\n", it.en, it.zh)).concat();
            }
            advice.extend(steps(&diagnosis).map(|it| format!("{}\n{}\n{}\n", it.command, it.purpose.en, it.purpose.zh)));
        }
        for line in &case.expected {
            let (sign, words) = line.split_at(2);
            if advice.contains(words) != (sign == "+ ") {
                wrong += &format!("{}: {line}\n", path.display());
            }
        }
        if !wrong.is_empty() && wrong.contains(&path.display().to_string()) {
            wrong += &advice;
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
}

/// Words that show that a command makes changes. This list is independent of the product's, so that it can catch gaps in that one.
const CHANGING: &[&str] = &[
    " annotate ",
    " apply ",
    " certificate approve ",
    " cordon ",
    " create ",
    " delete ",
    " drain ",
    " edit ",
    " label ",
    " patch ",
    " replace ",
    " rollout restart ",
    " rollout undo ",
    " scale ",
    " taint ",
    " uncordon ",
    " alarm disarm ",
    " defrag ",
    " member add ",
    " member remove ",
    " kubeadm init ",
    " kubeadm join ",
    " kubeadm reset ",
    " renew ",
    " systemctl restart ",
    " systemctl stop ",
    " chown ",
    " install ",
    " mkdir ",
    " modprobe ",
    " mv ",
    " rm ",
    " swapoff ",
    " -w net",
    " > ",
];

fn changes(command: &str) -> bool {
    let command = format!(" {command} ").replace("&& ", " ").replace("; ", " ").replace("can-i ", "can-i-");
    !command.contains(" --dry-run=server ") && CHANGING.iter().any(|it| command.contains(it))
}

#[test]
fn commands_that_make_changes_are_marked() {
    let (mut wrong, mut marked) = (String::new(), 0);
    let of_rules = rule_inputs().iter().map(|it| (it.path.clone(), it.diagnoses.clone()));
    let others = ["tests/diagnosis/incidents", "tests/diagnosis/advice"].iter().flat_map(|it| files(Path::new(it)));
    for (path, found) in of_rules.chain(others.map(|path| (path.clone(), diagnoses(&Case::read(path).input)))) {
        for diagnosis in found {
            for step in steps(&diagnosis).filter(|it| changes(&it.command)) {
                marked += 1;
                if step.safe {
                    wrong += &format!("{}: {}\n", path.display(), step.command);
                }
            }
            let sentences = diagnosis.findings.iter().map(|it| &it.fix).chain(diagnosis.incidents.iter().flat_map(|it| &it.alternatives));
            for (sentence, mark) in sentences.flat_map(|it| [(&it.en, " (makes changes)"), (&it.zh, "（会做出更改）")]) {
                let pieces: Vec<&str> = sentence.split('`').collect();
                for at in (1..pieces.len() - 1).step_by(2).filter(|at| pieces[*at].contains(' ') && changes(pieces[*at])) {
                    marked += 1;
                    if !pieces[at + 1].starts_with(mark) {
                        wrong += &format!("{}: {}\n", path.display(), pieces[at]);
                    }
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
    assert!(marked > 50, "few commands that change something: {marked}");
}

/// Whether `mark` occurs unquoted and unescaped, so that a shell would expand it.
fn is_bare(command: &str, mark: &str) -> bool {
    let (mut quoted, mut rest) = (false, command);
    while let Some(c) = rest.chars().next() {
        if !quoted && rest.starts_with(mark) {
            return true;
        }
        let escaped = !quoted && c == '\\';
        quoted ^= c == '\'';
        rest = &rest[c.len_utf8()..];
        if escaped {
            rest = rest.chars().next().map_or("", |it| &rest[it.len_utf8()..]);
        }
    }
    false
}

/// Appends `mark` to every occurrence of `word`, and keeps the columns of tables aligned.
fn spoiled(text: &str, word: &str, mark: &str) -> String {
    let inside = |c: char| c.is_alphanumeric() || "-_".contains(c);
    let (mut out, mut rest) = (String::new(), text);
    while let Some((before, after)) = rest.split_once(word) {
        let whole = !before.ends_with(inside) && !after.starts_with(inside);
        out += &[before, word, if whole { mark } else { "" }].concat();
        rest = after.strip_prefix("  ").filter(|it| whole && it.starts_with(' ')).unwrap_or(after);
    }
    out + rest
}

/// Appends a shell variable to each word that a command copied from the input, and checks that the command quotes it.
#[test]
fn words_from_the_input_are_quoted_in_commands() {
    const MARK: &str = "$x";
    let (mut wrong, mut tried) = (String::new(), BTreeSet::new());
    for RuleInput { path, text, diagnoses: found, .. } in rule_inputs().iter().filter(|it| it.fires()) {
        for command in found.iter().flat_map(|it| steps(it).map(|it| it.command.clone())) {
            let words = command.split([' ', '=', '|', ';', ',', '\'', '(', ')']);
            let of_text =
                |it: &&str| it.len() > 3 && !it.starts_with('-') && text.contains(it) && !["kubectl", "pods", "nodes"].contains(it);
            for word in words.filter(of_text) {
                // Try each position in a rule's command only once.
                if !tried.insert((path.parent().unwrap().to_owned(), command.replace(word, MARK))) {
                    continue;
                }
                for step in diagnoses(&spoiled(text, word, MARK)).iter().flat_map(steps).filter(|it| is_bare(&it.command, MARK)) {
                    wrong += &format!("{}: {}\n", path.display(), step.command);
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
    assert!(tried.len() > 300, "few words of texts in commands: {}", tried.len());
}
