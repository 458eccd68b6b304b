//! Merges a newer observation of a pod, a node or another object into an older one.

use porthole_base::order::Map;
use porthole_base::pod_status::{PodState, phase_of};
use porthole_base::span::{Seen, Span};

use crate::change::{Change, node_changes, object_changes, pod_changes};
use crate::cluster::Other;
use crate::node::Node;
use crate::pod::{Condition, Container, Pod};
use crate::query::pods::pod_status;

/// Uses the newer value of a field, if there is one.
fn take<T>(have: &mut Option<Seen<T>>, new: Option<Seen<T>>) {
    if new.is_some() {
        *have = new;
    }
}

fn take_map<K: Ord, V>(have: &mut Map<K, V>, new: Map<K, V>) {
    for (key, value) in new {
        have.insert(key, value);
    }
}

fn is_same<T: PartialEq>(one: Option<&Seen<T>>, other: Option<&Seen<T>>) -> bool {
    one.map(|seen| &seen.value) == other.map(|seen| &seen.value)
}

impl Container {
    /// Keeps the message of an older observation of the same state. `describe` omits that of a waiting container.
    fn inherit_message(&mut self, old: &mut Self) {
        if self.message.is_none() && is_same(self.state.as_ref(), old.state.as_ref()) && is_same(self.reason.as_ref(), old.reason.as_ref())
        {
            self.message = old.message.take();
        }
    }

    /// Marks the container as running and ready.
    fn mark_ready(&mut self, span: Span) {
        self.state = Some(Seen::new("Running".to_owned(), span));
        self.ready = Some(Seen::new(true, span));
        (self.reason, self.message, self.started) = (None, None, None);
    }
}

impl Pod {
    /// The phase that goes with a STATUS which names a failure or a wait.
    fn failing_phase(&self) -> Option<&'static str> {
        let state = self.state();
        (state.is_failing() || state == PodState::Creating).then(|| phase_of(pod_status(self), self.has_restarted()))
    }

    /// Merges a newer observation and records what it changes.
    pub(super) fn absorb(&mut self, mut new: Self, changes: &mut Vec<Change>) {
        let has_states = |pod: &Self| pod.containers.iter().any(|container| container.state.is_some());
        // A description that ends before its containers has only the phase, which says less than the STATUS of a row.
        if new.ready.is_none() && new.conditions.is_empty() && !has_states(&new) && self.failing_phase() == Some(pod_status(&new)) {
            new.status = None;
        }
        changes.extend(pod_changes(self, &new));
        // A manifest says nothing about what runs.
        if new.status.is_none() && !has_states(&new) && has_states(self) {
            new.containers.clear();
        }
        for (container, old) in new.containers.iter_mut().zip(&mut self.containers).filter(|(new, old)| new.name == old.name) {
            container.inherit_message(old);
        }
        let all_ready = new.ready.as_ref().filter(|it| it.value.total > 0 && it.value.ready == it.value.total).map(|it| it.span);
        take(&mut self.ready, new.ready);
        take(&mut self.status, new.status);
        // Only tables show when the last restart was.
        let ago = self
            .restarts
            .as_ref()
            .filter(|it| new.restarts.as_ref().is_some_and(|new| new.value.count == it.value.count))
            .and_then(|it| it.value.last_ago_secs);
        take(&mut self.restarts, new.restarts);
        if let Some(restarts) = &mut self.restarts {
            restarts.value.last_ago_secs = restarts.value.last_ago_secs.or(ago);
        }
        // An object's age is computed from the latest time beside it, so the real one may be greater.
        let is_lower_bound = |new: &i64| self.printed_age_secs().is_some_and(|old| old > *new);
        let known = new.created.is_some() && new.age_secs.as_ref().is_some_and(|new| is_lower_bound(&new.value));
        take(&mut self.age_secs, new.age_secs.filter(|_| !known));
        take(&mut self.created, new.created);
        take(&mut self.started, new.started);
        take(&mut self.node, new.node);
        take(&mut self.ip, new.ip);
        take(&mut self.owner, new.owner);
        take(&mut self.deleted, new.deleted);
        take_map(&mut self.labels, new.labels);
        take_map(&mut self.annotations, new.annotations);
        for (name, condition) in new.conditions {
            // `describe` shows only the status of a condition.
            let is_bare = condition.value.since.is_none() && condition.value.message.is_none();
            let knows_more = |old: &Seen<Condition>| old.value.status == condition.value.status && old.value.message.is_some();
            if !(is_bare && self.conditions.get(&name).is_some_and(knows_more)) {
                self.conditions.insert(name, condition);
            }
        }
        self.fields.absorb(new.fields);
        if !new.containers.is_empty() {
            self.containers = new.containers;
        } else if let Some(span) = all_ready {
            // A table row has no state for each container, but `2/2` shows that all are ready.
            self.containers.iter_mut().filter(|it| !it.init).for_each(|it| it.mark_ready(span));
            for name in ["Ready", "ContainersReady"] {
                if let Some(condition) = self.conditions.get_mut(name) {
                    *condition = Seen::new(Condition { status: "True".to_owned(), ..Condition::default() }, span);
                }
            }
        }
        self.events.extend(new.events);
        self.sightings.extend(new.sightings);
    }
}

impl Node {
    /// Merges a newer observation and records what it changes.
    pub(super) fn absorb(&mut self, new: Self, changes: &mut Vec<Change>) {
        changes.extend(node_changes(self, &new));
        // A row shows neither the conditions nor the taints that have changed with the status.
        if self.status.as_ref().zip(new.status.as_ref()).is_some_and(|(old, new)| old.value != new.value) {
            self.taints.iter_mut().for_each(|taints| taints.retain(|taint| !taint.value.starts_with("node.kubernetes.io/")));
        }
        if self.is_ready().zip(new.is_ready()).is_some_and(|(old, new)| old != new) {
            self.conditions.clear();
        }
        if new.created.is_some() && !new.labels.is_empty() {
            self.labels.clear();
            self.fields.remove("spec.unschedulable");
        }
        take(&mut self.status, new.status);
        take(&mut self.age_secs, new.age_secs);
        take(&mut self.created, new.created);
        take(&mut self.version, new.version);
        take(&mut self.internal_ip, new.internal_ip);
        take(&mut self.os_image, new.os_image);
        take(&mut self.kernel, new.kernel);
        take(&mut self.runtime, new.runtime);
        if new.roles_seen.is_some() {
            self.roles = new.roles;
            self.roles_seen = new.roles_seen;
        }
        if new.taints.is_some() {
            self.taints = new.taints;
        }
        if !new.pods.is_empty() {
            self.pods = new.pods;
        }
        take_map(&mut self.labels, new.labels);
        take_map(&mut self.annotations, new.annotations);
        take_map(&mut self.conditions, new.conditions);
        take_map(&mut self.fields, new.fields);
        self.sightings.extend(new.sightings);
    }
}

impl Other {
    /// Merges a newer observation and records what it changes.
    pub(super) fn absorb(&mut self, new: Self, changes: &mut Vec<Change>) {
        changes.extend(object_changes(self, &new));
        self.drop_outdated(&new);
        take_map(&mut self.fields, new.fields);
        self.sightings.extend(new.sightings);
    }
}
