//! The requests that a cluster can get, and what blocks each step of one.

use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_catalogue::schema::{Site, Tag};
use porthole_diagnose::result::finding::Severity;
use porthole_explain::journey::Actor;
use porthole_explain::whatif::failure::What;
use porthole_explain::whatif::survivors::Survivors;
use porthole_model::cluster::{Cluster, Other};
use porthole_model::component::Role;
use porthole_model::graph::{Reference, Relation};
use porthole_model::identity::{backends, is_dns_service, whole_of};
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::pods::on_lost_node;
use porthole_model::query::services::is_external_name;
use porthole_session::report::Report;

use crate::lesson::case::Input;
use crate::lesson::journeys::faults::{Fault, Faults, Obstacle};
use crate::lesson::questions::services::{behind, is_headless};

/// Where a request begins. `None` stands for an object that the text does not show.
#[derive(Clone, Copy)]
pub(super) enum Start<'a> {
    Route(Option<&'a ObjectRef>),
    /// The type of a Service that is reachable from outside.
    Exposed(&'a str),
    Caller(Option<&'a ObjectRef>),
}

/// A Service with what is before and behind it.
#[derive(Clone)]
pub(super) struct Target<'a> {
    pub start: Start<'a>,
    /// The field in which the route or the caller names the Service.
    reference: Option<&'a Reference>,
    pub service: Option<&'a Other>,
    /// Those that work come first.
    pub pods: Vec<&'a Pod>,
    workloads: Vec<ObjectRef>,
    /// What fails behind the Service. It is the same for all callers, and each of them may add a fault that names the Service.
    backend_fault: Option<Fault<'a>>,
}

/// What all requests to one cluster share.
pub(super) struct Network<'a> {
    report: &'a Report,
    cluster: &'a Cluster,
    survivors: &'a Survivors<'a>,
    faults: Faults<'a>,
    /// Why no ingress controller has an address, if so.
    no_address: Option<Fault<'a>>,
    dns_outage: Option<Fault<'a>>,
}

impl<'a> Target<'a> {
    /// The usual path, for a text without Services.
    pub(crate) const USUAL: Self =
        Self { start: Start::Route(None), reference: None, service: None, pods: Vec::new(), workloads: Vec::new(), backend_fault: None };

    pub(crate) fn has_entry(&self) -> bool {
        !matches!(self.start, Start::Caller(_))
    }

    /// The same Service, reached through a route or a call.
    fn through(&self, reference: &'a Reference) -> Option<Self> {
        let start = match reference.relation {
            // Webhooks and aggregated APIs route to Services too, but serve no user.
            Relation::Routes if reference.from.namespace.is_some() || reference.from.kind == Kind::Ingress => {
                Start::Route(Some(&reference.from))
            }
            Relation::Calls | Relation::Connects => Start::Caller(Some(&reference.from)),
            _ => return None,
        };
        Some(Self { start, reference: Some(reference), ..self.clone() })
    }

    /// Whether a fault is about this Service, and not about another that the route or the caller names.
    fn is_meant_by(&self, fault: &Fault<'_>) -> bool {
        let mut fields = self.reference.into_iter().flat_map(|reference| std::iter::once(&reference.field).chain(&reference.port));
        self.service.is_some_and(|service| fault.names(&service.id))
            || fields.any(|field| fault.finding.evidence.iter().any(|proof| field.has_line(proof.span)))
    }
}

impl<'a> Network<'a> {
    pub(crate) fn new(report: &'a Report, survivors: &'a Survivors<'a>) -> Self {
        let cluster = &report.cluster;
        let mut network = Self { report, cluster, survivors, faults: Faults::new(report), no_address: None, dns_outage: None };
        let entries = cluster.others_of(&Kind::Service).filter(|service| exposure(service).is_some() && network.is_of_controller(service));
        let faults: Option<Vec<Fault<'a>>> = entries.map(|service| network.address_fault(service)).collect();
        network.no_address = faults.and_then(|faults| faults.first().copied());
        network.dns_outage = network.faults.all().iter().copied().find(|fault| network.stops_dns(fault));
        network
    }

