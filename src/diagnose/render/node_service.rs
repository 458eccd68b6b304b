//! The names and logs of kubelet and container runtime by distribution. Rules write commands for a node of kubeadm
//! (`systemctl status kubelet`, `crictl ps`), and k3s, RKE2, k0s, `MicroK8s` and Talos differ.

use crate::diagnose::render::shell::{Role, Word, shell_words};
use crate::model::cluster::Cluster;

/// A node service in one distribution.
struct Service {
    distribution: &'static str,
    /// The unit of kubeadm.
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

/// The command for that node, or for a sentence if `node` is empty; `None` if it works as it is.
pub fn on_node(cluster: &Cluster, node: &str, command: &str) -> Option<String> {
    let distribution = cluster.distribution.as_ref()?.value.as_str();
    let elsewhere = of_tools(distribution, !node.is_empty(), command);
    let listed = cluster.nodes.get(node).filter(|it| it.roles_seen.is_some());
    let controls = listed.map(|it| it.roles.iter().any(|role| role != "worker")).or_else(|| runs_server(cluster, node));
    // A unit that the text shows exists, whatever the distribution usually has.
    let is_shown = |words: &[&str]| cluster.provenance.units.iter().any(|unit| words.contains(&unit.name.as_str()));
    let translate = |words: &[&str]| of_unit(distribution, controls, words).filter(|_| !is_shown(words));
    translated(elsewhere.as_deref().unwrap_or(command), &translate).or(elsewhere)
}

/// Whether a host runs the server or the agent of its distribution, by the unit that the text shows there.
fn runs_server(cluster: &Cluster, host: &str) -> Option<bool> {
    let mut units = cluster.provenance.units.iter().filter(|unit| unit.host.as_deref().is_none_or(|own| own == host));
    units.find_map(|unit| SERVICES.iter().find_map(|it| it.units.iter().position(|name| *name == unit.name))).map(|at| at == 0)
}

fn runs_crictl(line: &str) -> bool {
    shell_words(line).iter().any(|it| it.role == Role::Program && it.text == "crictl")
}

/// `crictl` and the directories of kubeadm; `whole` unless the command stands in a sentence.
/// Source: `docs.k3s.io/cli`, `docs.rke2.io/reference/cli_tools`.
fn of_tools(distribution: &str, whole: bool, line: &str) -> Option<String> {
    let components = ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd"];
    let service = SERVICES.iter().find(|it| it.distribution == distribution)?;
    if distribution == "rke2" {
        let own = line
            .replace("/etc/kubernetes/manifests", "/var/lib/rancher/rke2/agent/pod-manifests")
            .replace("/var/lib/etcd", "/var/lib/rancher/rke2/server/db/etcd");
        let tools = "PATH=$PATH:/var/lib/rancher/rke2/bin CRI_CONFIG_FILE=/var/lib/rancher/rke2/agent/etc/crictl.yaml";
        let own = if whole && runs_crictl(line) { format!("export {tools}; {own}") } else { own };
        return (own != line).then_some(own);
    }
    if !runs_crictl(line) {
        return None;
    }
    match distribution {
        // The others run the control plane as processes of one service, not in containers.
        _ if components.iter().any(|it| line.contains(it)) => Some(format!("journalctl -u {} -n 50 --no-pager", service.units[0])),
        "k3s" => Some(line.replace("crictl ", "k3s crictl ")),
        _ => None,
    }
}

/// The command for Talos, which has no shell; `None` if it is not about a service.
pub fn of_talos(cluster: &Cluster, node: &str, command: &str) -> Option<String> {
    cluster.distribution.as_ref().filter(|it| it.value == "talos")?;
    let address = cluster.nodes.get(node).and_then(|it| it.internal_ip.as_ref()).map_or(node, |it| it.value.as_str());
    if runs_crictl(command) {
        return Some(format!("talosctl -n {address} containers -k"));
    }
    translated(command, &|words| {
        let name = words.iter().find(|it| matches!(**it, "kubelet" | "containerd"))?;
        // Kubernetes uses a second containerd there.
        let name = if *name == "containerd" { "cri" } else { name };
        match words {
            ["systemctl", "status", ..] => Some(format!("talosctl -n {address} service {name}")),
            ["journalctl", ..] => {
                let tail = lines(words).map_or_else(String::new, |it| format!(" --tail {it}"));
                Some(format!("talosctl -n {address} logs {name}{tail}"))
            }
            _ => None,
        }
    })
}

fn of_unit(distribution: &str, controls: Option<bool>, words: &[&str]) -> Option<String> {
    let find = |word: &str| SERVICES.iter().find(|it| it.distribution == distribution && it.name == word);
    let it = words.iter().find_map(|word| find(word))?;
    let journal = match words {
        ["systemctl", ..] => false,
        ["journalctl", ..] => true,
        _ => return None,
    };
    if journal && !it.log.is_empty() {
        return Some(lines(words).map_or_else(|| format!("cat {}", it.log), |count| format!("tail -n {count} {}", it.log)));
    }
    let [server, agent] = it.units;
    let both = if journal { format!("{server} -u {agent}") } else { format!("{server} {agent}") };
    let unit = match controls {
        Some(true) => server,
        Some(false) => agent,
        None if server == agent => server,
        None => &both,
    };
    let quoted = |word: &str| if word.contains(' ') { format!("'{word}'") } else { word.to_owned() };
    Some(words.iter().map(|word| if *word == it.name { unit.to_owned() } else { quoted(word) }).collect::<Vec<_>>().join(" "))
}

/// The value of `-n` in a `journalctl` command.
fn lines<'a>(words: &[&'a str]) -> Option<&'a str> {
    words.iter().skip_while(|it| **it != "-n").nth(1).copied()
}

/// Replaces some of the commands in a command line.
fn translated(line: &str, with: &dyn Fn(&[&str]) -> Option<String>) -> Option<String> {
    let (mut out, mut from) = (String::new(), 0);
    for one in shell_words(line).chunk_by(|_, next| next.role != Role::Program) {
        let one: Vec<&Word> = one.iter().take_while(|it| matches!(it.role, Role::Program | Role::Argument)).collect();
        let texts: Vec<&str> = one.iter().map(|it| it.text.as_str()).collect();
        if let (Some(first), Some(last), Some(other)) = (one.first(), one.last(), with(&texts)) {
            out += line.get(from..first.end - first.text.len())?;
            out += &other;
            from = last.end;
        }
    }
    (from > 0).then(|| out + line.get(from..).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::{of_tools, of_unit, translated};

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
            assert_eq!(of_tools(distribution, true, command).as_deref(), expected, "{command}");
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
            assert_eq!(translated(command, &|words| of_unit(distribution, controls, words)).as_deref(), expected, "{command}");
        }
    }
}
