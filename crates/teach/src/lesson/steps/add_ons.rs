//! A step for each of the cluster's most important add-ons, from its record.

use std::collections::BTreeMap;

use porthole_base::i18n::Phrase;
use porthole_explain::panel::explain;
use porthole_model::component::Role;
use porthole_model::part::PartId;
use porthole_model::records::{Record, record};
use porthole_session::report::Report;

use crate::lesson::case::Case;
use crate::lesson::parts::parts;
use crate::lesson::steps::{MAX_LINES, joined, step};
use crate::lesson::{Covered, Step};

/// What requests and pods depend on comes first.
const ROLES: [Role; 9] = [
    Role::LoadBalancer,
    Role::Ingress,
    Role::Storage,
    Role::Mesh,
    Role::Metrics,
    Role::Autoscaling,
    Role::Delivery,
    Role::Security,
    Role::Monitoring,
];
/// A class has time for no more.
const MAX_STEPS: usize = 4;

pub(super) fn steps(report: &Report) -> Vec<Step> {
    // The product with most pods stands for its role, because the others are often its helpers.
    let products = ROLES.into_iter().filter_map(|role| {
        let mut pods: BTreeMap<&str, usize> = BTreeMap::new();
        for component in report.cluster.pods_of(role).filter(|pod| !pod.is_done()).filter_map(|pod| pod.component.as_ref()) {
            *pods.entry(&component.product).or_default() += 1;
        }
        Some(pods.into_iter().rev().max_by_key(|(_, count)| *count)?.0)
    });
    products.filter_map(|product| step_about(report, record(product)?)).take(MAX_STEPS).collect()
}

fn step_about(report: &Report, record: &Record) -> Option<Step> {
    let state = explain(report, &PartId::Product(record.id.to_owned()));
    let mut covered = vec![Covered::new(record.without.phrase(), Vec::new())];
    if !state.state.is_empty() {
        covered.push(Covered::new(joined(state.state.iter().take(2)), state.evidence.into_iter().take(MAX_LINES).collect()));
    }
    Some(Step {
        id: record.id.to_owned(),
        title: Phrase::untranslated(record.name),
        screen: vec![record.does.phrase()],
        covered,
        read_on: vec![record.id.to_owned()],
        ..step("add-on", Case::new().with("name", record.name), parts(&report.cluster, record.id))?
    })
}
