//! Passwords that follow a keyword without `=`: Redis commands, lines of configuration files, labels in Chinese.

use crate::hit::{Finds, Secret};
use crate::keys::{is_harmless_value, is_plain_value, secret};
use crate::words::{is_prose_about_flag, position, word_of};

/// Redis directives, each with the number of arguments before the password.
const REDIS_DIRECTIVES: [(&str, usize); 4] = [("requirepass ", 0), ("masterauth ", 0), ("sentinel-pass ", 0), ("sentinel auth-pass ", 1)];
/// Password, passphrase, key (in two spellings) and token.
const CHINESE_LABELS: [&str; 5] = ["密码", "口令", "密钥", "秘钥", "令牌"];

/// Records the passwords in a text.
pub(super) fn find(text: &str, finds: &mut Finds<'_>) {
    for (directive, skipped) in REDIS_DIRECTIVES {
        let mut from = 0;
        while let Some(at) = text.get(from..).and_then(|rest| position(rest, directive)) {
            from += at + directive.len();
            if let Some((start, end)) = arguments(text, from).nth(skipped) {
                push(text, start, end, finds);
                from = end;
            }
        }
    }
    redis_auth(text, finds);
    redis_acl(text, finds);
    config_line(text, finds);
    if !text.is_ascii() {
        for label in CHINESE_LABELS {
            chinese(text, label, finds);
        }
    }
}

/// The extents of the arguments from a position on, without their quotes.
fn arguments(text: &str, mut at: usize) -> impl Iterator<Item = (usize, usize)> {
    std::iter::from_fn(move || {
        at += text.get(at..)?.bytes().take_while(|it| *it == b' ').count();
        let (from, to) = word_of(text, at);
        at = to + usize::from(from > at);
        (from < to).then_some((from, to))
    })
}

fn push(text: &str, from: usize, to: usize, finds: &mut Finds<'_>) {
    if text.get(from..to).is_some_and(|it| !is_harmless_value(it) && !is_prose_about_flag(it) && !it.starts_with('-')) {
        finds.push(from, to, Secret::Password);
    }
}

/// `AUTH [user] password` as the last command of a line: after `redis-cli`, at its prompt, or quoted as `MONITOR` prints it.
fn redis_auth(text: &str, finds: &mut Finds<'_>) {
    let Some(at) = position(text, "auth ").or_else(|| position(text, "auth\" ")) else { return };
    let (before, rest) = text.split_at_checked(at).unwrap_or_default();
    let is_client = before.ends_with(' ') && (before.contains("redis-cli") || before.contains("valkey-cli"));
    let is_prompt = before.strip_suffix("> ").is_some_and(|it| it.ends_with(|c: char| c.is_ascii_digit() || c == ']') || it == "redis");
    let is_command = before.ends_with("] \"") || before.is_empty() && rest.starts_with("AUTH");
    let all: Vec<_> = arguments(text, at + "auth ".len()).take(3).collect();
    if let ([(from, to)] | [_, (from, to)], true) = (all.as_slice(), is_client || is_prompt || is_command)
        && text.get(*from..*to).is_some_and(|it| it != "failed")
    {
        push(text, *from, *to, finds);
    }
}

/// `ACL SETUSER app on >password`, and the same as `user app on >password` in an ACL file.
fn redis_acl(text: &str, finds: &mut Finds<'_>) {
    if !text.contains(" on ") || position(text, "user ").is_none() {
        return;
    }
    for (at, mark) in text.match_indices(" >") {
        let from = at + mark.len();
        let password = text.get(from..).and_then(|it| it.split([' ', '"', '\'']).next()).unwrap_or_default();
        if !password.starts_with(['=', '&', '>', '/']) {
            push(text, from, from + password.len(), finds);
        }
    }
}

/// A line that consists of the name of a secret and one value: `auth_pass s3cret`.
fn config_line(text: &str, finds: &mut Finds<'_>) {
    let Some((name, rest)) = text.split_once(' ') else { return };
    let value = rest.trim_end_matches(';').trim_matches(['"', '\'']);
    let is_name = name.bytes().all(|it| it.is_ascii_alphanumeric() || matches!(it, b'_' | b'-'));
    // "password expired." and "Token Expired" are prose.
    let is_word = value.bytes().skip(1).all(|it| it.is_ascii_lowercase() || b"./-:!".contains(&it));
    if is_name
        && !is_word
        && !rest.contains(' ')
        && let Some(kind) = secret(name, value)
    {
        let from = text.len() - rest.trim_start_matches(['"', '\'']).len();
        finds.push(from, from + value.len(), kind);
    }
}

/// `密码：s3cret`, `密码为 s3cret`.
fn chinese(text: &str, label: &str, finds: &mut Finds<'_>) {
    for (at, _) in text.match_indices(label) {
        let after = text.get(at + label.len()..).unwrap_or_default().trim_start_matches([' ', '"']);
        // Without a separator, the next word is often the name of a key or a user.
        let word = after.split(|c: char| !c.is_ascii_graphic()).next().unwrap_or_default();
        let is_value =
            matches!(label, "密码" | "口令") && word.contains(|c: char| c.is_ascii_digit()) && word.contains(char::is_alphabetic);
        let Some(rest) = after.strip_prefix(['：', ':', '=', '为', '是']).or(is_value.then_some(after)) else { continue };
        let rest = rest.trim_start_matches(['：', ':', ' ', '"', '\'', '“', '「']);
        let from = text.len() - rest.len();
        let length = rest.bytes().take_while(|it| it.is_ascii_graphic() && !b"\"'".contains(it)).count();
        // A small number is the length of a key.
        if rest.get(..length).is_some_and(|it| !is_plain_value(it)) {
            push(text, from, from + length, finds);
        }
    }
}
