//! Maps the health of an object to the tone in which it is shown.

use porthole_model::cluster::Cluster;
use porthole_model::pod::Pod;
use porthole_model::query::pods::on_lost_node;

use crate::inspection::Tone;

/// The status of a pod on a lost node is out of date, however good it looks.
pub(crate) fn pod_tone(cluster: &Cluster, pod: &Pod) -> Tone {
    if on_lost_node(cluster, pod) && !pod.has_finished() { Tone::Bad } else { tone(pod.is_well()) }
}

pub(crate) fn tone(is_healthy: Option<bool>) -> Tone {
    is_healthy.map_or(Tone::Plain, |it| if it { Tone::Good } else { Tone::Bad })
}
