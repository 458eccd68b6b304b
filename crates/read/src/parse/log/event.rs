//! Events that controllers also write to their logs. Source: client-go, `tools/record/event.go`.
//!
//! ```text
//! I0906 09:12:11.000001 1 event.go:282] Event(v1.ObjectReference{Kind:"Pod", Namespace:"shop", Name:"web-1", …}): type: 'Warning' reason: 'Failed' …
//! I0906 09:12:11.000001 1 event.go:307] "Event occurred" object="shop/web-1" kind="Pod" apiVersion="v1" type="Warning" reason="Failed" message="…"
//! ```

use crate::parse::log::line::{Body, Line};
use crate::parse::log::said::unescape;
use crate::parse::log::shapes::json::Pairs;
use crate::parse::log::shapes::klog;
use crate::parse::log::shapes::logfmt::Fields;

/// Where klog puts the source file: after level, date, time and a seven-character thread id.
const CALLER: usize = 30;

/// A Warning event in a log.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Logged<'a> {
    pub reason: &'a str,
    /// Its message, after the object it is about: `Pod/shop/web-1 …`.
    pub message: String,
}

/// The Warning event on a line, if there is one.
pub(crate) fn warning<'a>(line: &Line<'a>) -> Option<Logged<'a>> {
    if line.body == Body::Json {
        return of_runtime(line.rest);
    }
    if line.body != Body::Klog || !line.rest.get(CALLER..)?.starts_with("event.go:") {
        return None;
    }
    let (_, body) = klog::split_klog(line.rest)?;
    if let Some(fields) = body.strip_prefix("\"Event occurred\" ") {
        let field = |name| value(Fields(fields), name);
        field("type").filter(|it| *it == "Warning")?;
        let mut message = format!("{}/{} ", field("kind")?, field("object")?);
        unescape(field("message").or(field("note"))?, &mut message);
        return Some(Logged { reason: field("reason")?, message });
    }
    let (object, rest) = body.strip_prefix("Event(v1.ObjectReference{")?.split_once("}): type: 'Warning' reason: '")?;
    let part = |name: &str| object.split(", ").find_map(|it| it.strip_prefix(name)?.strip_prefix(":\"")?.strip_suffix('"'));
    let (reason, body) = rest.split_once("' ")?;
    let namespace = part("Namespace").filter(|it| !it.is_empty()).map_or(String::new(), |it| format!("{it}/"));
    Some(Logged { reason, message: format!("{}/{namespace}{} {body}", part("Kind")?, part("Name")?) })
}

/// An event in a controller-runtime log: `{"logger":"…events","msg":"Warning","object":{"kind":"Pod", …},"reason":"…","message":"…"}`.
/// Later releases have the type in a field of its own and the message in `msg`.
fn of_runtime(text: &str) -> Option<Logged<'_>> {
    if !text.contains("\"object\":{") {
        return None;
    }
    let field = |name| value(Pairs::new(text), name);
    let object = field("object").filter(|it| it.starts_with('{'))?;
    if field("type").or_else(|| field("msg"))? != "Warning" {
        return None;
    }
    let part = |name| value(Pairs::new(object), name);
    let namespace = part("namespace").map_or(String::new(), |it| format!("{it}/"));
    let mut message = format!("{}/{namespace}{} ", part("kind")?, part("name")?);
    unescape(field("message").or_else(|| field("msg"))?, &mut message);
    Some(Logged { reason: field("reason")?, message })
}

/// The value of a field.
fn value<'a>(mut fields: impl Iterator<Item = (&'a str, &'a str)>, name: &str) -> Option<&'a str> {
    fields.find(|(key, _)| *key == name).map(|(_, value)| value)
}

#[cfg(test)]
mod tests {
    use super::warning;
    use crate::parse::log::shapes::line;

    #[test]
    fn warnings_of_controller_runtime() {
        let body = r#""object":{"kind":"Pod","namespace":"shop","name":"web-1"},"reason":"Failed""#;
        for (text, event) in [
            (format!(r#"{{"level":"debug","ts":1.5,"msg":"Warning",{body},"message":"it's gone"}}"#), true),
            (format!(r#"{{"level":"debug","ts":1.5,"msg":"it's gone","type":"Warning",{body}}}"#), true),
            (format!(r#"{{"level":"debug","ts":1.5,"msg":"made","type":"Normal",{body}}}"#), false),
        ] {
            let found = line(&text).and_then(|it| warning(&it)).map(|it| it.message);
            assert_eq!(found.as_deref(), event.then_some("Pod/shop/web-1 it's gone"), "{text}");
        }
    }

    #[test]
    fn warnings_of_either_form() {
        let head = "I0906 09:12:11.000001       1 event.go:307] ";
        for (body, event) in [
            (
                r#"Event(v1.ObjectReference{Kind:"Pod", Namespace:"shop", Name:"web-1", UID:"a", FieldPath:""}): type: 'Warning' reason: 'Failed' it's gone"#,
                Some(("Failed", "Pod/shop/web-1 it's gone")),
            ),
            (
                r#""Event occurred" object="shop/web-1" fieldPath="" kind="Pod" apiVersion="v1" type="Warning" reason="Failed" message="no \"a\"""#,
                Some(("Failed", r#"Pod/shop/web-1 no "a""#)),
            ),
            (r#""Event occurred" object="shop/web-1" kind="Pod" apiVersion="v1" type="Normal" reason="Created" message="made""#, None),
            ("Started", None),
        ] {
            let text = [head, body].concat();
            let found = line(&text).and_then(|it| warning(&it)).map(|it| (it.reason.to_owned(), it.message));
            assert_eq!(found, event.map(|(reason, message)| (reason.to_owned(), message.to_owned())), "{body}");
        }
    }
}
