//! Masks the secrets in a [`Spec`] by the same rules as in every other part of the model.

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::span::Span;
use porthole_redact as redact;
use porthole_redact::arguments::Arguments;

use crate::spec::{Content, Fingerprint, Node, Spec};

type Masked = Vec<(Span, Fingerprint)>;

pub(super) fn mask(spec: &mut Spec) {
    let is_secret = spec.id.kind == Kind::Secret;
    let mut masked = Masked::new();
    for field in spec.root.children_mut().iter_mut().chain(&mut spec.stored_template) {
        let mut path = field.key.clone();
        if is_secret && path == "data" {
            field.children_mut().iter_mut().for_each(secret_value);
        } else {
            below(field, &mut path, &mut masked);
        }
    }
    if spec.pod_spec().is_some() || spec.stored_template.is_some() {
        masked.order();
        spec.masked = masked;
    }
}

fn replace(text: &mut String, mask: String, span: Span, masked: &mut Masked) {
    masked.extend(Fingerprint::of(text).map(|fingerprint| (span, fingerprint)));
    *text = mask;
}

/// All that remains of a Secret's value is whether it is base64.
fn secret_value(node: &mut Node) {
    let mask = node.text().filter(|text| !crate::spec::is_placeholder(text) || redact::changed("data.key", text).is_some());
    if let Some(mask) = mask.map(redact::mask_of_secret_data) {
        node.content = Content::Text(mask.to_owned());
    }
}

/// `path` is that of the node, or the key by which its value is judged. It is extended for each child, and then restored.
fn below(node: &mut Node, path: &mut String, masked: &mut Masked) {
    let length = path.len();
    let mut name = node.get("name").and_then(Node::text).map(|name| redact::key_of_named_value(path, name));
    match &mut node.content {
        Content::Null => {}
        Content::Text(text) | Content::Plain(text) => {
            if let Some(mask) = redact::changed(path, text) {
                replace(text, mask, node.span, masked);
            }
        }
        Content::Map(entries) => {
            for entry in entries {
                if let Some(key) = name.as_mut().filter(|_| entry.key == "value") {
                    below(entry, key, masked);
                } else {
                    path.extend([".", &entry.key]);
                    below(entry, path, masked);
                    path.truncate(length);
                }
            }
        }
        Content::List(items) => {
            // In a list of arguments, a flag may precede its secret value.
            let mut arguments = Arguments::default();
            for (at, item) in items.iter_mut().enumerate() {
                let (Content::Text(text) | Content::Plain(text)) = &mut item.content else {
                    below(item, &mut format!("{path}.{at}"), masked);
                    continue;
                };
                if let Some(mask) = arguments.changed(path, text) {
                    replace(text, mask, item.span, masked);
                }
            }
        }
    }
}
