//! Finds the events, log lines and pods that belong to one object. During an outage thousands of objects are asked about, so a search
//! through all of them for each would take quadratic time. Each index is built when it is first needed.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::order::equal_range;
use porthole_base::span::{Seen, SourceId, Span};

use crate::cluster::{Cluster, Other};
use crate::component::Role;
use crate::event::Event;
use crate::graph::{Direction, End, Policies, Verdict};
use crate::identity::Identity;
use crate::log_fact::{LogFact, LogText};
use crate::node::Node;
use crate::object_ref::ObjectRef;
use crate::pod::Pod;
use crate::query::capacity::CapacityCache;
use crate::query::labels::LabelCache;
use crate::query::pods::pod_reason;
use crate::replaced::SuccessorCache;
use crate::statement::subject_of_log;

const IDLE_PERCENT: u32 = 60;
const BUSY_PERCENT: u32 = 80;

/// Positions in the lists of a cluster, sorted by a key. Equal keys keep the order of the list.
#[derive(Default)]
pub(crate) struct Lookups {
    events_by_object: OnceLock<Vec<usize>>,
    /// Sorted, and without those whose lines an earlier one covers.
    event_spans: OnceLock<Vec<Span>>,
    logs_by_name: OnceLock<Vec<usize>>,
    logs_by_signature: OnceLock<Vec<usize>>,
    logs_by_source: OnceLock<Vec<usize>>,
    logs_by_subject: OnceLock<Vec<(ObjectRef, usize)>>,
    log_texts_by_source: OnceLock<Vec<usize>>,
    pods_by_name: OnceLock<Vec<usize>>,
    pods_by_ip: OnceLock<Vec<usize>>,
    /// Only the pods whose name does not begin with that of their owner.
    pods_by_owner: OnceLock<Vec<usize>>,
    /// Sorted by their names read backwards.
    claims_by_ending: OnceLock<Vec<usize>>,
    slices_by_service: OnceLock<Vec<(ObjectRef, usize)>>,
    has_no_ready_node: OnceLock<bool>,
    closed_workers: OnceLock<Vec<String>>,
    lacks_etcd_leader: OnceLock<bool>,
    is_eks_auto_mode: OnceLock<Option<bool>>,
    are_nodes_busy: OnceLock<Option<bool>>,
    has_dated_pod: OnceLock<bool>,
    namespaces_of_collected_logs: OnceLock<BTreeSet<Option<String>>>,
    egress_denials: OnceLock<BTreeMap<ObjectRef, String>>,
    /// The workload of each pod, in the order of the pods.
    pub(super) workloads: OnceLock<Vec<OnceLock<Box<Identity>>>>,
    pub(super) capacity: CapacityCache,
    pub(super) labels: LabelCache,
    pub(super) successors: SuccessorCache,
}

/// A copy may be changed, so it builds its own indices.
impl Clone for Lookups {
    fn clone(&self) -> Self {
        Self::default()
    }
}

/// The indices only repeat what the cluster holds.
impl PartialEq for Lookups {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Lookups {}

impl std::fmt::Debug for Lookups {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Lookups").finish_non_exhaustive()
    }
}

