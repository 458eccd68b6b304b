//! Which fields of an object a newer sighting replaces. A whole object replaces all of its form, and each form what it contradicts in the others.

use std::collections::BTreeSet;

use crate::cluster::Other;
use crate::fields::is_known;
use crate::fields::printed::paths_of;
use crate::health::is_healthy_by_itself;

const ADDRESS: &str = "status.loadBalancer.ingress";

impl Other {
    pub(crate) fn drop_outdated(&mut self, newer: &Self) {
        let is_whole_object =
            newer.is_structured() && newer.is_live() && (newer.below("spec").next().is_some() || self.below("spec").next().is_none());
        let is_whole_description = newer.fields.contains_key("Labels") && newer.fields.contains_key("Annotations");
        // The API and `describe` omit an address that is not assigned.
        let had_address = self.known_at(ADDRESS).is_some_and(|address| address.value != "<pending>");
        let has_lost_address = had_address && (is_whole_object || is_whole_description) && newer.at(ADDRESS).is_none();
        let state_differs = has_lost_address || self.state_differs(newer);
        let has_status = newer.below("status").next().is_some();
        let printed = self.fields.keys().chain(newer.fields.keys()).filter(|key| key.starts_with(char::is_uppercase));
        let changed: BTreeSet<&str> = printed.flat_map(|name| paths_of(name)).filter(|path| self.differs_at(newer, path)).collect();
        let is_outdated = |key: &str| {
            let first = key.split('.').next().unwrap_or_default();
            if !key.starts_with(char::is_uppercase) {
                let is_changed =
                    changed.iter().any(|path| key.strip_prefix(path).is_some_and(|rest| rest.is_empty() || rest.starts_with('.')));
                let is_state = matches!(first, "status" | "subsets" | "endpoints");
                return is_changed || is_state && state_differs || is_whole_object && (has_status || first != "status");
            }
            let paths = || paths_of(key).chain(paths_of(first));
            let is_declared = paths().next().is_some()
                && paths().all(|path| path.starts_with("spec.") || path.starts_with("metadata.") || path == "summary.age");
            let is_label = key.contains(char::is_lowercase);
            let is_state = !is_declared && (!is_label || paths().next().is_some() || first == "Status");
            is_label && is_whole_description || is_state && state_differs || paths().any(|path| changed.contains(path))
        };
        self.fields = std::mem::take(&mut self.fields).into_iter().filter(|(key, _)| !is_outdated(key)).collect();
    }

    fn state_differs(&self, newer: &Self) -> bool {
        let counts = |object: &Self| object.replicas().map(|replicas| (replicas.ready, replicas.wanted));
        differ(is_healthy_by_itself(self), is_healthy_by_itself(newer)) || differ(counts(self), counts(newer))
    }

    /// Only labels, and single words and numbers, read the same in all forms.
    fn differs_at(&self, newer: &Self, path: &str) -> bool {
        if path == "spec.selector" {
            let [old, new] = [self, newer].map(|object| object.labels_at(path).map(|(pairs, _)| BTreeSet::from_iter(pairs)));
            return differ(old, new);
        }
        let word = |object: &Self| {
            let seen = object.printed(path).or_else(|| object.fields.get(path)).filter(|seen| is_known(seen))?;
            seen.value.chars().all(char::is_alphanumeric).then(|| seen.value.to_lowercase())
        };
        !path.starts_with("summary.") && differ(word(self), word(newer))
    }
}

fn differ<T: PartialEq>(one: Option<T>, other: Option<T>) -> bool {
    one.zip(other).is_some_and(|(one, other)| one != other)
}
