//! What leaves of a typed command: its programs, subcommands and option names, kubectl's own arguments, the objects that it names, and
//! the host and route of a request. Any other argument could be data, and becomes a numbered mask, so that two runs still compare.

use std::collections::BTreeSet;
use std::ops::Range;

use porthole_base::command_line::clients::{is_other_tool, is_tool, is_wrapper, program};
use porthole_base::command_line::{CommandLine, LOG_VIEWERS};
use porthole_base::shell::{self, Token};
use porthole_read::parse::log::access::METHODS;
use porthole_redact::personal::private_values;
use porthole_redact::{MASK, replace_ranges};
use porthole_session::report::excerpt::FILTER;

use crate::redacted::requests::{Numbers, Requests};

/// Programs whose operands are hosts or URLs.
const NETWORK_CLIENTS: &str = "curl wget nc ncat telnet nslookup dig host ping traceroute";
/// These send no request, and their diagnosis depends on the name that they look up.
const RESOLVERS: &str = "nslookup dig host";
/// Programs whose plain arguments name units, files, releases or patterns, which the diagnosis reads.
const INSPECTING: &str = "systemctl journalctl service dmesg kubeadm kubectx kubens kubie istioctl linkerd cilium rke2 kustomize ssh cat ls df du \
    free ip ss netstat lsof ps stat mount sysctl iptables openssl grep egrep findstr tail head less sort wc tee";
/// The options of `curl` and `wget` whose value is sent to the server.
const DATA_OPTIONS: &str = "-b -d -u -e -A -F -H --cookie --user --referer --user-agent --form --header --json --post-data --data";
/// Folders that have no user's files.
const SYSTEM_FOLDERS: [&str; 8] = ["/etc", "/var", "/run", "/proc", "/sys", "/dev", "/opt", "/usr"];
/// A longer word after one dash may have a value attached.
const MAX_SHORT_OPTIONS: usize = 5;
const MAX_NUMBER_LEN: usize = 5;
/// Stands for a mask while a command is split into words, because a shell takes its brackets for redirections.
const MASK_AS_WORD: &str = "_redacted_";

#[derive(Default)]
pub(super) struct Commands {
    /// The words of the commands that name objects of the cluster.
    pub names: BTreeSet<String>,
    values: Numbers,
}

/// The position of a word in a command.
#[derive(Clone, Default)]
struct Position {
    /// Empty before the program.
    program: String,
    is_kubectl: bool,
    /// Whether its first word may be a subcommand. That of a script or of `echo` is data.
    has_subcommands: bool,
    /// The operands so far, with the subcommand.
    operands: Vec<String>,
    previous: String,
}

impl Position {
    /// Whether the next word is a program again, which this one runs.
    fn begins_command(&self) -> bool {
        match (self.program.as_str(), self.operands.as_slice()) {
            ("", _) => true,
            _ if self.is_kubectl => self.previous == "--" && !self.operands.is_empty() && self.operands != ["kubectl"],
            ("ssh", [_]) => true,
            ("sh" | "bash", []) => self.previous == "-c",
            ("docker" | "podman" | "nerdctl" | "crictl", [verb, _]) => verb == "exec" || verb == "run",
            _ => false,
        }
    }

    fn is_data(&self) -> bool {
        matches!(self.program.as_str(), "curl" | "wget") && (is_among(DATA_OPTIONS, &self.previous) || self.previous.starts_with("--data-"))
    }
}

/// The words of a command that no cluster's client takes as its own arguments, each with its position.
fn arguments(command: &str) -> Vec<(Range<usize>, String, Position)> {
    let typed = CommandLine::parse(command);
    let mut found = Vec::new();
    let mut at = Position::default();
    for token in shell::tokens(&command.replace(MASK, MASK_AS_WORD)) {
        let (word, span) = match token {
            Token::Word { text, span } => (text, span),
            Token::Separator => {
                at = Position::default();
                continue;
            }
            Token::CloseParen | Token::Redirect { .. } => continue,
        };
        let is_prefix = is_wrapper(&word) || word.contains(['=', ' ']) || word.starts_with(|c: char| c.is_ascii_digit());
        if (at.begins_command() && !is_prefix) || (!at.is_kubectl && program(&word) == "kubectl") {
            let name = program(&word).to_owned();
            let is_alias = typed.is_kubectl() && !typed.is_wrapped && typed.ssh_host.is_none() && name == typed.launcher;
            let has_subcommands = name == word && !matches!(name.as_str(), "echo" | "printf");
            at = Position { is_kubectl: is_tool(&word) || is_alias, has_subcommands, program: name, ..Position::default() };
            continue;
        }
        if at.begins_command() {
            at = Position::default();
        }
        if !at.is_kubectl {
            found.push((span, word.clone(), at.clone()));
        }
        if !word.starts_with('-') && !at.program.is_empty() && at.operands.len() <= 2 {
            at.operands.push(word.clone());
        }
        at.previous = word;
    }
    found
}

