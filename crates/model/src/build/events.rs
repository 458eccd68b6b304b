//! Events, from lists, descriptions and objects.

use porthole_base::kind::Kind;
use porthole_base::time::{Stamp, parse_age, parse_ago};
use porthole_base::tree::Value;
use porthole_read::parse::format::Context;
use porthole_read::parse::inner_table::InnerRow;
use porthole_read::parse::outline::find;
use porthole_read::parse::record::{Described, EventLine, Object, Row};

use crate::build::observed::{Observation, Observed};
use crate::build::part::Part;
use crate::event::Event;
use crate::object_ref::ObjectRef;

/// A row of `kubectl get events`, of any release.
pub(super) fn event_row(row: Row<'_>, part: &mut Part) -> Event {
    let own = |column: &str| row.cell(column).map(str::to_owned);
    let age = |columns: [&str; 2]| columns.iter().find_map(|column| row.cell(column));
    // OBJECT is `pod/web-1`. Old releases print KIND and NAME; from 1.8 on, NAME is the event's own: `web-1.157be1efb7ad1a77`.
    let (kind, name) = match row.cell("OBJECT") {
        Some(object) => object.split_once('/').map_or((None, object), |(kind, name)| (Some(kind), name)),
        None => (row.cell("KIND"), without_stamp(row.name)),
    };
    let name = if name.is_empty() { row.cell("MESSAGE").and_then(failed_creator).unwrap_or_default() } else { name };
    let object = kind.filter(|_| !name.is_empty()).map(|kind| object(kind, row.namespace, name));
    let (last, count) = repeated(age(["LAST SEEN", "LASTSEEN"]).unwrap_or_default());
    let last_stamp = Stamp::parse(last);
    part.observed(last_stamp, row.span);
    Event {
        object,
        kind: own("TYPE").unwrap_or_default(),
        reason: own("REASON").unwrap_or_default(),
        message: own("MESSAGE").map_or_default(without_container),
        last: last_stamp,
        age_secs: parse_age(last),
        first_age_secs: age(["FIRST SEEN", "FIRSTSEEN"]).and_then(parse_age),
        count: row.cell("COUNT").and_then(|it| it.parse().ok()).or(count),
        source: own("SOURCE"),
        span: row.span,
    }
}

/// Since release 1.35, `describe` puts the container before the message: `spec.containers{web}: Readiness probe failed: …`. Repeated
/// similar events begin with `(combined from similar events): `. Source: client-go, `events_cache.go`.
fn without_container(message: String) -> String {
    const COMBINED: &str = "(combined from similar events): ";
    let text = message.trim_start_matches(COMBINED);
    let named = text.strip_prefix("spec.").and_then(|it| it.split_once("}: ")).filter(|(path, _)| path.contains("ontainers{"));
    let text = named.map_or(text, |(_, rest)| rest).trim_start_matches(COMBINED);
    if text.len() == message.len() { message } else { text.to_owned() }
}

/// The object's name from the event's name, which ends in a timestamp of 16 hexadecimal digits.
fn without_stamp(name: &str) -> &str {
    let stamp = |it: &str| it.len() == 16 && it.bytes().all(|byte| byte.is_ascii_hexdigit());
    name.rsplit_once('.').filter(|(_, end)| stamp(end)).map_or(name, |(object, _)| object)
}

/// A row of the table under `Events:`.
pub(super) fn described_event(row: &InnerRow<'_>, object: Option<&ObjectRef>) -> Event {
    let cell = |header: &str| row.cell(header).unwrap_or_default();
    let age = if cell("Age").is_empty() { cell("LastSeen") } else { cell("Age") };
    let line = EventLine { kind: cell("Type"), reason: cell("Reason"), age, from: cell("From"), message: cell("Message"), span: row.span };
    let count = row.cell("Count").and_then(|it| it.parse().ok());
    let event = line_event(line, object.cloned());
    Event {
        count: event.count.or(count),
        first_age_secs: event.first_age_secs.or_else(|| row.cell("FirstSeen").and_then(parse_age)),
        ..event
    }
}

