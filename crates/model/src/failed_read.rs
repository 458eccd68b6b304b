//! The errors that only show that the user could not read something.

use std::collections::BTreeMap;

use porthole_base::kind::Kind;
use porthole_base::span::Span;

use crate::cluster::{Cluster, KubectlMessage, MessageClass};
use crate::graph::is_similar;
use crate::provenance::Origin;

/// People correct a slip within a few commands.
const MAX_COMMANDS_TO_RETRY: usize = 8;

/// Begins the line that the kubelet sends in place of a log that it cannot read.
pub const LOG_NOT_RETRIEVED: &str = "unable to retrieve container logs";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FailedRead<'a> {
    /// The user may not list a kind in all namespaces.
    AllNamespaces,
    /// The user may not read logs.
    Logs,
    /// The user may not read something else.
    Objects,
    PodNotFound(&'a str),
    /// The user has named another object that does not exist.
    NotFound(&'a str),
    /// The cluster does not have the kind that the user has asked for.
    UnknownKind,
}

impl KubectlMessage {
    /// A refusal of an anonymous user does not count: it means that the login failed.
    pub(super) fn is_refused_read(&self) -> bool {
        let is_read = ["\" cannot list ", "\" cannot get "].iter().any(|words| self.text.contains(words));
        self.class == MessageClass::Forbidden && is_read && !self.text.contains("system:anonymous")
    }
}

/// The name in `pods "web-1" not found`.
pub fn pod_not_found(text: &str) -> Option<&str> {
    Some(text.split_once("pods \"")?.1.split_once("\" not found")?.0)
}

/// The resource in `cannot list resource "pods"`; empty if there is none.
fn refused_resource(text: &str) -> &str {
    text.split_once(" resource \"").and_then(|(_, rest)| rest.split('"').next()).unwrap_or_default()
}

impl Cluster {
    pub fn failed_reads(&self) -> impl Iterator<Item = (&KubectlMessage, FailedRead<'_>)> {
        self.messages.iter().filter_map(|message| Some((message, self.failed_read(message)?)))
    }

    /// Whether only lists of all namespaces have failed, and the user has since listed each of their kinds in some namespace.
    pub fn has_narrowed_failed_reads(&self) -> bool {
        let mut last_lists: BTreeMap<&Kind, Span> = BTreeMap::new();
        for list in &self.scope.listings {
            let last = last_lists.entry(&list.kind).or_insert(list.span);
            *last = list.span.max(*last);
        }
        self.failed_reads().all(|(error, failure)| {
            let kind = Kind::parse(refused_resource(&error.text));
            failure == FailedRead::AllNamespaces && last_lists.get(&kind).is_some_and(|list| *list > error.span)
        })
    }

    /// The commands that may correct the one that printed this error: the next few that differ from it, and printed no error.
    fn retries<'a>(&'a self, own: &'a Origin, error: Span) -> impl Iterator<Item = &'a Origin> {
        let later = self.provenance.origins_after(error).filter(|retry| retry.command != own.command);
        later.take(MAX_COMMANDS_TO_RETRY).filter(|retry| self.errors_of(retry).next().is_none())
    }

    fn errors_of(&self, output: &Origin) -> impl Iterator<Item = Span> {
        let lines = self.messages.iter().map(|message| message.span).filter(|line| line.source == output.start.source);
        lines.filter(|line| self.provenance.origin(*line).is_some_and(|own| own.command_line == output.command_line))
    }

    /// Whether a read named the wrong object, namespace or kind, and the text has the output that the user wanted.
    pub fn is_corrected_slip(&self, error: &KubectlMessage, failure: FailedRead<'_>) -> bool {
        let Some(own) = self.provenance.origin(error.span) else { return false };
        let mut retries = self.retries(own, error.span).filter(|retry| retry.typed.verb == own.typed.verb);
        let names = |retry: &Origin, name: &str| {
            retry
                .typed
                .operands
                .iter()
                .filter_map(|word| word.rsplit('/').next())
                .any(|word| word.starts_with(name) || is_similar(word, name))
        };
        match failure {
            FailedRead::PodNotFound(name) | FailedRead::NotFound(name) => retries.any(|retry| names(retry, name)),
            FailedRead::UnknownKind => own.typed.operands.first().is_some_and(|word| retries.any(|retry| names(retry, word))),
            _ => false,
        }
    }

    /// Whether the user has typed the command that printed this error again, with another name for the program.
    pub fn has_corrected_program(&self, error: Span) -> bool {
        let Some(own) = self.provenance.origin(error) else { return false };
        let Some((_, arguments)) = own.command.split_once(' ') else { return false };
        self.retries(own, error).any(|retry| retry.command.split_once(' ').is_some_and(|(_, repeated)| repeated == arguments))
    }

    /// The errors of a `kubectl exec` whose program the image lacks, if another program has since run in that pod.
    pub fn corrected_execs(&self) -> Vec<Span> {
        let mut corrected = Vec::new();
        for error in self.messages.iter().filter(|error| error.text.contains("executable file not found")).take(MAX_COMMANDS_TO_RETRY) {
            let Some(own) = self.provenance.origin(error.span).filter(|own| own.typed.verb == "exec") else { continue };
            if self.retries(own, error.span).any(|retry| retry.typed.verb == "exec" && retry.typed.operands == own.typed.operands) {
                corrected.extend(self.errors_of(own));
            }
        }
        corrected
    }

    fn failed_read<'a>(&self, message: &'a KubectlMessage) -> Option<FailedRead<'a>> {
        let text = message.text.as_str();
        let typed = self.provenance.origin(message.span).filter(|origin| !origin.command.is_empty()).map(|origin| &origin.typed);
        // With `--as`, the user tests the permissions of another account.
        if typed.is_some_and(|typed| !typed.is_read() || typed.has("as")) {
            return None;
        }
        if let Some(name) = pod_not_found(text) {
            let is_requested = typed.is_some_and(|typed| typed.operands.iter().any(|word| word.ends_with(name)));
            return (is_requested || self.pod_named(message.namespace.as_deref(), name).is_some()).then_some(FailedRead::PodNotFound(name));
        }
        if let Some(typed) = typed.filter(|typed| typed.verb != "logs") {
            if text.contains("doesn't have a resource type") {
                return Some(FailedRead::UnknownKind);
            }
            let name = text.strip_suffix("\" not found").and_then(|start| start.rsplit('"').next());
            if let Some(name) = name.filter(|name| typed.operands.iter().any(|word| word.ends_with(name))) {
                return Some(FailedRead::NotFound(name));
            }
        }
        let resource = refused_resource(text);
        let is_account = text.contains("User \"system:serviceaccount:");
        let is_component = !is_account && text.contains("User \"system:");
        // A program in a pod can run kubectl too, and log its errors.
        let may_be_logged = match typed {
            Some(typed) => typed.verb == "logs" && (is_account || resource != "pods"),
            None => is_account,
        };
        if !message.is_refused_read() || is_component || (may_be_logged && resource != "pods/log") {
            return None;
        }
        Some(if resource == "pods/log" {
            FailedRead::Logs
        } else if text.contains("at the cluster scope") && Kind::parse(resource).namespaced() == Some(true) {
            FailedRead::AllNamespaces
        } else {
            FailedRead::Objects
        })
    }
}
