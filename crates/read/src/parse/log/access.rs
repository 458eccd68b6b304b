//! Reads a request that a program has served, by its shape: a status with a method, a target or a duration, in words or in fields.
//!
//! ```text
//! 10.0.0.7 - - [04/Mar/2026:09:10:00 +0000] "GET /cart?id=4 HTTP/1.1" 502 157 "-" "curl/8.5"
//! 2026/03/04 - 09:10:00 | 503 | 2.1ms | 10.0.0.7 | GET "/cart"
//! {"req":{"method":"GET","url":"/cart"},"res":{"statusCode":500}}
//! ```

mod fields;
#[cfg(test)]
mod tests;
mod words;

use std::collections::VecDeque;
use std::sync::LazyLock;

pub(super) use fields::{has_failed_call, has_failed_url};
use memchr::memmem::Finder;
use porthole_base::strings::contains_word;
use porthole_base::time::duration::{duration_in, parse_duration};
use porthole_catalogue::complaint::tells_of_failure;
pub(super) use words::haproxy_words;

use crate::parse::log::line::{Body, Line};
use crate::parse::log::said::message_of_line;
use crate::parse::record::Level;

pub const METHODS: [&str; 7] = ["GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS"];
/// These are also ordinary verbs, so in a text they count only beside a target and a status.
const LOWER_CASE_METHODS: [&str; 7] = ["get", "post", "put", "patch", "delete", "head", "options"];
/// Path segments that probes and monitoring request.
const PROBE_PATHS: [&str; 12] =
    ["health", "healthz", "healthy", "healthcheck", "live", "livez", "liveness", "ready", "readyz", "readiness", "ping", "metrics"];
/// Words with which a program reports a call that it has made.
const CALL_WORDS: [&str; 12] =
    ["call", "calling", "called", "outgoing", "outbound", "upstream", "fetch", "fetching", "retry", "retrying", "returned", "got"];
/// Deeper segments do not make another route, and a longer one is an id.
pub const MAX_SEGMENTS: usize = 5;
const MAX_SEGMENT_LEN: usize = 24;
/// How many requests may wait for the line with their result.
const MAX_OPEN: usize = 32;

/// What a line does not show is empty.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Request<'a> {
    pub method: &'a str,
    pub path: &'a str,
    /// 0 in a line that only announces a request.
    pub status: u16,
    /// What a proxy calls the target of the request, or else its address.
    pub backend: &'a str,
    /// The address and port to which a proxy has passed it, if it also names the backend.
    pub upstream: &'a str,
    pub client: &'a str,
    pub millis: Option<u32>,
    /// A duration whose unit the line does not show.
    pub bare_duration: &'a str,
    /// Joins the lines of one request.
    pub id: &'a str,
    /// The number of the line that announced it, if that is another.
    pub announced: Option<u32>,
    pub is_probe: bool,
}

impl<'a> Request<'a> {
    /// The request that a line announces or answers.
    pub fn read(line: &'a str, body: Body) -> Option<Self> {
        let has_method = body != Body::Klog && names_method(line);
        let in_fields = || (has_method || line.contains("tatus") || line.contains("_code")).then(|| fields::read(line)).flatten();
        let request = match body {
            Body::Klog => None,
            Body::Plain if has_method || has_millis(line) || line.contains(" HTTP/") => in_fields().or_else(|| words::read(line)),
            Body::Plain | Body::Json | Body::Logfmt => in_fields(),
        }?;
        let is_probe = request.segments().rfind(|segment| !segment.is_empty()).is_some_and(is_probe_segment)
            || request.segments().any(|segment| segment.starts_with("health") && is_probe_segment(segment))
            || line.contains("kube-probe/");
        Some(Self { is_probe, ..request })
    }

    /// Whether a line has a result and says of what, which hardly any line outside an access log does.
    pub(crate) fn is_whole(line: &str) -> bool {
        names_method(line)
            && Request::read(line, Body::Plain)
                .is_some_and(|request| request.status > 0 && !request.method.is_empty() && !request.path.is_empty())
    }

