//! Compares the outputs that two commands request, such as a suggested command and one that was typed.

use super::{CommandLine, without_pod_kind};
use crate::kind::Kind;
use crate::shell;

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

impl CommandLine {
    /// Fills in `arguments`.
    pub(super) fn normalise_arguments(&mut self) {
        let first_words = [if self.is_kubectl() { "kubectl" } else { &self.program }, &self.verb];
        let mut arguments: Vec<String> = first_words.into_iter().filter(|word| !word.is_empty()).map(str::to_owned).collect();
        for word in self.operands.iter().chain(&self.passed_on) {
            if arguments.len() == 2 && self.shows_objects() {
                let (kind, name) = word.split_once('/').map_or((word.as_str(), None), |(kind, name)| (kind, Some(name)));
                arguments.push(Kind::parse(kind).plural().to_owned());
                arguments.extend(name.map(str::to_owned));
            } else {
                arguments.push(without_pod_kind(word).to_owned());
            }
        }
        self.arguments = arguments;
    }

    /// The options that decide what is printed, by their long names.
    pub fn output_options(&self) -> impl Iterator<Item = (&str, &str)> {
        let all = self.options.iter().map(|(name, value)| (&**name, value.as_str()));
        all.filter(|(name, value)| !IRRELEVANT.contains(name) && *value != "false" && (self.is_kubectl() || *name != "namespace"))
    }

    /// Whether the user ran this command, with any further arguments and options, and through any pipe.
    pub fn was_run_as(&self, typed: &Self) -> bool {
        !self.arguments.is_empty()
            && self.arguments.iter().all(|word| typed.arguments.contains(word))
            && self.output_options().all(|option| typed.output_options().any(|own| own == option))
    }

    /// Whether its output contains everything that the other request would print.
    pub fn includes(&self, other: &Self) -> bool {
        let is_log = self.arguments.iter().take(2).any(|word| word == "logs" || word == "journalctl");
        let filter = self.filter();
        let is_whole = filter.is_empty() || filter == other.filter() || (is_log && filter.first().is_some_and(|word| word == "tail"));
        let is_list = self.shows_objects() && self.arguments.len() == 3;
        let has_objects = self.arguments == other.arguments || (is_list && other.arguments.starts_with(&self.arguments));
        // Whole objects show everything that a table of them would.
        let has_whole_objects = self.output_options().any(|option| matches!(option, ("output", "yaml" | "json")));
        let is_given = |option: (&str, &str)| match option {
            _ if self.output_options().any(|own| own == option) => true,
            ("namespace", _) => self.has_output_option("all-namespaces"),
            ("container", _) => self.has_output_option("all-containers"),
            ("output", "wide" | "yaml" | "json") | ("show-labels", _) => has_whole_objects,
            ("selector", _) => has_whole_objects && !self.has_output_option("selector"),
            _ => false,
        };
        let hides_nothing = |option: (&str, &str)| match option {
            ("all-namespaces" | "show-labels" | "all-containers", _) | ("output", "wide" | "yaml" | "json") => true,
            ("namespace" | "container", _) if !other.has_output_option(option.0) => true,
            _ => other.output_options().any(|own| own == option),
        };
        is_whole && has_objects && other.output_options().all(is_given) && self.output_options().all(hides_nothing)
    }

    fn shows_objects(&self) -> bool {
        self.is_kubectl() && matches!(self.verb.as_str(), "get" | "describe")
    }

    fn has_output_option(&self, option: &str) -> bool {
        self.output_options().any(|(name, _)| name == option)
    }

    /// The words of the commands that filter the output.
    fn filter(&self) -> Vec<String> {
        self.filtering_pipes().flat_map(shell::words).collect()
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
            assert_eq!(CommandLine::parse(typed).includes(&CommandLine::parse(suggested)), expected, "{typed} / {suggested}");
        }
    }
}
