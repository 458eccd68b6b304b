//! Reduces a payload to what one incident needs, so that its link fits into a chat message.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::base::strings::{without_generated, without_ordinal};
use crate::diagnose::diagnosis::Diagnosis;
use crate::diagnose::finding::{Confidence, Finding, Severity};
use crate::diagnose::incident::Incident;
use crate::diagnose::{chain_steps, glance};
use crate::ingest::link_format::Payload;
use crate::ingest::link_format::named::Named;
use crate::link::free_text::{drop_free_text, free_text, proof_spans, unread_lines};
use crate::link::reduce::outline::Outline;
use crate::link::reduce::{Goal, Reducer, Unit};
use crate::model::cluster::Cluster;
use crate::model::graph::State;
use crate::model::object_ref::ObjectRef;
use crate::model::query::workload::group_name;
use crate::report::Report;
use crate::report::excerpt::Totals;

/// The longest payload that, with the page's address, stays within the 4,000 characters of a chat message.
const CHAT_PAYLOAD: usize = 3_850;
/// The kinds that the diagram is made of.
const DRAWN: [&str; 7] = ["nodes", "pods", "deployments", "statefulsets", "daemonsets", "services", "ingresses"];
/// The fields of a workload that its card counts.
const REPLICAS: [&str; 4] = ["spec.replicas", "status.readyReplicas", "status.desiredNumberScheduled", "status.numberReady"];

pub(super) fn fits_chat(payload: &Payload) -> bool {
    payload.link_length(CHAT_PAYLOAD) <= CHAT_PAYLOAD
}

/// `whole` reduced to one incident of `original`. `None` if `report`, which is that of `whole`, does not show that incident.
pub(super) fn payload(original: &Report, incident: usize, whole: &Payload, report: &Report) -> Option<Payload> {
    let wanted = original.diagnosis.incidents.get(incident)?;
    let incident =
        report.diagnosis.incidents.iter().find(|it| it.headline == wanted.headline && is_about_same(report, it, original, wanted))?;
    let sender = Sender::new(report, incident);
    let outline = Outline::new(whole, report);
    let findings = || incident.findings().filter_map(|at| report.diagnosis.findings.get(at));
    let root_lines = findings().take(1).flat_map(proof_spans);
    let step_lines = chain_steps::lines(&report.diagnosis, incident).into_values().filter_map(|lines| Some(lines.first()?.span));
    let cited = root_lines.chain(step_lines).filter_map(|it| outline.line_of(it)).collect();
    let accepts = |it: &Report| sender.accepts(it);
    let mut reducer = Reducer::new(&outline, cited, &accepts);
    reducer.marks.totals =
        Totals::carried_by(&report.sources).is_none().then(|| Named { name: "excerpt".to_owned(), text: Totals::of(original).to_text() });

    // First whole workloads with their Services and events, then free text, single objects and fields, and last what is drawn.
    let involved: BTreeSet<Group<'_>> =
        findings().flat_map(Finding::objects).chain(&incident.affected).map(|it| group(&report.cluster, it)).collect();
    let groups = groups(&report.cluster, &outline);
    let is_free = |(group, unit): &(&Group<'_>, &Unit)| !involved.contains(group) && !unit.iter().any(|it| reducer.is_cited(it));
    let unrelated: Vec<Unit> = groups.iter().filter(is_free).map(|(_, unit)| unit.clone()).collect();
    let all_outputs: Vec<usize> = (0..outline.outputs.len()).collect();
    reducer.marks.outputs.extend(&all_outputs);
    let all_but = |kept: &Unit| unrelated.iter().filter(|it| *it != kept).cloned().collect::<Vec<_>>();
    reducer.pursue(Goal::Length);
    let is_marked = reducer.try_without(&unrelated)
        || second_namespace(&report.cluster, &groups, &involved)
            .and_then(|it| groups.get(&it))
            .is_some_and(|it| reducer.try_without(&all_but(it)));
    if !is_marked {
        // The incident depends on a complete list, or on objects that no finding names.
        reducer.marks.outputs.clear();
        reducer.drop_most(&unrelated);
    }
    reducer.pursue(Goal::Privacy);
    drop_free_text(&mut reducer, free_text(&outline), report);
    reducer.pursue(Goal::Length);
    let is_enough = |payload: &Payload, it: &Report| sender.place_in(it) == Some(0) && fits_chat(payload);
    reducer.is_enough = &is_enough;
    if !is_marked {
        reducer.mark_most(|marks| &mut marks.outputs, &all_outputs);
    }
    reducer.try_without(&[]);
    let items = |is_drawn: bool| {
        let blocks = outline.blocks().filter(move |it| it.report.resource.as_deref().is_some_and(|kind| DRAWN.contains(&kind)) == is_drawn);
        blocks.flat_map(|it| &it.items)
    };
    let singles = |reducer: &Reducer<'_>, is_drawn: bool| -> Vec<Unit> {
        items(is_drawn).filter(|it| reducer.is_kept(&it.lines) && !reducer.is_cited(&it.lines)).map(|it| vec![it.lines.clone()]).collect()
    };
    reducer.drop_most(&singles(&reducer, false));
    reducer.drop_fields(items(false).chain(items(true)).filter(|it| reducer.is_kept(&it.lines)).flat_map(|it| it.fields.clone()).collect());
    reducer.drop_most(&singles(&reducer, true));
    Some(reducer.payload())
}

