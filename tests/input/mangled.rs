//! Outputs that were damaged by copying give the same objects as the originals, or fewer if text was lost.

use std::collections::BTreeMap;

use porthole_diagnose::result::verdict::Verdict;
use porthole_session::Session;

/// Objects by resource, as the blocks count them.
fn read(name: &str, bytes: Vec<u8>) -> BTreeMap<String, u32> {
    let mut session = Session::default();
    session.add(name, bytes);
    let mut counts = BTreeMap::new();
    for block in session.analyze().sources.iter().flat_map(|source| &source.blocks) {
        *counts.entry(block.resource.clone().unwrap_or_else(|| block.format.clone())).or_insert(0) += block.rows;
    }
    counts.retain(|_, rows| *rows > 0);
    counts
}

/// Words in the description of a mangling which mean that text was lost.
const LOSSY: &[&str] = &["cut", "truncated", "only", "empty", "missing", "columns are lost"];

#[test]
fn pastes_read_like_their_sources() {
    let file = |path: &str| std::fs::read(format!("tests/corpus/real/{path}")).unwrap();
    let manifest: serde_json::Value = serde_json::from_slice(&file("mangled/manifest.json")).unwrap();
    let mut compared = 0;
    for entry in manifest.as_array().unwrap() {
        let text = |key: &str| entry[key].as_str().unwrap().to_owned();
        let (name, mangling) = (text("file"), text("mangling"));
        let got = read(&name, file(&format!("mangled/{name}")));
        let sources: Vec<&str> = entry["sources"].as_array().unwrap().iter().filter_map(|it| it.as_str()).collect();
        assert!(!got.is_empty(), "{name}: nothing was read");
        if sources.iter().any(|source| source.contains('*')) {
            continue;
        }
        let mut want = BTreeMap::new();
        for source in sources {
            for (resource, rows) in read(source, file(source)) {
                *want.entry(resource).or_insert(0) += rows;
            }
        }
        let lossy = LOSSY.iter().any(|word| mangling.contains(word))
            // The remains of a truncated output may be read as a log.
            && got.iter().all(|(resource, rows)| resource == "log" || want.get(resource).is_some_and(|most| rows <= most));
        assert!(got == want || lossy, "{name} ({mangling}): read {got:?}, its source has {want:?}");
        compared += 1;
    }
    assert!(compared > 85, "{compared}");
}

/// Compares a sample cell by cell, not only by counts.
#[test]
fn cells_survive() {
    let pods = |path: &str| {
        let mut session = Session::default();
        session.add(path, std::fs::read(format!("tests/corpus/real/{path}")).unwrap());
        let pods = session.analyze().cluster.pods;
        let cells = |pod: &porthole_model::pod::Pod| {
            let cell = |it: &Option<porthole_base::span::Seen<String>>| it.as_ref().map(|it| it.value.clone());
            (cell(&pod.status), pod.ready.as_ref().map(|it| it.value), pod.restarts.as_ref().map(|it| it.value.count), cell(&pod.node))
        };
        pods.iter().map(|(id, pod)| (id.to_string(), cells(pod))).collect::<Vec<_>>()
    };
    let source = pods("04-node-notready/pods_A_wide.txt");
    assert_eq!(source.len(), 54);
    for name in [
        "wrap80_pods04.txt",
        "quote_pods04.txt",
        "utf16le_pods04.txt",
        "nbsp_pods04.txt",
        "mdfence_pods04.md",
        "tabs_pods04.txt",
        "linenum_pods04.txt",
        "grepcolor_pods04.txt",
        "noprompt_pods04.txt",
    ] {
        assert_eq!(pods(&format!("mangled/{name}")), source, "{name}");
    }
}

/// Wraps a text like a terminal of this width. `copied` transforms each screen row as copying it would.
pub fn wrapped(text: &str, width: usize, copied: impl Fn(&str) -> String) -> String {
    each_line(text, |_, line| {
        let characters: Vec<char> = line.chars().collect();
        characters.chunks(width).map(|piece| copied(&String::from_iter(piece))).collect::<Vec<_>>().join("\n")
    })
}

fn each_line(text: &str, change: impl Fn(usize, &str) -> String) -> String {
    text.lines().enumerate().map(|(at, line)| change(at, line) + "\n").collect()
}

