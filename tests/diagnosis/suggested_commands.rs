//! kubectl's own parser accepts every suggested command: no unknown flag and no missing argument. No cluster is needed.
//! `make test-all` installs kubectl; without it, the commands are only collected.

use std::collections::BTreeMap;
use std::process::{Command, Stdio};

use crate::support::rule_inputs::rule_inputs;

/// Debian ships kubectl 1.20. These commands and flags are newer, and are listed with the release that added them.
const NEWER: &[(&str, &str)] = &[
    ("kubectl events", "1.26"),
    ("kubectl auth whoami", "1.28"),
    ("--show-managed-fields", "1.21"),
    ("--subresource", "1.24"),
    ("kubectl create token", "1.24"),
    ("kubectl debug", "1.23, out of alpha"),
    ("--profile=", "1.27"),
];

/// Parts of the errors with which kubectl rejects a command before it contacts a server.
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

/// The kubectl invocations in a command line, without pipes and redirections.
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
    // Skip invocations that contain a command substitution.
    let whole = |it: &String| it.starts_with("kubectl ") && !it.ends_with(['$', '"']) && !it.contains("$(");
    parts.into_iter().map(|it| it.trim().to_owned()).filter(whole).collect()
}

/// An invocation without its names and values, so that similar ones are tried only once.
fn shape(call: &str) -> String {
    let is_keyword = |word: &&str| word.starts_with('-') || word.chars().all(|c| c.is_ascii_lowercase() || c == ',');
    call.split_whitespace().filter(is_keyword).map(|word| word.split('=').next().unwrap_or(word)).collect::<Vec<_>>().join(" ")
}

#[test]
fn kubectl_accepts_every_suggested_command() {
    let mut tried: BTreeMap<String, (String, String)> = BTreeMap::new();
    for input in rule_inputs() {
        let diagnosis = &input.diagnosis;
        let steps = diagnosis.findings.iter().flat_map(|it| &it.next).chain(diagnosis.unexplained.iter().flat_map(|it| &it.next));
        for call in steps.flat_map(|step| calls(&step.command)) {
            let place = input.path.display().to_string();
            tried.entry(shape(&call)).or_insert((call, place));
        }
    }
    assert!(tried.len() > 100, "few commands: {}", tried.len());
    if Command::new("kubectl").arg("help").output().is_err() {
        return;
    }
    let mut wrong = String::new();
    for (call, place) in tried.values().filter(|(call, _)| !NEWER.iter().any(|(words, _)| call.contains(words))) {
        // Run it through a shell, which removes the quoting as it would for a user. No server listens on that port.
        let line = format!("{call} --server=http://127.0.0.1:9 --request-timeout=1s");
        let ran = Command::new("sh").args(["-c", &line]).env("KUBECONFIG", "/dev/null").stdin(Stdio::null()).output().unwrap();
        let stderr = String::from_utf8_lossy(&ran.stderr);
        if let Some(line) = stderr.lines().find(|line| REFUSES.iter().any(|it| line.contains(it))) {
            wrong += &format!("{place}\n  {call}\n  {line}\n");
        }
    }
    assert!(wrong.is_empty(), "\n{wrong}");
}
