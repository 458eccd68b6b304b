//! Reads the result of a request from a line of an access log, by its shape.
//!
//! ```text
//! 10.0.0.7 - - [04/Mar/2026:09:10:00 +0000] "GET /cart?id=4 HTTP/1.1" 502 157 "-" "curl/8.5"
//! 10.0.0.7:57490 [04/Mar/2026:09:10:00.101] web app/one 0/0/-1/-1/3011 503 217 - - SC-- 1/1/0/0/3 0/0 "GET /cart HTTP/1.1"
//! {"level":"info","method":"GET","path":"/cart","status":500}
//! ```

use core::net::IpAddr;

use crate::base::strings::hash_of;
use crate::parse::log::line::{Body, Line};
use crate::parse::log::said::message_of_line;

const STATUS_KEYS: [&str; 5] = ["status", "status_code", "statusCode", "response_code", "DownstreamStatus"];
const PATH_KEYS: [&str; 5] = ["path", "uri", "url", "request_uri", "RequestPath"];
const METHOD_KEYS: [&str; 3] = ["method", "request_method", "RequestMethod"];
const BACKEND_KEYS: [&str; 4] = ["proxy_upstream_name", "RouterName", "upstream_cluster", "backend"];
const CLIENT_KEYS: [&str; 6] = ["remote_addr", "remote_ip", "client_ip", "client", "ip", "ClientHost"];
const DURATION_KEYS: [&str; 7] = ["duration", "duration_ms", "request_time", "latency", "responseTime", "elapsed", "Duration"];
/// Path segments that probes and monitoring request.
const PROBE_PATHS: [&str; 12] =
    ["health", "healthz", "healthy", "healthcheck", "live", "livez", "liveness", "ready", "readyz", "readiness", "ping", "metrics"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request<'a> {
    /// `-` if the line has none.
    pub(crate) method: &'a str,
    pub(crate) path: &'a str,
    pub(crate) status: u16,
    /// What a proxy calls the target of the request; empty if the line names none.
    pub(crate) backend: &'a str,
}

impl<'a> Request<'a> {
    /// The request of a user that a line records; `None` for other lines and for probes.
    pub(crate) fn read(line: &'a str, body: Body) -> Option<Self> {
        let request = match body {
            Body::Klog => return None,
            Body::Plain => Self::quoted(line)?,
            Body::Json | Body::Logfmt => Self::in_fields(line)?,
        };
        let is_probe = request.segments().any(is_probe_segment) || line.contains("kube-probe/");
        (request.path.starts_with('/') && !is_probe).then_some(request)
    }

    /// A line that reads as the same result, without the client, the query or the rest of the path.
    fn reduced(&self) -> String {
        let backend = if self.backend.is_empty() { String::new() } else { format!(" [{}]", self.backend) };
        format!("\"{} /{} HTTP/1.1\" {}{backend}", self.method, self.segments().nth(1).unwrap_or_default(), self.status)
    }

    /// The request and the message of its line, which is often only "handled request". `None` unless the message is a field.
    pub(super) fn with_message(&self, line: &Line<'_>) -> Option<String> {
        let mut buffer = String::new();
        let message = message_of_line(line, &mut buffer);
        (!line.rest.trim_start().starts_with(message)).then(|| format!("{} {message}", self.reduced()))
    }

    /// Identifies the method and the path. `None` for `/`, which scanners request from every host.
    pub(crate) fn route(&self) -> Option<u64> {
        self.segments().any(|segment| !segment.is_empty()).then(|| hash_of(self.segments().chain([self.method])))
    }

