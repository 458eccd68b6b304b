//! Described Services and Ingresses.

use porthole_base::span::Span;
use porthole_read::parse::outline::Field;

use crate::build::specs::described::labels::pairs;
use crate::build::specs::described::nodes::{below, copied, group, known, lines, map, scalar, series, text, words};
use crate::spec::Node;

pub(super) fn service(fields: &[Field]) -> Option<Node> {
    let ports = fields.chunk_by(|_, next| next.key != "Port").map(port);
    group(
        "spec",
        [
            known(fields, "Selector").and_then(|it| pairs("selector", it)),
            copied(fields, "Type", "type"),
            copied(fields, "IP", "clusterIP"),
            copied(fields, "External Name", "externalName"),
            copied(fields, "Internal Traffic Policy", "internalTrafficPolicy"),
            series("ports", ports),
        ],
    )
}

/// `Port:  http  80/TCP` with the lines that follow it.
fn port(fields: &[Field]) -> Option<Node> {
    let first = fields.first().filter(|it| it.key == "Port")?;
    let mut words = first.value.split_whitespace().rev();
    let (number, protocol) = words.next()?.split_once('/')?;
    let name = words.next().filter(|it| *it != "<unset>").map(|it| text("name", it, first.span));
    let further = |label: &str, key: &str| {
        let field = known(fields, label)?;
        Some(scalar(key, field.value.split_whitespace().next_back()?.split_once('/')?.0, field.span))
    };
    let (number, protocol) = (scalar("port", number, first.span), text("protocol", protocol, first.span));
    group("", [name, Some(number), Some(protocol), further("TargetPort", "targetPort"), further("NodePort", "nodePort")])
}

pub(super) fn ingress(fields: &[Field]) -> Option<Node> {
    // Older releases print this name if there is no default backend.
    let default = known(fields, "Default backend").filter(|it| !it.value.starts_with("default-http-backend:80"));
    let default = default.and_then(|it| backend("defaultBackend", it.value.split(' ').next()?, it.span));
    let certificates = series("tls", below(fields, "TLS").iter().map(certificate));
    group("spec", [copied(fields, "Ingress Class", "ingressClassName"), default, certificates, rules(below(fields, "Rules"))])
}

/// `shop-tls terminates a.example.com,b.example.com`, or `SNI routes a.example.com` without a Secret.
fn certificate(field: &Field) -> Option<Node> {
    let (line, span) = (field.raw.trim(), field.span);
    match line.split_once(" terminates") {
        Some((secret, hosts)) => group("", [Some(text("secretName", secret, span)), words("hosts", hosts, span)]),
        None => group("", [words("hosts", line.strip_prefix("SNI routes")?, span)]),
    }
}

/// Each host has a line, and each of its paths one below it: `/api   cart:80 (10.0.0.1:8080)`.
fn rules(table: &[Field]) -> Option<Node> {
    let mut found: Vec<(&str, Span, Vec<Node>)> = Vec::new();
    for line in lines(table) {
        let printed = line.raw.trim();
        let cells: Vec<&str> = printed.split_once(" (").map_or(printed, |(left, _)| left).split_whitespace().collect();
        let (host, path, target) = match *cells.as_slice() {
            [target] if target.contains(':') => (None, None, target),
            [host] => (Some(host), None, ""),
            [path, target] => (None, Some(path), target),
            // An Ingress without rules repeats its default backend here, with the path `*`.
            [host, path, target] if path.starts_with('/') => (Some(host), Some(path), target),
            _ => continue,
        };
        found.extend(host.map(|host| (host, line.span, Vec::new())));
        if let (Some((_, _, paths)), Some(target)) = (found.last_mut(), backend("backend", target, line.span)) {
            paths.push(map("", line.span, [path.map(|it| text("path", it, line.span)), Some(target)]));
        }
    }
    let items = found.into_iter().map(|(host, span, paths)| {
        map("", span, [(host != "*").then(|| text("host", host, span)), group("http", [series("paths", paths)])])
    });
    series("rules", items)
}

/// `cart:80` or `cart:http`.
fn backend(key: &str, printed: &str, span: Span) -> Option<Node> {
    let (name, port) = printed.split_once(':').filter(|(name, port)| !name.is_empty() && !name.starts_with('<') && !port.is_empty())?;
    let port = scalar(if port.parse::<u32>().is_ok() { "number" } else { "name" }, port, span);
    group(key, [map("service", span, [text("name", name, span), map("port", span, [port])])])
}
