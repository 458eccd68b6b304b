//! The answers of etcdctl with `-w json`: `endpoint status`, `endpoint health`, `member list` and `alarm list`.
//! Source: etcd-io/etcd `api/etcdserverpb/rpc.proto`. Fields with the value zero are left out.

use porthole_base::tree::{Sort, Value};
use porthole_catalogue::{Circumstances, look_up};

use crate::parse::format::Sink;
use crate::parse::formats::foreign::etcdctl::{Fault, NO_LEADER, unhealthy, unstarted};
use crate::parse::log::said::truncate;
use crate::parse::record::{Level, LogLine, LogOf, Places, Record};

/// Emits the faults in an answer, and returns whether the value is one.
pub(super) fn emit(value: Value<'_>, places: &dyn Places, sink: &mut dyn Sink) -> bool {
    let answers: Vec<Value<'_>> = if value.sort() == Sort::List { value.children().collect() } else { vec![value] };
    let Some(all) = answers.iter().map(|it| faults(*it)).collect::<Option<Vec<_>>>().filter(|it| !it.is_empty()) else { return false };
    let of = LogOf { program: Some("etcdctl"), ..LogOf::default() };
    for (fault, at) in all.into_iter().flatten() {
        let span = places.span(at.place());
        let message = match fault {
            Fault::Message(message) => message,
            Fault::Stated(stated) => {
                let values: Vec<&str> = stated.values.iter().map(|(_, value)| value.as_str()).collect();
                let text = values.join(" ");
                stated.emit(of, Level::Error, &text, span, sink);
                continue;
            }
        };
        let known = look_up(&message, Circumstances { program: of.program, level: Level::Error, ..Circumstances::default() });
        let signature = Some(known.signal).filter(|it| !it.is_empty()).or(known.meaning.map(|it| it.entry.id)).unwrap_or_default();
        sink.record(Record::Log(LogLine { of, signature, level: Level::Error, at: None, message: truncate(&message), span }));
    }
    true
}

/// The faults of one answer, each with its value; `None` if it is not an answer of etcdctl.
fn faults(value: Value<'_>) -> Option<Vec<(Fault, Value<'_>)>> {
    if let Some(status) = value.get("Endpoint").and(value.get("Status")).filter(|it| it.get("header").is_some()) {
        let errors = status.get("errors").into_iter().flat_map(Value::children);
        let mut found: Vec<_> = errors.filter_map(|it| Some((Fault::Message(it.str()?.to_owned()), it))).collect();
        if found.is_empty() && status.get("leader").is_none_or(|it| it.int() == Some(0)) {
            found.push((Fault::Message(NO_LEADER.to_owned()), status));
        }
        return Some(found);
    }
    if let (Some(endpoint), Some(health), Some(_)) = (value.get("endpoint").and_then(Value::str), value.get("health"), value.get("took")) {
        let error = value.get("error").and_then(Value::str).unwrap_or_default();
        return Some((!health.bool()?).then(|| (Fault::Message(unhealthy(endpoint, error)), health)).into_iter().collect());
    }
    value.at("header.cluster_id").filter(|_| value.get("kvs").is_none())?;
    let list = |key: &str| value.get(key).into_iter().flat_map(Value::children);
    let nameless = list("members").filter(|it| it.get("name").and_then(Value::str).is_none_or(str::is_empty));
    let members = nameless.filter_map(|it| Some((unstarted(it.get("peerURLs")?.children().next()?.str()?), it)));
    let alarms = list("alarms").filter_map(|it| match it.get("alarm")?.int()? {
        1 => Some((Fault::Message("alarm:NOSPACE".to_owned()), it)),
        2 => Some((Fault::Message("alarm:CORRUPT".to_owned()), it)),
        _ => None,
    });
    Some(members.chain(alarms).collect())
}
