//! The units and logs of the kubelet and the container runtime in each distribution. Rules write commands for a kubeadm node (`systemctl
//! status kubelet`, `crictl ps`); k3s, RKE2, k0s, `MicroK8s` and Talos need different ones.

use porthole_model::cluster::Cluster;

use crate::command::call::Word;
use crate::command::{Call, Command, Program, command};

/// A node service in one distribution.
struct Service {
    distribution: &'static str,
    /// The unit's name on a kubeadm node.
    name: &'static str,
    /// Its unit on control-plane nodes, and on others.
    units: [&'static str; 2],
    /// Its log file; empty for the journal.
    log: &'static str,
}

const fn service(distribution: &'static str, name: &'static str, units: [&'static str; 2], log: &'static str) -> Service {
    Service { distribution, name, units, log }
}

const SERVICES: &[Service] = &[
    service("k3s", "kubelet", ["k3s", "k3s-agent"], ""),
    service("k3s", "containerd", ["k3s", "k3s-agent"], "/var/lib/rancher/k3s/agent/containerd/containerd.log"),
    service("rke2", "kubelet", ["rke2-server", "rke2-agent"], "/var/lib/rancher/rke2/agent/logs/kubelet.log"),
    service("rke2", "containerd", ["rke2-server", "rke2-agent"], "/var/lib/rancher/rke2/agent/containerd/containerd.log"),
    // The tag of its journal lines is not the name of a unit.
    service("rke2", "rke2", ["rke2-server", "rke2-agent"], ""),
    service("k0s", "k0s", ["k0scontroller", "k0sworker"], ""),
    service("k0s", "kubelet", ["k0scontroller", "k0sworker"], ""),
    service("k0s", "containerd", ["k0scontroller", "k0sworker"], ""),
    service("microk8s", "kubelet", ["snap.microk8s.daemon-kubelite"; 2], ""),
    service("microk8s", "containerd", ["snap.microk8s.daemon-containerd"; 2], ""),
];

/// Each kubeadm directory with its RKE2 equivalent.
const RKE2_DIRECTORIES: [(&str, &str); 2] =
    [("/etc/kubernetes/manifests", "/var/lib/rancher/rke2/agent/pod-manifests"), ("/var/lib/etcd", "/var/lib/rancher/rke2/server/db/etcd")];

const CONTROL_PLANE: [&str; 4] = ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd"];

impl Command {
    /// Adapts the command to a node of this cluster. `node` is `None` for a command inside a sentence.
    pub(crate) fn for_node(self, cluster: &Cluster, node: Option<&str>) -> Self {
        let Some(distribution) = cluster.distribution.as_ref().map(|it| it.value.as_str()) else { return self };
        let host = node.unwrap_or_default();
        let listed = cluster.nodes.get(host).filter(|it| it.roles_seen.is_some());
        let controls = listed.map(|it| it.roles.iter().any(|role| role != "worker")).or_else(|| runs_server(cluster, host));
        let mut command = self.with_tools_of(distribution, !host.is_empty());
        for call in &mut command.calls {
            // A unit that the text shows exists, whatever the distribution usually has.
            if !cluster.observations.units.iter().any(|unit| call.texts().any(|word| word == unit.name)) {
                fit_unit(call, distribution, controls);
            }
        }
        command
    }

    /// The command for Talos, which has no shell; `None` for other distributions, and if it is not about a service.
    pub(super) fn for_talos(&self, cluster: &Cluster, node: &str) -> Option<Self> {
        cluster.distribution.as_ref().filter(|it| it.value == "talos")?;
        let address = cluster.nodes.get(node).and_then(|it| it.internal_ip.as_ref()).map_or(node, |it| it.value.as_str());
        if self.runs(Program::Crictl) {
            return Some(command!("talosctl -n {address} containers -k", address));
        }
        let mut remote = self.clone();
        for call in &mut remote.calls {
            if let Some(other) = talosctl(call, address) {
                call.replace(other);
            }
        }
        (remote != *self).then_some(remote)
    }

    /// Adapts `crictl` calls and kubeadm's directories. `is_whole` is false for a command inside a sentence. Source: `docs.k3s.io/cli`,
    /// `docs.rke2.io/reference/cli_tools`.
    fn with_tools_of(mut self, distribution: &str, is_whole: bool) -> Self {
        let Some(service) = SERVICES.iter().find(|it| it.distribution == distribution) else { return self };
        let runs_crictl = self.runs(Program::Crictl);
        if distribution == "rke2" {
            for word in self.calls.iter_mut().flat_map(|call| &mut call.words) {
                for (usual, own) in RKE2_DIRECTORIES {
                    (word.text, word.spelling) = (word.text.replace(usual, own), word.spelling.replace(usual, own));
                }
            }
            if is_whole && runs_crictl {
                let path = command!("PATH=$PATH:/var/lib/rancher/rke2/bin");
                return command!("export {path} CRI_CONFIG_FILE=/var/lib/rancher/rke2/agent/etc/crictl.yaml; {rest}", path, rest = self);
            }
        } else if runs_crictl && self.words().any(|word| CONTROL_PLANE.iter().any(|name| word.contains(name))) {
            // The others run the control plane as processes of one service, not in containers.
            let [server, _] = service.units;
            return command!("journalctl -u {server} -n 50 --no-pager", server);
        } else if distribution == "k3s" {
            for call in self.calls.iter_mut().filter(|call| call.program() == Program::Crictl && call.texts().all(|word| word != "k3s")) {
                let at = call.program_at();
                call.replace_word(at, command!("k3s crictl"));
            }
        }
        self
    }
}

/// Whether a host runs the server or the agent of its distribution, by the unit that the text shows there.
fn runs_server(cluster: &Cluster, host: &str) -> Option<bool> {
    let mut units = cluster.observations.units.iter().filter(|unit| unit.host.as_deref().is_none_or(|own| own == host));
    units.find_map(|unit| SERVICES.iter().find_map(|it| it.units.iter().position(|name| *name == unit.name))).map(|at| at == 0)
}

/// The `talosctl` equivalent of a call about a service.
fn talosctl(call: &Call, address: &str) -> Option<Command> {
    let name = call.texts().find(|it| matches!(*it, "kubelet" | "containerd"))?;
    // Kubernetes uses a second containerd there.
    let name = if name == "containerd" { "cri" } else { name };
    match (call.program(), call.verb()) {
        (Program::Systemctl, Some("status")) => Some(command!("talosctl -n {address} service {name}", address, name)),
        (Program::Journalctl, _) => {
            let tail = call.value_of("-n").map_or_else(Command::default, |count| command!(" --tail {count}", count));
            Some(command!("talosctl -n {address} logs {name}{tail}", address, name, tail))
        }
        _ => None,
    }
}

/// Replaces a kubeadm unit with the distribution's unit or log file. `controls` is whether the node is a server.
fn fit_unit(call: &mut Call, distribution: &str, controls: Option<bool>) {
    let is_journal = match call.program() {
        Program::Journalctl => true,
        Program::Systemctl => false,
        _ => return,
    };
    let service_of = |word: &Word| SERVICES.iter().find(|it| it.distribution == distribution && it.name == word.text);
    let Some((at, service)) = call.words.iter().enumerate().find_map(|(at, word)| Some((at, service_of(word)?))) else { return };
    let (log, [server, agent]) = (service.log, service.units);
    if is_journal && !log.is_empty() {
        let read = call.value_of("-n").map_or_else(|| command!("cat {log}", log), |count| command!("tail -n {count} {log}", count, log));
        call.replace(read);
        return;
    }
    let units = match controls {
        Some(false) => command!("{agent}", agent),
        None if server != agent && is_journal => command!("{server} -u {agent}", server, agent),
        None if server != agent => command!("{server} {agent}", server, agent),
        _ => command!("{server}", server),
    };
    call.replace_word(at, units);
}

#[cfg(test)]
mod tests {
    use super::{Command, fit_unit, talosctl};

    #[test]
    fn talos_is_asked_from_outside() {
        for (line, expected) in [
            ("systemctl status kubelet --no-pager", Some("talosctl -n a service kubelet")),
            ("journalctl -u containerd -n 50", Some("talosctl -n a logs cri --tail 50")),
            ("ls kubelet", None),
        ] {
            let remote = Command::parse(line).first().and_then(|call| talosctl(call, "a"));
            assert_eq!(remote.map(|it| it.render()).as_deref(), expected, "{line}");
        }
    }

    #[test]
    fn tools_go_by_distribution() {
        let of_api = "crictl logs --tail 50 $(crictl ps -a -q --name '^kube-apiserver$' | head -1)";
        for (distribution, command, expected) in [
            ("k3s", of_api, Some("journalctl -u k3s -n 50 --no-pager")),
            ("k3s", "crictl logs $(crictl ps -q | head -1)", Some("k3s crictl logs $(k3s crictl ps -q | head -1)")),
            (
                "rke2",
                "crictl ps; ls /etc/kubernetes/manifests",
                Some(
                    "export PATH=$PATH:/var/lib/rancher/rke2/bin CRI_CONFIG_FILE=/var/lib/rancher/rke2/agent/etc/crictl.yaml; crictl ps; ls \
                    /var/lib/rancher/rke2/agent/pod-manifests",
                ),
            ),
            ("kubeadm", of_api, None),
        ] {
            assert_eq!(Command::parse(command).with_tools_of(distribution, true).render(), expected.unwrap_or(command));
        }
    }

    #[test]
    fn units_go_by_distribution_and_role() {
        let both = "systemctl status kubelet --no-pager; journalctl -u kubelet -n 50 --no-pager";
        for (distribution, controls, command, expected) in [
            ("k3s", Some(false), both, Some("systemctl status k3s-agent --no-pager; journalctl -u k3s-agent -n 50 --no-pager")),
            ("k3s", None, both, Some("systemctl status k3s k3s-agent --no-pager; journalctl -u k3s -u k3s-agent -n 50 --no-pager")),
            (
                "rke2",
                Some(true),
                both,
                Some("systemctl status rke2-server --no-pager; tail -n 50 /var/lib/rancher/rke2/agent/logs/kubelet.log"),
            ),
            (
                "k0s",
                Some(false),
                "journalctl -u kubelet --since '-30 min' | grep 'a b'",
                Some("journalctl -u k0sworker --since '-30 min' | grep 'a b'"),
            ),
            ("microk8s", None, "systemctl restart containerd", Some("systemctl restart snap.microk8s.daemon-containerd")),
            ("kubeadm", Some(true), both, None),
            ("k3s", None, "ls /var/lib/kubelet; ps aux | grep kubelet", None),
        ] {
            let mut fitted = Command::parse(command);
            for call in &mut fitted.calls {
                fit_unit(call, distribution, controls);
            }
            assert_eq!(fitted.render(), expected.unwrap_or(command));
        }
    }
}
