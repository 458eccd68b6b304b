//! Secrets in unstructured text such as log lines, commands and messages, detected by the preceding words or by their shape.

use memchr::{memchr, memchr2_iter};

use crate::escapes::Resolved;
use crate::hit::{Finds, Secret};
use crate::keys::{ends_with_word, is_harmless_value, secret, secret_of_key};
use crate::words::{extent, is_cause, is_prose_about_flag, position, starts_sentence, word_of};
use crate::{assignments, commands, directives, echoed, inline, labels, shapes};

/// State that carries over to the next line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is about a different kind of secret")]
pub(super) struct Open {
    /// A private key has begun.
    pub key: bool,
    /// The text ends with a flag whose value is a secret.
    pub flag: bool,
    /// The text ends with a name whose value is a secret if it looks generated.
    pub label: bool,
    /// The text is a command that prints a secret in base64, or decodes one.
    pub prints_base64: bool,
}

/// Records every secret in a text.
pub(super) fn find(text: &str, finds: &mut Finds<'_>) -> Open {
    let open = match Resolved::new(text) {
        Some(whole) => resolved(&whole, finds),
        None => plain(text, finds),
    };
    // Percent-encoding applies to only a part of the text, so it is scanned in addition to the original.
    if let Some(url) = Resolved::of_url(text) {
        resolved(&url, finds);
    }
    open
}

fn resolved(text: &Resolved, finds: &mut Finds<'_>) -> Open {
    let mut found = Vec::new();
    let open = plain(&text.text, &mut Finds { all: &mut found, base: 0, line: finds.line });
    text.map_back(&found, finds);
    open
}

/// Scans a text whose escapes have been resolved.
fn plain(text: &str, finds: &mut Finds<'_>) -> Open {
    let mut masked_to = 0;
    for at in memchr2_iter(b'=', b':', text.as_bytes()) {
        if at >= masked_to {
            masked_to = pair(text, at, finds).unwrap_or_default();
        }
    }
    inline::find(text, finds);
    assignments::find(text, finds);
    directives::find(text, finds);
    echoed::find(text, finds);
    let label = labels::find(text, finds);
    elements(text, finds);
    tuples(text, finds);
    let flag = flags(text, finds);
    for word in ["bearer ", "basic ", "authorization: token "] {
        credentials(text, word, finds);
    }
    for word in ["password ", "passphrase "] {
        quoted_password(text, word, finds);
    }
    let prints_base64 = commands::find(text, finds);
    Open { key: shapes::find(text, finds), flag, label, prints_base64 }
}

/// `password=x`, `"token": "x"`, `\"secret\":\"x\"`, `--from-literal=key=x`. Returns where the secret ends, if there is one.
fn pair(text: &str, at: usize, finds: &mut Finds<'_>) -> Option<usize> {
    let left = text.get(..at).unwrap_or_default();
    // `key = value`, but `word : word` is prose.
    let left = if text.as_bytes().get(at) == Some(&b'=') { left.trim_end_matches(' ') } else { left };
    let closed = left.trim_end_matches(['"', '\'', '\\']);
    let length = closed.bytes().rev().take_while(|it| it.is_ascii_alphanumeric() || matches!(it, b'_' | b'-' | b'.')).count();
    let key = closed.get(closed.len() - length..).unwrap_or_default();
    let literal = closed.get(..closed.len() - length).is_some_and(|it| it.ends_with("--from-literal=") || it.ends_with("--from-literal "));
    if key.is_empty() || !literal && secret_of_key(key).is_none() {
        return None;
    }
    let right = text.get(at + 1..).unwrap_or_default();
    let begins = text.len() - unwrapped(right.trim_start_matches([' ', '=', '>', '\t'])).len();
    let rest = text.get(begins..).unwrap_or_default();
    if is_harmless_value(rest) || key == "secret" && is_secret_volume(rest) {
        return None;
    }
    let (from, to) = if text.as_bytes().get(at) == Some(&b'=') { word_of(text, begins) } else { extent(text, begins) };
    // `password=x` and `"password": "x"` are assignments, but `token: x y z` may be a sentence.
    let is_assignment = from > begins || begins == at + 1;
    let value = text.get(from..to).unwrap_or_default();
    let kind = if literal { (!is_harmless_value(value)).then_some(Secret::SecretData) } else { secret(key, value) };
    let after = text.get(to..).unwrap_or_default();
    let kind = kind.filter(|_| is_assignment || !starts_sentence(value, after) && !is_cause(value, after))?;
    let to = if ends_with_word(key, "cookie") { cookies_end(text, to) } else { to };
    finds.push(from, to, kind);
    Some(to)
}

/// A value from its opening quote on, if a language prints it inside a type: `Some("x")`, `Secret(String("x"))`, `<<"x">>`.
fn unwrapped(value: &str) -> &str {
    let inner = value.trim_start_matches(|c: char| c.is_ascii_alphabetic() || matches!(c, '(' | '<'));
    let is_wrapped = value.get(..value.len() - inner.len()).is_some_and(|wrapper| wrapper.ends_with(['(', '<']));
    if is_wrapped && inner.trim_start_matches('\\').starts_with(['"', '\'']) { inner } else { value }
}

