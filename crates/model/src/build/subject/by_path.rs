//! Finds the pod of a log file by a pod name in the file's path. Collectors and people add namespace, container and date in any
//! order.

use std::collections::BTreeMap;

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::strings::{is_generated, without_generated};

use crate::build::observed::{Observation, Observed};
use crate::build::part::Parts;
use crate::object_ref::ObjectRef;

/// How many of the last parts of a path may contain the pod's name.
const MAX_PATH_PARTS: usize = 4;

/// Assigns logs without a pod, or with an unknown one, to the pod named in their path.
pub(super) fn name(seen: &mut [Observed], parts: &Parts) {
    let open = |it: &Observed| {
        matches!(&it.what, Observation::Log(_)) && parts.get(it.part).is_some_and(|part| part.context.path.contains(['-', '/', '.']))
    };
    if !seen.iter().any(open) {
        return;
    }
    let mut pods: Vec<ObjectRef> = seen.iter().filter_map(|it| it.what.object()).filter(|id| id.kind == Kind::Pod).cloned().collect();
    pods.order_by(|a, b| a.name.cmp(&b.name).then_with(|| b.namespace.cmp(&a.namespace)));
    pods.dedup();
    let of_pods = seen.iter().filter(|it| it.what.object().is_some_and(|id| id.kind == Kind::Pod));
    let mut listings: Vec<&str> = of_pods.filter_map(|it| parts.get(it.part)).map(|part| &*part.context.path).collect();
    listings.dedup();
    let mut of_parts: BTreeMap<u32, Option<ObjectRef>> = BTreeMap::new();
    for it in seen.iter_mut() {
        let Observation::Log(log) = &mut it.what else { continue };
        let Some(path) = parts.get(it.part).map(|part| &*part.context.path) else { continue };
        // An owner from the lines or the command takes priority.
        let is_settled = |name: &str| !path.contains(name) || log.namespace.is_some() && !of(&pods, name).is_empty();
        if log.name.as_deref().is_some_and(is_settled) {
            continue;
        }
        if let Some(id) = of_parts.entry(it.part).or_insert_with(|| named(path, &pods)) {
            (log.name, log.namespace) = (Some(id.name.clone()), id.namespace.clone().or(log.namespace.take()));
        } else if log.name.is_none() && !log.is_of_node_service() && !pods.is_empty() {
            // The name of a file that also lists pods says nothing about the log in it.
            let name = label(path);
            if let Some(id) = only_pod_of(&pods, name).filter(|_| !listings.contains(&path)) {
                (log.name, log.namespace) = (Some(id.name.clone()), id.namespace.clone());
            } else if is_pod_name(name, &pods) && !listings.contains(&path) {
                log.name = Some(name.to_owned());
            }
        }
    }
}

/// What a file is named after: its name without extensions, or its folder if the name only says that it is a log.
fn label(path: &str) -> &str {
    let mut parts = path.rsplit(['/', '\\']);
    let stem = parts.next().and_then(|file| file.split('.').next()).unwrap_or_default();
    if matches!(stem, "log" | "logs" | "current" | "previous") {
        return parts.next().unwrap_or_default();
    }
    let endings = ["-previous", "_previous", "-prev", "-logs", "_logs", "-log", "_log"];
    let stem = endings.into_iter().find_map(|it| stem.strip_suffix(it)).unwrap_or(stem);
    // Names of pods have no underscore, so it separates them from namespace and container.
    stem.split('_').find(|it| it.contains('-') && it.contains(|c: char| c.is_ascii_digit())).unwrap_or(stem)
}

/// The pods whose names continue a name after a dash.
fn beginning_with<'a>(pods: &'a [ObjectRef], name: &str) -> &'a [ObjectRef] {
    let prefix = format!("{name}-");
    let rest = pods.get(pods.partition_point(|id| id.name.as_str() < prefix.as_str())..).unwrap_or_default();
    rest.get(..rest.partition_point(|id| id.name.starts_with(prefix.as_str()))).unwrap_or_default()
}

/// The name of the StatefulSet, if a name ends in an ordinal.
fn stateful_set(name: &str) -> Option<&str> {
    let (set, ordinal) = name.rsplit_once('-')?;
    (matches!(ordinal.len(), 1 | 2) && ordinal.bytes().all(|it| it.is_ascii_digit())).then_some(set)
}

