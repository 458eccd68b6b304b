//! Environment variables and Secret data that are assigned on a command line: `helm --set`, `kubectl set env`, `docker run -e`.

use crate::hit::{Finds, Secret};
use crate::keys::{Collection, collection, entry, named_value, variable};
use crate::words::{command_end, word_of};

/// The flags of Helm that are followed by assignments.
const HELM_FLAGS: [&str; 3] = ["--set", "--set-string", "--set-literal"];
/// The commands in which `-e` sets a variable.
const ENV_COMMANDS: [&str; 4] = ["docker ", "podman ", "nerdctl ", "set env "];

/// Finds the assigned values.
pub(super) fn find(text: &str, finds: &mut Finds<'_>) {
    let takes_short_flag = text.contains(" -e ") && ENV_COMMANDS.iter().any(|it| text.contains(it));
    if !takes_short_flag && !["--set", "--env", "set env "].iter().any(|it| text.contains(it)) {
        return;
    }
    // The latest `….name=` of Helm, and the end of the current `kubectl set env`.
    let (mut name, mut set_env_end) = ("", 0);
    let (mut previous, mut at) = ("", 0);
    while at < text.len() {
        let rest = text.get(at..).unwrap_or_default();
        let word = rest.split([' ', '=']).next().unwrap_or_default();
        let mut next = at + word.len() + 1;
        if HELM_FLAGS.contains(&word) {
            let (from, to) = argument(text, next);
            helm_values(text.get(from..to).unwrap_or_default(), &mut name, &mut finds.within(from));
            next = next.max(to);
        } else if word == "--env" || word == "-e" && takes_short_flag {
            next = next.max(env_assignment(text, next, finds));
        } else if at < set_env_end && rest.get(word.len()..).is_some_and(|it| it.starts_with('=')) {
            next = next.max(env_assignment(text, at, finds));
        } else if previous == "set" && word == "env" && at >= set_env_end {
            set_env_end = command_end(text, at);
        }
        (previous, at) = (word, next);
    }
}

/// The extent of a shell argument, without its quotes.
fn argument(text: &str, start: usize) -> (usize, usize) {
    let rest = text.get(start..).unwrap_or_default();
    if rest.starts_with(['"', '\'']) {
        return word_of(text, start);
    }
    let word = rest.split(' ').next().unwrap_or_default();
    let quoted_value = word.find("=\"").or_else(|| word.find("='")).map_or(0, |at| word_of(text, start + at + 1).1);
    (start, quoted_value.max(start + word.len()))
}

/// Finds the value in `NAME=value` and returns where the argument ends.
fn env_assignment(text: &str, start: usize, finds: &mut Finds<'_>) -> usize {
    let (from, to) = argument(text, start);
    if let Some((name, value)) = text.get(from..to).and_then(|it| it.split_once('='))
        && name.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'_')
    {
        push_unquoted(from + name.len() + 1, value, |it| variable(name, it), finds);
    }
    to
}

/// Finds the secrets in `a.b=x,env[0].name=A,env[0].value=y`.
fn helm_values<'a>(list: &'a str, name: &mut &'a str, finds: &mut Finds<'_>) {
    // A comma that is not followed by an assignment is part of the value.
    let is_assignment = |rest: &str| rest.split(',').next().is_some_and(|it| it.contains('='));
    let commas = list.match_indices(',').map(|(at, _)| at).filter(|at| list.get(at + 1..).is_some_and(is_assignment));
    let mut from = 0;
    for to in commas.chain([list.len()]) {
        if let Some((path, value)) = list.get(from..to).and_then(|it| it.split_once('=')) {
            let mut segments = path.trim_matches(['"', '\'']).rsplit('.').map(|it| it.split(['[', '\\']).next().unwrap_or_default());
            let (key, parent) = (segments.next().unwrap_or_default(), segments.next().and_then(collection));
            let kind = |value: &str| match (key, parent) {
                ("value", Some(Collection::Env)) => variable(name, value),
                ("value", None) => named_value(name, value),
                _ => entry(parent?, key, value),
            };
            if key == "name" {
                *name = value.trim_matches(['"', '\'']);
            } else {
                push_unquoted(from + path.len() + 1, value, kind, finds);
            }
        }
        from = to + 1;
    }
}

fn push_unquoted(from: usize, value: &str, kind: impl Fn(&str) -> Option<Secret>, finds: &mut Finds<'_>) {
    let from = from + value.len() - value.trim_start_matches(['"', '\'']).len();
    let value = value.trim_matches(['"', '\'']);
    if let Some(kind) = kind(value) {
        finds.push(from, from + value.len(), kind);
    }
}
