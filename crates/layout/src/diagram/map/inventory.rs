//! The cards of the map: one for each workload with its Services, and one for each entry. `arrows` adds what they refer to.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use porthole_base::kind::Kind;
use porthole_model::component::{Placement, Role};
use porthole_model::graph::Relation;
use porthole_model::identity::WorkloadId;
use porthole_model::identity::groups::{Workload, workloads_by_namespace};
use porthole_model::identity::{Basis, Owner};
use porthole_model::object_ref::ObjectRef;

use crate::diagram::card::ObjectCard;
use crate::diagram::focus::Focus;
use crate::diagram::map::arrows::Arrow;
use crate::diagram::map::cards::{is_infrastructure, object, pods_of, workload, workload_id};
use crate::diagram::map::frames::Framing;
use crate::diagram::map::index::{CardIndex, Listings};
use crate::diagram::map::shared::Shared;
use crate::diagram::map::{arrows, counted, frames, incident, permitted, revisions, services};
use crate::health::Ranked;
use crate::objects::object_ref;
use crate::scene::{Drawn, Health, Mismatch, Setting, Symbol};
use crate::traffic::routes::is_way_in;

/// A selector can match thousands of pods. These many are enough to find their workloads.
pub(super) const MAX_ENDS: usize = 200;

/// A card, and what the map needs to join and place it.
#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "each says something else about a card")]
pub(in crate::diagram) struct Item {
    pub card: ObjectCard,
    /// Empty if it is unknown. An object without a namespace has that of the first card that refers to it.
    pub namespace: String,
    pub layer: Layer,
    /// The object whose spec has the references of its pods.
    pub holder: Option<ObjectRef>,
    /// Its position among the workloads of its namespace, if it is one.
    pub position: Option<usize>,
    pub is_open: bool,
    /// The positions of the workloads that it only counts; empty for an ordinary card.
    pub counted: Vec<usize>,
    /// The Services that only their names join to it.
    pub namesakes: Vec<ObjectRef>,
    /// Both ends of its broken reference.
    pub callout: Option<Mismatch>,
    /// Why it fails, if it is the cause and has no callout.
    pub reason: Vec<Setting>,
    /// Whether Helm runs it only to install or test a release.
    pub is_hook: bool,
    pub is_outside: bool,
    /// Whether it is outside the namespace because failing pods wait for it.
    pub is_awaited: bool,
    /// Whether it is a Service that has left the card of its workload.
    pub is_unfolded_service: bool,
    /// Whether it is one line, because it is healthy beside a fault.
    pub is_row: bool,
    pub framing: Option<Rc<Framing>>,
    /// The old and the new revision, if only one of them fails.
    pub revisions: Vec<ObjectCard>,
    pub shared_words: u8,
}

/// What a card belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::diagram) enum Layer {
    Application,
    /// An add-on. It has a card on the cluster level.
    AddOn,
    /// The control plane, DNS, or an agent on every node.
    Core,
}

impl Item {
    pub(crate) fn new(card: ObjectCard, namespace: &str) -> Self {
        Self {
            card,
            namespace: namespace.to_owned(),
            layer: Layer::Application,
            holder: None,
            position: None,
            is_open: false,
            counted: Vec::new(),
            namesakes: Vec::new(),
            callout: None,
            reason: Vec::new(),
            is_hook: false,
            is_outside: false,
            is_awaited: false,
            is_unfolded_service: false,
            is_row: false,
            framing: None,
            revisions: Vec::new(),
            shared_words: 0,
        }
    }

    /// Its card for a place that does not show its namespace.
    pub(crate) fn away_from_home(&self) -> ObjectCard {
        ObjectCard { home: Some(self.namespace.clone()).filter(|name| !name.is_empty()), ..self.card.clone() }
    }

    /// Whether all its pods have ended without a fault.
    pub(crate) fn has_finished(&self) -> bool {
        self.card.count.all == 0
            && !self.card.is_faulty()
            && self.card.objects.iter().any(|id| id.kind == Kind::Pod)
            && self.position.is_some()
    }

    /// The objects that can hold a reference.
    pub(crate) fn holders(&self) -> impl Iterator<Item = &ObjectRef> {
        self.card.objects.iter().filter(|it| it.kind != Kind::Pod && Some(*it) != self.holder.as_ref()).chain(&self.holder)
    }
}

/// All cards and arrows of a cluster.
#[derive(Clone, Default)]
pub(in crate::diagram) struct Inventory {
    pub(in crate::diagram) items: Vec<Shared<Item>>,
    pub(in crate::diagram) arrows: Vec<Arrow>,
    pub(super) index: CardIndex,
    /// For a large namespace, the card of the workloads that are only counted.
    pub(super) folded: BTreeMap<String, usize>,
    /// The objects on the cards, before a focus changed any.
    pub(super) listings: Rc<Listings>,
}

