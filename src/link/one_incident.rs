//! Reduces a payload to what one incident needs, so that its link fits into a chat message.

mod answer;
mod details;
mod objects;

use std::collections::{BTreeMap, BTreeSet};

use crate::base::kind::Kind;
use crate::base::strings::{without_generated, without_ordinal};
use crate::ingest::link_format::Payload;
use crate::ingest::link_format::named::Named;
use crate::link::free_text::{drop_free_text, unread_lines};
use crate::link::incidents::fits;
use crate::link::one_incident::answer::{Answer, Shared};
use crate::link::one_incident::objects::Objects;
use crate::link::reduce::fields::Field;
use crate::link::reduce::outline::Outline;
use crate::link::reduce::{Lines, Selection};
use crate::link::withheld::with_details_withheld;
use crate::link::{COMFORTABLE, MOST};
use crate::model::cluster::Cluster;
use crate::model::graph::State;
use crate::model::identity::WorkloadId;
use crate::model::object_ref::ObjectRef;
use crate::report::Report;
use crate::report::excerpt::Totals;

/// The longest payload that, with the page's address, stays within the 4,000 characters of a chat message.
const CHAT_PAYLOAD: usize = 3_850;

/// The fields of a workload that its card counts.
const REPLICAS: [&str; 4] = ["spec.replicas", "status.readyReplicas", "status.desiredNumberScheduled", "status.numberReady"];

pub(super) fn fits_chat(payload: &Payload) -> bool {
    !payload.is_far_longer_than(CHAT_PAYLOAD) && fits(payload, CHAT_PAYLOAD)
}

/// `whole` reduced to one incident of `original`. `None` if `report`, which is that of `whole`, does not show that incident.
pub(super) fn payload(original: &Report, incident: usize, mut whole: Payload, mut report: Report) -> Option<Payload> {
    let wanted = &Shared::at(&original.diagnosis, incident)?;
    // Every later step costs an analysis, so the other namespaces go first.
    if let Some(near) = reduced(original, wanted, &whole, &report, without_other_namespaces) {
        (whole, report) = near;
    }
    let (whole, report) = with_details_withheld(whole, report);
    reduced(original, wanted, &whole, &report, |selection, objects| Some(shortest(selection, objects, &report)))
}

/// Lets `reduce` choose among the lines of `whole`, with a selection that accepts only the sender's answer.
fn reduced<T>(
    original: &Report,
    wanted: &Shared<'_>,
    whole: &Payload,
    report: &Report,
    reduce: impl FnOnce(&mut Selection<'_>, &Objects<'_>) -> Option<T>,
) -> Option<T> {
    let incident = wanted.find_in(&report.diagnosis)?;
    let sender = Sender { report, answer: &incident.answer, claims: claims(report).collect(), pod_counts: pod_counts(&report.cluster) };
    let outline = Outline::new(whole, report);
    let mut cited: BTreeSet<usize> = incident.quoted.iter().filter_map(|it| outline.line_of(*it)).collect();
    let totals = outline.blocks().find(|block| Totals::in_block(block.report).is_some());
    cited.extend(totals.map(|block| block.lines.start));
    let accepts = |it: &Report| sender.accepts(it);
    let mut selection = Selection::new(&outline, cited, &accepts);
    selection.marks.filters_lists = true;
    if totals.is_none() {
        selection.marks.totals = Some(Named { name: "excerpt".to_owned(), text: Totals::of(original).to_text() });
    }
    let objects = Objects::new(report, &incident, &selection);
    reduce(&mut selection, &objects)
}

/// `None` if there is nothing to leave out.
fn without_other_namespaces(selection: &mut Selection<'_>, objects: &Objects<'_>) -> Option<(Payload, Report)> {
    let report = selection.widen(objects.other_namespaces(selection))?;
    Some((selection.payload(), report))
}

/// Leaves out objects, free text and fields, until the link fits into a chat message or nothing more can go.
fn shortest(selection: &mut Selection<'_>, objects: &Objects<'_>, report: &Report) -> Payload {
    selection.marks.is_compact = true;
    selection.widen(objects.steps(selection));
    drop_free_text(selection, report);
    let payload = selection.payload();
    if fits_chat(&payload) || !could_fit(selection, objects, MOST) {
        return payload;
    }
    for cut in details::CUTS {
        selection.widen(details::steps(selection, objects, cut));
        let payload = selection.payload();
        if fits_chat(&payload) {
            return payload;
        }
    }
    selection.refine(objects.uncounted_steps(selection), |lines| objects.owner_near(lines).map(|id| group(&report.cluster, id)));
    if !could_fit(selection, objects, COMFORTABLE) {
        return selection.payload();
    }
    let text = &selection.outline.lines;
    for cut in details::CUTS {
        if fits_chat(&selection.payload()) {
            break;
        }
        let kind_and_key = |lines: &Lines| (objects.owner_near(lines).map(|id| &id.kind), Field::leaf(lines.clone()).key(text));
        selection.refine(details::steps(selection, objects, cut), kind_and_key);
    }
    selection.payload()
}

