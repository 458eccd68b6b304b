//! Autoscalers and disruption budgets → the workloads that they apply to.

use crate::base::kind::Kind;
use crate::compat::selectors::matches;
use crate::layout::card::Card;
use crate::layout::health::{Ranked, object_health};
use crate::layout::objects::object_ref;
use crate::layout::scene::{Caption, Drawn, Health};
use crate::model::cluster::Other;
use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;
use crate::model::pod::Pod;
use crate::model::query::pdb;

/// An autoscaler's card and its target.
pub fn scaler(report: &Ranked<'_>, it: &Other) -> (Card, Option<ObjectRef>) {
    let word = |names: &[&str]| it.field(names).map(|it| it.value.clone()).unwrap_or_default();
    let least = word(&["MINPODS", "Min replicas", "spec.minReplicas"]);
    let scales = Caption::Scales {
        least: if least.is_empty() { "1".to_owned() } else { least },
        most: word(&["MAXPODS", "Max replicas", "spec.maxReplicas"]),
        now: word(&["REPLICAS", "status.currentReplicas"]),
    };
    let reference = word(&["REFERENCE", "Reference"]);
    let (kind, name) = match reference.split_once('/') {
        Some((kind, name)) => (kind.to_owned(), name.to_owned()),
        None => (word(&["spec.scaleTargetRef.kind"]), word(&["spec.scaleTargetRef.name"])),
    };
    let target = (!name.is_empty()).then(|| object_ref(Kind::parse(&kind), it.id.namespace.as_deref(), &name));
    let captions = std::iter::once(scales).chain(it.field(&["TARGETS"]).map(|it| Caption::Verbatim(it.value.clone()))).collect();
    (card(report, it, captions), target)
}

/// A budget's card.
pub fn budget(report: &Ranked<'_>, it: &Other) -> Card {
    let allowed = it.field(&["ALLOWED DISRUPTIONS", "ALLOWED-DISRUPTIONS", "Status.Allowed disruptions", "status.disruptionsAllowed"]);
    let title = allowed.and_then(|it| it.value.parse().ok()).map_or_else(|| Caption::Name(it.id.name.clone()), Caption::Disruptions);
    let demand = [
        ("minAvailable", ["MIN AVAILABLE", "Min available", "spec.minAvailable"]),
        ("maxUnavailable", ["MAX UNAVAILABLE", "Max unavailable", "spec.maxUnavailable"]),
    ];
    let demand = demand.iter().find_map(|(word, names)| {
        let value = &it.field(names).filter(|it| it.value != "N/A")?.value;
        Some(Caption::Verbatim(format!("{word} {value}")))
    });
    card(report, it, std::iter::once(title).chain(demand).collect())
}

fn card(report: &Ranked<'_>, it: &Other, captions: Vec<Caption>) -> Card {
    Card {
        health: object_health(report, &it.id, Health::Ok),
        objects: vec![it.id.clone()],
        ..Card::new(PartId::Pod(it.id.clone()), captions)
    }
}

/// Whether a budget applies to a workload with these pods, and how that is known: by selector and labels if both are shown, else by name.
pub fn guards(budget: &Other, workload: &str, pod: Option<&Pod>) -> Option<Drawn> {
    let pairs = pdb::selector(budget);
    match pod.filter(|it| !pairs.is_empty() && !it.labels.is_empty()) {
        Some(pod) => matches(pod, &pairs).then_some(Drawn::Seen),
        None => (budget.id.name == workload).then_some(Drawn::Inferred),
    }
}
