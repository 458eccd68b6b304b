//! Completes the commands of a diagnosis: quotes names, adds the flags for the right cluster, and marks commands that make changes. Rules
//! write commands as if there were one cluster and no hostile text.

use crate::diagnose::diagnosis::Diagnosis;
use crate::diagnose::effect::{is_command, is_mutating};
use crate::diagnose::finding::{Finding, Place, Step};
use crate::diagnose::render::node_service;
use crate::diagnose::render::shell::shell_words;
use crate::diagnose::render::shell_quote::{quote_name, quote_path, quote_word};
use crate::i18n::Phrase;
use crate::model::cluster::{Cluster, is_plain};
use crate::{order, phrase, text};

/// What commands need from the text.
struct Pasted<'a> {
    /// Names that need quotes in a shell, the longest first.
    names: &'a [String],
    /// See [`Cluster::access`].
    access: &'a [(String, String)],
    cluster: &'a Cluster,
}

/// Completes all commands. Must be called only once.
pub fn complete_all(cluster: &Cluster, diagnosis: &mut Diagnosis) {
    // A finding can be about an object that the cluster lacks, such as a missing claim.
    let findings = || diagnosis.findings.iter().chain(diagnosis.dismissed.iter().map(|it| &it.finding));
    let about = || findings().flat_map(Finding::objects).chain(diagnosis.unexplained.iter().map(|it| &it.subject));
    let own = about().flat_map(|id| [Some(id.name.as_str()), id.namespace.as_deref()]).flatten();
    // Kinds come from the text too, and commands may spell them in lower case.
    let kinds = about().chain(cluster.others.keys()).map(|id| id.kind.name()).filter(|it| !is_plain(it));
    let mut names: Vec<String> = own.filter(|it| !is_plain(it)).map(str::to_owned).chain(cluster.odd_names.iter().cloned()).collect();
    names.extend(kinds.flat_map(|it| [it.to_owned(), it.to_lowercase()]));
    order::sort_by(&mut names, |a, b| b.len().cmp(&a.len()).then_with(|| a.cmp(b)));
    names.dedup();
    let pasted = Pasted { names: &names, access: &cluster.access, cluster };
    for Finding { fix, next, .. } in diagnosis.findings.iter_mut().chain(diagnosis.dismissed.iter_mut().map(|it| &mut it.finding)) {
        next.retain(|step| !is_managed(&step.place));
        for step in next {
            pasted.complete(step);
        }
        pasted.mark(fix);
    }
    for it in &mut diagnosis.incidents {
        it.settle.retain(|step| !is_managed(&step.place));
        it.settle.iter_mut().for_each(|step| pasted.complete(step));
        it.alternatives.iter_mut().for_each(|it| pasted.mark(it));
    }
    diagnosis.unexplained.iter_mut().flat_map(|it| &mut it.next).for_each(|step| pasted.complete(step));
    diagnosis.not_judged.iter_mut().for_each(|gap| pasted.complete(&mut gap.step));
}

/// Whether a step would need a shell on a control plane that a cloud provider runs.
fn is_managed(place: &Place) -> bool {
    let managed = |host: &String| [".eks.amazonaws.com", ".azmk8s.io", ".gke.goog"].iter().any(|end| host.ends_with(end));
    matches!(place, Place::Node(host) if managed(host))
}

/// Completes a step outside a diagnosis. Must be called only once for each.
pub fn complete(cluster: &Cluster, step: &mut Step) {
    Pasted { names: &cluster.odd_names, access: &cluster.access, cluster }.complete(step);
}

impl Pasted<'_> {
    fn complete(&self, step: &mut Step) {
        if let Place::Node(node) = &step.place {
            if let Some(command) = node_service::of_talos(self.cluster, node, &step.command) {
                (step.command, step.place) = (command, Place::Kubectl);
            } else if let Some(command) = node_service::on_node(self.cluster, node, &step.command) {
                // The log of the service that runs the control plane replaces `crictl ps`.
                if command.starts_with("journalctl") && step.command.contains("crictl") {
                    step.purpose = phrase!("the log of the control plane", "控制平面的日志");
                }
                step.command = command;
            }
        }
        step.command = quote_name(&step.command, self.names);
        if step.place == Place::Kubectl {
            step.command = sent(&step.command, self.access);
        }
        step.safe = !is_mutating(&step.command);
    }

    /// Completes the commands between backticks in a sentence, and marks those that make changes.
    fn mark(&self, sentence: &mut Phrase) {
        let note = text!(" (makes changes)", "（会做出更改）");
        for (text, note) in [(&mut sentence.en, note.en()), (&mut sentence.zh, note.zh())] {
            replace(text, &|command| {
                let command = node_service::on_node(self.cluster, "", command).unwrap_or_else(|| command.to_owned());
                let command = sent(&quote_name(&command, self.names), self.access);
                let note = if is_mutating(&command) { note } else { "" };
                (command, note)
            });
        }
    }
}

