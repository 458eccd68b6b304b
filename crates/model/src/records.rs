//! What each known component does, from the folder `components`. A product has one record, and so has each of its parts.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use porthole_base::i18n::{Phrase, Text};
use porthole_base::kind::stem_of;
use porthole_base::order::equal_range;
use porthole_base::sentences::first_sentence;
use porthole_base::strings::{without_generated, without_ordinal};

use crate::cluster::Cluster;
use crate::component::{Placement, Role};
use crate::identity::runs_pods;
use crate::identity::stores::Store;
use crate::object_ref::ObjectRef;
use crate::pod::Pod;
use crate::products::product;
use crate::recognise::{base_name, images_of, recognise};

// `RECORDS`, sorted by id, `APPLICATIONS` and `KINDS`.
include!(concat!(env!("OUT_DIR"), "/records.rs"));

/// The lists in these rows are separated by spaces.
pub struct Record {
    /// `argocd`, or for a part `argocd/repo-server`.
    pub id: &'static str,
    pub name: &'static str,
    /// For a part, the words that identify it in the name of a pod.
    names: &'static str,
    pub label: Text,
    pub does: Text,
    /// What happens if it stops.
    pub without: Text,
    /// What it talks to.
    pub peers: &'static str,
    pub check: Option<&'static str>,
    /// The role in whose place it is drawn, if that is not its own.
    drawn_as: Option<Role>,
    /// Whether it is a part that also runs without its product.
    is_standalone: bool,
    /// Whether it stops serving without a majority of its members.
    pub needs_quorum: bool,
    pub parts: &'static [Self],
}

/// A program that users run as a part of their own application, so it has no role in the cluster.
struct Application {
    id: &'static str,
    endings: &'static str,
    images: &'static str,
}

/// The first application with each word of one of its lists.
type ApplicationIndex = LazyLock<BTreeMap<&'static str, usize>>;

static BY_ENDING: ApplicationIndex = LazyLock::new(|| index_applications(|application| application.endings));
static BY_IMAGE: ApplicationIndex = LazyLock::new(|| index_applications(|application| application.images));

fn index_applications(list: fn(&Application) -> &'static str) -> BTreeMap<&'static str, usize> {
    let mut index = BTreeMap::new();
    for (at, application) in APPLICATIONS.iter().enumerate() {
        for word in list(application).split_whitespace() {
            index.entry(word).or_insert(at);
        }
    }
    index
}

pub struct CustomKind {
    pub name: &'static str,
    pub group: &'static str,
    pub product: &'static str,
    pub purpose: Text,
}

/// The records of all products.
pub fn records() -> &'static [Record] {
    RECORDS
}

pub fn record(id: &str) -> Option<&'static Record> {
    let product = id.split('/').next()?;
    let whole = equal_range(RECORDS, |record| record.id.cmp(product)).first()?;
    std::iter::once(whole).chain(whole.parts).find(|record| record.id == id)
}

/// The id of the record that names these workloads of a product. Standalone parts do not show that the product itself runs.
pub fn naming_record(product: &str, records: impl IntoIterator<Item = Option<&'static Record>>) -> &str {
    let parts: Option<Vec<&Record>> = records.into_iter().map(|record| record.filter(|part| part.is_standalone)).collect();
    parts.and_then(|parts| parts.iter().map(|part| part.id).min()).unwrap_or(product)
}

/// The role that gives a product its icon and its place on the cluster level.
pub fn drawn_role(id: &str) -> Option<Role> {
    record(id)?.drawn_as.or_else(|| Some(product(id)?.role))
}

/// The known kinds with a name, in any spelling. The name may end in the API group.
pub fn custom_kinds(kind: &str) -> Vec<&'static CustomKind> {
    let (stem, group) = (stem_of(kind), kind.split_once('.').map(|(_, group)| group));
    KINDS.iter().filter(|known| group.is_none_or(|group| group == known.group) && stem_of(known.name) == stem).collect()
}

impl Record {
    /// The id of its product.
    pub fn product(&self) -> &'static str {
        self.id.split('/').next().unwrap_or(self.id)
    }

    /// The first sentence of `without`. The others may say what continues, which a text can seldom confirm.
    pub fn loss(&self) -> Phrase {
        first_sentence(&self.without.phrase())
    }

    pub fn talks_to(&self, peer: &str) -> bool {
        self.peers.split(' ').any(|own| own == peer)
    }

    /// The part whose words are in a name, and the longest such words.
    pub(super) fn part_in(&'static self, name: &str) -> Option<(&'static Self, &'static str)> {
        let all = self.parts.iter().flat_map(|part| part.names.split(' ').map(move |words| (part, words)));
        all.filter(|(_, words)| has_words(name, words)).max_by_key(|(_, words)| words.len())
    }
}

