//! A part of a known product may crash because a part that it calls is down.

use porthole_model::identity::Basis;
use porthole_model::records::{Record, record_of_pod};

use crate::join::dependants::Providers;
use crate::join::faults::{Explanation, Fault, Key};
use crate::prelude::*;
use crate::texts::join_dependants as texts;

const MAX_NEIGHBOURS: usize = 200;

pub(super) fn called_part(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let input = providers.input;
    let pod = input.pods.get(&effect.subject).filter(|pod| pod.state().has_run() && !providers.is_serving(pod))?;
    let caller = record_of_pod(pod).filter(|_| effect.depth == Depth::State && effect.messages.is_empty())?;
    let is_called = |cause: &Fault<'_>| {
        let Some((callee, part)) = input.pods.get(&cause.subject).and_then(|pod| Some((pod, record_of_pod(pod)?))) else { return false };
        // Init containers that fail in both are more likely to share a cause, such as an injected sidecar.
        if pod.is_blocked_by_init() && callee.is_blocked_by_init() {
            return false;
        }
        // Of two parts that call each other, neither comes first.
        part.product() == caller.product()
            && caller.talks_to(part.id)
            && !part.talks_to(caller.id)
            && providers.stops(cause)
            && !providers.has_serving_replica(callee)
            && !fails_without_call(input, pod, part)
    };
    Explanation::new(providers.find(&Key::Kind(Kind::Pod, pod.id.namespace.clone()), &is_called), say!(calls_part), Basis::Guessed)
}

/// Whether another part fails like the `caller`, although it has nothing to do with the `callee`. All of them may then share a cause.
fn fails_without_call(cluster: &Cluster, caller: &Pod, callee: &Record) -> bool {
    let neighbours = cluster.pods_in(caller.id.namespace.as_deref()).take(MAX_NEIGHBOURS);
    let mut alike = neighbours.filter(|pod| pod.state().is_crashing() && pod.state() == caller.state()).filter_map(record_of_pod);
    alike.any(|other| {
        other.product() == callee.product() && other.id != callee.id && !other.talks_to(callee.id) && !callee.talks_to(other.id)
    })
}