    /// The request with the error text of its line; `None` if the line has only the status, or a message such as "handled request".
    pub(super) fn with_error(&self, line: &Line<'_>) -> Option<String> {
        let mut buffer = String::new();
        let message = message_of_line(line, &mut buffer);
        if line.rest.trim_start().starts_with(message) {
            let has_sentence =
                line.body == Body::Plain && message.split(' ').rev().take(4).all(|word| word.starts_with(char::is_alphabetic));
            return (has_sentence || self.status >= 500 && line.body == Body::Plain && tells_of_failure(message))
                .then(|| message.to_owned());
        }
        // A client error may not be counted, so one that the server itself calls an error stays a message.
        let is_label = (self.status >= 500 || line.level < Level::Error)
            && message.split(' ').count() <= 3
            && !message.contains(':')
            && contains_word(message, "request");
        let method = if self.method.is_empty() { "-" } else { self.method };
        (!is_label).then(|| format!("\"{method} /{} HTTP/1.1\" {} {message}", self.segments().nth(1).unwrap_or_default(), self.status))
    }

    /// The path without its query, and with `*` for each id.
    pub fn route(&self) -> String {
        self.segments().take(MAX_SEGMENTS + 1).map(|segment| if is_id(segment) { "*" } else { segment }).collect::<Vec<_>>().join("/")
    }

    fn segments(&self) -> impl DoubleEndedIterator<Item = &'a str> {
        self.path.split(['?', ';', '#']).next().unwrap_or_default().split('/')
    }
}

/// The requests that a log has announced and not yet answered, each as its line, id, method and path.
#[derive(Default)]
pub(super) struct OpenRequests {
    open: VecDeque<(u32, [String; 3])>,
    answered: [String; 3],
}

impl OpenRequests {
    /// The request of a user that a line answers, with what an earlier line has said about it.
    pub(super) fn complete<'a>(&'a mut self, request: Request<'a>, line: u32) -> Option<Request<'a>> {
        if request.status == 0 {
            self.open.truncate(MAX_OPEN);
            self.open.push_front((line, [request.id, request.method, if request.is_probe { "" } else { request.path }].map(str::to_owned)));
            return None;
        }
        let announced = self.open.iter().position(|(_, [id, ..])| id == request.id).filter(|_| request.path.is_empty());
        let Some((first_line, start)) = announced.and_then(|at| self.open.remove(at)) else {
            return (!request.is_probe).then_some(request);
        };
        self.answered = start;
        let [_, method, path] = &self.answered;
        (!path.is_empty()).then_some(Request { method, path, announced: Some(first_line), ..request })
    }
}

pub fn is_probe_segment(segment: &str) -> bool {
    PROBE_PATHS.contains(&segment.trim_start_matches('_'))
}

/// `v2` is a version, and `~2` stands for a word in a shared line.
pub fn is_id(segment: &str) -> bool {
    let is_numbered_word = segment.strip_prefix(['v', '~']).is_some_and(|number| number.parse::<u16>().is_ok());
    !is_numbered_word
        && (segment.len() > MAX_SEGMENT_LEN || !segment.bytes().all(|byte| byte.is_ascii_alphabetic() || b"-_.".contains(&byte)))
}

/// The status that a line only gives in words, as in `Internal Server Error: /cart`.
pub(super) fn bare_status(message: &str) -> Option<u16> {
    let phrases = [
        (500, "Internal Server Error"),
        (502, "Bad Gateway"),
        (503, "Service Unavailable"),
        (504, "Gateway Timeout"),
        (404, "Not Found"),
        (400, "Bad Request"),
        (403, "Forbidden"),
    ];
    phrases.into_iter().find_map(|(code, phrase)| (!message.strip_prefix(phrase)?.strip_prefix(": /")?.contains(' ')).then_some(code))
}

