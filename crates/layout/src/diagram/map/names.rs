//! Leaves out the beginning that most names of a map share, such as the name of a Helm release.

use std::collections::{BTreeMap, BTreeSet};

use porthole_model::identity::stores::Store;

use crate::diagram::map::inventory::{Item, Layer};
use crate::diagram::map::shared::Shared;
use crate::scene::{Mismatch, Symbol};

const MIN_SHARING: usize = 3;

/// Returns the prefix.
pub(super) fn drop_shared_prefix(items: &mut [Shared<Item>]) -> Option<String> {
    let workloads = items.iter().filter(|item| item.card.symbol.is_workload() && !item.is_outside && item.layer != Layer::Core);
    let names: Vec<&str> = workloads.filter_map(|item| item.name()).collect();
    let mut reserved: Vec<&str> = items.iter().filter(|item| item.card.symbol == Symbol::Service).filter_map(|item| item.name()).collect();
    reserved.extend(items.iter().flat_map(|item| &item.callout).flat_map(Mismatch::ends).map(|end| end.value.as_str()));
    let prefix = shared_prefix(&names, &reserved)?.to_owned();
    let words = u8::try_from(prefix.matches('-').count()).unwrap_or(0);
    // People know `kube-proxy` only by its whole name.
    let keeps_name = |item: &Item| item.card.symbol == Symbol::Entry || item.is_outside || item.layer == Layer::Core && words == 1;
    for item in items.iter_mut().filter(|item| !keeps_name(item)) {
        if item.name().is_some_and(|name| prefixes(name).any(|own| own == prefix)) {
            item.shared_words = words;
        }
    }
    Some(prefix)
}

/// Of the prefixes that most names have, the one that saves most. No name may become another one, or one that is `reserved`.
fn shared_prefix<'a>(names: &[&'a str], reserved: &[&str]) -> Option<&'a str> {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for prefix in names.iter().flat_map(|name| prefixes(name)) {
        *counts.entry(prefix).or_default() += 1;
    }
    let all: BTreeSet<&str> = names.iter().chain(reserved).copied().collect();
    let makes_namesakes = |prefix: &str| all.iter().any(|name| name.strip_prefix(prefix).is_some_and(|rest| all.contains(rest)));
    // `cert-` of `cert-manager` and `cert-manager-webhook` is only the beginning of a name.
    let splits_name = |prefix: &str| {
        let mut next_words = names.iter().filter_map(|name| name.strip_prefix(prefix)?.split('-').next());
        next_words.next().is_some_and(|first| next_words.all(|word| word == first))
    };
    counts.retain(|prefix, count| *count >= MIN_SHARING && !splits_name(prefix) && 2 * *count > names.len() && !makes_namesakes(prefix));
    // Without `elasticsearch-`, the cards `data` and `master` would not say what they are.
    counts.retain(|prefix, _| prefix.matches('-').count() > 1 || Store::named(prefix).is_none());
    counts.into_iter().max_by_key(|(prefix, count)| prefix.len() * count).map(|(prefix, _)| prefix)
}

/// What is left must begin with a word, and not with a number or a single letter.
fn prefixes(name: &str) -> impl Iterator<Item = &str> {
    let splits = name.match_indices('-').map(|(at, _)| name.split_at(at + 1));
    splits.filter(|(_, rest)| rest.bytes().take_while(u8::is_ascii_alphabetic).count() > 1).map(|(prefix, _)| prefix)
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_prefix_goes_only_if_the_names_stay_distinct_words() {
        for (names, expected) in [
            ("eu-shop-web eu-shop-api eu-shop-db eu-redis", Some("eu-shop-")),
            ("shop-web shop-api", None),
            ("elasticsearch-data elasticsearch-master elasticsearch-client", None),
            ("cert-manager cert-manager-webhook cert-manager-cainjector", None),
            ("shard-1 shard-2 shard-3", None),
            ("shop-web shop-api shop-cache", None),
            ("old-web old-api old-db web", None),
        ] {
            assert_eq!(super::shared_prefix(&names.split(' ').collect::<Vec<_>>(), &["cache"]), expected, "{names}");
        }
    }
}