/// Repairs a truncated last event: if an earlier event's message begins with the same words, the two are merged.
pub(super) fn whole(mut events: Vec<Event>) -> Vec<Event> {
    if let Some((last, before)) = events.split_last_mut()
        && let Some(same) = before.iter_mut().rev().find(|it| it.reason == last.reason && begins(&it.message, &last.message))
    {
        (same.age_secs, same.count) = (last.age_secs, last.count);
        events.pop();
    }
    events
}

/// Whether `cut` is a proper prefix of the message, and long enough to identify it.
fn begins(message: &str, cut: &str) -> bool {
    cut.len() > 8 && message.len() > cut.len() && message.starts_with(cut)
}

/// The controller that failed to create a pod, from the pod's name. Source: `Error creating: pods "web-5d4f7c8b9-x2k4f" is forbidden`.
pub(super) fn failed_creator(message: &str) -> Option<&str> {
    Some(message.split_once("pods \"")?.1.split_once('"')?.0.rsplit_once('-')?.0)
}

/// The pod named in an event of the scheduler.
/// Source: kube-scheduler, `Successfully assigned NAMESPACE/NAME to NODE`; before 1.13 without the namespace.
pub(super) fn scheduled_pod(message: &str) -> Option<ObjectRef> {
    let named = message.strip_prefix("Successfully assigned ")?.split_once(" to ")?.0;
    let (namespace, name) = named.split_once('/').map_or((None, named), |(namespace, name)| (Some(namespace), name));
    Some(ObjectRef::pod(namespace, name))
}

/// Gives the pod that the scheduler has placed to the older refusals directly above that event, in the part with this index.
pub(super) fn name_earlier_refusals(seen: &mut [Observed], part: usize, scheduled: &Event) {
    if scheduled.reason != "Scheduled" {
        return;
    }
    for earlier in seen.iter_mut().rev().take_while(|earlier| earlier.part as usize == part) {
        let Observation::Event(event) = &mut earlier.what else { return };
        if event.object.is_some() || event.age_secs < scheduled.age_secs {
            return;
        }
        if event.reason == "FailedScheduling" {
            event.object.clone_from(&scheduled.object);
        } else if event.source.as_deref().is_some_and(|source| source.starts_with("kubelet")) {
            return;
        }
    }
}

/// The object in front of the message, for list rows copied without their first column: `pod/web-1  Back-off …`.
pub(super) fn split_leading_object<'a>(line: EventLine<'a>, context: &Context) -> Option<(EventLine<'a>, ObjectRef)> {
    let (first, message) = line.message.split_once(' ')?;
    let (kind, name) = first.split_once('/')?;
    // In logs it includes the namespace.
    let (namespace, name) = name.split_once('/').map_or((context.namespace(), name), |(namespace, name)| (Some(namespace), name));
    if kind.is_empty() || name.is_empty() || name.contains('/') {
        return None;
    }
    let object = object(kind, namespace, name);
    let known = !matches!(object.kind, Kind::Other(_));
    known.then(|| (EventLine { message: message.trim_start(), ..line }, object))
}

/// An event without its object.
pub(super) fn line_event(line: EventLine<'_>, object: Option<ObjectRef>) -> Event {
    let (last, count) = repeated(line.age);
    let over = line.age.split_once(" over ").map(|(_, rest)| rest.trim_end_matches(')'));
    Event {
        object,
        kind: line.kind.to_owned(),
        reason: line.reason.to_owned(),
        message: without_container(line.message.to_owned()),
        last: None,
        age_secs: parse_age(last).or_else(|| parse_ago(last)),
        first_age_secs: over.and_then(parse_age),
        count,
        source: Some(line.from.to_owned()).filter(|it| !it.is_empty()),
        span: line.span,
    }
}

