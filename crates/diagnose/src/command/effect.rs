//! Whether a command only reads. Unknown commands count as making changes.

use crate::command::Command;
use crate::command::call::{Role, Word, count_wrappers, without_options};

/// The condition under which a program is read-only.
#[derive(Clone, Copy)]
enum Reads {
    Always,
    /// Only with one of these subcommands: `get`, `config view`.
    With(&'static [&'static str]),
    /// Unless it has one of these words, or a long option that begins with one.
    Without(&'static [&'static str]),
}

use Reads::{Always, With, Without};

static PROGRAMS: &[(&[&str], Reads)] = &[
    (
        &["kubectl", "oc"],
        With(&[
            "adm node-logs",
            "adm top",
            "api-resources",
            "api-versions",
            "auth can-i",
            "auth whoami",
            "cluster-info",
            "config current-context",
            "config get-clusters",
            "config get-contexts",
            "config view",
            "describe",
            "diff",
            "events",
            "explain",
            "kustomize",
            "get",
            "logs",
            "options",
            "port-forward",
            "projects",
            "rollout history",
            "rollout status",
            "status",
            "top",
            "version",
            "wait",
            "whoami",
        ]),
    ),
    (&["kubeadm"], With(&["certs check-expiration", "config images list", "config print", "token list", "upgrade plan", "version"])),
    (&["etcdctl"], With(&["alarm list", "endpoint", "get", "member list", "version"])),
    (
        &["crictl", "docker", "nerdctl", "podman"],
        With(&["build", "buildx build", "images", "info", "inspect", "inspecti", "inspectp", "logs", "pods", "ps", "stats", "version"]),
    ),
    (&["ctr"], With(&["version"])),
    (&["containerd"], With(&["config default", "config dump", "--version"])),
    (&["helm"], With(&["get", "history", "list", "ls", "pull", "show", "status", "template", "version"])),
    (&["calicoctl"], With(&["get", "node status", "ipam show", "version"])),
    (&["cilium"], With(&["status", "version"])),
    (&["argocd"], With(&["app diff", "app get", "app list", "version"])),
    (&["cmctl"], With(&["status", "version"])),
    (&["talosctl"], With(&["config info", "containers", "dmesg", "get", "health", "logs", "service", "version"])),
    (&["minikube"], With(&["ip", "logs", "profile list", "service", "status", "version"])),
    (&["kind"], With(&["get", "version"])),
    (&["aws"], With(&["eks describe-cluster", "eks list-clusters", "sso login", "sts get-caller-identity"])),
    (&["gcloud"], With(&["container clusters describe", "container clusters list", "compute forwarding-rules list"])),
    (&["az"], With(&["aks list", "aks show"])),
    (&["systemctl"], With(&["cat", "is-active", "is-enabled", "list-units", "show", "status"])),
    (&["timedatectl"], With(&["", "show", "status", "timesync-status"])),
    (&["chronyc"], With(&["sources", "sourcestats", "tracking"])),
    (&["journalctl"], Without(&["--rotate", "--vacuum"])),
    (&["ip"], Without(&["add", "append", "change", "del", "delete", "flush", "replace", "set"])),
    (&["sysctl"], Without(&["-p", "-w", "--load", "--system", "="])),
    (&["iptables", "ip6tables"], Without(&["-A", "-D", "-F", "-I", "-N", "-P", "-R", "-X", "-Z"])),
    (&["curl"], Without(&["-d", "-F", "-o", "-O", "-T", "-X", "--data", "--form", "--output", "--remote-name", "--request", "--upload"])),
    (&["openssl"], Without(&["-out"])),
    (&["fuser"], Without(&["-k", "--kill"])),
    (&["runc"], With(&["list", "state", "--version"])),
    (&["command"], With(&["-v", "-V"])),
    (&["zpool", "zfs"], With(&["get", "list", "status"])),
    (&["linkerd"], With(&["check", "version"])),
    (&["velero"], Without(&["create", "delete", "install", "uninstall"])),
    (&["find"], Without(&["-delete", "-exec"])),
    (&["sed"], Without(&["-i", "--in-place"])),
    (&["dmesg"], Without(&["-c", "-C", "--clear"])),
    (
        &[
            "aa-status",
            "ausearch",
            "awk",
            "base64",
            "cat",
            "cut",
            "date",
            "df",
            "dig",
            "du",
            "echo",
            "env",
            "export",
            "findmnt",
            "free",
            "getent",
            "grep",
            "head",
            "hostname",
            "id",
            "iostat",
            "jq",
            "less",
            "ls",
            "lsblk",
            "lsmod",
            "lvs",
            "nc",
            "nslookup",
            "nvidia-smi",
            "ping",
            "printf",
            "ps",
            "Select-String",
            "sha256sum",
            "sort",
            "ss",
            "stat",
            "systemd-detect-virt",
            "tail",
            "test",
            "tr",
            "uname",
            "uniq",
            "uptime",
            "vmstat",
            "wc",
            "for",
            "done",
        ],
        Always,
    ),
    // They always make changes. They are listed so that `is_known` knows them.
    (
        &[
            "chmod",
            "chown",
            "cp",
            "eksctl",
            "fsck",
            "git",
            "install",
            "kill",
            "mkdir",
            "modprobe",
            "mount",
            "mv",
            "reboot",
            "rm",
            "swapoff",
            "swapon",
            "systemd-resolve",
            "tee",
            "umount",
            "xfs_repair",
        ],
        With(&["--show"]),
    ),
];