/// A text as a mail program wraps it: at spaces.
fn mailed(text: &str, width: usize) -> String {
    each_line(text, |_, line| {
        let mut rows = vec![String::new()];
        for word in line.split_inclusive(' ') {
            if !word.trim().is_empty() && rows.last().unwrap().len() + word.trim_end().len() > width {
                rows.push(String::new());
            }
            rows.last_mut().unwrap().push_str(word);
        }
        rows.iter().map(|row| row.trim_end()).collect::<Vec<_>>().join("\n")
    })
}

/// One pod that was `OOMKilled`, in the format that the file name gives.
fn crashing_pod(file: &str) -> String {
    std::fs::read_to_string(format!("tests/input/copies/{file}")).unwrap()
}

fn analyzed(text: &str) -> (Session, porthole_session::report::Report) {
    let mut session = Session::default();
    session.add("paste", text.as_bytes().to_vec());
    let report = session.analyze();
    (session, report)
}

fn findings(text: &str) -> Vec<String> {
    analyzed(text).1.diagnosis.findings.iter().map(|it| format!("{} {}", it.rule, it.subject)).collect()
}

#[test]
fn damaged_copies_give_the_findings_of_the_intact_text() {
    for file in ["pod.txt", "pod.yaml", "pod.json"] {
        let text = crashing_pod(file);
        let indented_with =
            |step: &str| each_line(&text, |_, line| step.repeat((line.len() - line.trim_start().len()) / 2) + line.trim_start());
        let mut copies = vec![
            mailed(&text, 76),
            indented_with(""),
            indented_with("\t"),
            indented_with("\u{3000}"),
            text.replace('\n', "\n\n"),
            each_line(&text, |at, line| format!("2026-05-14T09:21:33.{at:07}Z {line}")),
            each_line(&text, |_, line| format!("checks-1  | {line}")),
            each_line(&text, |at, line| format!("{:<30}│{line}", if at == 0 { "$ uptime" } else { "" })),
            each_line(&text, |at, line| format!("{line:<220}|{}", if at == 0 { "$ uptime" } else { "" })) + "[0] 0:bash*\n",
        ];
        for width in [80, 93, 100, 120] {
            copies.push(wrapped(&text, width, str::to_owned));
            copies.push(wrapped(&text, width, |piece| piece.trim_end().to_owned()));
            copies.push(wrapped(&text, width, |piece| format!("{piece:width$}")));
        }
        if file != "pod.txt" {
            copies.push(text.split_whitespace().collect::<Vec<_>>().join(" "));
        }
        let expected = findings(&text);
        assert!(!expected.is_empty(), "{file}");
        for copy in copies {
            assert_eq!(findings(&copy), expected, "{copy}");
        }
    }
}

#[test]
fn a_wrapped_copy_keeps_its_line_numbers_and_hides_its_secrets() {
    for file in ["pod.txt", "pod.yaml", "pod.json"] {
        let copy = wrapped(&crashing_pod(file), 80, str::to_owned);
        let (session, _) = analyzed(&copy);
        let shown = session.lines(0, 1, u32::MAX);
        let is_killed = |line: &str| line.contains("OOMKilled");
        assert_eq!(shown.iter().position(|line| is_killed(line)), copy.lines().position(is_killed), "{file}");
        assert!(!shown.concat().contains("Zq7"), "{file}");
    }
}

#[test]
fn damage_that_cannot_be_repaired_is_never_called_healthy() {
    for file in ["pod.txt", "pod.yaml"] {
        let text = crashing_pod(file);
        for broken in 1..text.lines().count() {
            let copy = each_line(&text, |at, line| if at == broken { format!("Sent from my phone\n{line}") } else { line.to_owned() });
            assert_ne!(Verdict::from_diagnosis(&analyzed(&copy).1.diagnosis), Verdict::Healthy, "{copy}");
        }
    }
}

#[test]
fn a_log_with_timestamps_is_joined_even_if_only_one_line_was_wrapped() {
    let text = include_str!("../rules/requests-failing/fires-route-lost.txt");
    for width in 128..150 {
        assert_eq!(findings(&wrapped(text, width, str::to_owned)), findings(text), "{width} columns");
    }
}
