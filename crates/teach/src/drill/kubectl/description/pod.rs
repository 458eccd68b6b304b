//! The containers and volumes in the description of a pod or of a pod template.

use porthole_model::spec::Node;

use crate::drill::kubectl::description::writer::{Writer, capitalised, fill, fill_first};

const STATE: &str =
    "  Reason:\t{reason}\n  Message:\t{message}\n  Exit Code:\t{exitCode}\n  Started:\t{startedAt}\n  Finished:\t{finishedAt}";
const PROBE_TIMES: &str = "delay={initialDelaySeconds?0}s timeout={timeoutSeconds?1}s period={periodSeconds?10}s \
    #success={successThreshold?1} #failure={failureThreshold?3}";
const VARIABLES: [&str; 5] = [
    "{name}:\t<set to the key '{valueFrom.*.key}' in secret '{valueFrom.secretKeyRef.name}'>\tOptional: {valueFrom.*.optional?false}",
    "{name}:\t<set to the key '{valueFrom.*.key}' of config map '{valueFrom.configMapKeyRef.name}'>\tOptional: {valueFrom.*.optional?false}",
    "{name}:\t (v1:{valueFrom.fieldRef.fieldPath})",
    "{name}:\t ({valueFrom.resourceFieldRef.resource})",
    "{name}:\t{value?}",
];
const SOURCES: [&str; 2] =
    ["{configMapRef.name}\tConfigMap\tOptional: {*.optional?false}", "{secretRef.name}\tSecret\tOptional: {*.optional?false}"];
const VOLUME: &str = "Name:\t{configMap.name}\nSecretName:\t{secret.secretName}\nClaimName:\t{persistentVolumeClaim.claimName}\n\
    Path:\t{hostPath.path}\nSizeLimit:\t{emptyDir.sizeLimit}\nConfigMapName:\t{projected.sources.*.configMap.name}\nOptional:\t{*.optional}";

pub(super) fn write(out: &mut Writer, pod: &Node) {
    let statuses = pod.select("status.initContainerStatuses|containerStatuses.*");
    for (label, path) in [("Init Containers", "spec.initContainers.*"), ("Containers", "spec.containers.*")] {
        let containers = pod.select(path);
        if !containers.is_empty() {
            out.list(label, &containers, |out, spec| {
                let status = statuses.iter().copied().find(|status| status.text_at("name") == spec.text_at("name"));
                out.below(&fill_first(spec, &["{name}:"]), |out| container(out, spec, status));
            });
        }
    }
    super::conditions(out, pod, "Type\tStatus", "{type}\t{status}");
    out.list("Volumes", &pod.select("spec.volumes.*"), |out, volume| {
        out.below(&fill_first(volume, &["{name}:"]), |out| {
            let kind = volume.children().iter().find(|entry| entry.key != "name");
            out.values("Type", kind, |kind| capitalised(&kind.key));
            out.template(volume, VOLUME);
        });
    });
    out.template(pod, "QoS Class:\t{status.qosClass}");
    out.pairs("Node-Selectors", pod, "spec.nodeSelector", "=");
    out.values("Tolerations", pod.select("spec.tolerations.*"), taint);
}

/// A taint or a toleration.
pub(super) fn taint(taint: &Node) -> String {
    let operator = if taint.text_at("operator") == Some("Exists") { " op=Exists" } else { "" };
    ["{key}", "={value}", ":{effect}", operator, " for {tolerationSeconds}s"].iter().filter_map(|piece| fill(taint, piece)).collect()
}

fn container(out: &mut Writer, spec: &Node, status: Option<&Node>) {
    out.template(spec, "Image:\t{image}");
    out.values("Port", spec.select("ports.*"), |port| {
        fill_first(port, &["{containerPort}/{protocol?TCP} ({name})", "{containerPort}/{protocol?TCP}"])
    });
    for words in spec.select("command|args") {
        out.tree(words, &capitalised);
    }
    if let Some(status) = status {
        for (label, path) in [("State", "state.*"), ("Last State", "lastState.*")] {
            for state in status.select(path) {
                out.line(&format!("{label}:\t{}", capitalised(&state.key)), Some(state));
                out.template(state, if state.key == "waiting" { "  Reason:\t{reason}" } else { STATE });
            }
        }
        out.values("Ready", status.get("ready"), |ready| capitalised(ready.text().unwrap_or_default()));
        out.template(status, "Restart Count:\t{restartCount}");
    }
    super::amounts(out, spec, "resources.limits|requests");
    for probe in spec.select("livenessProbe|readinessProbe|startupProbe") {
        let label = capitalised(probe.key.trim_end_matches("Probe"));
        out.line(&format!("{label}:\t{} {}", action(probe), fill_first(probe, &[PROBE_TIMES])), Some(probe));
    }
    if spec.get("envFrom").is_some() {
        out.list("Environment Variables from", &spec.select("envFrom.*"), |out, source| {
            out.line(&fill_first(source, &SOURCES), Some(source));
        });
    }
    out.list("Environment", &spec.select("env.*"), |out, variable| out.line(&fill_first(variable, &VARIABLES), variable.get("value")));
    out.list("Mounts", &spec.select("volumeMounts.*"), |out, mount| {
        let (access, path) = (if mount.is_true("readOnly") { "ro" } else { "rw" }, fill_first(mount, &[",path=\"{subPath}\""]));
        out.line(&format!("{} ({access}{path})", fill_first(mount, &["{mountPath} from {name}"])), mount.get("mountPath"));
    });
}

fn action(probe: &Node) -> String {
    if let Some(request) = probe.get("httpGet") {
        return format!(
            "http-get {}://{}",
            request.text_at("scheme").unwrap_or("HTTP").to_lowercase(),
            fill_first(request, &["{host?}:{port}{path?}"])
        );
    }
    if let Some(command) = probe.at("exec.command") {
        return format!("exec [{}]", command.children().iter().filter_map(Node::text).collect::<Vec<_>>().join(" "));
    }
    fill_first(probe, &["tcp-socket :{tcpSocket.port}", "grpc <pod>:{grpc.port}"])
}