/// The registered codes, and those of common proxies.
fn status(word: &str) -> Option<u16> {
    let code = Some(word).filter(|word| word.len() == 3)?.parse().ok()?;
    matches!(code, 101 | 200..=208 | 300..=308 | 400..=431 | 444 | 451 | 494..=511 | 520..=530).then_some(code)
}

/// `2.1ms`, or a bare amount in the given unit.
fn millis(amount: &str, unit: &str) -> Option<u32> {
    // Most words are no number, and each of an access line passes here.
    if amount.starts_with(char::is_alphabetic) {
        return None;
    }
    // Go always ends with the seconds, and `3d` or `5m` alone is more often an id or a size.
    let is_short_unit = |text: &&str| !text.ends_with(['m', 'h', 'd', 'y']);
    let duration = parse_duration(Some(amount).filter(is_short_unit)?).or_else(|| duration_in(amount, Some(unit).filter(is_short_unit)?));
    let micros = duration?.as_micros();
    u32::try_from((micros + 500) / 1_000).ok()
}

/// The path of a target that may begin with a scheme or a host.
fn path_of(target: &str) -> Option<&str> {
    let rest = target.strip_prefix("http://").or_else(|| target.strip_prefix("https://")).unwrap_or(target);
    rest.get(rest.find('/')?..)
}

/// Only `OpenShift` writes colons, as in `be_edge_http:shop:cart`.
fn is_backend(name: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || "-_.@|/".contains(c) || (c == ':' && name.starts_with("be_"));
    name.starts_with(|c: char| c.is_ascii_alphabetic()) && name.chars().all(is_allowed)
}

/// `10.0.1.9:8080`, also after a scheme.
fn upstream(word: &str) -> Option<&str> {
    Some(word.rsplit('/').next()?).filter(|address| address.contains(':') && address.parse::<core::net::SocketAddr>().is_ok())
}

/// The address of a client without its port, or its number in a shared line.
fn client(word: &str) -> Option<&str> {
    let is_client = |word: &&str| word.parse::<core::net::IpAddr>().is_ok() || word.starts_with("client-");
    Some(word).filter(is_client).or_else(|| Some(word.rsplit_once(':')?.0).filter(is_client))
}

fn reports_call(message: &str) -> bool {
    message.split([' ', ':', ',']).any(|word| CALL_WORDS.iter().any(|known| known.eq_ignore_ascii_case(word)))
}

/// A quick test, because every line passes here. Each method has a `T` or a `D` after another capital.
fn names_method(line: &str) -> bool {
    let follows_capital = |at: usize| at.checked_sub(1).and_then(|before| line.as_bytes().get(before)).is_some_and(u8::is_ascii_uppercase);
    memchr::memchr2_iter(b'T', b'D', line.as_bytes()).any(follows_capital) && METHODS.iter().any(|method| line.contains(method))
        || names_lower_case_method(line)
}

fn names_lower_case_method(line: &str) -> bool {
    static FINDERS: LazyLock<[Finder<'_>; 7]> = LazyLock::new(|| LOWER_CASE_METHODS.map(Finder::new));
    let bytes = line.as_bytes();
    let is_edge = |at: Option<usize>| !at.and_then(|at| bytes.get(at)).is_some_and(u8::is_ascii_alphanumeric);
    let has_word =
        |method: &Finder<'_>| method.find_iter(bytes).any(|at| is_edge(at.checked_sub(1)) && is_edge(Some(at + method.needle().len())));
    memchr::memchr(b'/', bytes).is_some() && FINDERS.iter().any(has_word)
}

/// The method that a word names in upper or in lower case.
fn method_named(word: &str) -> Option<&'static str> {
    METHODS.into_iter().zip(LOWER_CASE_METHODS).find(|(upper, lower)| word == *upper || word == *lower).map(|(upper, _)| upper)
}

fn has_millis(line: &str) -> bool {
    line.contains("ms") && line.rsplit("ms").skip(1).any(|before| before.trim_end().ends_with(|c: char| c.is_ascii_digit()))
}
