//! Compares a suggested command with one that was typed in the text.

use crate::base::kind::Kind;
use crate::diagnose::command::call::Program;
use crate::diagnose::command::{Call, Command};

/// Short and long forms of the same word.
const SYNONYMS: &[(&str, &str)] = &[
    ("k", "kubectl"),
    ("oc", "kubectl"),
    ("po", "pod"),
    ("pods", "pod"),
    ("no", "node"),
    ("nodes", "node"),
    ("--namespace", "-n"),
    ("--all-namespaces", "-A"),
    ("--output", "-o"),
    ("--container", "-c"),
    ("--selector", "-l"),
    ("--unit", "-u"),
    ("-p", "--previous"),
];
/// Options whose value may be the next word.
const WITH_VALUE: &[&str] = &["-n", "-o", "-c", "-l", "-u", "--context", "--kubeconfig", "--field-selector", "--sort-by", "--tail"];
const SHOW_EVENTS: &str = "--show-events";
/// Options that change only the length, order or labels of an output, or select the cluster.
const IRRELEVANT: &[&str] = &[
    SHOW_EVENTS,
    "--limit-bytes",
    "--prefix",
    "--ignore-errors",
    "--tail",
    "--no-pager",
    "--sort-by",
    "--timestamps",
    "--context",
    "--kubeconfig",
];

impl Command {
    /// Whether the user ran this command, in any order of its words, with any further options and through any pipe.
    pub(crate) fn was_run_as(&self, typed: &Self) -> bool {
        let (own, typed) = (self.short_words(), typed.short_words());
        !own.is_empty() && own.iter().all(|word| typed.contains(word))
    }

    /// Its words up to the first pipe or `;`, in their short forms.
    pub(crate) fn short_words(&self) -> Vec<&str> {
        let first = self.calls.iter().take_while(|call| !call.follows("|") && !call.follows(";")).flat_map(Call::texts);
        first.filter(|word| !word.starts_with("--tail") && *word != SHOW_EVENTS).flat_map(|word| word.split('=')).map(short_form).collect()
    }

    /// Since 1.36, kubectl omits the events when it describes several objects, unless they are requested.
    pub(crate) fn with_events(mut self) -> Self {
        for call in self.calls.iter_mut().filter(|call| call.program() == Program::Kubectl && call.verb() == Some("describe")) {
            let words = Request::new(std::slice::from_ref(call)).arguments.len();
            // The program, the verb and the kind come before the names.
            let is_about_several = words == 3 || words > 4;
            if is_about_several && !call.texts().any(|word| word.starts_with(SHOW_EVENTS)) {
                call.add_option(SHOW_EVENTS);
            }
        }
        self
    }

    /// The outputs that the command requests: `ls; df -h` requests two.
    pub(crate) fn requests(&self) -> Vec<Request<'_>> {
        let pipelines = self.calls.chunk_by(|_, next| !next.follows(";") && !next.follows("&&"));
        pipelines.map(Request::new).filter(|it| !it.arguments.is_empty()).collect()
    }
}

fn short_form(word: &str) -> &str {
    SYNONYMS.iter().find(|(long, _)| *long == word).map_or(word, |(_, short)| short)
}

/// The output that a pipeline requests, in a normalised form.
pub(crate) struct Request<'a> {
    /// The program and its arguments, with kinds in the plural.
    pub arguments: Vec<String>,
    /// Options with their values, which may be empty.
    pub options: Vec<(&'a str, &'a str)>,
    /// The words of the commands that the output is piped through.
    filter: Vec<&'a str>,
}

impl<'a> Request<'a> {
    fn new(pipeline: &'a [Call]) -> Self {
        let own = pipeline.iter().take_while(|call| !call.follows("|")).count();
        let filter = pipeline.iter().skip(own).flat_map(Call::texts).collect();
        let mut request = Self { arguments: Vec::new(), options: Vec::new(), filter };
        let mut words = pipeline.iter().take(own).flat_map(Call::texts).skip_while(|word| *word == "sudo");
        while let Some(word) = words.next() {
            if !word.starts_with('-') {
                request.add_argument(word);
                continue;
            }
            let (name, value) = word.split_once('=').unwrap_or((word, ""));
            let name = short_form(name);
            let is_kubectl = request.arguments.first().is_some_and(|program| program == "kubectl");
            // In `ls -l` and `ip -o` no value follows.
            let has_value = WITH_VALUE.contains(&name) && (is_kubectl || !matches!(name, "-l" | "-o" | "-c"));
            let value = if value.is_empty() && has_value { words.next().unwrap_or_default() } else { value };
            // For journalctl, `-n` is a number of lines.
            if !IRRELEVANT.contains(&name) && (is_kubectl || name != "-n") {
                request.options.push((name, value));
            }
        }
        request
    }

    fn add_argument(&mut self, word: &str) {
        if self.arguments.is_empty() {
            self.arguments.push(short_form(word).to_owned());
        } else if self.arguments.len() == 2 && self.shows_objects() {
            let (kind, name) = word.split_once('/').map_or((word, None), |(kind, name)| (kind, Some(name)));
            self.arguments.push(Kind::parse(kind).plural().to_owned());
            self.arguments.extend(name.map(str::to_owned));
        } else {
            self.arguments.push(word.to_owned());
        }
    }

    fn shows_objects(&self) -> bool {
        matches!(self.arguments.as_slice(), [program, verb, ..] if program == "kubectl" && (verb == "get" || verb == "describe"))
    }

    fn has(&self, option: &str) -> bool {
        self.options.iter().any(|(name, _)| *name == option)
    }

    /// Whether its output contains everything that the other request would print.
    pub(crate) fn includes(&self, other: &Request<'_>) -> bool {
        let is_log = self.arguments.iter().take(2).any(|word| word == "logs" || word == "journalctl");
        let is_whole = self.filter.is_empty() || self.filter == other.filter || is_log && self.filter.first() == Some(&"tail");
        let is_list = self.shows_objects() && self.arguments.len() == 3;
        let has_objects = self.arguments == other.arguments || is_list && other.arguments.starts_with(&self.arguments);
        // Whole objects show everything that a table of them would.
        let has_whole_objects = self.options.iter().any(|option| matches!(option, ("-o", "yaml" | "json")));
        let is_given = |option: &(&str, &str)| match *option {
            _ if self.options.contains(option) => true,
            ("-n", _) => self.has("-A"),
            ("-c", _) => self.has("--all-containers"),
            ("-o", "wide" | "yaml" | "json") | ("--show-labels", _) => has_whole_objects,
            ("-l", _) => has_whole_objects && !self.has("-l"),
            _ => false,
        };
        let hides_nothing = |option: &(&str, &str)| match *option {
            ("-A" | "--show-labels" | "--all-containers", _) | ("-o", "wide" | "yaml" | "json") => true,
            ("-n" | "-c", _) if !other.has(option.0) => true,
            _ => other.options.contains(option),
        };
        is_whole && has_objects && other.options.iter().all(is_given) && self.options.iter().all(hides_nothing)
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
            let (typed, suggested) = (Command::parse(typed), Command::parse(suggested));
            assert_eq!(Request::new(&typed.calls).includes(&Request::new(&suggested.calls)), expected, "{typed} / {suggested}");
        }
    }
}
