//! The message and time of a log line. For structured logs, message and error are joined.

use porthole_base::time::Stamp;

use crate::parse::log::clock::TIMES;
use crate::parse::log::clock::stamp;
use crate::parse::log::line::{Body, Line};
use crate::parse::log::shapes::json::Pairs;
use crate::parse::log::shapes::klog;
use crate::parse::log::shapes::logfmt::Fields;
use crate::parse::record::Level;

/// Keys that hold the kind of the object that a controller works on.
const KIND_KEYS: [&str; 4] = ["controllerKind", "reconciler kind", "resource_kind", "kind"];
/// Source: kubernetes/kubernetes, `pkg/controller`.
const CONTROLLER_FILES: [(&str, &str); 3] =
    [("daemon_controller.go", "DaemonSet"), ("replica_set.go", "ReplicaSet"), ("stateful_set.go", "StatefulSet")];
/// Longer messages are cut, because they may contain a whole object.
const MAX_MESSAGE_LEN: usize = 1_000;

/// The message of a line. `buffer` holds it if it had to be assembled.
pub fn message_of_line<'a>(line: &Line<'a>, buffer: &'a mut String) -> &'a str {
    buffer.clear();
    let text = match line.body {
        Body::Plain => Some(line.rest),
        Body::Klog => Some(klog::split_klog(line.rest).map_or(line.rest, |(_, message)| message)),
        Body::Json => join_fields(line.rest, &mut Pairs::new(line.rest), buffer),
        Body::Logfmt => join_fields(line.rest, &mut Fields(line.rest), buffer),
    };
    if let Some(object) =
        (line.level >= Level::Warning).then_some(line.rest).and_then(|text| object_in_fields(text).or_else(|| synced_object(text)))
    {
        buffer.push_str(text.unwrap_or_default());
        buffer.insert_str(0, &object);
    }
    truncate(if buffer.is_empty() { text.unwrap_or(line.rest) } else { buffer.as_str() }.trim())
}

/// The object that the fields of a controller's line name, as a prefix for its message: `[Backup shop/nightly] `.
/// Source: kubernetes-sigs/controller-runtime, `pkg/builder/controller.go`.
fn object_in_fields(text: &str) -> Option<String> {
    let namespace = field(text, "namespace")?;
    let kind = KIND_KEYS.iter().find_map(|key| field(text, key)).filter(|it| it.starts_with(|c: char| c.is_ascii_uppercase()))?;
    Some(format!("[{kind} {namespace}/{}] ", field(text, "name")?))
}

/// The same for the controllers of kube-controller-manager, whose errors begin with `namespace/name`, and show the kind by their file.
fn synced_object(text: &str) -> Option<String> {
    let (caller, message) = klog::split_klog(text)?;
    let (file, _) = caller.split_once(':')?;
    let (_, kind) = CONTROLLER_FILES.iter().find(|(own, _)| *own == file)?;
    let (before, _) = message.split_once(" failed").or_else(|| message.split_once(", requeuing"))?;
    let path = before.rsplit([' ', '"', '\\']).find(|word| !word.is_empty()).filter(|word| word.contains('/'))?;
    Some(format!("[{kind} {path}] "))
}

/// The last value of a key in JSON, logfmt or klog, if it is one word.
fn field<'a>(text: &'a str, key: &str) -> Option<&'a str> {
    text.rmatch_indices(key).find_map(|(at, _)| {
        let (before, after) = (text.get(..at)?, text.get(at + key.len()..)?);
        let value = match before.chars().next_back()? {
            '"' => after.strip_prefix("\":").or_else(|| after.strip_prefix("\"="))?.trim_start().strip_prefix('"')?,
            ' ' | '\t' => after.strip_prefix('=')?.trim_start_matches('"'),
            _ => return None,
        };
        value
            .split(['"', ' '])
            .next()
            .filter(|it| !it.is_empty() && it.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-.".contains(&byte)))
    })
}

/// The time of a line: the one in front, else one in a field.
pub fn time_of_line(line: &Line<'_>) -> Option<Stamp> {
    let is_time = |(key, _): &(&str, &str)| TIMES.contains(key);
    let own = || match line.body {
        Body::Plain | Body::Klog => None,
        Body::Json => Pairs::new(line.rest).find(is_time),
        Body::Logfmt => Fields(line.rest).find(is_time),
    };
    stamp(line.time, line.after_time).or_else(|| stamp(own()?.1, ""))
}

/// Writes message and error from the fields of a line, including nested ones, to the buffer. Returns the whole line if there is neither.
fn join_fields<'a>(line: &'a str, fields: &mut dyn Iterator<Item = (&'a str, &'a str)>, buffer: &mut String) -> Option<&'a str> {
    let mut parts = Parts::default();
    parts.read(fields, 0);
    if !parts.message.is_empty() {
        unescape(parts.message, buffer);
    }
    for part in [parts.error, parts.why].into_iter().filter(|it| !it.is_empty()) {
        buffer.push_str(if buffer.is_empty() { "" } else { ": " });
        unescape(part, buffer);
    }
    buffer.is_empty().then_some(line)
}