/// The arguments that may name an object.
pub(super) fn possible_names(command: &str) -> impl Iterator<Item = String> {
    arguments(command).into_iter().map(|(_, word, _)| word)
}

/// The hosts with a domain that a command calls.
pub(crate) fn hosts_in(command: &str) -> Vec<String> {
    let mut hosts = Vec::new();
    for (_, word, at) in arguments(command) {
        if at.program.is_empty() && word.contains(' ') {
            hosts.extend(hosts_in(&word));
        } else if let Some((address, _)) = request_target(&word, &at).filter(|_| !is_among(RESOLVERS, &at.program)) {
            let host = address.rsplit(['/', '@', ' ']).next().unwrap_or_default().split(':').next().unwrap_or_default();
            hosts.extend(host.contains('.').then(|| host.to_owned()));
        }
    }
    hosts
}

/// Splits the address of a request from its path. The address keeps its scheme, or the name of the `Host` header.
fn request_target<'a>(word: &'a str, at: &Position) -> Option<(&'a str, &'a str)> {
    let start = match word.find("://") {
        _ if word.to_ascii_lowercase().starts_with("host: ") => "host: ".len(),
        _ if at.is_data() => return None,
        Some(end) if word.get(..end)?.bytes().all(|byte| byte.is_ascii_lowercase()) => end + "://".len(),
        None if is_among(NETWORK_CLIENTS, &at.program) || at.program == "ssh" => 0,
        _ => return None,
    };
    let length = word.get(start..)?.find(['/', '?', '#']).unwrap_or(word.len() - start);
    let host = word.get(start..start + length)?.rsplit('@').next()?;
    let is_host = host.starts_with(|c: char| c.is_ascii_alphanumeric() || c == '[')
        && host.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit() || b".-:[]".contains(&byte));
    word.split_at_checked(start + length).filter(|_| is_host)
}

impl Commands {
    pub(super) fn reduced(&self, command: &str, requests: &Requests) -> String {
        let (typed, remark) = command.split_at(command.rfind(FILTER).unwrap_or(command.len()));
        let mut edits = Vec::new();
        for (span, word, at) in arguments(typed) {
            let shared = self.argument(&word, &at, requests);
            if shared != word {
                edits.push((span, quoted(&shared.replace(MASK_AS_WORD, MASK)).into()));
            }
        }
        format!("{}{remark}", replace_ranges(typed, edits))
    }

    fn argument(&self, word: &str, at: &Position, requests: &Requests) -> String {
        if at.program.is_empty() && word.contains(' ') {
            return self.reduced(word, requests);
        }
        if let Some((name, value)) = word.split_once('=').filter(|(name, _)| name.starts_with("--") || at.program.is_empty()) {
            let of_value = Position { previous: name.to_owned(), ..at.clone() };
            let value = if name.ends_with("KUBECONFIG") { value.to_owned() } else { self.value(value, &of_value, requests) };
            return format!("{name}={value}");
        }
        let is_option = word.starts_with("--") || (word.starts_with('-') && word.len() <= 1 + MAX_SHORT_OPTIONS);
        let is_subcommand = at.has_subcommands && at.previous.is_empty() && word.bytes().all(|byte| byte.is_ascii_lowercase());
        if is_option || is_subcommand || (is_wrapper(word) && at.program.is_empty()) {
            return word.to_owned();
        }
        self.value(word, at, requests)
    }

