//! A container in the description of a pod or of a template.

use porthole_base::span::Span;
use porthole_read::parse::outline::Field;

use crate::build::specs::described::nodes::{below, copied, group, known, lines, map, scalar, series, text};
use crate::spec::Node;

pub(super) fn container(field: &Field) -> Node {
    let inner = field.children.as_slice();
    let amounts = |label: &str, key: &str| {
        group(key, below(inner, label).iter().filter(|it| !it.key.is_empty()).map(|it| text(&it.key, &it.value, it.span)))
    };
    let probe_of = |label: &str, key: &str| group(key, [known(inner, label).and_then(probe)]);
    let entries = [
        Some(text("name", &field.key, field.span)),
        copied(inner, "Image", "image"),
        ports(inner),
        series("command", below(inner, "Command").iter().map(argument)),
        series("args", below(inner, "Args").iter().map(argument)),
        group("resources", [amounts("Limits", "limits"), amounts("Requests", "requests")]),
        probe_of("Liveness", "livenessProbe"),
        probe_of("Readiness", "readinessProbe"),
        probe_of("Startup", "startupProbe"),
        series("envFrom", below(inner, "Environment Variables from").iter().map(source)),
        series("env", below(inner, "Environment").iter().map(variable)),
        series("volumeMounts", below(inner, "Mounts").iter().map(mount)),
    ];
    map("", field.span, entries)
}

/// `80/TCP, 53/UDP`, or `80/TCP (http), 53/UDP (dns)` in newer releases.
fn ports(fields: &[Field]) -> Option<Node> {
    let field = known(fields, "Ports").or_else(|| known(fields, "Port"))?;
    let span = field.span;
    let items = field.value.split(',').map(|printed| {
        let mut words = printed.split_whitespace();
        let (number, protocol) = words.next()?.split_once('/')?;
        let name = words.next().and_then(|it| it.strip_prefix('(')?.strip_suffix(')')).map(|it| text("name", it, span));
        Some(map("", span, [Some(scalar("containerPort", number, span)), Some(text("protocol", protocol, span)), name]))
    });
    series("ports", items)
}

/// Each line of a script is printed like an argument. Only lines that are indented further are known to continue one.
fn argument(field: &Field) -> Node {
    let all: Vec<&str> = lines(std::slice::from_ref(field)).into_iter().map(|it| it.raw.trim()).collect();
    text("", &all.join("\n"), field.span)
}

/// `http-get http://:8080/healthz delay=0s`, `tcp-socket :6379 delay=0s`, `grpc <pod>:9555  delay=0s`.
fn probe(field: &Field) -> Option<Node> {
    let span = field.span;
    let mut words = field.value.split_whitespace();
    let (action, target) = (words.next()?, words.next()?);
    let (key, address, path) = match action {
        "http-get" => {
            let rest = target.split_once("://")?.1;
            let (address, path) = rest.split_at_checked(rest.find('/').unwrap_or(rest.len()))?;
            ("httpGet", address, path)
        }
        "tcp-socket" => ("tcpSocket", target, ""),
        "grpc" => ("grpc", target, ""),
        _ => return None,
    };
    let (host, port) = address.rsplit_once(':').filter(|(_, port)| !port.is_empty())?;
    let host = (!matches!(host, "" | "<pod>")).then(|| text("host", host, span));
    group(key, [Some(scalar("port", port, span)), host, (!path.is_empty()).then(|| text("path", path, span))])
}

/// `smtp  Secret  Optional: false`, or `smtp  Secret with prefix 'MAIL_'  Optional: false`.
fn source(field: &Field) -> Option<Node> {
    let mut words = field.raw.split_whitespace();
    let name = words.next()?;
    let key = match words.next()? {
        "ConfigMap" => "configMapRef",
        "Secret" => "secretRef",
        _ => return None,
    };
    let prefix = field.raw.split('\'').nth(1).map(|it| text("prefix", it, field.span));
    group("", [group(key, [Some(text("name", name, field.span)), optional(&field.raw, field.span)]), prefix])
}

fn optional(line: &str, span: Span) -> Option<Node> {
    line.rsplit_once("Optional:").map(|(_, flag)| scalar("optional", flag.trim(), span))
}

fn variable(field: &Field) -> Option<Node> {
    // The outline does not treat a name that begins with an underscore as a key.
    let (name, first) = match field.key.as_str() {
        "" => field.value.split_once(':').filter(|(name, _)| name.starts_with('_'))?,
        name => (name, field.value.as_str()),
    };
    let (first, span) = (first.trim(), field.span);
    let value = if first.starts_with("<set to the key ") {
        group("valueFrom", [key_reference(first, span)])
    } else {
        group("valueFrom", [own_field(first, span)]).or_else(|| {
            let all: Vec<&str> = std::iter::once(first).chain(lines(&field.children).into_iter().map(|it| it.raw.trim())).collect();
            Some(text("value", &all.join("\n"), span))
        })
    };
    (!name.contains(' ')).then(|| map("", span, [Some(text("name", name, span)), value]))
}

/// `<set to the key 'url' of config map 'shop'>  Optional: false`, or `in secret 'shop'`.
fn key_reference(printed: &str, span: Span) -> Option<Node> {
    let parts: Vec<&str> = printed.split('\'').collect();
    let [_, key, kind, name, rest] = parts.as_slice() else { return None };
    let holder = if kind.contains("secret") { "secretKeyRef" } else { "configMapKeyRef" };
    group(holder, [Some(text("name", name, span)), Some(text("key", key, span)), optional(rest, span)])
}

/// `web-0 (v1:metadata.name)` or `2 (limits.cpu)`.
fn own_field(printed: &str, span: Span) -> Option<Node> {
    let (_, path) = printed.strip_suffix(')')?.rsplit_once('(')?;
    if path.starts_with("limits.") || path.starts_with("requests.") {
        return group("resourceFieldRef", [text("resource", path, span)]);
    }
    let path = path.strip_prefix("v1:").or_else(|| path.strip_prefix(':'))?;
    let is_field = ["metadata.", "spec.", "status."].iter().any(|it| path.starts_with(it));
    group("fieldRef", [is_field.then(|| text("fieldPath", path, span))])
}

/// `/etc/nginx/nginx.conf from config (ro,path="nginx.conf")`.
fn mount(field: &Field) -> Option<Node> {
    let span = field.span;
    let (path, rest) = field.raw.trim().rsplit_once(" from ")?;
    let (name, flags) = rest.split_once(" (").unwrap_or((rest, ""));
    let sub_path = flags.split_once("path=\"").and_then(|(_, it)| it.split_once('"')).map(|(it, _)| text("subPath", it, span));
    let read_only = flags.starts_with("ro").then(|| scalar("readOnly", "true", span));
    group("", [Some(text("name", name, span)), Some(text("mountPath", path, span)), sub_path, read_only])
}
