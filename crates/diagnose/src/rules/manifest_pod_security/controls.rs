//! The controls of the Pod Security Standards. Source: k8s.io/pod-security-admission, policy/check_*.go.

use porthole_base::span::Span;
use porthole_base::strings::truncate;
use porthole_model::spec::Node;

use crate::prelude::*;
use crate::texts::rules_manifest_pod_security_controls as texts;

const CAPABILITIES: &str =
    "AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID SETPCAP SETUID SYS_CHROOT";
const SYSCTLS: &str = "kernel.shm_rmid_forced net.ipv4.ip_local_port_range net.ipv4.ip_unprivileged_port_start net.ipv4.tcp_syncookies \
    net.ipv4.ping_group_range net.ipv4.ip_local_reserved_ports net.ipv4.tcp_keepalive_time net.ipv4.tcp_fin_timeout \
    net.ipv4.tcp_keepalive_intvl net.ipv4.tcp_keepalive_probes net.ipv4.tcp_rmem net.ipv4.tcp_wmem \
    net.ipv4.tcp_slow_start_after_idle net.ipv4.tcp_notsent_lowat";
const VOLUME_KEYS: &str = "name configMap csi downwardAPI emptyDir ephemeral image persistentVolumeClaim projected secret";
const PROFILES: &str = "RuntimeDefault Localhost";

/// Each row is a path and the values that it may have, separated by spaces. An empty value is always allowed.
const POD: [(&str, &str); 4] =
    [("hostNetwork", "false"), ("hostPID", "false"), ("hostIPC", "false"), ("securityContext.sysctls.*.name", SYSCTLS)];
/// In the `securityContext` of the pod or a container.
const CONTEXT: [(&str, &str); 8] = [
    ("privileged", "false"),
    ("capabilities.add.*", CAPABILITIES),
    ("windowsOptions.hostProcess", "false"),
    ("seccompProfile.type", PROFILES),
    ("appArmorProfile.type", PROFILES),
    ("seLinuxOptions.type", "container_t container_init_t container_kvm_t container_engine_t"),
    ("seLinuxOptions.user", ""),
    ("seLinuxOptions.role", ""),
];

/// A field that a level forbids or requires.
pub(super) struct Violation {
    pub span: Span,
    pub field: String,
    /// What to do about it.
    pub change: Wording,
}

/// The violations of `baseline` in the release 1.`minor`.
pub(super) fn baseline(workload: &Spec, minor: u32) -> Vec<Violation> {
    let Some(pod) = workload.pod_spec() else { return Vec::new() };
    let mut found: Vec<Violation> = POD.iter().flat_map(|(path, allowed)| forbidden(pod, path, allowed)).collect();
    for context in contexts(pod) {
        found.extend(CONTEXT.iter().flat_map(|(path, allowed)| forbidden(context, path, allowed)));
        if !has_user_namespace(pod) {
            found.extend(forbidden(context, "procMount", "Default"));
        }
    }
    found.extend(pod.select("volumes.*.hostPath").into_iter().map(volume));
    found.extend(workload.containers().into_iter().flat_map(|it| forbidden(it, "ports.*.hostPort", "0")));
    for container in workload.containers().into_iter().filter(|_| minor >= 34) {
        let handlers = container.select("livenessProbe|readinessProbe|startupProbe").into_iter().chain(container.select("lifecycle.*"));
        found.extend(handlers.flat_map(|it| ["httpGet.host", "tcpSocket.host"].map(|path| forbidden(it, path, ""))).flatten());
    }
    let annotations = workload.pod_template().map_or_default(|it| it.select("metadata.annotations.*"));
    let is_unconfined = |it: &&Node| it.key.starts_with("container.apparmor.security.beta.") && it.text() == Some("unconfined");
    found.extend(annotations.into_iter().filter(is_unconfined).map(|it| remove(it, "AppArmor")));
    found
}

