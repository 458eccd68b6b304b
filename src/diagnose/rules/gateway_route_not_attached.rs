//! No listener of its Gateway accepts a route of the Gateway API.
//! Source: kubernetes-sigs/gateway-api, `apis/v1`: `ParentReference`, `Listener` and `AllowedRoutes`.

use crate::base::span::Span;
use crate::base::strings::truncate;
use crate::diagnose::families::wiring::{describe, described, is_unchosen};
use crate::diagnose::rule::prelude::*;
use crate::model::graph::closest;
use crate::model::query::pods::list_names;
use crate::model::spec::{Node, Selector, is_placeholder};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A route is not accepted by any listener on its Gateway.", "Gateway 没有任何监听器接受该路由。"),
    needs: "kubectl get gateways,httproutes -A -o yaml",
    check,
    ..Rule::DEFAULT
};

const GROUP: &str = "gateway.networking.k8s.io";
const ROUTES: [&str; 5] = ["HTTPRoute", "GRPCRoute", "TLSRoute", "TCPRoute", "UDPRoute"];
/// The label that every namespace has.
const NAME_LABEL: &str = "kubernetes.io/metadata.name";

/// A route and one of its parents.
struct Attachment<'a> {
    cluster: &'a Cluster,
    route: &'a Spec,
    /// The item of `parentRefs`.
    parent: &'a Node,
    gateway: &'a Spec,
}

/// Why some listeners refuse a route.
struct Refusal {
    title: Phrase,
    fix: Phrase,
    /// The reason that controllers write into the status of the route.
    reason: &'static str,
    requested: Span,
    /// The field of a listener that disagrees.
    offered: &'static str,
    edit: Option<Edit>,
}

fn check(cluster: &Cluster) -> Vec<Finding> {
    let routes = ROUTES.into_iter().flat_map(|kind| cluster.graph.of_kind(kind));
    let routes = routes.filter(|it| it.group() == GROUP && it.is_complete() && !is_unchosen(cluster, it));
    routes
        .filter_map(|route| {
            route.root.select("spec.parentRefs.*").into_iter().find_map(|it| Attachment::new(cluster, route, it)?.finding())
        })
        .collect()
}

impl<'a> Attachment<'a> {
    fn new(cluster: &'a Cluster, route: &'a Spec, parent: &'a Node) -> Option<Self> {
        let (name, namespace) = (parent.text_at("name")?, parent.text_at("namespace").or(route.namespace()));
        let gateway = cluster.graph.find("Gateway", namespace, name)?;
        let is_meant = parent.text_at("kind").is_none_or(|it| it == "Gateway")
            && (gateway.namespace() == namespace || cluster.graph.named("Gateway", name).len() == 1);
        let is_known = gateway.is_complete() && !parent.has_placeholder() && !gateway.root.at("spec.listeners")?.has_placeholder();
        (is_meant && is_known && gateway.group() == GROUP).then_some(Self { cluster, route, parent, gateway })
    }

    /// Narrows the listeners down in the order in which controllers do, and reports the test that leaves none.
    fn finding(&self) -> Option<Finding> {
        let mut listeners = self.gateway.root.select("spec.listeners.*");
        for test in [Self::by_name, Self::by_port, Self::by_kind, Self::by_namespace, Self::by_host] {
            let first = *listeners.first()?;
            let fitting: Vec<&Node> = listeners.iter().copied().filter(|it| test(self, &[*it]).is_none()).collect();
            if fitting.is_empty() && !self.is_accepted() {
                return Some(self.report(test(self, &listeners)?, first));
            }
            listeners = fitting;
        }
        None
    }

    fn report(&self, refusal: Refusal, listener: &Node) -> Finding {
        let offered = listener.at(refusal.offered).or(listener.get("protocol")).unwrap_or(listener);
        Finding::warning(refusal.title)
            .about(&self.route.id)
            .also(vec![self.gateway.id.clone()])
            .why(phrase!(
                "The controller rejects the route with reason {reason}, so the route receives no traffic from this Gateway.",
                "控制器会以 {reason} 为由拒绝该路由，因此它收不到来自这个 Gateway 的流量。",
                reason = refusal.reason
            ))
            .fix(refusal.fix)
            .run(describe(&self.route.id, phrase!("the Accepted condition and its reason", "Accepted 状况及其原因")))
            .proof(
                Proof::new(refusal.requested, phrase!("what the route specifies", "路由的要求"))
                    .and(offered.span, phrase!("what the listener accepts", "监听器接受的内容"))
                    .with_edit(refusal.edit),
            )
    }

