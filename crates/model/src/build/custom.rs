//! Descriptions of custom resources, in which kubectl prints field names as words → fields by their API path.
//!
//! `Last Transition Time` is `lastTransitionTime`. Items of a list follow each other without a separator, each with its fields in
//! alphabetical order: a name that breaks this order starts the next item. Source: kubectl's describe.go, `printUnstructuredContent`.

use porthole_base::order::Map;
use porthole_base::span::Seen;
use porthole_read::parse::outline::{Field, find};

/// Adds the fields of such a description under their API paths.
pub(super) fn read(described: &[Field], fields: &mut Map<String, Seen<String>>) {
    // The beginning may not have been copied.
    if find(described, "API Version").is_none() && find(described, "Status").is_none_or(|it| it.children.is_empty()) {
        return;
    }
    for part in ["Metadata", "Spec", "Status"] {
        for top in described.iter().filter(|it| it.key == part) {
            walk(&top.children, &part.to_ascii_lowercase(), fields);
        }
    }
}

fn walk(children: &[Field], path: &str, fields: &mut Map<String, Seen<String>>) {
    let names: Vec<String> = children.iter().map(|it| name(&it.key)).collect();
    // A list with one item looks like a map. These fields are known to be lists.
    let list = path.ends_with("onditions") || path.ends_with(".parents") || names.windows(2).any(|pair| pair.last() <= pair.first());
    let (mut item, mut before) = (0, None);
    for (child, name) in children.iter().zip(&names) {
        item += usize::from(before.is_some_and(|before| name <= before));
        before = Some(name);
        let mut path = if list { format!("{path}.{item}") } else { path.to_owned() };
        if !name.is_empty() {
            path = [path.as_str(), ".", name].concat();
        }
        if !child.value.is_empty() {
            fields.insert(path.clone(), Seen::new(child.value.clone(), child.span));
        }
        walk(&child.children, &path, fields);
    }
}

/// `Dns Name` → `dnsName`, `URL` → `url`.
fn name(label: &str) -> String {
    let mut words = label.split(' ');
    let first = words.next().unwrap_or_default();
    let acronym = first.chars().all(|c| c.is_ascii_uppercase());
    let mut name = if acronym {
        first.to_ascii_lowercase()
    } else {
        first.chars().take(1).flat_map(char::to_lowercase).chain(first.chars().skip(1)).collect()
    };
    name.extend(words);
    name
}

#[cfg(test)]
mod tests {
    use porthole_base::span::Span;
    use porthole_read::parse::outline::outline;

    use super::*;

    #[test]
    fn fields_get_their_paths_back() {
        let text = [
            "API Version:  gateway.networking.k8s.io/v1",
            "Kind:         HTTPRoute",
            "Spec:",
            "  Dns Name:  tea.example.com",
            "  Hostnames:",
            "    tea.example.com",
            "Status:",
            "  Parents:",
            "    Conditions:",
            "      Last Transition Time:  2026-11-21T21:44:17Z",
            "      Status:                True",
            "      Type:                  Accepted",
            "      Last Transition Time:  2026-11-21T21:44:17Z",
            "      Status:                False",
            "      Type:                  ResolvedRefs",
            "    Controller Name:         example.com/gateway",
        ];
        let described = outline(text.into_iter().map(|line| (line, Span::default())));
        let mut fields = Map::default();
        read(&described, &mut fields);
        let all: Vec<String> = fields.iter().map(|(path, seen)| format!("{path}={}", seen.value)).collect();
        assert_eq!(
            all,
            [
                "spec.dnsName=tea.example.com",
                "spec.hostnames=tea.example.com",
                "status.parents.0.conditions.0.lastTransitionTime=2026-11-21T21:44:17Z",
                "status.parents.0.conditions.0.status=True",
                "status.parents.0.conditions.0.type=Accepted",
                "status.parents.0.conditions.1.lastTransitionTime=2026-11-21T21:44:17Z",
                "status.parents.0.conditions.1.status=False",
                "status.parents.0.conditions.1.type=ResolvedRefs",
                "status.parents.0.controllerName=example.com/gateway",
            ]
        );
    }
}
