//! The pods of lost nodes, and what becomes of each.

use crate::base::i18n::Phrase;
use crate::base::order;
use crate::model::object_ref::ObjectRef;
use crate::model::pod::Pod;
use crate::model::query::workload::workload_name;
use crate::phrase;
use crate::whatif::controller::{Controller, controller, job_waits};
use crate::whatif::room::{Room, Why};
use crate::whatif::situation::Known;
use crate::whatif::timing::tolerates;
use crate::whatif::volumes::{Volume, volume};

/// The maximum number of names in a sentence.
const MOST: usize = 5;

/// What becomes of a pod whose node is lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum End<'a> {
    /// Another starts, for example on that node.
    Moves(&'a str),
    /// Another is created, and finds no node.
    NoRoom(Why),
    /// Another is created, and waits for the volume.
    Held,
    /// Its data is on the disk of the lost node.
    Local,
    /// Its StatefulSet waits until it is certainly gone.
    Waits,
    /// Its Job starts another, and counts a failure.
    Job,
    /// Its Job waits until it has fully terminated.
    JobWaits,
    /// It never started, so its volume may be attached elsewhere.
    Unstarted,
    /// It is deleted, and nobody starts it again.
    Bare,
    /// It tolerates a lost node for ever.
    Stays,
    /// It belongs to the node.
    Bound,
    /// The text does not show who replaces it.
    NotShown,
}

impl End<'_> {
    /// Whether somebody must act before there is another.
    pub fn is_stuck(self) -> bool {
        matches!(
            self,
            Self::NoRoom(_) | Self::Held | Self::Local | Self::Waits | Self::JobWaits | Self::Unstarted | Self::Bare | Self::Stays
        )
    }
}

/// A pod of a lost node.
pub struct Left<'a> {
    /// The pod.
    pub pod: &'a Pod,
    /// What becomes of it.
    pub end: End<'a>,
    /// How long it stays once its node is called Unknown.
    pub stays: u32,
}

/// The pods of these nodes.
pub fn left<'a>(known: &'a Known<'a>, nodes: &[&'a str], room: &mut Room<'a>) -> Vec<Left<'a>> {
    let pods = nodes.iter().flat_map(|node| known.cluster.pods_on(node)).filter(|pod| !pod.is_over());
    pods.map(|pod| {
        let by = controller(known.cluster, pod);
        let stays = tolerates(pod, known.times.toleration);
        // Finding a node takes too long in a large cluster.
        let obstacle = |room: &Room<'a>| if known.roomy { None } else { room.find(pod).node.err() };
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
                Volume::None | Volume::Shared if known.roomy => End::Moves(""),
                Volume::None | Volume::Shared => room.place(pod).node.map_or_else(End::NoRoom, End::Moves),
            },
        };
        Left { pod, end, stays: stays.unwrap_or(known.times.toleration) }
    })
    .collect()
}

/// The workloads of some pods, each once: `shop/cart, shop/web`.
pub fn names<'a>(pods: impl Iterator<Item = &'a Pod>) -> Phrase {
    let all: Vec<String> = pods.map(|pod| ObjectRef::path(pod.id.namespace.as_deref(), workload_name(pod))).collect();
    some(&order::set(all.iter().map(String::as_str)).iter().copied().collect::<Vec<_>>())
}

/// The first names of a list, and how many more there are.
pub fn some(names: &[&str]) -> Phrase {
    // One more takes no more room than saying so.
    let shown = if names.len() > MOST + 1 { MOST } else { names.len() };
    let first = names.get(..shown).unwrap_or_default().join(", ");
    match names.len() - shown {
        0 => Phrase::untranslated(first),
        more => phrase!("{first} and {more} more", "{first} 等另外 {more} 个", first = first, more = more),
    }
}
