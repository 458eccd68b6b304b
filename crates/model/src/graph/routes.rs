//! Which route a line of an ingress controller is about.

use std::borrow::Cow;
use std::collections::BTreeMap;

use porthole_base::kind::Kind;

use crate::cluster::Cluster;
use crate::graph::{Graph, Reference, Relation};
use crate::identity::WorkloadId;
use crate::object_ref::ObjectRef;
use crate::traffic::Flow;

/// Longer words are no names.
const MAX_NAME_LEN: usize = 400;

impl Graph {
    /// The references from Ingresses and other routes to their Services.
    pub fn routes(&self) -> impl Iterator<Item = &Reference> {
        self.references().iter().filter(|reference| reference.relation == Relation::Routes && reference.from.namespace.is_some())
    }
}

/// The references from routes to Services, by the names that controllers give to either end: `shop-cart`, `shop/cart` and `cart.shop`.
pub struct RouteNames<'a>(BTreeMap<String, Vec<&'a Reference>>);

impl<'a> RouteNames<'a> {
    pub fn new(graph: &'a Graph) -> Self {
        let mut names: BTreeMap<String, Vec<&Reference>> = BTreeMap::new();
        for reference in graph.routes() {
            for id in [&reference.from, &reference.wanted] {
                let (Some(namespace), name) = (&id.namespace, &id.name) else { continue };
                for spelling in [format!("{namespace}-{name}"), format!("{namespace}/{name}"), format!("{name}.{namespace}")] {
                    names.entry(spelling).or_default().push(reference);
                }
            }
        }
        Self(names)
    }

    /// The references of the first name in a text. A port, a host or a domain may follow the name.
    pub fn find(&self, text: &str) -> &[&'a Reference] {
        let text = plain_name(text);
        let words = text.split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '/' | '.'));
        let beginnings = |word| std::iter::successors(Some(word), |word: &&str| Some(word.rsplit_once(['-', '.', '/'])?.0));
        words.filter(|word| word.len() <= MAX_NAME_LEN).flat_map(beginnings).find_map(|name| self.0.get(name)).map_or(&[], Vec::as_slice)
    }
}

/// The Service that a proxy means by the name of a backend, or else a pod of that workload. A dump has no Ingress that would show it.
///
/// The name is `shop-cart-80`, `shop/cart` or `cart.shop.svc`. Traefik may put its entry point first, and ends with the host.
pub fn backend_named<'a>(cluster: &'a Cluster, backend: &str) -> Option<&'a ObjectRef> {
    const MAX_PARTS: usize = 12;
    let backend = plain_name(backend);
    let name = backend.split('@').next()?.rsplit('|').next().filter(|name| name.len() <= MAX_NAME_LEN)?;
    let mut gaps: Vec<usize> = name.match_indices(['-', '/', '.', '_']).map(|(at, _)| at).take(MAX_PARTS).collect();
    gaps.push(name.len());
    // Namespace and name, the longest name first.
    let mut readings = Vec::new();
    for start in [0, gaps.first()? + 1] {
        for end in gaps.iter().rev() {
            for middle in gaps.iter().filter(|middle| (start..*end).contains(middle)) {
                let (first, second) = (name.get(start..*middle)?, name.get(middle + 1..*end)?);
                readings.push(if name.get(*middle..=*middle) == Some(".") { (second, first) } else { (first, second) });
            }
        }
    }
    let service = |&(namespace, name): &(&str, &str)| Some(&cluster.others.get(&ObjectRef::namespaced(Kind::Service, namespace, name))?.id);
    let pod = |&(namespace, name): &(&str, &str)| {
        Some(&cluster.pods_starting(Some(namespace), name).find(|pod| WorkloadId::around(pod).name() == name)?.id)
    };
    readings.iter().find_map(service).or_else(|| readings.iter().find_map(pod))
}

/// `shop/cart` for the backend `be_edge_http:shop:cart` of `OpenShift`, and `shop/cart/http` for `shop_svc_cart_http` of `HAProxy`.
fn plain_name(backend: &str) -> Cow<'_, str> {
    match backend.split_once(':') {
        Some((kind, name)) if kind.starts_with("be_") => name.replace(':', "/").into(),
        _ if backend.contains("_svc_") && !backend.contains(' ') => backend.replacen("_svc_", "_", 1).replace('_', "/").into(),
        _ => backend.into(),
    }
}

/// The pod at the address to which a proxy passes the requests of a backend. A new pod of another namespace may have got that address.
pub fn upstream_pod<'a>(cluster: &'a Cluster, flow: &Flow) -> Option<&'a ObjectRef> {
    let ip = flow.upstream.rsplit_once(':')?.0.trim_matches(['[', ']']);
    let mut pods = cluster.pods_with_ip(ip).filter(|pod| !pod.has_finished()).map(|pod| &pod.id);
    // The pods on a node's own network share its address.
    pods.next().filter(|id| pods.next().is_none() && id.namespace.as_ref().is_none_or(|namespace| flow.backend.contains(namespace)))
}
