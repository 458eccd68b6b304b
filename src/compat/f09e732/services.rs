//! Functions of `diagnose::services` that became methods of the model.

use crate::base::kind::Kind;
use crate::base::span::{Seen, Span};
use crate::model::cluster::{Cluster, Other};

#[deprecated(note = "use `Cluster::age_of`")]
pub fn age(cluster: &Cluster, object: &Other) -> Option<i64> {
    cluster.age_of(object)
}

#[deprecated(note = "use `Cluster::others_of`")]
pub fn all(cluster: &Cluster, kind: Kind) -> impl Iterator<Item = &Other> {
    cluster.others_of(&kind)
}

#[deprecated(note = "use `Other::field`")]
pub fn field<'a>(object: &'a Other, names: &[&str]) -> Option<&'a Seen<String>> {
    object.field(names)
}

#[deprecated(note = "use `Cluster::no_endpoints`")]
pub fn no_endpoints(cluster: &Cluster, service: &Other) -> Option<Span> {
    cluster.no_endpoints(service)
}
