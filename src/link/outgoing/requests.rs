//! What leaves of a request: its time, method, route, status, duration and backend, and a number for its client.

use std::borrow::Cow;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::ops::Range;

use crate::parse::log::access::{Request, client_of, duration_of, is_probe_segment};
use crate::parse::log::line::line;
use crate::parse::log::said::{message_of_line, time_of_line};
use crate::parse::record::Level;

const METHODS: [&str; 7] = ["GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS"];
/// Further values share one number, so that memory does not grow with the log.
const MAX_NUMBERED: usize = 100_000;
const MAX_WORD_LEN: usize = 16;

/// Gives each distinct value a number, which says nothing about the value.
#[derive(Default)]
pub(super) struct Numbers(RefCell<BTreeMap<String, usize>>);

impl Numbers {
    pub(super) fn of(&self, value: &str) -> usize {
        let mut numbers = self.0.borrow_mut();
        let next = numbers.len() + 1;
        if next > MAX_NUMBERED { numbers.get(value).copied().unwrap_or(next) } else { *numbers.entry(value.to_owned()).or_insert(next) }
    }
}

#[derive(Default)]
pub(super) struct Requests {
    segments: Numbers,
    clients: Numbers,
}

impl Requests {
    pub(super) fn client(&self, address: &str) -> String {
        format!("client-{}", self.clients.of(address))
    }

    /// The reduced line of an access log, and the message that a warning or an error has in a field. `None` for other lines.
    pub(super) fn reduced(&self, text: &str) -> Option<(String, String)> {
        let parsed = line(text).unwrap_or_default();
        let request = Request::read(text, parsed.body)?;
        let (level, message) = match parsed.level {
            level if level < Level::Warning => ("", String::new()),
            level => (if level == Level::Warning { "WARN" } else { "ERROR" }, message_of_line(&parsed, &mut String::new()).to_owned()),
        };
        if !level.is_empty() && parsed.rest.trim_start().starts_with(&message) {
            return None;
        }
        let words = [
            text.split_inclusive(']').next().filter(|_| !parsed.pod.is_empty()).map(str::to_owned),
            Some(
                time_of_line(&parsed).map_or_else(|| parsed.time.to_owned(), |time| time.utc().replace(" UTC", "Z").replacen(' ', "T", 1)),
            ),
            Some(level.to_owned()),
            client_of(text).map(|address| self.client(address)),
            common_log_time(text).filter(|_| parsed.time.is_empty()).map(str::to_owned),
            Some(format!("\"{} {} HTTP/1.1\" {}", request.method, self.route(request.path), request.status)),
            duration_of(text),
            (!request.backend.is_empty()).then(|| format!("[{}]", request.backend)),
        ];
        Some((words.into_iter().flatten().filter(|word| !word.is_empty()).collect::<Vec<_>>().join(" "), message))
    }

    /// The changes to a message that quotes a request: its target wherever that recurs, its user and its referrer.
    pub(super) fn edits(&self, text: &str) -> Vec<(Range<usize>, Cow<'static, str>)> {
        let Some(target) = target_in(text) else { return Vec::new() };
        let route = self.route(target);
        let mut edits: Vec<_> = text.match_indices(target).map(|(at, _)| (at..at + target.len(), route.clone().into())).collect();
        if let Some((before, _)) = common_log_time(text).and_then(|time| text.split_once(time))
            && let Some(dash) = before.find(" - ")
        {
            edits.push((dash..before.len(), " - - ".into()));
        }
        for (at, _) in text.match_indices("\"http") {
            let url = text.get(at + 1..).and_then(|rest| rest.split(['"', '\\', ' ']).next()).unwrap_or_default();
            if let Some((slash, _)) = url.match_indices('/').nth(2) {
                edits.push((at + 1 + slash..at + 1 + url.len(), self.route(url.get(slash..).unwrap_or_default()).into()));
            }
        }
        edits
    }

    /// `/users/ann/orders?page=2` becomes `/users/1/2`. A probe stays recognisable.
    fn route(&self, target: &str) -> String {
        let segments = target.split(['?', ';', '#']).next().unwrap_or_default().split('/').enumerate();
        let shared = |(place, segment): (usize, &str)| {
            let stays = segment.is_empty() || is_probe_segment(segment) || place == 1 && is_plain_word(segment);
            if stays { segment.to_owned() } else { self.segments.of(segment).to_string() }
        };
        segments.map(shared).collect::<Vec<_>>().join("/")
    }
}

fn is_plain_word(segment: &str) -> bool {
    matches!(segment.as_bytes(), [b'v', b'0'..=b'9'])
        || segment.len() <= MAX_WORD_LEN && segment.bytes().all(|byte| byte.is_ascii_lowercase())
}

/// `[04/Mar/2026:09:10:00 +0000]`
fn common_log_time(text: &str) -> Option<&str> {
    let brackets = text.split('"').next()?.split_inclusive(']').filter_map(|piece| piece.get(piece.rfind('[')?..));
    brackets.into_iter().find(|time| matches!(time.as_bytes(), [b'[', b'0'..=b'3', _, b'/', .., b']']))
}

/// The first path after a method, or else before it. This also finds the requests of formats that are not counted.
fn target_in(text: &str) -> Option<&str> {
    let is_word_at = |at: usize, method: &str| {
        let neighbours = [at.checked_sub(1), Some(at + method.len())];
        !neighbours.into_iter().flatten().filter_map(|at| text.as_bytes().get(at)).any(u8::is_ascii_alphanumeric)
    };
    let (at, _) = METHODS.iter().flat_map(|method| text.match_indices(method)).filter(|(at, method)| is_word_at(*at, method)).min()?;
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
    fn a_request_keeps_its_result_and_stays_distinct() {
        let requests = Requests::default();
        for (text, expected) in [
            (
                r#"10.0.0.7 - ann [04/Mar/2026:09:10:00 +0000] "GET /cart/ann?key=a HTTP/1.1" 503 1 "-" "Bot" 80 0.250 [shop-cart-80]"#,
                r#"client-1 [04/Mar/2026:09:10:00 +0000] "GET /cart/1 HTTP/1.1" 503 0.250 [shop-cart-80]"#,
            ),
            (
                r#"[2026-03-04T09:10:00.000Z] "PUT /k3Jd8/ann HTTP/2" 503 UF 0 91 12 - "-""#,
                r#"2026-03-04T09:10:00Z "PUT /2/1 HTTP/1.1" 503 12ms"#,
            ),
            (
                "level=info msg=done ip=10.0.0.8 method=GET path=/cart/bo status=200 duration=4ms",
                r#"client-2 "GET /cart/3 HTTP/1.1" 200 duration=4ms"#,
            ),
        ] {
            assert_eq!(requests.reduced(text), Some((expected.to_owned(), String::new())));
        }
    }
}
