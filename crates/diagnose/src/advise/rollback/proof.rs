//! What the text must show before a rollback is printed: its target worked, can still start, and can still read the data.

use porthole_base::kind::Kind;
use porthole_base::strings::mentions_migration;
use porthole_base::time::Stamp;
use porthole_model::cluster::{Cluster, Other};
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::{Container, Pod};
use porthole_model::rollout::Revision;
use porthole_model::spec::Spec;

use crate::read::Input;

const MIN_WORKING_SECS: i64 = 3_600;
/// With the strategy `Recreate`, the old pods stop before the new revision is created.
const STOP_SECS: i64 = 60;
/// A hook runs at most this long before its rollout.
const HOOK_LEAD_SECS: i64 = 3_600;
/// The ends of the fields that name an object without which a pod cannot start.
const NEEDED: [(&str, Kind); 8] = [
    ("configMap.name", Kind::ConfigMap),
    ("configMapRef.name", Kind::ConfigMap),
    ("configMapKeyRef.name", Kind::ConfigMap),
    ("secret.secretName", Kind::Secret),
    ("secretRef.name", Kind::Secret),
    ("secretKeyRef.name", Kind::Secret),
    ("persistentVolumeClaim.claimName", Kind::PersistentVolumeClaim),
    ("serviceAccountName", Kind::ServiceAccount),
];

/// Whether the current revision has migrated data.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Migration {
    /// No new container, hook or Job can have run.
    Impossible,
    Possible,
    Shown,
}

/// The earlier revision that still serves the most pods. If none does, the last one, provided that it worked until this rollout.
pub(super) fn last_working<'a>(input: &Input<'_>, deployment: &Other, earlier: &[Revision<'a>], current: &Other) -> Option<Revision<'a>> {
    let ready = |set: &Other| set.replicas().map_or(0, |count| count.ready);
    // Of equal ones, this is the last.
    let &(revision, set) = earlier.iter().max_by_key(|(_, set)| ready(set))?;
    if ready(set) > 0 {
        return Some((revision, set));
    }
    let is_failing = set.replicas().is_some_and(|count| count.wanted > 0);
    // A revision that was soon replaced may be a failed attempt, during which an older one served.
    let has_lasted = earlier.len() == 1 || input.age_of(set)? - input.age_of(current)? >= MIN_WORKING_SECS;
    (!is_failing && has_lasted && was_available(deployment, current)?).then_some((revision, set))
}

/// Whether the condition `Available` was true when the current revision was created.
fn was_available(deployment: &Other, current: &Other) -> Option<bool> {
    let (path, _) = deployment.below("status.conditions").find(|(_, seen)| seen.value == "Available")?;
    let item = path.strip_suffix(".type")?;
    let field = |key: &str| deployment.text_at(&format!("status.conditions.{item}.{key}"));
    let began = Stamp::parse(current.text_at("metadata.creationTimestamp"))?;
    let changed = Stamp::parse(field("lastTransitionTime"))?;
    Some(if field("status") == "True" { changed < began } else { changed.0 >= began.0 - STOP_SECS })
}

/// Whether a complete list lacks an object that the pods of a revision need.
pub(super) fn needs_deleted_object(cluster: &Cluster, revision: &Other) -> bool {
    let namespace = &revision.id.namespace;
    revision.below("spec.template.spec").any(|(path, name)| {
        let Some((_, kind)) = NEEDED.iter().find(|(end, _)| path.ends_with(end)) else { return false };
        let id = ObjectRef { kind: kind.clone(), namespace: namespace.clone(), name: name.value.clone() };
        cluster.scope.covering(kind, namespace.as_deref()).is_some() && !cluster.others.contains_key(&id)
    })
}

pub(super) fn migration(cluster: &Cluster, deployment: &Spec, current: &Other) -> Migration {
    let namespace = deployment.namespace();
    let max_age = cluster.age_of(current).unwrap_or_default() + HOOK_LEAD_SECS;
    let is_recent = |age: Option<i64>| age.is_none_or(|age| age <= max_age);
    let is_of_job = |pod: &&Pod| pod.has_finished() || pod.owner.as_ref().is_some_and(|owner| owner.value.kind == Kind::Job);
    let new_pods: Vec<&Pod> = cluster.pods_starting(namespace, &current.id.name).collect();
    let job_pods: Vec<&Pod> =
        cluster.pods_in(namespace).filter(is_of_job).filter(|pod| is_recent(pod.age_secs.as_ref().map(|age| age.value))).collect();
    let jobs: Vec<&Other> = cluster.others_starting(&Kind::Job, namespace, "").filter(|job| is_recent(cluster.age_of(job))).collect();
    let has_logged = |name: &str| cluster.observations.cautions.migrations.contains_key(name);
    if has_logged("")
        || has_logged(deployment.name())
        || jobs.iter().any(|job| has_logged(&job.id.name) || mentions_migration(&job.id.name))
        || job_pods.iter().any(|pod| mentions_migration(&pod.id.name))
        || new_pods.iter().chain(&job_pods).any(|pod| has_logged(&pod.id.name) || pod.containers.iter().any(has_migrated))
    {
        return Migration::Shown;
    }
    let never_ran = |pod: &&Pod| !pod.containers.is_empty() && !pod.containers.iter().any(Container::has_run);
    // A tool that delivers the Deployment may have run a hook and deleted it.
    let has_hooks = deployment.delivered_by().is_some() || !jobs.is_empty() || !job_pods.is_empty();
    if has_hooks || new_pods.is_empty() || !new_pods.iter().all(never_ran) { Migration::Possible } else { Migration::Impossible }
}

fn has_migrated(container: &Container) -> bool {
    container.has_run() && (mentions_migration(&container.name) || container.command.iter().any(|word| mentions_migration(&word.value)))
}
