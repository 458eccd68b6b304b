//! Disruption budgets, from a table, a description or an API object.

use porthole_base::kind::Kind;
use porthole_model::cluster::{Cluster, Other};
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::workload::workload_name;
use porthole_model::spec::{Form, Selector};

/// Parts of the keys of labels that pods have and their template does not.
const ADDED_LABELS: [&str; 5] = ["-hash", "pod-name", "pod-index", "job-", "controller-uid"];

/// A disruption budget.
pub(crate) struct Budget<'a> {
    /// Its namespace and name.
    pub id: &'a ObjectRef,
    /// `status.disruptionsAllowed`, if shown.
    pub allowed: Option<usize>,
    /// Whether a running pod that is not ready can be evicted, if shown.
    pub evicts_unready: Option<bool>,
}

/// All budgets in the paste.
pub(crate) fn budgets(cluster: &Cluster) -> Vec<Budget<'_>> {
    cluster.others_of(&Kind::PodDisruptionBudget).map(Budget::new).collect()
}

impl<'a> Budget<'a> {
    fn new(budget: &'a Other) -> Self {
        let number = |path: &str| budget.number_at(path).and_then(|it| usize::try_from(it).ok());
        let allowed = number("status.disruptionsAllowed");
        let health = number("status.currentHealthy").zip(number("status.desiredHealthy"));
        // Source: pkg/registry/core/pod/storage/eviction.go. Only an API object shows the policy.
        let evicts_unready = if budget.text_at("spec.unhealthyPodEvictionPolicy") == "AlwaysAllow"
            || allowed.is_some_and(|it| it > 0)
            || health.is_some_and(|(current, desired)| current >= desired && desired > 0)
        {
            Some(true)
        } else {
            budget.fields.get("status.currentHealthy").map(|_| false)
        };
        Self { id: &budget.id, allowed, evicts_unready }
    }

    /// Whether the budget selects a pod; `None` unless the paste shows the selector and the labels.
    pub(crate) fn selects(&self, cluster: &Cluster, pod: &Pod) -> Option<bool> {
        if self.id.namespace.as_ref().zip(pod.id.namespace.as_ref()).is_some_and(|(own, other)| own != other) {
            return Some(false);
        }
        let spec = cluster.graph.spec(self.id)?;
        // An omitted selector matches no pod, and an empty one matches every pod.
        let Some(field) = spec.root.at("spec.selector") else { return spec.is_complete().then_some(false) };
        let selector = Selector::new(field);
        if selector.is_empty() {
            return spec.is_complete().then_some(true);
        }
        if !pod.labels.is_empty() || !pod.containers.is_empty() {
            return Some(selector.matches(&|key| pod.labels.get(key).map(String::as_str)));
        }
        let workload = cluster.graph.workload_of(cluster, &pod.id).filter(|it| it.form > Form::Row)?;
        let labels = workload.root.at("spec.template.metadata.labels")?;
        let printed = selector.to_string();
        (!ADDED_LABELS.iter().any(|it| printed.contains(it))).then(|| selector.matches_node(Some(labels)))
    }

    /// Whether its name suggests that it selects a pod.
    pub(crate) fn is_named_after(&self, pod: &Pod) -> bool {
        let (name, own) = (self.id.name.as_str(), workload_name(pod));
        name == own || name.strip_suffix("-pdb") == Some(own) || name.strip_prefix("pdb-") == Some(own)
    }
}
