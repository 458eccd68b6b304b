//! What depends on a Service, up to the hosts that users visit.

use std::collections::{BTreeSet, VecDeque};

use porthole_base::kind::Kind;

use crate::cluster::Cluster;
use crate::graph::Graph;
use crate::graph::reference::{Reference, Relation};
use crate::object_ref::ObjectRef;
use crate::spec::Node;

/// A call or a route that depends on a failed Service.
pub struct Dependent<'a> {
    pub reference: &'a Reference,
    /// Number of calls between its Service and the failed one.
    pub distance: usize,
}

impl Graph {
    /// The calls and routes that lead to these Services, directly or through other workloads, the nearest first.
    pub fn dependents<'a>(&'a self, services: impl IntoIterator<Item = &'a ObjectRef>) -> Vec<Dependent<'a>> {
        let mut seen: BTreeSet<&ObjectRef> = services.into_iter().collect();
        let mut open: VecDeque<(&ObjectRef, usize)> = seen.iter().map(|id| (*id, 0)).collect();
        let mut found = Vec::new();
        while let Some((service, distance)) = open.pop_front() {
            for reference in
                self.references_to(service).filter(|it| matches!(it.relation, Relation::Calls | Relation::Connects | Relation::Routes))
            {
                // The members of a cluster, such as a database, call their own Service.
                if self.services_of(&reference.from).any(|own| own == service) {
                    continue;
                }
                found.push(Dependent { reference, distance });
                open.extend(self.services_of(&reference.from).filter(|id| seen.insert(id)).map(|id| (id, distance + 1)));
            }
        }
        found
    }

    /// The Services that select one of [`Self::workloads`].
    pub fn services_of(&self, workload: &ObjectRef) -> impl Iterator<Item = &ObjectRef> + use<'_> {
        self.references_to(workload).filter(|it| it.relation == Relation::Selects && it.from.kind == Kind::Service).map(|it| &it.from)
    }

    /// The Services that an object is, or that select its pods.
    pub fn services_behind<'a>(&'a self, cluster: &'a Cluster, id: &ObjectRef) -> Vec<&'a ObjectRef> {
        match id.kind {
            Kind::Service => self.spec(id).map(|it| &it.id).into_iter().collect(),
            _ => self.workload_of(cluster, id).into_iter().flat_map(|it| self.services_of(&it.id)).collect(),
        }
    }

    /// Whether the text shows that a Service has no ready pod.
    pub fn is_down(&self, cluster: &Cluster, service: &ObjectRef) -> bool {
        let mut pods = self.selected_pods(cluster, service).peekable();
        let none_is_ready = pods.peek().is_some() && pods.all(|pod| pod.is_ready() == Some(false));
        none_is_ready || cluster.others.get(service).is_some_and(|it| cluster.no_endpoints(it).is_some())
    }

    /// Whether a dump shows that the selector of a Service matches no pod. A dump has no endpoints, but it has all pods.
    pub fn has_no_pods(&self, cluster: &Cluster, service: &ObjectRef) -> bool {
        !cluster.scope.dumps.is_empty() && self.selection(service).is_some() && self.selected_pods(cluster, service).next().is_none()
    }

    /// The hosts for which a route sends requests along this reference.
    pub fn hosts(&self, reference: &Reference) -> Vec<&str> {
        let Some(route) = self.spec(&reference.from).filter(|_| reference.relation == Relation::Routes) else { return Vec::new() };
        let rules = route.root.select("spec.rules.*").into_iter().filter(|rule| contains(rule, &reference.field));
        let hosts =
            rules.filter_map(|rule| rule.get("host")).chain(route.root.select("spec.hostnames|hosts.*")).chain(route.root.at("spec.host"));
        hosts.filter_map(Node::literal).filter(|host| host.contains('.')).collect()
    }

    /// The path and the share of the requests that a route sends along a reference, as `/api 95%`. Empty if it sends all of them.
    pub fn route_share(&self, reference: &Reference) -> String {
        let Some(route) = self.spec(&reference.from).filter(|_| reference.relation == Relation::Routes) else { return String::new() };
        let mut rules = route.root.select("spec.rules.*.http.paths.*").into_iter().chain(route.root.select("spec.rules|http.*"));
        let Some(rule) = rules.find(|rule| contains(rule, &reference.field)) else { return String::new() };
        let paths = rule.get("path").into_iter().chain(rule.select("matches|match.*.path|uri.value|prefix|exact"));
        let path = paths.filter_map(Node::literal).find(|path| *path != "/").map(str::to_owned);
        // The default weight is 1 in the Gateway API, and 0 in Istio.
        let default = i64::from(rule.get("backendRefs").is_some());
        let weight = |backend: &Node| backend.get("weight").and_then(Node::int).unwrap_or(default).clamp(0, 1_000_000);
        let backends = rule.select("backendRefs|route.*");
        let total: i64 = backends.iter().map(|backend| weight(backend)).sum();
        let own = backends.iter().find(|backend| contains(backend, &reference.field)).filter(|_| backends.len() > 1 && total > 0);
        path.into_iter().chain(own.map(|backend| format!("{}%", 100 * weight(backend) / total))).collect::<Vec<_>>().join(" ")
    }
}

fn contains(node: &Node, field: &Node) -> bool {
    node == field || node.children().iter().any(|it| contains(it, field))
}
