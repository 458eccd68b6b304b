//! Which workloads are the databases, caches and queues of an application.

use porthole_base::kind::Kind;

use crate::identity::WorkloadId;
use crate::pod::Pod;
use crate::recognise::{base_name, images_of};

/// The names of products, as a word of an image or a workload has them.
#[rustfmt::skip]
pub const DATABASES: &[&str] = &[
    "cache", "cassandra", "clickhouse", "cockroach", "cockroachdb", "couchdb", "database", "db", "elasticsearch", "etcd", "influxdb", "mariadb",
    "memcached", "minio", "mongo", "mongodb", "mssql", "mysql", "neo4j", "opensearch", "pg", "postgis", "postgres", "postgresql", "redis",
    "valkey", "zookeeper",
];
pub const QUEUES: [&str; 8] = ["activemq", "kafka", "mosquitto", "nats", "pulsar", "queue", "rabbitmq", "redpanda"];

/// How the words begin that name a tool, a client or a standby of a store.
#[rustfmt::skip]
const BESIDE_STORES: &[&str] = &[
    "admin", "agent", "api", "backup", "cert", "cli", "commander", "connect", "console", "consumer", "dashboard", "export", "express",
    "handler", "init", "job", "listener", "manager", "metrics", "migrat", "operator", "processor", "producer", "proxy", "read", "replica",
    "rest", "secondary", "seed", "sentinel", "setup", "slave", "sync", "test", "ui", "warm", "web", "worker",
];

impl Pod {
    /// Whether it runs a data store. Its image decides, and without one the words of its workload's name.
    pub fn is_data_store(&self) -> bool {
        let workload = WorkloadId::of(&self.id);
        let is_task = self.has_finished() || matches!(workload.kind(), Some(Kind::Job | Kind::CronJob));
        if is_task || self.component.as_ref().is_some_and(|component| component.role.is_core()) {
            return false;
        }
        let images = images_of(self);
        // A client often uses the image of its server.
        names_store(images.first().map_or(workload.name(), |image| base_name(image))) == Some(true)
            && names_store(workload.name()) != Some(false)
    }
}

/// Whether no word after a store's name makes it something else; `None` if it has no such name. `web-db` is a store, and `db-web` is not.
pub fn names_store(name: &str) -> Option<bool> {
    let is_store = |word: &str| {
        let word = word.trim_end_matches(|letter: char| letter.is_ascii_digit());
        DATABASES.contains(&word) || QUEUES.contains(&word)
    };
    let mut words = name.split(['-', '_']).skip_while(|word| !is_store(word));
    words.next()?;
    Some(!words.any(|word| BESIDE_STORES.iter().any(|tool| word.starts_with(tool))))
}