impl Inventory {
    /// The cards that do not depend on the focus. This visits every pod, so it is done once for a report.
    pub(crate) fn new(report: &Ranked<'_>) -> Self {
        let mut all = Self::default();
        let connected = counted::connected_namespaces(&report.cluster);
        for (namespace, drafts) in workloads_by_namespace(&report.cluster) {
            let folded = if connected.contains(namespace) { None } else { counted::item(report, namespace, &drafts) };
            let counted = folded.as_ref().map_or(&[][..], |item| &item.counted);
            for (position, draft) in drafts.values().enumerate().filter(|(position, _)| counted.binary_search(position).is_err()) {
                all.add_workload(report, namespace, draft, position, None);
            }
            if let Some(at) = folded.map(|item| all.add(item)) {
                all.folded.insert(namespace.to_owned(), at);
            }
        }
        services::add(&mut all, report);
        all.add_entries(report);
        services::join_ingresses(&mut all, report);
        Self { listings: Rc::new(Listings::new(all.items.iter().map(|it| &it.card))), index: all.index.settle(), ..all }
    }

    /// A copy with the arrows and the open incident. The card of `open` also gets its configuration, its volumes and what acts on it.
    pub(in crate::diagram) fn focused(&self, report: &Ranked<'_>, focus: &Focus<'_>, open: Option<&ObjectRef>) -> Self {
        let mut all = self.clone();
        if let Some(id) = open {
            all.unfold(report, id.namespace.as_deref().unwrap_or_default());
        }
        incident::add_objects(&mut all, report, focus);
        if let Some(item) = open.and_then(|id| all.find(report, id)).and_then(|at| all.items.get_mut(at)) {
            item.is_open = true;
        }
        arrows::add(&mut all, report, focus);
        incident::mark(&mut all, report, focus);
        all.explain_colours(report, focus);
        frames::mark(&mut all, report, focus);
        permitted::add(&mut all, report);
        all.fill_namespaces();
        all
    }

    fn explain_colours(&mut self, report: &Ranked<'_>, focus: &Focus<'_>) {
        let name = |at: usize| self.items.get(at).filter(|item| item.card.is_faulty()).and_then(|item| item.name()).map(str::to_owned);
        // Of several targets, the one of a red arrow comes last, and stays.
        let with = |health: Health| self.arrows.iter().filter(move |arrow| arrow.is_call && arrow.health == health);
        let failing = with(Health::Look).chain(with(Health::Broken));
        let targets: BTreeMap<usize, String> = failing.filter_map(|arrow| Some((arrow.from, name(arrow.to)?))).collect();
        let cause = focus.findings.first().and_then(|(root, _)| name(self.find(report, &root.subject)?));
        let affected: BTreeSet<usize> =
            focus.incident.iter().flat_map(|incident| &incident.affected).filter_map(|id| self.find(report, id)).collect();
        for (at, item) in self.items.iter_mut().enumerate().filter(|(_, item)| item.card.is_faulty()) {
            let needed = targets.get(&at).or(cause.as_ref().filter(|_| affected.contains(&at)));
            // Changing a card copies it.
            if let Some(state) = item.card.better_state(report, needed.map(String::as_str)) {
                item.card.state = Some(state);
            }
        }
    }

    /// The indices of the cards that pass a test.
    pub(crate) fn positions(&self, is_wanted: &dyn Fn(&Item) -> bool) -> Vec<usize> {
        self.items.iter().enumerate().filter(|(_, item)| is_wanted(item)).map(|(at, _)| at).collect()
    }

    /// Manifests often name their namespace in some objects only. If they name just one, the others belong to it.
    fn fill_namespaces(&mut self) {
        let mut named = self.items.iter().map(|it| &it.namespace).filter(|it| !it.is_empty());
        if let Some(only) = named.next().filter(|first| named.all(|it| it == *first)).cloned() {
            self.items.iter_mut().filter(|it| it.namespace.is_empty()).for_each(|it| it.namespace = only.clone());
        }
    }

    /// Adds a card, and returns its index.
    pub(super) fn add(&mut self, item: Item) -> usize {
        for id in item.card.objects.iter().chain(&item.holder) {
            self.index.insert(id, self.items.len());
        }
        self.items.push(Shared::new(item));
        self.items.len() - 1
    }

