//! Compares a suggested command with one that was typed in the text.

use std::borrow::Cow;

use porthole_base::command_line::{CommandLine, without_pod_kind};
use porthole_base::kind::Kind;
use porthole_base::shell;

use crate::command::Command;
use crate::command::call::{Call, Program};

/// Options that change only the length, order or labels of an output, or select the cluster.
const IRRELEVANT: &[&str] = &[
    "show-events",
    "limit-bytes",
    "prefix",
    "ignore-errors",
    "tail",
    "lines",
    "no-pager",
    "sort-by",
    "timestamps",
    "context",
    "kubeconfig",
];

impl Command {
    pub(crate) fn request(&self) -> Request {
        Request::new(&self.as_typed())
    }

    /// Its first call and the pipes after it, as if the user had typed them.
    pub(crate) fn as_typed(&self) -> CommandLine {
        let Some([first, pipes @ ..]) = self.statements().next() else { return CommandLine::default() };
        let words: Vec<String> = first.texts().map(str::to_owned).collect();
        CommandLine::from_words(&words, pipes.iter().filter(|call| call.follows("|")).map(Call::spelling).collect())
    }

    /// Since 1.36, kubectl omits the events when it describes several objects, unless they are requested.
    pub(crate) fn with_events(mut self) -> Self {
        for call in self.calls.iter_mut().filter(|call| call.program() == Program::Kubectl && call.verb() == Some("describe")) {
            let line = CommandLine::from_words(&call.arguments().into_iter().map(str::to_owned).collect::<Vec<_>>(), Vec::new());
            // The program, the verb and the kind come before the names.
            if matches!(Request::new(&line).arguments.len(), 3 | 5..) && line.option("show-events").is_none() {
                call.add_option("--show-events");
            }
        }
        self
    }
}

/// The output that a command requests, in a normalised form.
#[derive(Clone)]
pub struct Request {
    /// The program, its verb and its operands, with kinds in the plural.
    pub arguments: Vec<String>,
    options: Vec<(Cow<'static, str>, String)>,
    /// The words of the commands that filter the output.
    filter: Vec<String>,
}

impl Request {
    pub fn parse(line: &str) -> Self {
        Self::new(&CommandLine::parse(line))
    }

    /// The outputs that a line requests: `ls; df -h` requests two.
    pub fn parse_all(line: &str) -> Vec<Self> {
        shell::commands(line).into_iter().map(Self::parse).collect()
    }

    pub(crate) fn new(line: &CommandLine) -> Self {
        let mut options = line.options.clone();
        options.retain(|(name, value)| !IRRELEVANT.contains(&&**name) && value != "false" && (line.is_kubectl() || name != "namespace"));
        let first_words = [if line.is_kubectl() { "kubectl" } else { &line.program }, &line.verb];
        let arguments = first_words.into_iter().filter(|word| !word.is_empty()).map(str::to_owned).collect();
        let mut request = Self { arguments, options, filter: line.filtering_pipes().flat_map(shell::words).collect() };
        for word in line.operands.iter().chain(&line.passed_on) {
            if request.arguments.len() == 2 && request.shows_objects() {
                let (kind, name) = word.split_once('/').map_or((word.as_str(), None), |(kind, name)| (kind, Some(name)));
                request.arguments.push(Kind::parse(kind).plural().to_owned());
                request.arguments.extend(name.map(str::to_owned));
            } else {
                request.arguments.push(without_pod_kind(word).to_owned());
            }
        }
        request
    }

    /// The long names of its options, with their values.
    pub fn options(&self) -> impl Iterator<Item = (&str, &str)> {
        self.options.iter().map(|(name, value)| (&**name, value.as_str()))
    }

    /// Whether the user ran this command, with any further arguments and options, and through any pipe.
    pub fn was_run_as(&self, typed: &Self) -> bool {
        !self.arguments.is_empty()
            && self.arguments.iter().all(|word| typed.arguments.contains(word))
            && self.options.iter().all(|option| typed.options.contains(option))
    }

