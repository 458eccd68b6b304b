//! The differences between two pod templates, which a rollback reverts.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::strings::MASK;
use crate::model::cluster::Other;

pub(super) struct Reverted {
    /// Each in backticks: `image`, `env.DB_HOST`.
    pub fields: Vec<String>,
    pub has_image: bool,
    /// Whether values that look equal may differ.
    pub has_masked_values: bool,
}

/// For each setting, its values with their containers and remaining paths.
type Settings<'a> = BTreeMap<String, BTreeSet<(&'a str, String, &'a str)>>;

pub(super) fn reverted(old: &Other, new: &Other) -> Reverted {
    let (old, new) = (settings(old), settings(new));
    let (changed, equal): (BTreeSet<&String>, BTreeSet<&String>) =
        old.keys().chain(new.keys()).partition(|name| old.get(*name) != new.get(*name));
    Reverted {
        has_image: changed.iter().any(|name| *name == "image"),
        has_masked_values: equal.into_iter().filter_map(|name| new.get(name)).flatten().any(|(.., value)| value.contains(MASK)),
        fields: changed.into_iter().map(|name| format!("`{}`", name.replace(['`', ' '], "_"))).collect(),
    }
}

fn settings(workload: &Other) -> Settings<'_> {
    let mut settings = Settings::new();
    for (path, value) in workload.below("spec.template") {
        let steps: Vec<&str> = path.split('.').collect();
        let name_of = |depth: usize| workload.text_at(&format!("spec.template.{}.name", steps.get(..depth).unwrap_or_default().join(".")));
        let (container, name, rest) = match steps.as_slice() {
            ["metadata", "labels", "pod-template-hash"] => continue,
            ["spec", "containers" | "initContainers", _, "env", _, rest @ ..] => (name_of(3), format!("env.{}", name_of(5)), rest),
            ["spec", list @ ("containers" | "initContainers"), _, "name"] => ("", (*list).to_owned(), &[][..]),
            ["spec", "containers" | "initContainers", _, key, rest @ ..] => (name_of(3), (*key).to_owned(), rest),
            [_, key, rest @ ..] => ("", (*key).to_owned(), rest),
            _ => continue,
        };
        settings.entry(name).or_default().insert((container, rest.join("."), value.value.as_str()));
    }
    settings
}
