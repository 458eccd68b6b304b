//! What keeps `kubectl create deployment` from leading to a ready pod: an incident, or a simulated failure.

use porthole_base::i18n::Text;
use porthole_base::kind::Kind;
use porthole_base::text;
use porthole_catalogue::schema::{Site, Tag};
use porthole_catalogue::stated::{slot, states};
use porthole_catalogue::webhook_call::FailedCall;
use porthole_diagnose::result::finding::Severity;
use porthole_explain::journey::Actor;
use porthole_explain::whatif::failure::What;
use porthole_explain::whatif::survivors::Survivors;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::event::Event;
use porthole_model::object_ref::ObjectRef;
use porthole_model::spec::{Node, Selector};
use porthole_session::report::Report;

use crate::lesson::journeys::faults::{Fault, Faults, Obstacle};

/// The command names no namespace.
const NAMESPACE: &str = "default";

/// The resources of a quota that every pod uses or has to declare.
const COUNTED_FOR_EVERY_POD: [&str; 3] = ["pods", "cpu", "memory"];

pub(super) struct Obstacles<'a> {
    cluster: &'a Cluster,
    survivors: &'a Survivors<'a>,
    faults: Faults<'a>,
    /// The faults that keep a node from giving any pod a sandbox or an address, each with the part that fails.
    of_nodes: Vec<(Fault<'a>, Actor)>,
}

impl<'a> Obstacles<'a> {
    pub(crate) fn new(report: &'a Report, survivors: &'a Survivors<'a>) -> Self {
        let faults = Faults::new(report);
        let of_nodes = faults.all().iter().filter_map(|fault| Some((*fault, failing_part(fault)?))).collect();
        Self { cluster: &report.cluster, survivors, faults, of_nodes }
    }

