//! Reduces a draft to what some incidents or one namespace need, so that its link fits into a chat message.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::strings::{without_generated, without_ordinal};
use porthole_model::cluster::Cluster;
use porthole_model::graph::State;
use porthole_model::identity::WorkloadId;
use porthole_model::object_ref::ObjectRef;
use porthole_read::ingest::link_format::Payload;
use porthole_read::ingest::link_format::named::Named;
use porthole_session::report::Report;
use porthole_session::report::excerpt::Totals;

use crate::draft::Draft;
use crate::outgoing::contents::MAX_LINES_IN_LINK;
use crate::reduce::answer::Shared;
use crate::reduce::fields::Field;
use crate::reduce::objects::Objects;
use crate::reduce::outline::Outline;
use crate::reduce::quotes::{Wanted, remove_needless};
use crate::reduce::withheld::with_details_withheld;
use crate::reduce::{Edit, Lines, Selection, details};
use crate::story::unread_lines;
use crate::{COMFORTABLE, MOST};

/// The longest payload that, with the page's address, stays within the 4,000 characters of a chat message.
const CHAT_PAYLOAD: usize = 3_850;

/// The fields of a workload that its card counts.
const REPLICAS: [&str; 4] = ["spec.replicas", "status.readyReplicas", "status.desiredNumberScheduled", "status.numberReady"];

/// What an excerpt is about.
pub(crate) struct Subject<'a> {
    /// The sender's report, and the indices of its incidents. If none is open, index 0 is the earlier one that the headline is about.
    pub report: &'a Report,
    pub incidents: &'a [usize],
    /// A namespace that stays whole.
    pub namespace: Option<&'a str>,
    /// The size of the sender's text; `None` if it is so small that all its objects stay.
    pub totals: Option<Totals>,
}

pub(crate) fn fits(payload: &Payload, max_len: usize) -> bool {
    !payload.is_far_longer_than(max_len) && payload.link_length(max_len) <= max_len
}

pub(crate) fn fits_chat(payload: &Payload) -> bool {
    fits(payload, CHAT_PAYLOAD)
}

/// `None` if `whole` does not show these incidents, or has nothing else.
pub(crate) fn reduce_to(subject: &Subject<'_>, whole: &Draft, wanted: &Wanted<'_>) -> Option<Draft> {
    if subject.totals.is_none() {
        let withheld = with_details_withheld(whole);
        return reduced(subject, withheld.as_ref().unwrap_or(whole), wanted, |selection, _| remove_needless(selection, wanted))
            .or(withheld);
    }
    // Every later step costs an analysis, so the other namespaces go first.
    let near = reduced(subject, whole, wanted, |selection, objects| selection.widen(objects.other_namespaces(selection)));
    let withheld = with_details_withheld(near.as_ref().unwrap_or(whole)).or(near);
    let shortest = reduced(subject, withheld.as_ref().unwrap_or(whole), wanted, |selection, objects| {
        selection.marks.is_compact = true;
        selection.widen(objects.steps(selection));
        // One needed object has brought its whole step along, and would make every later analysis slow.
        if subject.namespace.is_none() && selection.kept_lines() as u64 > MAX_LINES_IN_LINK {
            remove_single_objects(selection, objects);
        }
        remove_needless(selection, wanted);
        if subject.namespace.is_none() {
            remove_fields(selection, objects);
        }
    });
    shortest.or(withheld)
}

/// Lets `reduce` choose among the lines of `whole`, with a selection that accepts only the sender's answer.
fn reduced(
    subject: &Subject<'_>,
    whole: &Draft,
    wanted: &Wanted<'_>,
    reduce: impl FnOnce(&mut Selection<'_>, &Objects<'_>),
) -> Option<Draft> {
    let report = &whole.report;
    let incidents: Vec<Shared<'_>> =
        subject.incidents.iter().map(|at| Shared::at(subject.report, *at)?.find_in(report)).collect::<Option<_>>()?;
    let is_ranked = places(&incidents, report).is_some_and(|places| places.is_sorted());
    let sender =
        Sender { report, incidents: &incidents, is_ranked, claims: claims(report).collect(), pod_counts: pod_counts(&report.cluster) };
    let outline = Outline::new(whole);
    let mut cited = wanted.lines_of(&outline);
    cited.extend(incidents.iter().flat_map(|incident| &incident.quoted).filter_map(|line| outline.line_of(*line)));
    let totals = outline.blocks().find(|block| Totals::in_block(block.report).is_some());
    cited.extend(totals.map(|block| block.lines.start));
    let accepts = |excerpt: &Report| sender.accepts(excerpt);
    let mut selection = Selection::new(&outline, cited, &accepts);
    selection.marks.filters_lists = subject.totals.is_some();
    let remark = |sender: Totals| Named { name: "excerpt".to_owned(), text: sender.to_text(&report.cluster) };
    selection.marks.totals = subject.totals.filter(|_| totals.is_none()).map(remark);
    let objects = Objects::new(report, &incidents, subject.namespace, &selection);
    reduce(&mut selection, &objects);
    selection.finish()
}

