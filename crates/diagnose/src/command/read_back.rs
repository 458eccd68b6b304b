//! Which suggested commands print output that Porthole can evaluate. For the others, the page asks a yes-or-no question.

use crate::command::{Call, Command, Program};

/// Prefixes of the commands whose output is always understood. `tests/diagnosis/answers` has sample outputs for each.
const READ: &[&str] = &[
    "crictl logs ",
    "crictl ps ",
    "df -",
    "journalctl ",
    "kubectl cluster-info",
    "kubectl describe ",
    "kubectl events",
    "kubectl get ",
    "kubectl logs ",
    "kubectl top ",
    "kubectl version",
    "ls -l /etc/kubernetes/manifests",
    "systemctl status ",
];

/// Words that make these commands print something else: single values, or a selection that only a person can assess.
const UNREAD: &[&str] = &["jsonpath", "custom-columns", "--raw", "--list-boots", "--show-labels", "webhookconfigurations"];

impl Command {
    /// Whether Porthole can evaluate every output that it may print.
    pub fn has_readable_output(&self) -> bool {
        self.first().is_some() && self.statements().all(is_statement_read)
    }
}

fn is_statement_read(calls: &[Call]) -> bool {
    let words: Vec<&str> = calls.iter().flat_map(Call::texts).collect();
    let is_sorted = calls.iter().any(|call| call.arguments().first() == Some(&"sort"));
    let is_unread = |word: &&str| word.starts_with("lease") || UNREAD.iter().any(|it| word.contains(it));
    let verb = calls.first().filter(|call| call.program() == Program::Kubectl).and_then(Call::verb);
    let line = verb.map_or_else(|| words.join(" "), |verb| format!("kubectl {verb} "));
    READ.iter().any(|it| line.starts_with(it)) && !is_sorted && !words.iter().any(is_unread)
}
