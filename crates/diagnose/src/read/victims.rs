//! The starting pods that something already needs. Their grace for starting has ended.

use std::collections::BTreeSet;

use porthole_model::graph::Address;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;

use crate::read::Input;
use crate::read::standing::requests::pods_behind;

impl Input<'_> {
    /// Whether calls or requests fail on this pod, or on its Service while that has no ready pod.
    pub(crate) fn has_victim(&self, pod: &Pod) -> bool {
        self.pods_with_victims.get_or_init(|| self.find_pods_with_victims()).contains(&pod.id)
    }

    fn find_pods_with_victims(&self) -> BTreeSet<ObjectRef> {
        let mut targets: BTreeSet<ObjectRef> = self.outages.iter().flat_map(|outage| &outage.needs).map(|id| (*id).clone()).collect();
        targets.extend(self.outages.iter().map(|outage| outage.subject.clone()));
        for call in self.messages.iter().filter(|message| message.is_open() && message.is_failed_call()) {
            let namespace = call.statement.object.as_ref().and_then(|caller| caller.namespace.as_deref());
            for address in Address::all_in_message(call.statement.text) {
                let pasted = self.graph.resolve(self, namespace, &address).cloned();
                targets.extend(pasted.or_else(|| self.graph.service_name(namespace, address.host)));
            }
        }
        let mut needed = BTreeSet::new();
        for target in &targets {
            let pods = pods_behind(self, target);
            if pods.iter().all(|id| self.pods.get(*id).and_then(Pod::is_ready) == Some(false)) {
                needed.extend(pods.into_iter().cloned());
            }
        }
        needed
    }
}
