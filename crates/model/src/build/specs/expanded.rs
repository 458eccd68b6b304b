//! Resolves references such as `$(DB_NAME)` in variables and arguments. Source: kubernetes.io, "Define Dependent Environment Variables".
//!
//! It runs before masking, which would hide the values that are referred to.

use std::collections::BTreeMap;

use porthole_redact as redact;

use crate::spec::{Content, Node, Spec};
use crate::variables::expand;

/// The variables and arguments that have a reference, each masked after it was resolved. A variable is under its name.
pub(super) fn variables(spec: &Spec) -> Vec<Node> {
    let mut resolved = Vec::new();
    for container in spec.containers() {
        let variables = container.select("env.*");
        let mut arguments = container.select("command|args.*");
        arguments.retain(|argument| argument.text().is_some_and(|text| text.contains("$(")));
        if arguments.is_empty() && !variables.iter().any(|variable| variable.text_at("value").is_some_and(|value| value.contains("$("))) {
            continue;
        }
        let mut earlier: BTreeMap<&str, String> = BTreeMap::new();
        for variable in variables {
            let Some(name) = variable.text_at("name").filter(|name| !redact::is_secret_variable(name)) else { continue };
            let is_namespace = variable.text_at("valueFrom.fieldRef.fieldPath") == Some("metadata.namespace");
            let written = if is_namespace { spec.namespace() } else { variable.text_at("value") };
            let Some(value) = written.and_then(|text| expand(text, &|name| earlier.get(name).map(String::as_str))) else { continue };
            if let Some(field) = variable.get("value").filter(|_| written != Some(&value)) {
                let masked = redact::value(&format!("env.{name}"), &value).into_owned();
                resolved.push(Node::new(name, field.span, Content::Text(masked)));
            }
            earlier.insert(name, value);
        }
        for argument in arguments {
            let written = argument.text().unwrap_or_default();
            if let Some(value) = expand(written, &|name| earlier.get(name).map(String::as_str)).filter(|value| value != written) {
                resolved.push(Node::new("", argument.span, Content::Text(redact::value("args", &value).into_owned())));
            }
        }
    }
    resolved
}
