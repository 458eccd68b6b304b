//! Kinds without a describer of their own. kubectl prints their keys sorted and in title case, and does not mark the items of lists.
//! Source: kubectl, `printUnstructuredContent` and `smartLabelFor`.

use std::collections::BTreeSet;

use porthole_base::kind::Kind;
use porthole_read::parse::outline::{Field, find};

use crate::build::specs::described::nodes::{group, list, map, scalar, text};
use crate::spec::{Content, Node};

const MAX_DEPTH: usize = 16;

const ROUTE_LISTS: &[&str] = &["parentRefs", "rules", "backendRefs", "matches", "filters", "headers", "queryParams"];

/// The keys that hold lists of maps; `None` for a kind whose shape is unknown.
fn lists_of(kind: &str) -> Option<&'static [&'static str]> {
    Some(match kind {
        "HTTPRoute" | "GRPCRoute" | "TLSRoute" | "TCPRoute" | "UDPRoute" => ROUTE_LISTS,
        "Gateway" => &["listeners", "certificateRefs", "kinds", "addresses", "matchExpressions", "servers"],
        "ReferenceGrant" => &["from", "to"],
        "VirtualService" => &["http", "tcp", "tls", "route", "match"],
        "DestinationRule" => &["subsets"],
        "IngressRoute" | "IngressRouteTCP" => &["routes", "services", "middlewares"],
        "Route" => &["alternateBackends"],
        "ServiceMonitor" | "PodMonitor" => &["endpoints", "podMetricsEndpoints", "matchExpressions"],
        "ScaledObject" => &["triggers"],
        "ValidatingWebhookConfiguration" | "MutatingWebhookConfiguration" => &["webhooks", "rules", "matchExpressions"],
        "APIService" | "VerticalPodAutoscaler" => &[],
        _ => return None,
    })
}

/// The `spec`, or the `webhooks` of a webhook configuration, which has none.
pub(super) fn body(kind: &Kind, fields: &[Field]) -> Option<Node> {
    let lists = lists_of(kind.name())?;
    Some(node(find(fields, "Spec").or_else(|| find(fields, "Webhooks"))?, lists, 0))
}

fn node(field: &Field, lists: &[&str], depth: usize) -> Node {
    let (key, span) = (api_key(&field.key), field.span);
    let is_empty = field.value.is_empty() && field.children.is_empty();
    // An empty text, map and list look alike. The empty group is the core group.
    if depth > MAX_DEPTH || field.value == "<nil>" || is_empty && key != "group" {
        return Node::new(key, span, Content::Null);
    }
    if is_empty || !field.value.is_empty() {
        return scalar(&key, &field.value, span);
    }
    if field.children.iter().all(|it| it.key.is_empty()) {
        return list(&key, span, field.children.iter().map(|it| text("", &it.value, it.span)));
    }
    let entries: Vec<Node> = field.children.iter().filter(|it| !it.key.is_empty()).map(|it| node(it, lists, depth + 1)).collect();
    let repeats = entries.iter().map(|it| it.key.as_str()).collect::<BTreeSet<_>>().len() < entries.len();
    if repeats {
        // The keys of each item are sorted, so the next item begins where the order starts again.
        list(&key, span, entries.chunk_by(|one, next| one.key < next.key).map(|item| group("", item.to_vec())))
    } else if lists.contains(&key.as_str()) {
        list(&key, span, [group("", entries)])
    } else {
        map(&key, span, entries)
    }
}

/// `Backend Refs` → `backendRefs`, `API Version` → `apiVersion`, `Part - Of` → `part-of`. A key with other characters is printed as it is.
fn api_key(label: &str) -> String {
    if label.contains(|it: char| !it.is_alphabetic() && it != ' ' && it != '-') {
        return label.to_owned();
    }
    let mut key = String::new();
    for word in label.split(' ') {
        let is_first = key.is_empty() || key.ends_with('-');
        key.push_str(&if is_first { word.to_lowercase() } else { word.to_owned() });
    }
    key
}
