//! The data for drawing an incident: how far a pod's startup got, which pods a lost node took down, or which hop between client and server
//! fails. Every state comes from the model. Independent of geometry and the DOM.

pub mod dependencies;
mod node;
mod parts;
pub mod selection;
pub mod stage;
pub mod start;
pub mod wait;
mod way;

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_diagnose::result::finding::{Finding, Severity, Step};
use porthole_model::cluster::Cluster;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::pods::{on_lost_node, pod_status};
use porthole_session::report::Report;
use serde::{Deserialize, Serialize};

/// Related items under a title.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Group {
    pub title: Phrase,
    /// How the items relate to each other.
    pub form: Form,
    /// The items, in display order.
    pub items: Vec<Item>,
}

/// How the items of a group are arranged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Form {
    /// Sequential steps. At most one of them is shown in detail.
    Steps,
    /// A chain of hops, each with its details.
    Way,
    /// Side by side, each with its details.
    Cards,
}

/// The state of an item, as far as the text shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum State {
    /// Completed or healthy.
    Done,
    /// Broken.
    Failed,
    /// Degraded, or only recently healthy.
    Look,
    /// Not reached, because an earlier step has not completed.
    Waits,
    /// The text does not show it.
    NotShown,
}

/// A step, an object, or a number of objects.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Item {
    pub state: State,
    pub name: Phrase,
    /// Short facts from the text.
    pub notes: Vec<Phrase>,
    /// A one-sentence explanation; may be empty.
    pub why: Phrase,
    /// The line that proves the state.
    pub line: Option<Span>,
    /// Commands that would reveal the state.
    pub run: Vec<Step>,
    /// Set if the item is a single object.
    pub about: Option<ObjectRef>,
    /// Child items, such as a node's pods or a pod's replacement.
    pub then: Vec<Self>,
}

impl Item {
    fn new(state: State, name: Phrase) -> Self {
        let (notes, run, then) = (Vec::new(), Vec::new(), Vec::new());
        Self { state, name, notes, why: Phrase::default(), line: None, run, about: None, then }
    }

    /// An item for an object, labelled with its name.
    fn of(state: State, id: &ObjectRef) -> Self {
        Self {
            about: Some(id.clone()).filter(|id| !id.is_stand_in() && id.kind != Kind::Cluster),
            ..Self::new(state, Phrase::untranslated(id.name.as_str()))
        }
    }

    fn note(mut self, note: Phrase) -> Self {
        self.notes.push(note);
        self
    }

    /// Adds a command that would reveal the state.
    fn run(mut self, cluster: &Cluster, step: Step) -> Self {
        self.run.extend(step.suggestion().fitted(cluster, None));
        self
    }
}

/// The groups for the incident with this index, the broken part first. Empty if there is no such incident.
pub fn picture(report: &Report, incident: usize) -> Vec<Group> {
    let (cluster, diagnosis) = (&report.cluster, &report.diagnosis);
    let Some(incident) = diagnosis.incidents.get(incident) else { return Vec::new() };
    let findings: Vec<&Finding> = incident.findings().filter_map(|at| diagnosis.findings.get(at)).collect();
    let mut groups = groups_of(cluster, &findings);
    for item in groups.iter_mut().flat_map(|it| &mut it.items) {
        mark_faulty(item, &findings);
    }
    groups
}

/// An object that a finding is about is never shown as healthy, even if it exists and its own state looks good.
fn mark_faulty(item: &mut Item, findings: &[&Finding]) {
    if let Some(id) = item.about.as_ref().filter(|_| item.state == State::Done) {
        let of_subject = findings.iter().filter(|it| it.subject == *id).map(|it| it.severity).max();
        // Findings also name healthy pods and nodes, for comparison.
        let is_involved = id.kind == Kind::Service && findings.iter().any(|it| it.also.contains(id));
        if of_subject == Some(Severity::Critical) {
            item.state = State::Failed;
        } else if of_subject.is_some() || is_involved {
            item.state = State::Look;
        }
    }
    for next in &mut item.then {
        mark_faulty(next, findings);
    }
}

fn groups_of(cluster: &Cluster, findings: &[&Finding]) -> Vec<Group> {
    let Some(root) = findings.first() else { return Vec::new() };
    let lost = || cluster.pods.get(&root.subject).filter(|pod| on_lost_node(cluster, pod))?.node.as_ref().map(|it| it.value.as_str());
    let node = if root.subject.kind == Kind::Node {
        Some(root.subject.name.as_str())
    } else {
        lost().or_else(|| node::suspect(cluster, &root.subject))
    };
    if let Some(node) = node {
        let about = findings.iter().find(|it| it.subject.kind == Kind::Node);
        let named: BTreeSet<_> = findings.iter().flat_map(|it| it.objects()).collect();
        let pods = named.iter().filter_map(|id| cluster.pods.get(*id)).collect();
        return vec![node::group(cluster, node, about, pods)];
    }
    if let Some(group) = node::unnamed(cluster, root) {
        return vec![group];
    }
    let mut groups: Vec<Group> = way::group(cluster, root).into_iter().collect();
    // If the cause is not about a pod, show its effect on the first affected pod.
    let ends = |id: &ObjectRef| cluster.pods.get(id).is_some_and(|pod| pod_status(pod).starts_with("Terminating"));
    let serves = |id: &ObjectRef| cluster.pods.get(id).and_then(Pod::is_ready) == Some(true);
    let pod = |it: &&Finding| it.objects().find(|id| id.kind == Kind::Pod && !ends(id) && (**id == it.subject || !serves(id))).cloned();
    if let Some((id, finding)) = findings.iter().find_map(|it| Some((pod(it)?, it))) {
        groups.extend(start::groups(cluster, &id, finding));
    }
    if groups.is_empty() && root.subject.kind != Kind::Cluster {
        // For example, a workload whose pods are rejected at admission.
        groups.extend(start::groups(cluster, &root.subject, root));
    }
    if groups.is_empty() {
        groups.extend(parts::group(cluster, findings));
    }
    groups
}