    /// Whether the live status says that this parent has accepted the route.
    fn is_accepted(&self) -> bool {
        let Some(live) = self.cluster.others.get(&self.route.id) else { return false };
        let field =
            |parent: usize, path: &str| live.fields.get(format!("status.parents.{parent}.{path}").as_str()).map(|it| it.value.as_str());
        let is_this = |at: &usize| {
            field(*at, "parentRef.name") == Some(self.gateway.name())
                && field(*at, "parentRef.sectionName") == self.parent.text_at("sectionName")
        };
        // A route has at most 32 parents, each with at most 8 conditions.
        (0..32).filter(is_this).any(|parent| {
            (0..8).any(|at| {
                field(parent, &format!("conditions.{at}.type")) == Some("Accepted")
                    && field(parent, &format!("conditions.{at}.status")) == Some("True")
            })
        })
    }

    fn by_name(&self, listeners: &[&Node]) -> Option<Refusal> {
        let requested = self.parent.get("sectionName")?;
        let (wanted, names) = (requested.text()?, values(listeners, "name"));
        let meant = closest(wanted, names.iter().copied()).or(names.first().copied().filter(|_| names.len() == 1));
        (!names.contains(&wanted)).then(|| Refusal {
            title: phrase!(
                "{route} references listener {wanted}, but Gateway {gateway} has only {names}",
                "{route} 指定了监听器 {wanted}，但 Gateway {gateway} 只有 {names}",
                route = described(&self.route.id),
                wanted = truncate(wanted, 80),
                gateway = self.gateway.name(),
                names = shown(&names)
            ),
            fix: phrase!(
                "Set `sectionName` to the name of a listener, or remove it.",
                "把 `sectionName` 改为某个监听器的名称，或删除该字段。"
            ),
            reason: "NoMatchingParent",
            requested: requested.span,
            offered: "name",
            edit: meant.and_then(|it| Edit::set(self.route, requested, it)),
        })
    }

    fn by_port(&self, listeners: &[&Node]) -> Option<Refusal> {
        let requested = self.parent.get("port")?;
        let (wanted, ports) = (requested.text()?, values(listeners, "port"));
        (!ports.contains(&wanted)).then(|| Refusal {
            title: phrase!(
                "{route} references port {wanted}, but its listener on Gateway {gateway} uses {ports}",
                "{route} 指定了端口 {wanted}，但它在 Gateway {gateway} 中的监听器使用 {ports}",
                route = described(&self.route.id),
                wanted = truncate(wanted, 80),
                gateway = self.gateway.name(),
                ports = shown(&ports)
            ),
            fix: phrase!(
                "Set `port` in `parentRefs` to the port of a listener, or remove it.",
                "把 `parentRefs` 中的 `port` 改为监听器的端口，或删除该字段。"
            ),
            reason: "NoMatchingParent",
            requested: requested.span,
            offered: "port",
            edit: ports.first().filter(|_| ports.len() == 1).and_then(|it| Edit::set(self.route, requested, it)),
        })
    }

    fn by_kind(&self, listeners: &[&Node]) -> Option<Refusal> {
        let kinds = distinct(listeners.iter().flat_map(|it| kinds_of(it)));
        (!kinds.contains(&self.route.kind())).then(|| Refusal {
            title: phrase!(
                "{route} cannot attach to Gateway {gateway}: the listener accepts only {kinds}",
                "{route} 无法挂接到 Gateway {gateway}：监听器只接受 {kinds}",
                route = described(&self.route.id),
                gateway = self.gateway.name(),
                kinds = shown(&kinds)
            ),
            fix: phrase!(
                "Attach the route to a listener whose `protocol` and `allowedRoutes.kinds` allow this kind of route, or add \
                such a listener.",
                "把路由挂接到 `protocol` 和 `allowedRoutes.kinds` 与其类型相符的监听器，或添加这样的监听器。"
            ),
            reason: "NotAllowedByListeners",
            requested: self.route.root.get("kind").map_or(self.route.span, |it| it.span),
            offered: "allowedRoutes.kinds",
            edit: None,
        })
    }

    fn by_namespace(&self, listeners: &[&Node]) -> Option<Refusal> {
        let namespace = self.route.namespace().filter(|it| !is_placeholder(it))?;
        let limits: Option<Vec<Phrase>> = listeners.iter().map(|it| self.excludes(it, namespace)).collect();
        let limit = limits?.into_iter().next()?;
        Some(Refusal {
            title: phrase!(
                "{route} is in namespace {namespace}, but Gateway {gateway} accepts routes only from {limit}",
                "{route} 位于命名空间 {namespace}，但 Gateway {gateway} 只接受来自{limit}的路由",
                route = described(&self.route.id),
                namespace = namespace,
                gateway = self.gateway.name(),
                limit = limit
            ),
            fix: phrase!(
                "Allow this namespace in the listener's `allowedRoutes.namespaces`: use `from: Selector` and label the \
                namespace, or set `from: All`, which lets every namespace attach routes.",
                "在监听器的 `allowedRoutes.namespaces` 中允许该命名空间：使用 `from: Selector` 并给命名空间加上标签，或设置 \
                `from: All`（这会允许所有命名空间挂接路由）。"
            ),
            reason: "NotAllowedByListeners",
            requested: self.route.root.at("metadata.namespace").map_or(self.route.span, |it| it.span),
            offered: "allowedRoutes.namespaces.from",
            edit: None,
        })
    }

