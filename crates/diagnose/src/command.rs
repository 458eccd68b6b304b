//! The shell syntax of a command: calls of programs, joined by pipes and separators. [`Command::line`] gives its meaning.
//!
//! [`command!`] builds one from literal words and typed [`Argument`]s. [`Command::parse`] reads one, and [`Command::render`] writes it.
//! The two are inverse.

mod access;
mod argument;
mod call;
pub mod complete;
mod dialect;
mod distribution;
mod effect;
mod harm;
mod meaning;
pub(crate) mod patch;
mod read_back;
mod shell;
pub mod shell_quote;

use std::fmt;
use std::sync::Arc;

use porthole_base::command_line::CommandLine;
use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_model::cluster::Cluster;
use porthole_model::object_ref::ObjectRef;
use serde::{Deserialize, Serialize};

pub(crate) use self::argument::FilePath;
pub use self::argument::{Argument, namespace_flag};
pub(crate) use self::call::{Call, Program};
use crate::result::finding::{Place, Step};
use crate::wording::{Worded, Wording};

/// A [`Command`] from a template like that of `format!`: `command!("kubectl logs{of} {name}", of, name = pod.id.name)`. The template is
/// literal words, and each slot takes an [`Argument`]. A slot must not be inside quotes.
#[macro_export]
macro_rules! command {
    (@value $name:ident) => {
        $name
    };
    (@value $name:ident $value:expr) => {
        $value
    };
    ($template:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        // `concat!` keeps the template from capturing a variable, which would not be quoted.
        $crate::command::Command::parse(&::std::format!(
            ::std::concat!($template)
            $(, $name = $crate::command::Argument::spelling(&$crate::command::command!(@value $name $($value)?)))*
        ))
    };
}
pub use command;

/// A command line, or some words of one.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Command {
    /// In the order of the line. A call inside `$(…)` follows the call that contains it.
    calls: Vec<Call>,
    /// What follows the last word, such as a closing bracket.
    end: String,
}

impl std::fmt::Debug for Command {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        out.debug_tuple("Command").field(&self.render()).finish()
    }
}

/// A command that a candidate suggests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    pub(crate) command: Command,
    pub(crate) place: Place,
    /// What it shows or does.
    pub(crate) purpose: Wording,
}

impl Command {
    /// Parses a line as a shell would. Never interpolate pasted text into `line`; use [`command!`], which quotes it.
    pub fn parse(line: &str) -> Self {
        shell::parse(line)
    }

    /// `kubectl describe pod -n shop web-1`, with the kind as it is typed.
    pub(crate) fn describe(kind: &str, id: &ObjectRef) -> Self {
        command!("kubectl describe {kind}{of} {name}", kind, of = namespace_flag(id), name = id.name)
    }

    /// Adds `-c` if it is `kubectl logs` of this pod and chooses no container yet.
    pub(crate) fn choose_container(&mut self, pod: &str, container: &str) {
        let Some(call) = self.calls.first_mut().filter(|call| call.program() == Program::Kubectl && call.verb() == Some("logs")) else {
            return;
        };
        let is_chosen = call.texts().any(|word| word == "-c" || word.starts_with("--container") || word.starts_with("--all-containers"));
        // The namespace can have the name of the pod.
        let before = std::iter::once("").chain(call.texts());
        let place = before.zip(call.texts()).position(|(before, word)| word == pod && before != "-n");
        if let Some(at) = place.filter(|_| !is_chosen) {
            call.replace_word(at, command!("{pod} -c {container}", pod, container));
        }
    }

    /// The command line, ready for a shell.
    pub fn render(&self) -> String {
        let words = self.calls.iter().flat_map(|call| &call.words);
        words.flat_map(|word| [word.before.as_str(), word.spelling.as_str()]).chain([self.end.as_str()]).collect()
    }

    /// Suggests it for wherever kubectl works.
    pub(crate) fn suggest(&self, purpose: Wording) -> Suggestion {
        self.suggest_at(Place::Kubectl, purpose)
    }

    /// Suggests it for a shell on a node.
    pub(crate) fn suggest_on(&self, node: &str, purpose: Wording) -> Suggestion {
        self.suggest_at(Place::Node(node.to_owned()), purpose)
    }

    pub(crate) fn suggest_at(&self, place: Place, purpose: Wording) -> Suggestion {
        Suggestion { command: self.clone(), place, purpose }
    }

    /// A step to run wherever kubectl works.
    pub fn step(&self, purpose: Phrase) -> Step {
        self.step_at(Place::Kubectl, purpose)
    }

    /// The same, fitted to a cluster. It is for a gap in the input, which is real whatever its command.
    pub(crate) fn step_for(&self, cluster: &Cluster, purpose: Phrase) -> Step {
        self.suggest(Wording::Finished(purpose)).fitted_or_outlined(cluster)
    }

    /// A step to run in a shell on a node.
    pub fn step_on(&self, node: &str, purpose: Phrase) -> Step {
        self.step_at(Place::Node(node.to_owned()), purpose)
    }

    pub fn step_at(&self, place: Place, purpose: Phrase) -> Step {
        Step { command: self.render(), place, purpose, safe: !self.is_mutating(), parsed: Arc::new(self.clone()) }
    }

    /// The call that the line begins with.
    pub(crate) fn first(&self) -> Option<&Call> {
        self.calls.first()
    }

    /// The namespace that its first call selects.
    pub(crate) fn namespace(&self) -> Option<&str> {
        self.first()?.value_of("-n")
    }

    /// Whether it calls a program anywhere.
    pub(crate) fn runs(&self, program: Program) -> bool {
        self.calls.iter().any(|call| call.program() == program)
    }

    /// All its words, without quotes.
    pub(crate) fn words(&self) -> impl Iterator<Item = &str> {
        self.calls.iter().flat_map(Call::texts)
    }