impl Cluster {
    /// The events about an object, in the order of the text.
    pub fn events_about<'a>(&'a self, id: &ObjectRef) -> impl Iterator<Item = &'a Event> + use<'a> {
        let key = |at: usize| self.events.get(at)?.object.as_ref();
        matching(&self.graph.lookups.events_by_object, self.events.len(), &key, &Some(id)).iter().filter_map(|at| self.events.get(*at))
    }

    /// The STATUS of the row before a pod's current back-off, which shows how its last run ended.
    pub fn status_before_back_off(&self, pod: &Pod) -> Option<&Seen<String>> {
        if !pod.containers.is_empty() || pod_reason(pod) != "CrashLoopBackOff" {
            return None;
        }
        self.changes.iter().rfind(|change| change.object == pod.id && change.field == "STATUS").map(|change| &change.from)
    }

    /// Whether a span begins on a line of an event.
    pub fn is_in_event(&self, line: Span) -> bool {
        let spans = self.graph.lookups.event_spans.get_or_init(|| {
            let mut spans: Vec<Span> = self.events.iter().map(|event| event.span).collect();
            spans.order();
            spans.dedup_by(|next, kept| next.source == kept.source && next.last <= kept.last);
            spans
        });
        let after = spans.partition_point(|span| (span.source, span.line) <= (line.source, line.line));
        after.checked_sub(1).and_then(|at| spans.get(at)).is_some_and(|span| span.has_line(line))
    }

    /// The facts from the logs of a pod or node with that name, in any namespace.
    pub fn logs_named<'a>(&'a self, name: &str) -> impl Iterator<Item = &'a LogFact> + use<'a> {
        let key = |at: usize| self.logs.get(at)?.name.as_deref();
        self.logs_at(matching(&self.graph.lookups.logs_by_name, self.logs.len(), &key, &Some(name)))
    }

    /// The log facts with one meaning.
    pub fn logs_meaning<'a>(&'a self, signature: &str) -> impl Iterator<Item = &'a LogFact> + use<'a> {
        let key = |at: usize| self.logs.get(at).map(|it| it.signature.as_str());
        self.logs_at(matching(&self.graph.lookups.logs_by_signature, self.logs.len(), &key, &Some(signature)))
    }

    /// The log facts whose last line is in a source.
    pub fn logs_in(&self, source: SourceId) -> impl Iterator<Item = &LogFact> {
        let key = |at: usize| self.logs.get(at).map(|it| it.last_span.source);
        self.logs_at(matching(&self.graph.lookups.logs_by_source, self.logs.len(), &key, &Some(source)))
    }

    /// The log facts whose statement is about an object.
    pub fn logs_about<'a>(&'a self, id: &ObjectRef) -> impl Iterator<Item = &'a LogFact> + use<'a> {
        let subjects = || self.logs.iter().enumerate().filter_map(|(at, it)| Some((subject_of_log(self, it)?, at))).collect();
        paired(&self.graph.lookups.logs_by_subject, &subjects, id).iter().filter_map(|(_, at)| self.logs.get(*at))
    }

    fn logs_at<'a>(&'a self, places: &'a [usize]) -> impl Iterator<Item = &'a LogFact> + use<'a> {
        places.iter().filter_map(|at| self.logs.get(*at))
    }

    /// Whether the text has logs of an object's namespace that were fetched in bulk. They show whether ready pods work.
    pub fn has_collected_logs(&self, near: &ObjectRef) -> bool {
        let namespaces = self.graph.lookups.namespaces_of_collected_logs.get_or_init(|| {
            let logs = self.log_texts.iter().filter(|log| self.provenance.is_collected(log.span));
            logs.map(|log| self.log_namespace(log).map(str::to_owned)).collect()
        });
        namespaces.contains(&near.namespace) || namespaces.contains(&None) || (near.namespace.is_none() && !namespaces.is_empty())
    }

    /// The nodes outside the control plane that are cordoned or have a taint.
    pub fn closed_workers(&self) -> impl Iterator<Item = &Node> {
        let is_closed = |node: &&Node| !node.is_control_plane() && (node.is_cordoned() || node.taints.iter().flatten().next().is_some());
        let names = || self.nodes.values().filter(is_closed).map(|node| node.id.name.clone()).collect();
        self.graph.lookups.closed_workers.get_or_init(names).iter().filter_map(|name| self.nodes.get(name))
    }

    /// The logs in the same text as a line.
    pub fn log_texts_beside(&self, line: Span) -> impl Iterator<Item = &LogText> {
        let text = self.provenance.timing.text_of(line.source);
        let places = (text.start().0..=text.end().0).flat_map(|source| self.log_places(SourceId(source)));
        places.filter_map(|at| self.log_texts.get(*at))
    }

    fn log_places(&self, source: SourceId) -> &[usize] {
        let key = |at: usize| self.log_texts.get(at).map(|it| it.span.source);
        matching(&self.graph.lookups.log_texts_by_source, self.log_texts.len(), &key, &Some(source))
    }

    /// The log that has this line.
    pub fn log_around(&self, line: Span) -> Option<&LogText> {
        let places = self.log_places(line.source);
        let after = places.partition_point(|at| self.log_texts.get(*at).is_some_and(|log| log.span.start <= line.start));
        self.log_texts.get(*places.get(after.checked_sub(1)?)?).filter(|log| log.contains_line(line))
    }

    pub fn log_namespace<'a>(&'a self, log: &'a LogText) -> Option<&'a str> {
        let of_lines = || self.logs_named(log.name.as_deref()?).find(|fact| log.contains_line(fact.span))?.namespace.as_deref();
        log.namespace.as_deref().or_else(of_lines)
    }

    /// Pods of the same name may exist in several namespaces.
    pub fn may_share_namespace(&self, log: &LogText, object: &ObjectRef) -> bool {
        self.log_namespace(log).zip(object.namespace.as_deref()).is_none_or(|(own, other)| own == other)
    }

    /// The pod with a name. Without a namespace, it is the first in any.
    pub fn pod_named(&self, namespace: Option<&str>, name: &str) -> Option<&Pod> {
        if namespace.is_some() {
            return self.pods_starting(namespace, name).next().filter(|pod| pod.id.name == name);
        }
        self.pods_anywhere_starting(name).next().filter(|pod| pod.id.name == name)
    }

    /// The pods with an IP address, in order.
    pub fn pods_with_ip<'a>(&'a self, ip: &str) -> impl Iterator<Item = &'a Pod> + use<'a> {
        let key = |at: usize| self.pods.nth(at)?.1.ip.as_ref().map(|it| it.value.as_str());
        self.pods_at(matching(&self.graph.lookups.pods_by_ip, self.pods.len(), &key, &Some(ip)))
    }

    /// The pods of a namespace whose name begins with `prefix`, in order.
    pub fn pods_starting<'a>(&'a self, namespace: Option<&str>, prefix: &str) -> impl Iterator<Item = &'a Pod> + use<'a> {
        self.pods.part(&|id| by_namespace_and_prefix(id, namespace, prefix)).map(|(_, pod)| pod)
    }

    /// Like [`Self::pods_starting`], among the noteworthy pods.
    pub fn noteworthy_starting<'a>(&'a self, namespace: Option<&str>, prefix: &str) -> impl Iterator<Item = &'a Pod> + use<'a> {
        let place = |at: &usize| match self.pods.nth(*at) {
            Some((id, _)) => by_namespace_and_prefix(id, namespace, prefix),
            None => Ordering::Less,
        };
        self.pods_at(equal_range(&self.noteworthy, place))
    }

    /// Like [`Self::pods_starting`], for another kind.
    pub fn others_starting<'a>(&'a self, kind: &Kind, namespace: Option<&str>, prefix: &str) -> impl Iterator<Item = &'a Other> + use<'a> {
        let place = |id: &ObjectRef| id.kind.cmp(kind).then_with(|| by_namespace_and_prefix(id, namespace, prefix));
        self.others.part(&place).map(|(_, other)| other)
    }

    /// The pods of all namespaces whose name begins with `prefix`, by name.
    pub fn pods_anywhere_starting<'a>(&'a self, prefix: &str) -> impl Iterator<Item = &'a Pod> + use<'a> {
        let name = |at: usize| self.pods.nth(at).map_or("", |(id, _)| id.name.as_str());
        let by_name = self.graph.lookups.pods_by_name.get_or_init(|| sorted((0..self.pods.len()).collect(), &name));
        self.pods_at(equal_range(by_name, |at| by_prefix(name(*at), prefix)))
    }

    /// The pods of a namespace whose name or owner begins with `prefix`, in order. All pods of a workload with that name are among them.
    pub fn pods_related<'a>(&'a self, namespace: Option<&str>, prefix: &str) -> impl Iterator<Item = &'a Pod> + use<'a> {
        let key =
            |at: usize| self.pods.nth(at).and_then(|(id, pod)| Some((id.namespace.as_deref(), pod.owner.as_ref()?.value.name.as_str())));
        let renamed = self.graph.lookups.pods_by_owner.get_or_init(|| {
            let is_renamed = |pod: &Pod| pod.owner.as_ref().is_some_and(|it| !pod.id.name.starts_with(&it.value.name));
            sorted(self.pods.values().enumerate().filter(|(_, pod)| is_renamed(pod)).map(|(at, _)| at).collect(), &key)
        });
        let place = |at: &usize| key(*at).map_or(Ordering::Less, |(own, owner)| own.cmp(&namespace).then_with(|| by_prefix(owner, prefix)));
        let others = self.pods_at(equal_range(renamed, place)).filter(|pod| !pod.id.name.starts_with(prefix));
        let mut pods: Vec<&Pod> = others.collect();
        let is_mixed = !pods.is_empty();
        pods.extend(self.pods_starting(namespace, prefix));
        if is_mixed {
            pods.order_by(|a, b| a.id.cmp(&b.id));
        }
        pods.into_iter()
    }

    /// The name of the node that is this host. One of the two may lack the domain.
    pub(crate) fn node_of_hostname(&self, host: &str) -> Option<&str> {
        let (short, prefix) = (host.split('.').next()?, format!("{host}."));
        let with_domain = || Some(self.nodes.part(&|name| by_prefix(name, &prefix)).next()?.1);
        Some(&self.nodes.get(host).or_else(|| self.nodes.get(short)).or_else(with_domain)?.id.name)
    }

    /// Whether a log or an error of kubectl says that etcd has no leader.
    pub(crate) fn lacks_etcd_leader(&self) -> bool {
        *self.graph.lookups.lacks_etcd_leader.get_or_init(|| {
            let mut texts = self.logs.iter().map(|fact| &fact.message).chain(self.messages.iter().map(|error| &error.text));
            texts.any(|text| text.contains("etcdserver: no leader"))
        })
    }

    /// Whether there are nodes, and each is known not to be Ready.
    pub fn has_no_ready_node(&self) -> bool {
        let scan = || !self.nodes.is_empty() && self.nodes.values().all(|node| node.is_ready() == Some(false));
        *self.graph.lookups.has_no_ready_node.get_or_init(scan)
    }

    /// Whether all nodes that show their image belong to EKS Auto Mode; `None` if none shows it.
    pub fn is_eks_auto_mode(&self) -> Option<bool> {
        let scan = || self.nodes.values().filter_map(|node| node.os_image.as_ref()).map(|image| image.value.contains("EKS Auto")).min();
        *self.graph.lookups.is_eks_auto_mode.get_or_init(scan)
    }

    /// By `kubectl top nodes`: true if every node is short of CPU or memory, and false if one has plenty of both.
    pub fn are_nodes_busy(&self) -> Option<bool> {
        let percent = |node: &Node, field: &str| node.fields.get(field)?.value.trim_end_matches('%').parse::<u32>().ok();
        let usage = |node: &Node| Some(percent(node, "usage.CPU%")?.max(percent(node, "usage.MEMORY%")?));
        let scan = || {
            // Ordinary pods do not run on the control plane, however idle it is.
            let lowest = self.nodes.values().filter(|node| !node.is_control_plane() || self.nodes.len() == 1).filter_map(usage).min()?;
            (!(IDLE_PERCENT..BUSY_PERCENT).contains(&lowest)).then_some(lowest >= BUSY_PERCENT)
        };
        *self.graph.lookups.are_nodes_busy.get_or_init(scan)
    }

    /// The name of the `NetworkPolicy` that allows a pod no egress at all.
    pub fn policy_denying_egress(&self, pod: &ObjectRef) -> Option<&str> {
        Policies::all(self).next()?;
        let scan = || {
            let policies = Policies::new(self);
            let denial = |pod| {
                let Verdict::Blocked(block) = policies.check_dns(&End::new(self, pod)) else { return None };
                let has_no_rules = block.policies.iter().all(|policy| Direction::Egress.rules(policy).is_empty());
                (block.direction == Direction::Egress && has_no_rules).then(|| (ObjectRef::clone(pod), block.policy.name().to_owned()))
            };
            self.pods.keys().filter_map(denial).collect()
        };
        self.graph.lookups.egress_denials.get_or_init(scan).get(pod).map(String::as_str)
    }

    /// Whether a pod shows when it was created.
    pub fn has_dated_pod(&self) -> bool {
        *self.graph.lookups.has_dated_pod.get_or_init(|| self.pods.values().any(|pod| pod.created.is_some()))
    }

    /// The namespaces of all objects.
    pub fn namespaces(&self) -> BTreeSet<&str> {
        // Pods are sorted by namespace, so the first of each is enough.
        const SHORT_RUN: usize = 16;
        let (mut first_pods, mut at) = (Vec::new(), 0);
        while let Some((first, _)) = self.pods.nth(at) {
            first_pods.push(first);
            // A search through all pods is slower than a few steps.
            let short = (1..SHORT_RUN).find(|ahead| self.pods.nth(at + ahead).is_none_or(|(id, _)| id.namespace != first.namespace));
            at += short.unwrap_or_else(|| self.pods.part(&|id| id.namespace.cmp(&first.namespace)).len().max(1));
        }
        first_pods.into_iter().chain(self.others.keys()).filter_map(|it| it.namespace.as_deref()).collect()
    }

    /// Whether a pod has one of these roles.
    pub fn has_role(&self, wanted: impl Fn(Role) -> bool) -> bool {
        self.of_role.keys().copied().any(wanted)
    }

    /// The claims of a namespace whose name ends in `suffix`, in order.
    pub(crate) fn claims_ending<'a>(&'a self, namespace: Option<&str>, suffix: &str) -> impl Iterator<Item = &'a Other> + use<'a> {
        let place = |at: usize, namespace: Option<&str>, name: &str, length: usize| {
            let Some((id, _)) = self.others.nth(at) else { return Ordering::Less };
            id.namespace.as_deref().cmp(&namespace).then_with(|| id.name.bytes().rev().take(length).cmp(name.bytes().rev()))
        };
        let claims = self.graph.lookups.claims_by_ending.get_or_init(|| {
            let claims = self.others.keys().enumerate().filter(|(_, id)| id.kind == Kind::PersistentVolumeClaim);
            let mut claims: Vec<(usize, &ObjectRef)> = claims.collect();
            claims.order_by(|(at, _), (_, id)| place(*at, id.namespace.as_deref(), &id.name, usize::MAX));
            claims.into_iter().map(|(at, _)| at).collect()
        });
        let mut found = equal_range(claims, |at| place(*at, namespace, suffix, suffix.len())).to_vec();
        found.sort_unstable();
        found.into_iter().filter_map(|at| Some(self.others.nth(at)?.1))
    }

    /// The `EndpointSlices` of a Service, in order.
    pub fn slices_of<'a>(&'a self, service: &ObjectRef) -> impl Iterator<Item = &'a Other> + use<'a> {
        let slices = || self.others.values().enumerate().filter(|(_, it)| it.id.kind == Kind::EndpointSlice);
        let services = || slices().map(|(at, it)| (it.service_behind(), at)).collect();
        paired(&self.graph.lookups.slices_by_service, &services, service).iter().filter_map(|(_, at)| Some(self.others.nth(*at)?.1))
    }
}

