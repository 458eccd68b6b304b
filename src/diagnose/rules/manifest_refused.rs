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

use self::fault::Fault;
use crate::base::strings::truncate;
use crate::diagnose::families::wiring::{described, dry_run, manifests};
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A manifest has a value that the API server rejects.", "清单中有 API 服务器会拒绝的值。"),
    needs: "cat FILE.yaml",
    check: |cluster| manifests(cluster).filter(|it| is_checked(it)).flat_map(|it| findings(cluster, it)).collect(),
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

fn findings(cluster: &Cluster, spec: &Spec) -> Vec<Finding> {
    let mut faults = values::faults(spec);
    if spec.is_complete() && cluster.graph.notes.kustomization.is_none() && !workloads::is_patch(spec) {
        faults.extend(OF_WHOLE_OBJECT.iter().flat_map(|check| check(spec)));
    }
    // One mistake may be written several times, such as a label in the selector and in the template.
    let mut titles = BTreeSet::new();
    faults.retain(|it| titles.insert(it.title.clone()));
    faults.into_iter().take(MAX_PER_OBJECT).map(|it| finding(spec, it)).collect()
}

fn finding(spec: &Spec, fault: Fault) -> Finding {
    Finding::warning(phrase!(
        "The API server rejects {object}: {fault}",
        "API 服务器会拒绝 {object}：{fault}",
        object = truncate(&described(&spec.id), 80),
        fault = fault.title
    ))
    .confidence(fault.confidence)
    .about(&spec.id)
    .why(phrase!("{reason} The object will not be created or updated.", "{reason}该对象不会被创建或更新。", reason = fault.reason))
    .fix(fault.fix)
    .run(dry_run())
    .proof(fault.proof)
}
