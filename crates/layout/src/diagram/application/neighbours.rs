//! What leads to the drawn pod, and what it needs.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_diagnose::result::finding::Severity;
use porthole_explain::incident::dependencies::missing;
use porthole_explain::incident::wait::Wait;
use porthole_model::graph::Relation;
use porthole_model::identity::groups::workloads_in;
use porthole_model::identity::whole_of;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_model::rollout::{Rollouts, revision_of};
use porthole_model::spec::{Node, Selector};

use crate::diagram::application::containers::{cannot_pull, containers};
use crate::diagram::application::panel::Panel;
use crate::diagram::application::subject::Subject;
use crate::diagram::card::ObjectCard;
use crate::diagram::chips::words;
use crate::diagram::map::arrows::Arrow;
use crate::diagram::map::cards::object;
use crate::diagram::map::inventory::Item;
use crate::diagram::map::waits;
use crate::diagram::wires::Wire;
use crate::health::Readiness;
use crate::objects::{pod_image, template_image};
use crate::scene::{Caption, Drawn, Health, Mismatch, Setting, Symbol};

const MAX_REVISIONS: usize = 3;
const MAX_CHANGES: usize = 2;

pub(super) fn wire(from: &PartId, to: &PartId, health: Health, words: Phrase) -> Wire {
    Wire { purpose: Some(Caption::Reference { words, proof: None }), ..Wire::new(from, to, health) }
}

/// The wire for an arrow of the map.
fn along(arrow: &Arrow, from: &PartId, to: &PartId) -> Wire {
    Wire { purpose: Some(arrow.purpose.clone()), ..Wire::new(from, to, arrow.health) }
}

/// Its callers and entries, its Services, and its workload.
pub(super) fn incoming(subject: &Subject<'_>) -> Vec<Panel> {
    let services: Vec<Panel> =
        subject.item.card.objects.iter().filter(|id| id.kind == Kind::Service).map(|id| service(subject, id)).collect();
    let mut panels = Vec::new();
    for arrow in subject.inventory.arrows.iter().filter(|arrow| subject.inventory.items.get(arrow.to).is_some_and(|item| item.is_open)) {
        let Some(item) = subject.inventory.items.get(arrow.from) else { continue };
        let to = match services.as_slice() {
            [only] if arrow.is_call && item.card.symbol != Symbol::Service => only.card.id.clone(),
            _ => subject.part(""),
        };
        panels.push(Panel { wire: Some(along(arrow, &item.card.id, &to)), ..of_item(item) });
    }
    panels.into_iter().chain(services).chain(workload(subject)).collect()
}

fn of_item(item: &Item) -> Panel {
    Panel { settings: both_ends(item), ..Panel::new(item.card.clone()) }
}

/// What the broken reference of a card expects, and what exists.
fn both_ends(item: &Item) -> Vec<Setting> {
    let ends = item.callout.iter().flat_map(Mismatch::ends);
    ends.map(|end| Setting::new(end.label.clone(), &end.value).failing_if(true)).collect()
}

/// Whether the broken reference of the card is that of this Service.
fn is_miswired(subject: &Subject<'_>, service: &ObjectRef) -> bool {
    service.kind == Kind::Service
        && subject.report.findings_about(service).any(|finding| finding.subject == *service)
        && subject.item.callout.is_some()
}

fn service(subject: &Subject<'_>, id: &ObjectRef) -> Panel {
    let mut panel = Panel::new(object(subject.report, id));
    // The settings of a Service do not matter to a fault that begins in its pods.
    if let Some(spec) = subject.report.cluster.graph.spec(id).filter(|_| !subject.is_cause) {
        let ports = spec
            .service_ports()
            .into_iter()
            .map(|port| [Some(port.number), port.target].into_iter().flatten().filter_map(Node::text).collect::<Vec<_>>().join(" → "));
        panel.settings.push(Setting::new(phrase!("Ports", "端口"), ports.collect::<Vec<_>>().join(", ")));
        panel.settings.extend(
            spec.root.at("spec.selector").map(|labels| Setting::new(phrase!("Selector", "选择器"), Selector::new(labels).to_string())),
        );
        panel.settings.retain(|setting| !setting.value.en.is_empty());
    }
    // The Service shares the card of its workload on the other levels.
    let brief = subject.item.card.brief.as_ref().filter(|_| !subject.is_cause);
    let is_cause = |brief: &&Phrase| subject.report.findings_about(id).any(|root| root.subject == *id && root.root_brief() == Some(*brief));
    let cause = brief.filter(is_cause);
    let health = if is_miswired(subject, id) {
        (panel.settings, panel.card.health) = (both_ends(subject.item), Health::Broken);
        Health::Broken
    } else if subject.item.namesakes.contains(id) {
        panel.card.details.push(words(phrase!("joined by name", "按名称推断")));
        if subject.is_cause
            && (subject.is_listed_whole() || subject.item.holder.as_ref().is_some_and(|id| id.kind != Kind::Pod))
            && subject.item.card.count.ready == 0
            && subject.item.card.lacks_pods()
        {
            (panel.card.health, panel.card.state) = (Health::Look, Some(words(phrase!("probably no ready pod", "很可能没有就绪 Pod"))));
        }
        Health::Unknown
    } else {
        Health::Ok
    };
    panel.card.brief = cause.cloned();
    panel.card.explain_colour(subject.report);
    Panel {
        wire: Some(wire(&panel.card.id, &subject.part(""), health, phrase!("sends requests to its pods", "把请求转发给它的 Pod"))),
        ..panel
    }
}

