//! The parsed command line of kubectl: verb, resources, namespace, filters.

use crate::base::kind::Kind;
use crate::ingest::command::{Command, is_wrapper, program, takes_value};
use crate::parse::cell::is_name;

/// A parsed kubectl command.
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command line")]
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct KubectlCommand {
    /// The program, as typed: `kubectl`, `oc`, `helm`; empty if no command is visible.
    pub program: String,
    /// `get`, `describe`, `cluster-info`, …; empty for other programs.
    pub verb: String,
    /// Resources, by their plural names: `["pods", "services"]`.
    pub resources: Vec<String>,
    /// The object names in the command.
    pub names: Vec<String>,
    /// The namespace of `-n`.
    pub namespace: Option<String>,
    /// `-A`.
    pub all_namespaces: bool,
    /// Whether a selector, field selector or pipe may have left objects out.
    pub filtered: bool,
    /// The word of `grep` if that is the only filter; empty for `-l`.
    pub by: Option<String>,
    /// `cluster-info dump`.
    pub dump: bool,
    /// The container of `-c`.
    pub container: Option<String>,
    /// `--no-headers`.
    pub no_headers: bool,
    /// `-o jsonpath=…` and the like, which print values, not objects.
    pub values: bool,
    /// The context, kubeconfig or server in the command.
    pub context: Option<String>,
    /// The flags that select cluster and user, with their values as typed: see `ACCESS`.
    pub access: Vec<(String, String)>,
    /// The program, if it is known to print something other than kubectl output.
    pub foreign: Option<String>,
}

/// The plural name of a resource, from any of its names: `po`, `pod`, `deployment.apps`.
pub fn plural(name: &str) -> String {
    match Kind::parse(name) {
        // Keep unknown names as typed.
        Kind::Other(_) => name.to_owned(),
        kind => kind.plural().to_owned(),
    }
}

/// Programs with output of their own. Others (`cat`, `ssh`, a script, an alias) may print kubectl output.
const FOREIGN_PROGRAMS: &[&str] = &[
    "docker",
    "crictl",
    "nerdctl",
    "podman",
    "helm",
    "systemctl",
    "journalctl",
    "kubeadm",
    "etcdctl",
    "terraform",
    "eksctl",
    "gcloud",
    "aws",
    "az",
    "ls",
    "ll",
    "df",
    "du",
    "free",
    "ps",
    "ip",
    "ifconfig",
    "ss",
    "netstat",
    "curl",
    "ping",
    "nslookup",
    "dig",
    "uname",
    "date",
    "hostname",
    "calicoctl",
    "cilium",
    "istioctl",
    "git",
    "make",
    "apt",
    "apt-get",
    "yum",
    "dnf",
    "pip",
    "npm",
    "go",
    "iptables",
    "mount",
    "lsblk",
    "top",
    "uptime",
    "kind",
];
/// Flags without which the next command would go to another cluster, or as another user. Not `--server`: with it, kubectl hands the
/// user's own credentials to whatever address a text names.
const ACCESS: &[&str] = &["--context", "--kubeconfig", "--cluster", "--as", "--as-group"];
/// Output formats with a template.
const VALUES: &[&str] = &["jsonpath", "go-template", "template", "custom-columns"];
/// Programs that show the logs of several pods.
const TAILS: &[&str] = &["stern", "kubetail", "kail"];
/// Pipes that keep every line.
const HARMLESS_PIPES: &[&str] = &["cat", "tee", "less", "more", "sort", "column", "nl"];

