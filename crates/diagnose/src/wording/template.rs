//! A text with slots in both languages, and what its author has declared about it.

use std::cmp::Ordering;

use porthole_base::i18n::Text;
use porthole_catalogue::entry::Entry;

/// A text that its YAML file lists under `brief`, `short_why` or `guesses`.
#[derive(Debug)]
pub(crate) struct DeclaredText {
    pub text: Text,
    /// The words for a card.
    pub brief: Option<Text>,
    /// The numbers of the sentences that the short answer shows.
    pub short_why: Option<&'static [usize]>,
    /// Whether it offers a guess or several causes.
    pub is_guess: bool,
}

#[derive(Clone, Copy, Debug)]
pub struct Template {
    /// English and Chinese.
    pub(crate) texts: [&'static str; 2],
    pub(crate) source: Source,
}

/// Where a template comes from, and so where its declarations are.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Source {
    /// A text of a rule or a stage that declares nothing.
    Plain,
    Declared(&'static DeclaredText),
    EntryTitle(&'static Entry),
    EntryWhy(&'static Entry),
    /// Some of the sentences of an entry's explanation.
    PartOfEntryWhy(&'static Entry),
    /// Any other text of the catalogue.
    Catalogue,
}

impl Template {
    pub(crate) const fn declared(self) -> Option<&'static DeclaredText> {
        if let Source::Declared(declared) = self.source { Some(declared) } else { None }
    }

    pub(crate) const fn is_of_catalogue(self) -> bool {
        !matches!(self.source, Source::Plain | Source::Declared(_))
    }

    /// A part of it. The declarations are about the whole text, so a shorter part has none.
    pub(crate) fn part(self, texts: [&'static str; 2]) -> Self {
        let source = match self.source {
            whole if texts == self.texts => whole,
            Source::Plain | Source::Declared(_) => Source::Plain,
            Source::EntryWhy(entry) | Source::PartOfEntryWhy(entry) => Source::PartOfEntryWhy(entry),
            Source::EntryTitle(_) | Source::Catalogue => Source::Catalogue,
        };
        Self { texts, source }
    }
}

impl From<Text> for Template {
    fn from(text: Text) -> Self {
        Self { texts: [text.en(), text.zh()], source: Source::Plain }
    }
}

impl From<&'static DeclaredText> for Template {
    fn from(declared: &'static DeclaredText) -> Self {
        Self { source: Source::Declared(declared), ..declared.text.into() }
    }
}

/// Templates with the same words are equal, whichever rule or entry has them.
impl Ord for Template {
    fn cmp(&self, other: &Self) -> Ordering {
        (self.is_of_catalogue(), self.texts).cmp(&(other.is_of_catalogue(), other.texts))
    }
}

impl PartialOrd for Template {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for Template {
    fn eq(&self, other: &Self) -> bool {
        self.cmp(other).is_eq()
    }
}

impl Eq for Template {}
