//! The pods of a manifest do not fit the `ResourceQuota` or the `LimitRange` of their namespace.

mod limit_range;
mod quota;
mod resources;

use std::collections::{BTreeMap, BTreeSet};

use self::resources::Workload;
use crate::families::refused_pods::refused;
use crate::families::wiring::{is_unchosen, is_working};
use crate::prelude::*;
use crate::texts::rules_manifest_exceeds_quota as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get quota,limitrange -o yaml",
    depth: Depth::Cause,
    phases: &[Phase::Create],
    site: &[Site::ApiServer],
    check,
    ..Rule::DEFAULT
};

/// Words of the API server's refusals, which other rules report.
const REFUSALS: [&str; 4] = ["exceeded quota", "must specify", " usage per ", "limit to request ratio per"];
/// Bounds the work for each workload. A namespace rarely has more than two quotas or ranges.
const MAX_PER_NAMESPACE: usize = 20;

type ByNamespace<'a> = BTreeMap<Option<&'a str>, Vec<&'a Spec>>;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let (quotas, ranges) = (by_namespace(input, "ResourceQuota"), by_namespace(input, "LimitRange"));
    let is_refused = input.answers().any(|it| REFUSALS.iter().any(|word| it.text.contains(word)));
    if is_refused || quotas.is_empty() && ranges.is_empty() {
        return Vec::new();
    }
    let reported: BTreeSet<String> = refused(input, &REFUSALS).into_iter().map(|it| it.workload.name).collect();
    let is_new = |it: &&Spec| it.form == Form::Manifest && !is_unchosen(input, it) && !is_working(input, it);
    let mut found = Vec::new();
    let mut fitting: BTreeMap<Option<&str>, Vec<Workload<'_>>> = BTreeMap::new();
    for spec in input.graph.workloads().filter(is_new).filter(|it| !reported.contains(it.name())) {
        let Some(workload) = Workload::new(spec, applying(&ranges, spec.namespace())) else { continue };
        // Admission checks the LimitRange before the quota.
        let by_quota = || applying(&quotas, spec.namespace()).into_iter().find_map(|it| quota::alone(input, it, &workload));
        match limit_range::finding(&workload).or_else(by_quota) {
            Some(finding) => found.push(finding),
            None => fitting.entry(spec.namespace()).or_default().push(workload),
        }
    }
    for (namespace, workloads) in &fitting {
        found.extend(applying(&quotas, *namespace).into_iter().find_map(|it| quota::together(input, it, workloads)));
    }
    found
}

fn by_namespace<'a>(cluster: &'a Cluster, kind: &str) -> ByNamespace<'a> {
    let mut index = ByNamespace::new();
    for spec in cluster.graph.of_kind(kind) {
        index.entry(spec.namespace()).or_default().push(spec);
    }
    index
}

/// The objects of a namespace. An omitted namespace on one side counts only if all the objects are in one namespace.
fn applying<'a>(index: &ByNamespace<'a>, namespace: Option<&'a str>) -> Vec<&'a Spec> {
    let only = index.first_key_value().filter(|(key, _)| index.len() == 1 && (key.is_none() || namespace.is_none()));
    index.get(&namespace).or(only.map(|(_, specs)| specs)).into_iter().flatten().take(MAX_PER_NAMESPACE).copied().collect()
}
