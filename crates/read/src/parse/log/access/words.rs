//! A request in the words of a line, in any order.

use core::net::SocketAddr;

use porthole_base::strings::contains_word;
use porthole_catalogue::complaint::tells_of_failure;

use crate::parse::log::access::{METHODS, Request, client, is_backend, method_named, millis, path_of, reports_call, status, upstream};

const MAX_WORDS: usize = 48;
/// After one of these, `get` and `delete` are verbs in a sentence.
const BEFORE_VERBS: [&str; 8] = ["to", "not", "cannot", "can't", "couldn't", "failed", "will", "kubectl"];
/// A protocol, a client or a duration may come between a request and its status.
const MAX_WORDS_TO_STATUS: usize = 3;
const MAX_WORDS_TO_UPSTREAM: usize = 4;

pub(super) fn read(line: &str) -> Option<Request<'_>> {
    let parts = split_at_quotes(line);
    let (mut words, mut unquoted) = (Vec::with_capacity(MAX_WORDS), Vec::with_capacity(MAX_WORDS / 2));
    for (at, part) in parts.iter().enumerate() {
        let first = words.len();
        words.extend(words_of(part));
        if at % 2 == 0 {
            unquoted.extend(words.iter().skip(first).map(|word| (at / 2, *word)));
        }
    }
    words.truncate(MAX_WORDS);
    let word = |at: usize| words.get(at).copied().unwrap_or_default();
    let method = words.iter().position(|word| METHODS.contains(word)).or_else(|| lower_case_method(line, &words));
    let protocol = words.iter().position(|word| word.starts_with("HTTP/"));
    let after_method = method.map(|at| at + 1).filter(|at| word(*at).contains('/') && Some(*at) != protocol);
    let before_method = method.and_then(|at| at.checked_sub(1)).filter(|at| after_method.is_none() && is_target(word(*at)));
    let target = after_method.or(before_method).or_else(|| words.iter().position(|word| word.starts_with('/')));
    if before_method.is_none() && target.is_some_and(|at| is_outgoing(line, &words, at)) || protocol.is_none() && reports_call(line) {
        return None;
    }
    let mut request = Request {
        method: method.and_then(|at| method_named(word(at))).unwrap_or_default(),
        path: target.and_then(|at| path_of(word(at))).unwrap_or_default(),
        id: id_in_brackets(line).unwrap_or_default(),
        ..Request::default()
    };
    let Some(at) = place_of_status(&words, target.unwrap_or_default(), protocol) else {
        let has_started = method.and_then(|at| at.checked_sub(1)).is_some_and(|at| word(at).eq_ignore_ascii_case("started"));
        let is_announced =
            after_method.is_some_and(|at| has_started || at + 1 == words.len() && !tells_of_failure(line) && !contains_word(line, "error"));
        return is_announced.then_some(request);
    };
    request.status = status(word(at))?;
    (request.millis, request.backend) = match parts.first().copied().and_then(haproxy_words) {
        Some((name, _, total)) => (millis(total, "ms"), if is_backend(name) { name } else { "" }),
        None => (duration(&parts, &unquoted), backend(&parts).unwrap_or_default()),
    };
    // The upstream follows the name of its backend. The address before that may be a client's.
    if request.backend.starts_with(char::is_alphabetic) {
        let rest = line.rsplit_once(request.backend).map_or("", |(_, rest)| rest);
        request.upstream = rest.split([' ', '"', ',']).take(MAX_WORDS_TO_UPSTREAM).find_map(upstream).unwrap_or_default();
    }
    let early_words = unquoted.iter().take_while(|(quotes_before, _)| *quotes_before < 2).map(|(_, word)| *word);
    request.client = early_words.filter(|word| ![request.backend, request.upstream].contains(word)).find_map(client).unwrap_or_default();
    // Any number may appear beside one of these by chance.
    let follows_verb = at.checked_sub(1).is_some_and(|before| matches!(word(before), "Completed" | "Sent"));
    let is_result = follows_verb && (word(at + 1) == "in" || matches!(word(at + 1).as_bytes(), b"OK" | [b'A'..=b'Z', b'a'..=b'z', ..]));
    let is_beside_target = target.is_some_and(|target| method.is_some() || target.abs_diff(at) <= 2);
    let signs = [method.is_some(), is_beside_target, request.millis.is_some(), protocol.is_some(), is_result];
    (signs.into_iter().filter(|sign| *sign).count() > 1).then_some(request)
}

