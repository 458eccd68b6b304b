//! Turns the links of the dependency graph into lines, and describes both ends of a broken link.

use crate::base::i18n::Text;
use crate::base::kind::Kind;
use crate::layout::card::Card;
use crate::layout::diagram::apps::cards::{ends, is_given};
use crate::layout::diagram::apps::details::{selects_unseen_pods, unseen_pods};
use crate::layout::diagram::apps::row::Row;
use crate::layout::diagram::chips::{group, words};
use crate::layout::diagram::focus::Focus;
use crate::layout::diagram::wires::{Wire, part_of};
use crate::layout::edge_purpose::EdgePurpose;
use crate::layout::scene::{Caption, Health, Part, Scene, Shape};
use crate::layout::site::Site;
use crate::model::cluster::Cluster;
use crate::model::graph::{Break, Link, Relation, State};
use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;
use crate::model::spec::Node;
use crate::report::Report;
use crate::{phrase, text};

/// A selector can match thousands of pods. The first few show which workloads it leads to.
const MAX_ENDS: usize = 12;

/// The references that an object holds. A pod has those of its workload.
fn links_of<'a>(cluster: &'a Cluster, objects: &[ObjectRef]) -> &'a [Link] {
    let graph = &cluster.graph;
    let holder = objects.iter().take(3).find_map(|id| graph.workload_of(cluster, id).or_else(|| graph.spec(id)));
    holder.map_or(&[], |it| graph.links_from(&it.id))
}

/// The lines between the objects that have a chip of their own.
pub(super) fn wires(report: &Report, focus: &Focus<'_>, scene: &Scene, behind: &[(ObjectRef, Vec<ObjectRef>, Health)]) -> Vec<Wire> {
    let is_in_namespace = |part: &&Part| {
        let band = part.parent.and_then(|at| scene.parts.get(at));
        part.shape == Shape::Chip && matches!(part.id, PartId::Pod(_)) && band.is_some_and(|it| matches!(it.id, PartId::Group { .. }))
    };
    let own_part = |id: &ObjectRef| part_of(scene, id).filter(|it| it.shape == Shape::Chip && !matches!(it.id, PartId::Group { .. }));
    let mut wires = Vec::new();
    for from in scene.parts.iter().filter(is_in_namespace) {
        let served = behind.iter().find(|(service, ..)| from.objects.first() == Some(service));
        let links = links_of(&report.cluster, &from.objects);
        let suspect = suspect(focus, &from.objects, links);
        for link in links {
            if selects_unseen_pods(link) {
                wires.push(Wire { purpose: Some(purpose(link)), ..Wire::new(&from.id, &unseen_pods(), Health::Unknown) });
            }
            for to in ends(link).into_iter().take(MAX_ENDS).filter_map(own_part) {
                let health = line_health(focus, link, from, to, served.map(|(.., health)| *health));
                let health = if suspect == Some(link) { Health::Broken } else { health };
                // The members of a database call their own Service, and a StatefulSet names it.
                let is_return = links_of(&report.cluster, &to.objects).iter().any(|back| {
                    back.relation == Relation::Selects && back.targets.iter().take(MAX_ENDS).any(|it| from.objects.contains(it))
                });
                if !is_return || health == Health::Broken && link.broken().is_some() {
                    wires.push(Wire { label: label(link), purpose: Some(purpose(link)), ..Wire::new(&from.id, &to.id, health) });
                }
            }
        }
        if let Some((_, pods, health)) = served {
            let purpose = Some(Caption::Talks { what: EdgePurpose::Spread, port: String::new(), told: false });
            let parts = pods.iter().take(MAX_ENDS).filter_map(own_part);
            wires.extend(parts.map(|to| Wire { purpose: purpose.clone(), ..Wire::new(&from.id, &to.id, *health) }));
        }
    }
    wires
}

/// `served` is the health of a Service's line to its pods: it works while one of them is ready.
fn line_health(focus: &Focus<'_>, link: &Link, from: &Part, to: &Part, served: Option<Health>) -> Health {
    match &link.state {
        State::Broken(_) => Health::Broken,
        _ if focus.joins(&from.objects, &to.objects) && from.health.max(to.health) >= Health::Look => Health::Broken,
        State::Resolved if link.from.kind == Kind::NetworkPolicy && from.health == Health::Broken => Health::Broken,
        State::Resolved if link.relation == Relation::Selects => served.filter(|it| *it != Health::Unknown).unwrap_or(Health::Ok),
        State::Resolved if to.health == Health::Broken && link.relation != Relation::Scales => Health::Broken,
        State::Resolved => Health::Ok,
        State::NotPasted | State::Undecided => Health::Unknown,
    }
}

/// The reference that an incident about a workload's configuration or storage must mean, because the workload has no other of that kind.
pub(super) fn suspect<'a>(focus: &Focus<'_>, holder: &[ObjectRef], links: &'a [Link]) -> Option<&'a Link> {
    let (_, place) = focus.findings.first().filter(|(root, _)| holder.contains(&root.subject))?;
    let kinds: &[Kind] = match (*place)?.target? {
        Site::Config => &[Kind::ConfigMap, Kind::Secret],
        Site::Storage => &[Kind::PersistentVolumeClaim],
        _ => return None,
    };
    let mut all = links.iter().filter(|it| it.relation == Relation::Needs && kinds.contains(&it.wanted.kind) && !is_given(&it.wanted));
    let first = all.next()?;
    all.all(|it| it.wanted == first.wanted).then_some(first)
}

