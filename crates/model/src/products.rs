//! The catalogue of products, from the folder `components`, with indices that are built on first use.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use porthole_base::order;

use crate::component::{Placement, Role};
use crate::product::Product;
use crate::records::record;

static ROWS: &[Row] = include!(concat!(env!("OUT_DIR"), "/products.rs"));
static CATALOGUE: OnceLock<Catalogue> = OnceLock::new();

/// A [`Product`] as `build.rs` embeds it. Each list is one string, separated by spaces.
struct Row {
    id: &'static str,
    name: &'static str,
    role: Role,
    placement: Placement,
    prefixes: &'static str,
    namespaces: &'static str,
    images: &'static str,
    cni: Option<&'static str>,
}

impl Row {
    fn product(&self) -> Product {
        let Self { id, name, role, placement, cni, .. } = *self;
        let [prefixes, namespaces, images] = [self.prefixes, self.namespaces, self.images].map(|list| list.split_whitespace().collect());
        Product { id, name, role, placement, prefixes, namespaces, images, cni }
    }
}

/// The products with indices. Every pod is looked up and nothing is inserted later, so the indices are sorted vectors.
struct Catalogue {
    products: Vec<Product>,
    ids: BTreeMap<&'static str, usize>,
    prefixes: BTreeMap<&'static str, usize>,
    namespaces: BTreeMap<&'static str, usize>,
    images: BTreeMap<&'static str, usize>,
    /// The prefixes by their first word, which rules out most pods. Each comes before those that it extends.
    by_first_word: BTreeMap<u128, Vec<(&'static str, usize)>>,
}

fn catalogue() -> &'static Catalogue {
    CATALOGUE.get_or_init(|| {
        let products: Vec<Product> = ROWS.iter().map(Row::product).collect();
        let index = |signs: fn(&Product) -> &[&'static str]| -> BTreeMap<&'static str, usize> {
            products.iter().enumerate().flat_map(|(at, product)| signs(product).iter().map(move |sign| (*sign, at))).collect()
        };
        let (prefixes, namespaces) = (index(|it| &it.prefixes), index(|it| &it.namespaces));
        let mut by_first_word = BTreeMap::<_, Vec<_>>::new();
        for (prefix, at) in prefixes.iter().rev() {
            by_first_word.entry(first_word(prefix)).or_default().push((*prefix, *at));
        }
        // The first product with a prefix wins.
        let running = products.iter().enumerate().rev().filter(|(_, it)| it.placement != Placement::Static);
        let images = running.flat_map(|(at, it)| it.images.iter().map(move |image| (*image, at))).collect();
        Catalogue { ids: index(|it| std::slice::from_ref(&it.id)), prefixes, namespaces, images, by_first_word, products }
    })
}

/// Every known product, in the order of the table.
pub fn all_products() -> impl Iterator<Item = &'static Product> {
    catalogue().products.iter()
}

/// The product with that id.
pub fn product(id: &str) -> Option<&'static Product> {
    of(catalogue().ids.get(id))
}

/// The product with that prefix for its pods' names.
pub fn by_prefix(prefix: &str) -> Option<&'static Product> {
    of(catalogue().prefixes.get(prefix))
}

/// The products whose prefix is this name, or is followed in it by a dash. The longest prefix comes first.
pub(super) fn by_pod_name(name: &str) -> impl Iterator<Item = (&'static Product, &'static str)> {
    let matches = |prefix: &str| matches!(name.as_bytes().get(prefix.len()), None | Some(b'-')) && name.starts_with(prefix);
    prefixes_like(name).iter().filter(move |(prefix, _)| matches(prefix)).filter_map(|(prefix, at)| Some((of(Some(at))?, *prefix)))
}

/// The prefixes that have the first word of a name, with the positions of their products.
pub(crate) fn prefixes_like(name: &str) -> &'static [(&'static str, usize)] {
    catalogue().by_first_word.get(&first_word(name)).map_or(&[], Vec::as_slice)
}

fn first_word(name: &str) -> u128 {
    order::beginning_of_bytes(name.as_bytes().split(|byte| *byte == b'-').next().unwrap_or_default())
}

/// The first product with that image whose pods are not static. Static ones do not count, because users run their own etcd and haproxy.
pub(crate) fn by_image(image: &str) -> Option<&'static Product> {
    of(catalogue().images.get(image))
}

/// The product with that namespace.
pub fn by_namespace(namespace: &str) -> Option<&'static Product> {
    of(catalogue().namespaces.get(namespace))
}

fn of(at: Option<&usize>) -> Option<&'static Product> {
    catalogue().products.get(*at?)
}

/// The name of a product or of one of its parts; its id if the catalogue does not have it.
pub fn name(id: &str) -> &str {
    if id.contains('/') { record(id).map_or(id, |part| part.name) } else { product(id).map_or(id, |it| it.name) }
}

#[cfg(test)]
mod tests {
    use std::collections::{BTreeMap, BTreeSet};

    use super::*;
    fn kebab(id: &str) -> bool {
        !id.is_empty() && id.split('-').all(|part| !part.is_empty() && part.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit()))
    }

    #[test]
    fn ids_are_unique_and_kebab_case() {
        let mut seen = BTreeSet::new();
        for it in all_products() {
            assert!(kebab(it.id), "{}", it.id);
            assert!(seen.insert(it.id), "{} is there twice", it.id);
            assert!(!it.name.trim().is_empty(), "{}", it.id);
        }
    }

    #[test]
    fn each_sign_identifies_one_product() {
        let mut prefixes = BTreeMap::new();
        let mut namespaces = BTreeMap::new();
        for it in all_products() {
            for prefix in &it.prefixes {
                assert!(!prefix.ends_with('-') && *prefix == prefix.to_ascii_lowercase(), "{prefix} of {}", it.id);
                assert_eq!(prefixes.insert(*prefix, it.id), None, "prefix {prefix}");
            }
            for namespace in &it.namespaces {
                assert_eq!(namespaces.insert(*namespace, it.id), None, "namespace {namespace}");
            }
            assert!(!it.prefixes.is_empty() || !it.namespaces.is_empty() || !it.images.is_empty(), "{} has no sign", it.id);
        }
        for shared in ["kube-system", "default", "kube-public", "monitoring", "logging"] {
            assert_eq!(namespaces.get(shared), None, "{shared} is nobody's own");
        }
    }

    #[test]
    fn static_pods_are_the_control_plane() {
        for it in all_products().filter(|it| it.role.is_control_plane() && it.id != "cloud-controller-manager") {
            assert_eq!(it.placement, Placement::Static, "{}", it.id);
            assert!(it.namespaces.is_empty(), "{}: a namespace cannot tell a control-plane pod", it.id);
        }
    }
}
