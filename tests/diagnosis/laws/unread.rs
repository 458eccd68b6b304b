//! Unread is not healthy: a typed command whose output no format reads never leaves "No fault found".

use super::*;

const COMMANDS: [&str; 6] = [
    "curl -s http://dock.example.com/state",
    "kubectl exec -n quay dock-0 -- ./report",
    "./check.sh",
    "cat notes.txt",
    "date; ./check.sh",
    "echo | openssl s_client -connect dock.example.com:443",
];
const UNRELATED_COMMANDS: [&str; 3] = ["date", "cd /srv/quay", "whoami"];

/// The inputs that get the all-clear.
fn healthy() -> Vec<(String, String)> {
    let silent = files("tests/rules", "txt").into_iter().filter(|path| path.to_string_lossy().contains("/silent-"));
    let mut all: Vec<(String, String)> = silent.map(|path| (path.display().to_string(), fixture(&path).0)).chain(pastes()).collect();
    all.retain(|(_, text)| text.len() < 20_000 && is_healthy(text));
    all
}

fn is_healthy(text: &str) -> bool {
    Verdict::from_diagnosis(&diagnose(&[text])) == Verdict::Healthy
}

#[test]
fn an_unread_output_rules_out_the_all_clear_unless_its_command_is_unrelated() {
    let variations = (select(&COMMANDS), select(&UNRELATED_COMMANDS), "[b-z]{5,9}( [b-z]{5,9}){0,2} [0-9]{1,4}");
    check(&healthy(), variations, |text, (command, unrelated, output)| {
        let with = |command: &str| format!("{text}\n$ {command}\n{output}\n");
        if is_healthy(&with(command)) {
            return Some(format!("healthy with `{command}`: {output}"));
        }
        (!is_healthy(&with(unrelated))).then(|| format!("not healthy with `{unrelated}`: {output}"))
    });
}
