//! No listener of its Gateway accepts a route of the Gateway API.
//! Source: kubernetes-sigs/gateway-api, `apis/v1`: `ParentReference`, `Listener` and `AllowedRoutes`.

use porthole_base::span::Span;
use porthole_base::strings::truncate;
use porthole_model::graph::closest;
use porthole_model::query::pods::list_names;
use porthole_model::spec::{Node, Selector, is_placeholder};

use crate::families::wiring::{describe, described, is_unchosen};
use crate::prelude::*;
use crate::texts::rules_gateway_route_not_attached as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get gateways,httproutes -A -o yaml",
    depth: Depth::Cause,
    site: &[Site::Entry],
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
    title: Wording,
    fix: Wording,
    /// The reason that controllers write into the status of the route.
    reason: &'static str,
    requested: Span,
    /// The field of a listener that disagrees.
    offered: &'static str,
    edit: Option<Edit>,
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let routes = ROUTES.into_iter().flat_map(|kind| input.graph.of_kind(kind));
    let routes = routes.filter(|it| it.group() == GROUP && it.is_complete() && !is_unchosen(input, it));
    routes
        .filter_map(|route| route.root.select("spec.parentRefs.*").into_iter().find_map(|it| Attachment::new(input, route, it)?.finding()))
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
    fn finding(&self) -> Option<Candidate> {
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

    fn report(&self, refusal: Refusal, listener: &Node) -> Candidate {
        let offered = listener.at(refusal.offered).or(listener.get("protocol")).unwrap_or(listener);
        Candidate::warning(refusal.title)
            .about(&self.route.id)
            .also(vec![self.gateway.id.clone()])
            .why(say!(why, reason = refusal.reason))
            .fix(refusal.fix)
            .run(describe(&self.route.id, say!(shows)))
            .proof(
                Proof::new(refusal.requested, say!(note_route_specifies))
                    .and(offered.span, say!(note_listener_accepts))
                    .with_edit(refusal.edit),
            )
    }

    /// Whether the live status says that this parent has accepted the route.
    fn is_accepted(&self) -> bool {
        let Some(live) = self.cluster.others.get(&self.route.id) else { return false };
        let field = |parent: usize, path: &str| live.at(&format!("status.parents.{parent}.{path}")).map(|it| it.value.as_str());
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
            title: say!(
                title_references_listener,
                route = described(&self.route.id),
                wanted = truncate(wanted, 80),
                gateway = self.gateway.name(),
                names = shown(&names)
            ),
            fix: say!(fix_set_sectionname),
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
            title: say!(
                title_references_port,
                route = described(&self.route.id),
                wanted = truncate(wanted, 80),
                gateway = self.gateway.name(),
                ports = shown(&ports)
            ),
            fix: say!(fix_set_port),
            reason: "NoMatchingParent",
            requested: requested.span,
            offered: "port",
            edit: ports.first().filter(|_| ports.len() == 1).and_then(|it| Edit::set(self.route, requested, it)),
        })
    }

    fn by_kind(&self, listeners: &[&Node]) -> Option<Refusal> {
        let kinds = distinct(listeners.iter().flat_map(|it| kinds_of(it)));
        (!kinds.contains(&self.route.kind())).then(|| Refusal {
            title: say!(title_cannot_attach, route = described(&self.route.id), gateway = self.gateway.name(), kinds = shown(&kinds)),
            fix: say!(fix_attach_route),
            reason: "NotAllowedByListeners",
            requested: self.route.root.get("kind").map_or(self.route.span, |it| it.span),
            offered: "allowedRoutes.kinds",
            edit: None,
        })
    }

    fn by_namespace(&self, listeners: &[&Node]) -> Option<Refusal> {
        let namespace = self.route.namespace().filter(|it| !is_placeholder(it))?;
        let limits: Option<Vec<Wording>> = listeners.iter().map(|it| self.excludes(it, namespace)).collect();
        let limit = limits?.into_iter().next()?;
        Some(Refusal {
            title: say!(title_namespace_but, route = described(&self.route.id), namespace, gateway = self.gateway.name(), limit),
            fix: say!(fix_allow_namespace),
            reason: "NotAllowedByListeners",
            requested: self.route.root.at("metadata.namespace").map_or(self.route.span, |it| it.span),
            offered: "allowedRoutes.namespaces.from",
            edit: None,
        })
    }

    /// The namespaces that a listener accepts, if the text shows that this one is not among them.
    fn excludes(&self, listener: &Node, namespace: &str) -> Option<Wording> {
        match listener.text_at("allowedRoutes.namespaces.from").unwrap_or("Same") {
            "Same" => {
                let own = self.gateway.namespace().filter(|it| *it != namespace && !is_placeholder(it))?;
                Some(say!(own_namespace, own))
            }
            "Selector" => {
                let selector = Selector::new(listener.at("allowedRoutes.namespaces.selector")?);
                let pasted = self.cluster.graph.named("Namespace", namespace).first().filter(|it| it.is_complete());
                let labels = pasted.and_then(Spec::labels);
                let is_by_name = selector.pairs.iter().all(|it| it.key == NAME_LABEL)
                    && selector.expressions.iter().all(|it| it.text_at("key") == Some(NAME_LABEL));
                let is_known = (pasted.is_some() || is_by_name) && !labels.is_some_and(Node::has_placeholder);
                let is_selected = selector.matches(&|key| if key == NAME_LABEL { Some(namespace) } else { labels?.get(key)?.text() });
                (is_known && !is_selected).then(|| say!(namespaces, wanted = truncate(&selector.to_string(), 80)))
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
            title: say!(
                title_but_listener,
                route = described(&self.route.id),
                wanted = shown(&wanted),
                gateway = self.gateway.name(),
                served = shown(&served)
            ),
            fix: say!(fix_change_route),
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
