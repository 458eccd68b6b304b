//! What a command asks kubectl for: the resources, their namespace and their cluster.

use super::clients::is_tool;
use super::{CommandLine, LOG_VIEWERS, without_pod_kind};
use crate::kind::plural;
use crate::strings::is_name;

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

impl CommandLine {
    /// Fills in the fields from `is_foreign` to `access`.
    pub(super) fn read_target(&mut self) {
        let is_client = is_tool(&self.program);
        self.namespace = self.option("namespace").filter(|name| is_name(name) && (is_client || self.is_tail())).map(str::to_owned);
        if !is_client {
            self.is_foreign = FOREIGN_PROGRAMS.contains(&self.launcher.as_str());
            return;
        }
        self.container = self.option("container").map(str::to_owned);
        // Two kubeconfigs may both call their context `admin`.
        let place: Vec<&str> = ["cluster", "context", "kubeconfig", "server"].iter().filter_map(|name| self.option(name)).collect();
        self.context = Some(place.join(", ")).filter(|place| !place.is_empty());
        for (name, value) in self.options.iter().filter(|(name, value)| ACCESS.contains(&&**name) && !value.is_empty()) {
            self.access.push((format!("--{name}"), value.clone()));
        }
        match self.verb.as_str() {
            "get" | "describe" | "top" | "delete" | "edit" => {
                (self.resources, self.names) = objects(self.option("raw").into_iter().chain(self.operands.iter().map(String::as_str)));
            }
            // `logs POD`, `logs deployment/web`, and in old releases `logs POD CONTAINER`.
            "logs" => {
                self.names.extend(self.operands.first().map(|target| without_pod_kind(target).to_owned()));
                self.container = self.container.take().or_else(|| self.operands.get(1).cloned());
            }
            _ => {}
        }
    }

    /// The resource, if it is only one.
    pub fn resource(&self) -> Option<&str> {
        match self.resources.as_slice() {
            [one] if one != "all" => Some(one),
            _ => None,
        }
    }

    pub fn has_all_namespaces(&self) -> bool {
        self.has("all-namespaces") && is_tool(&self.program)
    }

    pub fn omits_headers(&self) -> bool {
        self.has("no-headers") && is_tool(&self.program)
    }

    /// `-o jsonpath=…` and the like print values, not objects.
    pub fn prints_values(&self) -> bool {
        self.option("output").is_some_and(|format| VALUES.iter().any(|form| format.starts_with(form))) && is_tool(&self.program)
    }

    pub fn is_dump(&self) -> bool {
        self.verb == "cluster-info" && self.has_operand("dump")
    }

    /// The word of `grep` if that is the only filter of a client's output; empty for `-l`.
    pub fn only_filter(&self) -> Option<&str> {
        let filters: Vec<&str> = self.filtering_options().chain(self.filtering_pipes()).collect();
        match filters[..] {
            _ if !is_tool(&self.program) => None,
            ["selector"] => Some(""),
            [filter] => {
                Some(filter.strip_prefix("grep ")?.trim_start_matches("-i ").trim_matches(['"', '\'', ' '])).filter(|word| is_name(word))
            }
            _ => None,
        }
    }

    /// The program, if it is known to print something other than kubectl output.
    pub fn foreign_program(&self) -> Option<&str> {
        self.is_foreign.then_some(&self.launcher)
    }

    pub fn may_show_kubectl(&self) -> bool {
        !self.is_foreign
    }

    /// Whether objects in YAML may follow: also after `helm template` and `helm get manifest`.
    pub fn may_show_manifests(&self) -> bool {
        let operand = |at: usize| self.operands.get(at).map_or("", String::as_str);
        !self.is_foreign || self.program == "helm" && matches!((operand(0), operand(1)), ("template", _) | ("get", "manifest" | "hooks"))
    }

