//! Reads the result of a request from a line of an access log, by its shape.
//!
//! ```text
//! 10.0.0.7 - - [04/Mar/2026:09:10:00 +0000] "GET /cart?id=4 HTTP/1.1" 502 157 "-" "curl/8.5"
//! 10.0.0.7:57490 [04/Mar/2026:09:10:00.101] web app/one 0/0/-1/-1/3011 503 217 - - SC-- 1/1/0/0/3 0/0 "GET /cart HTTP/1.1"
//! {"level":"info","method":"GET","path":"/cart","status":500}
//! ```

use crate::parse::log::line::Body;

const STATUS_KEYS: [&str; 5] = ["status", "status_code", "statusCode", "response_code", "DownstreamStatus"];
const PATH_KEYS: [&str; 5] = ["path", "uri", "url", "request_uri", "RequestPath"];
const METHOD_KEYS: [&str; 3] = ["method", "request_method", "RequestMethod"];
/// Path segments that probes and monitoring request.
const PROBE_PATHS: [&str; 12] =
    ["health", "healthz", "healthy", "healthcheck", "live", "livez", "liveness", "ready", "readyz", "readiness", "ping", "metrics"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Request<'a> {
    /// `-` if the line has none.
    method: &'a str,
    path: &'a str,
    pub status: u16,
}

impl<'a> Request<'a> {
    /// The request of a user that a line records; `None` for other lines and for probes.
    pub(crate) fn read(line: &'a str, body: Body) -> Option<Self> {
        let request = match body {
            Body::Klog => return None,
            Body::Plain => Self::quoted(line)?,
            Body::Json | Body::Logfmt => Self::in_fields(line)?,
        };
        let is_probe =
            request.segments().any(|segment| PROBE_PATHS.contains(&segment.trim_start_matches('_'))) || line.contains("kube-probe/");
        (request.path.starts_with('/') && !is_probe).then_some(request)
    }

    /// A line that reads as the same result, without the client, the query or the rest of the path.
    pub(crate) fn reduced(&self) -> String {
        format!("\"{} /{} HTTP/1.1\" {}", self.method, self.segments().nth(1).unwrap_or_default(), self.status)
    }

    fn segments(&self) -> impl Iterator<Item = &'a str> {
        self.path.split(['?', ';', '#']).next().unwrap_or_default().split('/')
    }

    fn quoted(line: &'a str) -> Option<Self> {
        let mut parts = line.split('"');
        let (before, mut words, after) = (parts.next()?, parts.next()?.split(' '), parts.next()?);
        let (method, path) = (words.next()?, words.next()?);
        words.next()?.strip_prefix("HTTP/")?;
        // HAProxy writes the status after its five timers.
        let after_timers = || before.split(' ').skip_while(|word| word.matches('/').count() != 4).nth(1);
        Some(Self { method, path, status: status(after.split_whitespace().next().or_else(after_timers)?)? })
    }

    fn in_fields(line: &'a str) -> Option<Self> {
        if !line.contains("tatus") && !line.contains("_code") {
            return None;
        }
        let status = STATUS_KEYS.iter().find_map(|key| status(field(line, key)?))?;
        let first = |keys: &[&str]| keys.iter().find_map(|key| field(line, key));
        Some(Self { path: first(&PATH_KEYS)?, method: first(&METHOD_KEYS).unwrap_or("-"), status })
    }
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
            (
                r#"10.0.0.7:574 [04/Mar/2026:09:10:00.101] web a/b 0/0/-1/-1/3 503 217 - - SC-- 1/1/0/0/3 0/0 "GET /cart HTTP/1.1""#,
                Body::Plain,
            ),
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
