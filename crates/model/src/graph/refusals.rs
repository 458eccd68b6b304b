//! The objects that block others, as events name them. A dump has neither quotas, webhooks nor storage classes.
//! Source: kubernetes/kubernetes, the admission plugins `resourcequota` and `webhook`, and the persistent volume controller.

use porthole_base::kind::Kind;

use crate::cluster::Cluster;
use crate::event::Event;
use crate::graph::Graph;
use crate::graph::address::Address;
use crate::graph::reference::{Break, Reference, Relation, State};
use crate::object_ref::ObjectRef;
use crate::spec::{Content, Node};

/// An event names a webhook, but not the configuration that holds it.
const WEBHOOK: &str = "Webhook";
/// The text before a name, the text after it, and the kind.
const NAMED: [(&str, &str, &str); 5] = [
    ("exceeded quota: ", ",", "ResourceQuota"),
    ("failed quota: ", ":", "ResourceQuota"),
    ("failed calling webhook \"", "\"", WEBHOOK),
    ("admission webhook \"", "\"", WEBHOOK),
    ("storageclass.storage.k8s.io \"", "\" not found", "StorageClass"),
];

pub(super) fn references(cluster: &Cluster, graph: &Graph) -> Vec<Reference> {
    cluster.events.iter().filter(|it| it.kind != "Normal").filter_map(|event| of_event(graph, event)).flatten().collect()
}

/// The reference to the blocking object, and for a webhook also the reference to its Service.
fn of_event(graph: &Graph, event: &Event) -> Option<Vec<Reference>> {
    let blocked = event.object.as_ref()?;
    let named =
        |(before, after, kind): &(&str, &str, &'static str)| Some((event.message.split_once(*before)?.1.split_once(*after)?.0, *kind));
    let (name, kind) = NAMED.iter().find_map(named)?;
    let kind = Kind::parse(kind);
    let namespace = blocked.namespace.clone().filter(|_| kind.namespaced() == Some(true));
    let blocker = ObjectRef { kind, namespace, name: name.to_owned() };
    let field = Node::new("event", event.span, Content::Plain(name.to_owned()));
    let reference = |from: &ObjectRef, wanted: ObjectRef| {
        let state = if wanted.kind == Kind::StorageClass { State::Broken(Break::Missing(event.span)) } else { State::Resolved };
        Reference { state, ..Reference::new(from, Relation::BlockedBy, &field, wanted) }
    };
    let urls = Address::all_in(&event.message).filter(|it| it.scheme == "https" && blocker.kind.name() == WEBHOOK);
    let service = urls.filter_map(|it| graph.service_name(None, it.host)).find(|it| it.namespace.is_some());
    let backend = service.map(|it| reference(&blocker, it));
    Some(std::iter::once(reference(blocked, blocker)).chain(backend).collect())
}