/// Quotes these values in the commands between backticks in a sentence.
pub fn quote_in(sentence: &mut Phrase, values: &[String]) {
    if !values.is_empty() {
        for text in [&mut sentence.en, &mut sentence.zh] {
            replace(text, &|command| (quote_name(command, values), ""));
        }
    }
}

/// Replaces each command between backticks, and adds a note after it.
fn replace(sentence: &mut String, with: &dyn Fn(&str) -> (String, &'static str)) {
    let pieces: Vec<&str> = sentence.split('`').collect();
    // An unpaired backtick comes from the text.
    if pieces.len().is_multiple_of(2) || !pieces.iter().skip(1).step_by(2).any(|it| is_command(it)) {
        return;
    }
    let mut out = String::with_capacity(sentence.len() + 16);
    for (at, piece) in pieces.into_iter().enumerate() {
        if at % 2 == 0 {
            // In Chinese there is no space after a closing bracket.
            out += if out.ends_with('）') { piece.trim_start() } else { piece };
            continue;
        }
        let (code, note) = if is_command(piece) { with(piece) } else { (piece.to_owned(), "") };
        out += &["`", &code, "`", note].concat();
    }
    *sentence = out;
}

/// The command with the flags that selected the cluster in the pasted command. Without them it would go to the current context.
fn sent(command: &str, access: &[(String, String)]) -> String {
    // A user cannot grant permissions to itself.
    let granted = |value: &str| match value.strip_prefix("system:serviceaccount:") {
        Some(account) => command.contains(&format!("--serviceaccount={account}")),
        None => command.contains(&format!("--user={}", quote_word(value))),
    };
    let flags = access.iter().filter(|(flag, value)| !command.contains(&format!("{flag}=")) && !(flag == "--as" && granted(value)));
    let flags: String = flags.map(|(flag, value)| [" ", flag, " ", &quote_path(value)].concat()).collect();
    let mut out = String::with_capacity(command.len() + flags.len());
    let mut from = 0;
    for word in shell_words(command).iter().filter(|it| !flags.is_empty() && matches!(it.text.as_str(), "kubectl" | "oc")) {
        out += command.get(from..word.end).unwrap_or_default();
        out += &flags;
        from = word.end;
    }
    out + command.get(from..).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_go_where_the_text_is_from() {
        let flags = |all: &[(&str, &str)]| all.iter().map(|(flag, value)| ((*flag).to_owned(), (*value).to_owned())).collect::<Vec<_>>();
        let access = flags(&[("--kubeconfig", "~/my files/b.yaml"), ("--as", "bob")]);
        for (command, expected) in [
            ("kubectl get po | grep a", "kubectl --kubeconfig ~/'my files/b.yaml' --as bob get po | grep a"),
            ("kubectl auth can-i get po --as=x", "kubectl --kubeconfig ~/'my files/b.yaml' auth can-i get po --as=x"),
            ("kubectl create rolebinding a --user=bob", "kubectl --kubeconfig ~/'my files/b.yaml' create rolebinding a --user=bob"),
            ("df -h", "df -h"),
        ] {
            assert_eq!(sent(command, &access), expected);
        }
        assert_eq!(
            sent("oc get po && kubectl get no", &flags(&[("--context", "a")])),
            "oc --context a get po && kubectl --context a get no"
        );
    }

    #[test]
    fn commands_in_a_sentence_are_marked() {
        let mut sentence =
            Phrase { en: "Run `kubectl uncordon a`, see `b`.".to_owned(), zh: "执行 `kubectl uncordon a` 并查看 `b`。".to_owned() };
        Pasted { names: &[], access: &[], cluster: &Cluster::default() }.mark(&mut sentence);
        assert_eq!(sentence.en, "Run `kubectl uncordon a` (makes changes), see `b`.");
        assert_eq!(sentence.zh, "执行 `kubectl uncordon a`（会做出更改）并查看 `b`。");
    }
}
