//! The pods of a manifest violate the Pod Security level that their namespace enforces.

mod controls;

use std::collections::BTreeSet;

use crate::base::strings::truncate;
use crate::diagnose::families::refused_pods::{LACKING_PODS, refused};
use crate::diagnose::families::wiring::{described, dry_run, is_unchosen, is_working};
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A manifest violates the Pod Security level of its namespace.", "清单不符合其命名空间的 Pod 安全级别。"),
    needs: "kubectl get namespace … -o yaml",
    check,
    explains: LACKING_PODS,
    ..Rule::DEFAULT
};

/// Words of the API server's refusal, which the catalogue reports.
const REFUSAL: &str = "violates PodSecurity";
const MAX_NAMED: usize = 5;

fn check(cluster: &Cluster) -> Vec<Finding> {
    if cluster.graph.of_kind("Namespace").is_empty() || cluster.messages.iter().any(|it| it.text.contains(REFUSAL)) {
        return Vec::new();
    }
    let reported: BTreeSet<String> = refused(cluster, &[REFUSAL]).into_iter().map(|it| it.workload.name).collect();
    // The operator of a custom resource may add to its template.
    let is_final = |it: &&Spec| it.form == Form::Manifest && it.is_complete() && !matches!(it.id.kind, Kind::Other(_));
    cluster.graph.workloads().filter(is_final).filter(|it| !reported.contains(it.name())).filter_map(|it| finding(cluster, it)).collect()
}

fn finding(cluster: &Cluster, workload: &Spec) -> Option<Finding> {
    let namespaces = workload.namespace().map_or(cluster.graph.of_kind("Namespace"), |name| cluster.graph.named("Namespace", name));
    let [namespace] = namespaces else { return None };
    let label = namespace.labels()?.get("pod-security.kubernetes.io/enforce")?;
    let level = label.text().filter(|it| matches!(*it, "baseline" | "restricted"))?;
    if is_unchosen(cluster, workload) || is_working(cluster, workload) {
        return None;
    }
    let mut violations = controls::baseline(workload);
    if level == "restricted" {
        let version = namespace.labels()?.get("pod-security.kubernetes.io/enforce-version").and_then(|it| it.text());
        let minor = version.and_then(|it| it.strip_prefix("v1.")?.parse().ok()).unwrap_or(u32::MAX);
        violations.extend(controls::restricted(workload, minor));
    }
    let mut seen = BTreeSet::new();
    violations.retain(|it| seen.insert(it.change.clone()));
    let first = violations.first()?;
    let named = || violations.iter().take(MAX_NAMED);
    let join = |all: Phrase, next: Phrase| phrase!("{all}; {next}", "{all}；{next}", all = all, next = next);
    let changes = named().map(|it| it.change.clone()).reduce(join)?;
    let proof = Proof::new(first.span, first.change.clone()).and(label.span, phrase!("the enforced level", "强制执行的级别"));
    Some(
        Finding::warning(phrase!(
            "{workload} violates the Pod Security level {level} of namespace {namespace}: {field}",
            "{workload} 不符合命名空间 {namespace} 的 Pod 安全级别 {level}：{field}",
            workload = described(&workload.id),
            level = level,
            namespace = namespace.name(),
            field = truncate(&named().map(|it| it.field.as_str()).take(3).collect::<Vec<_>>().join(", "), 80)
        ))
        .confidence(if workload.namespace().is_some() { Confidence::Certain } else { Confidence::Likely })
        .about(&workload.id)
        .also(vec![namespace.id.clone()])
        .why(phrase!(
            "The namespace enforces this level, so the API server rejects the pods. A workload is accepted with a warning \
            but cannot create pods.",
            "该命名空间强制执行此级别，因此 API 服务器会拒绝这些 Pod。工作负载会被接受并收到警告，但无法创建 Pod。"
        ))
        .fix(phrase!(
            "Change the pod spec: {changes}. If the pod needs these privileges, run it in a namespace with a less \
            restrictive level.",
            "修改 Pod：{changes}。如果确实需要这些权限，请改在限制更宽松的命名空间中运行。",
            changes = changes
        ))
        .run(dry_run())
        .proof(named().fold(proof, |proof, it| proof.and(it.span, it.change.clone()))),
    )
}
