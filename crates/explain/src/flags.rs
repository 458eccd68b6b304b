//! Explains the flags of the components and judges their values. Sees one command only; the rules judge it against the cluster.
//!
//! Source of names and defaults: `--help` of Kubernetes 1.36 and its etcd. Where releases differ, the meaning says so and no default is given.

pub(crate) mod command;
pub(crate) mod config;
mod field;
pub(crate) mod flag;
pub(crate) mod table;

mod common;
mod etcd;
mod kube_apiserver;
mod kube_controller_manager;
mod kubelet;

use porthole_base::i18n::Text;
use porthole_base::order::SharedSort;
use porthole_base::span::Seen;
use porthole_base::{phrase, text};
use porthole_diagnose::facts::removals::flag_removed;
use porthole_diagnose::result::finding::Evidence;

use crate::explanation::{FlagNote, Verdict};
use crate::flags::command::Command;
use crate::flags::flag::{Flag, Opinion};
use crate::flags::table::Table;

// One `Table` for each YAML file in `flags/tables`, named after the file.
include!(concat!(env!("OUT_DIR"), "/flags.rs"));

/// Shown for a flag that is in no catalogue.
pub(crate) const NO_NOTE: Text = text!("Porthole has no description for this flag.", "Porthole 没有收录这个参数的说明。");

/// The catalogue of a component, by product id: its own flags come before shared ones and so override them.
fn catalogue(component: &str) -> &'static [Table] {
    match component {
        "kube-apiserver" => &[KUBE_APISERVER, SERVING, COMMON],
        "kube-controller-manager" => &[KUBE_CONTROLLER_MANAGER, LEADER_ELECTION, SERVING, COMMON],
        "kube-scheduler" => &[KUBE_SCHEDULER, LEADER_ELECTION, SERVING, COMMON],
        "etcd" => &[ETCD],
        "kube-proxy" => &[KUBE_PROXY, COMMON],
        "kubelet" => &[KUBELET, COMMON],
        _ => &[],
    }
}

/// The components with a catalogue, by product id.
const COMPONENTS: [&str; 6] = ["kube-apiserver", "etcd", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy"];

/// Shown for a flag without a default, or with one that differs between current releases.
pub(crate) const NO_DEFAULT: Text = text!("There is no default, or the default varies by release.", "没有默认值，或者各版本的默认值不同。");

/// Each component that has a flag of that name, with the flag. For kubelet and kube-proxy, also takes the name of a field in their
/// configuration file, and gives the default there.
pub fn look_up(name: &str) -> Vec<(&'static str, Flag)> {
    COMPONENTS.into_iter().filter_map(|component| Some((component, find(component, name).or_else(|| in_file(component, name))?))).collect()
}

/// Every flag, with its component.
pub(crate) fn every_flag() -> impl Iterator<Item = (&'static str, Flag)> {
    let of = |component| catalogue(component).iter().flat_map(|table| table.flags()).map(move |flag| (component, flag));
    COMPONENTS.into_iter().flat_map(of)
}

/// The flag that corresponds to a field of a configuration file, with the default of that field.
fn in_file(component: &str, field: &str) -> Option<Flag> {
    let names = catalogue(component).iter().flat_map(|table| table.flags()).map(|flag| flag.name);
    let (name, default) = field::flag_of(component, field, names)?;
    let flag = find(component, name)?;
    Some(Flag { default: default.or(flag.default), ..flag })
}

/// Whether there is a catalogue for a component.
pub(crate) fn knows(component: &str) -> bool {
    !catalogue(component).is_empty()
}

fn find(component: &str, name: &str) -> Option<Flag> {
    let flag = catalogue(component).iter().find_map(|table| table.find(name))?;
    Some(Flag { removed: flag_removed(component, name), ..flag })
}

/// Explains every flag of a command, and notable ones that are missing from it. Sorted by verdict, then in the order of the command.
pub fn explain_flags(component: &str, command: &[Seen<String>]) -> Vec<FlagNote> {
    let command = Command::read(command, |name| find(component, name).is_some_and(|flag| flag.switch));
    let mut notes: Vec<FlagNote> = command.given.iter().map(|given| note(component, given, &command)).collect();
    if !command.given.is_empty() {
        notes.extend(catalogue(component).iter().flat_map(|table| table.flags()).filter_map(|flag| missed(&flag, &command)));
    }
    risks_first(notes)
}

fn risks_first(mut notes: Vec<FlagNote>) -> Vec<FlagNote> {
    notes.order_by_key(|note| note.verdict);
    notes
}

fn note(component: &str, given: &command::Given<'_>, command: &Command<'_>) -> FlagNote {
    let flag = find(component, given.name);
    let opinion = flag.and_then(|flag| {
        let value = if flag.switch && given.value.is_empty() { "true" } else { given.value };
        flag.judge.and_then(|judge| judge(value, command))
    });
    let shown = if given.value.is_empty() {
        phrase!("`--{name}`", "`--{name}`", name = given.name)
    } else {
        phrase!("`--{name}={value}`", "`--{name}={value}`", name = given.name, value = given.value)
    };
    FlagNote {
        value: given.value.to_owned(),
        evidence: Some(Evidence { span: given.span, note: shown }),
        ..noted(given.name, flag, opinion)
    }
}

fn missed(flag: &Flag, command: &Command<'_>) -> Option<FlagNote> {
    if command.has_flag(flag.name) {
        return None;
    }
    let opinion = flag.absence?(command)?;
    Some(noted(flag.name, Some(*flag), Some(opinion)))
}

/// A note for a flag, with the value and evidence left empty.
fn noted(name: &str, flag: Option<Flag>, opinion: Option<Opinion>) -> FlagNote {
    FlagNote {
        flag: name.to_owned(),
        field: false,
        value: String::new(),
        evidence: None,
        meaning: flag.map_or_else(|| NO_NOTE.phrase(), |flag| flag.explained()),
        default: flag.and_then(|flag| flag.default).map(str::to_owned),
        verdict: opinion.as_ref().map_or(Verdict::Plain, |opinion| opinion.verdict),
        remark: opinion.and_then(|opinion| opinion.remark),
    }
}

#[cfg(test)]
mod tests;
