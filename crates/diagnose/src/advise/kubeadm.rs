//! Keeps kubeadm's commands away from what kubeadm does not manage. Every fix passes through here.

use porthole_catalogue::schema::Speaker;
use porthole_model::application::is_system_namespace;
use porthole_model::products;

use crate::prelude::*;
use crate::texts::advise_kubeadm as texts;
use crate::wording::template::Template;

/// The distributions that kubeadm sets up with its usual paths.
const MANAGED: [&str; 2] = ["kubeadm", "kind"];

pub(super) fn guard(input: &Input<'_>, candidate: &mut Candidate) {
    let general = before_kubeadm(&candidate.fix);
    if general.is_none() && !candidate.next.iter().any(needs_kubeadm) {
        return;
    }
    let mut messages = candidate.messages.iter().filter_map(|at| input.message(*at));
    if messages.any(|message| message.speaker == Some(Speaker::Installer)) {
        return;
    }
    let subject = &candidate.subject;
    let is_application = subject.kind == Kind::Pod && subject.namespace.as_deref().is_some_and(|namespace| !is_system_namespace(namespace));
    let instead = match input.distribution.as_ref().map(|distribution| distribution.value.as_str()) {
        _ if is_application => say!(use_own_installer, name = subject.workload().1),
        Some(distribution) if MANAGED.contains(&distribution) => return,
        Some(distribution) => say!(use_distribution, distribution = products::name(distribution)),
        None => {
            if general.is_some() {
                candidate.fix = candidate.fix.then(&say!(only_if_kubeadm));
            }
            return;
        }
    };
    if let Some(general) = general {
        candidate.fix = if general.is_empty() { instead } else { general.then(&instead) };
    }
    candidate.next.retain(|step| !needs_kubeadm(step));
}

fn needs_kubeadm(step: &Suggestion) -> bool {
    step.command.words().any(|word| word == "kubeadm" || word.starts_with("/etc/kubernetes/pki"))
}

/// The sentences of a fix before the first one that runs kubeadm; `None` if none does. Only templates are read, never the user's words.
fn before_kubeadm(fix: &Wording) -> Option<Wording> {
    match fix {
        Wording::Template(Template { texts: [en, zh], .. }, _) => Some(match [sentences_before(en, ". ")?, sentences_before(zh, "。")?] {
            ["", _] => Wording::Empty,
            templates => fix.with_templates(templates),
        }),
        Wording::Quoting(text, values) => {
            let general = before_kubeadm(text)?;
            Some(if general.is_empty() { general } else { Wording::Quoting(Box::new(general), values.clone()) })
        }
        Wording::Joined(_, parts) => {
            let [first, second] = &**parts;
            before_kubeadm(first)
                .or_else(|| before_kubeadm(second).map(|rest| if rest.is_empty() { first.clone() } else { first.then(&rest) }))
        }
        _ => None,
    }
}

fn sentences_before(template: &'static str, full_stop: &str) -> Option<&'static str> {
    let (before, _) = template.split_once("`kubeadm ")?;
    Some(before.get(..before.rfind(full_stop).map_or(0, |at| at + full_stop.len()))?.trim_end())
}
