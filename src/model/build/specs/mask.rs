//! Masks the secrets in a [`Spec`] by the same rules as in every other part of the model.

use crate::base::kind::Kind;
use crate::model::spec::{Content, Node, Spec};
use crate::redact;
use crate::redact::arguments::Arguments;

pub(super) fn mask(spec: &mut Spec) {
    let is_secret = spec.id.kind == Kind::Secret;
    for field in children_mut(&mut spec.root) {
        let mut path = field.key.clone();
        if is_secret && path == "data" {
            children_mut(field).iter_mut().for_each(secret_value);
        } else {
            below(field, &mut path);
        }
    }
}

fn children_mut(node: &mut Node) -> &mut [Node] {
    match &mut node.content {
        Content::Map(children) | Content::List(children) => children,
        _ => &mut [],
    }
}

/// All that remains of a Secret's value is whether it is base64.
fn secret_value(node: &mut Node) {
    let mask = node.text().filter(|text| !crate::model::spec::is_placeholder(text) || redact::changed("data.key", text).is_some());
    if let Some(mask) = mask.map(redact::mask_of_secret_data) {
        node.content = Content::Text(mask.to_owned());
    }
}

/// `path` is that of the node, or the key by which its value is judged. It is extended for each child, and then restored.
fn below(node: &mut Node, path: &mut String) {
    let length = path.len();
    let mut name = node.get("name").and_then(Node::text).map(|name| redact::key_of_named_value(path, name));
    match &mut node.content {
        Content::Null => {}
        Content::Text(text) | Content::Plain(text) => {
            if let Some(masked) = redact::changed(path, text) {
                *text = masked;
            }
        }
        Content::Map(entries) => {
            for entry in entries {
                if let Some(key) = name.as_mut().filter(|_| entry.key == "value") {
                    below(entry, key);
                } else {
                    path.extend([".", &entry.key]);
                    below(entry, path);
                    path.truncate(length);
                }
            }
        }
        Content::List(items) => {
            // In a list of arguments, a flag may precede its secret value.
            let mut arguments = Arguments::default();
            for (at, item) in items.iter_mut().enumerate() {
                match item.text().map(|text| arguments.changed(path, text)) {
                    Some(Some(masked)) => item.content = Content::Text(masked),
                    Some(None) => {}
                    None => below(item, &mut format!("{path}.{at}")),
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::session::Session;

    #[test]
    fn every_value_of_a_named_entry_is_judged_by_the_name() {
        for values in [r#""value": "orchard""#, r#""value": null, "value": "orchard""#] {
            let spec = format!(r#"{{"containers": [{{"name": "app", "env": [{{"name": "DB_PASSWORD", {values}}}]}}]}}"#);
            let mut session = Session::default();
            session.add("pod", format!(r#"{{"apiVersion": "v1", "kind": "Pod", "metadata": {{"name": "till"}}, "spec": {spec}}}"#).into());
            let specs = format!("{:?}", session.analyze().cluster.graph.specs());
            assert!(specs.contains("DB_PASSWORD") && !specs.contains("orchard"), "{specs}");
        }
    }
}
