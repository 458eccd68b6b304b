//! Which of the pasted alerts still fire, and what they are about.

use std::collections::BTreeMap;

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_read::parse::formats::alerts::Alert;

use crate::cluster::Cluster;
use crate::object_ref::ObjectRef;

impl Cluster {
    /// Each alert once, with its object. Every cluster has some alerts, so those in a bundle do not count.
    pub fn firing_alerts(&self) -> Vec<(ObjectRef, &Alert)> {
        let is_chosen = |alert: &&Alert| !self.provenance.is_collected(alert.name.span);
        let mut all: Vec<&Alert> = self.observations.alerts.iter().filter(is_chosen).collect();
        all.order_by_key(|alert| alert.name.span);
        let mut by_name: BTreeMap<&str, BTreeMap<ObjectRef, &Alert>> = BTreeMap::new();
        for alert in all {
            let (firing, subject) = (by_name.entry(&alert.name.value).or_default(), self.subject_of(alert));
            if alert.is_firing {
                firing.insert(subject, alert);
            } else if subject.kind == Kind::Cluster {
                firing.clear();
            } else {
                firing.remove(&subject);
            }
        }
        by_name.into_values().flatten().collect()
    }

    fn subject_of(&self, alert: &Alert) -> ObjectRef {
        let namespace = alert.namespace.as_ref().map(|label| label.value.as_str());
        match &alert.object {
            Some((Kind::Node, name)) => ObjectRef::node(&name.value),
            Some((Kind::Pod, name)) if let Some(pod) = self.pod_named(namespace, &name.value) => pod.id.clone(),
            Some((kind, name)) => ObjectRef { kind: kind.clone(), namespace: namespace.map(str::to_owned), name: name.value.clone() },
            None => namespace.map_or_else(ObjectRef::cluster, |name| ObjectRef::cluster_scoped(Kind::Namespace, name)),
        }
    }
}
