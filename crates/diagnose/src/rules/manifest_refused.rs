//! A manifest has a value, or a pair of fields, that the API server refuses.
//!
//! `values`, `required` and `clashes` are tables; `workloads`, `pods`, `network` and `access` compare fields that depend on each other.
//! Source: kubernetes/kubernetes `pkg/apis/*/validation`. `scripts/refusals.mjs` checks the test inputs against a real API server.

mod access;
mod clashes;
mod fault;
mod formats;
mod network;
mod pods;
mod required;
mod schedule;
mod scope;
mod values;
mod workloads;

use std::collections::BTreeSet;

use porthole_base::strings::truncate;

use self::fault::Fault;
use crate::families::wiring::{described, dry_run, manifests};
use crate::prelude::*;
use crate::texts::rules_manifest_refused as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "cat FILE.yaml",
    depth: Depth::Cause,
    site: &[Site::ApiServer],
    check: |input| manifests(input).filter(|it| is_checked(it)).flat_map(|it| findings(input, it)).collect(),
    ..Rule::DEFAULT
};

const MAX_PER_OBJECT: usize = 3;

/// The checks that need the whole object. A template may write two fields of which only one is rendered.
const OF_WHOLE_OBJECT: [fn(&Spec) -> Vec<Fault>; 6] =
    [workloads::faults, required::faults, clashes::faults, pods::faults, network::faults, access::faults];

/// Beta versions of the built-in kinds had other rules, and they are no longer served.
fn is_checked(spec: &Spec) -> bool {
    spec.group() == scope::GATEWAY_API || !spec.root.text_at("apiVersion").is_some_and(|it| it.contains("beta") || it.contains("alpha"))
}

fn findings(cluster: &Cluster, spec: &Spec) -> Vec<Candidate> {
    let mut faults = values::faults(spec);
    if spec.is_complete() && cluster.graph.notes.kustomization.is_none() && !workloads::is_patch(spec) {
        faults.extend(OF_WHOLE_OBJECT.iter().flat_map(|check| check(spec)));
    }
    // One mistake may be written several times, such as a label in the selector and in the template.
    let mut titles = BTreeSet::new();
    faults.retain(|it| titles.insert(it.title.clone()));
    faults.into_iter().take(MAX_PER_OBJECT).map(|it| finding(spec, it)).collect()
}

fn finding(spec: &Spec, fault: Fault) -> Candidate {
    Candidate::warning(say!(title, object = truncate(&described(&spec.id), 80), fault = fault.title))
        .confidence(fault.confidence)
        .about(&spec.id)
        .why(say!(why, reason = fault.reason))
        .fix(fault.fix)
        .run(dry_run())
        .proof(fault.proof)
}
