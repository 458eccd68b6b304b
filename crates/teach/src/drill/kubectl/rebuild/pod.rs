//! What the description of a pod or a template shows beside the model's spec: tolerations, the settings of probes, container statuses.

use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_model::probe::ProbeTiming;
use porthole_model::query::tolerations::Toleration;
use porthole_model::spec::{Content, Node};
use porthole_read::parse::outline::{Field, find};

use crate::drill::kubectl::rebuild::nodes::{below, boolean, copied, entry, group, nonzero, number, put, series, string, time};

/// The label of a list of containers, its key in `spec`, and its key in `status`.
const CONTAINERS: [(&str, &str, &str); 2] =
    [("Init Containers", "initContainers", "initContainerStatuses"), ("Containers", "containers", "containerStatuses")];

const PROBES: [(&str, &str); 3] = [("Liveness", "livenessProbe"), ("Readiness", "readinessProbe"), ("Startup", "startupProbe")];

/// Adds these fields to the tree of a pod or of an object with a pod template.
pub(super) fn add(root: &mut Node, kind: &Kind, fields: &[Field]) {
    let (path, inner) = match kind {
        Kind::Pod => ("spec", fields),
        Kind::CronJob => ("spec.jobTemplate.spec.template.spec", below(fields, "Pod Template")),
        _ => ("spec.template.spec", below(fields, "Pod Template")),
    };
    if let Some(field) = find(inner, "Tolerations").filter(|it| it.known().is_some()) {
        put(root, path, series("tolerations", field.values().map(|(line, span)| toleration(line, span))));
    }
    for (label, key, status_key) in CONTAINERS {
        let described = below(inner, label);
        put(root, "status", series(status_key, described.iter().map(container_status)));
        let declared = path.split('.').chain([key]).try_fold(&mut *root, entry);
        let Some(Node { content: Content::List(containers), .. }) = declared else { continue };
        for container in containers {
            let own = below(described, container.text_at("name").unwrap_or_default());
            for (probe_label, probe_key) in PROBES {
                if let Some(field) = find(own, probe_label) {
                    add_probe(container, probe_key, field);
                }
            }
        }
    }
}

fn toleration(printed: &str, span: Span) -> Option<Node> {
    let Toleration { key, operator, value, effect, seconds } = Toleration::parse(printed);
    let texts = [("effect", effect), ("key", key), ("value", value), ("operator", operator)].map(|(name, text)| string(name, text, span));
    group("", texts.into_iter().chain([number("tolerationSeconds", seconds, span)]))
}

/// `exec [pg_isready -q] delay=0s timeout=1s period=10s #success=1 #failure=3`. The model already has the other probe types.
fn add_probe(container: &mut Node, key: &str, field: &Field) {
    let span = field.span;
    let ProbeTiming { delay, timeout, period, successes, failures } = ProbeTiming::parse(&field.value);
    for (setting, value) in [
        ("initialDelaySeconds", delay),
        ("timeoutSeconds", timeout),
        ("periodSeconds", period),
        ("successThreshold", successes),
        ("failureThreshold", failures),
    ] {
        put(container, key, value.and_then(|value| nonzero(setting, &value.to_string(), span)));
    }
    let command = field.value.strip_prefix("exec [").and_then(|it| it.rsplit_once("] delay="));
    if let Some((command, _)) = command {
        // Arguments are printed without quotes. All that follows a shell's `-c` is taken as its script.
        let is_script = command.split_once("sh -").is_some_and(|(_, rest)| rest.starts_with("c ") || rest.starts_with("ec "));
        let limit = if is_script { command.split(' ').take_while(|it| !matches!(*it, "-c" | "-ec")).count() + 2 } else { usize::MAX };
        put(container, key, group("exec", [series("command", command.splitn(limit, ' ').map(|it| string("", it, span)))]));
    }
    if field.value.starts_with("http-get https://") {
        put(container, &format!("{key}.httpGet"), string("scheme", "HTTPS", span));
    }
}

/// `None` for a container of a template or of a pod that has not reached a node.
fn container_status(field: &Field) -> Option<Node> {
    let inner = field.children.as_slice();
    find(inner, "State")?;
    let entries = [
        string("name", &field.key, field.span),
        copied(inner, "Container ID", "containerID", string),
        copied(inner, "Image ID", "imageID", string),
        copied(inner, "Ready", "ready", boolean),
        copied(inner, "Restart Count", "restartCount", number),
        state(inner, "State", "state"),
        state(inner, "Last State", "lastState"),
    ];
    group("", entries)
}

fn state(fields: &[Field], label: &str, key: &str) -> Option<Node> {
    let field = find(fields, label)?;
    let inner = field.children.as_slice();
    let message = find(inner, "Message").and_then(|it| {
        let lines: Vec<&str> = it.values().map(|(line, _)| line).collect();
        string("message", &lines.join("\n"), it.span)
    });
    let entries = [
        message,
        copied(inner, "Reason", "reason", string),
        copied(inner, "Exit Code", "exitCode", number),
        copied(inner, "Signal", "signal", number),
        copied(inner, "Started", "startedAt", time),
        copied(inner, "Finished", "finishedAt", time),
    ];
    group(key, [group(&field.value.to_ascii_lowercase(), entries)])
}