fn port(link: &Link) -> Option<&str> {
    link.port.as_ref().and_then(Node::literal)
}

fn label(link: &Link) -> Option<Caption> {
    port(link).filter(|_| link.relation == Relation::Calls).map(|port| Caption::Verbatim(format!("{}:{port}", link.wanted.name)))
}

fn purpose(link: &Link) -> Caption {
    let talks = |what| Caption::Talks { what, port: port(link).unwrap_or_default().to_owned(), told: true };
    words(match link.relation {
        Relation::Routes => return talks(EdgePurpose::Route(String::new())),
        Relation::Selects if link.from.kind == Kind::Service => return talks(EdgePurpose::Spread),
        Relation::Selects => phrase!("selects these pods", "选中这些 Pod"),
        Relation::Attaches => phrase!("attaches to this gateway", "挂载到此网关"),
        Relation::Calls => phrase!("calls this address", "调用此地址"),
        Relation::Needs => phrase!("required to start", "缺少它就无法启动"),
        Relation::Scales => phrase!("scales this workload", "伸缩此工作负载"),
        Relation::Uses => phrase!("references this object", "引用此对象"),
    })
}

/// A callout with what a broken reference in the row expects and what exists instead. Its object is the first object of the card that holds
/// the reference.
pub(super) fn callout(report: &Report, focus: &Focus<'_>, row: &Row) -> Option<Card> {
    let cluster = &report.cluster;
    let mut cards: Vec<&Card> = row.cards().collect();
    cards.sort_by_key(|it| focus.rank(it).unwrap_or(usize::MAX));
    cards.into_iter().filter(|it| focus.rank(it).is_some()).find_map(|card| {
        let [(wanted_label, wanted), (found_label, found)] =
            links_of(cluster, &card.objects).iter().find_map(|link| both_ends(cluster, focus, link))?;
        let captions = vec![words(wanted_label.phrase()), Caption::Verbatim(wanted), words(found_label.phrase()), Caption::Verbatim(found)];
        let objects = card.objects.iter().take(1).cloned().collect();
        Some(Card { health: Health::Broken, objects, ..Card::new(group("callout", ""), captions) })
    })
}

fn both_ends(cluster: &Cluster, focus: &Focus<'_>, link: &Link) -> Option<[(Text, String); 2]> {
    let graph = &cluster.graph;
    let target = || link.targets.first().and_then(|id| graph.spec(id));
    let listed = |all: Vec<&str>| Some(all.join(", ")).filter(|it| !it.is_empty());
    Some(match &link.state {
        State::Broken(Break::NearMiss(near)) if link.relation == Relation::Selects => {
            let spec = graph.spec(near).or_else(|| graph.workload_of(cluster, near))?;
            let labels = spec.pod_labels().or_else(|| spec.labels())?;
            let selector = link.field.get("matchLabels").unwrap_or(&link.field);
            let (mut wanted, mut found) = (split(selector), split(labels));
            // Labels on which both agree do not explain anything.
            let same: Vec<String> = wanted.iter().filter(|it| found.contains(it)).cloned().collect();
            wanted.retain(|it| !same.contains(it));
            let has_key = |it: &String| wanted.iter().any(|own| own.split('=').next() == it.split('=').next());
            if found.iter().any(has_key) {
                found.retain(has_key);
            }
            [(text!("Selector", "选择器"), wanted.join(", ")), (text!("Labels", "标签"), found.join(", "))]
        }
        State::Broken(Break::NearMiss(near)) => {
            [(text!("Refers to", "引用的是"), link.wanted.name.clone()), (text!("Exists", "实际存在"), near.name.clone())]
        }
        State::Broken(Break::OtherNamespace(near)) => {
            [(text!("Looks in", "查找于"), link.wanted.namespace.clone()?), (text!("Exists in", "实际位于"), near.namespace.clone()?)]
        }
        State::Broken(Break::NoPort) => {
            let ports = target()?.service_ports().into_iter().filter_map(|it| it.number.text()).collect();
            [(text!("Uses port", "使用端口"), port(link)?.to_owned()), (text!("Service has", "Service 端口"), listed(ports)?)]
        }
        State::Broken(Break::NoKey(key)) => {
            let keys = target()?.root.select("data|stringData|binaryData.*").into_iter().map(|it| it.key.as_str()).collect();
            [(text!("Reads key", "读取的键"), key.text()?.to_owned()), (text!("Keys", "现有的键"), listed(keys)?)]
        }
        State::Resolved if link.relation == Relation::Selects && focus.joins(std::slice::from_ref(&link.from), &link.targets) => {
            let declared = graph.selected_workloads(cluster, &link.from).first()?.container_ports();
            let sent = graph.spec(&link.from)?.service_ports().into_iter().filter_map(|it| it.target?.literal());
            let missed = sent.filter(|port| declared.iter().all(|it| !it.is(port))).collect();
            let ports = declared.iter().filter_map(|it| it.number.text()).collect();
            [(text!("targetPort", "targetPort"), listed(missed)?), (text!("Pods declare", "Pod 声明的端口"), listed(ports)?)]
        }
        _ => return None,
    })
}

/// `key=value` for each label.
fn split(labels: &Node) -> Vec<String> {
    labels.children().iter().filter_map(|it| Some(format!("{}={}", it.key, it.text()?))).collect()
}