/// An Event object of the core group or of events.k8s.io.
pub(super) fn api_event(it: Object<'_>, part: &mut Part) -> Event {
    let own = |paths: &[&str]| paths.iter().find_map(|path| it.value.at(path).and_then(Value::str)).map(str::to_owned);
    let stamp = |paths: &[&str]| paths.iter().find_map(|path| it.value.at(path).and_then(Value::str).and_then(Stamp::parse));
    let number =
        |paths: &[&str]| paths.iter().find_map(|path| it.value.at(path).and_then(Value::int)).and_then(|it| u64::try_from(it).ok());
    let about = it.value.get("involvedObject").or_else(|| it.value.get("regarding"));
    let text = |key: &str| about.and_then(|about| about.get(key)).and_then(Value::str);
    let object = text("kind").zip(text("name")).map(|(kind, name)| {
        let kind = Kind::from_api(kind, text("apiVersion"));
        object(kind.name(), text("namespace"), name)
    });
    let last = stamp(&["series.lastObservedTime", "lastTimestamp", "deprecatedLastTimestamp", "eventTime", "metadata.creationTimestamp"]);
    let first = stamp(&["firstTimestamp", "deprecatedFirstTimestamp", "eventTime"]);
    let span = it.span(it.value.get("message").or_else(|| it.value.get("note")).unwrap_or(it.value));
    part.observed(last, span);
    let event = Event {
        object,
        kind: own(&["type"]).unwrap_or_default(),
        reason: own(&["reason"]).unwrap_or_default(),
        message: own(&["message", "note"]).map_or_default(without_container),
        last,
        age_secs: None,
        first_age_secs: secs_before(first, last),
        count: number(&["series.count", "count", "deprecatedCount"]),
        source: own(&["source.component", "reportingComponent", "reportingController"]),
        span,
    };
    part.uids.add_event(&event, about);
    event
}

/// The output of `kubectl describe event`.
pub(super) fn described_alone(it: &Described, part: &mut Part) -> Event {
    let field = |keys: &[&str]| keys.iter().find_map(|key| find(&it.fields, key));
    let own = |keys: &[&str]| field(keys).map_or_default(|field| field.value.clone());
    let about = field(&["Involved Object", "Regarding"]);
    let text = |key: &str| about.and_then(|about| about.child(key)?.known());
    let last = Stamp::parse(&own(&["Last Timestamp", "Deprecated Last Timestamp", "Event Time"]));
    let first = Stamp::parse(&own(&["First Timestamp", "Deprecated First Timestamp", "Event Time"]));
    let message = field(&["Message", "Note"]);
    let span = message.or(it.fields.first()).map_or_default(|field| field.span);
    part.observed(last, span);
    Event {
        object: text("Kind").zip(text("Name")).map(|(kind, name)| object(kind, text("Namespace"), name)),
        kind: own(&["Type"]),
        reason: own(&["Reason"]),
        message: message.map_or_default(|field| field.values().map(|(line, _)| line).collect::<Vec<_>>().join(" ")),
        last,
        age_secs: None,
        first_age_secs: secs_before(first, last),
        count: own(&["Count", "Deprecated Count"]).parse().ok(),
        source: field(&["Source"]).and_then(|source| source.child("Component")?.known()).map(str::to_owned),
        span,
    }
}

/// The first age of a dated event counts from its last time, until the whole text has been read and shows what time it is.
fn secs_before(first: Option<Stamp>, last: Option<Stamp>) -> Option<i64> {
    Some((last?.0 - first?.0).max(0))
}

/// `42s (x5 over 50s)`: the age and the count.
fn repeated(age: &str) -> (&str, Option<u64>) {
    let Some((last, rest)) = age.split_once(" (x") else { return (age, None) };
    (last, rest.split([' ', ')']).next().and_then(|count| count.parse().ok()))
}

fn object(kind: &str, namespace: Option<&str>, name: &str) -> ObjectRef {
    let kind = Kind::parse(kind);
    let namespace = namespace.filter(|_| kind.namespaced() != Some(false)).map(str::to_owned);
    ObjectRef { kind, namespace, name: name.to_owned() }
}

/// The object named in a `describe` command, if it is only one.
pub(super) fn object_of_command(context: &Context) -> Option<ObjectRef> {
    match context.asked.names.as_slice() {
        [name] if context.asked.verb == "describe" => Some(object(context.resource()?, context.namespace(), name)),
        _ => None,
    }
}