/// The pod of the workload with that name, if it has exactly one.
fn only_pod_of<'a>(pods: &'a [ObjectRef], workload: &str) -> Option<&'a ObjectRef> {
    let is_own = |name: &str| without_generated(name, true) == workload || stateful_set(name) == Some(workload);
    let mut own = beginning_with(pods, workload).iter().filter(|id| is_own(id.name.as_str()));
    let first = own.next()?;
    own.next().is_none().then_some(first)
}

/// Whether an unlisted name still looks like that of a pod. People number their files too, but they start at 1.
fn is_pod_name(name: &str, pods: &[ObjectRef]) -> bool {
    let Some((rest, last)) = name.rsplit_once('-') else { return false };
    if stateful_set(name).is_some() {
        let mut others = beginning_with(pods, rest).iter();
        return last == "0" || others.any(|id| stateful_set(id.name.as_str()) == Some(rest));
    }
    let is_mixed = last.contains(|c: char| c.is_ascii_digit()) && last.contains(|c: char| c.is_ascii_lowercase());
    is_generated(last, 5..=5) && (is_mixed || rest.rsplit('-').next().is_some_and(|hash| is_generated(hash, 8..=10)))
}

/// The pods with that name, one in each namespace.
fn of<'a>(pods: &'a [ObjectRef], name: &str) -> &'a [ObjectRef] {
    let from = pods.partition_point(|id| id.name.as_str() < name);
    let rest = pods.get(from..).unwrap_or_default();
    rest.get(..rest.partition_point(|id| id.name == name)).unwrap_or_default()
}

/// The pod named in a path; the longest name wins.
fn named(path: &str, pods: &[ObjectRef]) -> Option<ObjectRef> {
    let mut best: &[ObjectRef] = &[];
    for part in path.rsplit(['/', '\\']).take(MAX_PATH_PARTS) {
        let ends = part.match_indices(['-', '_', '.']).map(|(at, _)| at).chain([part.len()]);
        for from in [0].into_iter().chain(part.match_indices(['-', '_', '.']).map(|(at, _)| at + 1)) {
            for name in ends.clone().filter_map(|to| part.get(from..to)) {
                // A single word may mean anything, unless it is the whole part.
                let is_distinctive =
                    name.contains('-') || from == 0 && part.get(name.len()..).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'));
                if is_distinctive && best.first().is_none_or(|best| best.name.len() < name.len()) {
                    best = Some(of(pods, name)).filter(|it| !it.is_empty()).unwrap_or(best);
                }
            }
        }
    }
    // Among pods of the same name, prefer the one whose namespace is in the path.
    let there = |id: &&ObjectRef| {
        let has = |namespace: &str| {
            path.split(['/', '\\', '_', '.'])
                .any(|part| part.strip_prefix(namespace).is_some_and(|it| it.is_empty() || it.starts_with('-')))
        };
        id.namespace.as_deref().is_some_and(has)
    };
    best.iter().find(there).or_else(|| best.first().filter(|_| best.len() == 1)).cloned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pods() -> Vec<ObjectRef> {
        ["crane-5d8f7c6b94-x2x4z", "dock-0", "dock-1", "pier-0"].into_iter().map(|name| ObjectRef::pod(None, name)).collect()
    }

    #[test]
    fn a_file_may_be_named_after_a_pod_that_is_not_listed() {
        for (path, expected) in [
            ("ledger-0.log", true),
            ("quay/ledger-0/logs.txt", true),
            ("logs/quay_ledger-0_app.log", true),
            ("dock-2-previous.txt", true),
            ("ledger-7c9b6d5f48-kbmzp.txt", true),
            ("output-1.txt", false),
            ("app-2026-05-14.log", false),
            ("proxy-https.txt", false),
        ] {
            assert_eq!(is_pod_name(label(path), &pods()), expected, "{path}");
        }
    }

    #[test]
    fn a_file_named_after_a_workload_belongs_to_its_only_pod() {
        let pods = pods();
        for (path, expected) in [("crane.log", Some("crane-5d8f7c6b94-x2x4z")), ("pier-logs.txt", Some("pier-0")), ("dock.log", None)] {
            assert_eq!(only_pod_of(&pods, label(path)).map(|id| id.name.as_str()), expected, "{path}");
        }
    }
}
