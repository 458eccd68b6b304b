//! A step that walks through the simulated loss of one more node.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_explain::whatif::failure::{Failure, What};
use porthole_explain::whatif::ranking::single_points;
use porthole_explain::whatif::{Moment, course};
use porthole_model::cluster::Cluster;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_model::pod::Pod;
use porthole_session::report::Report;

use crate::lesson::case::Case;
use crate::lesson::parts::parts;
use crate::lesson::steps::{joined, step};
use crate::lesson::{Covered, Step};

/// Maximum number of immediate moments shown, and also of later ones.
const MAX_MOMENTS: usize = 2;

/// Until this time, only the control plane reacts to the failure.
const EARLY_SECS: u32 = 30;

/// Larger clusters take too long to search for the worst node.
const MAX_RANKED_NODES: usize = 50;

/// The step; `None` unless the text shows a node that can fail while others survive.
pub(crate) fn steps(report: &Report) -> Option<Step> {
    let cluster = &report.cluster;
    let node = node(cluster).filter(|_| cluster.nodes.len() != 1)?;
    let course = course(cluster, &[Failure::new(What::Power, &node)]);
    let part = PartId::Node(node.clone());
    let mut step = step("failure", Case::new(), vec![part.clone()])?;
    step.title = phrase!("What if {node} loses power?", "如果 {node} 断电，会怎样？", node = node);
    let begins = |it: &&Moment| it.from == 0 && (course.loss.grave < 3 || !it.touched.iter().any(|(id, _)| *id == ObjectRef::node(&node)));
    let late = course.moments.iter().any(|it| it.from > EARLY_SECS);
    let goes_on = course.moments.iter().filter(|it| it.from > if late { EARLY_SECS } else { 0 });
    let shown = course.moments.iter().filter(begins).take(MAX_MOMENTS).chain(goes_on.take(MAX_MOMENTS));
    step.covered = shown.map(moment).collect();
    if !course.works.is_empty() {
        let works = joined(course.works.iter().take(2));
        let text = phrase!("What still works: {works}", "仍能工作的：{works}", works = works);
        step.covered.push(Covered::new(text, Vec::new()));
    }
    step.lost = std::iter::once(part).chain(also_lost(cluster, &node)).collect();
    step.run = course.ask.first().cloned();
    step.course = Some(course);
    (!step.covered.is_empty()).then_some(step)
}

/// The parts of the control plane that fail with a node: its etcd member and, without a quorum or another API server, the whole API.
fn also_lost(cluster: &Cluster, node: &str) -> Vec<PartId> {
    let topology = &cluster.topology;
    let Some(own) = topology.control_plane.iter().find(|it| it.node == node) else { return Vec::new() };
    let member = own.etcd.pod().and_then(|id| cluster.pods.get(id)).is_some_and(|it| it.is_ready() == Some(true));
    let no_quorum = member && topology.quorum.is_some_and(|it| it.failure_tolerance() == 0);
    let mut lost = Vec::new();
    if member {
        lost.push(PartId::Component { product: "etcd".to_owned(), node: node.to_owned() });
    }
    if no_quorum || topology.control_plane.len() == 1 {
        lost.extend([PartId::Kubectl, PartId::Endpoint]);
        // The scheduler and the controllers cannot renew their leases without the API.
        lost.extend(["kube-apiserver", "kube-scheduler", "kube-controller-manager"].into_iter().flat_map(|it| parts(cluster, it)));
    }
    lost
}

/// Formats a moment as `40–55 s: …`. Its first sentence stays visible when the next one is revealed.
fn moment(it: &Moment) -> Covered {
    let with_time = |what: &Phrase| phrase!("{when}: {what}", "{when}：{what}", when = it.when(), what = what);
    let first = |text: &str, end: &str| text.split_once(end).map_or_else(|| text.to_owned(), |(first, _)| [first, end.trim_end()].concat());
    let short_text = Phrase { en: first(&it.what.en, ". "), zh: first(&it.what.zh, "。") };
    Covered { text: with_time(&it.what), short_text: with_time(&short_text), evidence: Vec::new() }
}

/// The most instructive node to lose: an etcd member if quorum has no margin, otherwise the node whose loss does most damage.
pub(crate) fn node(cluster: &Cluster) -> Option<String> {
    let topology = &cluster.topology;
    let tight = topology.quorum.is_some_and(|it| it.members > 1 && it.has_majority() && it.failure_tolerance() == 0);
    let ready = |it: &Pod| it.is_ready() == Some(true);
    let member = topology.control_plane.iter().find(|it| tight && it.etcd.pod().and_then(|id| cluster.pods.get(id)).is_some_and(ready));
    if let Some(it) = member {
        return Some(it.node.clone());
    }
    let worst =
        (cluster.nodes.len() <= MAX_RANKED_NODES).then(|| single_points(cluster).0.into_iter().find(|it| it.failure.what == What::Power));
    let busy = || cluster.nodes.values().find(|it| it.answers() && !it.is_control_plane() && cluster.pods_on(&it.id.name).next().is_some());
    worst.flatten().map(|it| it.failure.of).or_else(|| Some(busy()?.id.name.clone()))
}
