//! Resolves selectors. They are indexed by their first label, so that one pass over all pods serves them all.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use porthole_base::kind::Kind;
use porthole_base::strings::MASK;

use crate::cluster::Cluster;
use crate::graph::Graph;
use crate::graph::reference::{Break, Reference, Relation, State};
use crate::graph::similar::is_similar;
use crate::graph::table::BY_SELECTOR;
use crate::object_ref::ObjectRef;
use crate::pod::Pod;
use crate::spec::{Form, Node, Selector, Spec, may_be_same_namespace};

/// With more candidates than this, no match is obvious.
const MAX_CANDIDATES: usize = 200;

/// Labels that a controller adds to the pods it creates from a template.
const ADDED_LABELS: [&str; 8] = [
    "pod-template-hash",
    "rollouts-pod-template-hash",
    "controller-revision-hash",
    "statefulset.kubernetes.io/pod-name",
    "apps.kubernetes.io/pod-index",
    "job-name",
    "batch.kubernetes.io/job-name",
    "batch.kubernetes.io/job-completion-index",
];

/// Something that a selector can match.
#[derive(Clone, Copy)]
enum Member<'a> {
    Pod(&'a Pod),
    /// A controller with the labels of its pods, or a Service with its own.
    Spec(&'a Spec, Option<&'a Node>),
}

impl<'a> Member<'a> {
    fn id(self) -> &'a ObjectRef {
        match self {
            Self::Pod(pod) => &pod.id,
            Self::Spec(spec, _) => &spec.id,
        }
    }

    fn labels(self) -> Vec<(&'a str, &'a str)> {
        match self {
            Self::Pod(pod) => pod.labels.iter().map(|(key, value)| (key.as_str(), value.as_str())).collect(),
            Self::Spec(_, labels) => {
                labels.into_iter().flat_map(Node::children).filter_map(|it| Some((it.key.as_str(), it.text()?))).collect()
            }
        }
    }

    fn label(self, key: &str) -> Option<&'a str> {
        match self {
            Self::Pod(pod) => pod.labels.get(key).map(String::as_str),
            Self::Spec(_, labels) => labels?.get(key)?.text(),
        }
    }

    /// Whether the text shows all its labels.
    fn is_known(self, graph: &Graph) -> bool {
        let is_whole = |spec: &Spec| spec.form > Form::Row && !spec.is_partial;
        match self {
            Self::Pod(pod) => {
                graph.spec(&pod.id).map_or(!pod.labels.is_empty(), |it| is_whole(it) && !it.labels().is_some_and(Node::has_placeholder))
            }
            Self::Spec(spec, labels) => is_whole(spec) && !labels.is_some_and(Node::has_placeholder),
        }
    }
}

/// A selector with the object that holds it.
struct Query<'a> {
    holder: &'a Spec,
    field: &'a Node,
    selector: Selector<'a>,
}

impl Query<'_> {
    fn matches(&self, member: Member<'_>) -> bool {
        let added = |key: &str| self.selector.pairs.iter().find(|it| it.key == key && ADDED_LABELS.contains(&key))?.text();
        let is_template = member.id().kind != Kind::Pod && member.id().kind != Kind::Service;
        self.selector.matches(&|key| member.label(key).or_else(|| added(key).filter(|_| is_template)))
    }

    /// Monitors can look into other namespaces.
    fn reaches(&self, member: Member<'_>) -> bool {
        let namespace = member.id().namespace.as_deref();
        let names = self.holder.root.select("spec.namespaceSelector.matchNames.*");
        if names.is_empty() {
            self.holder.root.is_true("spec.namespaceSelector.any") || may_be_same_namespace(self.holder.namespace(), namespace)
        } else {
            names.iter().any(|it| may_be_same_namespace(it.text(), namespace))
        }
    }
}

