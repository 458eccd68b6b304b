//! Every suggested command goes through kubectl's own parser: no flag that it does not know, no argument that is missing. It need not reach
//! a cluster. `make test` installs kubectl; on a machine without one only the way to the commands is tried.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::{Command, Stdio};

use crate::support::fixture::fixture;
use porthole::session::Session;

/// Debian's kubectl is of 1.20. What came later, with the release that has it.
const NEWER: &[(&str, &str)] = &[
    ("kubectl events", "1.26"),
    ("kubectl auth whoami", "1.28"),
    ("--show-managed-fields", "1.21"),
    ("--subresource", "1.24"),
    ("kubectl create token", "1.24"),
    ("kubectl debug", "1.23, out of alpha"),
    ("--profile=", "1.27"),
];

/// What kubectl says of a command that it cannot take, before it asks any server.
const REFUSES: &[&str] = &[
    "unknown flag",
    "unknown shorthand",
    "unknown command",
    "flag needs an argument",
    "invalid argument",
    "is required",
    "expected '",
    "required flag",
    "accepts ",
    "error parsing",
    "unexpected EOF",
    "syntax error",
];

/// The calls of kubectl in a command line, each without what it is piped into.
fn calls(command: &str) -> Vec<String> {
    let (mut parts, mut quote) = (vec![String::new()], None);
    for c in command.chars() {
        match (quote, c) {
            (None, '\'' | '"') => quote = Some(c),
            (Some(open), c) if open == c => quote = None,
            (None, '|' | ';' | '&' | '(' | ')' | '<' | '>') => {
                parts.push(String::new());
                continue;
            }
            _ => {}
        }
        parts.last_mut().unwrap().push(c);
    }
    // What another call answers stands in place of a word.
    let whole = |it: &String| it.starts_with("kubectl ") && !it.ends_with(['$', '"']) && !it.contains("$(");
    parts.into_iter().map(|it| it.trim().to_owned()).filter(whole).collect()
}

/// A call without its names: those that differ in nothing else are one.
fn shape(call: &str) -> String {
    let told = |word: &&str| word.starts_with('-') || word.chars().all(|c| c.is_ascii_lowercase() || c == ',');
    call.split_whitespace().filter(told).map(|word| word.split('=').next().unwrap_or(word)).collect::<Vec<_>>().join(" ")
}

#[test]
fn kubectl_takes_every_suggested_command() {
    let mut tried: BTreeMap<String, (String, String)> = BTreeMap::new();
    for folder in std::fs::read_dir("tests/rules").unwrap().map(|it| it.unwrap().path()) {
        for path in std::fs::read_dir(folder).unwrap().map(|it| it.unwrap().path()) {
            let mut session = Session::default();
            session.add("paste", fixture(&path).0.into_bytes());
            let diagnosis = session.analyze().diagnosis;
            let steps = diagnosis.findings.iter().flat_map(|it| &it.next).chain(diagnosis.unexplained.iter().flat_map(|it| &it.next));
            for call in steps.flat_map(|step| calls(&step.command)) {
                let place = Path::new(&path).display().to_string();
                tried.entry(shape(&call)).or_insert((call, place));
            }
        }
    }
    assert!(tried.len() > 100, "few commands: {}", tried.len());
    if Command::new("kubectl").arg("help").output().is_err() {
        return;
    }
    let mut wrong = String::new();
    for (call, place) in tried.values().filter(|(call, _)| !NEWER.iter().any(|(words, _)| call.contains(words))) {
        // The shell undoes the quoting, as for whoever types it. No server listens there.
        let line = format!("{call} --server=http://127.0.0.1:9 --request-timeout=1s");
        let ran = Command::new("sh").args(["-c", &line]).env("KUBECONFIG", "/dev/null").stdin(Stdio::null()).output().unwrap();
        let said = String::from_utf8_lossy(&ran.stderr);
        if let Some(line) = said.lines().find(|line| REFUSES.iter().any(|it| line.contains(it))) {
            wrong += &format!("{place}\n  {call}\n  {line}\n");
        }
    }
    assert!(wrong.is_empty(), "\n{wrong}");
}
