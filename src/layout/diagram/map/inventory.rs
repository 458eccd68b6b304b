//! The cards of the map: one for each workload with its Services, and one for each entry. `arrows` adds what they refer to.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::layout::card::Card;
use crate::model::records::{Record, record};

use crate::layout::diagram::focus::Focus;
use crate::layout::diagram::map::arrows::Arrow;
use crate::layout::diagram::map::cards::{is_infrastructure, object, pods_of, readiness, workload};
use crate::layout::diagram::map::index::{CardIndex, Listings};
use crate::layout::diagram::map::shared::Shared;
use crate::layout::diagram::map::{arrows, counted, incident, permitted, symbol};
use crate::layout::health::{Ranked, Readiness, object_health, pod_health};
use crate::layout::objects::{object_ref, pod_image, template_image};
use crate::layout::scene::{Caption, Drawn, Health, Setting, Symbol};
use crate::layout::traffic::behind::{Behind, Index};
use crate::layout::traffic::ports::{exposure, node_ports, ports};
use crate::layout::traffic::routes::is_way_in;
use crate::layout::workloads::gather::{Draft, gather_each};
use crate::layout::workloads::owner;
use crate::model::cluster::Other;
use crate::model::component::{Placement, Role};
use crate::model::graph::Relation;
use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;
use crate::model::query::services::is_external_name;
use crate::phrase;

/// A workload with more pods shows their number instead of dots.
const MAX_DOTS: usize = 8;
/// A selector can match thousands of pods. These many are enough to find their workloads.
pub(super) const MAX_ENDS: usize = 200;
/// Endings that only repeat the kind of an object.
const SERVICE_ENDINGS: [&str; 4] = ["-service", "-svc", "-srv", "-headless"];
pub(super) const WORKLOAD_ENDINGS: [&str; 5] = ["", "-deployment", "-deploy", "-depl", "-app"];
const MAX_PORTS: usize = 2;

/// A card before layout.
#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub(in crate::layout::diagram) struct Item {
    pub card: Card,
    /// Empty if it is unknown. An object without a namespace has that of the first card that refers to it.
    pub namespace: String,
    pub symbol: Symbol,
    pub layer: Layer,
    /// The object whose spec has the references of its pods.
    pub holder: Option<ObjectRef>,
    /// Its position among the workloads of its namespace, if it is one.
    pub position: Option<usize>,
    pub dots: Vec<(ObjectRef, Health)>,
    pub count: Readiness,
    pub ports: Vec<String>,
    /// Its rank in the focus.
    pub rank: Option<usize>,
    pub is_open: bool,
    pub is_muted: bool,
    /// The positions of the workloads that it only counts; empty for an ordinary card.
    pub counted: Vec<usize>,
    /// The Services that only their names join to it.
    pub namesakes: Vec<ObjectRef>,
    /// Both ends of its broken reference.
    pub callout: Option<Vec<Caption>>,
    /// Why it fails, if it is the cause and has no callout.
    pub reason: Vec<Setting>,
    /// The same in a few words.
    pub brief: Option<Phrase>,
    /// The ports that its Service opens on every node; empty if Kubernetes has not chosen them yet.
    pub node_ports: Option<String>,
    /// Whether Helm runs it only to install or test a release.
    pub is_hook: bool,
    pub is_outside: bool,
    pub shared_words: u8,
}

/// What a card belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::layout::diagram) enum Layer {
    Application,
    /// An add-on. It has a card on the cluster level.
    AddOn,
    /// The control plane, DNS, or an agent on every node.
    Core,
}

impl Item {
    pub fn new(card: Card, namespace: &str, symbol: Symbol) -> Self {
        Self {
            card,
            namespace: namespace.to_owned(),
            symbol,
            layer: Layer::Application,
            holder: None,
            position: None,
            dots: Vec::new(),
            count: Readiness::default(),
            ports: Vec::new(),
            rank: None,
            is_open: false,
            is_muted: false,
            counted: Vec::new(),
            namesakes: Vec::new(),
            callout: None,
            reason: Vec::new(),
            brief: None,
            node_ports: None,
            is_hook: false,
            is_outside: false,
            shared_words: 0,
        }
    }

