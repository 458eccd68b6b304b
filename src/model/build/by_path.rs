//! Finds the pod of a log file by a pod name in the file's path. Collectors and people add namespace, container and date in any
//! order.

use crate::kind::Kind;
use crate::model::build::observed::{Observation, Observed};
use crate::model::build::part::Parts;
use crate::model::object_ref::ObjectRef;
use crate::order;
use crate::order::Map;

/// How many of the last parts of a path may contain the pod's name.
const PARTS: usize = 4;

/// Assigns logs without a pod, or with an unknown one, to the pod named in their path.
pub(super) fn name(seen: &mut [Observed], parts: &Parts) {
    let open = |it: &Observed| {
        matches!(&it.what, Observation::Log(_)) && parts.get(it.part).is_some_and(|part| part.context.path.contains(['-', '/']))
    };
    if !seen.iter().any(open) {
        return;
    }
    let mut pods: Vec<ObjectRef> = seen.iter().filter_map(|it| it.what.object()).filter(|id| id.kind == Kind::Pod).cloned().collect();
    order::sort_by(&mut pods, |a, b| a.name.cmp(&b.name).then_with(|| b.namespace.cmp(&a.namespace)));
    pods.dedup();
    let mut of_parts: Map<u32, Option<ObjectRef>> = Map::default();
    for it in seen.iter_mut() {
        let Observation::Log(log) = &mut it.what else { continue };
        let Some(path) = parts.get(it.part).map(|part| &*part.context.path) else { continue };
        // What the lines or the command say has priority.
        let told = |name: &str| !path.contains(name) || log.namespace.is_some() && !of(&pods, name).is_empty();
        if log.name.as_deref().is_some_and(told) {
            continue;
        }
        if let Some(id) = of_parts.slot(it.part, || named(path, &pods)) {
            (log.name, log.namespace) = (Some(id.name.clone()), id.namespace.clone().or(log.namespace.take()));
        }
    }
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
    for part in path.rsplit(['/', '\\']).take(PARTS) {
        let ends = part.match_indices(['-', '_', '.']).map(|(at, _)| at).chain([part.len()]);
        for from in [0].into_iter().chain(part.match_indices(['-', '_', '.']).map(|(at, _)| at + 1)) {
            for name in ends.clone().filter_map(|to| part.get(from..to)) {
                // A single word may mean anything, unless it is the whole part.
                let telling =
                    name.contains('-') || from == 0 && part.get(name.len()..).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'));
                if telling && best.first().is_none_or(|best| best.name.len() < name.len()) {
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