/// The reference of every selector.
pub(super) fn references(cluster: &Cluster, graph: &Graph, calls: &[Reference]) -> Vec<Reference> {
    let calls: BTreeSet<(&ObjectRef, &str)> = calls.iter().map(|it| (&it.from, it.wanted.name.as_str())).collect();
    let mut references = Vec::new();
    for kind in [Kind::Pod, Kind::Service] {
        let queries = queries(graph, &kind);
        if queries.is_empty() {
            continue;
        }
        let members = members(cluster, graph, &kind);
        let groups = equal_queries(&queries);
        let matched = match_all(&groups.iter().filter_map(|it| it.first().copied()).collect::<Vec<_>>(), &members);
        let loose = LooseEnds::new(cluster, graph, &groups, &members, &matched);
        for (group, targets) in groups.iter().zip(&matched) {
            let targets: Arc<[ObjectRef]> = targets.iter().map(|it| it.id().clone()).collect();
            for query in group {
                let wanted = ObjectRef { kind: kind.clone(), namespace: query.holder.id.namespace.clone(), name: String::new() };
                let state = match *targets {
                    [] => loose.explain(query, &kind, &calls),
                    // Two masks look alike, whatever they hide.
                    _ if query.selector.pairs.iter().any(|it| it.text() == Some(MASK)) => State::Undecided,
                    _ => State::Resolved,
                };
                references.push(Reference {
                    targets: Arc::clone(&targets),
                    state,
                    ..Reference::new(&query.holder.id, Relation::Selects, query.field, wanted)
                });
            }
        }
    }
    references
}

fn queries<'a>(graph: &'a Graph, kind: &Kind) -> Vec<Query<'a>> {
    let rows = BY_SELECTOR.iter().filter(|row| row.kind == kind.name());
    let all = rows.flat_map(|row| graph.of_kind(row.from).iter().filter_map(|holder| Some((holder, holder.root.at(row.path)?))));
    let all = all.map(|(holder, field)| Query { holder, field, selector: Selector::new(field) });
    // Unlike any other, the empty selector of a Service selects nothing: its endpoints are managed manually.
    all.filter(|it| it.holder.id.kind != Kind::Service || !it.selector.is_empty() && !it.holder.is_external_name()).collect()
}

/// Groups the queries of one kind of holder that select the same members, so that each selector is evaluated once.
fn equal_queries<'q, 'a>(queries: &'q [Query<'a>]) -> Vec<Vec<&'q Query<'a>>> {
    let mut groups: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for query in queries {
        let Spec { id, root, .. } = query.holder;
        let own_scope = root.at("spec.namespaceSelector").map(|_| &id.name);
        groups.entry((&id.kind, &id.namespace, own_scope, query.selector.to_string())).or_default().push(query);
    }
    groups.into_values().collect()
}

fn members<'a>(cluster: &'a Cluster, graph: &'a Graph, kind: &Kind) -> Vec<Member<'a>> {
    if *kind == Kind::Service {
        return graph.of_kind("Service").iter().map(|it| Member::Spec(it, it.labels())).collect();
    }
    let pods = cluster.pods.values().filter(|pod| !pod.has_finished()).map(Member::Pod);
    // A table shows only the selector of a controller, which is a part of the labels of its pods.
    let by_selector =
        |it: &'a Spec| it.root.at("spec.selector.matchLabels").filter(|_| it.form == Form::Row && it.id.kind != Kind::ReplicaSet);
    let controllers = graph.specs().iter().filter(|it| !matches!(it.id.kind, Kind::Pod | Kind::PodDisruptionBudget));
    let controllers = controllers.filter_map(|it| {
        let has_template = graph.templates.contains_key(&it.id) || it.pod_labels().is_some() && it.pod_spec().is_none();
        if has_template { Some(Member::Spec(it, it.pod_labels())) } else { by_selector(it).map(|labels| Member::Spec(it, Some(labels))) }
    });
    pods.chain(controllers).collect()
}

