//! An article: general information about a component, a kind or a state.

use crate::base::i18n::Text;
use crate::explain::articles::article;
use crate::wire::{Reader, Wire};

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

/// Encoded as the id alone, since both sides have the articles. Empty for `None`.
impl Wire for Option<&'static Article> {
    fn write(&self, out: &mut Vec<u8>) {
        self.map_or_else(String::new, |it| it.id.to_owned()).write(out);
    }

    fn read(from: &mut Reader<'_>) -> Self {
        article(&String::read(from))
    }
}