/// Compares a name with a prefix; `Equal` if the name begins with it.
fn by_prefix(name: &str, prefix: &str) -> Ordering {
    if name.starts_with(prefix) { Ordering::Equal } else { name.cmp(prefix) }
}

fn by_namespace_and_prefix(id: &ObjectRef, namespace: Option<&str>, prefix: &str) -> Ordering {
    id.namespace.as_deref().cmp(&namespace).then_with(|| by_prefix(&id.name, prefix))
}

/// The positions below `len` whose key is the wanted one.
fn matching<'a, K: Ord>(index: &'a OnceLock<Vec<usize>>, len: usize, key: &dyn Fn(usize) -> K, wanted: &K) -> &'a [usize] {
    equal_range(index.get_or_init(|| sorted((0..len).collect(), key)), |at| key(*at).cmp(wanted))
}

/// The same for keys that are too costly to compute in each comparison.
fn paired<'a>(
    index: &'a OnceLock<Vec<(ObjectRef, usize)>>,
    pairs: &dyn Fn() -> Vec<(ObjectRef, usize)>,
    wanted: &ObjectRef,
) -> &'a [(ObjectRef, usize)] {
    let all = index.get_or_init(|| {
        let mut all = pairs();
        all.order();
        all
    });
    equal_range(all, |(id, _)| id.cmp(wanted))
}

fn sorted<K: Ord>(mut places: Vec<usize>, key: &dyn Fn(usize) -> K) -> Vec<usize> {
    places.order_by_key(|at| key(*at));
    places
}
