//! What the text says against a connection that passes every hop. An assumption must not contradict the input.

use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_model::cluster::Cluster;
use porthole_model::graph::{End, Policies};
use porthole_model::object_ref::ObjectRef;
use porthole_model::spec::{Spec, may_be_same_namespace};

use crate::families::wiring::described;
use crate::reach::{Hop, Outcome, Stage};
use crate::read::Input;
use crate::rule_with_id;

/// The rule that knows on which ports official images listen.
const PORT_RULE: &str = "stock-image-misused";

/// A policy of a network plugin or a mesh, which can deny what the Kubernetes API allows.
pub(super) fn other_policy(cluster: &Cluster, caller: &ObjectRef, callee: Option<&ObjectRef>) -> Option<Hop> {
    let is_policy = |it: &&Spec| Policies::is_of_plugin(it) || it.kind().starts_with("AuthorizationPolicy");
    // Istio applies the policies of its root namespace everywhere.
    let may_apply = |it: &&Spec| {
        let mut ends = callee.into_iter().chain([caller]);
        it.namespace() == Some("istio-system") || ends.any(|end| may_be_same_namespace(it.namespace(), end.namespace.as_deref()))
    };
    let policy = cluster.graph.specs().iter().filter(is_policy).find(may_apply)?;
    let what = phrase!(
        "{policy} may block the traffic: only the NetworkPolicies of the Kubernetes API are evaluated.",
        "{policy} 可能阻断该流量：这里只评估 Kubernetes API 的 NetworkPolicy。",
        policy = described(&policy.id)
    );
    Some(Hop { stage: Stage::Ingress, outcome: Outcome::Unknown, what, line: Some(policy.span) })
}

/// A kind of policy that the cluster serves, but whose list was refused or did not finish.
pub(super) fn unread_policies(cluster: &Cluster) -> Option<Hop> {
    let mut failures = cluster.messages.iter().filter(|message| message.is_collection_gap() || message.text.contains("(Forbidden)"));
    let is_unread = |resource: &&str| {
        resource.contains("networkpolicies") && cluster.scope.listings.iter().all(|list| list.kind != Kind::parse(resource))
    };
    let (resource, line) = failures.find_map(|message| Some((message.resource.as_deref().filter(is_unread)?, message.span)))?;
    let what = phrase!(
        "{resource} could not be listed, and may block the traffic.",
        "无法列出 {resource}，它们可能阻断该流量。",
        resource = resource
    );
    Some(Hop { stage: Stage::Ingress, outcome: Outcome::Unknown, what, line: Some(line) })
}

/// Every workload at the far end is scaled to zero.
pub(super) fn no_replicas<'a>(mut callees: impl Iterator<Item = &'a End<'a>>) -> Option<Hop> {
    let zero = |end: &'a End<'a>| end.spec?.root.at("spec.replicas").filter(|it| it.int() == Some(0) && end.pods.is_empty());
    let first = callees.next()?;
    let field = zero(first).filter(|_| callees.all(|it| zero(it).is_some()))?;
    let what = phrase!(
        "{workload} is scaled to zero, so it has no pods.",
        "{workload} 已缩容到零，没有任何 Pod。",
        workload = described(first.id?)
    );
    Some(Hop { stage: Stage::Endpoints, outcome: Outcome::Fails, what, line: Some(field.span) })
}

/// The image behind a Service does not listen on the port that its container declares.
pub(super) fn other_port(cluster: &Cluster, service: &Spec) -> Option<Hop> {
    let finding = rule_with_id(PORT_RULE)?.candidates(&Input::read(cluster)).find(|it| it.subject == service.id)?.finding();
    let line = finding.evidence.iter().next().map(|it| it.span);
    Some(Hop { stage: Stage::TargetPort, outcome: Outcome::Fails, what: phrase!("{title}.", "{title}。", title = finding.title), line })
}

/// The Service only sends traffic to pods on the caller's node, and the text does not show that there always is one.
pub(super) fn local_traffic(service: &Spec, caller: &End<'_>, callees: &[End<'_>]) -> Option<Hop> {
    let field = service.root.at("spec.internalTrafficPolicy").filter(|it| it.text() == Some("Local"))?;
    let nodes =
        |end: &End<'_>| -> Vec<Option<String>> { end.pods.iter().map(|pod| pod.node.as_ref().map(|it| it.value.clone())).collect() };
    let (own, served): (_, Vec<_>) = (nodes(caller), callees.iter().flat_map(nodes).collect());
    let is_served = !own.is_empty() && own.iter().all(|node| node.is_some() && served.contains(node));
    let is_everywhere = callees.iter().any(|it| it.id.is_some_and(|id| id.kind == Kind::DaemonSet));
    let what = phrase!(
        "With internalTrafficPolicy: Local, the connection only works from a node that has one of the Service's pods.",
        "internalTrafficPolicy 为 Local 时，只有运行着该 Service 的 Pod 的节点才能发起连接。"
    );
    (!is_served && !is_everywhere).then_some(Hop { stage: Stage::Endpoints, outcome: Outcome::Unknown, what, line: Some(field.span) })
}
