//! The objects in the share of some incidents: those that they quote or draw, and the steps that add others.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_diagnose::result::finding::Finding;
use porthole_model::cluster::Cluster;
use porthole_model::graph::{Break, Relation, State};
use porthole_model::identity::whole_of;
use porthole_model::object_ref::ObjectRef;
use porthole_model::rollout::Rollouts;
use porthole_session::report::Report;

use crate::reduce::answer::Shared;
use crate::reduce::incidents::{Group, group};
use crate::reduce::outline::{Block, Item, Outline};
use crate::reduce::quotes::proof_spans;
use crate::reduce::{Lines, Selection, Steps};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Step {
    Revisions,
    /// The object with the newest time, from which ages are counted.
    Clock,
    Configuration,
    Callers,
    Endpoints,
    /// The rest of a list that proves an object missing.
    QuotedLists,
    Warnings,
    Nodes,
    /// Empty lists, versions and other output about no object.
    Remarks,
    Descriptions,
    Events,
    OtherRevisions,
    /// Those of the cause that are older than its last change.
    OldRevisions,
    /// Volumes and Leases, which are joined to a workload by more than a reference.
    VolumesAndLeases,
    /// A called pod may log failing calls of its own, which would bring its whole chain along.
    LogsOfBystanders,
    SameNamespace,
    OtherConfiguration,
    /// The other pods, workloads and Services. Some sentences count them.
    OtherDrawn,
    OtherWarnings,
    Rest,
}

/// What an incident may need from the namespaces that it does not touch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Elsewhere {
    /// The rest of a list that proves an object missing.
    QuotedLists,
    /// The namespace with the newest time, from which ages are counted.
    Clock,
    /// A dump has several for each namespace.
    EmptyLists,
    /// The namespaces of the platform's components.
    Platform,
    Rest,
}

pub(super) struct Objects<'a> {
    cluster: &'a Cluster,
    owners: BTreeMap<usize, &'a ObjectRef>,
    causes: BTreeSet<Group<'a>>,
    /// The groups that the findings name or affect.
    named: BTreeSet<Group<'a>>,
    /// Those, and the groups that they call or quote.
    involved: BTreeSet<Group<'a>>,
    /// The groups of the objects that fail together with the cause and that no evidence quotes, unless the diagram is made of their kind.
    counted: BTreeSet<Group<'a>>,
    old_revisions: BTreeSet<&'a ObjectRef>,
    /// The lines of all evidence, also of that behind a fold.
    evidence: BTreeSet<usize>,
    /// The line with the newest time.
    clock: Option<usize>,
}

