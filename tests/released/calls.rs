//! The terminal program as scripts call it: commands, options, exit codes, and the fields of its JSON with their types.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::io::Write;
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use super::{compare, kept};

/// A call, and what it answered. `LINK` stands for the first link that the release made.
fn answer(case: &Value, link: &str) -> Value {
    let words = case["case"].as_str().expect("a call").split(' ').map(|it| if it == "LINK" { link } else { it });
    let mut command = Command::new(env!("CARGO_BIN_EXE_porthole"));
    for name in ["LC_ALL", "LC_MESSAGES", "LANG"] {
        command.env_remove(name);
    }
    let mut child =
        command.args(words).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the program starts");
    // A program that does not read its input may have ended.
    let _ = child.stdin.take().expect("a pipe").write_all(case["stdin"].as_str().unwrap_or_default().as_bytes());
    let output = child.wait_with_output().expect("the program ends");
    let mut fields = BTreeMap::new();
    if let Ok(report @ Value::Object(_)) = serde_json::from_slice(&output.stdout) {
        assert_ne!(report["result"]["isError"], true, "an MCP tool refuses {}", case["stdin"]);
        note(&report, "", &mut fields);
    }
    json!({ "exit": output.status.code(), "prints": !output.stdout.is_empty(), "fields": fields })
}

/// Notes the type of each field by its path. Where a path is a list's entry, `null` gives way to what another entry has.
fn note(value: &Value, path: &str, fields: &mut BTreeMap<String, &'static str>) {
    let kind = match value {
        Value::Null => "null",
        Value::Bool(_) => "boolean",
        Value::Number(_) => "number",
        Value::String(_) => "string",
        Value::Array(_) => "list",
        Value::Object(_) => "object",
    };
    let known = fields.entry(path.to_owned()).or_insert(kind);
    if *known == "null" {
        *known = kind;
    }
    match value {
        // Their keys are kinds and states of this cluster.
        Value::Object(_) if path.ends_with(".objects") || path.ends_with(".by_status") => {}
        Value::Object(members) => members.iter().for_each(|(name, it)| note(it, &format!("{path}.{name}"), fields)),
        Value::Array(entries) => entries.iter().for_each(|it| note(it, &format!("{path}[]"), fields)),
        _ => {}
    }
}

#[test]
fn every_call_of_the_terminal_program_is_answered_as_before() {
    for file in kept("calls.json") {
        let shared: Value = serde_json::from_slice(&std::fs::read(file.with_file_name("shared.json")).expect("links")).expect("JSON");
        let link = shared[0]["link"].as_str().expect("a link").to_owned();
        // A corrected result can leave a list empty. An earlier call then shows the type of its items.
        let earlier = RefCell::new(json!({}));
        compare(
            &file,
            |case| answer(case, &link),
            |before, now| {
                let same = ["exit", "prints"].into_iter().filter(|it| before[it] != now[it]);
                let mut gone: Vec<String> = same.map(|it| format!("{it} {}, was {}", now[it], before[it])).collect();
                for (path, kind) in before["fields"].as_object().expect("fields") {
                    let is_empty_list =
                        now["fields"][path].is_null() && path.strip_suffix("[]").is_some_and(|list| now["fields"][list] == "list");
                    let mut earlier = earlier.borrow_mut();
                    if !is_empty_list {
                        earlier[path] = now["fields"][path].clone();
                    }
                    let is = &earlier[path];
                    if is.is_null() || is != kind && is != "null" && kind != "null" {
                        gone.push(format!("the field {path} is {is}, was {kind}"));
                    }
                }
                gone
            },
        );
    }
}
