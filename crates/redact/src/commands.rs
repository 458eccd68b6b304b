//! Secrets in shell commands: after short flags, as the last argument, or piped to another program.

use crate::hit::{Finds, Secret};
use crate::keys::{is_harmless_value, secret_of_key};
use crate::program::{Argument, Program};
use crate::words::{command_end, word_of};

/// Commands and flags that encode a secret or read one from standard input.
const SECRET_CONSUMERS: [&str; 17] = [
    "base64",
    "-stdin",
    "/dev/stdin",
    "with-token",
    "sudo -S",
    "passwd",
    "kinit",
    "openssl",
    "sha256sum",
    "sha1sum",
    "md5sum",
    "kubeseal",
    "create secret",
    "secret create",
    "secrets create",
    "secret set",
    "versions add",
];

/// Commands whose last argument is a secret, each with its minimum number of arguments.
const LAST_ARGUMENT_COMMANDS: [(&str, usize); 7] = [
    ("vault login ", 1),
    ("rabbitmqctl add_user ", 2),
    ("rabbitmqctl change_password ", 2),
    ("mc alias set ", 4),
    ("htpasswd -nb", 2),
    ("htpasswd -b", 3),
    ("openssl passwd ", 1),
];

/// Records the secrets. Returns whether the command passes one to `base64`, so that its output is a secret too.
pub(super) fn find(text: &str, finds: &mut Finds<'_>) -> bool {
    // The programs whose flags have been read in the current command, and where that command ends.
    let (mut read, mut end) = (Vec::new(), 0);
    let mut from = 0;
    while let Some((program, arguments)) = Program::next(text, from) {
        if arguments > end {
            read.clear();
        }
        if !read.contains(&program) {
            read.push(program);
            end = command_end(text, arguments);
            short_flags(text, arguments, end, program, finds);
        }
        from = arguments;
    }
    for (command, min_args) in LAST_ARGUMENT_COMMANDS {
        if let Some(at) = text.find(command).map(|at| at + command.len()) {
            last(text, at, min_args, finds);
        }
    }
    set(text, finds);
    let passed = piped(text, finds) || here_string(text, finds);
    passed && text.contains("base64")
}

/// `curl -u user:password`, `mysql -ppassword`, `["redis-cli", "-a", "password"]`.
fn short_flags(text: &str, from: usize, end: usize, program: Program, finds: &mut Finds<'_>) {
    let mut at = from;
    while let Some(dash) = text.get(at..end).and_then(|it| it.find('-')).map(|it| it + at) {
        at = dash + 1;
        if !text.get(..dash).is_some_and(|it| it.ends_with([' ', '"', '\'', ','])) {
            continue;
        }
        let rest = text.get(dash..end).unwrap_or_default();
        let (word, after) = rest.split_at_checked(rest.find([' ', '"', '\'', '\\', ',', ']']).unwrap_or(rest.len())).unwrap_or_default();
        // A quote here either closes the flag in a list of arguments or opens its value: `-p'x y'`.
        let inside = after.trim_start_matches(['\\', '"', '\'']);
        let quoted = inside.len() < after.len() && !inside.is_empty() && !inside.starts_with([',', ' ', ']']);
        let value = match program.argument(word) {
            Argument::Attached(length) => dash + length,
            _ if quoted && program.attaches(word) => dash + word.len(),
            Argument::Flag => end - inside.strip_prefix(',').unwrap_or(after).trim_start_matches(['=', ' ']).len(),
            Argument::Other => continue,
        };
        let (mut begins, to) = word_of(text, value);
        if program.with_user() {
            begins = text.get(begins..to).and_then(|it| it.find(':')).map_or(to, |colon| begins + colon + 1);
        }
        if text.get(begins..to).is_some_and(|it| !is_harmless_value(it) && !it.starts_with('-')) {
            finds.push(begins, to, Secret::Password);
        }
        at = at.max(to);
    }
}