/// Erlang's `{default_pass,<<"x">>}`.
fn tuples(text: &str, finds: &mut Finds<'_>) {
    for (at, _) in text.match_indices('{') {
        let tuple = text.get(at + 1..).unwrap_or_default();
        let rest = tuple.trim_start_matches(|c: char| c.is_ascii_lowercase() || c == '_');
        let Some((key, value)) = tuple.get(..tuple.len() - rest.len()).zip(rest.strip_prefix(',')) else { continue };
        let value = unwrapped(value.trim_start());
        if secret_of_key(key).is_some() && value.starts_with(['"', '\\']) {
            let (from, to) = extent(text, text.len() - value.len());
            if let Some(kind) = secret(key, text.get(from..to).unwrap_or_default()) {
                finds.push(from, to, kind);
            }
        }
    }
}

/// Whether a value is the source of a volume in flow style, which only names a Secret: `{secretName: tls}`.
fn is_secret_volume(value: &str) -> bool {
    let fields = ["secretName: ", "name: ", "defaultMode: ", "items: ", "optional: "];
    value.strip_prefix('{').is_some_and(|rest| fields.iter().any(|it| rest.starts_with(it)))
}

/// The end of the `; name=value` pairs that follow the first cookie of a header.
fn cookies_end(text: &str, mut end: usize) -> usize {
    while let Some(rest) = text.get(end..).and_then(|it| it.strip_prefix("; ")) {
        let cookie = rest.split([' ', ';', '"', '\'', '\\']).next().unwrap_or_default();
        if !cookie.contains('=') {
            break;
        }
        end += "; ".len() + cookie.len();
    }
    end
}

/// `<password>x</password>`.
fn elements(text: &str, finds: &mut Finds<'_>) {
    let mut start = 0;
    for (to, _) in text.match_indices("</") {
        let name = text.get(to + 2..).and_then(|it| it.split(['>', '<']).next()).unwrap_or_default();
        let from = text.get(start..to).and_then(|it| it.rfind('>')).map_or(start, |it| start + it + 1);
        start = to;
        if let Some(kind) = secret(name, text.get(from..to).unwrap_or_default()) {
            finds.push(from, to, kind);
        }
    }
}

/// `--password x`, `-storepass x`, `["--password", "x"]`. Returns whether the text ends before the value of such a flag.
fn flags(text: &str, finds: &mut Finds<'_>) -> bool {
    let list_start = text.find(": [");
    let mut at = 0;
    while let Some(dash) = text.as_bytes().get(at..).and_then(|it| memchr(b'-', it)).map(|it| it + at) {
        at = dash + 1;
        let after = text.get(at..).unwrap_or_default();
        let (flag, min_name_len) = match after.strip_prefix('-') {
            Some(flag) => (flag, 1),
            None if dash == 0 || text.get(..dash).is_some_and(|it| it.ends_with([' ', '"', '\''])) => (after, 5),
            None => continue,
        };
        let name = flag.bytes().take_while(|it| it.is_ascii_alphanumeric() || matches!(it, b'-' | b'_' | b'.')).count();
        let (name, after) = flag.split_at_checked(name).unwrap_or_default();
        at = text.len() - after.len();
        if name.len() < min_name_len || secret_of_key(name).is_none() {
            continue;
        }
        if after.trim_start_matches([' ', '"', '\'', ',']).is_empty() {
            return min_name_len == 1;
        }
        let unquoted = after.trim_start_matches(['\\', '"', '\'']);
        let in_list = unquoted.len() < after.len() || list_start.is_some_and(|it| it < dash);
        let value = unquoted.strip_prefix(',').filter(|_| in_list).unwrap_or(after).trim_start_matches(' ');
        if value.len() < after.len() && !value.trim_start_matches(['\\', '"', '\'']).starts_with('-') {
            let (from, to) = word_of(text, text.len() - value.len());
            let word = text.get(from..to).unwrap_or_default();
            if !is_prose_about_flag(word)
                && let Some(kind) = secret(name, word)
            {
                finds.push(from, to, kind);
            }
        }
    }
    false
}

/// `Authorization: Bearer x`, `Basic x`.
fn credentials(text: &str, word: &str, finds: &mut Finds<'_>) {
    let mut from = 0;
    while let Some(at) = text.get(from..).and_then(|rest| position(rest, word)) {
        from += at + word.len();
        let rest = text.get(from..).unwrap_or_default();
        let length = rest.bytes().take_while(|it| it.is_ascii_alphanumeric() || b"_-.~+/=".contains(it)).count();
        let value = rest.get(..length).unwrap_or_default();
        // "bearer token", `Bearer realm="…"`, "Basic authentication".
        let mixed = value.bytes().any(|it| it.is_ascii_digit()) || value.bytes().skip(1).any(|it| it.is_ascii_uppercase());
        if length > 7 && mixed && !value.starts_with("realm=") {
            finds.push(from, from + length, Secret::Token);
        }
    }
}

/// `with password "x"`.
fn quoted_password(text: &str, word: &str, finds: &mut Finds<'_>) {
    let mut from = 0;
    while let Some(at) = text.get(from..).and_then(|rest| position(rest, word)) {
        from += at + word.len();
        let (begins, to) = extent(text, from);
        if begins > from && text.get(begins..to).is_some_and(|it| !is_harmless_value(it)) {
            finds.push(begins, to, Secret::Password);
        }
    }
}
