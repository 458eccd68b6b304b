//! Causes that are merely usual. They yield to every other, and make their incident "possible".

use porthole_model::identity::{Basis, WorkloadId};

use crate::families::providers::Provider;
use crate::join::dependants::cluster_wide::waits_for_node;
use crate::join::dependants::{Providers, Shared};
use crate::join::faults::{Explanation, Fault, Key};
use crate::prelude::*;
use crate::texts::join_dependants as texts;

/// The data store of its namespace, or an agent of its node.
pub(super) fn provider(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let (kind, pods) = providers.input.usual_providers.of(providers.input, effect)?;
    let (pod, causes) = pods.into_iter().map(|pod| (pod, providers.stopping(&pod.id))).find(|(_, causes)| !causes.is_empty())?;
    let name = WorkloadId::around(pod).name();
    let because = match kind {
        Provider::DataStore => say!(usual_store, name),
        Provider::NetworkAgent => say!(usual_agent, name),
        Provider::ServiceProxy => say!(usual_proxy, name),
    };
    Explanation::new(causes, because, Basis::Usual)
}

/// Pods wait without a reason in the text, while a closed node is known to keep others waiting.
pub(super) fn closed_node(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    if !waits_for_node(effect) || !effect.is_open() || !effect.messages.is_empty() {
        return None;
    }
    providers.once(Shared::ClosedNodes, &|| {
        let causes = providers.find(&Key::Kind(Kind::Node, None), &|fault| fault.phases == [Phase::Schedule]);
        Explanation::new(causes, say!(usual_node), Basis::Usual)
    })
}
