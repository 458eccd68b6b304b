//! A reference to a ConfigMap, Secret, key, claim, service account, Role, Gateway or scale target is broken.

use std::collections::BTreeSet;

use porthole_model::graph::{Break, Reference, Relation, closest};
use porthole_model::spec::Node;

use crate::families::broken_names::misnamed;
use crate::families::name_list::name_list;
use crate::families::wiring::{SAME_WORKLOAD, describe, described, is_unchosen, is_working, list};
use crate::prelude::*;
use crate::texts::rules_reference_broken as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "manifests; kubectl get deploy,configmaps,secrets,pvc,serviceaccounts -o yaml",
    depth: Depth::Cause,
    phases: &[Phase::Create, Phase::Mount, Phase::Configure, Phase::Run, Phase::Ready],
    check,
    explains: &[Consequence::new("mount-missing-secret-cm", SAME_WORKLOAD)],
    ..Rule::DEFAULT
};

/// One finding for each holder and target, however often the reference is repeated.
fn check(input: &Input<'_>) -> Vec<Candidate> {
    let is_own = |it: &&Reference| matches!(it.relation, Relation::Needs | Relation::Uses | Relation::Scales | Relation::Attaches);
    let mut found: Vec<Candidate> = Vec::new();
    let mut seen = BTreeSet::new();
    for reference in input.graph.references().iter().filter(is_own).filter(|it| it.broken().is_some()) {
        let Some(holder) = input.graph.spec(&reference.from).filter(|it| !is_working(input, it)) else { continue };
        let finding = match reference.broken() {
            Some(Break::NoKey(key)) => of_key(input, holder, reference, key),
            _ => of_name(input, holder, reference),
        };
        let Some(finding) = finding.filter(|_| !is_unchosen(input, holder) || is_stopped(input, holder, reference)) else { continue };
        if seen.insert((&reference.from, &reference.wanted)) {
            found.push(finding);
        } else if let Some(first) = found.iter_mut().rfind(|it| it.subject == reference.from && it.also == finding.also) {
            // The fix is complete only with every line.
            first.evidence =
                finding.evidence.edits().iter().fold(first.evidence.clone(), |proof, edit| proof.with_edit(Some(edit.clone())));
        }
    }
    found
}

/// Whether pods of the holder wait to start, as they do for a reference like this.
fn is_stopped(cluster: &Cluster, holder: &Spec, reference: &Reference) -> bool {
    let waits = |pod: &Pod| pod.is_well() == Some(false) && !pod.is_over() && pod.restarts.as_ref().is_none_or(|it| it.value.count == 0);
    reference.relation == Relation::Needs
        && !matches!(reference.broken(), Some(Break::Missing(_)))
        && cluster.graph.pods_of(cluster, holder).any(waits)
}

/// Whether an event or a container's state names the missing object. The rules for those messages then have the answer.
fn is_reported(input: &Input<'_>, reference: &Reference) -> bool {
    let quoted = format!("\"{}\"", reference.wanted.name);
    let containers = input.noteworthy_pods().flat_map(|pod| &pod.containers).filter_map(|it| it.message.as_ref());
    input.events().map(|it| &it.message).chain(containers.map(|it| &it.value)).any(|message| message.contains(&quoted))
}

fn of_name(input: &Input<'_>, holder: &Spec, reference: &Reference) -> Option<Candidate> {
    let is_missing = matches!(reference.broken(), Some(Break::Missing(_)));
    // Governing Services, classes, scale targets and certificates have rules of their own, which know when the absence does harm.
    let has_own_rule = match reference.wanted.kind {
        Kind::Service => true,
        _ if reference.wanted.kind == Kind::StorageClass || reference.relation == Relation::Scales => {
            holder.form != Form::Manifest || is_missing
        }
        _ => is_missing && (reference.relation == Relation::Uses || is_reported(input, reference)),
    };
    let has_run = input.graph.pods_of(input, holder).any(|pod| pod.restarts.as_ref().is_some_and(|it| it.value.count > 0));
    let it = misnamed(input, holder, reference).filter(|_| !has_own_rule && !has_run)?;
    let why = match (reference.relation, &reference.wanted.kind) {
        (Relation::Needs, Kind::ServiceAccount) => {
            say!(why_api_server_rejects)
        }
        (Relation::Needs, Kind::PersistentVolumeClaim) => {
            say!(why_pods_stay)
        }
        (Relation::Needs, _) => say!(why_containers_cannot),
        (Relation::Scales, _) => say!(why_autoscaler_no),
        (Relation::Attaches, _) => {
            say!(why_route_receives)
        }
        _ => say!(why_api_server_accepts),
    };
    let title = say!(title_refers, holder = described(&holder.id), target = described(&reference.wanted), but = it.but);
    Some(
        Candidate::warning(title)
            .confidence(it.confidence)
            .about(&holder.id)
            .also(it.also)
            .why(why)
            .fix(it.fix)
            .run(list(&reference.wanted, say!(names_exist)))
            .proof(it.proof),
    )
}

fn of_key(cluster: &Cluster, holder: &Spec, reference: &Reference, key: &Node) -> Option<Candidate> {
    let target = cluster.graph.spec(reference.targets.first()?)?;
    let (entries, wanted) = (target.data_entries(), key.text()?);
    let keys = || entries.iter().map(|it| it.key.as_str());
    let similar = closest(wanted, keys());
    let meant = entries.iter().find(|it| Some(it.key.as_str()) == similar).or(entries.first().filter(|_| entries.len() == 1));
    let title = say!(
        title_reads_key,
        holder = described(&holder.id),
        wanted,
        target = described(&target.id),
        keys = name_list(similar.into_iter().chain(keys().filter(|it| Some(*it) != similar)))
    );
    // Source: kubelet, `makeMounts`: a subPath that does not exist is created as a directory.
    let why = if key.key == "subPath" { say!(why_subpath_must) } else { say!(why_keys_case) };
    let fix = match similar {
        Some(meant) => say!(fix_change, wanted, meant),
        None => say!(fix_use_key, wanted, target = described(&target.id)),
    };
    // A wrong key for a file can only mean the existing key, but a variable may really be missing.
    let is_file = !holder.containers().iter().flat_map(|it| it.select("env.*.valueFrom.*.key")).any(|it| it == key);
    let edit = meant.filter(|_| similar.is_some() || is_file).and_then(|it| Edit::set(holder, key, &it.key));
    let proof = Proof::new(key.span, say!(note_referenced_key)).and(meant.or(entries.first())?.span, say!(note_key_exists)).with_edit(edit);
    Some(
        Candidate::warning(title)
            .about(&holder.id)
            .also(vec![target.id.clone()])
            .why(why)
            .fix(fix)
            .run(describe(&target.id, say!(shows)))
            .proof(proof),
    )
}
