//! Errors in the text that nothing explains. They are always shown.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_model::object_ref::ObjectRef;
use serde::{Deserialize, Serialize};

use crate::result::finding::{Evidence, Step};

/// An error in the text without a known meaning.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Unexplained {
    /// The object concerned; the cluster if unknown.
    pub subject: ObjectRef,
    /// The innermost reason of the message.
    pub message: String,
    /// How often it was reported.
    pub count: u64,
    /// The clearest line.
    pub evidence: Evidence,
    /// Commands that show more.
    pub next: Vec<Step>,
}

impl Unexplained {
    /// `Reported: no known_hosts entry for git.example.com`
    pub fn title(&self) -> Phrase {
        phrase!("Reported: {message}", "文本中的报错：{message}", message = self.message)
    }

    /// `Certificate shop/web-tls · 9 times`
    pub fn subject_and_count(&self) -> Phrase {
        let name = match self.subject.kind {
            Kind::Cluster => phrase!("In the pasted text", "粘贴的文本中"),
            _ => Phrase::untranslated(
                [self.subject.kind.name(), " ", &ObjectRef::path(self.subject.namespace.as_deref(), &self.subject.name)].concat(),
            ),
        };
        if self.count < 2 {
            return name;
        }
        Phrase { en: format!("{} · {} times", name.en, self.count), zh: format!("{} · {} 次", name.zh, self.count) }
    }
}
