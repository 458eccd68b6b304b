//! An article: general information about a component, a kind or a state.

use porthole_base::i18n::Text;

/// A short article.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Article {
    /// Unique, in kebab case; for a component, the product's id.
    pub id: &'static str,
    /// Its name in a sentence.
    pub name: Text,
    /// A comparison for learners: "the ledger".
    pub picture: Text,
    /// What it is and what it does.
    pub what: Text,
    /// How to check that it works; for a state, how to find the cause.
    pub check: Text,
    /// What happens without it; for a state, if nothing is done.
    pub without: Text,
}