/// The relevant fields of a line.
#[derive(Default)]
struct Parts<'a> {
    message: &'a str,
    error: &'a str,
    why: &'a str,
}

impl<'a> Parts<'a> {
    /// `MongoDB` puts the error below `attr`; `CloudNativePG` puts what `PostgreSQL` says below `record`.
    fn read(&mut self, fields: &mut dyn Iterator<Item = (&'a str, &'a str)>, depth: u8) {
        for (key, value) in fields {
            match key {
                // An object since `MongoDB` 6.0.
                "msg" | "message" if value.starts_with('{') && depth < 3 => self.read(&mut Pairs::new(value), depth + 1),
                "msg" | "message" | "log" | "event" | "response_code_details"
                    if self.message.is_empty() || depth > 0 && self.error.is_empty() =>
                {
                    *(if self.message.is_empty() { &mut self.message } else { &mut self.error }) = value;
                }
                "error" | "err" | "exception" | "errmsg" | "reason" | "cause" | "grpc.error" | "signal"
                    if self.error.is_empty() && !value.starts_with('{') =>
                {
                    self.error = value;
                }
                // Some loggers put what failed in one field and why in another.
                "error" | "err" if self.why.is_empty() && !value.starts_with('{') && value != self.error => self.why = value,
                "attr" | "record" | "error" | "err" | "exception" | "fields" if value.starts_with('{') && depth < 2 => {
                    self.read(&mut Pairs::new(value), depth + 1);
                }
                _ => {}
            }
        }
    }
}

/// Appends a quoted string of JSON or Go, unescaped.
pub(crate) fn unescape(text: &str, out: &mut String) {
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('\\') {
        out.push_str(before);
        let mut chars = after.chars();
        match chars.next() {
            Some('n' | 't' | 'r') => out.push(' '),
            Some(kind @ ('u' | 'x')) => {
                let end = if kind == 'u' { 5 } else { 3 };
                if let Some(c) = after.get(1..end).and_then(|code| char::from_u32(u32::from_str_radix(code, 16).ok()?)) {
                    out.push(c);
                    chars = after.get(end..).unwrap_or_default().chars();
                } else {
                    out.extend(['\\', kind]);
                }
            }
            Some(c) => out.push(c),
            None => {}
        }
        rest = chars.as_str();
    }
    out.push_str(rest);
}

/// The beginning of a message that is too long to keep.
pub fn truncate(text: &str) -> &str {
    if text.len() <= MAX_MESSAGE_LEN {
        return text;
    }
    let end = (0..=MAX_MESSAGE_LEN).rev().find(|at| text.is_char_boundary(*at)).unwrap_or(0);
    text.get(..end).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse::log::shapes::line;

    #[test]
    fn messages_lose_their_prefixes() {
        for (text, message) in [
            (r#"E1123 20:54:37.003297   10174 server.go:351] "leaderelection lost""#, r#""leaderelection lost""#),
            (
                r#"{"level":"fatal","ts":"2026-11-23T20:02:44.9Z","msg":"failed to save","error":"write \"a\":\u0020full\n"}"#,
                "failed to save: write \"a\": full",
            ),
            (r#"time="2026-11-23T20:02:44Z" level=error msg="a \"b\"" err=refused"#, r#"a "b": refused"#),
            (r#"time="2026-11-23T20:02:44Z" level=error msg="a\x3ab" err=refused"#, "a:b: refused"),
            (
                r#"{"t":{"$date":"2026-11-23T20:02:44.9Z"},"s":"E","msg":"initAndListen, terminating","attr":{"error":"/data/db: denied"}}"#,
                "initAndListen, terminating: /data/db: denied",
            ),
            (r#"{"level":"info","ts":"2026-11-23T20:02:44.9Z","msg":"postgres","record":{"message":"disk full"}}"#, "postgres: disk full"),
            (r#"{"level":"warn","ts":"2026-11-23T20:02:44.9Z","event":"sessionDown","reason":"no route"}"#, "sessionDown: no route"),
            ("2026-11-23T20:11:02.123Z stderr F 2026/11/23 20:11:02 [error] 31#31: *1 connect() failed", "31#31: *1 connect() failed"),
            ("Oct 28 12:27:41 host kubelet[2923]: E1028 12:27:41.265038    2923 kubelet.go:2211] \"not ready\"", "\"not ready\""),
            ("2026-11-23 20:11:02.642 [INFO][9] startup/startup.go 390: Early log level", "[9] startup/startup.go 390: Early log level"),
            ("[FATAL] plugin/loop: Loop detected", "plugin/loop: Loop detected"),
            ("2019-11-23 20:11:02.642 W | etcdserver: apply took too long", "etcdserver: apply took too long"),
        ] {
            let mut buffer = String::new();
            assert_eq!(message_of_line(&line(text).unwrap(), &mut buffer), message, "{text}");
        }
    }

    #[test]
    fn long_messages_are_cut_between_characters() {
        let text = format!("panic: {}", "错".repeat(500));
        let mut buffer = String::new();
        let message = message_of_line(&line(&text).unwrap(), &mut buffer);
        assert!(message.len() <= MAX_MESSAGE_LEN && message.starts_with("panic: 错"));
    }
}
