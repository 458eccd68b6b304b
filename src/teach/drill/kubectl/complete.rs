//! What may follow in a command: verbs, kinds, names, namespaces, flags.

use crate::base::kind::Kind;
use crate::teach::drill::kubectl::{Asked, Kubectl};
use crate::teach::drill::typed::{Reading, Typed};

/// The commands that are answered.
const ANSWERED: [&str; 7] = ["get", "describe", "logs", "events", "top", "cluster-info", "version"];
/// The flags that people use most.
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
    /// The words that may stand in the place of the last one, which may be empty.
    pub fn complete(&self, line: &str) -> Vec<String> {
        let (before, last) = line.rsplit_once(' ').unwrap_or(("", line));
        let previous = before.trim_end().rsplit(' ').next().unwrap_or_default();
        let typed = match Typed::read(before) {
            Reading::Kubectl(typed) => typed,
            // `kubectl get pods -n` lacks its value as yet.
            Reading::Wrong(_) => Typed::default(),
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
        let asked = self.asked(&typed);
        match (typed.verb.as_str(), typed.args.first()) {
            ("logs", None) => matching(self.names(&Kind::Pod, asked), last),
            ("top", None) => matching(["nodes", "pods"].map(str::to_owned), last),
            ("get" | "describe", None) => {
                let kinds = self.objects.keys().map(|it| it.kind.plural().to_owned());
                // After a slash a name follows: `pod/`.
                match last.split_once('/') {
                    Some((kind, _)) => {
                        let names = self.names(&Kind::parse(kind), asked);
                        matching(names.into_iter().map(|name| format!("{kind}/{name}")), last)
                    }
                    None => matching(kinds, last),
                }
            }
            ("get" | "describe" | "top", Some(kind)) => matching(self.names(&Kind::parse(kind), asked), last),
            _ => Vec::new(),
        }
    }

    fn names(&self, kind: &Kind, asked: Asked<'_>) -> Vec<String> {
        self.begin_with(kind, "", asked)
    }

    fn namespaces(&self) -> Vec<String> {
        let named = self.objects.keys().filter(|it| it.kind == Kind::Namespace).map(|it| it.name.clone());
        self.objects.keys().filter_map(|it| it.namespace.clone()).chain(named).collect()
    }
}

/// Those that begin so, each once.
fn matching(all: impl IntoIterator<Item = String>, beginning: &str) -> Vec<String> {
    let mut all: Vec<String> = all.into_iter().filter(|it| it.starts_with(beginning)).collect();
    all.sort();
    all.dedup();
    all
}