/// The unquoted and the quoted parts of a line, in turn.
fn split_at_quotes(line: &str) -> Vec<&str> {
    let (mut parts, mut start) = (Vec::with_capacity(MAX_WORDS), 0);
    for end in memchr::memchr_iter(b'"', line.as_bytes()).chain([line.len()]) {
        parts.extend(line.get(start..end));
        start = end + 1;
    }
    parts
}

fn is_target(word: &str) -> bool {
    let is_host = |host: &str| host.contains('.') && host.starts_with(char::is_alphabetic) && !host.contains('=');
    word.split_once('/').is_some_and(|(start, _)| matches!(start, "" | "http:" | "https:") || is_host(start))
}

/// The place of a method in lower case that has a target beside it, and a status beside the two.
fn lower_case_method(line: &str, words: &[&str]) -> Option<usize> {
    let word = |at: usize| words.get(at).copied().unwrap_or_default();
    let method = words.iter().position(|word| method_named(word).is_some())?;
    let target = [method + 1, method.checked_sub(1).unwrap_or(method)].into_iter().find(|at| is_target(word(*at)))?;
    let (first, after) = (method.min(target), method.max(target) + 1);
    // `cannot get /prices: 503`
    if first.checked_sub(1).is_some_and(|at| BEFORE_VERBS.contains(&word(at))) || line.contains(&format!("{}: ", word(target))) {
        return None;
    }
    // `delete /tmp/cache 500 files`
    let is_count = |at: usize| word(at + 1).ends_with('s') && word(at + 1).bytes().all(|byte| byte.is_ascii_lowercase());
    let mut near = (after..after + MAX_WORDS_TO_STATUS).chain(first.saturating_sub(MAX_WORDS_TO_STATUS)..first);
    near.any(|at| status(word(at)).is_some() && !is_count(at)).then_some(method)
}