impl<'a> Objects<'a> {
    /// All objects of `namespace` count as named.
    pub(super) fn new(report: &'a Report, incidents: &[Shared<'a>], namespace: Option<&str>, selection: &Selection<'_>) -> Self {
        let cluster = &report.cluster;
        let findings = || incidents.iter().flat_map(|incident| &incident.findings).copied();
        let roots = || incidents.iter().filter_map(|incident| incident.findings.first().copied());
        let is_cited = |span: Span| selection.outline.line_of(span).is_some_and(|line| selection.cited.contains(&line));
        let called = cluster.graph.references().iter().filter(|link| is_cited(link.field.span)).flat_map(|link| link.targets.iter());
        let chosen = cluster.pods.keys().chain(cluster.others.keys()).filter(|id| namespace.is_some() && id.home() == namespace);
        let affected = incidents.iter().flat_map(|incident| incident.affected).chain(chosen);
        let named: BTreeSet<_> = findings().flat_map(Finding::objects).chain(affected).map(|id| group(cluster, id)).collect();
        let mut objects = Self {
            cluster,
            owners: cluster.states().flat_map(|state| owners(state, selection.outline)).collect(),
            causes: roots().map(|root| group(cluster, &root.subject)).collect(),
            involved: called.map(|id| group(cluster, id)).chain(named.iter().copied()).collect(),
            named,
            counted: roots().flat_map(fellows).map(|id| group(cluster, id)).collect(),
            old_revisions: roots().flat_map(|root| old_revisions(cluster, &root.subject)).collect(),
            evidence: findings().flat_map(proof_spans).filter_map(|span| selection.outline.line_of(span)).collect(),
            clock: cluster.now.as_ref().and_then(|now| selection.outline.line_of(now.span)),
        };
        for block in selection.outline.blocks() {
            for item in block.items.iter().filter(|item| objects.evidence.range(item.lines.clone()).next().is_some()) {
                if let Some(quoted) = objects.owner(block, item).map(|id| group(cluster, id)) {
                    objects.involved.insert(quoted);
                    objects.counted.remove(&quoted);
                }
            }
        }
        objects
    }

    pub(super) fn owner(&self, block: &Block<'_>, item: &Item) -> Option<&'a ObjectRef> {
        let lines = if block.report.format == "log" { &block.lines } else { &item.lines };
        self.owners.range(lines.clone()).next().map(|(_, id)| *id)
    }

    /// The last object that begins before the end of some lines.
    pub(super) fn owner_near(&self, lines: &Lines) -> Option<&'a ObjectRef> {
        self.owners.range(..lines.end).next_back().map(|(_, id)| *id)
    }

    pub(super) fn is_of_cause(&self, id: &ObjectRef) -> bool {
        self.causes.contains(&group(self.cluster, id))
    }

    /// The items of the namespaces in which the incident has no object and no neighbour. Namespaces go whole, so that what stays is
    /// diagnosed as before.
    pub(super) fn other_namespaces(&self, selection: &Selection<'_>) -> Steps<Elsewhere> {
        let (cluster, outline) = (self.cluster, selection.outline);
        let callers = self.callers();
        let mut near: BTreeSet<&str> = self.needed_by(&callers).into_iter().filter_map(|id| id.namespace.as_deref()).collect();
        near.extend(callers.iter().filter_map(|(namespace, _)| *namespace));
        let components = cluster.pods.values().filter(|pod| pod.component.is_some());
        let platform: BTreeSet<&str> = components.filter_map(|pod| pod.id.namespace.as_deref()).collect();
        let of_clock = self.clock.and_then(|line| self.owner_near(&(line..line + 1))?.namespace.as_deref());
        let quoted_lists = self.quoted_lists(selection);
        let mut steps = Steps::new();
        for output in &outline.outputs {
            for block in &output.blocks {
                let is_quoted_list = quoted_lists.range(block.lines.clone()).next().is_some();
                for item in block.items.iter().filter(|item| !selection.is_cited(&item.lines)) {
                    let owner = self.owner(block, item);
                    let step = match owner.and_then(|id| id.namespace.as_deref()) {
                        _ if owner.is_some_and(|id| self.is_deleted_pod(id)) => Elsewhere::Rest,
                        None if output.is_dump && block.report.rows == 0 && !is_quoted_list => Elsewhere::EmptyLists,
                        None => continue,
                        Some(namespace) if near.contains(namespace) => continue,
                        Some(_) if is_quoted_list => Elsewhere::QuotedLists,
                        Some(namespace) if of_clock == Some(namespace) => Elsewhere::Clock,
                        Some(namespace) if platform.contains(namespace) => Elsewhere::Platform,
                        Some(_) => Elsewhere::Rest,
                    };
                    steps.entry(step).or_default().push(item.lines.clone().into());
                }
            }
        }
        steps
    }

    pub(super) fn steps(&self, selection: &Selection<'_>) -> Steps<Step> {
        let (cluster, outline) = (self.cluster, selection.outline);
        let callers = self.callers();
        let needed = self.needed_by(&callers);
        let events: BTreeMap<usize, bool> =
            cluster.events.iter().filter_map(|event| Some((outline.line_of(event.span)?, event.kind == "Warning"))).collect();
        let outdated: BTreeSet<usize> = cluster.history.events_of_predecessors.iter().filter_map(|line| outline.line_of(*line)).collect();
        let quoted_lists = self.quoted_lists(selection);
        let mut drawn = BTreeSet::new();
        let mut steps = Steps::new();
        for block in outline.blocks() {
            let is_quoted_list = quoted_lists.range(block.lines.clone()).next().is_some();
            let format = block.report.format.as_str();
            let is_unquoted_log = format == "log" && self.evidence.range(block.lines.clone()).next().is_none();
            for item in block
                .items
                .iter()
                .filter(|item| !selection.is_cited(&item.lines) && self.evidence.range(item.lines.clone()).next().is_none())
            {
                let mut add = |step: Step| {
                    let step = if self.clock.is_some_and(|line| item.lines.contains(&line)) { step.min(Step::Clock) } else { step };
                    steps
                        .entry(if is_quoted_list { step.min(Step::QuotedLists) } else { step })
                        .or_default()
                        .push(item.lines.clone().into());
                };
                let Some(id) = self.owner(block, item) else {
                    // Logs are reduced as free text.
                    if format != "log" {
                        add(if item.fields.is_empty() { Step::Remarks } else { Step::Rest });
                    }
                    continue;
                };
                let own = group(cluster, id);
                let is_warning =
                    events.range(item.lines.clone()).next().filter(|_| format != "describe").map(|(_, is_warning)| *is_warning);
                let of_kind = match is_warning {
                    Some(_) if self.is_deleted_pod(id) || outdated.range(item.lines.clone()).next().is_some() => Some(Step::Rest),
                    Some(true) => Some(Step::Warnings),
                    Some(false) => Some(Step::Events),
                    None if !drawn.insert(id) && format == "describe" => Some(Step::Descriptions),
                    None if self.old_revisions.contains(id) => Some(Step::OldRevisions),
                    None => step_of_kind(&id.kind, self.is_of_cause(id)),
                };
                if let Some(step) = of_kind {
                    add(step);
                }
                if self.involved.contains(&own) || needed.contains(id) {
                    if is_unquoted_log && !self.named.contains(&own) {
                        add(Step::LogsOfBystanders);
                    }
                    continue;
                }
                add(match of_kind {
                    None if id.kind == Kind::Node => Step::Nodes,
                    _ if callers.contains(&own) => Step::Callers,
                    None if self.causes.iter().any(|(namespace, _)| *namespace == own.0) => Step::SameNamespace,
                    None => Step::OtherDrawn,
                    Some(_) if matches!(id.kind, Kind::PersistentVolume | Kind::PersistentVolumeClaim | Kind::Lease) => {
                        Step::VolumesAndLeases
                    }
                    Some(Step::Configuration) if id.kind == Kind::ConfigMap => Step::OtherConfiguration,
                    Some(Step::Warnings) => Step::OtherWarnings,
                    Some(_) => Step::Rest,
                });
            }
        }
        steps
    }

    /// The steps without the objects that the cause's title counts. There can be thousands, and leaving one out would change that title.
    pub(super) fn uncounted_steps(&self, selection: &Selection<'_>) -> Steps<Step> {
        let mut steps = self.steps(selection);
        for items in steps.values_mut() {
            items.retain(|item| self.owner_near(&item.lines).is_none_or(|id| !self.counted.contains(&group(self.cluster, id))));
        }
        steps
    }

    /// Without the complete list of pods, an event would bring such a pod back.
    fn is_deleted_pod(&self, id: &ObjectRef) -> bool {
        id.kind == Kind::Pod && !self.cluster.states().any(|state| state.pods.contains_key(id))
    }

    /// The first lines of the lists in which the incident misses an object.
    fn quoted_lists(&self, selection: &Selection<'_>) -> BTreeSet<usize> {
        let line_of = |span: Span| selection.outline.line_of(span);
        let links = self.cluster.graph.references().iter().filter(|link| self.involved.contains(&group(self.cluster, &link.from)));
        let of_links = links.filter_map(|link| if let State::Broken(Break::Missing(list)) = link.state { line_of(list) } else { None });
        let listings = self.cluster.scope.listings.iter().filter_map(|list| line_of(list.span));
        listings.filter(|line| self.evidence.contains(line)).chain(of_links).collect()
    }

    /// The groups of the incident, and those that call or route to one of them.
    fn callers(&self) -> BTreeSet<Group<'a>> {
        let is_involved = |id: &ObjectRef| self.involved.contains(&group(self.cluster, id));
        let links = self.cluster.graph.references().iter().filter(|link| link.targets.iter().any(is_involved));
        links.map(|link| group(self.cluster, &link.from)).chain(self.involved.iter().copied()).collect()
    }

    /// The configuration and the claims of some groups, with the volumes of those claims.
    fn needed_by(&self, groups: &BTreeSet<Group<'a>>) -> BTreeSet<&'a ObjectRef> {
        let graph = &self.cluster.graph;
        let needs =
            graph.references().iter().filter(|link| link.relation == Relation::Needs && groups.contains(&group(self.cluster, &link.from)));
        let direct: BTreeSet<&ObjectRef> = needs.flat_map(|link| link.targets.iter()).collect();
        direct.iter().flat_map(|id| graph.references_from(id)).flat_map(|link| link.targets.iter()).chain(direct.iter().copied()).collect()
    }
}

