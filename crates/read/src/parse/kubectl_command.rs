//! What a command asks kubectl for: the resources, their namespace and their cluster.

use porthole_base::command_line::clients::is_tool;
use porthole_base::command_line::{CommandLine, LOG_VIEWERS, without_pod_kind};
use porthole_base::kind::Kind;

use crate::ingest::command::Command;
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
const ACCESS: &[&str] = &["context", "kubeconfig", "cluster", "as", "as-group"];
/// Output formats with a template.
const VALUES: &[&str] = &["jsonpath", "go-template", "template", "custom-columns"];

impl KubectlCommand {
    /// Reads the words of a command.
    pub(crate) fn parse(command: &Command) -> Self {
        Self::new(&CommandLine::from_words(&command.words, command.pipes.clone()))
    }

    pub fn new(line: &CommandLine) -> Self {
        let namespace = line.option("namespace").filter(|name| is_name(name)).map(str::to_owned);
        let mut command = Self { program: line.launcher.clone(), verb: line.verb.clone(), filtered: line.is_filtered(), ..Self::default() };
        let mut operands = line.operands.iter().map(String::as_str);
        if !is_tool(&line.program) {
            if line.program == "helm"
                && matches!((operands.next(), operands.next()), (Some("template"), _) | (Some("get"), Some("manifest" | "hooks")))
            {
                command.verb = "template".to_owned();
            }
            command.foreign = FOREIGN_PROGRAMS.contains(&line.launcher.as_str()).then(|| line.launcher.clone());
            command.namespace = namespace.filter(|_| command.is_tail());
            return command;
        }
        command.namespace = namespace;
        command.all_namespaces = line.has("all-namespaces");
        command.by = only_filter(line);
        command.container = line.option("container").map(str::to_owned);
        command.no_headers = line.has("no-headers");
        command.values = line.option("output").is_some_and(|format| VALUES.iter().any(|form| format.starts_with(form)));
        // Two kubeconfigs may both call their context `admin`.
        let place: Vec<&str> = ["cluster", "context", "kubeconfig", "server"].iter().filter_map(|name| line.option(name)).collect();
        command.context = Some(place.join(", ")).filter(|place| !place.is_empty());
        for (name, value) in line.options.iter().filter(|(name, value)| ACCESS.contains(&&**name) && !value.is_empty()) {
            command.access.push((format!("--{name}"), value.clone()));
        }
        match line.verb.as_str() {
            "cluster-info" => command.dump = line.has_operand("dump"),
            "get" | "describe" | "top" | "delete" | "edit" => command.read_objects(line.option("raw").into_iter().chain(operands)),
            // `logs POD`, `logs deployment/web`, and in old releases `logs POD CONTAINER`.
            "logs" => {
                command.names.extend(operands.next().map(|target| without_pod_kind(target).to_owned()));
                command.container = command.container.or_else(|| operands.next().map(str::to_owned));
            }
            _ => {}
        }
        command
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
    pub(crate) fn may_show_kubectl(&self) -> bool {
        self.foreign.is_none()
    }

    /// Whether objects in YAML may follow: also after `helm template` and `helm get manifest`.
    pub(crate) fn may_show_manifests(&self) -> bool {
        self.may_show_kubectl() || self.verb == "template"
    }

    /// Whether the command follows the logs of several pods, as a standalone program or as a kubectl plugin.
    pub(crate) fn is_tail(&self) -> bool {
        LOG_VIEWERS.contains(&self.program.as_str()) || matches!(self.verb.as_str(), "stern" | "tail")
    }

    /// The resource, if it is only one.
    pub fn resource(&self) -> Option<&str> {
        match self.resources.as_slice() {
            [one] if one != "all" => Some(one),
            _ => None,
        }
    }
}

/// The value of [`KubectlCommand::by`].
fn only_filter(line: &CommandLine) -> Option<String> {
    let filters: Vec<&str> = line.filtering_options().chain(line.filtering_pipes()).collect();
    let [filter] = filters[..] else { return None };
    if filter == "selector" {
        return Some(String::new());
    }
    let word = filter.strip_prefix("grep ")?.trim_start_matches("-i ").trim_matches(['"', '\'', ' ']);
    is_name(word).then(|| word.to_owned())
}

#[cfg(test)]
mod tests {
    use porthole_base::span::Span;

    use super::*;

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
            "kubectl get po -lapp=x",
            "kubectl get -f web.yaml",
            "kubectl get po --only-some",
            "cat pods.txt | grep web",
            "kubectl get po --field-selector=status.phase=Running",
            "kubectl get po -A | grep web",
            "kubectl get po | head -3",
        ] {
            assert!(parsed(typed).filtered, "{typed}");
        }
        for typed in
            ["kubectl get po | cat", "kubectl get po --sort-by=.metadata.name", "kubectl get po > all.txt", "kgp -Aowide 2>&1 || true"]
        {
            assert!(!parsed(typed).filtered, "{typed}");
        }
    }

    #[test]
    fn other_programs_are_foreign() {
        assert_eq!(parsed("docker ps").foreign.as_deref(), Some("docker"));
        assert_eq!(parsed("cat nodes.txt").foreign, None);
    }
}