/// The owner with its revisions and its last change; `None` for a single pod without one.
fn workload(subject: &Subject<'_>) -> Option<Panel> {
    let (item, cluster) = (subject.item, &subject.report.cluster);
    let objects: Vec<ObjectRef> = item.card.objects.iter().filter(|id| id.kind != Kind::Service).cloned().collect();
    let owner = objects.iter().find(|id| id.kind != Kind::Pod).cloned().unwrap_or_else(|| whole_of(cluster, subject.id));
    let is_drawn_apart = missing(subject.said()).is_some_and(|(.., key)| key.is_none());
    let mut settings =
        if item.card.objects.iter().any(|id| is_miswired(subject, id)) || is_drawn_apart { Vec::new() } else { both_ends(item) };
    if owner.kind == Kind::Pod && objects.len() < 2 && settings.is_empty() {
        return None;
    }
    let is_listed = cluster.others.contains_key(&owner);
    let id = if is_listed { PartId::Pod(owner.clone()) } else { subject.part("owner") };
    let mut card = ObjectCard::new(id, item.card.name.clone(), item.card.symbol);
    // Several pods whose owner the text does not show have no kind.
    if owner.kind != Kind::Pod || objects.len() < 2 {
        card.details.push(Caption::Verbatim(owner.kind.short_name().to_owned()));
    }
    if subject.pod.is_none() {
        let declared = item.card.details.iter().filter(|detail| matches!(detail, Caption::Verbatim(_)) && !card.details.contains(detail));
        card.details.extend(declared.cloned().collect::<Vec<_>>());
    }
    // One described pod says nothing about the others.
    if is_listed || item.card.count.all > 1 || subject.is_listed_whole() {
        (card.health, card.count) = (item.card.health, item.card.count);
        card.state = item.card.state.clone().filter(|_| subject.pod.is_none() || !card.lacks_pods());
    }
    card.objects = objects;
    if card.state.is_none() && !card.lacks_pods() {
        card.explain_colour(subject.report);
    }
    settings.extend(revisions(subject));
    for change in Rollouts::new(cluster).of(&owner).into_iter().flat_map(|rollout| &rollout.differences).take(MAX_CHANGES) {
        let Some([before, after]) = change.values().map(|values| values.map(|value| value.unwrap_or("–"))) else { continue };
        let label = phrase!("Changed {field}", "{field} 已变更", field = change.field);
        settings.push(
            Setting::new(label, format!("{before} → {after}")).failing_if(change.after.iter().any(|value| subject.is_quoted(value.span))),
        );
    }
    let wire = Some(wire(&card.id, &subject.part(""), Health::Ok, phrase!("owns", "管理")));
    Some(Panel { card, settings, wire })
}

/// The `ReplicaSets` of a rollout, each with its ready pods and its image.
fn revisions(subject: &Subject<'_>) -> Vec<Setting> {
    let drafts = workloads_in(&subject.report.cluster, subject.id.namespace.as_deref().unwrap_or_default());
    let Some(draft) = subject.item.position.and_then(|at| drafts.values().nth(at)) else { return Vec::new() };

    let newest = draft.sets.values().filter_map(|set| set.listed.and_then(revision_of)).max();
    let mut all = Vec::new();
    for ((_, name), set) in
        draft.sets.iter().filter(|((kind, _), set)| *kind == Kind::ReplicaSet && !set.pods.is_empty()).take(MAX_REVISIONS)
    {
        let count = Readiness::of(subject.report, set.pods.iter().copied());
        let image = set.pods.iter().find_map(|pod| pod_image(pod)).or_else(|| set.listed.and_then(template_image)).unwrap_or_default();
        let label = match set.listed.and_then(revision_of) {
            Some(number) if Some(number) == newest => phrase!("New", "新版本"),
            Some(_) => phrase!("Old", "旧版本"),
            None => phrase!("Revision {hash}", "版本 {hash}", hash = name.rsplit('-').next().unwrap_or(name)),
        };
        let value =
            phrase!("{ready} of {all} ready {image}", "{ready}/{all} 就绪 {image}", ready = count.ready, all = count.all, image = image);
        all.push(Setting::worded(label, value).failing_if(count.ready + count.unknown == 0));
    }
    if all.len() > 1 { all } else { Vec::new() }
}

