//! Services with their ingresses and pods → rows by namespace.

use std::collections::BTreeMap;

use crate::base::kind::Kind;
use crate::base::order::Map;
use crate::base::order::SharedSort;
use crate::layout::card::Card;
use crate::layout::health::{Ranked, Readiness, is_serving, object_health, pod_health};
use crate::layout::objects::{find_object, object_ref};
use crate::layout::scene::{Caption, Drawn, Health};
use crate::layout::squares::Filled;
use crate::layout::traffic::behind::{Behind, Index};
use crate::layout::traffic::ports::{exposure, ports, target};
use crate::layout::traffic::routes::{Backend, address, backends, hosts, is_way_in};
use crate::model::cluster::Other;
use crate::model::identity::WorkloadId;
use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;
use crate::model::pod::Pod;

/// A Service with its pods.
#[derive(Debug)]
pub struct Row<'a> {
    pub service: Card,
    /// Its pods, their port, and the health of the line to them.
    pub behind: Option<(Filled<'a>, Option<String>, Health)>,
    pub pods: Vec<&'a Pod>,
}

/// An ingress, load balancer or the like, and its Services.
#[derive(Debug)]
pub struct Way {
    pub card: Card,
    pub to: Vec<Link>,
}

/// A line to a Service.
#[derive(Debug)]
pub struct Link {
    pub service: PartId,
    pub port: Option<String>,
    pub purpose: Option<String>,
    pub health: Health,
}

/// The content of a namespace.
#[derive(Debug, Default)]
pub struct Paths<'a> {
    pub rows: Vec<Row<'a>>,
    pub ways: Vec<Way>,
}

/// All namespaces; the name is empty if it is unknown.
pub fn gather<'a>(report: &'a Ranked<'a>) -> Map<&'a str, Paths<'a>> {
    let index = Index::new(report);
    let mut spaces: Map<&str, Paths<'a>> = Map::new();
    for it in report.cluster.others_of(&Kind::Service) {
        let paths = spaces.slot(it.id.namespace.as_deref().unwrap_or_default(), Paths::default);
        paths.ways.extend(entry(report, it));
        paths.rows.push(row(report, &index, it));
    }
    for it in report.cluster.others.values().filter(|it| is_way_in(&it.id.kind)) {
        let paths = spaces.slot(it.id.namespace.as_deref().unwrap_or_default(), Paths::default);
        way(report, it, paths);
    }
    for paths in spaces.values_mut() {
        sort(paths);
    }
    spaces
}

/// Puts Services reachable from outside first, in the order of their ingresses, so that few lines cross.
fn sort(paths: &mut Paths<'_>) {
    paths.ways.order_by_key(|it| !matches!(it.card.id, PartId::Pod(_)));
    let reached = first_places(paths.ways.iter().flat_map(|it| &it.to).map(|it| &it.service));
    let place = |id: &PartId| reached.get(id).copied().unwrap_or(usize::MAX);
    paths.rows.order_by_key(|it| place(&it.service.id));
    let rows = first_places(paths.rows.iter().map(|it| &it.service.id));
    let first = |it: &Way| it.to.iter().filter_map(|link| rows.get(&link.service).copied()).min().unwrap_or(usize::MAX);
    paths.ways.order_by_key(first);
}

/// Where each part first occurs.
fn first_places<'a>(parts: impl Iterator<Item = &'a PartId>) -> BTreeMap<&'a PartId, usize> {
    let mut places = BTreeMap::new();
    for (at, part) in parts.enumerate() {
        places.entry(part).or_insert(at);
    }
    places
}

fn row<'a>(report: &'a Ranked<'a>, index: &Index<'a>, it: &'a Other) -> Row<'a> {
    let behind = index.behind(it);
    let kind = it.field(&["TYPE", "Type", "spec.type"]).map(|it| it.value.as_str());
    let headless = it.field(&["CLUSTER-IP", "IP", "spec.clusterIP"]).is_some_and(|it| it.value == "None");
    let mut captions = vec![Caption::Name(it.id.name.clone())];
    captions.extend(if headless { Some(Caption::Headless) } else { kind.map(|it| Caption::Verbatim(it.to_owned())) });
    let elsewhere = behind == Behind::Elsewhere;
    let other_name = it.field(&["External Name", "spec.externalName", "EXTERNAL-IP"]).filter(|_| elsewhere).map(|it| it.value.clone());
    captions.extend(other_name.or_else(|| ports(it)).map(Caption::Verbatim));
    let pods = if let Behind::Pods(pods) = &behind { pods.clone() } else { Vec::new() };
    let behind = set(report, it, behind).map(|(filled, health)| (filled, target(report, it), health));
    let own = match behind.as_ref().map(|it| it.2) {
        // If only some of its pods are not ready, that is shown on the pods.
        Some(Health::Look) | None => Health::Ok,
        Some(health) => health,
    };
    let health = object_health(report, &it.id, own);
    let service = Card { health, objects: vec![it.id.clone()], ..Card::new(PartId::Pod(it.id.clone()), captions) };
    Row { service, behind, pods }
}

