//! Differences between two observations of an object.

use porthole_base::i18n::Phrase;
use porthole_base::span::Seen;
use porthole_base::strings::{LEFT_OUT, WITHHELD};

use crate::cluster::Other;
use crate::node::Node;
use crate::object_ref::ObjectRef;
use crate::pod::{Pod, Ratio, Restarts};

/// A field whose value changed.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Change {
    pub object: ObjectRef,
    /// The field, as kubectl names it: `STATUS`, `RESTARTS`, `spec.replicas`.
    pub field: String,
    /// The older observation.
    pub from: Seen<String>,
    /// The newer one, which the cluster shows.
    pub to: Seen<String>,
}

impl Change {
    /// `pods/shop/web-1 STATUS: Running → CrashLoopBackOff`.
    pub fn phrase(&self) -> Phrase {
        Phrase::untranslated(format!("{} {}: {} → {}", self.object, self.field, self.from.value, self.to.value))
    }
}

/// The differences between two observations of a pod.
pub fn pod_changes(old: &Pod, new: &Pod) -> Vec<Change> {
    let mut changes = Changes { object: &old.id, found: Vec::new() };
    let ratio: fn(&Ratio) -> String = |it| format!("{}/{}", it.ready, it.total);
    let count: fn(&Restarts) -> String = |it| it.count.to_string();
    changes.compare("READY", old.ready.as_ref(), new.ready.as_ref(), ratio);
    changes.compare("STATUS", old.status.as_ref(), new.status.as_ref(), String::clone);
    changes.compare("RESTARTS", old.restarts.as_ref(), new.restarts.as_ref(), count);
    changes.compare("NODE", old.node.as_ref(), new.node.as_ref(), String::clone);
    changes.compare("IP", old.ip.as_ref(), new.ip.as_ref(), String::clone);
    changes.found
}

/// The differences between two observations of a node.
pub fn node_changes(old: &Node, new: &Node) -> Vec<Change> {
    let mut changes = Changes { object: &old.id, found: Vec::new() };
    changes.compare("STATUS", old.status.as_ref(), new.status.as_ref(), String::clone);
    changes.compare("VERSION", old.version.as_ref(), new.version.as_ref(), String::clone);
    changes.compare("INTERNAL-IP", old.internal_ip.as_ref(), new.internal_ip.as_ref(), String::clone);
    changes.compare("OS-IMAGE", old.os_image.as_ref(), new.os_image.as_ref(), String::clone);
    // Newer releases of kubectl add the architecture.
    let kernel: fn(&String) -> String = |it| it.split(' ').next().unwrap_or_default().to_owned();
    changes.compare("KERNEL-VERSION", old.kernel.as_ref(), new.kernel.as_ref(), kernel);
    changes.compare("CONTAINER-RUNTIME", old.runtime.as_ref(), new.runtime.as_ref(), String::clone);
    changes.found
}

/// The differences between two observations of any other object.
pub fn object_changes(old: &Other, new: &Other) -> Vec<Change> {
    let mut changes = Changes { object: &old.id, found: Vec::new() };
    for (field, value) in new.fields.iter().filter(|(field, _)| !is_volatile(field)) {
        changes.compare(field, old.fields.get(field), Some(value), String::clone);
    }
    changes.found
}

struct Changes<'a> {
    object: &'a ObjectRef,
    found: Vec<Change>,
}

impl Changes<'_> {
    /// Records a field that both observations have, with different values. A value that a share has left out is unknown.
    fn compare<T: PartialEq>(&mut self, field: &str, old: Option<&Seen<T>>, new: Option<&Seen<T>>, text: impl Fn(&T) -> String) {
        let (Some(old), Some(new)) = (old, new) else { return };
        if old.value == new.value {
            return;
        }
        let (from, to) = (Seen::new(text(&old.value), old.span), Seen::new(text(&new.value), new.span));
        if from.value != to.value && !from.value.contains(LEFT_OUT) && !from.value.ends_with(WITHHELD) {
            self.found.push(Change { object: self.object.clone(), field: field.to_owned(), from, to });
        }
    }
}

/// Whether a field is volatile, or is named after its position in a list without a fixed order.
fn is_volatile(field: &str) -> bool {
    let parts = || field.split('.');
    matches!(
        field,
        "AGE" | "LAST SCHEDULE" | "DURATION" | "SINCE" | "metadata.resourceVersion" | "metadata.generation" | "status.observedGeneration"
    ) || parts().next_back().is_some_and(|last| last.ends_with("Time") || last.ends_with("Timestamp"))
        || parts().any(|part| part.bytes().all(|byte| byte.is_ascii_digit()))
}
