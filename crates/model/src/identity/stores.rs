//! Which workloads are the databases, caches and queues of an application.

use porthole_base::kind::Kind;

use crate::cluster::Cluster;
use crate::identity::WorkloadId;
use crate::pod::Pod;
use crate::recognise::{base_name, images_of};

/// The names of products, as a word of an image or a workload has them.
#[rustfmt::skip]
const DATABASES: &[&str] = &[
    "cache", "cassandra", "clickhouse", "cockroach", "cockroachdb", "consul", "couchdb", "database", "db", "elasticsearch", "etcd", "influxdb",
    "mariadb", "memcached", "minio", "mongo", "mongodb", "mssql", "mysql", "nacos", "neo4j", "opensearch", "pg", "postgis", "postgres",
    "postgresql", "redis", "valkey", "zookeeper",
];
const QUEUES: [&str; 8] = ["activemq", "kafka", "mosquitto", "nats", "pulsar", "queue", "rabbitmq", "redpanda"];
/// These also describe the work of an application: `queue-master` reads a queue.
const ACTIVITIES: [&str; 2] = ["cache", "queue"];

/// Words for the object's kind, the environment or the edition. They do not change what a name means.
#[rustfmt::skip]
const VARIANTS: &[&str] = &[
    "alpine", "centos", "community", "depl", "deploy", "deployment", "dev", "enterprise", "galera", "ha", "local", "main", "photon", "pod",
    "prod", "production", "repmgr", "rhel", "set", "single", "stack", "staging", "standalone", "statefulset", "sts", "v",
];
#[rustfmt::skip]
const MEMBERS: &[&str] = &[
    "bookie", "broker", "cell", "cluster", "controller", "data", "instance", "keeper", "leader", "logging", "master", "member", "node", "pool",
    "primary", "replicaset", "replication", "rs", "server", "shard", "sharded", "ss", "tenant",
];
const STANDBYS: [&str; 7] = ["arbiter", "follower", "read", "replica", "secondary", "slave", "standby"];
/// Before the name of a store, these words name a task that works on it, as in `init-db` and `createdb`.
const TASKS: [&str; 7] = ["create", "fix", "init", "migrate", "seed", "setup", "upgrade"];
/// How the words begin that name another use of a server's image.
const OTHER_USES: [&str; 9] = ["backup", "cli", "dump", "job", "migrat", "restore", "sentinel", "test", "tool"];
/// A shorter word begins other names by chance.
const MIN_OWNER_LENGTH: usize = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Store {
    pub is_queue: bool,
    /// The store serves without this member.
    pub is_standby: bool,
}

impl Store {
    /// Every word after the product must be known to name a part of it: `redis-master` is a store, and `redis-commander` is not.
    pub fn named(name: &str) -> Option<Self> {
        Self::read(name, &|_| false)
    }

    /// [`Self::named`], but a word may also name the namespace or another workload in it, as in `redis-cart` beside `cartservice`.
    pub fn of_workload(cluster: &Cluster, namespace: Option<&str>, name: &str) -> Option<Self> {
        let is_neighbour = |word: &str| {
            cluster.pods_starting(namespace, word).next().is_some()
                || cluster.others_starting(&Kind::Deployment, namespace, word).next().is_some()
        };
        Self::read(name, &|word| namespace == Some(word) || word.len() >= MIN_OWNER_LENGTH && !name.starts_with(word) && is_neighbour(word))
    }

    /// The image of a store has at most its vendor before the product, as in `cp-kafka`. `guestbook-python-redis` only uses one.
    pub fn of_image(image: &str, workload: &str) -> Option<Self> {
        let image = base_name(image);
        let is_early = words(image).filter(|word| *word != "server").take(2).any(is_product);
        let store = Self::named(image).filter(|_| is_early)?;
        let is_other_use = |word: &str| TASKS.contains(&word) || OTHER_USES.iter().any(|other| word.starts_with(other));
        if Self::named(workload).is_none() && words(workload).any(is_other_use) {
            return None;
        }
        Some(Self { is_standby: words(workload).any(|word| is_among(&STANDBYS, word)), ..store })
    }

