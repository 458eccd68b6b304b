//! Fields of a pod that contradict each other.

use std::collections::BTreeSet;

use porthole_base::strings::truncate;
use porthole_model::graph::closest;
use porthole_model::quantity::milli;
use porthole_model::spec::{Content, Node};

use super::fault::{Fault, given, lacks, shown};
use super::scope::Scope::{Container, LabelSelector, NodeTerm, PodSpec, Probe};
use crate::prelude::*;
use crate::texts::rules_manifest_refused_pods as texts;

pub(super) fn faults(spec: &Spec) -> Vec<Fault> {
    let mut faults = Vec::new();
    faults.extend(mount_without_volume(spec));
    faults.extend(Container.select(spec, "resources").into_iter().flat_map(requests_above_limits));
    faults.extend(Probe.select(spec, "").into_iter().filter_map(|it| no_handler(it).or_else(|| success_threshold(spec, it))));
    faults.extend(PodSpec.select(spec, "initContainers.*").into_iter().filter_map(probe_of_init_container));
    faults.extend(PodSpec.select(spec, "tolerations.*").into_iter().filter_map(toleration));
    faults.extend([LabelSelector, NodeTerm].into_iter().flat_map(|it| it.select(spec, "matchExpressions.*")).filter_map(expression));
    faults
}

fn mount_without_volume(spec: &Spec) -> Option<Fault> {
    let pod = PodSpec.select(spec, "").into_iter().next()?;
    let volumes = [pod.select("volumes.*"), spec.root.select("spec.volumeClaimTemplates.*.metadata")].concat();
    let names = volumes.iter().map(|it| it.get("name")?.literal()).collect::<Option<BTreeSet<&str>>>()?;
    let mounts = Container.select(spec, "volumeMounts.*.name");
    let mount = *mounts.iter().find(|it| it.literal().is_some_and(|name| !name.is_empty() && !names.contains(name)))?;
    if has_stray_volumes(spec, pod) {
        return None;
    }
    let mounted: BTreeSet<&str> = mounts.iter().filter_map(|it| it.text()).collect();
    let unused: Vec<&str> = names.difference(&mounted).copied().collect();
    let meant = closest(mount.text()?, unused.iter().copied());
    let candidate = meant.or(unused.first().copied());
    let name = shown(mount);
    let fix = match candidate {
        Some(candidate) => say!(fix_change_mount, candidate = truncate(candidate, 80), name),
        None => say!(fix_add_volume, name),
    };
    let title = say!(title_container_mounts, name);
    let reason = say!(why_every_entry);
    let volume = volumes.iter().filter_map(|it| it.get("name")).find(|it| it.text() == candidate);
    Some(Fault::new(mount, title, reason, fix).against(volume).with_edit(meant.and_then(|it| Edit::set(spec, mount, it))))
}

/// Whether the volumes are misspelt or at the wrong depth, which is another fault.
fn has_stray_volumes(spec: &Spec, pod: &Node) -> bool {
    let is_misspelt = |parent: &Node, key: &str| given(parent, key).map_or_else(|| !lacks(parent, key), |it| it.text().is_some());
    let above = if spec.id.kind == Kind::Pod { None } else { spec.root.get("spec") };
    is_misspelt(pod, "volumes")
        || above.is_some_and(|it| is_misspelt(it, "volumeClaimTemplates"))
        || above.into_iter().chain(spec.pod_template()).chain(spec.containers()).any(|it| it.get("volumes").is_some())
}

fn requests_above_limits(resources: &Node) -> Vec<Fault> {
    let fault = |request: &Node| {
        let limit = resources.get("limits")?.get(&request.key)?;
        (milli(request.literal()?)? > milli(limit.literal()?)?).then(|| {
            let title = say!(title_request_exceeds, resource = truncate(&request.key, 80), request = shown(request), limit = shown(limit));
            let reason = say!(why_container_request);
            Fault::new(request, title, reason, say!(fix_lower_request)).against(Some(limit))
        })
    };
    resources.select("requests.*").into_iter().filter_map(fault).collect()
}

/// Any key other than a timing may be a misspelt handler.
fn no_handler(probe: &Node) -> Option<Fault> {
    let is_timing = |it: &Node| it.key.ends_with("Seconds") || it.key.ends_with("Threshold");
    (matches!(probe.content, Content::Map(_)) && probe.children().iter().all(is_timing))
        .then(|| Fault::new(probe, say!(no_handler, probe = probe.key), say!(why_probe_needs), say!(fix_add_httpget)))
}

fn success_threshold(spec: &Spec, probe: &Node) -> Option<Fault> {
    let field = probe.get("successThreshold").filter(|it| probe.key != "readinessProbe" && it.int().is_some_and(|count| count > 1))?;
    let fault = Fault::new(
        field,
        say!(successthreshold, probe = probe.key, value = shown(field)),
        say!(why_successthreshold_must),
        say!(fix_set_successthreshold),
    );
    Some(fault.with_edit(Edit::set(spec, field, "1")))
}

fn probe_of_init_container(container: &Node) -> Option<Fault> {
    let probe = container.select("livenessProbe|readinessProbe|startupProbe|lifecycle").into_iter().next()?;
    container.get("restartPolicy").is_none().then(|| Fault::needs(probe, container, "restartPolicy", "Always"))
}

fn toleration(item: &Node) -> Option<Fault> {
    let operator = item.text_at("operator").unwrap_or("Equal");
    if let Some(value) = given(item, "value").filter(|_| operator == "Exists") {
        return Some(Fault::needs(value, item, "operator", "Equal"));
    }
    if operator == "Equal" && lacks(item, "key") {
        let fix = say!(fix_add_key);
        return Some(Fault { fix, ..Fault::missing(item, "toleration", "key") });
    }
    let seconds = item.get("tolerationSeconds")?;
    matches!(item.text_at("effect"), None | Some("NoSchedule" | "PreferNoSchedule"))
        .then(|| Fault::needs(seconds, item, "effect", "NoExecute"))
}

fn expression(item: &Node) -> Option<Fault> {
    match item.text_at("operator")? {
        "In" | "NotIn" => lacks(item, "values").then(|| Fault::missing(item, "matchExpressions", "values")),
        "Exists" | "DoesNotExist" => given(item, "values").map(|it| Fault::needs(it, item, "operator", "In/NotIn")),
        _ => None,
    }
}
