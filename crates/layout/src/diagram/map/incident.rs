//! Puts the open incident on the map: a card for each of its objects, and the verdict's colours on cards and arrows.

use std::collections::BTreeSet;

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_diagnose::result::finding::{Finding, Severity};
use porthole_explain::incident::wait::Wait;
use porthole_model::object_ref::ObjectRef;
use porthole_model::topology::Presence;

use crate::diagram::card::nodes::missing_pod;
use crate::diagram::card::{ObjectCard, pods};
use crate::diagram::chips::words;
use crate::diagram::focus::Focus;
use crate::diagram::map::arrows::Arrow;
use crate::diagram::map::callout::callout;
use crate::diagram::map::inventory::{Inventory, Item, Layer, MAX_ENDS};
use crate::diagram::map::waits;
use crate::health::Ranked;
use crate::scene::{Drawn, Health, Symbol};
use crate::site::Site;

/// Maximum number of cards for the objects of other incidents.
const MAX_OTHER_FAULTS: usize = 200;
/// Only the first cards of an incident show both ends of their broken reference.
const MAX_CALLOUTS: usize = 2;

/// Adds a card for each object that is in focus or has a fault, and has no card yet.
pub(super) fn add_objects(all: &mut Inventory, report: &Ranked<'_>, focus: &Focus<'_>) {
    let cluster = &report.cluster;
    let members = cluster.topology.control_plane.iter();
    let components = members.flat_map(|it| it.components());
    let missing = missing_pod(report, focus);
    let is_component = |id: &ObjectRef| {
        missing == Some(id) || components.clone().any(|it| matches!(it, Presence::Absent { expected, .. } if expected == id))
    };
    let alarms = report.diagnosis.findings.iter().filter(|it| it.severity > Severity::Info).map(|it| &it.subject);
    // An output without `-n` does not name the namespace of its objects.
    let is_in_namespace = |id: &ObjectRef| {
        id.namespace.is_some() || id.kind.namespaced().unwrap_or_else(|| cluster.others.contains_key(id)) && !id.is_stand_in()
    };
    let faulty = alarms.filter(|it| it.kind != Kind::Pod && is_in_namespace(it)).take(MAX_OTHER_FAULTS);
    let near = focus.objects.iter().find_map(|id| all.find(report, id));
    // A note about custom resources is no reason to draw the first of them.
    let is_note = focus.incident.is_none() && !focus.findings.is_empty();
    let focused = focus.objects.iter().filter(|it| !is_note || it.kind.namespaced().is_some());
    // A comparison also marks the namespaces that came or went. Only one with a finding is a card.
    let is_other_namespace = |id: &ObjectRef| id.kind == Kind::Namespace && report.findings_about(id).next().is_none();
    for id in
        focused.chain(faulty).filter(|it| !matches!(it.kind, Kind::Node | Kind::Cluster) && !is_component(it) && !is_other_namespace(it))
    {
        let found = all.find(report, id).or_else(|| {
            all.unfold(report, id.namespace.as_deref().unwrap_or_default());
            all.find(report, id)
        });
        match found.and_then(|at| all.items.get_mut(at)) {
            Some(item) => item.card.list(id),
            None => {
                let at = all.add_object(report, id, near.filter(|_| focus.has(id)));
                all.items.get_mut(at).into_iter().for_each(|it| it.layer = Layer::Application);
            }
        }
    }
    for id in &focus.found {
        all.unfold(report, id.namespace.as_deref().unwrap_or_default());
        if let Some(item) = all.find(report, id).and_then(|at| all.items.get_mut(at)) {
            item.card.is_found = true;
            item.card.list(id);
        }
    }
}

