//! Questions about the API server's flags and address.

use porthole_base::i18n::Phrase;
use porthole_explain::explanation::FlagNote;
use porthole_explain::flags::{explain_flags, look_up};
use porthole_model::component::Role;
use porthole_model::pod::Pod;
use porthole_model::query::pods::{command_line, pods_of};

use crate::lesson::case::{Case, Input, plain};

/// An API server whose command is in the text. Skips OpenShift, which keeps further settings in a file.
fn server<'a>(input: &Input<'a>) -> Option<&'a Pod> {
    pods_of(input.cluster, Role::ApiServer).find(|pod| command_line(pod).is_some() && pod.flag("openshift-config").is_none())
}

/// The flags that are set and have a distinctive meaning.
fn set(pod: &Pod) -> Vec<FlagNote> {
    // There are dozens of flags for files, certificates and ports, and their meanings are too similar.
    const PLAIN: [&str; 6] = ["file", "cert", "key", "ca", "port", "requestheader"];
    let command = pod.containers.iter().map(|it| &it.command).find(|it| it.len() > 1);
    let mut notes = command.map_or_else(Vec::new, |it| explain_flags("kube-apiserver", it));
    notes.retain(|it| it.evidence.is_some() && !look_up(&it.flag).is_empty() && !PLAIN.iter().any(|word| it.flag.contains(word)));
    notes
}

/// Whether a flag's name gives away its meaning, like `--allow-privileged`.
fn is_self_explanatory(note: &FlagNote) -> bool {
    let meaning = note.meaning.en.to_ascii_lowercase();
    note.flag.split('-').filter(|word| word.len() > 4 && !matches!(*word, "allow" | "enable")).all(|word| meaning.contains(word))
}

/// A flag, and three others with their meanings.
fn one(input: &Input<'_>) -> Option<Case> {
    let pod = server(input)?;
    let notes = set(pod);
    let at = input.pick(notes.iter().enumerate().filter(|(_, note)| !is_self_explanatory(note)).map(|(at, _)| at).collect())?;
    let note = notes.get(at)?;
    let line = note.evidence.as_ref()?;
    let shown = if note.value.is_empty() || note.value.len() > 60 { String::new() } else { format!("={}", note.value) };
    let case = Case::new().of(&note.flag).with("flag", format!("--{}", note.flag)).with("shown", shown).say("means", note.meaning.clone());
    let case = case.show(line.span, Phrase::untranslated(format!("--{}", note.flag)));
    // Take the wrong answers from the following flags, wrapping around.
    let others = notes.iter().cycle().skip(at + 1).take(notes.len().saturating_sub(1)).step_by(2).take(3);
    Some(others.fold(case, |case, it| case.or(vec![plain("other", format!("--{}", it.flag)), ("its", it.meaning.clone())])))
}

/// What does a flag set?
pub(crate) fn meaning(input: &Input<'_>) -> Option<Case> {
    one(input)
}

/// Which flag sets this?
pub(crate) fn named(input: &Input<'_>) -> Option<Case> {
    one(input)
}

/// What is written to an audit log without a policy?
pub(crate) fn audit(input: &Input<'_>) -> Option<Case> {
    let pod = server(input)?;
    let path = pod.flag("audit-log-path")?;
    pod.flag("audit-policy-file").is_none().then_some(())?;
    Some(Case::new().with("path", &path.value).cell("--audit-log-path", &path))
}

/// Does the API server encrypt Secrets?
pub(crate) fn secrets(input: &Input<'_>) -> Option<Case> {
    let pod = server(input)?;
    pod.flag("encryption-provider-config").is_none().then_some(())?;
    Some(Case::new().show(command_line(pod)?, Phrase::untranslated(&pod.id.name)))
}

/// Which etcd member does an API server use?
pub(crate) fn own_etcd(input: &Input<'_>) -> Option<Case> {
    // With a single member, every choice would be true.
    (input.cluster.topology.control_plane.len() > 1).then_some(())?;
    let pod = server(input)?;
    let servers = pod.flag("etcd-servers").filter(|it| it.value == "https://127.0.0.1:2379")?;
    Some(Case::new().with("pod", &pod.id.name).with("url", &servers.value).cell("--etcd-servers", &servers))
}

/// How long are events kept?
pub(crate) fn events(input: &Input<'_>) -> Option<Case> {
    let pod = server(input)?;
    pod.flag("event-ttl").is_none().then_some(())?;
    Some(Case::new().show(command_line(pod)?, Phrase::untranslated(&pod.id.name)))
}

/// Which address does kubectl use?
pub(crate) fn address(input: &Input<'_>) -> Option<Case> {
    let seen = input.cluster.endpoints.first()?;
    let port = seen.value.port?;
    let case = Case::new().with("address", format!("{}:{port}", seen.value.host)).show(seen.span, Phrase::untranslated(&seen.value.what));
    let node = input.cluster.nodes.values().find_map(|it| it.internal_ip.as_ref()).map(|it| (format!("{}:10250", it.value), "kubelet"));
    let others = node.into_iter().chain([("127.0.0.1:2379".to_owned(), "etcd"), (format!("{}:53", seen.value.host), "DNS")]);
    Some(others.fold(case, |case, (it, whose)| case.or(vec![plain("other", it), plain("whose", whose)])))
}