/// The card for the target of a Service, and the health of the line to it.
fn set<'a>(report: &Ranked<'_>, service: &Other, behind: Behind<'a>) -> Option<(Filled<'a>, Health)> {
    let id = object_ref(Kind::Endpoints, service.id.namespace.as_deref(), &service.id.name);
    let card = |captions, presence, health| Card { health, presence, ..Card::new(PartId::Pod(id.clone()), captions) };
    let pods = match behind {
        Behind::Elsewhere => return None,
        Behind::Nothing => {
            return Some((Filled::without_squares(card(vec![Caption::NoEndpoints], Drawn::Absent, Health::Broken)), Health::Broken));
        }
        Behind::NotShown => {
            // Manifests have no pods, but the selector still leads to a workload.
            let workloads = report.cluster.graph.selected_workloads(&report.cluster, &service.id);
            let mut captions = Vec::new();
            if let Some(first) = workloads.first() {
                captions.extend([Caption::Name(first.id.name.clone()), Caption::Verbatim(first.id.kind.name().to_owned())]);
            }
            captions.push(Caption::PodsNotShown);
            let objects = workloads.iter().map(|it| it.id.clone()).collect();
            return Some((Filled::without_squares(Card { objects, ..card(captions, Drawn::NotShown, Health::Unknown) }), Health::Unknown));
        }
        Behind::Addresses(n) => {
            let captions = vec![Caption::Addresses(n), Caption::PodsNotShown];
            return Some((Filled::without_squares(card(captions, Drawn::Seen, Health::Ok)), Health::Ok));
        }
        Behind::Pods(pods) => pods,
    };
    let mut names: Vec<&str> = pods.iter().map(|pod| WorkloadId::around(pod).name()).collect();
    names.dedup();
    names.sort_unstable();
    names.dedup();
    let count = Readiness::of(report, pods.iter().copied());
    let known = pods.iter().all(|pod| is_serving(report, pod).is_some());
    let small = |n: usize| u32::try_from(n).unwrap_or(u32::MAX);
    let mut captions = vec![Caption::Name(names.first().copied().unwrap_or_default().to_owned())];
    captions.push(count.caption());
    if names.len() > 1 {
        captions.push(Caption::More(small(names.len() - 1)));
    }
    let cells: Vec<(&ObjectRef, Health)> = pods.iter().map(|pod| (&pod.id, pod_health(report, pod))).collect();
    let worst = cells.iter().map(|it| it.1).max().unwrap_or_default();
    let line = match count.ready {
        _ if !known => Health::Unknown,
        0 => Health::Broken,
        ready if ready < count.all => Health::Look,
        _ => Health::Ok,
    };
    let mut card = card(captions, Drawn::Seen, worst);
    card.objects = Filled::ill(&cells).collect();
    Some((Filled { card, cells }, line))
}

/// The access from outside that a Service provides by itself.
fn entry(report: &Ranked<'_>, it: &Other) -> Option<Way> {
    let card = exposure(report, it)?;
    let health = card.health;
    let link = Link { service: PartId::Pod(it.id.clone()), port: None, purpose: None, health };
    Some(Way { card, to: vec![link] })
}

/// An Ingress or a route, with missing Services drawn as such.
fn way(report: &Ranked<'_>, it: &Other, paths: &mut Paths<'_>) {
    let hosts = hosts(it);
    let named = backends(it);
    let title = if hosts.is_empty() || hosts == "<none>" { "*".to_owned() } else { hosts };
    let mut captions = vec![Caption::Name(title), Caption::Verbatim(format!("{} {}", kind(it), it.id.name))];
    if named.is_none() {
        captions.push(Caption::BackendsNotShown);
    }
    captions.extend(address(it).filter(|_| named.is_some()).map(|it| Caption::Verbatim(it.to_owned())));
    let to: Vec<Link> = named.iter().flatten().map(|backend| link(report, it, backend, paths)).collect();
    let own = to.iter().map(|it| it.health).max().unwrap_or(Health::Unknown);
    let own = if own == Health::Broken { Health::Broken } else { own.min(Health::Unknown) };
    let card = Card {
        health: object_health(report, &it.id, own),
        objects: vec![it.id.clone()],
        ..Card::new(PartId::Pod(it.id.clone()), captions)
    };
    paths.ways.push(Way { card, to });
}

fn kind(it: &Other) -> &str {
    let name = it.id.kind.name();
    name.split('.').next().unwrap_or(name)
}

fn link(report: &Ranked<'_>, way: &Other, backend: &Backend, paths: &mut Paths<'_>) -> Link {
    let namespace = way.id.namespace.as_deref();
    let id = object_ref(Kind::Service, namespace, &backend.service);
    let part = PartId::Pod(id.clone());
    let there = find_object(report, Kind::Service, namespace, &backend.service).is_some();
    let listed = namespace.is_some() && report.cluster.scope.covering(&Kind::Service, namespace).is_some();
    let (presence, health) = match (there, backend.missing || listed) {
        (true, _) => (Drawn::Seen, Health::Ok),
        (false, true) => (Drawn::Absent, Health::Broken),
        (false, false) => (Drawn::NotShown, Health::Unknown),
    };
    if !there && paths.rows.iter().all(|it| it.service.id != part) {
        let absence = (presence == Drawn::Absent).then_some(Caption::ExpectedAbsent);
        let captions = std::iter::once(Caption::Name(backend.service.clone())).chain(absence).collect();
        let service = Card { presence, health, objects: vec![id], ..Card::new(part.clone(), captions) };
        paths.rows.push(Row { service, behind: None, pods: Vec::new() });
    }
    let port = (!backend.port.is_empty()).then(|| backend.port.clone());
    let purpose = (!backend.path.is_empty()).then(|| backend.path.clone());
    Link { service: part, port, purpose, health }
}
