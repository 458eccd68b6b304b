//! The lists in the text, and which objects they can prove to be missing.

use std::collections::BTreeSet;

use porthole_base::kind::Kind;
use porthole_base::span::Span;

/// Which namespaces a list covers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Reach {
    /// All namespaces, or a cluster-scoped kind.
    All,
    /// One namespace.
    Namespace(String),
    /// One namespace, but unknown which.
    Unknown,
}

impl Reach {
    /// Whether it may include a namespace, which may be unknown too.
    pub fn may_cover(&self, namespace: Option<&str>) -> bool {
        !matches!((self, namespace), (Self::Namespace(own), Some(other)) if own != other)
    }

    /// Whether any of them [may cover](Self::may_cover) a namespace. It does not scan them, because each namespace may have a list.
    pub fn any_may_cover(all: &BTreeSet<&Self>, namespace: Option<&str>) -> bool {
        match namespace {
            Some(name) => [Self::All, Self::Unknown, Self::Namespace(name.to_owned())].iter().any(|reach| all.contains(reach)),
            None => !all.is_empty(),
        }
    }
}

/// A pasted list.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Listing {
    pub kind: Kind,
    /// The namespaces.
    pub reach: Reach,
    /// Whether it is complete: no selector, filter or pipe is visible, and it is not cut off.
    pub complete: bool,
    /// Whether the command is visible. Without it, a filter cannot be ruled out.
    pub command_seen: bool,
    /// If it was filtered by a word: the word, which is in all of its names. Empty if it was filtered by a label.
    pub by: Option<String>,
    /// How many objects it showed.
    pub objects: u32,
    /// All of its lines.
    pub span: Span,
}

/// All lists in the text.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scope {
    /// Sorted by kind and reach, not by their place in the text.
    pub listings: Vec<Listing>,
    /// Where dumps of the cluster begin. They may leave out objects.
    pub dumps: Vec<Span>,
}

impl Scope {
    /// The complete list that would show an object of `kind` in `namespace` (`None`: cluster-scoped, or not named), if there is one.
    pub fn covering(&self, kind: &Kind, namespace: Option<&str>) -> Option<&Listing> {
        self.listings.iter().find(|listing| {
            listing.complete
                && listing.kind == *kind
                && match (&listing.reach, namespace) {
                    (Reach::All, _) => true,
                    (Reach::Namespace(have), Some(want)) => have == want,
                    // Outputs without `-n` share a namespace, also if none of them names it.
                    (Reach::Unknown, None) => listing.command_seen && kind.namespaced() == Some(true),
                    (Reach::Namespace(_) | Reach::Unknown, _) => false,
                }
        })
    }

    /// The last list of `kind` in the text, among those that pass a test.
    pub fn last_list(&self, kind: &Kind, is_wanted: impl Fn(&Listing) -> bool) -> Option<&Listing> {
        self.listings.iter().filter(|list| list.kind == *kind && is_wanted(list)).max_by_key(|list| list.span)
    }

    /// Whether there is a complete list of `kind` for all namespaces.
    pub fn covers_all(&self, kind: &Kind) -> bool {
        self.listings.iter().any(|listing| listing.complete && listing.kind == *kind && listing.reach == Reach::All)
    }
}