    /// The record of what it runs.
    pub fn record(&self) -> Option<&'static Record> {
        self.card.captions.iter().find_map(|caption| if let Caption::Component(id) = caption { record(id) } else { None })
    }

    /// Adds an object to the card, unless it has it.
    pub fn list(&mut self, id: &ObjectRef) {
        if !self.card.objects.contains(id) {
            self.card.objects.push(id.clone());
        }
    }

    /// Whether all its pods have ended without a fault.
    pub fn has_finished(&self) -> bool {
        self.count.all == 0
            && self.card.health < Health::Look
            && self.card.objects.iter().any(|id| id.kind == Kind::Pod)
            && self.position.is_some()
    }

    /// The objects that can hold a reference.
    pub fn holders(&self) -> impl Iterator<Item = &ObjectRef> {
        self.card.objects.iter().filter(|it| it.kind != Kind::Pod && Some(*it) != self.holder.as_ref()).chain(&self.holder)
    }
}

/// All cards and arrows of a cluster.
#[derive(Clone, Default)]
pub(in crate::layout::diagram) struct Inventory {
    pub(in crate::layout::diagram) items: Vec<Shared<Item>>,
    pub(in crate::layout::diagram) arrows: Vec<Arrow>,
    index: CardIndex,
    /// For a large namespace, the card of the workloads that are only counted.
    pub(super) folded: BTreeMap<String, usize>,
    /// The objects on the cards, before a focus changed any.
    pub(super) listings: Rc<Listings>,
}

impl Inventory {
    /// The cards that do not depend on the focus. This visits every pod, so it is done once for a report.
    pub fn new(report: &Ranked<'_>) -> Self {
        let mut all = Self::default();
        let connected = counted::connected_namespaces(&report.cluster);
        for (namespace, drafts) in gather_each(report) {
            let folded = if connected.contains(namespace) { None } else { counted::item(report, namespace, &drafts) };
            let counted = folded.as_ref().map_or(&[][..], |item| &item.counted);
            for (position, draft) in drafts.values().enumerate().filter(|(position, _)| counted.binary_search(position).is_err()) {
                all.add_workload(report, namespace, draft, position, None);
            }
            if let Some(at) = folded.map(|item| all.add(item)) {
                all.folded.insert(namespace.to_owned(), at);
            }
        }
        all.add_services(report);
        all.add_entries(report);
        Self { listings: Rc::new(Listings::new(all.items.iter().map(|it| &it.card))), index: all.index.settle(), ..all }
    }

    /// A copy with the arrows and the open incident. The card of `open` also gets its configuration, its volumes and what acts on it.
    pub(in crate::layout::diagram) fn focused(&self, report: &Ranked<'_>, focus: &Focus<'_>, open: Option<&ObjectRef>) -> Self {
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
        permitted::add(&mut all, report);
        all.fill_namespaces();
        all
    }

    /// The indices of the cards that pass a test.
    pub fn positions(&self, is_wanted: &dyn Fn(&Item) -> bool) -> Vec<usize> {
        self.items.iter().enumerate().filter(|(_, item)| is_wanted(item)).map(|(at, _)| at).collect()
    }

