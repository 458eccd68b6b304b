//! The explanation of a selected part, as the page shows it.
#![expect(clippy::ref_option_ref, reason = "serde passes `article` by reference")]

use porthole_base::i18n::Phrase;
use porthole_diagnose::result::finding::{Evidence, Step};
use porthole_model::part::PartId;
use serde::{Deserialize, Serialize};

use crate::article::Article;
use crate::inspection::Inspection;

/// The content of the details panel for one part.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Explanation {
    /// The part that is explained.
    pub part: PartId,
    /// Heading: "etcd on cp-3".
    pub title: Phrase,
    /// One line below it: "expected, absent · stacked control plane".
    pub subtitle: Phrase,
    /// General information about it.
    #[serde(with = "article_id")]
    pub article: Option<&'static Article>,
    /// Its state in this cluster, in sentences.
    pub state: Vec<Phrase>,
    /// The lines of the user's text about it.
    pub evidence: Vec<Evidence>,
    /// The flags of its command, notable ones first; empty if the text does not show them.
    pub flags: Vec<FlagNote>,
    /// Indices of the findings about it.
    pub findings: Vec<usize>,
    /// What to run next.
    pub next: Vec<Step>,
    /// What one more failure or a repair would change; for the quorum.
    pub what_if: Vec<Phrase>,
    /// Its facts, events, logs and source lines.
    pub inspection: Inspection,
}

/// An explained flag.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FlagNote {
    /// Without dashes.
    pub flag: String,
    /// Whether it is a field of a configuration file.
    pub field: bool,
    /// Its value; empty for a flag without one.
    pub value: String,
    /// The line that shows it; `None` for a notable flag that is not set.
    pub evidence: Option<Evidence>,
    /// What it sets.
    pub meaning: Phrase,
    /// The default, if it is the same in all current releases.
    pub default: Option<String>,
    /// The verdict on its value.
    pub verdict: Verdict,
    /// The reason for the verdict.
    pub remark: Option<Phrase>,
}

/// The verdict on a flag's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Verdict {
    /// A risk or a mistake.
    Bad,
    /// Worth knowing.
    Notable,
    /// As it should be.
    Good,
    /// Neither.
    Plain,
}

/// Serialises an article as its id, since the page and the worker both have all articles.
pub(crate) mod article_id {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    use crate::article::Article;
    use crate::articles;

    pub(crate) fn serialize<S: Serializer>(article: &Option<&'static Article>, serializer: S) -> Result<S::Ok, S::Error> {
        article.map(|it| it.id).serialize(serializer)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<&'static Article>, D::Error> {
        Ok(Option::<String>::deserialize(deserializer)?.and_then(|id| articles::article(&id)))
    }
}