/// Ranks and colours the cards and arrows.
pub(super) fn mark(all: &mut Inventory, report: &Ranked<'_>, focus: &Focus<'_>) {
    let in_focus: BTreeSet<usize> = focus.objects.iter().flat_map(|id| all.listings.of(id)).collect();
    for (at, item) in all.items.iter_mut().enumerate() {
        if item.is_unique() || in_focus.contains(&at) || focus.request.parts.contains(&item.card.id) {
            item.card.rank = focus.rank(&item.card).or(item.card.rank);
        }
        if item.card.presence == Drawn::NotShown && item.card.state.is_none() && !item.card.objects.iter().any(ObjectRef::is_stand_in) {
            item.card.details.push(words(phrase!("not shown", "未展示")));
        }
    }
    let Some((root, _)) = focus.findings.first() else { return };
    let affected = focus.incident.map_or(&[][..], |it| &it.affected);
    // The focus has only the first objects of a large incident.
    let members = focus.incident.into_iter().flat_map(|it| it.findings()).filter_map(|at| report.diagnosis.findings.get(at));
    let mut is_affected = vec![false; all.items.len()];
    for (place, id) in affected.iter().chain(members.flat_map(Finding::objects)).enumerate() {
        let Some(at) = all.find(report, id) else { continue };
        let Some((item, flag)) = all.items.get_mut(at).zip(is_affected.get_mut(at)) else { continue };
        item.card.rank = item.card.rank.or(Some(focus.objects.len() + place));
        if place < affected.len() {
            *flag = true;
            item.card.health = item.card.health.max(Health::Look);
            item.card.list(id);
        }
    }
    let cause = all.find(report, &root.subject).filter(|_| root.absent_part().is_none());
    for root in std::iter::once(root).chain(&focus.alike).filter(|root| root.severity > Severity::Info && root.absent_part().is_none()) {
        mark_root(all, report, focus, root);
    }
    mark_subjects(all, report, focus);
    add_unreferenced(all, report, focus, cause);
    colour_arrows(all, focus, &is_affected, cause);
    label_calls(all, report, focus);
    let mut ranked: Vec<_> = all.items.iter_mut().filter(|it| it.card.rank.is_some_and(|rank| rank < focus.objects.len())).collect();
    ranked.order_by_key(|it| it.card.rank);
    for item in ranked.into_iter().take(MAX_CALLOUTS) {
        item.callout = callout(&report.cluster, focus, item.holders());
    }
    // Red is for causes. A workload that only suffers from this one is amber, even if none of its pods is ready.
    let call = root.call();
    let callee = call.filter(|call| call.is_callee_at_fault).and_then(|call| all.find(report, &call.to));
    for (at, item) in all.items.iter_mut().enumerate().filter(|(_, item)| item.card.rank.is_some() && item.card.health == Health::Broken) {
        let has_cause =
            item.card.alarms(report).any(|(id, finding)| finding.is_root() && finding.subject == *id && finding.absent_part().is_none());
        if item.card.symbol.is_workload() && item.card.brief.is_none() && !has_cause && ![cause, callee].contains(&Some(at)) {
            item.card.health = Health::Look;
        }
    }
    show_add_ons(all, cause);
}

/// Gives the card of a cause its colour and its words. Peers get the same, because the text does not show which of them failed first.
fn mark_root(all: &mut Inventory, report: &Ranked<'_>, focus: &Focus<'_>, root: &Finding) {
    for id in std::iter::once(&root.subject).chain(root.peers()) {
        let Some(item) = all.find(report, id).and_then(|at| all.items.get_mut(at)) else { continue };
        item.card.health = focus.colour_of_cause();
        item.card.rank = item.card.rank.or(Some(focus.objects.len()));
        item.card.brief = root.root_brief().cloned();
        if *id != root.subject && item.card.presence == Drawn::NotShown {
            item.card.presence = Drawn::Seen;
        }
        // Other pods of the workload may fail in another way, and their STATUS would contradict the large words.
        let Some(pod) = report.cluster.pods.get(id).filter(|pod| pod.is_well() == Some(false)) else { continue };
        let mut replicas = item.card.objects.iter().take(MAX_ENDS).filter_map(|other| report.cluster.pods.get(other));
        if replicas.any(|other| other.is_well() == Some(false) && other.state() != pod.state()) {
            item.card.state = pods::state(pod);
        }
    }
}

/// A card without a state of its own is as bad as the finding about it.
fn mark_subjects(all: &mut Inventory, report: &Ranked<'_>, focus: &Focus<'_>) {
    for (finding, _) in focus.findings.iter().filter(|(finding, _)| finding.severity > Severity::Info) {
        let Some(item) = all.find(report, &finding.subject).and_then(|at| all.items.get_mut(at)) else { continue };
        item.card.health = item.card.health.max(Health::Look);
    }
}

/// Adds the dependencies that only a finding shows: what a pod cannot start without, and the registry of an image.
fn add_unreferenced(all: &mut Inventory, report: &Ranked<'_>, focus: &Focus<'_>, cause: Option<usize>) {
    let is_needed = |symbol: Symbol| matches!(symbol, Symbol::Config | Symbol::Secret | Symbol::Volume);
    let needed = cause.filter(|at| all.items.get(*at).is_some_and(|item| is_needed(item.card.symbol)));
    for (finding, _) in &focus.findings {
        let cards = || finding.objects().take(8).filter_map(|id| all.find(report, id));
        let with = |is_wanted: &dyn Fn(Symbol) -> bool| cards().find(|at| all.items.get(*at).is_some_and(|it| is_wanted(it.card.symbol)));
        let workload = with(&Symbol::is_workload);
        let pair = workload.zip(with(&is_needed));
        let is_of_pod = finding.objects().take(8).any(|id| id.kind == Kind::Pod);
        if let Some((from, to)) = pair.filter(|(from, to)| is_of_pod && all.arrows.iter().all(|it| it.from != *from && it.to != *to)) {
            let arrow = Arrow::known(from, to, finding.title.clone(), None);
            all.arrows.push(Arrow { health: Health::Broken, is_call: false, ..arrow });
        } else if let Some((from, to)) = workload.zip(needed).filter(|(_, to)| all.arrows.iter().all(|arrow| arrow.to != *to)) {
            let arrow = Arrow::known(from, to, phrase!("probably waits for it", "很可能正在等待它"), None);
            all.arrows.push(Arrow { health: Health::Unknown, is_call: false, ..arrow });
        }
    }
    // Workloads that fail alike may use different registries.
    let puller = cause.filter(|_| focus.targets(Site::Registry) && focus.alike.is_empty()).and_then(|at| Some((at, all.items.get(at)?)));
    if let Some((from, item)) = puller.filter(|(_, it)| it.card.symbol.is_workload()) {
        let card = ObjectCard { rank: Some(focus.objects.len()), ..waits::card(Wait::Registry) };
        let registry = Item { layer: item.layer, is_awaited: true, ..Item::new(card, &item.namespace) };
        let (to, fails) = (all.add(registry), phrase!("pull fails", "拉取失败"));
        let arrow = Arrow::known(from, to, fails.clone(), None);
        all.arrows.push(Arrow { health: Health::Broken, label: Some(words(fails)), is_call: false, ..arrow });
    }
}