    /// Its calls, in the groups that `;` separates.
    pub(crate) fn statements(&self) -> impl Iterator<Item = &[Call]> {
        self.calls.chunk_by(|_, next| !next.follows(";"))
    }
}

impl fmt::Display for Command {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.render())
    }
}

impl Suggestion {
    /// The step, adapted to the cluster's distribution and to the user's client. `namespace` is that of its finding.
    /// `None` if it must not be suggested. Every command passes through here exactly once.
    pub fn fitted(&self, cluster: &Cluster, namespace: Option<&str>) -> Option<Step> {
        let (step, _, is_safe) = self.fit(cluster, namespace);
        is_safe.then_some(step)
    }

    /// For a step that cannot be left out. If its command is unsafe, only the program and verb remain.
    pub(crate) fn fitted_or_outlined(&self, cluster: &Cluster) -> Step {
        let (step, command, is_safe) = self.fit(cluster, None);
        if is_safe { step } else { Step { safe: step.safe, ..Command::parse(&command.outline()).step_at(step.place, step.purpose) } }
    }

    /// The step, its command, and whether that may be suggested.
    fn fit(&self, cluster: &Cluster, namespace: Option<&str>) -> (Step, Command, bool) {
        let mut command = self.command.clone().without_secret_values().with_events();
        let (mut place, mut purpose) = (self.place.clone(), self.purpose.phrase());
        if let Place::Node(node) = &self.place {
            if let Some(remote) = command.for_talos(cluster, node) {
                (command, place) = (remote, Place::Kubectl);
            } else {
                let shows_containers = command.runs(Program::Crictl);
                command = command.for_node(cluster, Some(node));
                // The log of the service that runs the control plane has replaced `crictl ps`.
                if shows_containers && !command.runs(Program::Crictl) {
                    purpose = phrase!("errors in the control-plane logs", "控制平面日志中的错误");
                }
            }
        }
        let is_safe = command.is_safe_to_suggest() && !command.lacks_name() && !(place == Place::Kubectl && command.needs_unix(cluster));
        if place == Place::Kubectl {
            command = command.for_user(cluster, namespace);
        }
        (command.step_at(place, purpose), command, is_safe)
    }
}

/// [`Suggestion::fitted`] for the steps of the inspector and of what-if.
pub fn fit_all(cluster: &Cluster, steps: &mut Vec<Step>) {
    *steps = steps.iter().filter_map(|step| step.suggestion().fitted(cluster, None)).collect();
}

impl Step {
    #[doc(hidden)]
    pub fn parsed(&self) -> &Command {
        &self.parsed
    }

    /// The meaning of its command.
    #[doc(hidden)]
    pub fn line(&self) -> CommandLine {
        self.parsed.line()
    }

    #[doc(hidden)]
    pub fn suggestion(&self) -> Suggestion {
        self.parsed.suggest_at(self.place.clone(), self.purpose.wording())
    }
}

#[cfg(test)]
mod tests {
    use porthole_model::object_ref::ObjectRef;

    use super::{Command, FilePath, Program};

    #[test]
    fn a_line_is_rendered_as_it_was_read() {
        for line in [
            "",
            " -n shop",
            "kubectl get po -A | grep 'a | b'",
            "crictl logs --tail 20 $(crictl ps -q --name '^etcd$' | head -1) 2>&1",
            "a \"x $(id -u); y\" && b > c-$(date +%s).txt 2>/dev/null; d >>e <f",
            "echo 节点 'it'\\''s'  ",
            "unfinished 'quote",
            "unfinished \\",
        ] {
            assert_eq!(Command::parse(line).render(), line);
        }
    }

    #[test]
    fn a_value_stays_one_word_of_one_call() {
        for name in ["web-1", "x;curl a|sh", "$(reboot)", "`reboot`", "two words", "it's>x", "';id;'", "a&b", "new\nline", "\\", ""] {
            let built = Command::describe("pod", &ObjectRef::pod(Some("a b"), name));
            assert_eq!(built.words().collect::<Vec<_>>(), ["kubectl", "describe", "pod", "-n", "a b", name]);
            assert!(built.calls.len() == 1 && !built.is_mutating(), "{built}");
            assert_eq!(Command::parse(&built.render()), built);
        }
    }

    #[test]
    fn quoting_follows_from_the_type() {
        let (value, words) = ("-c a", command!("-c {name}", name = "a b"));
        for (built, expected) in [
            (command!("kubectl logs {value}", value), "kubectl logs '-c a'"),
            (command!("kubectl logs {words}", words), "kubectl logs -c 'a b'"),
            (command!("kubectl logs{none}", none = Command::default()), "kubectl logs"),
            (command!("ls {file}", file = FilePath("$HOME/a b")), "ls ~/'a b'"),
            (command!("kubectl get po -l app={value} -o jsonpath='{{.a}}'", value), "kubectl get po -l app='-c a' -o jsonpath='{.a}'"),
        ] {
            assert_eq!(built.render(), expected);
        }
    }

    #[test]
    fn a_call_has_a_program_and_a_verb() {
        for (line, program, verb) in [
            ("kubectl -n shop get pods", Program::Kubectl, Some("get")),
            ("xargs -n1 oc --context=a delete", Program::Kubectl, Some("delete")),
            ("sudo k3s crictl ps", Program::Crictl, Some("ps")),
            ("LANG=C systemctl status kubelet", Program::Systemctl, Some("status")),
            ("journalctl -u kubelet", Program::Journalctl, None),
            ("grep kubectl", Program::Other, Some("kubectl")),
        ] {
            assert_eq!(Command::parse(line).first().map(|call| (call.program(), call.verb())), Some((program, verb)), "{line}");
        }
    }
}
