//! The connections that the records of the drawn components name. They hold in general, so they are dotted.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_explain::components::peer;
use porthole_model::part::PartId;
use porthole_model::records::record;

use crate::diagram::card::ObjectCard;
use crate::diagram::chips::words;
use crate::diagram::map::arrows::Arrow;
use crate::diagram::map::inventory::{Inventory, Item};
use crate::diagram::wires::Wire;
use crate::scene::{Health, Symbol};

pub(super) const API_SERVER: &str = "kube-apiserver";
/// With more workloads for one record, the record does not say which of them is called.
const MAX_TARGETS: usize = 2;

/// Joins the `members`. With `outside`, the other things that they connect to become members too.
pub(super) fn connect(all: &mut Inventory, members: &mut Vec<usize>, outside: bool) {
    let mut by_record: BTreeMap<(String, &str), Vec<usize>> = BTreeMap::new();
    for (at, item) in
        members.iter().filter_map(|at| Some((*at, all.items.get(*at)?))).filter(|(_, item)| !item.has_finished() && !item.is_hook)
    {
        if let Some(record) = item.card.record {
            by_record.entry((item.namespace.clone(), record.id)).or_default().push(at);
        }
    }
    let mut joined: BTreeSet<(usize, usize)> = all.arrows.iter().map(|arrow| (arrow.from, arrow.to)).collect();
    let mut peers: BTreeMap<&str, usize> = BTreeMap::new();
    for ((namespace, id), callers) in &by_record {
        let Some(own) = record(id) else { continue };
        // Nearly every part calls the API server, which would hide the other arrows.
        for id in own.peers.split_whitespace().filter(|id| *id != API_SERVER) {
            let targets = match by_record.get(&(namespace.clone(), id)) {
                Some(targets) if targets.len() <= MAX_TARGETS => targets.clone(),
                None if outside && record(id).is_none() => vec![*peers.entry(id).or_insert_with(|| add_peer(all, members, id))],
                _ => continue,
            };
            let pairs = callers.iter().flat_map(|from| targets.iter().map(move |to| (*from, *to)));
            for (from, to) in pairs.filter(|(from, to)| from != to && joined.insert((*from, *to))) {
                all.arrows.push(arrow(from, to, Health::Unknown, phrase!("typical connection", "通常的连接")));
            }
        }
    }
}

/// Adds the API server if a part of a product calls it, and returns the one arrow that leads there from the product's frame.
pub(super) fn call_api_server(all: &mut Inventory, parts: &[usize], members: &mut Vec<usize>, frame: &PartId) -> Option<Wire> {
    parts.iter().filter_map(|at| all.items.get(*at)?.card.record).find(|record| record.talks_to(API_SERVER))?;
    let at = add_peer(all, members, API_SERVER);
    let purpose = Some(words(phrase!("typical connection", "通常的连接")));
    Some(Wire { purpose, ..Wire::new(frame, &all.items.get(at)?.card.id, Health::Unknown) })
}

/// A failing webhook is called by the API server.
pub(super) fn call_webhook(all: &mut Inventory, members: &mut Vec<usize>) {
    let is_webhook = |item: &Item| item.card.is_faulty() && matches!(&item.card.id, PartId::Pod(id) if id.kind.name().contains("Webhook"));
    let Some(to) = members.iter().copied().find(|at| all.items.get(*at).is_some_and(|item| is_webhook(item))) else { return };
    let from = add_peer(all, members, API_SERVER);
    all.arrows.push(arrow(from, to, Health::Broken, phrase!("calls the webhook before it stores an object", "保存对象之前调用该 Webhook")));
}

fn arrow(from: usize, to: usize, health: Health, purpose: Phrase) -> Arrow {
    Arrow { from, to, health, label: None, purpose: words(purpose), is_call: false }
}

pub(super) fn peer_id(product: &str) -> PartId {
    PartId::component(product, "")
}

fn add_peer(all: &mut Inventory, members: &mut Vec<usize>, id: &str) -> usize {
    let mut name = peer(id).unwrap_or_default();
    name.en = name.en.trim_start_matches("the ").trim_start_matches("an ").to_owned();
    let (product, symbol) = match id {
        "pods" => ("pod", Symbol::Workload),
        "container-runtime" => ("runtime", Symbol::Node),
        _ => (id, Some(Symbol::of_product(id)).filter(|symbol| *symbol != Symbol::Other).unwrap_or(Symbol::Outside)),
    };
    let at = all.add(Item { is_outside: true, ..Item::new(ObjectCard::new(peer_id(product), words(name), symbol), "") });
    members.push(at);
    at
}
