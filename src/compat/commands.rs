//! Commands as plain text, as earlier releases offered them.

use crate::base::i18n::Phrase;
use crate::diagnose::command::{Command, fit_all};
use crate::diagnose::commands::{Completer, odd_names};
use crate::diagnose::diagnosis::Diagnosis;
use crate::diagnose::finding::{Finding, Place, Step};
use crate::diagnose::kubectl_errors::{control_plane, server_argument, with_port};
use crate::diagnose::shell_quote::quote_name;
use crate::model::cluster::Cluster;
use crate::model::object_ref::ObjectRef;

/// Whether a command changes the cluster, a node or a file.
#[deprecated(note = "use `Step::safe`")]
pub fn is_mutating(command: &str) -> bool {
    Command::parse(command).is_mutating()
}

/// Whether the words in a sentence are a command: `kubectl uncordon`, not `connection refused`.
#[deprecated(note = "the commands in a diagnosis are already marked")]
pub fn is_command(text: &str) -> bool {
    Command::parse(text).is_known()
}

/// Completes a step outside a diagnosis. Must be called only once for each.
#[deprecated(note = "the steps that the library returns are complete")]
pub fn complete(cluster: &Cluster, step: &mut Step) {
    step.command = quote_name(&step.command, &cluster.odd_names);
    *step = step.suggestion().fitted_or_outlined(cluster);
}

/// Completes all commands. Must be called only once.
#[deprecated(note = "the commands in a diagnosis are already complete")]
pub fn complete_all(cluster: &Cluster, diagnosis: &mut Diagnosis) {
    let findings = diagnosis.findings.iter().chain(diagnosis.dismissed.iter().map(|it| &it.finding));
    let names = odd_names(cluster, findings.flat_map(Finding::objects).chain(diagnosis.unexplained.iter().map(|it| &it.subject)));
    let fitted = |completer: &Completer<'_>, steps: &[Step]| completer.steps(&steps.iter().map(Step::suggestion).collect::<Vec<_>>());
    for finding in diagnosis.findings.iter_mut().chain(diagnosis.dismissed.iter_mut().map(|it| &mut it.finding)) {
        let completer = Completer::new(cluster, &names, finding);
        (finding.next, finding.fix) = (fitted(&completer, &finding.next), completer.sentence(&finding.fix));
    }
    for incident in &mut diagnosis.incidents {
        let Some(root) = diagnosis.findings.get(incident.root) else { continue };
        let completer = Completer::new(cluster, &names, root);
        incident.settle = fitted(&completer, &incident.settle);
        incident.alternatives = incident.alternatives.iter().map(|sentence| completer.sentence(sentence)).collect();
    }
    diagnosis.unexplained.iter_mut().for_each(|it| fit_all(cluster, &mut it.next));
    diagnosis.not_judged.iter_mut().for_each(|it| it.step = it.step.suggestion().fitted_or_outlined(cluster));
}

/// A command on a control-plane node that only reads.
#[deprecated(note = "build a `Step`")]
pub fn on_control_plane(cluster: &Cluster, address: Option<&str>, command: &str, purpose: Phrase) -> Step {
    Step { command: command.to_owned(), place: control_plane(cluster, address), purpose, safe: true }
}

/// The address with its port, for a command line; if unknown, a command that looks it up.
#[deprecated(note = "the steps of a finding contain the address")]
pub fn host_and_port(address: Option<&str>) -> String {
    address.map_or_else(|| server_argument(None).render(), with_port)
}

/// ` -n kube-system`; empty if the namespace is unknown.
#[deprecated(note = "read `ObjectRef::namespace`")]
pub fn in_namespace(object: &ObjectRef) -> String {
    object.namespace.as_ref().map_or_else(String::new, |it| format!(" -n {it}"))
}

/// A kubectl command. [`complete`] finds out whether it only reads.
#[deprecated(note = "build a `Step`")]
pub fn kubectl(command: impl AsRef<str>, purpose: Phrase) -> Step {
    Step { command: command.as_ref().to_owned(), place: Place::Kubectl, purpose, safe: true }
}

/// A command on a node.
#[deprecated(note = "build a `Step`")]
pub fn on_node(node: &str, command: impl AsRef<str>, purpose: Phrase) -> Step {
    Step { command: command.as_ref().to_owned(), place: Place::Node(node.to_owned()), purpose, safe: true }
}
