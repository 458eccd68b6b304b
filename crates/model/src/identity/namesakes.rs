//! Tables do not show both selectors and labels. The workload whose name follows that of a Service is then its likely target.

use porthole_base::kind::Kind;

use crate::cluster::Cluster;
use crate::graph::words;
use crate::identity::stores::Store;
use crate::object_ref::ObjectRef;

/// Words that repeat the kind of an object, other than those that [`words`] leaves out.
const KIND_WORDS: [&str; 3] = ["depl", "headless", "srv"];
/// A Service and its workload often differ by these words alone.
const ROLE_WORDS: [&str; 7] = ["admission", "apiserver", "controller", "manager", "operator", "server", "webhook"];
/// A workload with several Services adds one of these words to its name, for the protocol, the audience or the members of each.
#[rustfmt::skip]
const PURPOSE_WORDS: &[&str] = &[
    "endpoints", "external", "grpc", "hl", "http", "https", "internal", "lb", "metrics", "nodeport", "primary", "public", "replicas", "ssh",
    "tcp", "udp",
];
const SERVICE_ENDINGS: [&str; 4] = ["-headless", "-service", "-srv", "-svc"];

/// How the name of a workload differs from that of a Service. The most likely comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Difference {
    None,
    /// `web-svc` and `web-deployment`.
    KindWords,
    /// `kyverno-webhook` and `kyverno-controller`.
    RoleWords,
    /// `shop-cart` and `cart`, in the namespace `shop` or beside other Services that begin with `shop-`.
    SharedPrefix,
    /// `gitea-http` and `gitea`.
    Purpose,
    /// `redis` and `redis-master`, or `iris-service` and `iris-classifier`. It counts only if a single workload has such a name.
    MoreWords,
}

/// The name of a Service, for comparing it with those of workloads.
pub(super) struct ServiceName<'a> {
    whole: &'a str,
    without_prefix: Option<&'a str>,
    without_purpose: Option<&'a str>,
}

impl<'a> ServiceName<'a> {
    pub(super) fn new(cluster: &Cluster, service: &'a ObjectRef) -> Self {
        let namespace = service.namespace.as_deref();
        let is_shared = |first: &str| cluster.others_starting(&Kind::Service, namespace, &format!("{first}-")).nth(1).is_some();
        let split = service.name.split_once('-').filter(|(first, _)| stem(&service.name) != *first);
        let without_prefix = split.filter(|(first, _)| namespace == Some(first) || is_shared(first)).map(|(_, rest)| rest);
        // Beside the Service `console`, `shop-console` is that of another workload.
        let is_taken = |name: &str| cluster.others.contains_key(&ObjectRef { name: name.to_owned(), ..service.clone() });
        let without_prefix = without_prefix.filter(|rest| !is_taken(rest));
        let without_purpose = service.name.rsplit_once('-').filter(|(_, last)| PURPOSE_WORDS.contains(last)).map(|(rest, _)| rest);
        Self { whole: &service.name, without_prefix, without_purpose }
    }

    /// How the names of its workloads may begin.
    pub(super) fn beginnings(&self) -> impl Iterator<Item = &'a str> + use<'a> {
        [self.without_purpose.unwrap_or(self.whole)].into_iter().chain(self.without_prefix).map(stem)
    }

    /// `None` if the names have nothing to do with each other.
    pub(super) fn difference(&self, workload: &str) -> Option<Difference> {
        if workload == self.whole {
            Some(Difference::None)
        } else if own_words(workload) == own_words(self.whole) {
            Some(Difference::KindWords)
        } else if product_words(workload) == product_words(self.whole) {
            // `minio` leads to what `minio-operator` runs, and not to the operator.
            let is_managed = workload.ends_with("-operator") && own_words(self.whole) == product_words(self.whole);
            (!is_managed).then_some(Difference::RoleWords)
        } else if self.without_prefix.is_some_and(|rest| own_words(workload) == own_words(rest)) {
            Some(Difference::SharedPrefix)
        } else if self.without_purpose == Some(workload) {
            Some(Difference::Purpose)
        } else {
            self.is_continued_by(workload).then_some(Difference::MoreWords)
        }
    }

    /// The name of a store continues as that of a store, and a name that ends with its kind as that of an application.
    fn is_continued_by(&self, workload: &str) -> bool {
        let without_ending = SERVICE_ENDINGS.iter().find_map(|ending| self.whole.strip_suffix(ending));
        let beginning = without_ending.unwrap_or(self.whole);
        let is_store = |name: &str| Store::named(name).is_some_and(|store| !store.is_standby);
        workload.strip_prefix(beginning).is_some_and(|rest| rest.starts_with('-'))
            && is_store(beginning) == is_store(workload)
            && (is_store(beginning) || without_ending.is_some())
    }
}

/// A name without the words at its end that only give its role or kind.
pub fn stem(mut name: &str) -> &str {
    while let Some((rest, _)) = name.rsplit_once('-')
        && product_words(rest) == product_words(name)
    {
        name = rest;
    }
    name
}

fn own_words(name: &str) -> Vec<String> {
    let mut own = words(name);
    own.retain(|word| !KIND_WORDS.contains(&word.as_str()));
    own
}

fn product_words(name: &str) -> Vec<String> {
    let mut own = own_words(name);
    own.retain(|word| !ROLE_WORDS.contains(&word.as_str()));
    own
}
