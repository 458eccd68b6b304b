//! The state of every pod, computed in one pass. A picture asks for it several times for each pod, and each answer would otherwise
//! search the nodes and the findings.

use porthole_model::pod::Pod;

use crate::scene::Health;

/// What pictures need to know about a pod.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct PodState {
    pub health: Health,
    pub serving: Option<bool>,
    /// Whether it was last reported as ready, on a node that is lost.
    pub unreachable: bool,
    pub finished: bool,
}

/// A hash table by the address of the pod, so that a look-up does not read the pod. It is never iterated.
#[derive(Debug)]
pub(super) struct PodStates {
    /// At most half full. Free slots have the address 0.
    slots: Vec<(usize, PodState)>,
}

impl PodStates {
    /// An empty table for at most `count` pods.
    pub(crate) fn with_capacity(count: usize) -> Self {
        Self { slots: vec![(0, PodState::default()); (2 * count).next_power_of_two()] }
    }

    pub(crate) fn set(&mut self, pod: &Pod, state: PodState) {
        let at = self.position(address(pod));
        if let Some(slot) = self.slots.get_mut(at) {
            *slot = (address(pod), state);
        }
    }

    pub(crate) fn get(&self, pod: &Pod) -> Option<PodState> {
        self.slots.get(self.position(address(pod))).filter(|it| it.0 != 0).map(|it| it.1)
    }

    /// The slot of an address, or the free one where it belongs.
    fn position(&self, address: usize) -> usize {
        let mask = self.slots.len() - 1;
        let hash = (address as u64).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32;
        let mut at = usize::try_from(hash).unwrap_or_default() & mask;
        while self.slots.get(at).is_some_and(|it| it.0 != 0 && it.0 != address) {
            at = (at + 1) & mask;
        }
        at
    }
}

fn address(pod: &Pod) -> usize {
    std::ptr::from_ref(pod).addr()
}

#[cfg(test)]
mod tests {
    use porthole_model::object_ref::ObjectRef;

    use super::*;

    #[test]
    fn each_pod_has_its_own_state_and_a_copy_has_none() {
        for count in [0, 1, 2, 1000] {
            let pods: Vec<Pod> = (0..count).map(|n| Pod::new(ObjectRef::pod(None, format!("web-{n}")))).collect();
            let mut states = PodStates::with_capacity(count);
            for (n, pod) in pods.iter().enumerate() {
                states.set(pod, PodState { finished: n % 3 == 0, ..PodState::default() });
            }
            for (n, pod) in pods.iter().enumerate() {
                assert_eq!(states.get(pod).map(|it| it.finished), Some(n % 3 == 0));
            }
            assert!(states.get(&Pod::new(ObjectRef::pod(None, "web-0"))).is_none());
        }
    }
}
