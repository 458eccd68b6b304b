//! A request in the fields of JSON or logfmt, at any depth. Keys count by their endings, whatever their case and separators.

use crate::parse::log::access::{
    METHODS, Request, client, is_backend, method_named, millis, path_of, reports_call, status, upstream, words,
};
use crate::parse::log::shapes::json::Pairs;
use crate::parse::log::shapes::logfmt::Fields;

const MAX_DEPTH: u8 = 8;
const STATUS_KEYS: [&str; 3] = ["status", "statuscode", "responsecode"];
const PATH_KEYS: [&str; 6] = ["path", "uri", "url", "route", "target", "endpoint"];
const BACKEND_KEYS: [&str; 4] = ["upstreamname", "routername", "upstreamcluster", "backend"];
const CLIENT_KEYS: [&str; 7] = ["remoteaddr", "remoteaddress", "remoteip", "clientip", "clienthost", "client", "ip"];
const DURATION_WORDS: [&str; 6] = ["duration", "latency", "elapsed", "took", "requesttime", "responsetime"];

#[derive(Default)]
struct Found<'a> {
    request: Request<'a>,
    /// The current key, in lower case and without separators.
    key: String,
    message: &'a str,
    has_url: bool,
    /// A field `code`, which is a status only beside a method.
    code: Option<u16>,
}

fn fields_of(line: &str) -> Found<'_> {
    let mut found = Found::default();
    match line.find("{\"").and_then(|at| line.get(at..)) {
        Some(json) => found.read(line, &mut Pairs::new(json), 0),
        None => found.read(line, &mut Fields(line), 0),
    }
    found
}

/// Whether a line has a whole URL and a server error. It may be a request or a call, so it is not counted, but it is a failure.
pub(in crate::parse::log) fn has_failed_url(line: &str) -> bool {
    if !line.contains("://") || !line.contains("tatus") {
        return false;
    }
    let found = fields_of(line);
    found.has_url && found.request.status >= 500
}

/// Whether a line has the status of a gRPC call, and that is not OK. Servers log it at any level.
pub(in crate::parse::log) fn has_failed_call(line: &str) -> bool {
    let Some((_, rest)) = line.split_once("grpc.code").or_else(|| line.split_once("grpc_code")) else { return false };
    let code = rest.trim_start_matches(['"', ':', '=', ' ']);
    code.starts_with(|letter: char| letter.is_ascii_uppercase()) && !code.starts_with("OK")
}

pub(super) fn read(line: &str) -> Option<Request<'_>> {
    // A line without these has no fields.
    memchr::memchr2(b'=', b'{', line.as_bytes())?;
    let Found { mut request, message, has_url, code, .. } = fields_of(line);
    if request.status == 0 && !request.method.is_empty() {
        request.status = code.unwrap_or_default();
    }
    if request.status == 0 {
        let is_announced = !request.id.is_empty() && !request.method.is_empty() && !request.path.is_empty();
        return words::read(message).or(is_announced.then_some(request));
    }
    if request.path.is_empty() {
        found_in_text(if message.is_empty() { line } else { message }, &mut request);
    }
    let is_outgoing = request.client.is_empty() && (has_url || reports_call(message));
    let has_more = !request.method.is_empty() || !request.path.is_empty() || request.millis.is_some() || !request.bare_duration.is_empty();
    (has_more && !is_outgoing).then_some(request)
}

/// Takes `GET /cart` or `/cart get` from a text. In lower case, `get /cart` may be part of a sentence.
fn found_in_text<'a>(text: &'a str, request: &mut Request<'a>) {
    let mut words = text.split([' ', '"']).skip_while(|word| !METHODS.contains(word));
    if let Some((method, path)) = words.next().zip(words.next()).filter(|(_, path)| path.starts_with('/')) {
        (request.method, request.path) = (method, path);
        return;
    }
    let mut words = text.split([' ', '"']).skip_while(|word| !word.starts_with('/'));
    if let Some((path, method)) = words.next().zip(words.next().and_then(method_named)) {
        (request.method, request.path) = (method, path);
    }
}

impl<'a> Found<'a> {
    fn read(&mut self, line: &str, fields: &mut dyn Iterator<Item = (&'a str, &'a str)>, depth: u8) {
        for (key, value) in fields {
            self.key.clear();
            self.key.extend(key.chars().filter(char::is_ascii_alphabetic).map(|letter| letter.to_ascii_lowercase()));
            if !value.starts_with('{') {
                self.add(line, value.trim_end_matches(','));
            } else if depth < MAX_DEPTH && !self.key.ends_with("headers") && !matches!(&*self.key, "err" | "error" | "upstream") {
                self.read(line, &mut Pairs::new(value), depth + 1);
            }
        }
    }

    fn add(&mut self, line: &str, value: &'a str) {
        let (key, request) = (self.key.as_str(), &mut self.request);
        let is = |endings: &[&str]| endings.iter().any(|ending| key.ends_with(ending));
        match key {
            "msg" | "message" | "log" | "event" => self.message = value,
            "request" | "requestline" => found_in_text(value, request),
            "reqid" | "requestid" => request.id = value,
            "code" => self.code = status(value),
            _ if is(&BACKEND_KEYS) && is_backend(value) => request.backend = value,
            "upstream" | "upstreamaddr" | "upstreamhost" | "serviceaddr" => request.upstream = upstream(value).unwrap_or_default(),
            _ if key.starts_with("upstream") || key.starts_with("origin") && !is(&PATH_KEYS) => {}
            _ if is(&STATUS_KEYS) && request.status == 0 => request.status = value.split(' ').next().and_then(status).unwrap_or_default(),
            _ if is(&["method"])
                && let Some(method) = method_named(value) =>
            {
                request.method = method;
            }
            // In lower case, it is a verb of the Kubernetes API in an audit log.
            _ if is(&["verb"]) && METHODS.contains(&value) => request.method = value,
            _ if is(&PATH_KEYS) && request.path.is_empty() && (value.starts_with('/') || value.contains("://")) => {
                (request.path, self.has_url) = (path_of(value).unwrap_or("/"), !value.starts_with('/'));
            }
            _ if is(&CLIENT_KEYS) && request.client.is_empty() => request.client = client(value).unwrap_or_default(),
            _ if request.millis.is_none()
                && let Some((_, unit)) = DURATION_WORDS.iter().find(|word| key.contains(**word)).and_then(|word| key.split_once(word)) =>
            {
                request.millis = millis(value, if unit.is_empty() { usual_unit(line, key) } else { unit });
                request.bare_duration = if request.millis.is_none() && millis(value, "ns").is_some() { value } else { "" };
            }
            _ => {}
        }
    }
}

/// Servers use the same key for different units, and a wrong guess would make a quick route look slow.
fn usual_unit(line: &str, key: &str) -> &'static str {
    match key {
        "requesttime" => "s",
        _ if line.contains("\"responseTime\"") || line.contains("\"response_flags\"") => "ms",
        _ if line.contains("\"http.log.access") => "s",
        _ if line.contains("\"DownstreamStatus\"") => "ns",
        _ => "",
    }
}
