//! What leaves of a request: its time, method, route, status, duration and backend, and a number for its client.

use std::borrow::Cow;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use porthole_read::parse::log::access::{MAX_SEGMENTS, METHODS, Request, is_id, is_probe_segment};
use porthole_read::parse::log::line::Body;
use porthole_read::parse::log::said::{message_of_line, time_of_line};
use porthole_read::parse::log::shapes::line;
use porthole_read::parse::log::timing::common_log_time;
use porthole_read::parse::record::Level;
use porthole_redact::MASK;

/// Further values share one number, so that memory does not grow with the log.
const MAX_NUMBERED: usize = 100_000;
const MAX_WORD_LEN: usize = 16;
/// In a route, a name follows these words.
const PEOPLE: [&str; 12] =
    ["u", "user", "users", "account", "accounts", "customer", "customers", "member", "members", "people", "profile", "profiles"];

/// Gives each distinct value a number, which says nothing about the value.
#[derive(Default)]
pub(super) struct Numbers {
    given: RefCell<BTreeMap<String, usize>>,
    are_omitted: bool,
}

impl Numbers {
    /// Replaces every value by the same mask.
    pub(super) fn omitted() -> Self {
        Self { are_omitted: true, ..Self::default() }
    }

    /// What replaces a value: a prefix and its number.
    pub(super) fn placeholder(&self, prefix: &str, value: &str) -> String {
        if self.are_omitted { MASK.to_owned() } else { format!("{prefix}{}", self.of(value)) }
    }

    fn of(&self, value: &str) -> usize {
        let mut numbers = self.given.borrow_mut();
        let next = numbers.len() + 1;
        if next > MAX_NUMBERED { numbers.get(value).copied().unwrap_or(next) } else { *numbers.entry(value.to_owned()).or_insert(next) }
    }
}

#[derive(Default)]
pub(super) struct Requests {
    segments: Numbers,
    clients: Numbers,
    /// The routes that keep their words, with `*` for each id.
    pub faulty_routes: BTreeSet<String>,
}

impl Requests {
    pub(super) fn without_numbers() -> Self {
        Self { segments: Numbers::omitted(), clients: Numbers::omitted(), ..Self::default() }
    }

    pub(super) fn client(&self, address: &str) -> String {
        self.clients.placeholder("client-", address)
    }

    /// The reduced line of an access log, and the message that a warning or an error has in a field. `None` for other lines.
    pub(super) fn reduced(&self, text: &str, public: &BTreeSet<String>) -> Option<(String, String)> {
        let parsed = line(text).unwrap_or_default();
        let request = Request::read(text, parsed.body)
            .filter(|request| !request.is_probe && (request.status > 0 || parsed.level < Level::Warning))?;
        let (level, message) = match parsed.level {
            level if level < Level::Warning => ("", String::new()),
            level => (if level == Level::Warning { "WARN" } else { "ERROR" }, message_of_line(&parsed, &mut String::new()).to_owned()),
        };
        if !level.is_empty() && parsed.rest.trim_start().starts_with(&message) {
            return None;
        }
        let pod = text.split_inclusive(']').next().filter(|_| !parsed.pod.is_empty()).map(str::to_owned);
        let time =
            time_of_line(&parsed).map_or_else(|| parsed.time.to_owned(), |time| time.utc().replace(" UTC", "Z").replacen(' ', "T", 1));
        let client = (!request.client.is_empty())
            .then(|| if public.contains(request.client) { request.client.to_owned() } else { self.client(request.client) });
        if !level.is_empty() {
            return Some((joined([pod, Some(time), Some(self.fields(&request, level, &client.unwrap_or_default()))]), message));
        }
        let words = [
            pod,
            Some(time),
            client,
            common_log_time(text).filter(|_| parsed.time.is_empty()).map(|time| format!("[{time}]")),
            Some(self.result(&request)),
            request.millis.map(|millis| format!("{millis}ms")),
            (!request.bare_duration.is_empty()).then(|| format!("duration={}", request.bare_duration)),
            (!request.backend.is_empty()).then(|| format!("[{}]", request.backend)),
            (!request.backend.is_empty()).then_some(request.upstream.to_owned()),
        ];
        Some((joined(words), message))
    }

