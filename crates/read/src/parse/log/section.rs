//! Lines that mark where a log begins or ends in the output of `kubectl cluster-info dump`, `minikube logs`, `tail` and `systemctl
//! status`.

use crate::ingest::window::Lookahead;
use crate::parse::log::shapes::line;

/// Namespace, pod and container from a start marker: `==== START logs for container etcd of pod kube-system/etcd-1 ====`.
pub(crate) fn section_start(text: &str) -> Option<(&str, &str, &str)> {
    let inside = text.trim().strip_prefix("==== START logs for container ")?;
    let (container, pod) = inside.trim_end_matches([' ', '=']).split_once(" of pod ")?;
    let (namespace, name) = pod.split_once('/')?;
    Some((namespace, name, container))
}

/// Whether this is the end marker.
pub(crate) fn is_section_end(text: &str) -> bool {
    text.trim_start().starts_with("==== END logs for container ")
}

/// Sections of `minikube logs` that are not logs.
const NO_LOGS: &[&str] = &["Audit", "container status", "describe nodes", "kernel"];

/// The text of a section heading: `==> etcd [a1b2c3] <==`.
pub(crate) fn heading(text: &str) -> Option<&str> {
    let text = text.trim();
    text.strip_prefix("* ").unwrap_or(text).strip_prefix("==> ")?.strip_suffix(" <==")
}

/// The program or file of a section that is a log.
pub(crate) fn headed(text: &str) -> Option<&str> {
    let heading = heading(text)?;
    if heading == "Last Start" {
        return Some("minikube");
    }
    (!NO_LOGS.contains(&heading)).then(|| heading.split(' ').next().unwrap_or(heading))
}

/// Units that every node needs. If one is not running, that is reported even without its log.
const UNITS: &[&str] = &[
    "kubelet",
    "containerd",
    "docker",
    "crio",
    "cri-docker",
    "etcd",
    "k3s",
    "k3s-agent",
    "rke2-server",
    "rke2-agent",
    "kube-apiserver",
    "kube-proxy",
];

/// The unit shown by `systemctl status`, if its log follows or it is not running: `● kubelet.service - kubelet: The Kubernetes Node
/// Agent`.
pub(crate) fn unit(look: Lookahead<'_>) -> Option<&str> {
    let rest = look.text(0).trim_start().strip_prefix(['●', '○', '×', '↻', '*'])?.strip_prefix(' ')?;
    let (name, _) = rest.split_once(".service")?;
    if name.is_empty() || name.contains(' ') {
        return None;
    }
    let ahead = || (1..look.len()).map(|at| look.text(at).trim_start());
    let has_loaded_field = ahead().take(3).any(|text| text.starts_with("Loaded:"));
    let down = UNITS.contains(&name) && ahead().take(12).any(|text| text.starts_with("Active: ") && !text.starts_with("Active: active"));
    let logged = || ahead().any(|text| line(text).is_some_and(|it| !it.host.is_empty()));
    (has_loaded_field && (down || logged())).then_some(name)
}