    fn value(&self, word: &str, at: &Position, requests: &Requests) -> String {
        if let Some((address, path)) = request_target(word, at) {
            let (user, host) = address.rsplit_once('@').unwrap_or(("", address));
            let scheme = user.find("://").and_then(|end| user.get(..end + "://".len())).unwrap_or_default();
            return format!("{scheme}{host}{}", requests.route(path));
        }
        let is_number = word.len() <= MAX_NUMBER_LEN && word.trim_end_matches(['s', 'm', 'h']).bytes().all(|byte| byte.is_ascii_digit());
        let is_mask = word.trim_end_matches(|c: char| c.is_ascii_digit()) == MASK_AS_WORD;
        let is_inspecting = is_among(INSPECTING, &at.program) || is_other_tool(&at.program) || LOG_VIEWERS.contains(&at.program.as_str());
        let is_public = self.names.contains(word) || is_number || word == "/dev/null" || METHODS.contains(&word);
        if is_mask || (!at.is_data() && (is_public || (is_inspecting && is_plain(word)))) {
            return word.to_owned();
        }
        self.values.placeholder(MASK_AS_WORD, word)
    }
}

fn is_among(list: &str, word: &str) -> bool {
    list.split_whitespace().any(|known| known == word)
}

/// A name, a pattern, a relative path or a path of the system.
fn is_plain(word: &str) -> bool {
    let is_own_path = word.len() > 1 && word.starts_with('/') && !SYSTEM_FOLDERS.iter().any(|folder| word.starts_with(folder));
    !is_own_path && word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-:/|".contains(&byte)) && private_values(word).is_empty()
}

/// The word as a shell needs it. The name before `=` stays outside the quotes.
fn quoted(word: &str) -> String {
    if let Some((name, value)) = word.split_once('=').filter(|(name, _)| !name.contains(' ')) {
        return format!("{name}={}", quoted(value));
    }
    if word.contains([' ', '<', '|', '*', '[']) { format!("'{}'", word.replace('\'', r"'\''")) } else { word.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_keeps_what_a_colleague_needs() {
        for (typed, shared) in [
            (
                r#"curl -i -b "sid=a" "https://shop.example.com/api/users/ann?phone=1""#,
                "curl -i -b '<redacted>1' https://shop.example.com/api/users/~1",
            ),
            (
                "curl -sS -X POST -H 'Host: shop.test' -d ann 10.0.0.5:8080/cart",
                "curl -sS -X POST -H 'Host: shop.test' -d '<redacted>1' 10.0.0.5:8080/cart",
            ),
            (
                "kubectl exec -n shop db-0 -- psql -U ann -c 'select 1'",
                "kubectl exec -n shop db-0 -- psql -U '<redacted>1' -c '<redacted>2'",
            ),
            ("kubectl exec web -- sh -c 'curl http://api/a?b=c'", "kubectl exec web -- sh -c 'curl http://api/a'"),
            ("vault login opensesame", "vault login '<redacted>1'"),
            ("ssh ann@node-1 sudo journalctl -u kubelet -n 50", "ssh node-1 sudo journalctl -u kubelet -n 50"),
            ("docker exec db redis-cli get ann", "docker exec db redis-cli get '<redacted>1'"),
            ("cat /home/ann/a.yaml /etc/hosts", "cat '<redacted>1' /etc/hosts"),
            ("CUSTOMER=ann ./report --token <redacted>", "CUSTOMER='<redacted>1' ./report --token <redacted>"),
            ("kubectl logs web | grep -i 'error|warn' | grep 4791234567", "kubectl logs web | grep -i 'error|warn' | grep '<redacted>1'"),
            ("prod get pods -l app=web | grep -f incidents # 2 of 9 lines", "prod get pods -l app=web | grep -f incidents # 2 of 9 lines"),
            ("minikube kubectl -- get pods -n shop", "minikube kubectl -- get pods -n shop"),
            ("watch -n 2 'kubectl get pods -n shop'", "watch -n 2 'kubectl get pods -n shop'"),
        ] {
            let reduce = |command| Commands::default().reduced(command, &Requests::default());
            assert_eq!(reduce(typed), shared);
            assert_eq!(CommandLine::parse(&reduce(shared)).program, CommandLine::parse(typed).program, "{typed}");
        }
    }
}