    /// Adds the card of an object that has none yet. Without a namespace, it goes beside the card `near`.
    pub(crate) fn add_object(&mut self, report: &Ranked<'_>, id: &ObjectRef, near: Option<usize>) -> usize {
        let near = near.and_then(|at| self.items.get(at));
        let namespace = id.namespace.as_ref().or(near.map(|it| &it.namespace)).map_or("", String::as_str);
        let layer = near.map_or(Layer::Application, |it| it.layer);
        let top = workload_of(report, id).filter(|it| it.kind != Kind::Node).unwrap_or_else(|| id.clone());
        let mut card = object(report, &top);
        if top != *id {
            let own = object(report, id);
            if id.kind == Kind::Pod {
                card.details.clear();
            }
            card.objects.push(id.clone());
            card.health = card.health.max(own.health);
            card.presence = if own.presence == Drawn::Seen { Drawn::Seen } else { card.presence };
        }
        self.add(Item { layer, ..Item::new(card, namespace) })
    }

    /// The card of an object, or of the workload that it belongs to.
    pub(crate) fn find(&self, report: &Ranked<'_>, id: &ObjectRef) -> Option<usize> {
        self.index.get(id).or_else(|| self.index.get(&workload_of(report, id)?))
    }

    /// The new card replaces the one at `slot`, or else comes last.
    pub(super) fn add_workload(
        &mut self,
        report: &Ranked<'_>,
        namespace: &str,
        draft: &Workload<'_>,
        position: usize,
        slot: Option<usize>,
    ) {
        let (cluster, pods) = (&report.cluster, pods_of(draft));
        let id = workload_id(namespace, draft);
        let Some(card) = workload(report, draft, &id) else { return };
        let component = pods.first().and_then(|it| it.component.as_ref()).filter(|_| pods.iter().all(|it| is_infrastructure(it)));
        let layer = match component {
            Some(it) if it.role.is_core() || it.role == Role::Dns || it.placement == Placement::PerNode => Layer::Core,
            Some(_) => Layer::AddOn,
            None if namespace == "kube-system" && pods.is_empty() && !cluster.pods.is_empty() => Layer::AddOn,
            None => Layer::Application,
        };
        let holder = card.objects.iter().take(3).find_map(|id| cluster.graph.workload_of(cluster, id)).map(|it| it.id.clone());
        let is_hook = matches!(id.kind, Kind::Pod | Kind::Job)
            && cluster.graph.spec(&id).is_some_and(|spec| spec.annotation("helm.sh/hook").is_some());
        // A pod is found through its workload, unless the kind of that is unknown.
        let indexed = card.objects.iter().filter(|it| it.kind != Kind::Pod || draft.owner.kind.is_none());
        let at = slot.unwrap_or(self.items.len());
        // A Service finds its namesake as a Deployment if the kind is unknown.
        let by_name = draft.owner.kind.is_none().then(|| ObjectRef { kind: Kind::Deployment, ..id.clone() });
        for id in indexed.chain(&holder).chain([&id]).chain(&by_name) {
            self.index.insert(id, at);
        }
        let revisions = if card.is_faulty() { revisions::rows(report, draft) } else { Vec::new() };
        let item = Shared::new(Item { layer, holder, position: Some(position), is_hook, revisions, ..Item::new(card, namespace) });
        match self.items.get_mut(at) {
            Some(replaced) => *replaced = item,
            None => self.items.push(item),
        }
    }

    /// Adds the Ingresses, routes and gateways. Webhooks and `APIServices` also route to Services, but not for users.
    fn add_entries(&mut self, report: &Ranked<'_>) {
        let cluster = &report.cluster;
        let routes =
            cluster.graph.references().iter().filter(|it| it.relation == Relation::Routes && it.from.kind.namespaced() != Some(false));
        let gateways = cluster.graph.of_kind("Gateway").iter().map(|it| &it.id);
        // A table of Ingresses does not show their Services.
        let listed = cluster.others.keys().filter(|it| is_way_in(&it.kind));
        for id in routes.map(|it| &it.from).chain(gateways).chain(listed) {
            if self.index.get(id).is_none() {
                let namespace = id.namespace.as_deref().unwrap_or_default();
                self.add(Item::new(ObjectCard { symbol: Symbol::Entry, ..object(report, id) }, namespace));
            }
        }
    }
}

/// The workload that a pod, a ReplicaSet or a Job belongs to, or the custom resource that stands for an object.
fn workload_of(report: &Ranked<'_>, id: &ObjectRef) -> Option<ObjectRef> {
    let namespace = id.namespace.as_deref();
    let owner = match id.kind {
        Kind::Pod if let Some(pod) = report.cluster.pods.get(id) => Owner::of_pod(&report.cluster, pod),
        // Events also name pods that no list shows.
        Kind::Pod => {
            let workload = WorkloadId::of(id);
            return Some(object_ref(workload.kind()?.clone(), namespace, workload.name()));
        }
        Kind::ReplicaSet | Kind::Job => Owner::of_object(&report.cluster, id, Basis::Proved),
        Kind::Service | Kind::Deployment | Kind::StatefulSet => return report.cluster.server_of(id).cloned(),
        _ => return None,
    };
    Some(object_ref(owner.kind?, namespace, &owner.name))
}