/// Its registry, its configuration and volumes, and what it calls.
pub(super) fn needed(subject: &Subject<'_>) -> Vec<Panel> {
    let (mut panels, frame) = (Vec::new(), subject.part(""));
    for arrow in subject.inventory.arrows.iter().filter(|arrow| subject.inventory.items.get(arrow.from).is_some_and(|item| item.is_open)) {
        let Some(item) = subject.inventory.items.get(arrow.to) else { continue };
        let mut panel = of_item(item);
        if let Some(why @ Caption::Words(_)) = &arrow.label {
            panel.card.state = Some(why.clone());
        }
        if item.card.objects.is_empty() {
            name_registry(subject, &mut panel.card);
        }
        panel.settings.extend(keys(subject, item));
        panel.wire = Some(along(arrow, &frame, &item.card.id));
        panels.push(panel);
    }
    if let Some((kind, name, key)) = missing(subject.said()) {
        let id = ObjectRef { kind, namespace: subject.id.namespace.clone(), name: name.to_owned() };
        let lack = key.map_or_else(|| phrase!("does not exist", "不存在"), |key| phrase!("has no key {key}", "没有键 {key}", key = key));
        let presence = if key.is_some() { Drawn::Seen } else { Drawn::Absent };
        let card = ObjectCard { health: Health::Broken, presence, state: Some(words(lack.clone())), ..object(subject.report, &id) };
        panels.retain(|panel| panel.card.id != card.id);
        panels.insert(0, Panel { wire: Some(wire(&frame, &card.id, Health::Broken, lack)), ..Panel::new(card) });
        if let Some(near) = near_match(subject, &id) {
            panels.retain(|panel| panel.card.id != near.card.id);
            panels.insert(1, near);
        }
    }
    if subject.refusal().is_none() && panels.iter().filter_map(|panel| panel.wire.as_ref()).all(|wire| wire.health != Health::Broken) {
        panels.splice(..0, awaited(subject));
    }
    panels
}

/// What the pod waits for, if the text does not have it. A volume or a ConfigMap that it names has a panel of its own.
fn awaited(subject: &Subject<'_>) -> Vec<Panel> {
    let (report, frame) = (subject.report, subject.part(""));
    let Some(pod) = subject.pod.as_deref() else { return Vec::new() };
    let Some(finding) = report.findings_about(&pod.id).find(|finding| finding.severity > Severity::Info) else { return Vec::new() };
    let mut panels = Vec::new();
    for (wait, is_shown) in Wait::of(&report.cluster, pod, finding) {
        if wait == Wait::Scheduler || pod.containers.is_empty() {
            let card = waits::card(wait);
            let health = if is_shown { Health::Look } else { Health::Unknown };
            panels.push(Panel { wire: Some(wire(&frame, &card.id, health, waits::purpose(is_shown))), ..Panel::new(card) });
        }
    }
    panels
}

/// The object that the incident quotes beside a missing one.
fn near_match(subject: &Subject<'_>, missing: &ObjectRef) -> Option<Panel> {
    let near = subject
        .report
        .cluster
        .graph
        .of_kind(missing.kind.name())
        .iter()
        .find(|spec| spec.id != *missing && subject.is_quoted(spec.span))?;
    let mut card = object(subject.report, &near.id);
    card.state = Some(words(if near.id.name == missing.name {
        phrase!("exists in {namespace}", "存在于 {namespace}", namespace = near.namespace()?)
    } else {
        phrase!("exists, similar name", "存在，名称相近")
    }));
    Some(Panel::new(card))
}

/// The keys that the pod reads from a ConfigMap or a Secret.
fn keys(subject: &Subject<'_>, target: &Item) -> Option<Setting> {
    let references = subject.report.cluster.graph.references_from(subject.item.holder.as_ref()?).iter();
    let to_target = references.filter(|reference| reference.relation == Relation::Needs && target.card.objects.contains(&reference.wanted));
    let mut seen = BTreeSet::new();
    let keys: Vec<&str> = to_target.flat_map(|reference| &reference.keys).filter_map(Node::text).filter(|key| seen.insert(*key)).collect();
    (!keys.is_empty()).then(|| Setting::new(phrase!("Keys", "键"), keys.join(", ")))
}

/// An image without a host comes from the runtime's default registry, which the text does not show.
fn name_registry(subject: &Subject<'_>, card: &mut ObjectCard) {
    let image = containers(subject).into_iter().find(|container| cannot_pull(subject, container)).and_then(|container| container.image);
    let host = image.as_ref().and_then(|image| image.value.split_once('/')).map(|(host, _)| host).filter(|host| host.contains(['.', ':']));
    if let Some(host) = host {
        card.details = vec![std::mem::replace(&mut card.name, Caption::Name(host.to_owned()))];
    }
}
