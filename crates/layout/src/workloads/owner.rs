//! Where a pod is drawn: its workload, and the ReplicaSet or Job between them.

use porthole_base::kind::Kind;
use porthole_base::strings::without_minute;
use porthole_model::component::Placement;
use porthole_model::identity::{KnownBy, Parent, parent_of};
use porthole_model::pod::Pod;
use porthole_session::report::Report;

use crate::objects::{controller_of, find_object, object_ref};
use crate::scene::Drawn;

/// A workload: the top-level owner, and the object between it and its pods.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Place {
    /// Its kind; `None` if the owner of the pods is unknown.
    pub kind: Option<Kind>,
    pub name: String,
    /// How it is known.
    pub presence: Drawn,
    /// The ReplicaSet or Job between.
    pub between: Option<(Kind, String)>,
}

impl Place {
    pub(crate) fn top(kind: Option<Kind>, name: &str, presence: Drawn) -> Self {
        Self { kind, name: name.to_owned(), presence, between: None }
    }

    fn over(kind: Kind, name: &str, presence: Drawn, between: (Kind, &str)) -> Self {
        Self { between: Some((between.0, between.1.to_owned())), ..Self::top(Some(kind), name, presence) }
    }
}

/// The workload of a pod. Static pods are grouped by their product.
pub(crate) fn place_of(report: &Report, pod: &Pod) -> Place {
    let placement = pod.component.as_ref().map(|component| component.placement);
    if pod.owner.as_ref().map_or(placement == Some(Placement::Static), |owner| owner.value.kind == Kind::Node) {
        return Place::top(Some(Kind::Node), pod.component.as_ref().map_or(&pod.id.name, |component| &component.product), Drawn::Seen);
    }
    match parent_of(&report.cluster, pod) {
        None => Place::top(Some(Kind::Pod), &pod.id.name, Drawn::Seen),
        Some(Parent { kind: None, name, .. }) => {
            Place::top((placement == Some(Placement::PerNode)).then_some(Kind::DaemonSet), name, Drawn::Inferred)
        }
        Some(Parent { kind: Some(kind), name, known_by }) => {
            let presence = if known_by == KnownBy::Reference { Drawn::Seen } else { Drawn::Inferred };
            of_object(report, pod.id.namespace.as_deref(), &kind, name, presence)
        }
    }
}

/// The workload that an object is or belongs to.
pub(crate) fn of_object(report: &Report, namespace: Option<&str>, kind: &Kind, name: &str, presence: Drawn) -> Place {
    let id = object_ref(kind.clone(), namespace, name);
    match report.cluster.server_of(&id) {
        Some(server) => Place::over(server.kind.clone(), &server.name, Drawn::Seen, (id.kind, name)),
        None => of_built_in(report, namespace, kind, name, presence),
    }
}

fn of_built_in(report: &Report, namespace: Option<&str>, kind: &Kind, name: &str, presence: Drawn) -> Place {
    let listed = find_object(report, kind.clone(), namespace, name);
    let own = if listed.is_some() { Drawn::Seen } else { presence };
    let top = match kind {
        Kind::ReplicaSet => Kind::Deployment,
        Kind::Job => Kind::CronJob,
        _ => return Place::top(Some(kind.clone()), name, own),
    };
    let controller = listed.and_then(controller_of);
    let stem = match kind {
        Kind::ReplicaSet => name.rsplit_once('-').filter(|(_, hash)| (6..=10).contains(&hash.len())).map(|(stem, _)| stem),
        _ => without_minute(name),
    };
    // An API object without an owner reference certainly has no owner.
    let alone = controller.is_none() && listed.is_some_and(|it| it.fields.contains_key("metadata.uid"));
    let has_controller = controller.is_some();
    let (kind_of_top, upper) = match (controller, stem) {
        (Some((kind, upper)), _) => (kind, upper),
        (None, Some(stem)) if !alone => (top, stem),
        _ => return Place::top(Some(kind.clone()), name, own),
    };
    let seen = has_controller || find_object(report, kind_of_top.clone(), namespace, upper).is_some();
    Place::over(kind_of_top, upper, if seen { Drawn::Seen } else { Drawn::Inferred }, (kind.clone(), name))
}

#[cfg(test)]
mod tests {
    use porthole_model::object_ref::ObjectRef;

    use super::*;

    #[test]
    fn names_tell_their_workload() {
        let report = Report::default();
        for (pod, kind, name, between) in [
            ("cart-api-67df58466c-6n4mq", Some(Kind::Deployment), "cart-api", Some("cart-api-67df58466c")),
            ("backup-28812340-x7k9d", Some(Kind::CronJob), "backup", Some("backup-28812340")),
            ("mysql-0", Some(Kind::StatefulSet), "mysql", None),
            ("agent-j872x", None, "agent", None),
            ("debug", Some(Kind::Pod), "debug", None),
        ] {
            let pod = Pod::new(ObjectRef::pod(Some("shop"), pod));
            let place = place_of(&report, &pod);
            assert_eq!((place.kind, place.name.as_str()), (kind, name));
            assert_eq!(place.between.as_ref().map(|(_, it)| it.as_str()), between);
        }
    }
}