    fn segments(&self) -> impl Iterator<Item = &'a str> {
        self.path.split(['?', ';', '#']).next().unwrap_or_default().split('/')
    }

    fn quoted(line: &'a str) -> Option<Self> {
        let mut parts = line.split('"');
        let (before, mut words, after) = (parts.next()?, parts.next()?.split(' '), parts.next()?);
        let (method, path) = (words.next()?, words.next()?);
        words.next()?.strip_prefix("HTTP/")?;
        let Some(code) = after.split_whitespace().next() else {
            // HAProxy writes `backend/server`, five timers and the status before the request.
            let timers = before.split(' ').position(|word| word.matches('/').count() == 4)?;
            let mut words = before.split(' ').skip(timers.checked_sub(1)?);
            let backend = words.next()?.split('/').next().filter(|name| is_backend(name)).unwrap_or_default();
            return Some(Self { method, path, status: status(words.nth(1)?)?, backend });
        };
        let backend = std::iter::once(after).chain(parts).enumerate().find_map(|(place, part)| backend_in(place, part));
        Some(Self { method, path, status: status(code)?, backend: backend.unwrap_or_default() })
    }

    fn in_fields(line: &'a str) -> Option<Self> {
        if !line.contains("tatus") && !line.contains("_code") {
            return None;
        }
        let status = STATUS_KEYS.iter().find_map(|key| status(field(line, key)?))?;
        let first = |keys: &[&str]| keys.iter().find_map(|key| field(line, key));
        let backend = first(&BACKEND_KEYS).filter(|name| is_backend(name)).unwrap_or_default();
        Some(Self { path: first(&PATH_KEYS)?, method: first(&METHOD_KEYS).unwrap_or("-"), status, backend })
    }
}

pub(crate) fn is_probe_segment(segment: &str) -> bool {
    PROBE_PATHS.contains(&segment.trim_start_matches('_'))
}

/// The address of the client in a line that records a request, or its number in a shared line.
pub(crate) fn client_of(line: &str) -> Option<&str> {
    let before_request = line.split('"').next()?.split(' ');
    let mut words = CLIENT_KEYS.iter().filter_map(|key| field(line, key)).chain(before_request);
    let is_client = |word: &&str| word.parse::<IpAddr>().is_ok() || word.starts_with("client-");
    words.find_map(|word| Some(word).filter(is_client).or_else(|| Some(word.rsplit_once(':')?.0).filter(is_client)))
}

/// How long a request took, as its line writes it. A field keeps its key, which may name the unit.
pub(crate) fn duration_of(line: &str) -> Option<String> {
    let is_amount = |word: &&str| word.trim_end_matches(['m', 'µ', 'u', 'n', 's']).parse::<f32>().is_ok_and(f32::is_finite);
    if let Some((key, value)) = DURATION_KEYS.iter().find_map(|key| Some((key, field(line, key).filter(is_amount)?))) {
        return Some(format!("{key}={value}"));
    }
    let mut unquoted = line.split('"').step_by(2);
    let timers = unquoted.next()?.split(' ').find(|word| word.matches('/').count() == 4);
    // HAProxy's last timer is the total. Envoy writes flags after the status, and then the bytes received and sent before the duration.
    let after: Vec<&str> = unquoted.flat_map(str::split_whitespace).skip(1).collect();
    let has_flags = after.first().is_some_and(|word| !is_amount(word));
    let of_envoy = || after.iter().copied().filter(is_amount).nth(2).filter(|_| has_flags);
    if let Some(millis) = timers.and_then(|word| word.rsplit('/').next()).filter(is_amount).or_else(of_envoy) {
        return Some(format!("{millis}ms"));
    }
    after.into_iter().filter(is_amount).find(|word| word.contains(['.', 's'])).map(str::to_owned)
}

/// The backend in a part of the line after the request. Parts at odd places are quoted, and most of those come from the client.
fn backend_in(place: usize, part: &str) -> Option<&str> {
    const TRAEFIK_ROUTER: usize = 5;
    let name = if place.is_multiple_of(2) {
        // ingress-nginx writes `[shop-cart-80]`, and Istio `outbound|80||cart.shop.svc.cluster.local`.
        part.split(' ').find(|word| word.starts_with('[') || word.starts_with("outbound|"))?.trim_matches(['[', ']'])
    } else if place == TRAEFIK_ROUTER && part.contains('@') {
        part
    } else {
        return None;
    };
    is_backend(name).then_some(name)
}