/// Records the last argument, if there are at least `min_args`.
fn last(text: &str, from: usize, min_args: usize, finds: &mut Finds<'_>) {
    // The command may be the last string of a list: `["sh", "-c", "vault login x"]`.
    let list_end = text.get(from..).and_then(|it| it.find("\"]")).map_or(text.len(), |at| from + at);
    let end = command_end(text, from).min(list_end);
    let words = words(text, from, end);
    if words.len() >= min_args
        && let Some((from, to)) = words.last().copied()
        && text.get(from..to).is_some_and(|it| !is_harmless_value(it) && !it.contains('=') && !it.starts_with('-'))
    {
        finds.push(from, to, Secret::Password);
    }
}

/// `config set requirepass x`, `setenv DB_PASSWORD x`.
fn set(text: &str, finds: &mut Finds<'_>) {
    for (at, _) in text.match_indices("set") {
        let rest = text.get(at + 3..).unwrap_or_default();
        let rest = rest.strip_prefix("env").unwrap_or(rest);
        let Some(rest) = rest.strip_prefix(' ') else { continue };
        let rest = rest.strip_prefix("-x ").or_else(|| rest.strip_prefix("-gx ")).unwrap_or(rest);
        let Some((key, value)) = rest.split_once(' ') else { continue };
        // `set token again` is prose.
        let is_command = key.contains(|c: char| !c.is_ascii_lowercase())
            || text.get(..at).is_some_and(|it| it.as_bytes().last_chunk::<7>().is_some_and(|end| end.eq_ignore_ascii_case(b"config ")));
        let named = key.bytes().all(|it| it.is_ascii_alphanumeric() || b"_-./:".contains(&it));
        if let Some(kind) = secret_of_key(key).filter(|_| is_command && named) {
            let (from, to) = word_of(text, text.len() - value.len());
            if text.get(from..to).is_some_and(|it| !is_harmless_value(it)) {
                finds.push(from, to, kind);
            }
        }
    }
}

/// `echo -n x | base64`. Returns whether a secret was found.
fn piped(text: &str, finds: &mut Finds<'_>) -> bool {
    if !text.contains('|') {
        return false;
    }
    let Some(last_consumer) = SECRET_CONSUMERS.iter().filter_map(|consumer| text.rfind(consumer)).max() else { return false };
    let mut any = false;
    for command in ["echo ", "printf "] {
        let mut from = 0;
        while let Some(at) = text.get(from..).and_then(|it| it.find(command)).map(|at| at + from + command.len()) {
            let end = command_end(text, at);
            from = at;
            if last_consumer <= end || text.as_bytes().get(end) != Some(&b'|') {
                continue;
            }
            for (from, to) in words(text, at, end) {
                let word = text.get(from..to).unwrap_or_default();
                let option = word.len() < 4 && word.starts_with(['-', '%']);
                if !option && !is_harmless_value(word) {
                    finds.push(from, to, Secret::Password);
                    any = true;
                }
            }
        }
    }
    any
}

/// `base64 <<< x`. Returns whether a secret was found.
fn here_string(text: &str, finds: &mut Finds<'_>) -> bool {
    let Some(at) = text.find("<<<") else { return false };
    let value = text.get(at + 3..).unwrap_or_default().trim_start();
    let (from, to) = word_of(text, text.len() - value.len());
    let is_consumed = text.get(..at).is_some_and(|it| SECRET_CONSUMERS.iter().any(|consumer| it.contains(consumer)));
    let any = is_consumed && text.get(from..to).is_some_and(|it| !is_harmless_value(it));
    if any {
        finds.push(from, to, Secret::Password);
    }
    any
}

/// The extents of the words of a command, without their quotes.
fn words(text: &str, mut from: usize, end: usize) -> Vec<(usize, usize)> {
    let mut all = Vec::new();
    loop {
        from += text.get(from..end).unwrap_or_default().bytes().take_while(|it| *it == b' ').count();
        if from >= end {
            return all;
        }
        let (begins, to) = word_of(text, from);
        all.push((begins, to));
        from = to.max(from) + 1;
    }
}