    /// The namespaces that a listener accepts, if the text shows that this one is not among them.
    fn excludes(&self, listener: &Node, namespace: &str) -> Option<Phrase> {
        match listener.text_at("allowedRoutes.namespaces.from").unwrap_or("Same") {
            "Same" => {
                let own = self.gateway.namespace().filter(|it| *it != namespace && !is_placeholder(it))?;
                Some(phrase!("its own namespace {own}", "其自身命名空间（{own}）", own = own))
            }
            "Selector" => {
                let selector = Selector::new(listener.at("allowedRoutes.namespaces.selector")?);
                let pasted = self.cluster.graph.named("Namespace", namespace).first().filter(|it| it.is_complete());
                let labels = pasted.and_then(Spec::labels);
                let is_by_name = selector.pairs.iter().all(|it| it.key == NAME_LABEL)
                    && selector.expressions.iter().all(|it| it.text_at("key") == Some(NAME_LABEL));
                let is_known = (pasted.is_some() || is_by_name) && !labels.is_some_and(Node::has_placeholder);
                let is_selected = selector.matches(&|key| if key == NAME_LABEL { Some(namespace) } else { labels?.get(key)?.text() });
                (is_known && !is_selected)
                    .then(|| phrase!("namespaces with {wanted}", "带有 {wanted} 的命名空间", wanted = truncate(&selector.to_string(), 80)))
            }
            _ => None,
        }
    }

    fn by_host(&self, listeners: &[&Node]) -> Option<Refusal> {
        let field = self.route.root.at("spec.hostnames").filter(|it| !it.has_placeholder())?;
        let requested = field.children().first()?;
        let wanted = distinct(field.children().iter().filter_map(Node::text));
        let served = distinct(listeners.iter().map(|it| it.text_at("hostname").unwrap_or("*")));
        let is_served = wanted.iter().any(|host| served.iter().any(|it| covers(it, host) || covers(host, it)));
        (!is_served).then(|| Refusal {
            title: phrase!(
                "{route} is for {wanted}, but its listener on Gateway {gateway} serves only {served}",
                "{route} 的主机名是 {wanted}，但它在 Gateway {gateway} 中的监听器只服务 {served}",
                route = described(&self.route.id),
                wanted = shown(&wanted),
                gateway = self.gateway.name(),
                served = shown(&served)
            ),
            fix: phrase!(
                "Change the route's `hostnames` to match the listener's `hostname`, or add a listener for this host.",
                "让路由的 `hostnames` 与监听器的 `hostname` 匹配，或为该主机添加监听器。"
            ),
            reason: "NoMatchingListenerHostname",
            requested: requested.span,
            offered: "hostname",
            edit: None,
        })
    }
}

/// The kinds of routes that a listener accepts. A protocol of an implementation may accept any.
fn kinds_of(listener: &Node) -> Vec<&str> {
    let listed: Vec<&str> = listener.select("allowedRoutes.kinds.*.kind").into_iter().filter_map(Node::text).collect();
    match listener.text_at("protocol") {
        _ if !listed.is_empty() => listed,
        Some("HTTP" | "HTTPS") => vec!["HTTPRoute", "GRPCRoute"],
        Some("TLS") => vec!["TLSRoute", "TCPRoute"],
        Some("TCP") => vec!["TCPRoute"],
        Some("UDP") => vec!["UDPRoute"],
        _ => ROUTES.to_vec(),
    }
}

/// A wildcard matches one or more labels.
fn covers(pattern: &str, host: &str) -> bool {
    pattern.eq_ignore_ascii_case(host) || pattern.strip_prefix('*').is_some_and(|suffix| host.ends_with(suffix))
}

fn values<'a>(listeners: &[&'a Node], key: &str) -> Vec<&'a str> {
    distinct(listeners.iter().copied().filter_map(|it| it.text_at(key)))
}

fn distinct<'a>(values: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    values.collect::<std::collections::BTreeSet<_>>().into_iter().collect()
}

fn shown(values: &[&str]) -> String {
    truncate(&list_names(values.iter().copied()), 80)
}