    /// Whether the command follows the logs of several pods, as a standalone program or as a kubectl plugin.
    pub fn is_tail(&self) -> bool {
        LOG_VIEWERS.contains(&self.launcher.as_str()) || matches!(self.verb.as_str(), "stern" | "tail")
    }

    /// Whether both ask the same cluster for the same objects in the same form, whichever client runs them.
    pub fn has_target_of(&self, other: &Self) -> bool {
        let form =
            |line: &Self| [line.has_all_namespaces(), line.is_filtered(), line.is_dump(), line.omits_headers(), line.prints_values()];
        (&self.verb, &self.resources, &self.names, &self.container) == (&other.verb, &other.resources, &other.names, &other.container)
            && (&self.namespace, &self.context, &self.access) == (&other.namespace, &other.context, &other.access)
            && (&self.program, self.foreign_program()) == (&other.program, other.foreign_program())
            && (form(self), self.only_filter()) == (form(other), other.only_filter())
    }
}

/// The resources and the names in `pods a b`, `pods,svc` or `pod/a node/b`.
fn objects<'a>(mut words: impl Iterator<Item = &'a str>) -> (Vec<String>, Vec<String>) {
    let (mut resources, mut names) = (Vec::new(), Vec::new());
    let kinds = words.next().into_iter().flat_map(|first| first.split(','));
    for (word, is_kind) in kinds.map(|kind| (kind, true)).chain(words.map(|name| (name, false))) {
        let (resource, name) = match word.split_once('/') {
            Some((resource, name)) => (Some(resource), Some(name)),
            None if is_kind => (Some(word), None),
            None => (None, Some(word)),
        };
        resources.extend(resource.map(plural).filter(|resource| !resources.contains(resource)));
        names.extend(name.map(str::to_owned));
    }
    (resources, names)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn namespaces_and_resources() {
        let it = CommandLine::parse("kubectl get pods -n kube-system");
        assert_eq!(
            (it.verb.as_str(), it.resource(), it.namespace.as_deref(), it.is_filtered()),
            ("get", Some("pods"), Some("kube-system"), false)
        );
        let it = CommandLine::parse("sudo k3s kubectl -nkube-system get po,svc -owide");
        assert_eq!((it.resources, it.namespace.as_deref()), (vec!["pods".to_owned(), "services".to_owned()], Some("kube-system")));
        let it = CommandLine::parse("kubectl describe pod kube-apiserver-a    -n kube-system");
        assert_eq!((it.resource(), it.names.as_slice()), (Some("pods"), ["kube-apiserver-a".to_owned()].as_slice()));
        assert!(CommandLine::parse("kubectl get pods --all-namespaces").has_all_namespaces());
        assert_eq!(CommandLine::parse("oc get pod/a node/b").resources, ["pods", "nodes"]);
        assert_eq!(CommandLine::parse("ssh cp-1 sudo kubectl get no").resource(), Some("nodes"));
        let it = CommandLine::parse("kubectl logs -f web-1 -c proxy --tail 20");
        assert_eq!((it.names.as_slice(), it.container.as_deref()), (["web-1".to_owned()].as_slice(), Some("proxy")));
        assert_eq!(CommandLine::parse("cluster/kubectl.sh get events | grep OOM").resource(), Some("events"));
        assert_eq!(CommandLine::parse("kubectl --context=prod get po").context.as_deref(), Some("prod"));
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
            let it = CommandLine::parse(typed);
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
            assert!(CommandLine::parse(typed).is_filtered(), "{typed}");
        }
        for typed in
            ["kubectl get po | cat", "kubectl get po --sort-by=.metadata.name", "kubectl get po > all.txt", "kgp -Aowide 2>&1 || true"]
        {
            assert!(!CommandLine::parse(typed).is_filtered(), "{typed}");
        }
    }

    #[test]
    fn other_programs_are_foreign() {
        assert!(CommandLine::parse("docker ps").is_foreign);
        assert!(!CommandLine::parse("cat nodes.txt").is_foreign);
    }
}
