//! A pod. Fields that the text does not show are empty.

use porthole_base::order::Map;
use porthole_base::pod_status::PodState;
use porthole_base::span::{Seen, Span};
use porthole_base::time::Stamp;

use crate::component::{Placement, Recognised};
use crate::details::Fields;
use crate::event::Event;
use crate::object_ref::ObjectRef;
use crate::query::pods::pod_reason;

/// A pod. A field is `None` or empty if no text shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pod {
    /// Kind, namespace and name.
    pub id: ObjectRef,
    /// The product that it belongs to.
    pub component: Option<Recognised>,
    /// Ready containers and their total, as in READY.
    pub ready: Option<Seen<Ratio>>,
    /// The STATUS printed by `kubectl get`, or the closest value in a description.
    pub status: Option<Seen<String>>,
    /// Restarts of all containers.
    pub restarts: Option<Seen<Restarts>>,
    /// Age at the time of the output, in seconds.
    pub age_secs: Option<Seen<i64>>,
    /// When it was created.
    pub created: Option<Seen<Stamp>>,
    /// When the kubelet accepted it.
    pub started: Option<Seen<Stamp>>,
    /// When its deletion was requested.
    pub deleted: Option<Seen<Stamp>>,
    /// The node it runs on.
    pub node: Option<Seen<String>>,
    /// Its address.
    pub ip: Option<Seen<String>>,
    /// The object that controls it.
    pub owner: Option<Seen<ObjectRef>>,
    pub labels: Map<String, String>,
    pub annotations: Map<String, String>,
    /// Containers, in the order of the text.
    pub containers: Vec<Container>,
    /// Conditions by type.
    pub conditions: Map<String, Seen<Condition>>,
    /// Fields of its specification that have no field of their own here, by path: `nodeSelector.disk`, `tolerations.0.key`.
    pub fields: Fields,
    /// Events of this pod, from a description or an event list.
    pub events: Vec<Event>,
    /// Every place that shows it, in order.
    pub sightings: Vec<Span>,
}

/// `ready/total`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Ratio {
    /// How many are ready.
    pub ready: u32,
    pub total: u32,
}

/// The RESTARTS cell: `65301 (118s ago)`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Restarts {
    pub count: u64,
    /// Seconds between the last restart and the output, if known.
    pub last_ago_secs: Option<i64>,
}

/// A container of a pod.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Container {
    pub name: String,
    pub init: bool,
    /// Whether it is a sidecar: an init container that keeps running beside the others.
    pub sidecar: bool,
    /// The image reference.
    pub image: Option<Seen<String>>,
    /// The runtime, from the container id: `containerd`, `docker`.
    pub runtime: Option<Seen<String>>,
    /// Command and arguments, one entry each, in order.
    pub command: Vec<Seen<String>>,
    /// `Running`, `Waiting` or `Terminated`.
    pub state: Option<Seen<String>>,
    /// The reason of the state, such as `CrashLoopBackOff`.
    pub reason: Option<Seen<String>>,
    /// The message of the state.
    pub message: Option<Seen<String>>,
    pub ready: Option<Seen<bool>>,
    /// Whether it has passed its startup probe, if known.
    pub up: Option<bool>,
    /// When the current state began.
    pub started: Option<Seen<Stamp>>,
    /// The reason of the last termination, such as `OOMKilled`.
    pub last_reason: Option<Seen<String>>,
    /// The runtime's message about the last termination, such as why the program could not start.
    pub last_message: Option<Seen<String>>,
    /// When the last termination was.
    pub last_finished: Option<Seen<Stamp>>,
    /// The exit code of the last termination.
    pub exit_code: Option<Seen<i64>>,
    /// The signal that ended it.
    pub signal: Option<Seen<i64>>,
    /// Restarts of this container.
    pub restarts: Option<Seen<u64>>,
    /// Mounted volumes with their paths.
    pub mounts: Vec<Seen<Mount>>,
    /// Probes as printed by `describe`, by name (`Liveness`, `Readiness`, `Startup`).
    pub probes: Fields,
    /// Its other fields, by path: `resources.limits.memory`, `env.0.name`, `ports.0.containerPort`.
    pub fields: Fields,
}

/// A condition of a pod or node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Condition {
    /// `True`, `False` or `Unknown`.
    pub status: String,
    /// The reason, a single word.
    pub reason: Option<String>,
    pub message: Option<String>,
    /// The time of the last transition.
    pub since: Option<Stamp>,
}

/// A volume mount.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Mount {
    /// The path in the container.
    pub path: String,
    /// The volume's name.
    pub volume: String,
}