/// Whether the link would have at most this length without any optional field. If not, the analyses that leave out fields cannot help.
fn could_fit(selection: &Selection<'_>, objects: &Objects<'_>, max_len: usize) -> bool {
    let steps = details::CUTS.into_iter().flat_map(|cut| details::steps(selection, objects, cut).into_values());
    fits(&selection.unverified_without(&steps.flatten().collect::<Vec<_>>()), max_len)
}

/// A namespace and a name without generated suffixes.
type Group<'a> = (Option<&'a str>, &'a str);

fn group<'a>(cluster: &'a Cluster, id: &'a ObjectRef) -> Group<'a> {
    let name = match cluster.pods.get(id) {
        Some(pod) => WorkloadId::around(pod).name(),
        None => without_generated(&id.name, matches!(id.kind, Kind::Pod | Kind::EndpointSlice)),
    };
    (id.namespace.as_deref(), if id.kind == Kind::Node { &id.name } else { without_ordinal(name).unwrap_or(name) })
}

/// The report of the sender, which an excerpt must not contradict.
struct Sender<'a> {
    report: &'a Report,
    answer: &'a Answer<'a>,
    claims: BTreeSet<Claim<'a>>,
    pod_counts: BTreeMap<Group<'a>, usize>,
}

/// A finding, an impact, an unexplained error or a broken reference: the object and the words.
type Claim<'a> = (Option<&'a ObjectRef>, &'a str);

impl Sender<'_> {
    fn accepts(&self, excerpt: &Report) -> bool {
        self.answer.is_in(&excerpt.diagnosis)
            && unread_lines(excerpt) <= unread_lines(self.report)
            && claims(excerpt).all(|it| self.claims.contains(&it))
            && pod_counts(&excerpt.cluster).into_iter().all(|(group, count)| {
                self.pod_counts.get(&group) == Some(&count) && keeps_missing_replicas(&excerpt.cluster, &self.report.cluster, group, count)
            })
            && has_same_states(&excerpt.cluster, &self.report.cluster)
    }
}

fn claims(report: &Report) -> impl Iterator<Item = Claim<'_>> {
    let diagnosis = &report.diagnosis;
    let findings = diagnosis.findings.iter().map(|it| (Some(&it.subject), it.title.en.as_str()));
    let impacts = diagnosis.incidents.iter().flat_map(|it| &it.hit).map(|it| (None, it.en.as_str()));
    let errors = diagnosis.unexplained.iter().map(|it| (Some(&it.subject), it.message.as_str()));
    let broken = report.cluster.graph.links().iter().filter(|it| matches!(it.state, State::Broken(_)));
    findings.chain(impacts).chain(errors).chain(broken.map(|it| (Some(&it.from), it.wanted.name.as_str())))
}

fn pod_counts(cluster: &Cluster) -> BTreeMap<Group<'_>, usize> {
    let mut counts = BTreeMap::new();
    for pod in cluster.pods.values() {
        *counts.entry(group(cluster, &pod.id)).or_default() += 1;
    }
    counts
}

/// Whether the excerpt has the controller of a workload if that wants more pods than it has, because the card counts those too.
fn keeps_missing_replicas(excerpt: &Cluster, whole: &Cluster, (namespace, name): Group<'_>, count: usize) -> bool {
    [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet].into_iter().all(|kind| {
        let id = ObjectRef { kind, namespace: namespace.map(str::to_owned), name: name.to_owned() };
        excerpt.others.contains_key(&id) || whole.others.get(&id).and_then(|it| it.replicas()).is_none_or(|it| it.wanted <= count as u64)
    })
}

/// Whether every object of an excerpt has the state and the counts that it has in the whole text.
fn has_same_states(excerpt: &Cluster, whole: &Cluster) -> bool {
    let same_pods = excerpt.pods.values().all(|pod| {
        whole.pods.get(&pod.id).is_some_and(|it| {
            it.status.as_ref().map(|it| &it.value) == pod.status.as_ref().map(|it| &it.value)
                && it.ready.as_ref().map(|it| &it.value) == pod.ready.as_ref().map(|it| &it.value)
                && it.restarts.as_ref().map(|it| it.value.count) == pod.restarts.as_ref().map(|it| it.value.count)
        })
    });
    let same_nodes = excerpt.nodes.values().all(|node| {
        whole
            .nodes
            .get(&node.id.name)
            .is_some_and(|it| node.is_ready().is_none() || (it.is_ready(), &it.roles) == (node.is_ready(), &node.roles))
    });
    let same_workloads = excerpt
        .others
        .values()
        .all(|other| whole.others.get(&other.id).is_some_and(|it| REPLICAS.iter().all(|field| it.text_at(field) == other.text_at(field))));
    same_pods && same_nodes && same_workloads
}
