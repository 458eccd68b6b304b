//! Loads the ranked causes, which `build.rs` has checked and embedded.

use std::sync::LazyLock;

use crate::cause::Causes;

static ALL: LazyLock<Vec<Causes>> =
    LazyLock::new(|| postcard::from_bytes(include_bytes!(concat!(env!("OUT_DIR"), "/causes.bin"))).unwrap_or_default());

/// The list that replaces the fix with this English template.
pub(crate) fn replacing(fix: &str) -> Option<&'static Causes> {
    ALL.iter().find(|list| list.replaces.iter().any(|template| template == fix))
}

pub(crate) fn of_rule(id: &str) -> Option<&'static Causes> {
    ALL.iter().find(|list| list.rule == id && !id.is_empty())
}

#[cfg(test)]
mod tests {
    use porthole_catalogue::fact::Topic;
    use porthole_catalogue::terms::TERMS;

    use super::ALL;

    #[test]
    fn facts_name_known_terms() {
        assert!(!ALL.is_empty());
        let facts = ALL
            .iter()
            .flat_map(|list| &list.causes)
            .flat_map(|cause| [&cause.only, &cause.unless, &cause.when, &cause.confirmed_by])
            .flatten();
        for value in facts.filter(|fact| fact.topic <= Topic::Distribution).flat_map(|fact| &fact.values) {
            assert!(TERMS.iter().any(|term| term.id == value), "{value}");
        }
    }
}