    /// Every request to an application that the text shows.
    pub(crate) fn targets(&self) -> Vec<Target<'a>> {
        let graph = &self.cluster.graph;
        let mut targets = Vec::new();
        for service in self.cluster.others_of(&Kind::Service).filter(|service| self.is_of_application(service)) {
            let mut pods = behind(&Input { report: self.report, cluster: self.cluster, seed: 0 }, service);
            pods.sort_by_key(|pod| !self.works(pod));
            let start = exposure(service).map_or(Start::Caller(None), Start::Exposed);
            let workloads = backends(self.cluster, &service.id).workloads;
            let backend_fault = self.backend_fault(service, &pods, &workloads);
            let direct = Target { start, reference: None, service: Some(service), pods, workloads, backend_fault };
            let referred: Vec<Target<'a>> = graph.references_to(&service.id).filter_map(|reference| direct.through(reference)).collect();
            targets.push(direct);
            targets.extend(referred);
        }
        // A route or a call can fail although its Service is not in the text, or because of that.
        let loose = graph.references().iter().filter(|reference| reference.wanted.kind == Kind::Service && reference.targets.is_empty());
        let routes = self.cluster.others_of(&Kind::Ingress).filter(|route| graph.references_from(&route.id).is_empty());
        let routes = routes.map(|route| Target { start: Start::Route(Some(&route.id)), ..Target::USUAL });
        let is_blocked = |target: &Target<'a>| match target.start {
            Start::Caller(Some(caller)) => self.call_fault(target, caller, Actor::Dns).is_some(),
            _ => [Actor::Entry, Actor::Service].into_iter().any(|to| self.obstacle(target, to).is_some()),
        };
        targets.extend(loose.filter_map(|reference| Target::USUAL.through(reference)).chain(routes).filter(is_blocked));
        targets
    }

    /// What keeps a request from reaching a part of its path.
    pub(crate) fn obstacle(&self, target: &Target<'a>, to: Actor) -> Option<Obstacle> {
        let fault = match (to, target.start) {
            (Actor::Entry, Start::Route(route)) => return self.entry_obstacle(route),
            (Actor::Entry, Start::Exposed(_)) => self.address_fault(target.service?),
            (Actor::Service, Start::Route(route)) => self.route_fault(target, route?),
            (Actor::Service, Start::Caller(caller)) => self.call_fault(target, caller?, to),
            (Actor::Backend, _) => return self.backend_obstacle(target),
            (Actor::Dns, _) => return self.dns_obstacle(target),
            _ => None,
        };
        fault.map(Fault::obstacle)
    }

    /// The pods of a lost node keep their last status, but leave the endpoints.
    fn works(&self, pod: &Pod) -> bool {
        self.survivors.works(pod) && !on_lost_node(self.cluster, pod)
    }

    fn is_of_application(&self, service: &Other) -> bool {
        service.id.name != "kubernetes"
            && service.id.namespace.as_deref() != Some("kube-system")
            && !is_headless(service)
            && !is_external_name(service)
            && !self.is_of_controller(service)
    }

    /// Whether a Service leads to an ingress controller. Without its pods, the name decides.
    fn is_of_controller(&self, service: &Other) -> bool {
        let pods = backends(self.cluster, &service.id).pods;
        let namesake = ObjectRef { kind: Kind::Deployment, ..service.id.clone() };
        self.faults.has_role(pods.first().map_or(&namesake, |pod| &pod.id), Role::Ingress)
    }

    fn address_fault(&self, service: &Other) -> Option<Fault<'a>> {
        self.faults.about([&service.id], &|fault| fault.sites() == (Some(Site::Entry), None))
    }

    fn entry_obstacle(&self, route: Option<&ObjectRef>) -> Option<Obstacle> {
        if !self.survivors.has_any(Role::Ingress) {
            let effect = phrase!("No pod of the ingress controller is working.", "Ingress 控制器没有可用的 Pod。");
            return Some(Obstacle::new(effect, self.faults.of_role(Role::Ingress)));
        }
        let is_of_entry = |fault: &Fault<'_>| matches!(fault.sites(), (Some(Site::Entry), target) if target != Some(Site::Service));
        let references = route.into_iter().flat_map(|route| self.cluster.graph.references_from(route));
        let gateways: Vec<&ObjectRef> =
            references.filter(|reference| reference.relation == Relation::Attaches).flat_map(|reference| &*reference.targets).collect();
        // A fault of another route names the Gateway too.
        let is_of_gateway = |fault: &Fault<'_>| gateways.contains(&&fault.finding.subject) && is_of_entry(fault);
        let fault = self.faults.about(route, &is_of_entry).or_else(|| self.faults.about(gateways.iter().copied(), &is_of_gateway));
        fault.or(self.no_address).map(Fault::obstacle)
    }

    fn route_fault(&self, target: &Target<'a>, route: &ObjectRef) -> Option<Fault<'a>> {
        let mut references = self.cluster.graph.references_from(route).iter().filter(|reference| reference.relation == Relation::Routes);
        let has_others = references.any(|reference| target.reference.is_some_and(|own| own.wanted != reference.wanted));
        self.faults.about([route], &|fault| fault.finding.subject == *route && (!has_others || target.is_meant_by(fault)))
    }

    /// Why one workload cannot look up the Service, or cannot connect to it.
    fn call_fault(&self, target: &Target<'a>, caller: &ObjectRef, to: Actor) -> Option<Fault<'a>> {
        let wanted = &target.reference?.wanted;
        let blocks = |fault: &Fault<'_>| {
            let call = fault.finding.call();
            let is_unreachable = call.is_some_and(|call| call.to == *wanted) && fault.finding.has_tag(Tag::Unreachable);
            if !is_unreachable && !target.is_meant_by(fault) {
                return false;
            }
            match fault.sites() {
                (Some(Site::Pod), Some(Site::Dns)) => to == Actor::Dns,
                // A name without a Service does not resolve.
                (Some(Site::Pod), Some(Site::Service)) => to == if target.service.is_some() { Actor::Service } else { Actor::Dns },
                // The caller only reports what a fault behind the Service causes.
                _ => is_unreachable && to == Actor::Service && self.backend_obstacle(target).is_none(),
            }
        };
        self.faults.about([&whole_of(self.cluster, caller)], &blocks)
    }

    /// A fault of the Service itself, or an outage of its workload that the state of the pods does not show.
    fn backend_fault(&self, service: &Other, pods: &[&Pod], workloads: &[ObjectRef]) -> Option<Fault<'a>> {
        let of_service = self.faults.about([&service.id], &|fault| fault.sites() == (Some(Site::Service), Some(Site::Pod)));
        let is_of_backend = |fault: &Fault<'_>| fault.is_outage() && fault.sites() == (Some(Site::Pod), None);
        let of_backend = || self.faults.about(workloads.iter().chain([&service.id]), &is_of_backend);
        of_service.or_else(|| of_backend().filter(|_| pods.first().is_none_or(|pod| self.works(pod))))
    }

    fn backend_obstacle(&self, target: &Target<'a>) -> Option<Obstacle> {
        let has_working_pod = target.pods.first().is_some_and(|pod| self.works(pod));
        let Some(service) = target.service else { return self.network_outage().map(Fault::obstacle) };
        if let Some(fault) = target.backend_fault {
            return Some(fault.obstacle());
        }
        let has_no_replica = |id: &ObjectRef| self.cluster.others.get(id).and_then(Other::replicas).is_some_and(|count| count.ready == 0);
        let is_down = if target.pods.is_empty() {
            self.cluster.no_endpoints(service).is_some() || !target.workloads.is_empty() && target.workloads.iter().all(has_no_replica)
        } else {
            !has_working_pod
        };
        if !is_down {
            return None;
        }
        let of_workloads = || self.faults.about(&target.workloads, &|_| target.pods.is_empty());
        let effect = phrase!("Service {name} has no working pod.", "Service {name} 没有可用的 Pod。", name = service.id.name);
        Some(Obstacle::new(effect, self.faults.of_pods(target.pods.iter().copied()).or_else(of_workloads)))
    }

    /// The fault that leaves every node without a pod network.
    fn network_outage(&self) -> Option<Fault<'a>> {
        let nodes = &self.cluster.nodes;
        let none_is_ready = !nodes.is_empty() && nodes.values().all(|node| node.is_ready() == Some(false));
        self.faults.outages().find(|fault| none_is_ready && fault.sites().0 == Some(Site::Network))
    }

    fn dns_obstacle(&self, target: &Target<'a>) -> Option<Obstacle> {
        if self.survivors.fails(What::Dns, "") || !self.survivors.has_any(Role::Dns) {
            let effect = phrase!("No DNS pod is working, so pods cannot resolve names.", "没有可用的 DNS Pod，所以 Pod 无法解析名称。");
            return Some(Obstacle::new(effect, self.dns_outage.or_else(|| self.faults.of_role(Role::Dns))));
        }
        let is_lookup = |fault: &Fault<'_>| fault.sites() == (Some(Site::Pod), Some(Site::Dns));
        let of_client = match target.start {
            Start::Caller(None) => None,
            Start::Caller(Some(caller)) => {
                let clients = self.with_policies(&[whole_of(self.cluster, caller)]);
                self.faults
                    .about(&clients, &|fault| fault.is_outage() && is_lookup(fault))
                    .or_else(|| self.call_fault(target, caller, Actor::Dns))
            }
            _ => self.faults.about(&self.with_policies(&target.workloads), &is_lookup),
        };
        self.dns_outage.or(of_client).map(Fault::obstacle)
    }

    /// Workloads, and the `NetworkPolicies` that select them.
    fn with_policies(&self, workloads: &[ObjectRef]) -> Vec<ObjectRef> {
        let holders = workloads.iter().flat_map(|id| self.cluster.graph.references_to(id)).map(|reference| &reference.from);
        holders.filter(|id| id.kind == Kind::NetworkPolicy).chain(workloads).cloned().collect()
    }

    /// Whether a fault takes down cluster DNS as a whole, and not only one of several replicas.
    fn stops_dns(&self, fault: &Fault<'_>) -> bool {
        let subject = &fault.finding.subject;
        if is_dns_service(self.cluster, subject) {
            return fault.sites() == (Some(Site::Service), Some(Site::Pod));
        }
        fault.finding.severity == Severity::Critical
            && (self.faults.has_role(subject, Role::Dns) || fault.is_outage() && fault.sites().0 == Some(Site::Dns))
            && !self.cluster.pods_of(Role::Dns).any(|pod| pod.is_ready() == Some(true) && !on_lost_node(self.cluster, pod))
    }
}

fn exposure(service: &Other) -> Option<&str> {
    Some(service.at("spec.type")?.value.as_str()).filter(|kind| matches!(*kind, "NodePort" | "LoadBalancer"))
}
