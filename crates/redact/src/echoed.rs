//! Errors that repeat the input which they reject. A misplaced or malformed secret gets into logs this way.

use crate::hit::{Finds, Secret};
use crate::keys::is_plain_value;
use crate::words::{extent, position};

/// Words that are taken for the port of a malformed URL without a password. The variables of a Service begin with `tcp:`.
const NO_PORTS: [&str; 5] = ["tcp:", "udp:", "http", "https", "port"];

/// What precedes the name of a host that cannot be resolved.
const BEFORE_HOST: [&str; 8] =
    ["host name ", "resolve host ", "server host ", "server on ", "tcp: lookup ", "enotfound ", "eai_again ", "hostexception: "];

/// Records the values that an error repeats.
pub(super) fn find(text: &str, finds: &mut Finds<'_>) {
    invalid_port(text, finds);
    redis_arguments(text, finds);
    password_in_host(text, finds);
    // Go's net/http, and Python's http.client and requests. A line break at the end is the cause, and stays.
    for words in ["header field value ", "header value b", "header value: "] {
        let quoted = after(text, words).map(|at| (at, extent(text, at))).filter(|(at, (from, _))| from > at);
        if let Some((_, (from, to))) = quoted {
            let value = text.get(from..to).unwrap_or_default().trim_end().trim_end_matches("\\n").trim_end_matches("\\r");
            push(text, from, from + value.len(), finds);
        }
    }
    // kubectl, for a literal without `=`.
    for words in ["invalid literal source ", "--from-literal ", "--from-literal="] {
        let word = after(text, words).map(|at| extent(text, at));
        if let Some((from, to)) = word.filter(|(from, to)| text.get(*from..*to).is_some_and(|it| !it.contains('='))) {
            push(text, from, to, finds);
        }
    }
    // Pydantic repeats a setting, or all of them if one is missing. A Service's variable is a common cause, and no secret.
    if let Some(from) = after(text, "input_value=") {
        let rest = text.get(from..).unwrap_or_default();
        let value = rest.rsplit_once(", input_type=").map_or(rest, |(value, _)| value);
        if !value.starts_with("'tcp://") && value != "None" {
            push(text, from, from + value.len(), finds);
        }
    }
}

fn after(text: &str, words: &str) -> Option<usize> {
    Some(position(text, words)? + words.len())
}

fn push(text: &str, from: usize, to: usize, finds: &mut Finds<'_>) {
    if text.get(from..to).is_some_and(|it| !is_plain_value(it)) {
        finds.push(from, to, Secret::Password);
    }
}

/// Go takes a password for the port if it has a `#`, `/` or `?`: `parse "db://user:PASSWORD": invalid port ":PASSWORD" after host`.
fn invalid_port(text: &str, finds: &mut Finds<'_>) {
    let Some(at) = after(text, "invalid port \":") else { return };
    let port = text.get(at..).and_then(|it| it.split('"').next()).unwrap_or_default();
    if is_plain_value(port) || NO_PORTS.iter().any(|it| port.eq_ignore_ascii_case(it)) {
        return;
    }
    push(text, at, at + port.len(), finds);
    // In the URL, the rest of the password may follow.
    let before = text.get(..at - "invalid port \":".len()).unwrap_or_default();
    if let Some(from) = before.find(&[":", port].concat()).map(|at| at + 1) {
        let login = before.get(from..).and_then(|it| it.split('"').next()).unwrap_or_default();
        push(text, from, from + login.rfind('@').unwrap_or(login.len()), finds);
    }
}

/// A driver splits its URL at the first `@`, and takes the rest of a password for a part of the host: `lookup REST@db`.
fn password_in_host(text: &str, finds: &mut Finds<'_>) {
    if !text.contains('@') {
        return;
    }
    for at in BEFORE_HOST.iter().filter_map(|words| after(text, words)) {
        let (from, to) = extent(text, at);
        if let Some((rest, _)) = text.get(from..to).and_then(|host| host.rsplit_once('@'))
            && !rest.contains([' ', '<'])
            && !rest.contains("://")
        {
            finds.push(from, from + rest.len(), Secret::Password);
        }
    }
}

/// Redis repeats a command that it does not know: `unknown command 'HELLO', with args beginning with: '3' 'AUTH' 'default' 'PASSWORD'`.
fn redis_arguments(text: &str, finds: &mut Finds<'_>) {
    let Some(arguments) = after(text, "with args beginning with: ") else { return };
    let Some(login) = after(text, "'auth'").or_else(|| after(text, "`auth`")) else { return };
    let from = arguments.max(login + 1);
    let rest = text.get(from..).unwrap_or_default();
    push(text, from, from + rest.rfind(['\'', '`']).map_or(0, |at| at + 1), finds);
}