/// The members that each query selects.
fn match_all<'a>(queries: &[&Query<'_>], members: &[Member<'a>]) -> Vec<Vec<Member<'a>>> {
    type Label<'a> = Option<(&'a str, &'a str)>;
    let mut index: BTreeMap<Label<'_>, BTreeMap<Option<&str>, Vec<usize>>> = BTreeMap::new();
    for (at, query) in queries.iter().enumerate() {
        // Index by the label with the fewest selectors so far, which keeps the lists short.
        let pairs = query.selector.pairs.iter().filter(|it| !ADDED_LABELS.contains(&it.key.as_str()));
        let is_local = query.holder.root.at("spec.namespaceSelector").is_none();
        let namespace = query.holder.namespace().filter(|it| is_local && !crate::spec::is_placeholder(it));
        let load = |label: &Label<'_>| index.get(label).and_then(|it| it.get(&namespace)).map_or(0, Vec::len);
        let label = pairs.map(|it| Some((it.key.as_str(), it.text().unwrap_or_default()))).min_by_key(load).flatten();
        index.entry(label).or_default().entry(namespace).or_default().push(at);
    }
    let mut matched = vec![Vec::new(); queries.len()];
    for &member in members {
        let namespace = member.id().namespace.as_deref();
        for by_namespace in member.labels().into_iter().map(Some).chain([None]).filter_map(|label| index.get(&label)) {
            let lists: Vec<&Vec<usize>> = match namespace {
                Some(_) => [namespace, None].iter().filter_map(|it| by_namespace.get(it)).collect(),
                None => by_namespace.values().collect(),
            };
            for &at in lists.into_iter().flatten() {
                let is_match = queries.get(at).is_some_and(|query| query.reaches(member) && query.matches(member));
                matched.get_mut(at).filter(|_| is_match).into_iter().for_each(|all| all.push(member));
            }
        }
    }
    matched
}

/// Whether a complete list of a namespace shows the labels of all its pods. A further pod of one of their workloads may be from a new
/// revision, whose labels can differ.
fn has_labelled_list(cluster: &Cluster, graph: &Graph, namespace: Option<&str>) -> bool {
    let (known, unknown): (Vec<&Pod>, Vec<&Pod>) = cluster.pods_in(namespace).partition(|pod| Member::Pod(pod).is_known(graph));
    if known.is_empty() || unknown.is_empty() {
        return false;
    }
    let workloads: BTreeSet<_> = known.iter().map(|pod| pod.id.workload()).collect();
    if unknown.iter().any(|pod| workloads.contains(&pod.id.workload())) {
        return false;
    }
    let lists = cluster.scope.listings.iter().filter(|list| list.complete && list.kind == Kind::Pod);
    lists.filter(|list| list.objects as usize >= known.len()).any(|list| {
        let is_listed = |pod: &&Pod| pod.sightings.iter().any(|line| list.span.has_line(*line));
        known.iter().all(is_listed) && !unknown.iter().any(is_listed)
    })
}

/// Explains selectors that match nothing.
struct LooseEnds<'a> {
    cluster: &'a Cluster,
    graph: &'a Graph,
    /// The members, and whether the text shows all labels of each.
    by_namespace: BTreeMap<Option<&'a str>, Vec<(Member<'a>, bool)>>,
    /// For each namespace and kind of member, whether the text shows the labels of all.
    all_known: BTreeMap<(Option<&'a str>, &'a Kind), bool>,
    /// The namespaces for which [`has_labelled_list`] is true.
    with_labelled_list: BTreeSet<Option<&'a str>>,
    /// Each kind of holder with the members that it selects.
    selected: BTreeSet<(&'a Kind, &'a ObjectRef)>,
    /// How many selectors of each kind of holder match nothing.
    unmatched: BTreeMap<&'a Kind, usize>,
}

