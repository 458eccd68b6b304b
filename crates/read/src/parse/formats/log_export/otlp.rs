//! A batch of log records in the JSON form of OTLP, which the OpenTelemetry Collector writes to a file.
//! Source: open-telemetry/opentelemetry-proto, `logs/v1/logs.proto`.

use crate::parse::formats::log_export::{Fields, container_of, plain};
use crate::parse::formats::tailed::prefix::Container;
use crate::parse::log::said::unescape;
use crate::parse::log::shapes::json::{Pairs, items};

/// The bodies of the records; `None` unless the object is a batch in which every resource is a pod.
pub(super) fn messages(object: &str) -> Option<Vec<(Container, String)>> {
    let mut messages = Vec::new();
    for logs in items(member(object, "resourceLogs")?) {
        let attributes: Fields = items(member(member(logs, "resource")?, "attributes")?).filter_map(attribute).collect();
        let container = container_of(&attributes)?;
        let records = items(member(logs, "scopeLogs")?).filter_map(|scope| member(scope, "logRecords")).flat_map(items);
        for body in records.filter_map(|record| string_value(member(record, "body")?)) {
            messages.push((container.clone(), body));
        }
    }
    Some(messages).filter(|messages| !messages.is_empty())
}

fn attribute(pair: &str) -> Option<(String, String)> {
    Some((plain(member(pair, "key")?), string_value(member(pair, "value")?)?))
}

fn member<'a>(object: &'a str, name: &str) -> Option<&'a str> {
    Pairs::new(object).find(|(key, _)| *key == name).map(|(_, value)| value)
}

fn string_value(value: &str) -> Option<String> {
    let mut text = String::new();
    unescape(member(value, "stringValue")?, &mut text);
    Some(text)
}
