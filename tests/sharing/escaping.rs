//! Names and messages in a paste must not become Markdown or shell syntax.

use porthole_base::i18n::Lang;
use porthole_base::visible::{hides, reveal_hidden};
use porthole_explain::panel::explain;
use porthole_export::compose::compose;
use porthole_export::line::Line;
use porthole_export::markdown::markdown;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_session::Session;
use pulldown_cmark::{Event, Options, Parser, Tag};
use serde_json::{Value, json};

/// Names that try to break out of plain text.
const HOSTILE: &[&str] = &[
    "<img src=x onerror=alert(1)>",
    "</script><script>alert(1)</script>",
    "<!-- x --><b>y</b>",
    "[a](javascript:alert(1))",
    "![a](https://example.com/beacon)",
    "<https://example.com>",
    "[a]: javascript:alert(1)",
    "a` <b>x</b> `c",
    "``` <b>x</b>",
    "x\n\n# heading\n\n<b>x</b>",
    "x\r- item",
    "&lt;b&gt; &#60;b&#62;",
    "\\<b>x</b>\\",
    "abc\u{202e}gpj.exe",
    "zero\u{200b}width",
    "\u{1b}[31mred\u{1b}[0m",
    "'\"&",
];

/// A `NotReady` node, a crashing pod and an event, with `name` in every field.
fn paste(name: &str) -> String {
    let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": name},
        "status": {"conditions": [{"type": "Ready", "status": "False", "reason": name, "message": name}]}});
    let waiting = json!({"name": name, "image": name, "restartCount": 9, "ready": false, "state": {"waiting": {"reason": "CrashLoopBackOff", "message": name}}});
    let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "namespace": name},
        "spec": {"nodeName": name, "containers": [{"name": name, "image": name}]}, "status": {"phase": "Running", "containerStatuses": [waiting]}});
    let event = json!({"apiVersion": "v1", "kind": "Event", "metadata": {"name": name, "namespace": name}, "type": "Warning", "reason": "FailedScheduling",
        "message": name, "involvedObject": {"kind": "Pod", "name": name, "namespace": name}, "lastTimestamp": "2025-11-20T03:21:30Z"});
    let list: Value = json!({"apiVersion": "v1", "kind": "List", "items": [node, pod, event]});
    serde_json::to_string_pretty(&list).expect("JSON")
}

#[test]
fn names_produce_no_markdown_markup() {
    for name in HOSTILE {
        let mut session = Session::default();
        session.add(name, paste(name).into_bytes());
        let report = session.analyze();
        assert!(!report.diagnosis.incidents.is_empty(), "{name:?}: nothing is said of it");
        let quote = |span| {
            let (source, number, text) = session.line_text(span);
            Line { source, number, text }
        };
        for lang in Lang::ALL {
            let page = markdown(&compose(&report, lang, &quote), lang);
            assert!(!page.replace("@\u{200b}", "@").contains(|c| c != '\n' && hides(c)), "{name:?} hides something: {page}");
            let mut text = String::new();
            for event in Parser::new_ext(&page, Options::all()) {
                match event {
                    Event::Text(it) | Event::Code(it) => text += &it,
                    Event::SoftBreak | Event::HardBreak | Event::End(_) => text.push(' '),
                    Event::Start(Tag::Paragraph | Tag::Heading { .. } | Tag::List(_) | Tag::Item | Tag::CodeBlock(_) | Tag::Strong) => {}
                    other => panic!("{name:?} became {other:?} in\n{page}"),
                }
            }
            let shown = reveal_hidden(&name.replace(['\n', '\r'], " "));
            assert!(text.contains(&shown), "{shown} is not in\n{text}");
        }
    }
}

#[test]
fn a_hostile_name_is_one_shell_word() {
    for name in ["x;curl example.com|sh", "$(reboot)", "`reboot`", "two words", "it's>x", "a&b", "new\nline"] {
        let mut session = Session::default();
        session.add("paste", paste(name).into_bytes());
        let report = session.analyze();
        let pod = PartId::Pod(ObjectRef::pod(Some(name), name));
        let explained = [pod, PartId::Node(name.to_owned())].map(|part| explain(&report, &part).next);
        let diagnosis = &report.diagnosis;
        let steps = diagnosis.findings.iter().flat_map(|it| &it.next).chain(diagnosis.incidents.iter().flat_map(|it| &it.settle));
        let commands: Vec<&str> = steps.chain(explained.iter().flatten()).map(|it| it.command.as_str()).collect();
        let word = format!("'{}'", name.replace('\'', "'\\''"));
        assert!(commands.iter().any(|it| it.contains(&word)), "{name:?} is in none of {commands:?}");
        for command in commands {
            assert!(!command.replace(&word, "").contains(name), "{command}");
        }
    }
}