    /// The scheduler may pick any open node, so the path takes one on which something goes wrong.
    pub(crate) fn node(&self) -> Option<&'a str> {
        let works = |node: &&str| [Actor::Runtime, Actor::Network].into_iter().all(|to| self.on_node(Some(node), to).is_none());
        self.survivors.open_nodes().into_iter().min_by_key(works)
    }

    /// What blocks the step with this arrow.
    pub(crate) fn at(&self, arrow: (Actor, Actor), node: Option<&str>) -> Option<Obstacle> {
        match arrow {
            (Actor::Kubectl, _) => self.of_api(),
            (_, Actor::Etcd) => self.of_store(),
            (Actor::Controllers, _) => self.of_controllers(),
            (Actor::Scheduler, _) => self.of_scheduler(node),
            (_, to @ (Actor::Runtime | Actor::Network)) => self.on_node(node, to),
            _ => None,
        }
    }

    fn of_api(&self) -> Option<Obstacle> {
        if !self.survivors.reaches_api() {
            let effect = text!("kubectl cannot reach an API server, so the command fails.", "kubectl 连不上 API Server，命令失败。");
            return Some(Obstacle::new(effect.phrase(), None));
        }
        let is_of_api = |fault: &Fault<'_>| match fault.sites() {
            _ if fault.finding.subject.kind != Kind::Cluster => false,
            (Some(Site::Kubectl), _) => true,
            (Some(Site::ApiServer), None) => fault.finding.has_tag(Tag::BlocksApi),
            _ => false,
        };
        self.faults.outages().find(is_of_api).or_else(|| self.failing_webhook("deployments")).map(Fault::obstacle)
    }

    fn of_store(&self) -> Option<Obstacle> {
        // The API server may be the one that reports it. After a mere warning, most writes still succeed.
        let is_of_etcd = |fault: &Fault<'_>| {
            matches!(fault.sites(), (Some(Site::Etcd | Site::ApiServer), _)) && fault.finding.severity == Severity::Critical
        };
        let effect =
            text!("etcd has no quorum, so nothing can be stored and the command fails.", "etcd 失去法定人数，无法写入，命令失败。");
        let outage = self.faults.outages().find(is_of_etcd).map(Fault::obstacle);
        outage.or_else(|| (!self.survivors.accepts_writes()).then(|| Obstacle::new(effect.phrase(), None)))
    }

    fn of_controllers(&self) -> Option<Obstacle> {
        let effect = text!(
            "No controller manager is working. The Deployment exists, but gets no pod.",
            "没有可用的控制器管理器。Deployment 已存在，但不会有 Pod。"
        );
        self.without(Role::ControllerManager, What::Controllers, effect).or_else(|| {
            let effect = text!("The API server refuses the Deployment's pod.", "API Server 拒绝创建该 Deployment 的 Pod。");
            Some(Obstacle::new(effect.phrase(), Some(self.refusal().or_else(|| self.failing_webhook("pods"))?)))
        })
    }

    fn of_scheduler(&self, node: Option<&str>) -> Option<Obstacle> {
        let effect = text!(
            "No scheduler is working. The pod stays Pending, without any event.",
            "没有可用的调度器。Pod 停在 Pending，也没有任何事件。"
        );
        let is_of_default_scheduler = |fault: &Fault<'_>| {
            let name = self.cluster.pods.get(&fault.finding.subject).and_then(|pod| pod.fields.get("schedulerName"));
            fault.sites().0 == Some(Site::Scheduler) && name.is_none_or(|name| name.value == "default-scheduler")
        };
        let unscheduled = || self.faults.outages().find(is_of_default_scheduler).map(Fault::obstacle);
        if let Some(obstacle) = self.without(Role::Scheduler, What::Scheduler, effect).or_else(unscheduled) {
            return Some(obstacle);
        }
        if node.is_some() || !self.cluster.scope.covers_all(&Kind::Node) {
            return None;
        }
        let effect = text!(
            "No node can run the pod. Each is not ready, cordoned, tainted or reserved for the control plane.",
            "没有节点能运行该 Pod。节点或未就绪，或禁止调度，或带有污点，或专供控制平面使用。"
        );
        let closed = self.cluster.nodes.values().filter(|node| node.is_ready() == Some(false) || node.is_cordoned());
        Some(Obstacle::new(effect.phrase(), self.faults.about(closed.map(|node| &node.id), &|_| true)))
    }

    /// The obstacle if a component with leader election has no working instance, or no leader.
    fn without(&self, role: Role, what: What, effect: Text) -> Option<Obstacle> {
        if self.survivors.instances(role).is_some_and(|working| working <= usize::from(self.survivors.fails(what, ""))) {
            return Some(Obstacle::new(effect.phrase(), self.faults.of_role(role)));
        }
        let leaderless = self.faults.outages().find(|fault| self.faults.has_role(&fault.finding.subject, role));
        // The diagnosis can report a missing static pod from a list that is not known to be complete. One control-plane node has no standby.
        let is_only_one = self.survivors.instances(role).is_none() && self.cluster.topology.control_plane.len() == 1;
        let missing = || self.faults.of_role(role).filter(|fault| is_only_one && fault.finding.severity == Severity::Critical);
        Some(Obstacle::new(effect.phrase(), Some(leaderless.or_else(missing)?)))
    }

    fn on_node(&self, node: Option<&str>, to: Actor) -> Option<Obstacle> {
        let node = node?;
        let agents = || self.cluster.pods_on(node).filter(|pod| pod.component.as_ref().is_some_and(|own| own.role == Role::Cni));
        let has_agent = || agents().all(|agent| self.survivors.works(agent)) && self.survivors.has_any(Role::Cni);
        if to == Actor::Network && (self.survivors.fails(What::Network, node) || !has_agent()) {
            let effect = text!(
                "The network plugin on this node is not ready. New pods there usually stay in ContainerCreating.",
                "该节点上的网络插件未就绪。这里的新 Pod 通常会停在 ContainerCreating。"
            );
            let of_all = || self.faults.of_role(Role::Cni).filter(|_| !self.survivors.has_any(Role::Cni));
            return Some(Obstacle::new(effect.phrase(), self.faults.of_pods(agents()).or_else(of_all)));
        }
        let is_on_node = |id: &ObjectRef| match self.cluster.pods.get(id) {
            Some(pod) => pod.node.as_ref().is_some_and(|own| own.value == node),
            None => id.kind == Kind::Node && id.name == node,
        };
        let (fault, _) = self.of_nodes.iter().find(|(fault, part)| *part == to && fault.finding.objects().any(is_on_node))?;
        Some(fault.obstacle())
    }

    /// The fault that quotes a refusal which applies to every new pod of the command's namespace.
    fn refusal(&self) -> Option<Fault<'a>> {
        let is_here = |event: &&Event| event.object.as_ref().is_some_and(|id| id.namespace.as_deref().is_none_or(|own| own == NAMESPACE));
        let events = self.cluster.events.iter().filter(|event| event.reason == "FailedCreate").filter(is_here);
        let lines: Vec<_> = events.filter(|event| refuses_every_pod(&event.message)).map(|event| event.span).collect();
        self.faults.all().iter().copied().find(|fault| fault.finding.evidence.iter().any(|proof| lines.contains(&proof.span)))
    }

    /// The fault of a webhook whose configuration shows that the API server calls it for the command's Deployment or pod.
    fn failing_webhook(&self, resource: &str) -> Option<Fault<'a>> {
        let kinds = [Kind::ValidatingWebhookConfiguration, Kind::MutatingWebhookConfiguration];
        let blocks = |fault: &Fault<'_>| {
            let configurations = fault.finding.objects().filter(|id| kinds.contains(&id.kind));
            let mut webhooks = configurations.filter_map(|id| self.cluster.graph.spec(id)).flat_map(|spec| spec.root.select("webhooks.*"));
            let subject = &fault.finding.subject;
            let is_failing = |webhook: &Node| {
                subject.kind != Kind::Service || webhook.text_at("clientConfig.service.name") == Some(subject.name.as_str())
            };
            webhooks.any(|webhook| is_failing(webhook) && self.intercepts(webhook, resource))
                && fault.sites() == (Some(Site::ApiServer), Some(Site::Service))
        };
        self.faults.all().iter().copied().find(blocks)
    }

    /// Source: kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers, "Matching requests".
    fn intercepts(&self, webhook: &Node, resource: &str) -> bool {
        let lists = |rule: &Node, path: &str, wanted: &str| {
            rule.select(path).into_iter().filter_map(Node::text).any(|listed| [wanted, "*", "*/*"].contains(&listed))
        };
        let group = if resource == "pods" { "" } else { "apps" };
        let covers = |rule: &&Node| {
            lists(rule, "operations.*", "CREATE") && lists(rule, "apiGroups.*", group) && lists(rule, "resources.*", resource)
        };
        let labels = self.cluster.graph.find("Namespace", None, NAMESPACE).and_then(|namespace| namespace.root.at("metadata.labels"));
        let of_namespace = |key: &str| if key == "kubernetes.io/metadata.name" { Some(NAMESPACE) } else { labels?.get(key)?.text() };
        webhook.text_at("failurePolicy") != Some("Ignore")
            && webhook.get("matchConditions").is_none()
            && webhook.select("rules.*").iter().any(covers)
            && webhook.get("namespaceSelector").is_none_or(|selector| Selector::new(selector).matches(&of_namespace))
            && webhook.get("objectSelector").is_none_or(|selector| Selector::new(selector).matches(&|key| (key == "app").then_some("demo")))
    }
}

/// The part of a node that a fault breaks for every new pod.
fn failing_part(fault: &Fault<'_>) -> Option<Actor> {
    if fault.finding.has_tag(Tag::BlocksSandboxes) {
        return Some(Actor::Runtime);
    }
    match fault.sites() {
        (Some(Site::Runtime), Some(Site::Network)) => Some(Actor::Network),
        (Some(Site::Network), _) if fault.is_outage() => Some(Actor::Network),
        _ => None,
    }
}

/// Whether a refusal also applies to a pod without resources and without a security context. Other refusals depend on the pod's own fields.
fn refuses_every_pod(message: &str) -> bool {
    let is_common = |request: &str| {
        request
            .split('=')
            .next()
            .and_then(|name| name.rsplit(['.', '/']).next())
            .is_some_and(|name| COUNTED_FOR_EVERY_POD.contains(&name.trim()))
    };
    slot(&["quota-used-up"], "requested", message).is_some_and(|requested| requested.split(',').any(is_common))
        || ["quota-wants-requests", "podsecurity-restricted"].into_iter().any(|id| states(id, message))
        || FailedCall::read(message).is_some_and(|call| !call.is_ignored)
}
