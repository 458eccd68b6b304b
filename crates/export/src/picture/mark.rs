//! The badge that a comparison or a what-if puts on a part.

use porthole_base::i18n::{Lang, Phrase};
use porthole_explain::compare::comparison::Trend;

/// A badge on a part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    pub trend: Trend,
    /// For example `▲`.
    pub(crate) sign: &'static str,
    /// For example `better` or `2 worse`.
    pub words: Phrase,
    /// Whether to draw it on the lower edge, clear of the heading above.
    pub low: bool,
}

impl Mark {
    /// The text of the badge.
    pub fn label(&self, lang: Lang) -> String {
        format!("{} {}", self.sign, self.words.get(lang))
    }
}