/// The objects of a finding that have the kind of its subject, if that is no workload, Service or node.
fn fellows(finding: &Finding) -> impl Iterator<Item = &ObjectRef> {
    finding.objects().filter(|id| id.kind == finding.subject.kind && step_of_kind(&id.kind, true) == Some(Step::Configuration))
}

/// The revisions of an object's workload that have no pods, and that its last change is not compared with.
fn old_revisions<'a>(cluster: &'a Cluster, id: &ObjectRef) -> Vec<&'a ObjectRef> {
    let (rollouts, workload) = (Rollouts::new(cluster), whole_of(cluster, id));
    let compared = rollouts.of(&workload).and_then(|rollout| rollout.earlier);
    let has_pods = |set: &ObjectRef| cluster.pods_starting(set.namespace.as_deref(), &set.name).next().is_some();
    let older = rollouts.revisions_of(&workload).iter().rev().skip(2);
    older.filter(|(number, set)| Some(*number) != compared && !has_pods(&set.id)).map(|(_, set)| &set.id).collect()
}

/// `None` for the kinds that the diagram is made of.
fn step_of_kind(kind: &Kind, is_of_cause: bool) -> Option<Step> {
    match kind.name() {
        "ReplicaSet" | "ControllerRevision" if !is_of_cause => Some(Step::OtherRevisions),
        "Node" | "Pod" | "Deployment" | "StatefulSet" | "DaemonSet" | "Service" | "Ingress" => None,
        "ReplicaSet" | "ControllerRevision" => Some(Step::Revisions),
        "Endpoints" | "EndpointSlice" => Some(Step::Endpoints),
        _ => Some(Step::Configuration),
    }
}

/// The object that a line shows, or that an event or a log is about.
pub(crate) fn owners<'a>(cluster: &'a Cluster, outline: &Outline<'_>) -> BTreeMap<usize, &'a ObjectRef> {
    let pods = cluster.pods.values().map(|pod| (&pod.id, pod.sightings.as_slice()));
    let nodes = cluster.nodes.values().map(|node| (&node.id, node.sightings.as_slice()));
    let others = cluster.others.values().map(|other| (&other.id, other.sightings.as_slice()));
    let events = cluster.events.iter().filter_map(|event| Some((event.object.as_ref()?, std::slice::from_ref(&event.span))));
    let logs = cluster.log_texts.iter().filter_map(|log| {
        let pod = cluster.pod_named(log.namespace.as_deref(), log.name.as_deref()?)?;
        Some((&pod.id, std::slice::from_ref(&log.span)))
    });
    let sightings = events.chain(logs).chain(pods).chain(nodes).chain(others);
    sightings.flat_map(|(id, spans)| spans.iter().filter_map(move |span| Some((outline.line_of(*span)?, id)))).collect()
}