    /// A request with a message keeps its fields, so that the message is still read separately.
    fn fields(&self, request: &Request<'_>, level: &str, client: &str) -> String {
        let duration = request.millis.map_or_else(|| request.bare_duration.to_owned(), |millis| format!("{millis}ms"));
        let fields = [
            ("level", level),
            ("client", client),
            ("method", request.method),
            ("path", &self.route(request.path)),
            ("status", &request.status.to_string()),
            ("duration", &duration),
            ("backend", request.backend),
            ("upstream", if request.backend.is_empty() { "" } else { request.upstream }),
        ];
        joined(fields.map(|(key, value)| (!value.is_empty()).then(|| format!("{key}={value}"))))
    }

    /// A request that is logged on two lines keeps the number that joins them.
    fn result(&self, Request { method, path, status, id, .. }: &Request<'_>) -> String {
        let (method, route) = (if method.is_empty() { "-" } else { method }, self.route(path));
        let tag = || if id.is_empty() { String::new() } else { format!("[a{}] ", self.segments.of(id)) };
        match status {
            0 => format!("{}Started {method} {route}", tag()),
            _ if route.is_empty() => format!("{}\"{method} - HTTP/1.1\" Completed {status} in", tag()),
            _ => format!("\"{method} {route} HTTP/1.1\" {status}"),
        }
    }

    /// The changes to a message that quotes a request: its target wherever that recurs, its user and its referrer.
    pub(super) fn edits(&self, text: &str) -> Vec<(Range<usize>, Cow<'static, str>)> {
        let Some(target) = target_in(text) else { return Vec::new() };
        let route = self.route(target);
        let mut edits: Vec<_> = text.match_indices(target).map(|(at, _)| (at..at + target.len(), route.clone().into())).collect();
        if let Some((before, _)) = common_log_time(text).and_then(|time| text.split_once(time))
            && let Some(dash) = before.find(" - ")
        {
            edits.push((dash..before.trim_end_matches('[').len(), " - - ".into()));
        }
        for (at, _) in text.match_indices("\"http") {
            let url = text.get(at + 1..).and_then(|rest| rest.split(['"', '\\', ' ']).next()).unwrap_or_default();
            if let Some((slash, _)) = url.match_indices('/').nth(2) {
                edits.push((at + 1 + slash..at + 1 + url.len(), self.route(url.get(slash..).unwrap_or_default()).into()));
            }
        }
        edits
    }

    /// `/api/users/4711/orders?page=2` becomes `/api/users/1/~2`: words still make distinct routes, and ids do not. A probe stays
    /// recognisable, and so does a faulty route, up to the first word that may be a name.
    pub(super) fn route(&self, target: &str) -> String {
        let segments = target.split(['?', ';', '#']).next().unwrap_or_default().split('/');
        let first_word = 1 + segments.clone().skip(1).take_while(|segment| is_api_prefix(segment)).count();
        let mut keeps_words = self.faulty_routes.contains(&Request { path: target, ..Request::default() }.route());
        let (mut shared, mut before) = (Vec::new(), "");
        for (place, segment) in segments.enumerate() {
            let is_start = (1..first_word).contains(&place) || place == first_word && is_plain_word(segment.trim_start_matches('_'));
            if place >= first_word && !is_start {
                keeps_words &= if is_id(segment) { place > first_word } else { is_route_word(segment) && !PEOPLE.contains(&before) };
            }
            let stays = is_start
                || (keeps_words && place <= MAX_SEGMENTS && !is_id(segment))
                || matches!(segment, "" | "*")
                || is_probe_segment(segment);
            shared.push(if stays { segment.to_owned() } else { self.segments.placeholder(if is_id(segment) { "" } else { "~" }, segment) });
            before = segment;
        }
        shared.join("/")
    }
}

fn joined(words: impl IntoIterator<Item = Option<String>>) -> String {
    words.into_iter().flatten().filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" ")
}

/// `api`, or a version such as `v2`. A long number after `v` is an id.
fn is_api_prefix(segment: &str) -> bool {
    segment == "api" || matches!(segment.as_bytes(), [b'v', b'0'..=b'9', ..]) && !is_id(segment)
}

