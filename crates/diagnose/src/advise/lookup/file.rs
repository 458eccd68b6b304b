//! Looks up a path that a container cannot open: in listings of its directory, and in the container's mounts.

use porthole_model::graph::closest;
use porthole_model::identity::whole_of;
use porthole_model::observations::Directory;
use porthole_model::spec::Node;
use porthole_model::statement::Carrier;

use crate::advise::settled::Settled;
use crate::families::name_list::name_list;
use crate::families::wiring::described;
use crate::prelude::*;
use crate::texts::advise_lookup_file as texts;

const NOT_FOUND: [&str; 2] = ["file-missing", "errno-not-found"];
const SHELLS: [&str; 4] = ["sh", "bash", "ash", "dash"];

pub(super) fn missing_file(input: &Input<'_>, root: &Candidate) -> Option<Settled> {
    let pod = input.pods.get(&root.subject)?;
    let path = root.quotes(input).find_map(|message| {
        // The kubelet's own messages are about the files of the host.
        let is_of_program = message.statement.carrier == Carrier::Log && message.statement.text.contains("o such file or directory");
        let chain = message.chain.as_ref().filter(|chain| is_of_program || NOT_FOUND.contains(&chain.cause().entry.id))?;
        let named = [chain.cause().slot("file"), chain.cause().slot("path"), chain.target.path.clone()];
        named.into_iter().flatten().find(|path| path.starts_with('/'))
    })?;
    let (directory, name) = path.rsplit_once('/')?;
    let listings = || input.observations.directories.iter().filter(|listing| listing.path == directory || listing.path == path);
    let is_inside = |listing: &&Directory| listing.pod.as_ref().is_some_and(|id| whole_of(input, id) == whole_of(input, &pod.id));
    let spec = input.graph.spec(&pod.id).or_else(|| input.graph.workload_of(input, &pod.id));
    if let Some(listing) = listings().rfind(is_inside).filter(|listing| listing.path == directory) {
        return in_container(listing, name);
    }
    let on_host = listings().filter(|listing| listing.pod.is_none()).flat_map(|listing| &listing.files);
    let is_mounted = pod.containers.iter().flat_map(|own| &own.mounts).any(|mount| is_below(&path, &mount.value.path));
    if let Some(file) = on_host.into_iter().find(|file| file.value == name || file.value == path).filter(|_| !is_mounted) {
        let settled = Settled::new(say!(why_on_host, path), say!(fix_on_host, directory)).because(say!(only_on_host));
        return Some(settled.shown_by(file.span, say!(note_on_host)));
    }
    // A static pod mounts the files of its host under their own paths.
    let is_static = pod.component.as_ref().is_some_and(|component| component.role.is_core());
    let of_host = listings().rfind(|listing| is_static && listing.pod.is_none() && listing.path == directory);
    of_host.and_then(|listing| misnamed_on_host(listing, name)).or_else(|| in_mounts(input, spec?, directory, name))
}

fn is_below(path: &str, directory: &str) -> bool {
    path.strip_prefix(directory.trim_end_matches('/')).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

fn in_container(listing: &Directory, name: &str) -> Option<Settled> {
    let names = || listing.files.iter().map(|file| file.value.as_str()).filter(|file| !file.starts_with("..") && *file != ".");
    let line = |name: &str| listing.files.iter().find(|file| file.value == name).map(|file| file.span);
    let directory = &listing.path;
    if let Some(line) = line(name) {
        return Some(Settled::new(say!(why_present, name, directory), say!(fix_present)).shown_by(line, say!(note_listing)));
    }
    let why = say!(why_listing, directory, files = name_list(names()));
    Some(match similar_file(name, names()) {
        Some(other) => {
            Settled::new(why, say!(fix_rename, name, other)).because(say!(is_named, other)).shown_by(line(other)?, say!(note_listing))
        }
        None => Settled::new(why, say!(fix_add, name, directory)).shown_by(line(names().next()?)?, say!(note_listing)),
    })
}

fn misnamed_on_host(listing: &Directory, name: &str) -> Option<Settled> {
    let names = listing.files.iter().map(|file| file.value.as_str());
    let other = similar_file(name, names.clone()).filter(|_| names.clone().all(|file| file != name))?;
    let line = listing.files.iter().find(|file| file.value == other)?.span;
    let settled = Settled::new(say!(why_misnamed, directory = listing.path, name, other), say!(fix_misnamed, name, other));
    Some(settled.because(say!(is_named, other)).shown_by(line, say!(note_on_host)))
}

/// The same name with a typo or with another ending.
fn similar_file<'a>(name: &str, mut files: impl Iterator<Item = &'a str> + Clone) -> Option<&'a str> {
    let stem = |file: &str| file.rsplit_once('.').map(|(stem, _)| stem.to_owned()).filter(|stem| !stem.is_empty());
    closest(name, files.clone()).or_else(|| files.find(|file| stem(file).is_some() && stem(file) == stem(name)))
}

