//! A described `NetworkPolicy`.

use porthole_read::parse::outline::{Field, find};

use crate::build::specs::described::labels::selector;
use crate::build::specs::described::nodes::{below, copied, group, known, map, scalar, series, text, words};
use crate::spec::Node;

pub(super) fn spec(fields: &[Field]) -> Option<Node> {
    let inner = below(fields, "Spec");
    let rules = |label: &str, key: &str, peers: &str| {
        series(key, below(inner, label).split(|it| it.value.starts_with("---")).map(|lines| rule(lines, peers)))
    };
    group(
        "spec",
        [
            chosen(inner, "PodSelector", "podSelector"),
            rules("Allowing ingress traffic", "ingress", "from"),
            rules("Allowing egress traffic", "egress", "to"),
            known(inner, "Policy Types").and_then(|it| words("policyTypes", &it.value, it.span)),
        ],
    )
}

fn chosen(fields: &[Field], label: &str, key: &str) -> Option<Node> {
    find(fields, label).and_then(|it| selector(key, &it.value, it.span))
}

/// One rule, whose peers go under the key `peers`. `<any>` stands for an absent list, and a line with `<none>` for no rule.
fn rule(lines: &[Field], peers: &str) -> Option<Node> {
    let first = lines.iter().find(|it| !it.key.is_empty())?;
    let ports = lines.iter().filter(|it| it.key.starts_with("To Port")).map(port);
    let others = lines.iter().filter(|it| it.key.eq_ignore_ascii_case(peers)).map(peer);
    Some(map("", first.span, [series("ports", ports), series(peers, others)]))
}

/// `To Port: 53/UDP`, `To Port: <nil>/TCP` or `To Port Range: 8000-8100/TCP`.
fn port(field: &Field) -> Option<Node> {
    let span = field.span;
    let (number, protocol) = field.value.split_once('/')?;
    let range = number.split_once('-').filter(|_| field.key == "To Port Range");
    let first = (number != "<nil>").then(|| scalar("port", range.map_or(number, |(first, _)| first), span));
    group("", [first, range.map(|(_, last)| scalar("endPort", last, span)), Some(text("protocol", protocol, span))])
}

fn peer(field: &Field) -> Option<Node> {
    let inner = field.children.as_slice();
    let block = below(inner, "IPBlock");
    let except = known(block, "Except").and_then(|it| words("except", &it.value, it.span));
    let block = group("ipBlock", [copied(block, "CIDR", "cidr"), except]);
    group("", [chosen(inner, "NamespaceSelector", "namespaceSelector"), chosen(inner, "PodSelector", "podSelector"), block])
}