fn id_in_brackets(line: &str) -> Option<&str> {
    let mut tags = line.split('[').skip(1).filter_map(|rest| Some(rest.split_once(']')?.0));
    tags.find(|tag| tag.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-'))
}

/// Splits bytes instead of characters, because each line of an access log passes here.
fn words_of(text: &str) -> impl Iterator<Item = &str> {
    let mut start = 0;
    let parts = text.as_bytes().split(|byte| matches!(byte, b' ' | b'\t' | b'|' | b'\\' | b'[' | b']'));
    parts.filter_map(move |part| {
        let range = start..start + part.len();
        start = range.end + 1;
        let word = text.get(range)?;
        let is_bare = part.first().is_some_and(u8::is_ascii_alphanumeric) && part.last().is_some_and(u8::is_ascii_alphanumeric);
        let word = if is_bare { word } else { word.trim_matches(['(', ')', '{', '}', ',', '\'']).trim_end_matches(':') };
        (!word.is_empty()).then_some(word)
    })
}

/// A client logs a whole URL. A server does so only in the request line that it has received, or after the address of its client.
fn is_outgoing(line: &str, words: &[&str], target: usize) -> bool {
    let before_method = target.checked_sub(2).and_then(|at| words.get(at)).copied().unwrap_or_default();
    let Some(url) = words.get(target).filter(|word| !word.starts_with('/')) else { return before_method.contains("://") };
    !before_method.starts_with("HTTP/")
        && client(before_method).is_none()
        && !line.split_once(url).is_some_and(|(_, rest)| rest.starts_with(" HTTP/"))
}

/// The number after the protocol, else the first code after the target, else the first before it.
fn place_of_status(words: &[&str], target: usize, protocol: Option<usize>) -> Option<usize> {
    let after_protocol = protocol.map(|at| at + 1).filter(|at| words.get(*at).is_some_and(|word| word.parse::<u16>().is_ok()));
    let is_amount = |at: usize| words.get(at + 1).is_some_and(|unit| matches!(*unit, "bytes" | "B") || millis("1", unit).is_some());
    let is_status = |at: &usize| words.get(*at).and_then(|word| status(word)).is_some() && !is_amount(*at);
    after_protocol.or_else(|| (target..words.len()).chain(0..target).find(is_status))
}

/// The backend, the server and the total time in a line of `HAProxy`. It writes `backend/server`, and then five timers, or three for TCP.
pub(in crate::parse::log) fn haproxy_words(start: &str) -> Option<(&str, &str, &str)> {
    let words = Some(start).filter(|start| memchr::memchr_iter(b'/', start.as_bytes()).count() >= 4)?.split(' ');
    let are_timers = |word: &str| {
        word.ends_with(|c: char| c.is_ascii_digit())
            && matches!(word.bytes().filter(|byte| *byte == b'/').count(), 2 | 4)
            && word.split('/').all(|timer| timer.parse::<i32>().is_ok())
    };
    let (names, timers) = words.clone().zip(words.skip(1)).find(|(names, word)| names.contains('/') && are_timers(word))?;
    let (backend, server) = names.split_once('/')?;
    Some((backend, server, timers.rsplit('/').next()?))
}

/// Most quoted parts come from the client, so they do not count. Each unquoted word has the number of quotes before it.
fn duration(parts: &[&str], words: &[(usize, &str)]) -> Option<u32> {
    let unquoted = |skipped: usize| words.iter().skip_while(move |(quotes_before, _)| *quotes_before < skipped).map(|(_, word)| *word);
    // Envoy begins with the time. After the status it writes flags, the bytes received and sent, and the duration.
    let is_of_envoy = parts.iter().rev().skip(1).any(|part| part.ends_with("Z] "))
        && unquoted(1).nth(1).is_some_and(|flags| flags.parse::<u64>().is_err());
    if is_of_envoy {
        return millis(unquoted(1).filter(|word| word.parse::<u64>().is_ok()).nth(3)?, "ms");
    }
    let mut words = unquoted(0).peekable();
    while let Some(amount) = words.next() {
        if let Some(millis) = millis(amount, words.peek().copied().unwrap_or_default()) {
            return Some(millis);
        }
    }
    // nginx and Rack write seconds.
    unquoted(1).filter(|word| word.contains('.')).find_map(|amount| millis(amount, "s"))
}

fn backend<'a>(parts: &[&'a str]) -> Option<&'a str> {
    const TRAEFIK_ROUTER: usize = 5;
    let after_request = || parts.iter().copied().skip(2);
    let is_address = |word: &&str| word.parse::<SocketAddr>().is_ok();
    // ingress-nginx writes `[shop-cart-80]`, and Istio `outbound|80||cart.shop.svc.cluster.local`.
    let marked =
        after_request().step_by(2).flat_map(|part| part.split(' ')).find(|word| word.starts_with('[') || word.starts_with("outbound|"));
    let router = || after_request().nth(TRAEFIK_ROUTER).filter(|name| name.contains('@'));
    let name = marked.map(|word| word.trim_matches(['[', ']'])).or_else(router).filter(|name| is_backend(name) || is_address(name));
    // Envoy ends with the address of its upstream.
    name.or_else(|| parts.last_chunk().filter(|[_, end]| end.trim_end().is_empty()).map(|[quoted, _]| *quoted).filter(is_address))
}