fn is_backend(name: &str) -> bool {
    name.starts_with(|c: char| c.is_ascii_alphabetic()) && name.chars().all(|c| c.is_ascii_alphanumeric() || "-_.@|".contains(c))
}

fn status(word: &str) -> Option<u16> {
    word.parse().ok().filter(|code| (100..600).contains(code))
}

/// The first word of a field in JSON, at any depth, or in logfmt.
fn field<'a>(line: &'a str, key: &str) -> Option<&'a str> {
    line.match_indices(key).find_map(|(at, _)| {
        let (before, after) = (line.get(..at)?, line.get(at + key.len()..)?);
        let value = after.strip_prefix("\":").or_else(|| after.strip_prefix('='))?.trim_start().trim_start_matches('"');
        if before.is_empty() || before.ends_with(['"', ' ', '.']) { value.split(['"', ' ', ',', '}']).next() } else { None }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_format_gives_the_same_reduced_request() {
        for (line, body) in [
            (r#"10.0.0.7 - ann [04/Mar/2026:09:10:00 +0000] "GET /cart/7?key=a HTTP/1.1" 503 157 "-" "curl/8.5""#, Body::Plain),
            (r#"[2026-03-04T09:10:00.000Z] "GET /cart;id=7 HTTP/2" 503 UF 0 91 2 - "-""#, Body::Plain),
            (r#"{"DownstreamStatus":503,"RequestMethod":"GET","RequestPath":"/cart/7"}"#, Body::Json),
            (r#"{"req": {"method": "GET", "url": "/cart?a=1"}, "res": {"statusCode": 503}}"#, Body::Json),
            ("level=info method=GET path=/cart upstream_status=200 status=503", Body::Logfmt),
        ] {
            let reduced = Request::read(line, body).expect(line).reduced();
            assert_eq!(reduced, r#""GET /cart HTTP/1.1" 503"#);
            assert_eq!(Request::read(&reduced, Body::Plain).unwrap().reduced(), reduced);
        }
    }

    #[test]
    fn the_backend_is_read_and_kept() {
        for (line, backend) in [
            (r#"10.0.0.7:574 [04/Mar/2026:09:10:00.101] web app/one 0/0/-1/-1/3 503 217 - - SC-- 0/0 "GET /cart HTTP/1.1""#, "app"),
            (r#""GET /cart HTTP/1.1" 503 1 "-" "Bot [en]" 80 0.001 [shop-cart-80] [] 10.0.0.2:80"#, "shop-cart-80"),
            (r#""GET /cart HTTP/2.0" 503 6 "-" "-" 46 "shop-cart@kubernetes" "http://10.0.0.2:80" 7ms"#, "shop-cart@kubernetes"),
            (r#""GET /cart HTTP/1.1" 503 UH - "-" 0 19 0 - "-" "curl" "7" "cart" "-" outbound|80||cart.shop -"#, "outbound|80||cart.shop"),
            (r#""GET /cart HTTP/1.1" 503 1 "-" "ann@example.com""#, ""),
        ] {
            let reduced = Request::read(line, Body::Plain).expect(line).reduced();
            let request = Request::read(&reduced, Body::Plain).unwrap();
            assert_eq!((request.status, request.backend), (503, backend));
        }
    }

    #[test]
    fn probes_and_outgoing_calls_are_no_requests() {
        for (line, body) in [
            (r#""GET /actuator/health HTTP/1.1" 503"#, Body::Plain),
            (r#""GET / HTTP/1.1" 503 0 "-" "kube-probe/1.34""#, Body::Plain),
            (r#"[error] connect() failed, request: "GET /cart HTTP/1.1", upstream: "http://10.0.0.2""#, Body::Plain),
            (r#"{"url":"https://example.com/a","status":503}"#, Body::Json),
        ] {
            assert_eq!(Request::read(line, body), None, "{line}");
        }
    }
}