impl KubectlCommand {
    /// Reads the words of a command.
    pub fn parse(command: &Command) -> Self {
        let before = |word: &&str| is_wrapper(word) || word.starts_with(|c: char| c.is_ascii_digit());
        let mut words = command.words.iter().map(String::as_str).skip_while(before).peekable();
        let tool = program(words.next().unwrap_or_default());
        match tool {
            "kubectl" | "Kubectl" | "oc" | "k" | "kubecolor" | "microk8s.kubectl" => {}
            "microk8s" | "k3s" | "k0s" | "minikube" => while words.next_if(|word| matches!(*word, "kubectl" | "kc" | "--")).is_some() {},
            // `ssh cp-1 kubectl get nodes`, `docker exec kind-control-plane kubectl get nodes`.
            _ if words.clone().any(|word| program(word) == "kubectl") => {
                words.find(|word| program(word) == "kubectl");
            }
            other => {
                return Self::of_other_program(other, &words.collect::<Vec<_>>());
            }
        }
        let mut parsed = Self { program: tool.to_owned(), ..Self::default() };
        let mut place: Vec<(&str, &str)> = Vec::new();
        // `KUBECONFIG=staging.yaml kubectl get pods`
        if let Some((_, file)) = command.words.iter().map_while(|word| word.split_once('=')).find(|(name, _)| *name == "KUBECONFIG") {
            place.push(("--kubeconfig", file));
            parsed.access.push(("--kubeconfig".to_owned(), file.to_owned()));
        }
        let mut plain = Vec::new();
        while let Some(word) = words.next() {
            if !word.starts_with('-') || word == "-" {
                plain.push(word);
                continue;
            }
            let (flag, value) = match word.split_once('=') {
                Some((flag, value)) => (flag, Some(value)),
                None if takes_value(word, plain.first().copied().unwrap_or_default()) => (word, words.next()),
                // -nkube-system, -owide
                None if word.len() > 2
                    && !word.starts_with("--")
                    && ["-n", "-o", "-l", "-L"].contains(&word.get(..2).unwrap_or_default()) =>
                {
                    (word.get(..2).unwrap_or_default(), word.get(2..))
                }
                None => (word, None),
            };
            if let Some(value) = value.filter(|it| ACCESS.contains(&flag) && !it.is_empty()) {
                parsed.access.push((flag.to_owned(), value.to_owned()));
            }
            match flag {
                "-n" | "--namespace" => parsed.namespace = value.filter(|it| is_name(it)).map(str::to_owned),
                "-A" | "--all-namespaces" => parsed.all_namespaces = value != Some("false"),
                "-l" | "--selector" | "--field-selector" => {
                    parsed.by = Some(String::new()).filter(|_| !parsed.filtered && flag != "--field-selector");
                    parsed.filtered = true;
                }
                "-c" | "--container" => parsed.container = value.map(str::to_owned),
                "-o" | "--output" => parsed.values = value.is_some_and(|it| VALUES.iter().any(|form| it.starts_with(form))),
                "--no-headers" => parsed.no_headers = value != Some("false"),
                "--context" | "--kubeconfig" | "-s" | "--server" | "--cluster" => place.extend(value.map(|value| (flag, value))),
                _ => {}
            }
        }
        // Two kubeconfigs may both call their context `admin`.
        place.sort_unstable();
        let place: Vec<&str> = place.into_iter().map(|(_, value)| value).collect();
        parsed.context = Some(place.join(", ")).filter(|it| !it.is_empty());
        for pipe in command.pipes.iter().filter(|pipe| !pipe.split_whitespace().next().is_some_and(|tool| HARMLESS_PIPES.contains(&tool))) {
            let word = pipe.trim().strip_prefix("grep ").map(|it| it.trim_start_matches("-i ").trim_matches(['"', '\'', ' ']));
            parsed.by = word.filter(|it| !parsed.filtered && is_name(it)).map(str::to_owned);
            parsed.filtered = true;
        }
        let mut plain = plain.into_iter();
        parsed.verb = plain.next().unwrap_or_default().to_owned();
        parsed.dump = parsed.verb == "cluster-info" && plain.clone().any(|word| word == "dump");
        if matches!(parsed.verb.as_str(), "get" | "describe" | "top" | "delete" | "edit") {
            parsed.read_objects(plain);
        } else if matches!(parsed.verb.as_str(), "logs" | "log") {
            // `logs POD`, `logs deployment/web`, and in old releases `logs POD CONTAINER`.
            let mut plain = plain.map(str::to_owned);
            let pod = plain.next().map(|it| it.trim_start_matches("pod/").trim_start_matches("pods/").to_owned());
            parsed.names.extend(pod);
            parsed.container = parsed.container.or_else(|| plain.next());
        }
        parsed
    }

    /// A command of a program other than kubectl, with the words after its name.
    fn of_other_program(program: &str, words: &[&str]) -> Self {
        let is_tail = TAILS.contains(&program);
        let renders = words.contains(&"template") || words.array_windows().any(|pair| matches!(pair, ["get", "manifest" | "hooks"]));
        let verb = match program {
            // `docker logs`, `crictl logs`, and programs that only show logs.
            _ if is_tail || words.first() == Some(&"logs") => "logs",
            "helm" if renders => "template",
            _ => "",
        };
        let flagged = words.array_windows().find(|[flag, _]| matches!(*flag, "-n" | "--namespace")).map(|[_, value]| *value);
        let namespace = flagged.or_else(|| words.iter().find_map(|word| word.strip_prefix("--namespace=")));
        Self {
            program: program.to_owned(),
            foreign: FOREIGN_PROGRAMS.contains(&program).then(|| program.to_owned()),
            verb: verb.to_owned(),
            namespace: namespace.filter(|it| is_tail && is_name(it)).map(str::to_owned),
            ..Self::default()
        }
    }