/// An arrow is red if it leads from a victim to the cause, and amber on the way from there to the entry.
fn colour_arrows(all: &mut Inventory, focus: &Focus<'_>, is_affected: &[bool], cause: Option<usize>) {
    for arrow in all.arrows.iter_mut().filter(|it| it.health < Health::Look) {
        let Some((from, to)) = all.items.get(arrow.from).zip(all.items.get(arrow.to)) else { continue };
        if from.card.rank.is_none() || to.card.rank.is_none() {
            continue;
        }
        let calls_failing = arrow.is_call && is_affected.get(arrow.from) == Some(&true) && to.card.health >= Health::Look;
        let is_joined = from.card.health.max(to.card.health) >= Health::Look && focus.joins(&from.card.objects, &to.card.objects);
        // A finding about many victims names them all, which says nothing about the calls between them.
        let are_peers = from.card.symbol.is_workload()
            && to.card.symbol.is_workload()
            && !to.card.objects.iter().any(|it| it.kind == Kind::Service && focus.has(it));
        let guards = from.card.symbol == Symbol::Guard && cause == Some(arrow.from) && from.card.health >= Health::Look;
        if is_joined && !are_peers || guards || calls_failing && (cause == Some(arrow.to) || to.card.health == Health::Broken) {
            arrow.health = Health::Broken;
        } else if calls_failing {
            arrow.health = Health::Look;
        }
    }
}

/// Says on an arrow why its call fails. The call nearest to the cause is red.
fn label_calls(all: &mut Inventory, report: &Ranked<'_>, focus: &Focus<'_>) {
    for (finding, _) in &focus.findings {
        let Some(call) = finding.call() else { continue };
        let Some((from, to)) = all.find(report, &call.from).zip(all.find(report, &call.to)) else { continue };
        let is_at_cause = [from, to].iter().any(|at| all.items.get(*at).is_some_and(|item| item.card.rank == Some(0)));
        let has_label = all.arrows.iter().any(|arrow| arrow.health == Health::Broken && arrow.label.is_some());
        if from != to && all.arrows.iter().all(|arrow| (arrow.from, arrow.to) != (from, to)) {
            all.arrows.push(Arrow::known(from, to, finding.title.clone(), None));
        }
        let Some(arrow) = all.arrows.iter_mut().find(|arrow| (arrow.from, arrow.to) == (from, to)) else { continue };
        arrow.health = arrow.health.max(Health::Look);
        if is_at_cause && !has_label {
            (arrow.health, arrow.label) = (Health::Broken, Some(words(call.label.clone())));
        }
        // The caller logs the error, but the words of the cause belong on the server that it is about.
        if let Some(caller) = all.items.get_mut(from).filter(|_| call.is_callee_at_fault && finding.root_brief().is_some()) {
            caller.card.brief = None;
        }
        let Some(callee) = all.items.get_mut(to) else { continue };
        callee.card.rank = callee.card.rank.or(Some(focus.objects.len()));
        if call.is_callee_at_fault {
            callee.card.health = callee.card.health.max(if is_at_cause { focus.colour_of_cause() } else { Health::Look });
            callee.card.list(&call.to);
            match finding.root_brief() {
                Some(brief) => callee.card.brief = Some(brief.clone()),
                None if callee.card.brief.is_none() => callee.card.state = Some(words(call.label.clone())),
                None => {}
            }
            callee.card.dots.clear();
        }
    }
}

/// An add-on joins the applications if it is the cause, or if an arrow of the incident ends at it.
fn show_add_ons(all: &mut Inventory, cause: Option<usize>) {
    let failing = all.arrows.iter().filter(|it| it.health >= Health::Look).flat_map(|it| [it.from, it.to]);
    let cause = cause.filter(|at| all.items.get(*at).is_some_and(|it| it.layer == Layer::AddOn || it.callout.is_some()));
    for at in failing.chain(cause).collect::<Vec<_>>() {
        all.items.get_mut(at).into_iter().filter(|it| it.card.rank.is_some()).for_each(|it| it.layer = Layer::Application);
    }
}
