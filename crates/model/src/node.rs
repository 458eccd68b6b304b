//! A node. Fields that the text does not show are empty.

use std::collections::BTreeSet;

use porthole_base::order::Map;
use porthole_base::span::{Seen, Span};
use porthole_base::time::Stamp;

use crate::object_ref::ObjectRef;
use crate::pod::Condition;

/// A node. A field is `None` or empty if no text shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// Kind and name.
    pub id: ObjectRef,
    /// The STATUS cell, such as `Ready,SchedulingDisabled`.
    pub status: Option<Seen<String>>,
    /// Roles without `<none>`.
    pub roles: BTreeSet<String>,
    /// The line with the roles; `None` if no text shows them.
    pub roles_seen: Option<Span>,
    /// Age at the time of the output, in seconds.
    pub age_secs: Option<Seen<i64>>,
    /// When it was created.
    pub created: Option<Seen<Stamp>>,
    /// The kubelet's version, such as `v1.25.16-12+92530656e308a8`.
    pub version: Option<Seen<String>>,
    /// INTERNAL-IP.
    pub internal_ip: Option<Seen<String>>,
    /// OS-IMAGE.
    pub os_image: Option<Seen<String>>,
    /// KERNEL-VERSION.
    pub kernel: Option<Seen<String>>,
    /// CONTAINER-RUNTIME, such as `docker://20.10.24`.
    pub runtime: Option<Seen<String>>,
    /// Taints, as `key=value:effect`; `None` if no text shows them.
    pub taints: Option<Vec<Seen<String>>>,
    pub labels: Map<String, String>,
    pub annotations: Map<String, String>,
    /// Conditions by type.
    pub conditions: Map<String, Seen<Condition>>,
    /// Other fields, by path: `status.allocatable.memory`, `spec.podCIDR`.
    pub fields: Map<String, Seen<String>>,
    /// The pods that its description lists.
    pub pods: Vec<Seen<ObjectRef>>,
    /// Every place that shows it, in order.
    pub sightings: Vec<Span>,
}

impl Node {
    /// An empty node with that name.
    pub fn new(name: &str) -> Self {
        Self {
            id: ObjectRef::node(name),
            status: None,
            roles: BTreeSet::default(),
            roles_seen: None,
            age_secs: None,
            created: None,
            version: None,
            internal_ip: None,
            os_image: None,
            kernel: None,
            runtime: None,
            taints: None,
            labels: Map::new(),
            annotations: Map::new(),
            conditions: Map::new(),
            fields: Map::new(),
            pods: Vec::new(),
            sightings: Vec::new(),
        }
    }

    /// Whether STATUS says Ready; `None` if no text shows it.
    pub fn is_ready(&self) -> Option<bool> {
        let status = self.status.as_ref()?;
        Some(status.value.split(',').any(|word| word == "Ready"))
    }

    /// Whether it is marked as unschedulable.
    pub fn is_cordoned(&self) -> bool {
        self.status.as_ref().is_some_and(|it| it.value.contains("SchedulingDisabled"))
    }

    pub fn has_pressure(&self) -> bool {
        self.conditions.iter().any(|(name, condition)| name.ends_with("Pressure") && condition.value.status == "True")
    }

    /// Whether its kubelet may still be reporting: true if it gives a reason for not being Ready. Only then is the state of its pods
    /// current.
    pub fn answers(&self) -> bool {
        self.is_ready() != Some(false) || self.conditions.get("Ready").is_some_and(|it| it.value.status == "False")
    }

    /// Whether it has the role `control-plane`, or `master`, the name up to 1.24.
    pub fn is_control_plane(&self) -> bool {
        self.roles.iter().any(|role| matches!(role.as_str(), "control-plane" | "master" | "controlplane"))
    }
}