impl Command {
    /// Whether it changes the cluster, a node or a file.
    pub(crate) fn is_mutating(&self) -> bool {
        let writes = |word: &Word| word.role == Role::Written && word.text != "/dev/null";
        self.calls.iter().any(|call| call.words.iter().any(writes) || !reads(&call.arguments()))
    }

    /// Whether words from a sentence are a command: `kubectl uncordon`, not `connection refused`.
    pub fn is_known(&self) -> bool {
        let program = self.first().and_then(|call| call.arguments().first().copied());
        self.words().nth(1).is_some() && program.and_then(reads_when).is_some()
    }
}

fn reads_when(program: &str) -> Option<Reads> {
    PROGRAMS.iter().find(|(names, _)| names.contains(&program)).map(|(_, reads)| *reads)
}

/// Whether a program with its arguments only reads.
fn reads(call: &[&str]) -> bool {
    let Some((&program, words)) = call.split_first() else { return true };
    if words.iter().any(|it| it.starts_with("--dry-run") && !it.ends_with("=none")) {
        return true;
    }
    match reads_when(program) {
        Some(Always) => true,
        Some(Without(some)) => !words.iter().any(|word| {
            some.iter().any(|it| word == it || it.starts_with("--") && word.starts_with(it) || *it == "=" && word.contains('='))
        }),
        Some(With(some)) => {
            // `kubectl exec POD -- COMMAND`
            if let ("kubectl" | "oc", Some(at)) = (program, words.iter().position(|it| *it == "--"))
                && words.iter().take(at).any(|it| *it == "exec")
            {
                let inner = words.get(at + 1..).unwrap_or_default();
                return reads(inner.get(count_wrappers(inner.iter().copied())..).unwrap_or_default());
            }
            // A lone option, such as `--version`, acts as the verb.
            let verbs = if words.len() == 1 { words.concat() } else { without_options(words).join(" ") };
            some.iter().any(|it| verbs == *it || verbs.strip_prefix(it).is_some_and(|rest| rest.starts_with(' ')))
        }
        None => false,
    }
}

#[cfg(test)]
mod tests {
    use crate::command::Command;

    #[test]
    fn what_only_reads() {
        for command in [
            "kubectl -n shop get pods -o wide | grep -v Running 2>/dev/null",
            "kubectl --context a auth can-i delete pods",
            "kubectl exec -n kube-system etcd-cp-1 -- etcdctl --cacert=ca.crt endpoint status -w table",
            "kubectl rollout history deployment web",
            "kubectl apply --dry-run=server -f web.yaml",
            "crictl logs --tail 20 $(crictl ps -a -q --name etcd | head -1) 2>&1",
            "ip route; ip -br addr; timedatectl",
            "kubectl api-resources -o name | xargs -n1 kubectl get -n shop --ignore-not-found",
            "sysctl fs.inotify",
            "k3s crictl ps -a",
            "for it in a b; do cat $it; done",
        ] {
            assert!(!Command::parse(command).is_mutating(), "{command}");
        }
    }

    #[test]
    fn what_changes_something() {
        for command in [
            "kubectl -n shop delete pod web-1",
            "kubectl --context get delete pod web-1",
            "kubectl get pod web-1 -o yaml > web.yaml",
            "kubectl get pods -o name | xargs kubectl delete",
            "kubectl exec web-1 -- rm -rf /data",
            "kubectl rollout restart deployment web",
            "kubectl taint node a b=c:NoExecute",
            "oc adm drain a",
            "sudo systemctl restart kubelet",
            "etcdctl defrag",
            "kubeadm reset",
            "ip link delete cni0",
            "sysctl -w net.ipv4.ip_forward=1",
            "sysctl fs.inotify.max_user_instances=512",
            "echo $(rm a)",
            "a-program-that-nobody-knows",
        ] {
            assert!(Command::parse(command).is_mutating(), "{command}");
        }
    }

    #[test]
    fn commands_in_a_sentence() {
        for (text, expected) in [
            ("kubectl uncordon a", true),
            ("sudo rm a", true),
            ("connection refused", false),
            ("node not found", false),
            ("default", false),
        ] {
            assert_eq!(Command::parse(text).is_known(), expected, "{text}");
        }
    }
}