impl<'a> LooseEnds<'a> {
    fn new(
        cluster: &'a Cluster,
        graph: &'a Graph,
        groups: &[Vec<&Query<'a>>],
        members: &[Member<'a>],
        matched: &[Vec<Member<'a>>],
    ) -> Self {
        let mut loose = Self {
            cluster,
            graph,
            by_namespace: BTreeMap::new(),
            all_known: BTreeMap::new(),
            with_labelled_list: BTreeSet::new(),
            selected: BTreeSet::new(),
            unmatched: BTreeMap::new(),
        };
        if matched.iter().all(|it| !it.is_empty()) {
            return loose;
        }
        for &member in members {
            let (namespace, is_known) = (member.id().namespace.as_deref(), member.is_known(graph));
            loose.by_namespace.entry(namespace).or_default().push((member, is_known));
            *loose.all_known.entry((namespace, &member.id().kind)).or_insert(true) &= is_known;
        }
        let namespaces = loose.by_namespace.keys().copied();
        loose.with_labelled_list = namespaces.filter(|namespace| has_labelled_list(cluster, graph, *namespace)).collect();
        for (group, targets) in groups.iter().zip(matched) {
            let Some(query) = group.first() else { continue };
            let kind = &query.holder.id.kind;
            *loose.unmatched.entry(kind).or_default() += if targets.is_empty() { group.len() } else { 0 };
            loose.selected.extend(targets.iter().filter(|_| !query.selector.is_empty()).map(|it| (kind, it.id())));
        }
        loose
    }

    /// `calls` are the workloads with the names of the Services that they call.
    fn explain(&self, query: &Query<'a>, kind: &Kind, calls: &BTreeSet<(&ObjectRef, &str)>) -> State {
        if query.field.has_placeholder() || query.holder.is_partial {
            return State::Undecided;
        }
        if query.selector.is_empty() {
            return State::NotPasted;
        }
        let namespace = query.holder.namespace();
        let own = || self.by_namespace.get(&namespace).into_iter().flatten().copied();
        let all: Vec<(Member<'a>, bool)> = self.by_namespace.values().flatten().copied().take(MAX_CANDIDATES + 1).collect();
        let near = if all.len() > MAX_CANDIDATES { own().take(MAX_CANDIDATES).collect() } else { all };
        let is_loose = |it: &Member<'a>| !self.selected.contains(&(&query.holder.id.kind, it.id()));
        let known = near.into_iter().filter_map(|(member, is_known)| is_known.then_some(member));
        let (reached, elsewhere): (Vec<_>, Vec<_>) = known.filter(is_loose).partition(|it| query.reaches(*it));
        if let Some(member) = elsewhere.iter().find(|it| query.matches(**it)) {
            return State::Broken(Break::OtherNamespace(member.id().clone()));
        }
        let is_only_pair = reached.len() == 1 && self.unmatched.get(&query.holder.id.kind) == Some(&1);
        // People paste a client together with the Service that it calls.
        let is_client = |it: &Member<'_>| query.holder.id.kind == Kind::Service && calls.contains(&(it.id(), query.holder.name()));
        let scored = reached.iter().map(|it| (self.affinity(query, *it, is_only_pair && !is_client(it)), it.id()));
        // The template is where the labels are written, so it is preferred to its pods.
        let best = scored.filter(|(score, _)| *score >= 2).max_by_key(|(score, id)| (*score, id.kind != Kind::Pod, std::cmp::Reverse(*id)));
        if let Some((_, id)) = best {
            return State::Broken(Break::NearMiss(id.clone()));
        }
        let is_known =
            self.all_known.get(&(namespace, kind)) == Some(&true) || *kind == Kind::Pod && self.only_strangers_lack_labels(query);
        let list = self.cluster.scope.covering(kind, namespace).filter(|_| is_known && query.holder.form != Form::Manifest);
        list.map_or(State::NotPasted, |it| State::Broken(Break::Missing(it.span)))
    }

    /// Whether a complete list shows the labels of its pods, and no pod outside it is named after the selector or its holder.
    fn only_strangers_lack_labels(&self, query: &Query<'_>) -> bool {
        let namespace = query.holder.namespace();
        let names = query.selector.pairs.iter().filter_map(|pair| pair.text()).chain([query.holder.name()]);
        let mut namesakes = names.flat_map(|name| self.cluster.pods_starting(namespace, name));
        self.with_labelled_list.contains(&namespace) && namesakes.all(|pod| Member::Pod(pod).is_known(self.graph))
    }

    /// Scores how likely the selector was meant for this member. Two points make it evident.
    fn affinity(&self, query: &Query<'_>, member: Member<'_>, is_only_pair: bool) -> usize {
        let name = member.id().workload().1;
        let differing = query.selector.pairs.iter().filter(|it| member.label(&it.key) != it.text());
        let is_typo = |pair: &&Node| {
            let value = pair.text().unwrap_or_default();
            let is_alike = |(key, own): (&str, &str)| key == pair.key && is_similar(value, own) || key != pair.key && value == own;
            member.labels().into_iter().any(is_alike)
        };
        let (differing, typos) = (differing.clone().count(), differing.filter(|it| is_typo(it)).count());
        let ports = self.graph.workload_of(self.cluster, member.id()).map_or_default(Spec::container_ports);
        let targets: Vec<&str> = query.holder.service_ports().iter().filter_map(|it| it.target?.text()).collect();
        let has_port = targets.iter().any(|target| ports.iter().any(|it| it.is(target)));
        let shares_key = query.selector.pairs.iter().any(|it| member.label(&it.key).is_some());
        let is_lone = is_only_pair && self.by_namespace.values().map(Vec::len).sum::<usize>() == 1;
        2 * usize::from(is_similar(query.holder.name(), name))
            + 2 * usize::from(typos > 0 && typos == differing)
            + usize::from(has_port && is_only_pair)
            + usize::from(is_lone && shares_key && (has_port || ports.is_empty() || targets.is_empty()))
            + usize::from(is_lone && (targets.is_empty() || differing < query.selector.pairs.len()))
    }
}
