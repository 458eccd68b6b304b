//! The names under which people run kubectl, and quick tests for such a command. Every line of a text passes here, so nothing allocates.

use crate::command_line::options::takes_value;
use crate::kind::Kind;

const CLIENTS: [&str; 7] = ["kubectl", "Kubectl", "oc", "k", "kc", "kubecolor", "microk8s.kubectl"];
/// Programs that people also run inside a pod, to test a Service.
pub const NETWORK_CLIENTS: [&str; 13] =
    ["curl", "wget", "nc", "telnet", "ping", "nslookup", "dig", "grpcurl", "psql", "mysql", "mongosh", "redis-cli", "openssl"];
/// Programs that have kubectl as a subcommand, beside their own.
pub const DISTRIBUTIONS: [&str; 4] = ["microk8s", "k3s", "k0s", "minikube"];
/// Programs that run the rest of the line.
const WRAPPERS: [&str; 7] = ["sudo", "watch", "time", "command", "rlwrap", "env", "timeout"];

/// Programs whose own `get`, `describe` or `logs` looks like that of kubectl.
const OTHER_TOOLS: &str = "docker docker-compose podman nerdctl crictl ctr talosctl kind k3d helm flux argocd argo tkn velero calicoctl eksctl \
    kops clusterctl cf fly heroku pm2 aws az gcloud snap";
/// Aliases that include a verb. Source: the kubectl plugin of Oh My Zsh.
const ALIASES: [(&str, &str); 9] = [
    ("kgp", "get pods"),
    ("kgpa", "get pods -A"),
    ("kgs", "get services"),
    ("kgd", "get deployments"),
    ("kgno", "get nodes"),
    ("kgsec", "get secrets"),
    ("kdp", "describe pods"),
    ("kl", "logs"),
    ("klf", "logs -f"),
];

/// All kubectl subcommands. Source: `kubectl --help` of 1.34.
pub const VERBS: &[&str] = &[
    "create",
    "expose",
    "run",
    "set",
    "explain",
    "get",
    "edit",
    "delete",
    "rollout",
    "scale",
    "autoscale",
    "certificate",
    "cluster-info",
    "top",
    "cordon",
    "uncordon",
    "drain",
    "taint",
    "describe",
    "logs",
    "attach",
    "exec",
    "port-forward",
    "proxy",
    "cp",
    "auth",
    "debug",
    "events",
    "diff",
    "apply",
    "patch",
    "replace",
    "wait",
    "kustomize",
    "label",
    "annotate",
    "completion",
    "api-resources",
    "api-versions",
    "config",
    "plugin",
    "version",
    "options",
    "help",
];
/// Subcommands of old releases, of `oc`, of the distributions and of plugins.
const OTHER_VERBS: [&str; 7] = ["log", "adm", "status", "kubectl", "kc", "ns", "ctx"];
/// After "kubectl", these words usually continue a sentence.
const NOUNS: [&str; 5] = ["completion", "plugin", "options", "help", "proxy"];

/// A program's name without its path and file extension.
pub fn program(word: &str) -> &str {
    let name = word.rsplit(['/', '\\']).next().unwrap_or(word);
    let name = name.strip_suffix(".exe").unwrap_or(name);
    name.strip_suffix(".sh").unwrap_or(name)
}

/// Whether a program is kubectl under any name, or includes it.
pub fn is_tool(word: &str) -> bool {
    let name = program(word);
    CLIENTS.contains(&name) || DISTRIBUTIONS.contains(&name)
}

/// Whether a line is an interactive shell's reply that kubectl is not installed. For a script, the shell also prints a path or a line number.
pub fn is_missing_client(line: &str) -> bool {
    let Some((shell, reply)) = line.trim().split_once(": ") else { return false };
    let missing = reply.strip_suffix(": command not found").or_else(|| reply.strip_prefix("command not found: "));
    matches!(shell, "bash" | "-bash" | "zsh") && missing.is_some_and(|name| CLIENTS.contains(&name))
}

/// Whether a word may precede a command: `sudo`, `watch`, `time` or one of their options.
pub fn is_wrapper(word: &str) -> bool {
    WRAPPERS.contains(&word) || word.starts_with('-')
}

/// The number of words before the program: wrappers with their options and intervals, and assignments of variables.
pub(super) fn count_wrappers<'a>(words: impl Iterator<Item = &'a str>) -> usize {
    let (mut count, mut previous) = (0, "");
    for word in words {
        let is_value = previous == "-u" || (count > 0 && word.starts_with(|c: char| c.is_ascii_digit()));
        let after_name = word.trim_start_matches("$env:").trim_start_matches(|c: char| c.is_ascii_uppercase() || c == '_');
        let is_assignment = after_name.starts_with('=') && !word.starts_with('=');
        if !is_wrapper(word) && !is_value && !is_assignment {
            break;
        }
        (count, previous) = (count + 1, word);
    }
    count
}

/// Consumes arguments of kubectl up to the next one that is neither an option nor its value.
pub(super) fn next_operand<'a>(words: &mut impl Iterator<Item = &'a str>) -> Option<&'a str> {
    loop {
        let word = words.next()?;
        if !word.starts_with('-') {
            return Some(word);
        }
        if takes_value(word, "") {
            words.next();
        }
    }
}

pub(super) fn expand_alias(name: &str) -> Option<&'static str> {
    ALIASES.iter().find(|(alias, _)| *alias == name).map(|(_, arguments)| *arguments)
}

/// Whether a program manages containers, releases or clusters, but is no kubectl.
pub fn is_other_tool(name: &str) -> bool {
    OTHER_TOOLS.split(' ').any(|tool| tool == name)
}

/// Whether an unknown program is evidently the user's own alias, as in `prod get pods`.
pub(super) fn is_personal_alias(name: &str, arguments: &[&str]) -> bool {
    if is_other_tool(name) || is_tool(name) {
        return false;
    }
    let mut words = arguments.iter().copied();
    match (next_operand(&mut words), next_operand(&mut words)) {
        (Some("logs"), Some(_)) => true,
        (Some("get" | "describe"), Some(objects)) => {
            !matches!(Kind::parse(objects.split([',', '/']).next().unwrap_or_default()), Kind::Other(_) | Kind::Cluster)
        }
        _ => false,
    }
}

/// Whether these words begin with a client and one of its verbs. That distinguishes a command from a sentence about kubectl.
pub fn begins_with_client<'a>(words: impl Iterator<Item = &'a str> + Clone) -> bool {
    // Most lines of a log begin with a time, an address or a brace.
    if words.clone().next().is_none_or(|first| first.starts_with(|c: char| c.is_ascii_digit() || c == '{')) {
        return false;
    }
    let mut words = words.clone().skip(count_wrappers(words));
    words.next().is_some_and(is_tool)
        && next_operand(&mut words).is_some_and(|verb| (VERBS.contains(&verb) && !NOUNS.contains(&verb)) || OTHER_VERBS.contains(&verb))
}

/// The offset of the first word of a text that names a client and has an argument.
pub fn find_client(text: &str) -> Option<usize> {
    let mut offset = 0;
    for piece in text.split_inclusive([' ', '(', '`', '"', '\'', '$', '#', '>', ';', '|']) {
        if piece.strip_suffix(' ').is_some_and(|word| is_tool(word) || word.ends_with("kubectl") || expand_alias(word).is_some()) {
            return Some(offset);
        }
        offset += piece.len();
    }
    None
}
