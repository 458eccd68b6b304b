//! Which of two texts is the older one.

use porthole_model::cluster::Cluster;
use porthole_model::newer::{Dates, Signs, known};

use crate::compare::comparison::KnownBy;

/// Whether the second text is the older, and how that is known.
pub(super) fn is_second_older(first: &Cluster, second: &Cluster) -> (bool, KnownBy) {
    let (own, its) = (&first.history.versions, &second.history.versions);
    let mut signs = Signs::default();
    for (pod, other) in first.pods.iter().filter_map(|(id, pod)| Some((pod, second.pods.get(id)?))) {
        signs.add(&Dates::of_pod(pod, own), &Dates::of_pod(other, its));
    }
    for (node, other) in first.nodes.iter().filter_map(|(name, node)| Some((node, second.nodes.get(name)?))) {
        signs.add(&Dates::of_node(node, own), &Dates::of_node(other, its));
    }
    for (object, other) in first.others.iter().filter_map(|(id, object)| Some((object, second.others.get(id)?))) {
        signs.add(&Dates::of_object(&object.sightings, own), &Dates::of_object(&other.sightings, its));
    }
    let [printed, other_printed] = [first, second].map(|cluster| cluster.now.as_ref().map(|now| now.value));
    let order = signs.order().then(known(printed, other_printed));
    if order.is_eq() {
        return (false, KnownBy::Given);
    }
    (order.is_gt(), if signs.is_by_ages() { KnownBy::Ages } else { KnownBy::Stamps })
}
