//! Tab completion of verbs, kinds, names, namespaces and flags.

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;

use crate::drill::kubectl::{Kubectl, Namespaces};
use crate::drill::typed::{self, Reading};

/// The verbs offered as completions.
const ANSWERED: [&str; 7] = ["get", "describe", "logs", "events", "top", "cluster-info", "version"];
/// The most commonly used flags.
const FLAGS: [&str; 10] = [
    "--all-namespaces",
    "--container",
    "--field-selector",
    "--namespace",
    "--output",
    "--previous",
    "--selector",
    "--show-labels",
    "--sort-by",
    "--tail",
];

impl Kubectl {
    /// Completions for the last word of a line. That word may be empty.
    pub fn complete(&self, line: &str) -> Vec<String> {
        let (before, last) = line.rsplit_once(' ').unwrap_or(("", line));
        let previous = before.trim_end().rsplit(' ').next().unwrap_or_default();
        let typed = match typed::read(before) {
            Reading::Kubectl(typed) => typed,
            // Incomplete commands such as `kubectl get pods -n` do not parse.
            Reading::Wrong(_) => Box::default(),
            Reading::Program(_) => return matching(["kubectl"].iter().chain(&ANSWERED).map(|it| (*it).to_owned()), last),
        };
        if matches!(previous, "-n" | "--namespace") {
            return matching(self.namespaces(), last);
        }
        if matches!(previous, "-o" | "--output") {
            return matching(["wide", "yaml", "json", "name"].map(str::to_owned), last);
        }
        if last.starts_with('-') {
            return matching(FLAGS.map(str::to_owned), last);
        }
        if typed.verb.is_empty() {
            return matching(ANSWERED.map(str::to_owned), last);
        }
        let scope = self.scope(&typed);
        match (typed.verb.as_str(), typed.operands.first()) {
            ("logs", None) => matching(self.names(&Kind::Pod, scope), last),
            ("top", None) => matching(["nodes", "pods"].map(str::to_owned), last),
            ("get" | "describe", None) => {
                let kinds = self.objects.keys().map(|it| it.kind.plural().to_owned());
                // A name follows the slash: `pod/`.
                match last.split_once('/') {
                    Some((kind, _)) => {
                        let names = self.names(&Kind::parse(kind), scope);
                        matching(names.into_iter().map(|name| format!("{kind}/{name}")), last)
                    }
                    None => matching(kinds, last),
                }
            }
            ("get" | "describe" | "top", Some(kind)) => matching(self.names(&Kind::parse(kind), scope), last),
            _ => Vec::new(),
        }
    }

    fn names(&self, kind: &Kind, scope: Namespaces<'_>) -> Vec<String> {
        self.names_with_prefix(kind, "", scope)
    }

    fn namespaces(&self) -> Vec<String> {
        let named = self.objects.keys().filter(|it| it.kind == Kind::Namespace).map(|it| it.name.clone());
        self.objects.keys().filter_map(|it| it.namespace.clone()).chain(named).collect()
    }
}

/// The candidates with the given prefix, sorted and deduplicated.
fn matching(all: impl IntoIterator<Item = String>, prefix: &str) -> Vec<String> {
    let mut all: Vec<String> = all.into_iter().filter(|it| it.starts_with(prefix)).collect();
    all.order();
    all.dedup();
    all
}