    fn shows_objects(&self) -> bool {
        matches!(self.arguments.as_slice(), [program, verb, ..] if program == "kubectl" && (verb == "get" || verb == "describe"))
    }

    fn has(&self, option: &str) -> bool {
        self.options().any(|(name, _)| name == option)
    }

    /// Whether its output contains everything that the other request would print.
    pub fn includes(&self, other: &Self) -> bool {
        let is_log = self.arguments.iter().take(2).any(|word| word == "logs" || word == "journalctl");
        let is_whole =
            self.filter.is_empty() || self.filter == other.filter || (is_log && self.filter.first().is_some_and(|word| word == "tail"));
        let is_list = self.shows_objects() && self.arguments.len() == 3;
        let has_objects = self.arguments == other.arguments || (is_list && other.arguments.starts_with(&self.arguments));
        // Whole objects show everything that a table of them would.
        let has_whole_objects = self.options().any(|option| matches!(option, ("output", "yaml" | "json")));
        let is_given = |option: (&str, &str)| match option {
            _ if self.options().any(|own| own == option) => true,
            ("namespace", _) => self.has("all-namespaces"),
            ("container", _) => self.has("all-containers"),
            ("output", "wide" | "yaml" | "json") | ("show-labels", _) => has_whole_objects,
            ("selector", _) => has_whole_objects && !self.has("selector"),
            _ => false,
        };
        let hides_nothing = |option: (&str, &str)| match option {
            ("all-namespaces" | "show-labels" | "all-containers", _) | ("output", "wide" | "yaml" | "json") => true,
            ("namespace" | "container", _) if !other.has(option.0) => true,
            _ => other.options().any(|own| own == option),
        };
        is_whole && has_objects && other.options().all(is_given) && self.options().all(hides_nothing)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_broader_output_includes_a_narrower_one() {
        for (typed, suggested, expected) in [
            ("k -n shop describe po/cart-1", "kubectl describe pod -n shop cart-1", true),
            ("kubectl describe pods -A", "kubectl describe pod -n shop cart-1", true),
            ("kubectl get pods -A -o wide", "kubectl get pods -n shop", true),
            ("kubectl logs -n shop cart-1 -p | tail -5", "kubectl logs -n shop cart-1 --previous --tail=50", true),
            ("sudo journalctl -u kubelet", "journalctl -u kubelet -n 50 --no-pager", true),
            ("kubectl get pods -A -o yaml", "kubectl get pods -n shop -l app=cart -o wide", true),
            ("kubectl logs -n shop cart-1 --all-containers --prefix --limit-bytes=9000", "kubectl logs -n shop cart-1 -c cart", true),
            ("kubectl get pods -A -o yaml", "kubectl get pods -n shop -w", false),
            ("kubectl get pods -n shop -l app=web -o yaml", "kubectl get pods -n shop -l app=cart", false),
            ("kubectl describe node w-1", "kubectl describe nodes | grep Taints", false),
            ("kubectl describe pod -n shop cart-1 | grep State", "kubectl describe pod -n shop cart-1", false),
            ("kubectl get pods -n shop -l app=cart", "kubectl get pods -n shop", false),
            ("kubectl get pods -n shop", "kubectl get pods -n shop -o wide", false),
            ("kubectl get pods -n shop", "kubectl get pods -A", false),
            ("kubectl logs -n shop cart-1 --previous", "kubectl logs -n shop cart-1", false),
            ("kubectl logs -n shop cart-1 -c proxy", "kubectl logs -n shop cart-1 -c cart", false),
            ("journalctl -u containerd", "journalctl -u kubelet", false),
        ] {
            assert_eq!(Request::parse(typed).includes(&Request::parse(suggested)), expected, "{typed} / {suggested}");
        }
    }
}