    /// Whether a call or a reference fails in the open incident.
    pub fn has_failing_link(&self) -> bool {
        let is_in_focus = |at: usize| self.items.get(at).is_some_and(|item| item.rank.is_some() && item.card.presence != Drawn::NotShown);
        self.items.iter().any(|item| item.callout.is_some())
            || self.arrows.iter().any(|arrow| arrow.health >= Health::Look && is_in_focus(arrow.from) && is_in_focus(arrow.to))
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
    pub fn add_object(&mut self, report: &Ranked<'_>, id: &ObjectRef, near: Option<usize>) -> usize {
        let near = near.and_then(|at| self.items.get(at));
        let namespace = id.namespace.as_ref().or(near.map(|it| &it.namespace)).map_or("", String::as_str);
        let layer = near.map_or(Layer::Application, |it| it.layer);
        let top = workload_of(report, id).filter(|it| it.kind != Kind::Node).unwrap_or_else(|| id.clone());
        let mut card = object(report, &top);
        if top != *id {
            let own = object(report, id);
            card.objects.push(id.clone());
            card.health = card.health.max(own.health);
            card.presence = if own.presence == Drawn::Seen { Drawn::Seen } else { card.presence };
        }
        self.add(Item { layer, ..Item::new(card, namespace, symbol::of_object(&top)) })
    }

    /// The card of an object, or of the workload that it belongs to.
    pub fn find(&self, report: &Ranked<'_>, id: &ObjectRef) -> Option<usize> {
        self.index.get(id).or_else(|| self.index.get(&workload_of(report, id)?))
    }

    /// The new card replaces the one at `slot`, or else comes last.
    pub(super) fn add_workload(&mut self, report: &Ranked<'_>, namespace: &str, draft: &Draft<'_>, position: usize, slot: Option<usize>) {
        let (cluster, pods) = (&report.cluster, pods_of(draft));
        let count = readiness(report, draft, &pods);
        let Some(card) = workload(report, draft, count) else { return };
        let id = object_ref(
            draft.place.kind.clone().unwrap_or(Kind::Deployment),
            Some(namespace).filter(|it| !it.is_empty()),
            &draft.place.name,
        );
        let image = pods.first().and_then(|it| pod_image(it)).or_else(|| draft.listed.and_then(template_image));
        let symbol = match symbol::of_object(&id) {
            Symbol::Job => Symbol::Job,
            own => symbol::of_kind(&id.kind)
                .or(image.and_then(symbol::of_name))
                .or_else(|| symbol::of_name(&id.name))
                .unwrap_or(if own.is_workload() { own } else { Symbol::Workload }),
        };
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
        let has_dots = pods.len() <= MAX_DOTS && pods.iter().any(|it| it.status.is_some());
        let dots = pods.iter().filter(|_| has_dots).map(|pod| (pod.id.clone(), pod_health(report, pod))).collect();
        // A pod is found through its workload, unless the kind of that is unknown.
        let indexed = card.objects.iter().filter(|it| it.kind != Kind::Pod || draft.place.kind.is_none());
        let at = slot.unwrap_or(self.items.len());
        for id in indexed.chain(&holder).chain([&id]) {
            self.index.insert(id, at);
        }
        let item =
            Shared::new(Item { layer, holder, position: Some(position), dots, count, is_hook, ..Item::new(card, namespace, symbol) });
        match self.items.get_mut(at) {
            Some(replaced) => *replaced = item,
            None => self.items.push(item),
        }
    }

    /// A Service joins the card of its only workload. Otherwise it gets a card of its own.
    fn add_services(&mut self, report: &Ranked<'_>) {
        let index = Index::new(report);
        let with_applications: BTreeSet<String> =
            self.items.iter().filter(|it| it.layer == Layer::Application).map(|it| it.namespace.clone()).collect();
        let with_workloads: BTreeSet<String> = self.items.iter().map(|it| it.namespace.clone()).collect();
        for service in report.cluster.others_of(&Kind::Service) {
            let namespace = service.id.namespace.as_deref().unwrap_or_default();
            let behind = self.workloads_behind(report, &index, service);
            let namesake = self.namesake(report, service).filter(|_| behind.is_empty() && !is_external_name(service));
            let at = if let ([only], _) | (_, Some(only)) = (behind.as_slice(), &namesake) {
                *only
            } else {
                let of_add_ons = namespace == "kube-system" || with_workloads.contains(namespace) && !with_applications.contains(namespace);
                let layer = if of_add_ons || service.id.name == "kubernetes" { Layer::AddOn } else { Layer::Application };
                let mut item = Item { layer, ..Item::new(object(report, &service.id), namespace, Symbol::Service) };
                if let Some(host) = service.known_at("spec.externalName").filter(|_| is_external_name(service)) {
                    item.symbol = Symbol::Outside;
                    item.card.captions.insert(1, Caption::Verbatim(host.value.clone()));
                }
                self.add(item)
            };
            self.index.insert(&service.id, at);
            let Some(item) = self.items.get_mut(at) else { continue };
            attach(report, item, service);
            item.namesakes.extend(namesake.map(|_| service.id.clone()));
            let (layer, namespace) = (item.layer, item.namespace.clone());
            if service.at("spec.type").is_some_and(|kind| kind.value == "NodePort") {
                item.node_ports = Some(node_ports(service));
            } else if let Some(card) = exposure(report, service) {
                let card = Card { health: card.health.max(Health::Unknown), objects: Vec::new(), ..card };
                let from = self.add(Item { layer, ..Item::new(card, &namespace, Symbol::Entry) });
                let words = phrase!("exposes Service {name}", "对外暴露 Service {name}", name = service.id.name);
                self.arrows.push(Arrow::known(from, at, words, Some(PartId::Pod(service.id.clone()))));
            }
        }
    }

    /// The cards of the workloads behind a Service.
    fn workloads_behind(&self, report: &Ranked<'_>, index: &Index<'_>, service: &Other) -> Vec<usize> {
        if let Some(server) = report.cluster.server_of(&service.id).and_then(|id| self.index.get(id)) {
            return vec![server];
        }
        let behind = index.behind(service);
        let pods = if let Behind::Pods(pods) = &behind { pods.as_slice() } else { &[] };
        let selected = report.cluster.graph.selection(&service.id).map(|it| it.ends()).unwrap_or_default();
        let ends = pods.iter().map(|it| &it.id).take(MAX_ENDS).chain(selected.iter().take(MAX_ENDS));
        let found: BTreeSet<usize> = ends.filter_map(|id| self.find(report, id)).collect();
        found.into_iter().filter(|at| self.items.get(*at).is_some_and(|item| !item.is_hook)).collect()
    }

    /// Tables do not show both selectors and labels. The workload with the name of a Service is then its likely target.
    fn namesake(&self, report: &Ranked<'_>, service: &Other) -> Option<usize> {
        let name = service.id.name.as_str();
        let stem = SERVICE_ENDINGS.iter().find_map(|ending| name.strip_suffix(ending)).unwrap_or(name);
        let is_mismatch = report.cluster.graph.selection(&service.id).is_some_and(|link| link.broken().is_some());
        let similar = WORKLOAD_ENDINGS.iter().filter(|_| !is_mismatch).map(|ending| [stem, ending].concat());
        std::iter::once(name.to_owned()).chain(similar).find_map(|name| {
            let card = |kind: Kind| self.index.get(&object_ref(kind, service.id.namespace.as_deref(), &name));
            [Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet, Kind::Pod].into_iter().find_map(card)
        })
    }

    /// Adds the Ingresses, routes and gateways. Webhooks and `APIServices` also route to Services, but not for users.
    fn add_entries(&mut self, report: &Ranked<'_>) {
        let cluster = &report.cluster;
        let routes = cluster.graph.links().iter().filter(|it| it.relation == Relation::Routes && it.from.kind.namespaced() != Some(false));
        let gateways = cluster.graph.of_kind("Gateway").iter().map(|it| &it.id);
        // A table of Ingresses does not show their Services.
        let listed = cluster.others.keys().filter(|it| is_way_in(&it.kind));
        for id in routes.map(|it| &it.from).chain(gateways).chain(listed) {
            if self.index.get(id).is_none() {
                let namespace = id.namespace.as_deref().unwrap_or_default();
                self.add(Item::new(object(report, id), namespace, Symbol::Entry));
            }
        }
    }
}

/// The workload that a pod, a ReplicaSet or a Job belongs to, or the custom resource that stands for an object.
fn workload_of(report: &Ranked<'_>, id: &ObjectRef) -> Option<ObjectRef> {
    let namespace = id.namespace.as_deref();
    let place = match id.kind {
        Kind::Pod => owner::place_of(report, report.cluster.pods.get(id)?),
        Kind::ReplicaSet | Kind::Job => owner::of_object(report, namespace, &id.kind, &id.name, Drawn::Seen),
        Kind::Service | Kind::Deployment | Kind::StatefulSet => return report.cluster.server_of(id).cloned(),
        _ => return None,
    };
    Some(object_ref(place.kind?, namespace, &place.name))
}

/// Adds a Service to a card.
fn attach(report: &Ranked<'_>, item: &mut Item, service: &Other) {
    if !item.card.objects.contains(&service.id) {
        // Folded chips keep only the first objects, so a Service goes before the pods.
        let at = item.card.objects.iter().take_while(|it| it.kind != Kind::Pod).count().max(1);
        item.card.objects.insert(at.min(item.card.objects.len()), service.id.clone());
    }
    item.card.health = object_health(report, &service.id, item.card.health);
    for port in ports(service).iter().flat_map(|it| it.split(", ")) {
        if matches!(item.symbol, Symbol::Workload | Symbol::StatefulSet) {
            item.symbol = symbol::of_port(port).unwrap_or(item.symbol);
        }
        if item.ports.len() < MAX_PORTS && item.ports.iter().all(|it| it != port) {
            item.ports.push(port.to_owned());
        }
    }
}
