//! Credentials in URLs (user information, path and query), and e-mail addresses.

use memchr::memchr_iter;

use crate::hit::{Finds, Secret};
use crate::keys::ends_with_word;
use crate::random::{is_mixed_case, is_random};

/// The shortest token in the path of a URL.
const MIN_PATH_TOKEN: usize = 20;
/// The longest user information before an `@`.
const MAX_LOGIN: usize = 4096;
/// Last words of query parameters whose values look generated but are not credentials.
const PUBLIC_PARAMETERS: [&str; 14] =
    ["id", "uid", "uuid", "name", "ref", "sha", "hash", "digest", "commit", "version", "continue", "selector", "container", "command"];

/// Suffixes that rule out an e-mail address: systemd units and cluster-internal names.
const NO_DOMAIN: [&str; 12] =
    ["service", "socket", "mount", "target", "slice", "timer", "scope", "local", "svc", "internal", "path", "localdomain"];

/// Records the credentials and e-mail addresses in a text.
pub(super) fn find(text: &str, finds: &mut Finds<'_>) {
    let mut url_end = 0;
    for (at, _) in text.match_indices("://") {
        if at >= url_end && text.get(..at).is_some_and(|it| ["http", "https", "ws", "wss"].iter().any(|scheme| it.ends_with(scheme))) {
            let url = text.get(at..).and_then(|it| it.split([' ', '\t', '"', '\'', '`', '<', '>', '\\']).next()).unwrap_or_default();
            path_and_query(url, &mut finds.within(at));
            url_end = at + url.len();
        }
    }
    // The start of the word before the `@`, and how far the text has been searched for it.
    let (mut begins, mut searched) = (0, 0);
    let is_about_oracle = text.contains('@') && ["jdbc:oracle", "sqlplus", "ORA-"].iter().any(|sign| text.contains(sign));
    for at in memchr_iter(b'@', text.as_bytes()) {
        let (before, after) = (text.get(..at).unwrap_or_default(), text.get(at + 1..).unwrap_or_default());
        let delimiter = before.get(searched..).and_then(|it| it.rfind([' ', '\t', '"', '\'', '`', '(', '<', ',', '|']));
        begins = delimiter.map_or(begins, |it| searched + it + 1).max(text.ceil_char_boundary(at.saturating_sub(MAX_LOGIN)));
        searched = at;
        if let Some((from, kind)) = login(before.get(begins..).unwrap_or_default(), after) {
            finds.push(begins + from, at, kind);
        } else if let Some(from) = oracle_login(before.get(begins..).unwrap_or_default(), after, is_about_oracle) {
            finds.push(begins + from, at, Secret::Password);
        } else if let Some((from, to)) = mail(before, after) {
            finds.push(from, at + 1 + to, Secret::Mail);
        }
    }
}

/// Finds the tokens in the path and the query of a URL, which is given from its `://` on.
fn path_and_query(url: &str, finds: &mut Finds<'_>) {
    let (address, query) = url.split_once('?').unwrap_or((url, ""));
    // Elsewhere, a lowercase segment is a digest or an id. The token of an ACME challenge is public.
    let is_webhook = address.contains("hook");
    let mut at = address.match_indices('/').nth(2).filter(|_| !address.contains("/.well-known/")).map_or(address.len(), |(at, _)| at);
    for segment in address.get(at..).unwrap_or_default().split(|c: char| !c.is_ascii() || !c.is_alphanumeric() && !matches!(c, '_' | '-')) {
        let is_opaque = is_mixed_case(segment) && segment.bytes().all(|it| it.is_ascii_alphanumeric());
        let is_token = if is_webhook { is_random(segment) || is_opaque } else { is_random(segment) && is_mixed_case(segment) };
        if segment.len() >= MIN_PATH_TOKEN && is_token {
            finds.push(at, at + segment.len(), Secret::Token);
        }
        at += segment.len();
        at += address.get(at..).and_then(|it| it.chars().next()).map_or(0, char::len_utf8);
    }
    let mut at = address.len() + 1;
    for parameter in query.split(['&', '#']) {
        if let Some((name, value)) = parameter.split_once('=') {
            let value = value.trim_end_matches([':', ',', '.', ';', ')', ']', '}']);
            if is_random(value) && !PUBLIC_PARAMETERS.iter().any(|it| ends_with_word(name, it)) {
                finds.push(at + name.len() + 1, at + name.len() + 1 + value.len(), Secret::Token);
            }
        }
        at += parameter.len() + 1;
    }
}