/// Each key of a mounted ConfigMap or Secret is a file in the directory of the mount.
fn in_mounts(cluster: &Cluster, spec: &Spec, directory: &str, name: &str) -> Option<Settled> {
    let mounts = spec.containers().into_iter().flat_map(|container| container.select("volumeMounts.*"));
    let mut filled: Vec<_> = mounts.filter_map(|mount| Some((mount.get("mountPath")?, source_of(cluster, spec, mount)?))).collect();
    let is_there = |place: &Node| place.text().is_some_and(|place| place.trim_end_matches('/') == directory);
    filled.order_by_key(|(place, _)| !is_there(place));
    filled.into_iter().find_map(|(place, source)| {
        let (entries, object, mounted) = (source.data_entries(), described(&source.id), place.text()?);
        let keys = entries.iter().map(|entry| entry.key.as_str());
        let has_file = keys.clone().any(|key| key == name);
        if !is_there(place) {
            let settled = Settled::new(say!(why_other_mount, object, name, mounted), say!(fix_other_mount, directory, name, mounted));
            return has_file.then(|| settled.because(say!(is_mounted_at, mounted)).shown_by(place.span, say!(note_mount)));
        }
        let why = say!(why_keys, directory, object, keys = name_list(keys.clone()));
        let line = |key: &str| entries.iter().find(|entry| entry.key == key).map(|entry| entry.span);
        match similar_file(name, keys) {
            _ if has_file => None,
            Some(other) => {
                Some(Settled::new(why, say!(fix_rename, name, other)).because(say!(is_named, other)).shown_by(line(other)?, say!(note_key)))
            }
            None => Some(Settled::new(why, say!(fix_add_key, name, object)).shown_by(place.span, say!(note_mount))),
        }
    })
}

/// The ConfigMap or Secret that a mount shows whole, if its keys are known.
fn source_of<'a>(cluster: &'a Cluster, spec: &Spec, mount: &Node) -> Option<&'a Spec> {
    let volume = spec.pod_spec()?.select("volumes.*").into_iter().find(|volume| volume.text_at("name") == mount.text_at("name"))?;
    let (kind, name) = match volume.text_at("configMap.name") {
        Some(name) => ("ConfigMap", name),
        None => ("Secret", volume.text_at("secret.secretName")?),
    };
    let is_whole = mount.get("subPath").is_none() && volume.select("configMap|secret.items").is_empty();
    cluster.graph.find(kind, spec.namespace(), name).filter(|source| is_whole && !source.data_entries().is_empty())
}

/// A shell exits with 127 if it does not find a command. In a script of one command, that is its first word.
pub(super) fn missing_program(input: &Input<'_>, root: &Candidate) -> Option<Settled> {
    let pod = input.pods.get(&root.subject).filter(|_| root.reading.is_none())?;
    let is_quoted = |line| root.evidence.iter().any(|own| own.span == line);
    let container =
        pod.containers.iter().find(|own| own.exit_code.as_ref().is_some_and(|code| code.value == 127 && is_quoted(code.span)))?;
    let [shell, option, script] = container.command.as_slice() else { return None };
    let line = script.value.trim().trim_end_matches(';');
    let program = line.split(' ').next().filter(|word| word.chars().all(|c| c.is_ascii_alphanumeric() || "/._-".contains(c)))?;
    let is_shell = SHELLS.contains(&shell.value.rsplit('/').next()?) && option.value == "-c";
    if !is_shell || line.contains([';', '&', '|', '\n', '$', '`']) || matches!(program, "exec" | "env" | "") || program.contains(['.', '/'])
    {
        return None;
    }
    let settled = Settled::new(say!(why_program, container = container.name, program), say!(fix_program, program));
    Some(settled.because(say!(no_program, program)).shown_by(script.span, say!(note_command)))
}