fn has_words(name: &str, words: &str) -> bool {
    let is_boundary = |at: Option<usize>| at.and_then(|at| name.as_bytes().get(at)).is_none_or(|byte| *byte == b'-');
    name.match_indices(words).any(|(at, _)| is_boundary(at.checked_sub(1)) && is_boundary(Some(at + words.len())))
}

impl Cluster {
    /// The record of what a pod or a workload runs.
    pub fn record_of(&self, id: &ObjectRef) -> Option<&'static Record> {
        if let Some(pod) = self.pods.get(id) {
            return record_of_pod(pod);
        }
        let containers = self.graph.spec(id).and_then(|spec| spec.pod_spec()).map(|pod| pod.select("containers.*.image"));
        let images: Vec<&str> = containers.into_iter().flatten().filter_map(|image| image.text()).collect();
        if runs_pods(&id.kind) { record_named(id.namespace.as_deref(), &id.name, &images) } else { None }
    }
}

pub fn record_of_pod(pod: &Pod) -> Option<&'static Record> {
    of_recognised(pod.component.as_ref().map(|component| component.product.as_str()), &pod.id.name, &images_of(pod))
}

/// The record for the name of a pod or a workload.
pub fn record_named(namespace: Option<&str>, name: &str, images: &[&str]) -> Option<&'static Record> {
    of_recognised(recognise(namespace, name, images).as_ref().map(|component| component.product.as_str()), name, images)
}

fn of_recognised(product_id: Option<&str>, name: &str, images: &[&str]) -> Option<&'static Record> {
    let whole = record(product_id.or_else(|| application(name, images))?)?;
    // The rest of a static pod's name is that of its node.
    let is_static = product(whole.id).is_some_and(|product| product.placement == Placement::Static);
    Some(whole.part_in(name).filter(|_| !is_static).map_or(whole, |(part, _)| part))
}

/// The first image decides. Without one, the end of the workload's name does: `cart-redis`, but not `redis-client`.
fn application(name: &str, images: &[&str]) -> Option<&'static str> {
    let workload = without_ordinal(name).unwrap_or_else(|| without_generated(name, true));
    let image = images.first().map(|image| base_name(image));
    let by_image = image.and_then(|image| BY_IMAGE.get(image).copied());
    let endings = std::iter::once(workload).chain(workload.match_indices('-').filter_map(|(at, _)| workload.get(at + 1..)));
    // `init-redis` is a task, and no store.
    let is_task = |ending: &str| Store::named(ending).is_some() && Store::named(workload).is_none();
    let by_ending = endings.filter_map(|ending| BY_ENDING.get(ending).copied().filter(|_| !is_task(ending)));

    let can_use_name = |at: &usize| image.is_none() || APPLICATIONS.get(*at).is_some_and(|application| application.images.is_empty());
    APPLICATIONS.get(by_ending.filter(can_use_name).chain(by_image).min()?).map(|application| application.id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_loss_does_not_say_what_continues() {
        for record in records().iter().flat_map(|whole| whole.parts.iter().chain([whole])) {
            let Phrase { en, zh } = record.loss();
            let claims = ["not affected", "keep running", "keeps running", "keep working", "keeps working", "still work"];
            assert!(!claims.iter().any(|claim| en.contains(claim)), "{}: {en}", record.id);
            assert!(!["不受影响", "继续运行", "继续工作", "仍然可用"].iter().any(|claim| zh.contains(claim)), "{}: {zh}", record.id);
        }
    }

    #[test]
    fn a_workload_gets_its_own_record_or_none() {
        for (namespace, name, images, expected) in [
            ("argocd", "argocd-repo-server-5d8f7c6b94-x2x4z", &[][..], Some("argocd/repo-server")),
            ("longhorn-system", "csi-provisioner-5d8f7c6b94-x2x4z", &[], Some("longhorn/csi-provisioner")),
            ("shop", "cart-redis-0", &[], Some("redis")),
            ("shop", "sessions-0", &["redis:7"], Some("redis")),
            ("shop", "redis-client-0", &[], None),
            ("shop", "shop-init-redis-x2x4z", &[], None),
            ("shop", "cart-redis-0", &["shop/cart:1"], None),
            ("shop", "cart-0", &["shop/cart:1", "fluent/fluent-bit:3"], None),
            ("shop", "grafana-login-0", &["oauth2-proxy/oauth2-proxy:7"], Some("oauth2-proxy")),
        ] {
            assert_eq!(record_named(Some(namespace), name, images).map(|record| record.id), expected, "{name}");
        }
    }
}