/// `checkout`, `price-list`, `getCart`, `_search` or `v3`.
fn is_route_word(segment: &str) -> bool {
    let segment = segment.trim_start_matches('_');
    is_api_prefix(segment)
        || segment.starts_with(|c: char| c.is_ascii_lowercase())
            && segment.split(['-', '_']).all(|word| is_plain_word(&word.to_ascii_lowercase()))
}

/// It may end in one digit, as `oauth2` does.
fn is_plain_word(segment: &str) -> bool {
    let letters = segment.strip_suffix(|c: char| c.is_ascii_digit()).filter(|letters| letters.len() > 2).unwrap_or(segment);
    segment.len() <= MAX_WORD_LEN && letters.bytes().all(|byte| byte.is_ascii_lowercase())
}

/// The first path after a method, or else before it. This also finds the requests of formats that are not counted.
fn target_in(text: &str) -> Option<&str> {
    let is_word_at = |at: usize, method: &str| {
        let neighbours = [at.checked_sub(1), Some(at + method.len())];
        !neighbours.into_iter().flatten().filter_map(|at| text.as_bytes().get(at)).any(u8::is_ascii_alphanumeric)
    };
    let method = METHODS.iter().flat_map(|method| text.match_indices(method)).filter(|(at, method)| is_word_at(*at, method)).min();
    let Some((at, _)) = method else { return Some(Request::read(text, Body::Plain)?.path).filter(|path| !path.is_empty()) };
    let (before, after) = text.split_at_checked(at)?;
    [after, before].into_iter().flat_map(|side| side.split([' ', '\t', '"', '\'', '\\'])).find_map(|word| {
        let value = word.split_once('=').filter(|(key, _)| !key.contains('/')).map_or(word, |(_, value)| value);
        let path = value.split_once("://").map_or(Some(value), |(_, rest)| rest.get(rest.find('/')?..))?;
        path.starts_with('/').then(|| path.trim_end_matches([':', ',']))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_with_a_message_keeps_its_fields() {
        let text = r#"{"level":"error","msg":"handled request","method":"POST","uri":"/cart/ann","status":404,"duration":"7ms"}"#;
        let expected = "level=ERROR method=POST path=/cart/~1 status=404 duration=7ms";
        assert_eq!(Requests::default().reduced(text, &BTreeSet::new()), Some((expected.to_owned(), "handled request".to_owned())));
    }

    #[test]
    fn a_faulty_route_keeps_its_words_up_to_a_name() {
        for (route, expected) in [
            ("/_matrix/media/v3/upload", "/_matrix/media/v3/upload"),
            ("/orders/_search", "/orders/_search"),
            ("/api/users/ann/cart", "/api/users/~1/~2"),
        ] {
            let faulty_routes = [Request { path: route, ..Request::default() }.route()].into();
            assert_eq!(Requests { faulty_routes, ..Requests::default() }.route(route), expected);
        }
    }

    #[test]
    fn a_request_keeps_its_result_and_stays_distinct() {
        let requests = Requests::default();
        for (text, expected) in [
            (
                r#"10.0.0.7 - ann [04/Mar/2026:09:10:00 +0000] "GET /cart/ann?key=a HTTP/1.1" 503 1 "-" "Bot" 80 0.250 [shop-cart-80]"#,
                r#"client-1 [04/Mar/2026:09:10:00 +0000] "GET /cart/~1 HTTP/1.1" 503 250ms [shop-cart-80]"#,
            ),
            (
                r#"[2026-03-04T09:10:00.000Z] "PUT /k3Jd8/ann HTTP/2" 503 UF 0 91 12 - "-""#,
                r#"2026-03-04T09:10:00Z "PUT /2/~1 HTTP/1.1" 503 12ms"#,
            ),
            (
                "level=info msg=done ip=10.0.0.8 method=GET path=/cart/bo status=200 duration=4ms",
                r#"client-2 "GET /cart/~3 HTTP/1.1" 200 4ms"#,
            ),
        ] {
            assert_eq!(requests.reduced(text, &BTreeSet::new()), Some((expected.to_owned(), String::new())));
        }
    }
}
