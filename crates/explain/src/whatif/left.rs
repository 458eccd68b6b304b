//! The pods on lost nodes, and the outcome for each.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::workload::workload_name;

use crate::whatif::controller::{Controller, controller, job_waits};
use crate::whatif::known::Known;
use crate::whatif::room::{Room, Why};
use crate::whatif::timing::tolerates;
use crate::whatif::volumes::{Volume, volume};

/// The maximum number of names in a sentence.
const MAX_NAMES: usize = 5;

/// The outcome for a pod whose node is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum End<'a> {
    /// A replacement starts, for example on this node.
    Moves(&'a str),
    /// A replacement is created, but cannot be scheduled.
    NoRoom(Why),
    /// A replacement is created, but waits for the volume.
    Held,
    /// Its data is on the disk of the lost node.
    Local,
    /// Its StatefulSet waits until it is confirmed gone.
    Waits,
    /// Its Job starts a replacement and counts a failure.
    Job,
    /// Its Job waits until it has fully terminated.
    JobWaits,
    /// It never started, so its volume may be attached elsewhere.
    Unstarted,
    /// It is deleted and has no controller to recreate it.
    Bare,
    /// It tolerates an unreachable node indefinitely.
    Stays,
    /// It is a DaemonSet pod or a static pod.
    Bound,
    /// Its controller is unknown.
    NotShown,
}

impl End<'_> {
    /// Whether a replacement needs manual intervention.
    pub(crate) fn is_stuck(self) -> bool {
        matches!(
            self,
            Self::NoRoom(_) | Self::Held | Self::Local | Self::Waits | Self::JobWaits | Self::Unstarted | Self::Bare | Self::Stays
        )
    }
}

/// A pod of a lost node.
pub(crate) struct Left<'a> {
    pub pod: &'a Pod,
    pub end: End<'a>,
    /// Seconds for which it tolerates an unreachable node.
    pub stays: u32,
}

/// Determines the outcome for each pod on `nodes`, reserving `room` for the replacements.
pub(crate) fn left<'a>(known: &'a Known<'a>, nodes: &[&'a str], room: &mut Room<'a>) -> Vec<Left<'a>> {
    let pods = nodes.iter().flat_map(|node| known.cluster.pods_on(node)).filter(|pod| !pod.is_over());
    pods.map(|pod| {
        let by = controller(known.cluster, pod);
        let stays = tolerates(pod, known.times.toleration);
        // Finding a node takes too long in a large cluster.
        let obstacle = |room: &Room<'a>| if known.assumes_capacity { None } else { room.find(pod).node.err() };
        let end = match (by, stays) {
            (Controller::Node, _) => End::Bound,
            (_, None) => End::Stays,
            (Controller::Nobody, _) => End::Bare,
            (Controller::Job, _) if job_waits(known.cluster, pod) == Some(true) => End::JobWaits,
            (Controller::Job, _) => obstacle(room).map_or(End::Job, End::NoRoom),
            (Controller::NotShown, _) => End::NotShown,
            (Controller::Replicas | Controller::StatefulSet, _) => match volume(known.cluster, pod) {
                Volume::Local => End::Local,
                Volume::OneNode | Volume::Zonal if obstacle(room) == Some(Why::Volume) => End::NoRoom(Why::Volume),
                _ if by == Controller::StatefulSet => End::Waits,
                Volume::OneNode | Volume::Zonal if pod.status.as_ref().is_some_and(|it| it.value == "ContainerCreating") => End::Unstarted,
                Volume::OneNode | Volume::Zonal => obstacle(room).map_or(End::Held, End::NoRoom),
                Volume::None | Volume::Shared if known.assumes_capacity => End::Moves(""),
                Volume::None | Volume::Shared => room.place(pod).node.map_or_else(End::NoRoom, End::Moves),
            },
        };
        Left { pod, end, stays: stays.unwrap_or(known.times.toleration) }
    })
    .collect()
}

/// The workloads of some pods, each once: `shop/cart, shop/web`.
pub(crate) fn names<'a>(pods: impl Iterator<Item = &'a Pod>) -> Phrase {
    let all: BTreeSet<String> = pods.map(|pod| ObjectRef::path(pod.id.namespace.as_deref(), workload_name(pod))).collect();
    abbreviated(&all.iter().map(String::as_str).collect::<Vec<_>>())
}

/// The first names of a list, and how many more there are.
pub(crate) fn abbreviated(names: &[&str]) -> Phrase {
    // "and 1 more" would be no shorter than the name itself.
    let shown = if names.len() > MAX_NAMES + 1 { MAX_NAMES } else { names.len() };
    let first = names.get(..shown).unwrap_or_default().join(", ");
    match names.len() - shown {
        0 => Phrase::untranslated(first),
        more => phrase!("{first} and {more} more", "{first} 等另外 {more} 个", first = first, more = more),
    }
}