/// Where the secret begins in `scheme://user:password` or `user:password` before `@tcp(`.
fn login(word: &str, after: &str) -> Option<(usize, Secret)> {
    let login_start = match word.rfind("://") {
        Some(scheme) => scheme + 3,
        None if ["tcp(", "unix(", "("].iter().any(|it| after.starts_with(it)) => word.rfind('=').map_or(0, |it| it + 1),
        // Errors about a malformed URL quote it: `postgresql//app:x@db`.
        None => word.find("//")? + 2,
    };
    let login = word.get(login_start..)?;
    match login.split_once(':') {
        // `https://host:8080/@scope` has a port before its path.
        Some((user, password)) if !user.contains('/') && !user.starts_with('[') => {
            let port = password.trim_start_matches(|c: char| c.is_ascii_digit());
            let path = port.len() < password.len() && port.starts_with('/');
            (!path && !super::keys::is_harmless_value(password)).then_some((login_start + user.len() + 1, Secret::Password))
        }
        // A token in place of a user.
        None => (login.len() >= 20 && login.bytes().all(|it| it.is_ascii_alphanumeric() || matches!(it, b'_' | b'-')))
            .then_some((login_start, Secret::Token)),
        _ => None,
    }
}

/// Where the password begins in Oracle's `user/password@host:1521/service`. Images and Go modules have a digest or a version after the `@`.
fn oracle_login(word: &str, after: &str, is_about_oracle: bool) -> Option<usize> {
    let (before, password) = word.split_once('/')?;
    let user = before.rsplit([':', '=']).next()?;
    let host = after.trim_start_matches('/');
    let port = host.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '-')).strip_prefix(':');
    let has_port =
        port.and_then(|rest| rest.split(|c: char| !c.is_ascii_alphanumeric()).next()).is_some_and(|port| port.parse::<u16>().is_ok());
    let is_login = !user.is_empty() && !user.contains('.') && !password.contains('/') && !super::keys::is_harmless_value(password);
    (is_login && !host.starts_with("sha256:") && (has_port || is_about_oracle)).then_some(before.len() + 1)
}

/// The start of an e-mail address before the `@`, and the length of its domain.
fn mail(before: &str, after: &str) -> Option<(usize, usize)> {
    let local = before.bytes().rev().take_while(|it| it.is_ascii_alphanumeric() || matches!(it, b'.' | b'_' | b'%' | b'+' | b'-')).count();
    let domain = after.bytes().take_while(|it| it.is_ascii_alphanumeric() || matches!(it, b'.' | b'-')).count();
    let domain = after.get(..domain)?.trim_end_matches(['.', '-']);
    let (host, last) = domain.rsplit_once('.')?;
    let named = last.len() > 1 && last.bytes().all(|it| it.is_ascii_alphabetic()) && !host.is_empty() && !NO_DOMAIN.contains(&last);
    let from = before.len() - local;
    let (opens, rest) = (before.get(..from)?.chars().next_back(), after.get(domain.len()..)?);
    // The prompt `[root@master-1.example.com ~]#`, `root@master-1.example.com:~#`.
    let prompt = opens == Some('[') || [":~", ":/", " ~", "#", "$"].iter().any(|it| rest.starts_with(it));
    // `git@github.com:group/project`, or an `@` inside a path.
    let place = before.ends_with("git") || opens == Some('/');
    // Google's service accounts have names of this form.
    let is_account = domain.ends_with(".gserviceaccount.com");
    (local > 0 && named && !prompt && !place && !is_account).then_some((from, domain.len()))
}
