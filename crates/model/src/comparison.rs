//! How a failing pod differs from the nearest thing that works, and from what it was meant to be.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::order::equal_range;
use porthole_base::strings::WITHHELD;

use crate::cluster::Cluster;
use crate::identity::whole_of;
use crate::object_ref::ObjectRef;
use crate::pod::{Pod, PodRevision};
use crate::query::workload::replica_set;
use crate::rollout::template::{Difference, Template, differences};
use crate::rollout::{Rollouts, created, ready_pods, template_of};
use crate::spec::{Form, Spec};

/// The fields outside containers that a template decides. Each pod gets its own value for the others, such as its node and its host name.
const SHARED_FIELDS: [&str; 6] = ["dnsPolicy", "hostNetwork", "nodeSelector", "securityContext", "serviceAccountName", "volumes"];

/// The beginnings of the fields that can stop a pod if admission adds them.
const TELLING_ADDITIONS: [&str; 3] = ["nodeSelector.", "resources.", "securityContext."];

/// What a pod is compared with.
#[derive(Clone, Copy)]
pub enum Baseline<'a> {
    /// A ready pod of another revision of its workload.
    Sibling(&'a Pod),
    /// A revision of its workload, whose date is unknown or old.
    Revision(i64),
    /// The template from which it was created, so that only admission can have changed it.
    OwnTemplate(&'a ObjectRef),
    /// The template that its workload has now. The pod may be older.
    CurrentTemplate(&'a ObjectRef),
    Manifest(&'a ObjectRef),
}

pub struct Comparison<'a> {
    pub baseline: Baseline<'a>,
    pub template: Template<'a>,
    /// Never empty. `before` is the baseline's value, and `after` that of the pod.
    pub differences: Vec<Difference<'a>>,
}

pub struct Comparer<'a, 'r> {
    cluster: &'a Cluster,
    rollouts: &'r Rollouts<'a>,
    /// The spec that stands for the pods of each revision.
    of_revision: BTreeMap<PodRevision, &'a Spec>,
    /// A ready pod of each workload.
    ready: BTreeMap<ObjectRef, (&'a Pod, &'a Spec)>,
    /// Whether the templates of two objects need to be compared.
    is_wanted: fn(&Spec, &Spec) -> bool,
}

impl<'a, 'r> Comparer<'a, 'r> {
    pub fn new(cluster: &'a Cluster, rollouts: &'r Rollouts<'a>) -> Self {
        let (mut of_revision, mut ready) = (BTreeMap::new(), BTreeMap::new());
        for spec in cluster.graph.of_kind("Pod") {
            let Some(pod) = cluster.pods.get(&spec.id) else { continue };
            of_revision.extend(pod.revision().map(|revision| (revision, spec)));
            if pod.is_ready() == Some(true) {
                ready.insert(whole_of(cluster, &pod.id), (pod, spec));
            }
        }
        Self { cluster, rollouts, of_revision, ready, is_wanted: |_, _| true }
    }

    /// A recent rollout says the same as a sibling or a revision would, so they are then left out.
    pub fn compare(&self, pod: &Pod) -> Vec<Comparison<'a>> {
        let (cluster, workload) = (self.cluster, whole_of(self.cluster, &pod.id));
        let own = cluster.graph.spec(&pod.id).or_else(|| self.of_revision.get(&pod.revision()?).copied());
        let own = own.filter(|spec| spec.form != Form::Manifest).and_then(Template::of);
        let set = replica_set(pod).map(|name| ObjectRef { kind: Kind::ReplicaSet, name: name.to_owned(), ..pod.id.clone() });
        let stored = set.and_then(|id| Template::of(cluster.graph.spec(&id)?));
        let declared = cluster.graph.workload_of(cluster, &pod.id).filter(|spec| spec.id.kind != Kind::Pod).and_then(Template::of);
        let mut found = Vec::new();
        if let Some((own, template)) = own.zip(stored.or(declared)) {
            let baseline = match template.holder {
                holder if holder.form == Form::Manifest => Baseline::Manifest(&holder.id),
                holder if stored.is_some() => Baseline::OwnTemplate(&declared.map_or(holder, |current| current.holder).id),
                holder => Baseline::CurrentTemplate(&holder.id),
            };
            found.extend(self.with_intention(baseline, template, own));
        }
        if self.rollouts.of(&workload).is_none() {
            found.extend(self.with_revision(&workload, stored).or_else(|| self.with_sibling(&workload, own?)));
        }
        found.extend(declared.or(own).and_then(|live| self.with_manifest(live)));
        found
    }

    fn with_sibling(&self, workload: &ObjectRef, own: Template<'a>) -> Option<Comparison<'a>> {
        let (sibling, spec) = self.ready.get(workload).filter(|(sibling, _)| sibling.id != own.holder.id)?;
        let has_own_claims = workload.kind == Kind::StatefulSet;
        let is_shared =
            |difference: &Difference<'_>| is_of_template(difference) && !(has_own_claims && difference.field.ends_with("claimName"));
        self.comparison(Baseline::Sibling(sibling), Template::of(spec)?, own, &is_shared)
    }

    /// With the revision that has ready pods. Where no dates show how long ago it worked, with the previous one.
    fn with_revision(&self, workload: &ObjectRef, stored: Option<Template<'a>>) -> Option<Comparison<'a>> {
        let Some(own) = stored else {
            let printed = equal_range(&self.cluster.history.revisions, |(_, spec)| {
                (&spec.id.namespace, &spec.id.name).cmp(&(&workload.namespace, &workload.name))
            });
            let [(number, old), (_, new)] = printed.last_chunk()?;
            return self.comparison(Baseline::Revision(*number), Template::of(old)?, Template::of(new)?, &|_| true);
        };
        let history = self.rollouts.revisions_of(workload);
        let at = history.iter().position(|(_, set)| set.id == own.holder.id)?;
        let serving = history.iter().rfind(|(_, set)| set.id != own.holder.id && ready_pods(set) > Some(0));
        let (number, old) = serving.or_else(|| history.get(at.checked_sub(1)?).filter(|(_, set)| created(set).is_none()))?;
        self.comparison(Baseline::Revision(*number), template_of(self.cluster, old)?, own, &|_| true)
    }

    fn with_manifest(&self, live: Template<'a>) -> Option<Comparison<'a>> {
        let (intended, _) = self.cluster.intended.as_deref().filter(|(_, changed)| changed.contains(&live.holder.id))?;
        let manifest = intended.graph.spec(&live.holder.id)?;
        self.with_intention(Baseline::Manifest(&manifest.id), Template::of(manifest)?, live)
    }

    /// Defaults and injected containers only add to a template. Of the additions, only a few change where or how its containers run.
    fn with_intention(&self, baseline: Baseline<'a>, template: Template<'a>, actual: Template<'a>) -> Option<Comparison<'a>> {
        let is_changed = |difference: &Difference<'_>| {
            let is_own = difference.container.is_empty() || template.has_container(difference.container);
            let is_telling = TELLING_ADDITIONS.iter().any(|start| difference.field.starts_with(start));
            // The API server copies a limit to a missing request.
            let is_default = difference.field.strip_prefix("resources.requests.").is_some_and(|resource| template.has_limit(resource));
            // A reference may withhold a value on one side only.
            let is_comparable = difference
                .before
                .iter()
                .zip(&difference.after)
                .all(|(old, new)| old.value.ends_with(WITHHELD) == new.value.ends_with(WITHHELD));
            is_comparable && is_of_template(difference) && (!difference.before.is_empty() || is_own && is_telling && !is_default)
        };
        self.comparison(baseline, template, actual, &is_changed)
    }

    fn comparison(
        &self,
        baseline: Baseline<'a>,
        template: Template<'a>,
        actual: Template<'a>,
        counts: &dyn Fn(&Difference<'a>) -> bool,
    ) -> Option<Comparison<'a>> {
        if !(self.is_wanted)(template.holder, actual.holder) {
            return None;
        }
        let mut differences = differences(template, actual);
        differences.retain(counts);
        (!differences.is_empty()).then_some(Comparison { baseline, template, differences })
    }
}

fn is_of_template(difference: &Difference<'_>) -> bool {
    !difference.container.is_empty() || difference.field.split('.').next().is_some_and(|key| SHARED_FIELDS.contains(&key))
}

/// Whether a pod shows a fault of its own, by its state or in its log.
pub fn is_suspect(cluster: &Cluster, pod: &Pod) -> bool {
    pod.is_well() == Some(false) || cluster.logs_named(&pod.id.name).any(|fact| fact.is_error())
}

/// Every difference that a report may state. Sharing needs to know them.
pub fn stated_differences(cluster: &Cluster) -> Vec<Difference<'_>> {
    differences_between(cluster, |_, _| true)
}

/// Those that have two masked values or more. Nearly every pod has the masked values of its template, and is not compared with it.
pub fn masked_differences(cluster: &Cluster) -> Vec<Difference<'_>> {
    let have_other_values =
        |one: &Spec, other: &Spec| one.masked.iter().map(|(_, value)| value).ne(other.masked.iter().map(|(_, value)| value));
    let mut all = differences_between(cluster, have_other_values);
    all.retain(|difference| difference.masked.len() > 1);
    all
}

fn differences_between(cluster: &Cluster, is_wanted: fn(&Spec, &Spec) -> bool) -> Vec<Difference<'_>> {
    let rollouts = Rollouts::new(cluster);
    let mut all = Vec::new();
    let mut seen = BTreeSet::new();
    let mut suspects = cluster.pods.values().filter(|pod| is_suspect(cluster, pod)).peekable();
    if suspects.peek().is_some() {
        let comparer = Comparer { is_wanted, ..Comparer::new(cluster, &rollouts) };
        for pod in suspects.filter(|pod| pod.revision().is_none_or(|revision| seen.insert(revision))) {
            all.extend(comparer.compare(pod).into_iter().flat_map(|comparison| comparison.differences));
        }
    }
    all.extend(rollouts.recent.into_iter().flat_map(|rollout| rollout.differences));
    all
}
