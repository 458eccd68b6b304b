//! One reason to refuse an object, and the wordings that several checks share.

use porthole_base::strings::truncate;
use porthole_model::graph::edit_distance;
use porthole_model::spec::{Content, Node, is_placeholder};

use crate::prelude::*;
use crate::texts::rules_manifest_refused_fault as texts;

/// One reason to refuse an object.
pub(super) struct Fault {
    /// What follows "The API server refuses Deployment api:".
    pub title: Wording,
    /// The rule that is broken, as a sentence.
    pub reason: Wording,
    pub fix: Wording,
    pub proof: Proof<Wording>,
    pub confidence: Confidence,
}

impl Fault {
    pub(super) fn new(field: &Node, title: Wording, reason: Wording, fix: Wording) -> Self {
        let proof = Proof::new(field.span, say!(note_rejected_field));
        Self { title, reason, fix, proof, confidence: Confidence::Certain }
    }

    /// The map `parent`, which sentences call `owner`, lacks a required field.
    pub(super) fn missing(parent: &Node, owner: &str, key: &str) -> Self {
        let name = parent.get("name").filter(|it| it.literal().is_some_and(|name| !name.is_empty()));
        let owner = name.map_or_else(|| owner.to_owned(), |name| format!("{owner} {}", shown(name)));
        let proof = Proof::new(parent.span, say!(note_missing_here, key));
        Self {
            title: say!(title_no, owner, key),
            reason: say!(why_required_here, key),
            fix: say!(fix_add, owner, key),
            proof,
            confidence: Confidence::Certain,
        }
    }

    /// `field` is only allowed while its sibling `key` has one of the values `needed`.
    pub(super) fn needs(field: &Node, parent: &Node, key: &str, needed: &str) -> Self {
        let (name, other) = (field.key.as_str(), parent.get(key));
        let title = match other {
            Some(other) => {
                say!(title_set_but, name, key, value = shown(other))
            }
            None => say!(set_but_not, name, key, needed),
        };
        let reason = say!(why_only_allowed, name, key, needed);
        let fix = say!(fix_remove_set, name, key, needed);
        Self::new(field, title, reason, fix).against(other)
    }

    /// Also quotes the field that the refused one conflicts with.
    pub(super) fn against(self, other: Option<&Node>) -> Self {
        let Some(other) = other else { return self };
        Self { proof: self.proof.and(other.span, say!(note_conflicts)), ..self }
    }

    pub(super) fn with_edit(self, edit: Option<Edit>) -> Self {
        Self { proof: self.proof.with_edit(edit), ..self }
    }
}

/// Formats a scalar for use in a sentence.
pub(super) fn shown(field: &Node) -> String {
    truncate(field.text().unwrap_or_default(), 80)
}

/// A field that is set. The API server treats an empty string or list like an absent field.
pub(super) fn given<'a>(parent: &'a Node, key: &str) -> Option<&'a Node> {
    parent.get(key).filter(|it| it.text() != Some("") && !matches!(&it.content, Content::List(items) if items.is_empty()))
}

/// Whether a map lacks a field, and does not have it misspelt or indented too far, which is another fault.
pub(super) fn lacks(parent: &Node, key: &str) -> bool {
    let allowed = if key.len() > 5 && key != "maxReplicas" { 2 } else { 1 };
    let is_misspelt = |it: &Node| it.key != key && edit_distance(&it.key.to_ascii_lowercase(), &key.to_ascii_lowercase()) <= allowed;
    let is_too_deep = |it: &Node| key != "name" && it.get(key).is_some();
    matches!(parent.content, Content::Map(_))
        && given(parent, key).is_none()
        && !parent.children().iter().any(|it| is_misspelt(it) || is_too_deep(it) || is_placeholder(&it.key) || it.key == "<<")
}