    fn read(name: &str, is_owner: &dyn Fn(&str) -> bool) -> Option<Self> {
        let all: Vec<&str> = words(name).collect();
        let (before, rest) = all.split_at_checked(all.iter().rposition(|word| is_product(word))?)?;
        let (product, after) = rest.split_first()?;
        let is_joined_task = |word: &&str| TASKS.iter().any(|task| word.strip_prefix(task).is_some_and(is_product));
        if before.last().is_some_and(|word| TASKS.contains(word)) || before.iter().any(is_joined_task) {
            return None;
        }
        let mut store = Self { is_queue: is_among(&QUEUES, product), is_standby: false };
        for word in after {
            // A version or an id, as in `awx-postgres-15` and `pulsar-vhjj7x-broker`.
            let is_id = unnumbered(word).is_empty() || unnumbered(word).contains(|letter: char| letter.is_ascii_digit());
            if is_id || is_among(VARIANTS, word) {
                continue;
            }
            let is_standby = is_among(&STANDBYS, word);
            if is_among(&ACTIVITIES, product) || !(is_standby || is_among(MEMBERS, word) || is_owner(word)) {
                return None;
            }
            store.is_standby |= is_standby;
        }
        Some(store)
    }
}

impl Cluster {
    /// Whether a pod runs a data store that its clients need. Its image decides, and without one the name of its workload.
    pub fn is_data_store(&self, pod: &Pod) -> bool {
        let workload = WorkloadId::of(&pod.id);
        let is_task = pod.has_finished() || workload.is_task();
        if is_task || pod.component.as_ref().is_some_and(|component| component.role.is_core()) {
            return false;
        }
        let store = match images_of(pod).first() {
            Some(image) => Store::of_image(image, workload.name()),
            None => Store::of_workload(self, pod.id.namespace.as_deref(), workload.name()),
        };
        store.is_some_and(|store| !store.is_standby)
    }
}

fn words(name: &str) -> impl Iterator<Item = &str> {
    name.split(['-', '_'])
}

fn unnumbered(word: &str) -> &str {
    word.trim_end_matches(|letter: char| letter.is_ascii_digit())
}

/// Whether the list has the word, without its number or in the singular.
fn is_among(list: &[&str], word: &str) -> bool {
    let word = unnumbered(word);
    list.contains(&word) || word.strip_suffix('s').is_some_and(|singular| list.contains(&singular))
}

fn is_product(word: &str) -> bool {
    DATABASES.contains(&unnumbered(word)) || QUEUES.contains(&unnumbered(word))
}

#[cfg(test)]
mod tests {
    use super::Store;

    fn described(store: Option<Store>) -> &'static str {
        match store {
            None => "none",
            Some(Store { is_standby: true, .. }) => "standby",
            Some(Store { is_queue: true, .. }) => "queue",
            Some(_) => "database",
        }
    }

    #[test]
    fn every_word_after_the_product_names_a_part_of_it() {
        for (expected, names) in [
            (
                "database",
                "orders-db postgres-main awx-postgres-15 shop-redis-master mongo-depl minio-tenant-1-ss-0 mongodb-replicaset fraud-cache",
            ),
            ("queue", "prerequisites-kafka-broker rabbitmq-cell1-server pulsar-vhjj7x-bookie queue-deployment"),
            ("standby", "shop-redis-replicas mysql-slave postgresql-read"),
            ("none", "redis-commander redis-insight kafka-ui kafka-rest-server rabbitmq-publisher1 pulsar-quay-grafana redis-app db-web"),
            ("none", "queue-master cache-controller shop-init-db createdb-quay-db0 upgrade-postgres13 fix-mysql-permissions web"),
        ] {
            for name in names.split(' ') {
                assert_eq!(described(Store::named(name)), expected, "{name}");
            }
        }
    }

    #[test]
    fn an_image_is_a_store_unless_the_workload_has_another_use_for_it() {
        for (image, workload, expected) in [
            ("postgres:16", "main", "database"),
            ("docker.io/library/redis:7-alpine", "redis-cart", "database"),
            ("mysql:8", "test-mysql", "database"),
            ("percona/percona-server-mongodb:7", "orders", "database"),
            ("confluentinc/cp-kafka:7.6.0", "broker", "queue"),
            ("redis:7", "shop-redis-replicas", "standby"),
            ("redis:7", "redis-client", "none"),
            ("postgres:16", "nightly-backup", "none"),
            ("postgres:16", "shop-init-db", "none"),
            ("example/guestbook-python-redis:1", "guestbook", "none"),
            ("mongo-express:1", "mongo", "none"),
        ] {
            assert_eq!(described(Store::of_image(image, workload)), expected, "{image} {workload}");
        }
    }
}
