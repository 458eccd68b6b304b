//! Chooses the icon of a card.

use crate::base::kind::Kind;
use crate::layout::scene::Symbol;
use crate::layout::traffic::routes::is_way_in;
use crate::model::identity::stores::{DATABASES, QUEUES};
use crate::model::object_ref::ObjectRef;

/// The default ports of `MySQL`, `PostgreSQL`, Redis, Cassandra, Memcached and `MongoDB`; and those of NATS, AMQP and Kafka.
const DATABASE_PORTS: [&str; 6] = ["3306", "5432", "6379", "9042", "11211", "27017"];
const QUEUE_PORTS: [&str; 3] = ["4222", "5672", "9092"];

pub(in crate::layout::diagram) fn of_object(id: &ObjectRef) -> Symbol {
    match &id.kind {
        _ if id.is_outside_host() => Symbol::Outside,
        kind if is_way_in(kind) || ["Gateway", "VirtualService", "IngressRoute"].contains(&kind.name()) => Symbol::Entry,
        Kind::Pod | Kind::Deployment | Kind::ReplicaSet | Kind::ReplicationController => Symbol::Workload,
        Kind::StatefulSet => Symbol::StatefulSet,
        Kind::DaemonSet => Symbol::DaemonSet,
        Kind::Job | Kind::CronJob => Symbol::Job,
        Kind::Service => Symbol::Service,
        Kind::ConfigMap => Symbol::Config,
        Kind::Secret | Kind::ServiceAccount => Symbol::Secret,
        Kind::PersistentVolumeClaim | Kind::PersistentVolume | Kind::StorageClass => Symbol::Volume,
        Kind::NetworkPolicy | Kind::PodDisruptionBudget | Kind::ResourceQuota | Kind::LimitRange => Symbol::Guard,
        kind if kind.name().contains("Webhook") => Symbol::Guard,
        _ => Symbol::Other,
    }
}

/// A database or a queue, by the last word of a name or an image, as in `orders-db` and `postgres:16`.
pub(super) fn of_name(name: &str) -> Option<Symbol> {
    let word = name.split(':').next()?.rsplit(['-', '_']).next()?;
    DATABASES.contains(&word).then_some(Symbol::Database).or(QUEUES.contains(&word).then_some(Symbol::Queue))
}

pub(super) fn of_port(port: &str) -> Option<Symbol> {
    DATABASE_PORTS.contains(&port).then_some(Symbol::Database).or(QUEUE_PORTS.contains(&port).then_some(Symbol::Queue))
}

/// A database or a queue, by the kind or the API group of a custom resource.
pub(super) fn of_kind(kind: &Kind) -> Option<Symbol> {
    let name = kind.is_custom().then(|| kind.name().to_ascii_lowercase())?;
    name.split('.').find_map(|part| of_name(part.trim_end_matches("cluster")))
}
