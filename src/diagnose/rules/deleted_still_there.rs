//! An object was deleted, and a later list still has it.

use crate::diagnose::rule::prelude::*;
use crate::model::log_fact::LogFact;

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("A deleted object is still listed.", "对象已删除，却仍在列表中。"),
    needs: "kubectl delete …, then kubectl get …",
    check,
    ..Rule::DEFAULT
};

/// An object younger than this has been recreated.
const RECREATED_SECS: i64 = 60;

fn check(cluster: &Cluster) -> Vec<Finding> {
    let deleted = cluster.logs.iter().filter(|it| it.signature == "object-deleted");
    deleted.filter_map(|fact| Some(finding(cluster, fact, still(cluster, fact)?))).collect()
}

/// The object, if a list after the deletion still has it. Other rules cover what is shown as Terminating.
fn still<'a>(cluster: &'a Cluster, fact: &LogFact) -> Option<&'a Other> {
    let deleted_kind = fact.program.as_deref()?;
    // `certificate.cert-manager.io` of the list `certificates`.
    let bare = |name: &str| name.split('.').next().unwrap_or_default().trim_end_matches('s').to_ascii_lowercase();
    let kind = |it: &Other| it.id.kind == Kind::parse(deleted_kind) || bare(it.id.kind.name()) == bare(deleted_kind);
    let named =
        |it: &Other| Some(it.id.name.as_str()) == fact.name.as_deref() && (fact.namespace.is_none() || it.id.namespace == fact.namespace);
    let it = cluster.others.values().find(|it| named(it) && kind(it))?;
    let after = it.sightings.iter().any(|at| at.source == fact.span.source && at.start > fact.span.start);
    let terminating = it.fields.values().any(|it| it.value == "Terminating");
    (after && !terminating && cluster.age_of(it).is_none_or(|age| age > RECREATED_SECS)).then_some(it)
}

fn finding(cluster: &Cluster, fact: &LogFact, it: &Other) -> Finding {
    let name = it.id.name.as_str();
    let kind = it.id.kind.name().to_ascii_lowercase();
    let crd = it.id.kind == Kind::CustomResourceDefinition;
    let mut next = vec![
        command!(
            "kubectl get {kind}{of} {name} -o jsonpath='{{.metadata.deletionTimestamp}} {{.metadata.finalizers}}'",
            kind,
            of = namespace_flag(&it.id),
            name
        )
        .step(phrase!("the deletion time and the remaining finalizers", "何时删除，还剩哪些 finalizer")),
    ];
    if crd {
        next.push(
            command!("kubectl get {name} -A", name)
                .step(phrase!("objects of that kind, which must be deleted first", "该类型的对象：它们要先被删除")),
        );
    }
    let line = it.sightings.iter().rfind(|at| at.start > fact.span.start).copied().unwrap_or(fact.span);
    Finding::warning(phrase!(
        "{name} was deleted but still exists: a finalizer is blocking deletion",
        "{name} 已删除却仍然存在：被 finalizer 阻止",
        name = name
    ))
    .confidence(if cluster.age_of(it).is_some() { Confidence::Likely } else { Confidence::Possible })
    .about(&it.id)
    .why(phrase!(
        "While an object has finalizers, the API server only marks it for deletion, even with `--force`. The controller \
        responsible for the finalizer is no longer running, or cannot finish its clean-up.",
        "对象还有 finalizer 时，API 服务器只把它标记为待删除，`--force` 也不例外。负责该 finalizer 的控制器已不再运行，或无法完成清理。"
    ))
    .fix(phrase!(
        "Restore that controller so that it can clean up. Removing the finalizer by hand would orphan the resources that it protects.",
        "恢复该控制器，让它完成清理。手动移除 finalizer 会使它所保护的资源遗留下来。"
    ))
    .steps(next)
    .proof(
        Proof::new(fact.span, phrase!("deleted here", "在这里执行了删除")).and(line, phrase!("still listed afterwards", "之后仍在列表中")),
    )
}