    /// `pods a b`, `pods,svc`, `pod/a node/b`.
    fn read_objects<'a>(&mut self, mut plain: impl Iterator<Item = &'a str>) {
        let Some(first) = plain.next() else { return };
        for part in first.split(',') {
            let (resource, name) = part.split_once('/').map_or((part, None), |(resource, name)| (resource, Some(name)));
            self.add(resource);
            self.names.extend(name.map(str::to_owned));
        }
        for word in plain {
            match word.split_once('/') {
                Some((resource, name)) => {
                    self.add(resource);
                    self.names.push(name.to_owned());
                }
                None => self.names.push(word.to_owned()),
            }
        }
    }

    fn add(&mut self, resource: &str) {
        let plural = plural(resource);
        if !self.resources.contains(&plural) {
            self.resources.push(plural);
        }
    }

    /// Whether kubectl output may follow.
    pub fn may_show_kubectl(&self) -> bool {
        self.foreign.is_none()
    }

    /// Whether objects in YAML may follow: also after `helm template` and `helm get manifest`.
    pub(crate) fn may_show_manifests(&self) -> bool {
        self.may_show_kubectl() || self.verb == "template"
    }

    /// Whether the command follows the logs of several pods, as a standalone program or as a kubectl plugin.
    pub(crate) fn is_tail(&self) -> bool {
        TAILS.contains(&self.program.as_str()) || matches!(self.verb.as_str(), "stern" | "tail")
    }

    /// The resource, if it is only one.
    pub fn resource(&self) -> Option<&str> {
        match self.resources.as_slice() {
            [one] if one != "all" => Some(one),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::span::Span;

    fn parsed(typed: &str) -> KubectlCommand {
        KubectlCommand::parse(&Command::parse(typed, Span::default()))
    }

    #[test]
    fn namespaces_and_resources() {
        let it = parsed("kubectl get pods -n kube-system");
        assert_eq!(
            (it.verb.as_str(), it.resource(), it.namespace.as_deref(), it.filtered),
            ("get", Some("pods"), Some("kube-system"), false)
        );
        let it = parsed("sudo k3s kubectl -nkube-system get po,svc -owide");
        assert_eq!((it.resources, it.namespace.as_deref()), (vec!["pods".to_owned(), "services".to_owned()], Some("kube-system")));
        let it = parsed("kubectl describe pod kube-apiserver-a    -n kube-system");
        assert_eq!((it.resource(), it.names.as_slice()), (Some("pods"), ["kube-apiserver-a".to_owned()].as_slice()));
        assert!(parsed("kubectl get pods --all-namespaces").all_namespaces);
        assert_eq!(parsed("oc get pod/a node/b").resources, ["pods", "nodes"]);
        assert_eq!(parsed("ssh cp-1 sudo kubectl get no").resource(), Some("nodes"));
        let it = parsed("kubectl logs -f web-1 -c proxy --tail 20");
        assert_eq!((it.names.as_slice(), it.container.as_deref()), (["web-1".to_owned()].as_slice(), Some("proxy")));
        assert_eq!(parsed("cluster/kubectl.sh get events | grep OOM").resource(), Some("events"));
        assert_eq!(parsed("kubectl --context=prod get po").context.as_deref(), Some("prod"));
    }

    #[test]
    fn how_a_cluster_was_reached() {
        for (typed, context, access) in [
            ("kubectl --context=prod get po", "prod", "--context prod"),
            ("kubectl get po --as bob --context 'my prod'", "my prod", "--as bob --context my prod"),
            ("kubectl --kubeconfig b.yaml --context admin get po", "admin, b.yaml", "--kubeconfig b.yaml --context admin"),
            ("KUBECONFIG=b.yaml kubectl get po", "b.yaml", "--kubeconfig b.yaml"),
            ("kubectl -s https://example.com --token x get po", "https://example.com", ""),
        ] {
            let it = parsed(typed);
            let flags: Vec<String> = it.access.iter().map(|(flag, value)| format!("{flag} {value}")).collect();
            assert_eq!((it.context.as_deref(), flags.join(" ").as_str()), (Some(context), access), "{typed}");
        }
    }

    #[test]
    fn filters_make_a_list_a_lower_bound() {
        for typed in [
            "kubectl get po -l app=x",
            "kubectl get po --field-selector=status.phase=Running",
            "kubectl get po -A | grep web",
            "kubectl get po | head -3",
        ] {
            assert!(parsed(typed).filtered, "{typed}");
        }
        for typed in ["kubectl get po | cat", "kubectl get po --sort-by=.metadata.name", "kubectl get po > all.txt"] {
            assert!(!parsed(typed).filtered, "{typed}");
        }
    }

    #[test]
    fn other_programs_are_foreign() {
        assert_eq!(parsed("docker ps").foreign.as_deref(), Some("docker"));
        assert_eq!(parsed("cat nodes.txt").foreign, None);
    }
}
