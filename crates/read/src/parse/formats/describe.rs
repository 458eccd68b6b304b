//! `kubectl describe`: one or more objects in a row, or a part of one.
//!
//! ```text
//! Name:                 kube-apiserver-node-1
//! Namespace:            kube-system
//! Labels:               component=kube-apiserver
//!                       tier=control-plane
//! Containers:
//!   kube-apiserver:
//!     Command:
//!       --etcd-servers=https://127.0.0.1:2379
//! ```

use std::rc::Rc;

use crate::ingest::window::Lookahead;
use crate::parse::correction::CorrectedFields;
use crate::parse::describe::keys::{CONTAINER, STATE, TOP, is_heartbeats, split_key};
use crate::parse::describe::reading::{DescribeReading, begins_object, indent};
use crate::parse::format::{Context, Format, Opened};

pub(crate) const FORMAT: Describe = Describe;

/// The entry in `formats!`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Describe;

/// How many of the lines ahead must be keys of a description before text without `Name:` is taken for one.
const LOOKAHEAD: usize = 8;
const MAX_OTHER_LINES: usize = 3;

impl Format for Describe {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        context.asked.may_show_kubectl() && (begins_object(look, indent(look.text(0))) || is_fragment(look, context))
    }

    fn open(&self, look: Lookahead<'_>, context: &Context) -> Opened {
        Opened::Lines(Box::new(DescribeReading::new(look, &with_resource_of_command(context))))
    }
}

/// The fields of a description usually decide its kind. Those of a Role are the same as those of a `ClusterRole`, and those of a
/// `ReplicationController` as those of a `ReplicaSet`, so for these the command decides.
fn with_resource_of_command(context: &Context) -> Context {
    let resource =
        context.asked.resource().filter(|it| context.asked.verb == "describe" && matches!(*it, "roles" | "replicationcontrollers"));
    let from_command = || Some(Rc::new(CorrectedFields { resource: Some(resource?.to_owned()), ..CorrectedFields::default() }));
    Context { correction: context.correction.clone().or_else(from_command), ..context.clone() }
}

/// Whether the state of a container or a failed pod starts here. People often copy just these two or three lines.
fn is_state(look: Lookahead<'_>) -> bool {
    let line = |at: usize| split_key(look.text(at).trim_start()).unwrap_or_default();
    let one_word = |it: &str| it.starts_with(|c: char| c.is_ascii_uppercase()) && it.bytes().all(|byte| byte.is_ascii_alphanumeric());
    match (line(0), line(1)) {
        (("State" | "Last State", "Waiting" | "Terminated" | "Running"), (second, _)) => STATE.contains(&second),
        (("Status", "Failed") | ("Exit Code", _), ("Reason", reason)) | (("Reason", reason), ("Exit Code" | "Message", _)) => {
            one_word(reason)
        }
        _ => false,
    }
}

/// Whether a condition of a custom resource starts here, with one field on each line.
fn is_condition(look: Lookahead<'_>) -> bool {
    let line = |at: usize| split_key(look.text(at).trim_start()).unwrap_or_default();
    let begins = matches!(line(0).0, "Conditions" | "Last Transition Time" | "Last Update Time" | "Message" | "Reason" | "Status");
    begins
        && (1..look.len().min(LOOKAHEAD)).any(|at| line(at).0 == "Type" && matches!(line(at - 1), ("Status", "True" | "False" | "Unknown")))
}

/// Whether the lines ahead come from the middle of a description.
fn is_fragment(look: Lookahead<'_>, context: &Context) -> bool {
    // People who ask about a node copy its conditions, often without the heading.
    if is_heartbeats(look.text(0)) || is_condition(look) {
        return true;
    }
    let known = |at: usize| {
        let found = split_key(look.text(at).trim_start());
        found.filter(|(name, _)| TOP.contains(name) || CONTAINER.contains(name) || STATE.contains(name)).map(|(name, _)| name)
    };
    let Some(first) = known(0) else { return false };
    // `kubectl describe … | grep` or `| tail`: the command identifies the lines.
    if context.asked.verb == "describe" {
        return true;
    }
    if is_state(look) {
        return true;
    }
    let ahead = look.len().min(LOOKAHEAD);
    let lines = || (0..ahead).filter(|at| !look.text(*at).trim().is_empty());
    let keys = lines().filter(|at| known(*at).is_some()).count();
    // Indented lines below a key without a value are its content.
    let inner = lines().filter(|at| known(*at).is_none() && indent(look.text(*at)) > indent(look.text(0))).count();
    let others = lines().count() - keys - inner;
    // Either a section with its table, or lines that are nearly all keys.
    let section = matches!(first, "Events" | "Conditions") && look.text(0).trim_end().ends_with(':') && {
        let head = look.text(1).trim_start().to_ascii_lowercase();
        ["type ", "firstseen"].iter().any(|word| head.starts_with(word))
    };
    section
        || keys + inner >= 4 && keys > 0 && others == 0 && (keys > 1 || inner > 1 && split_key(look.text(1).trim_start()).is_some())
        || keys >= 4 && others <= MAX_OTHER_LINES
}
