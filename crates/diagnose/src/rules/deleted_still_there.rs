//! An object was deleted, and a later list still has it.

use porthole_model::log_fact::LogFact;

use crate::prelude::*;
use crate::texts::rules_deleted_still_there as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl delete …, then kubectl get …", depth: Depth::State, check, ..Rule::DEFAULT };

/// An object younger than this has been recreated.
const RECREATED_SECS: i64 = 60;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let deleted = input.logs_meaning("object-deleted");
    deleted.filter_map(|fact| Some(finding(input, fact, still(input, fact)?))).collect()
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
    let after = it.sightings.iter().any(|at| cluster.provenance.timing.follows(*at, fact.span));
    let terminating = it.values().any(|it| it.value == "Terminating");
    (after && !terminating && cluster.age_of(it).is_none_or(|age| age > RECREATED_SECS)).then_some(it)
}

fn finding(cluster: &Cluster, fact: &LogFact, it: &Other) -> Candidate {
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
        .suggest(say!(shows_deletion_time)),
    ];
    if crd {
        next.push(command!("kubectl get {name} -A", name).suggest(say!(shows_objects_kind)));
    }
    let line = it.sightings.iter().rfind(|at| at.start > fact.span.start).copied().unwrap_or(fact.span);
    Candidate::warning(say!(title, name))
        .confidence(if cluster.age_of(it).is_some() { Confidence::Likely } else { Confidence::Possible })
        .about(&it.id)
        .why(say!(why))
        .fix(say!(fix))
        .steps(next)
        .proof(Proof::new(fact.span, say!(note_deleted_here)).and(line, say!(note_still_listed)))
}
