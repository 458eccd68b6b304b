//! The pods of a manifest violate the Pod Security level that their namespace enforces.

mod controls;

use std::collections::BTreeSet;

use porthole_base::strings::truncate;

use crate::families::refused_pods::refused;
use crate::families::wiring::{described, dry_run, is_unchosen, is_working};
use crate::prelude::*;
use crate::texts::rules_manifest_pod_security as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get namespace … -o yaml",
    depth: Depth::Cause,
    phases: &[Phase::Create],
    site: &[Site::ApiServer],
    check,
    ..Rule::DEFAULT
};

/// Words of the API server's refusal, which the catalogue reports.
const REFUSAL: &str = "violates PodSecurity";
const MAX_NAMED: usize = 5;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    if input.graph.of_kind("Namespace").is_empty() || input.answers().any(|it| it.text.contains(REFUSAL)) {
        return Vec::new();
    }
    let reported: BTreeSet<String> = refused(input, &[REFUSAL]).into_iter().map(|it| it.workload.name).collect();
    // The operator of a custom resource may add to its template.
    let is_final = |it: &&Spec| it.form == Form::Manifest && it.is_complete() && !matches!(it.id.kind, Kind::Other(_));
    input.graph.workloads().filter(is_final).filter(|it| !reported.contains(it.name())).filter_map(|it| finding(input, it)).collect()
}

fn finding(cluster: &Cluster, workload: &Spec) -> Option<Candidate> {
    let namespaces = workload.namespace().map_or(cluster.graph.of_kind("Namespace"), |name| cluster.graph.named("Namespace", name));
    let [namespace] = namespaces else { return None };
    let label = namespace.labels()?.get("pod-security.kubernetes.io/enforce")?;
    let level = label.text().filter(|it| matches!(*it, "baseline" | "restricted"))?;
    if is_unchosen(cluster, workload) || is_working(cluster, workload) {
        return None;
    }
    let version = namespace.labels()?.get("pod-security.kubernetes.io/enforce-version").and_then(|it| it.text());
    let minor = version.and_then(|it| it.strip_prefix("v1.")?.parse().ok()).unwrap_or(u32::MAX);
    let mut violations = controls::baseline(workload, minor);
    if level == "restricted" {
        violations.extend(controls::restricted(workload, minor));
    }
    let mut seen = BTreeSet::new();
    violations.retain(|it| seen.insert(it.change.clone()));
    let first = violations.first()?;
    let named = || violations.iter().take(MAX_NAMED);
    let join = |all: Wording, next: Wording| say!(all_next, all, next);
    let changes = named().map(|it| it.change.clone()).reduce(join)?;
    let proof = Proof::new(first.span, first.change.clone()).and(label.span, say!(note));
    Some(
        Candidate::warning(say!(
            title,
            workload = described(&workload.id),
            level,
            namespace = namespace.name(),
            field = truncate(&named().map(|it| it.field.as_str()).take(3).collect::<Vec<_>>().join(", "), 80)
        ))
        .confidence(if workload.namespace().is_some() { Confidence::Certain } else { Confidence::Likely })
        .about(&workload.id)
        .also(vec![namespace.id.clone()])
        .why(say!(why))
        .fix(say!(fix, changes))
        .run(dry_run())
        .proof(named().fold(proof, |proof, it| proof.and(it.span, it.change.clone()))),
    )
}