/// Whether a mount path is one at which Kubernetes or a cloud adds a token to every container.
pub fn is_token_path(path: &str) -> bool {
    path.starts_with("/var/run/secrets/")
}

/// The kubelet's longest wait before it restarts a crashing container.
/// Source: kubelet `MaxContainerBackOff` (5 minutes), the default of every release to date.
pub const BACK_OFF_CAP_SECS: i64 = 300;

/// Between two starts a crashing container shows how it exited: `Error`. With fewer restarts it may be an attempt of a Job.
pub const MIN_RESTARTS: u64 = 3;

/// The field of a container with the start of its previous run.
pub(crate) const LAST_STARTED: &str = "lastState.startedAt";
/// The field of a container with the memory limit in its status, if a resize has not changed that to the one in its spec yet.
pub(crate) const APPLIED_MEMORY_LIMIT: &str = "resources.applied.memory";
pub const MEMORY_LIMIT: &str = "resources.limits.memory";

/// The field of a pod whose description has an `Events` line.
pub const SHOWS_EVENTS: &str = "eventsAreShown";

/// The field of a restarted pod whose phase is final. Its STATUS looks the same between two restarts.
pub(crate) const ENDED: &str = "phaseIsFinal";
/// The field with the number of readiness gates that are met, as tables print it: `0/1`.
pub(crate) const GATES_MET: &str = "readinessGatesMet";

impl Container {
    pub fn has_run(&self) -> bool {
        self.exit_code.is_some() || self.state.as_ref().is_some_and(|state| state.value != "Waiting")
    }

    /// How many seconds its previous run lasted.
    pub fn last_run_secs(&self) -> Option<i64> {
        // A container that could not start has a start in 1970.
        let started = Stamp::parse(&self.fields.get(LAST_STARTED)?.value)?.0;
        Some(if started == 0 { 0 } else { self.last_finished.as_ref()?.value.0 - started })
    }
}

/// The owner of a pod, and the hash with which a StatefulSet or DaemonSet labels its revision. Such pods declare the same.
pub type PodRevision = (ObjectRef, Option<String>);

impl Pod {
    pub fn revision(&self) -> Option<PodRevision> {
        Some((self.owner.as_ref()?.value.clone(), self.labels.get("controller-revision-hash").cloned()))
    }

    /// The memory limit in force for a container: the one in its status, else in its spec, else that of the whole pod.
    pub fn memory_limit<'a>(&'a self, container: &'a Container) -> Option<&'a Seen<String>> {
        container.fields.get(APPLIED_MEMORY_LIMIT).or_else(|| container.fields.get(MEMORY_LIMIT)).or_else(|| self.fields.get(MEMORY_LIMIT))
    }

    /// Why the kubelet has stopped or rejected the pod. kubectl prints a container's state in its place, if there is one.
    pub fn stated_reason(&self) -> Option<&str> {
        self.fields.derived("reason").map(|reason| reason.value.as_str()).filter(|reason| PodState::of(reason).is_final())
    }

    /// Whether an init container keeps the others from starting. A sidecar that fails later has the same STATUS.
    pub fn is_blocked_by_init(&self) -> bool {
        let is_initialized = self.conditions.get("Initialized").is_some_and(|condition| condition.value.status == "True");
        let has_sidecar = self.containers.iter().any(|container| container.sidecar);
        self.status.as_ref().is_some_and(|status| status.value.starts_with("Init:")) && !(has_sidecar && is_initialized)
    }

    /// Whether all containers are ready; `None` if unknown.
    pub fn is_ready(&self) -> Option<bool> {
        let ready = self.ready.as_ref()?;
        Some(ready.value.total > 0 && ready.value.ready == ready.value.total)
    }

    /// Whether counts of ready pods leave it out: it has finished, or is the pod of a Job that succeeded after a restart.
    pub fn is_done(&self) -> bool {
        let is_agent = self.component.as_ref().is_some_and(|component| component.placement != Placement::Replicas);
        self.has_finished() || self.is_completed() && !is_agent && !self.keeps_completing()
    }

    /// Whether its containers have exited with code 0, permanently or until the kubelet restarts them.
    pub fn is_completed(&self) -> bool {
        self.status.as_ref().is_some_and(|status| status.value == "Completed")
    }

    pub fn node_name(&self) -> Option<&str> {
        self.node.as_ref().map(|node| node.value.as_str())
    }

    /// Whether the pod has terminated permanently. Such a pod needs no resources and serves no requests.
    pub fn has_finished(&self) -> bool {
        match self.status.as_ref().map_or("", |status| status.value.as_str()) {
            "Succeeded" => true,
            // A container that is about to be restarted shows this in between.
            "Completed" | "Error" => !self.has_restarted() || self.fields.derived(ENDED).is_some(),
            _ => self.state().is_final(),
        }
    }

