//! What a failing workload calls and what calls it, in any namespace, and when the requests along that path began to fail.

use std::collections::BTreeSet;

use porthole_base::time::Stamp;
use porthole_model::identity::whole_of;

use crate::families::dns::{fails_on_dns, servers};
use crate::prelude::*;
use crate::read::standing::calls::add_callees;
use crate::read::standing::requests::Outage;

pub(super) struct FailingPath<'a> {
    /// The workloads of the subject.
    pub own: Vec<ObjectRef>,
    /// The Services that its failing call needs, directly or through others.
    pub services: BTreeSet<&'a ObjectRef>,
    /// The workloads behind those Services.
    pub callees: Vec<&'a ObjectRef>,
    /// The workloads and routes that send requests to the subject.
    pub callers: Vec<&'a ObjectRef>,
    /// Whether requests or calls fail, as opposed to pods.
    pub has_traffic: bool,
    /// Known only if requests succeeded before.
    pub onset: Option<Stamp>,
}

impl<'a> FailingPath<'a> {
    pub(super) fn of(input: &'a Input<'_>, root: &Candidate) -> Self {
        let graph = &input.graph;
        let mut own = vec![whole_of(input, &root.subject)];
        own.extend(graph.selected_workloads(input, &root.subject).into_iter().map(|workload| workload.id.clone()));
        let needs_dns = fails_on_dns(input, root);
        let has_traffic = needs_dns || root.call.is_some() || root.quotes(input).any(|message| message.harm.is_some());
        if !has_traffic {
            return Self { own, services: BTreeSet::new(), callees: Vec::new(), callers: Vec::new(), has_traffic, onset: None };
        }
        let mut services = root.call.iter().flat_map(|call| &call.to).filter_map(|id| Some(&graph.spec(id)?.id)).collect();
        add_callees(input, &mut services);
        let callees = services.iter().flat_map(|service| graph.selected_workloads(input, service)).map(|workload| &workload.id);
        let mut callees: Vec<&ObjectRef> = callees.filter(|workload| !own.contains(workload)).collect();
        if needs_dns {
            // The lookup has failed before the call, so its target is not on the path.
            callees = servers(input).into_iter().filter_map(|pod| graph.workload_of(input, &pod.id)).map(|workload| &workload.id).collect();
        }
        let dependents = graph.dependents(graph.services_behind(input, &root.subject));
        let callers: Vec<&ObjectRef> = dependents.into_iter().map(|dependent| &dependent.reference.from).collect();
        let is_near = |outage: &&Outage<'_>| outage.subject.namespace == root.subject.namespace || callers.contains(&&outage.workload);
        let onset = input.outages.iter().filter(is_near).filter_map(Outage::onset).min();
        Self { own, services, callees, callers, has_traffic, onset }
    }
}
