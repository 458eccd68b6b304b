//! A command line as typed: its words, and the commands that its output was piped through.

use crate::base::shell;
use crate::base::span::Span;

/// Programs whose output Porthole may read.
const TOOLS: &[&str] = &["kubectl", "Kubectl", "oc", "k", "microk8s", "k3s", "k0s", "minikube", "kubecolor", "microk8s.kubectl"];

/// Flags of kubectl that take a value as the next word.
const WITH_VALUE: &[&str] = &[
    "-n",
    "--namespace",
    "-o",
    "--output",
    "-l",
    "--selector",
    "--field-selector",
    "--sort-by",
    "-L",
    "--label-columns",
    "--context",
    "--kubeconfig",
    "-s",
    "--server",
    "-c",
    "--container",
    "--tail",
    "--since",
    "--token",
    "--as",
    "--as-group",
    "--cluster",
    "--user",
    "--chunk-size",
    "-f",
    "--filename",
    "--request-timeout",
];

/// Verbs that distinguish a command from prose about it.
const VERBS: &[&str] = &[
    "get",
    "describe",
    "logs",
    "log",
    "cluster-info",
    "version",
    "top",
    "events",
    "rollout",
    "auth",
    "config",
    "api-resources",
    "api-versions",
    "explain",
    "kubectl",
    "kc",
    "drain",
    "cordon",
    "uncordon",
    "apply",
    "create",
    "delete",
    "exec",
    "scale",
    "edit",
    "patch",
    "label",
    "annotate",
    "taint",
    "adm",
    "diff",
    "run",
    "expose",
    "certificate",
    "debug",
    "wait",
    "cp",
    "port-forward",
    "set",
    "status",
];

/// Longer lines are not split into several commands.
const MAX_COMMAND_LEN: usize = 1_000;

/// Whether a word may precede a command: `sudo`, `watch`, `time`, their flags, an interval.
pub fn is_wrapper(word: &str) -> bool {
    matches!(word, "sudo" | "watch" | "time" | "command" | "rlwrap") || word.starts_with('-')
}

/// A program's name without its path and file extension.
pub fn program(word: &str) -> &str {
    let name = word.rsplit(['/', '\\']).next().unwrap_or(word);
    let name = name.strip_suffix(".exe").unwrap_or(name);
    name.strip_suffix(".sh").unwrap_or(name)
}

/// Whether Porthole reads that program's output.
pub fn is_tool(word: &str) -> bool {
    TOOLS.contains(&program(word))
}

/// Whether the flag's value is the next word. `logs -f` has none: there it means "follow".
pub fn takes_value(flag: &str, verb: &str) -> bool {
    WITH_VALUE.contains(&flag) && !(flag == "-f" && matches!(verb, "logs" | "log"))
}

/// Whether the line, or a command on it, starts with a tool and one of its verbs.
pub fn is_tool_command(typed: &str) -> bool {
    is_tool_and_verb(typed) || is_compound_with_tool(typed) && simple(typed).into_iter().any(is_tool_and_verb)
}

/// Whether a line has several commands, and one starts with a tool and a verb. It rules out nearly every line of output.
pub(super) fn is_compound_with_tool(typed: &str) -> bool {
    let mut separators = memchr::memchr2_iter(b';', b'&', typed.as_bytes()).peekable();
    if typed.len() > MAX_COMMAND_LEN || separators.peek().is_none() {
        return false;
    }
    let mut start = 0;
    separators.chain([typed.len()]).any(|end| typed.get(std::mem::replace(&mut start, end + 1)..end).is_some_and(is_tool_and_verb))
}

fn is_tool_and_verb(typed: &str) -> bool {
    let mut words = typed.split_whitespace().peekable();
    let mut wrapped = false;
    words.next_if(|word| word.starts_with("KUBECONFIG="));
    // `watch -n 2 kubectl get pods`
    while words.next_if(|word| is_wrapper(word) || wrapped && word.starts_with(|c: char| c.is_ascii_digit())).is_some() {
        wrapped = true;
    }
    if !words.next().is_some_and(is_tool) {
        return false;
    }
    while let Some(word) = words.next() {
        if !word.starts_with('-') {
            return VERBS.contains(&word);
        }
        if takes_value(word, "") {
            words.next();
        }
    }
    false
}

/// The position of a tool followed by one of its verbs, after other words.
pub fn find_tool(typed: &str) -> Option<usize> {
    typed.match_indices(' ').map(|(at, _)| at + 1).find(|at| typed.get(*at..).is_some_and(is_tool_command))
}

/// A command found in the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    /// As typed, without the prompt.
    pub text: String,
    /// Words up to the first pipe or redirection, quotes removed.
    pub words: Vec<String>,
    /// The commands it was piped through, as typed.
    pub pipes: Vec<String>,
    /// Its line.
    pub span: Span,
}

impl Command {
    /// Parses what was typed.
    pub fn parse(typed: &str, span: Span) -> Self {
        let typed = typed.trim();
        // If a line has several commands, use the one whose output is read.
        let several = simple(typed);
        let runs_tool = |text: &&str| words(text).iter().find(|word| !is_wrapper(word)).is_some_and(|word| is_tool(word));
        let one = several.iter().copied().find(runs_tool).or(several.first().copied()).unwrap_or_default();
        let mut parts = shell::split(one, '|').into_iter();
        let words = words(parts.next().unwrap_or_default());
        Self { text: typed.to_owned(), words, pipes: parts.map(|pipe| pipe.trim().to_owned()).filter(|it| !it.is_empty()).collect(), span }
    }
}

/// The commands of a line: `date; kubectl get pods`, `cd x && kubectl get pods`.
pub fn simple(typed: &str) -> Vec<&str> {
    shell::split(typed, ';').into_iter().flat_map(|part| part.split(" && ")).map(str::trim).filter(|it| !it.is_empty()).collect()
}

/// Splits at `separator` outside of quotes.
pub fn split_outside_quotes(text: &str, separator: char) -> Vec<&str> {
    shell::split(text, separator)
}

/// The words of a command without quotes, up to a redirection, `;`, `&&` or a comment.
fn words(text: &str) -> Vec<String> {
    let mut res = Vec::new();
    for word in shell::split(text, ' ') {
        let word = word.trim();
        if word.is_empty() {
            continue;
        }
        if matches!(word, ">" | ">>" | "2>&1" | "2>" | ";" | "&&" | "||" | "\\") || word.starts_with(['>', '#']) {
            break;
        }
        res.push(word.trim_end_matches(';').replace(['\'', '"'], ""));
    }
    res
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_quotes_pipes_and_redirections() {
        let it = Command::parse("kubectl get pods -l 'app in (a, b)' -n x | grep -v \"a|b\" | head > out.txt", Span::default());
        assert_eq!(it.words, ["kubectl", "get", "pods", "-l", "app in (a, b)", "-n", "x"]);
        assert_eq!(it.pipes, ["grep -v \"a|b\"", "head > out.txt"]);
        assert_eq!(Command::parse("date;kubectl get pods", Span::default()).words, ["kubectl", "get", "pods"]);
        assert_eq!(Command::parse("cd x && oc get no | head", Span::default()).words, ["oc", "get", "no"]);
        assert_eq!(Command::parse("kubectl get no > a.txt # all", Span::default()).words, ["kubectl", "get", "no"]);
    }
}