    pub fn state(&self) -> PodState {
        self.status.as_ref().map_or(PodState::Other, |status| PodState::of(&status.value))
    }

    /// The restarts of all its containers; 0 if the text does not show them.
    pub fn restart_count(&self) -> u64 {
        self.restarts.as_ref().map_or(0, |restarts| restarts.value.count)
    }

    pub fn has_restarted(&self) -> bool {
        self.restart_count() > 0
    }

    /// Whether a container waits for its next start, or has just failed again. STATUS alternates between the two.
    pub fn is_in_crash_loop(&self) -> bool {
        self.state() == PodState::CrashLooping || pod_reason(self) == "Error" && self.restart_count() >= MIN_RESTARTS
    }

    /// Whether the pod has finished or is being deleted.
    pub fn is_over(&self) -> bool {
        self.has_finished() || self.deleted.is_some() || self.state() == PodState::Terminating
    }

    /// Whether the pod is healthy, if known.
    pub fn is_well(&self) -> Option<bool> {
        let status = self.status.as_ref().map(|it| it.value.as_str());
        if self.state() == PodState::Completed {
            return Some(!self.keeps_completing());
        }
        let ready = self.ready.as_ref().map(|it| it.value.ready >= it.value.total);
        match (ready, status) {
            (None, None) => None,
            (ready, status) => Some(ready.unwrap_or(true) && status.is_none_or(|it| it == "Running")),
        }
    }

    /// Whether it has more restarts than hours of age. Without "(5m ago)", the last of them may well be recent.
    pub fn restarts_hourly(&self) -> bool {
        let hours = self.age_secs.as_ref().map_or(0, |it| u64::try_from(it.value / 3_600).unwrap_or_default());
        self.restart_count() > hours
    }

    /// Whether the text only says that it runs, is ready, and has not restarted recently.
    pub fn merely_runs(&self) -> bool {
        let runs = self.status.as_ref().is_some_and(|it| it.value == "Running") && self.is_ready() == Some(true);
        let restarted = self.restarts.as_ref().is_some_and(|it| it.value.last_ago_secs.is_some()) || self.restarts_hourly();
        let is_row = self.containers.is_empty() && self.conditions.is_empty() && self.events.is_empty();
        runs && !restarted && is_row && self.deleted.is_none() && self.unmet_readiness_gate().is_none()
    }

    /// The line that shows that one of its readiness gates is not met.
    pub fn unmet_readiness_gate(&self) -> Option<Span> {
        if let Some(gates) = self.fields.derived(GATES_MET) {
            return gates.value.split_once('/').filter(|(met, all)| met != all).map(|_| gates.span);
        }
        self.conditions.get("Ready").filter(|it| it.value.reason.as_deref() == Some("ReadinessGatesNotReady")).map(|it| it.span)
    }

    /// Its age if a table prints it. An age that was computed from timestamps is only a lower bound.
    pub fn printed_age_secs(&self) -> Option<i64> {
        self.age_secs.as_ref().filter(|age| self.created.as_ref().is_none_or(|it| it.span != age.span)).map(|it| it.value)
    }

    /// The value of `--name=` in its commands; `true` for a flag without a value.
    pub fn flag(&self, name: &str) -> Option<Seen<String>> {
        let mut arguments = self.containers.iter().flat_map(|container| container.command.iter().map(move |it| (container, it)));
        arguments.find_map(|(container, it)| {
            let value = it.value.strip_prefix("--")?.strip_prefix(name)?;
            if value.is_empty() {
                Some(Seen::new("true".to_owned(), it.span))
            } else {
                Some(Seen::new(self.expand(container, value.strip_prefix('=')?)?, it.span))
            }
        })
    }

    /// How many restarts the kubelet's back-off allows within its age; `None` if the age is unknown.
    pub fn restarts_possible(&self) -> Option<i64> {
        Some(self.age_secs.as_ref()?.value / BACK_OFF_CAP_SECS)
    }

    /// An empty pod with that name.
    pub fn new(id: ObjectRef) -> Self {
        Self {
            id,
            component: None,
            ready: None,
            status: None,
            restarts: None,
            age_secs: None,
            created: None,
            started: None,
            deleted: None,
            node: None,
            ip: None,
            owner: None,
            labels: Map::new(),
            annotations: Map::new(),
            containers: Vec::new(),
            conditions: Map::new(),
            fields: Fields::default(),
            events: Vec::new(),
            sightings: Vec::new(),
        }
    }
}