/// What `restricted` adds to `baseline` in the release 1.`minor`.
pub(super) fn restricted(workload: &Spec, minor: u32) -> Vec<Violation> {
    let Some(pod) = workload.pod_spec() else { return Vec::new() };
    // Other keys with a scalar are misplaced fields, not types of volumes.
    let is_forbidden = |it: &&Node| !it.children().is_empty() && !is_listed(VOLUME_KEYS, &it.key);
    let mut found: Vec<Violation> = pod.select("volumes.*.*").into_iter().filter(is_forbidden).map(volume).collect();
    if minor >= 23 && !has_user_namespace(pod) {
        let users = contexts(pod).into_iter().filter_map(|it| it.get("runAsUser"));
        found.extend(users.filter(|it| it.int() == Some(0)).map(|it| remove(it, "runAsUser")));
    }
    let is_linux = pod.text_at("os.name") != Some("windows");
    for container in workload.containers() {
        let context = container.get("securityContext");
        if context.into_iter().chain(pod.get("securityContext")).any(Node::has_placeholder) {
            continue;
        }
        let place = context.or(container.get("name")).unwrap_or(container).span;
        let own = |path: &str| context?.at(path);
        let inherited = |path: &str| own(path).or_else(|| pod.get("securityContext")?.at(path));
        let mut require = |field: &str, value: &str, actual: Option<&Node>, is_met: bool| {
            if !is_met {
                let change = say!(set, field, value);
                found.push(Violation { span: actual.map_or(place, |it| it.span), field: field.to_owned(), change });
            }
        };
        let (escalation, non_root) = (own("allowPrivilegeEscalation"), inherited("runAsNonRoot"));
        require("allowPrivilegeEscalation", "false", escalation, !is_linux || is_flag(escalation, "false no off"));
        require("runAsNonRoot", "true", non_root, has_user_namespace(pod) || is_flag(non_root, "true yes on"));
        let dropped = own("capabilities.drop");
        let drops_all = dropped.is_some_and(|it| it.children().iter().any(|item| item.text() == Some("ALL")));
        require("capabilities.drop", "[ALL]", dropped, !is_linux || minor < 22 || drops_all);
        require("seccompProfile.type", "RuntimeDefault", None, !is_linux || minor < 19 || inherited("seccompProfile.type").is_some());
        found.extend(context.into_iter().filter(|_| has_user_namespace(pod)).flat_map(|it| forbidden(it, "procMount", "Default")));
        if is_linux && minor >= 22 {
            found.extend(context.into_iter().flat_map(|it| forbidden(it, "capabilities.add.*", "NET_BIND_SERVICE")));
        }
    }
    found
}

fn contexts(pod: &Node) -> Vec<&Node> {
    pod.get("securityContext").into_iter().chain(pod.select("initContainers|containers.*.securityContext")).collect()
}

/// Newer releases relax some controls for such a pod.
fn has_user_namespace(pod: &Node) -> bool {
    pod.text_at("hostUsers") == Some("false")
}

fn is_listed(list: &str, value: &str) -> bool {
    list.split(' ').any(|it| it == value)
}

/// kubectl reads YAML 1.1, which has several spellings of a boolean.
fn is_flag(field: Option<&Node>, spellings: &str) -> bool {
    field.and_then(Node::text).is_some_and(|it| is_listed(spellings, &it.to_ascii_lowercase()))
}

fn forbidden(parent: &Node, path: &str, allowed: &str) -> Vec<Violation> {
    let is_allowed = |field: &Node| {
        allowed == "false" && is_flag(Some(field), "false no off")
            || field.literal().is_none_or(|it| it.is_empty() || is_listed(allowed, it))
    };
    parent.select(path).into_iter().filter(|it| !is_allowed(it)).map(|it| remove(it, &path.replace(".*", ""))).collect()
}

fn remove(value: &Node, field: &str) -> Violation {
    let text = truncate(value.text().unwrap_or_default(), 80);
    let change = say!(remove, field, text);
    Violation { span: value.span, field: field.to_owned(), change }
}

fn volume(source: &Node) -> Violation {
    let field = truncate(&source.key, 80);
    let change = say!(replace_volume, field);
    Violation { span: source.span, field, change }
}