/// Titles name the namespace only if the text has several. If the incident has just one, the smallest healthy group of another one stays.
fn second_namespace<'a>(cluster: &'a Cluster, groups: &BTreeMap<Group<'a>, Unit>, involved: &BTreeSet<Group<'a>>) -> Option<Group<'a>> {
    let mut namespaces = involved.iter().filter_map(|(namespace, _)| *namespace);
    let own = namespaces.next().filter(|first| namespaces.all(|it| it == *first))?;
    let elsewhere = || cluster.pods.values().filter(|it| it.id.namespace.as_deref().is_some_and(|it| it != own));
    let failing: BTreeSet<Group<'_>> = elsewhere().filter(|it| it.is_well() != Some(true)).map(|it| group(cluster, &it.id)).collect();
    let healthy = elsewhere().map(|it| (it, group(cluster, &it.id))).filter(|(_, it)| !failing.contains(it));
    // An application comes first, because a lone part of the platform leads to conclusions about the others.
    healthy.min_by_key(|(pod, it)| (pod.component.is_some(), groups.get(it).map(Vec::len))).map(|(_, it)| it)
}

fn is_about_same(one: &Report, its: &Incident, other: &Report, others: &Incident) -> bool {
    one.diagnosis.findings.get(its.root).map(|it| &it.subject) == other.diagnosis.findings.get(others.root).map(|it| &it.subject)
}

/// A namespace and a name without generated suffixes.
type Group<'a> = (Option<&'a str>, &'a str);

fn group<'a>(cluster: &'a Cluster, id: &'a ObjectRef) -> Group<'a> {
    let name = match cluster.pods.get(id) {
        Some(pod) => group_name(pod),
        None => without_generated(&id.name, matches!(id.kind, Kind::Pod | Kind::EndpointSlice)),
    };
    (id.namespace.as_deref(), if id.kind == Kind::Node { &id.name } else { without_ordinal(name).unwrap_or(name) })
}

/// The items of each group. Items of no known object are grouped by their command.
fn groups<'a>(cluster: &'a Cluster, outline: &'a Outline<'_>) -> BTreeMap<Group<'a>, Unit> {
    let pods = cluster.pods.values().map(|it| (&it.id, it.sightings.as_slice()));
    let nodes = cluster.nodes.values().map(|it| (&it.id, it.sightings.as_slice()));
    let others = cluster.others.values().map(|it| (&it.id, it.sightings.as_slice()));
    let events = cluster.events.iter().filter_map(|it| Some((it.object.as_ref()?, std::slice::from_ref(&it.span))));
    let sightings = events.chain(pods).chain(nodes).chain(others).flat_map(|(id, spans)| spans.iter().map(move |span| (*span, id)));
    let owners: BTreeMap<usize, &ObjectRef> = sightings.filter_map(|(span, id)| Some((outline.line_of(span)?, id))).collect();
    let mut groups: BTreeMap<Group<'a>, Unit> = BTreeMap::new();
    for block in outline.blocks() {
        let unowned = (Some(""), block.report.command.as_deref().unwrap_or(&block.report.format));
        for item in &block.items {
            let owner = owners.range(item.lines.clone()).next().map(|(_, id)| group(cluster, id));
            groups.entry(owner.unwrap_or(unowned)).or_default().push(item.lines.clone());
        }
    }
    groups
}

/// What the recipient must read exactly as the sender does.
#[derive(PartialEq)]
struct Answer<'a> {
    sentences: Vec<&'a Phrase>,
    affected: &'a [ObjectRef],
    rank: (Severity, Confidence),
    is_proved: bool,
    edits: usize,
}

impl<'a> Answer<'a> {
    fn new(diagnosis: &'a Diagnosis, incident: &'a Incident) -> Self {
        let root = diagnosis.findings.get(incident.root);
        let effects =
            chain_steps::effects(diagnosis, incident).filter_map(|it| Some([&diagnosis.findings.get(it.finding)?.title, &it.because]));
        let cause = root.into_iter().flat_map(|it| [&it.title, &it.why, &it.fix]);
        Self {
            sentences: std::iter::once(&incident.headline).chain(cause).chain(effects.flatten()).chain(&incident.hit).collect(),
            affected: &incident.affected,
            rank: (incident.severity, incident.confidence),
            is_proved: glance::is_proved(diagnosis, incident),
            edits: root.map_or(0, |it| it.edits().len()),
        }
    }
}

/// The report of the sender, which an excerpt must not contradict.
struct Sender<'a> {
    report: &'a Report,
    answer: Answer<'a>,
    claims: BTreeSet<Claim<'a>>,
    pod_counts: BTreeMap<Group<'a>, usize>,
}

/// A finding, an impact, an unexplained error or a broken reference: the object and the words.
type Claim<'a> = (Option<&'a ObjectRef>, &'a str);

impl<'a> Sender<'a> {
    fn new(report: &'a Report, incident: &'a Incident) -> Self {
        Self {
            report,
            answer: Answer::new(&report.diagnosis, incident),
            claims: claims(report).collect(),
            pod_counts: pod_counts(&report.cluster),
        }
    }

    fn place_in(&self, excerpt: &Report) -> Option<usize> {
        excerpt.diagnosis.incidents.iter().position(|it| Answer::new(&excerpt.diagnosis, it) == self.answer)
    }

    fn accepts(&self, excerpt: &Report) -> bool {
        self.place_in(excerpt).is_some()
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