/// Leaves out fields and further objects, until the link fits into a chat message or nothing more can go.
fn remove_fields(selection: &mut Selection<'_>, objects: &Objects<'_>) {
    if fits_chat(&selection.payload()) || !could_fit(selection, objects, MOST) {
        return;
    }
    for cut in details::CUTS {
        selection.widen(details::steps(selection, objects, cut));
        if fits_chat(&selection.payload()) {
            return;
        }
    }
    remove_single_objects(selection, objects);
    let text = &selection.outline.lines;
    if !could_fit(selection, objects, COMFORTABLE) {
        return;
    }
    for cut in details::CUTS {
        if fits_chat(&selection.payload()) {
            return;
        }
        let kind_and_key = |lines: &Lines| (objects.owner_near(lines).map(|id| &id.kind), Field::leaf(lines.clone()).key(text));
        selection.refine(details::steps(selection, objects, cut).into_values().flatten(), kind_and_key);
    }
}

/// Leaves out the further objects that the answer does not need, by workload and kind.
fn remove_single_objects(selection: &mut Selection<'_>, objects: &Objects<'_>) {
    let cluster = &selection.outline.report.cluster;
    let part_of = |lines: &Lines| objects.owner_near(lines).map(|id| (group(cluster, id), &id.kind));
    selection.refine(objects.uncounted_steps(selection).into_values().flatten(), part_of);
}

/// Whether the link would have at most this length without any optional field. If not, the analyses that leave out fields cannot help.
fn could_fit(selection: &Selection<'_>, objects: &Objects<'_>, max_len: usize) -> bool {
    let steps = details::CUTS.into_iter().flat_map(|cut| details::steps(selection, objects, cut).into_values());
    fits(&selection.unverified_with(&steps.flatten().collect::<Vec<Edit>>()), max_len)
}

/// A namespace and a name without generated suffixes.
pub(super) type Group<'a> = (Option<&'a str>, &'a str);

pub(super) fn group<'a>(cluster: &'a Cluster, id: &'a ObjectRef) -> Group<'a> {
    let name = match cluster.pods.get(id) {
        Some(pod) => WorkloadId::around(pod).name(),
        None => without_generated(&id.name, matches!(id.kind, Kind::Pod | Kind::EndpointSlice)),
    };
    // The number at the end of `shard-2` is an ordinal only in the names of a StatefulSet's pods and claims.
    let has_ordinal = matches!(id.kind, Kind::Pod | Kind::PersistentVolumeClaim) && name == id.name;
    (id.namespace.as_deref(), if id.kind == Kind::Node { &id.name } else { without_ordinal(name).filter(|_| has_ordinal).unwrap_or(name) })
}

/// The report of the sender, which an excerpt must not contradict.
struct Sender<'a> {
    report: &'a Report,
    incidents: &'a [Shared<'a>],
    /// Whether the report has the incidents in this order.
    is_ranked: bool,
    claims: BTreeSet<Claim<'a>>,
    pod_counts: BTreeMap<Group<'a>, usize>,
}

/// A finding, an impact, an unexplained error or a broken reference: the object and the words.
type Claim<'a> = (Option<&'a ObjectRef>, &'a str);

impl Sender<'_> {
    fn accepts(&self, excerpt: &Report) -> bool {
        places(self.incidents, excerpt).is_some_and(|places| places.is_sorted() || !self.is_ranked)
            && unread_lines(excerpt) <= unread_lines(self.report)
            && claims(excerpt).all(|it| self.claims.contains(&it))
            && pod_counts(&excerpt.cluster).into_iter().all(|(group, count)| {
                self.pod_counts.get(&group) == Some(&count) && keeps_missing_replicas(&excerpt.cluster, &self.report.cluster, group, count)
            })
            && has_same_states(&excerpt.cluster, &self.report.cluster)
    }
}

fn places(incidents: &[Shared<'_>], report: &Report) -> Option<Vec<usize>> {
    incidents.iter().map(|incident| incident.answer.place_in(report)).collect()
}

fn claims(report: &Report) -> impl Iterator<Item = Claim<'_>> {
    let diagnosis = &report.diagnosis;
    let findings = diagnosis.findings.iter().map(|it| (Some(&it.subject), it.title.en.as_str()));
    let impacts = diagnosis.incidents.iter().flat_map(|it| &it.hit).map(|it| (None, it.en.as_str()));
    let errors = diagnosis.unexplained.iter().map(|it| (Some(&it.subject), it.message.as_str()));
    let broken = report.cluster.graph.references().iter().filter(|it| matches!(it.state, State::Broken(_)));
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
