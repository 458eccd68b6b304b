//! Which addresses are calls to hosts outside the cluster.

use std::collections::BTreeSet;

use crate::graph::Graph;
use crate::graph::calls::{Found, call, has_word};
use crate::graph::reference::{Reference, Relation};
use crate::object_ref::ObjectRef;
use crate::spec::Spec;

/// Words in the name of a variable whose web address is called. Other web addresses are often references for users.
const CALLED: [&str; 8] = ["api", "backend", "endpoint", "gateway", "proxy", "service", "upstream", "webhook"];
/// Words for databases and brokers, as the names of settings and the schemes of URLs have them.
#[rustfmt::skip]
const STORES: &[&str] = &[
    "amqp", "amqps", "cassandra", "clickhouse", "database", "db", "kafka", "mariadb", "memcached", "mongo", "mongodb", "mssql", "mysql", "nats",
    "pghost", "postgres", "postgresql", "rabbitmq", "redis", "rediss", "sqlserver", "valkey",
];
/// Their default ports.
const STORE_PORTS: [u16; 10] = [1433, 3306, 4222, 5432, 5672, 6379, 9042, 9092, 11211, 27017];

pub(super) fn reference(graph: &Graph, caller: &Spec, found: &Found<'_>) -> Option<Reference> {
    let Found { field, address, .. } = found;
    let is_outside = || !address.is_ip() && graph.service_name(caller.namespace(), address.host).is_none();
    (is_called(found) && is_outside()).then(|| call(caller, Relation::CallsOutside, field, address, ObjectRef::outside_host(address.host)))
}

/// Arguments and files also have images, repositories and the program's own names, so only a database or a broker counts there.
fn is_called(found: &Found<'_>) -> bool {
    let Found { name, address, .. } = found;
    if address.scheme.starts_with("http") {
        return has_word(name, &CALLED);
    }
    is_store(found) || !name.is_empty() && (address.port.is_some() || !address.scheme.is_empty())
}

pub(super) fn is_store(found: &Found<'_>) -> bool {
    let Found { name, address, .. } = found;
    // A name of two labels is more likely a Service and its namespace, which the text may not show.
    if address.host.split('.').count() < 3 {
        return false;
    }
    has_word(name, STORES)
        || address.scheme.split([':', '+']).any(|word| STORES.contains(&word))
        || address.port.is_some_and(|port| STORE_PORTS.contains(&port))
}

/// One call for each caller and host. The hosts of the `known` routes are the cluster's own.
pub(in crate::graph) fn without_own_hosts(graph: &Graph, mut calls: Vec<Reference>, known: &[Reference]) -> Vec<Reference> {
    let own: BTreeSet<&str> = known.iter().flat_map(|reference| graph.hosts(reference)).collect();
    let mut seen = BTreeSet::new();
    calls.retain(|call| !own.contains(call.wanted.name.as_str()) && seen.insert((call.from.clone(), call.wanted.name.clone())));
    calls
}
