//! The deletion of a namespace does not finish.

use crate::families::termination::shorten_message;
use crate::prelude::*;
use crate::read::recency::is_deletion_recent;
use crate::texts::rules_namespace_terminating_stuck as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get namespaces; kubectl describe namespace …",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Controllers],
    check: |input| input.others_of(&Kind::Namespace).filter_map(|it| finding(input, it)).collect(),
    ..Rule::DEFAULT
};

fn finding(input: &Input<'_>, it: &Other) -> Option<Candidate> {
    let state = it.at("status.phase").filter(|it| it.value == "Terminating")?;
    let deleted_at = it.at("metadata.deletionTimestamp");
    if is_deletion_recent(input, it) {
        return None;
    }
    let name = it.id.name.as_str();
    let stated = |kind: &str| it.condition(kind).filter(|it| it.status == "True");
    let mut evidence = Proof::new(state.span, say!(note_being_deleted));
    let discovery = stated("NamespaceDeletionDiscoveryFailure");
    let has_discovery_failure = discovery.as_ref().is_some();
    let last = discovery
        .or_else(|| stated("NamespaceFinalizersRemaining"))
        .or_else(|| stated("NamespaceDeletionContentFailure"))
        .or_else(|| stated("NamespaceContentRemaining"));
    let mut details = last.as_ref().map_or_else(String::new, |it| shorten_message(it.message));
    if let Some(it) = &last {
        evidence = evidence.and(it.span, say!(note_blocks_deletion));
    }
    // Another condition names the objects.
    if let Some(it) = stated("NamespaceContentRemaining").filter(|it| !has_discovery_failure && !details.starts_with(it.message)) {
        evidence = evidence.and(it.span, say!(note_remaining_resources));
        details = [details.as_str(), "; ", &shorten_message(it.message)].concat();
    }
    // The collection of one namespace lists all the others too.
    let is_in_scope =
        input.scope.covering(&Kind::Pod, Some(name)).is_some() || !input.provenance.collections().contains(&state.span.source);
    // `kubectl delete` returns only when the namespace is gone, unless the user has stopped waiting.
    let was_deleted_here = input.logs_meaning("object-deleted").any(|fact| fact.name.as_deref() == Some(name));
    let has_waited = was_deleted_here || deleted_at.is_some() || it.label("status.phase").is_some();
    let (why, fix) = if has_discovery_failure {
        (say!(why_namespace_only_all), say!(fix_restore_unavailable))
    } else {
        (say!(why_namespace_only_empty), say!(fix_find_remaining))
    };
    Some(
        // A table does not show when the deletion began. A description suggests that the user has already waited.
        Candidate::with_severity(
            if is_in_scope && (last.is_some() || has_waited) { Severity::Warning } else { Severity::Info },
            say!(title, name),
        )
        .confidence(if last.is_some() { Confidence::Certain } else { Confidence::Possible })
        .about(&it.id)
        .why(if details.is_empty() { why } else { why.then(&Wording::value(details)) })
        .fix(fix)
        .run(command!("kubectl describe namespace {name}", name).suggest(say!(shows_conditions_show)))
        .run(command!("kubectl get apiservices").suggest(say!(shows_any_apiservice)))
        .run(
            command!(
                "kubectl api-resources --verbs=list --namespaced -o name | xargs -n1 kubectl get -n {name} \
                --ignore-not-found --show-kind",
                name
            )
            .suggest(say!(shows_all_objects)),
        )
        .proof(evidence),
    )
}
