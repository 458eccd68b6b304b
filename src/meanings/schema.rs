//! The schema of the catalogue's YAML files, documented in `docs/meanings.md`. `build.rs` shares this file and rejects whatever does not fit.

use std::fmt;

use serde::de::{self, Deserializer, SeqAccess, Visitor};
use serde::{Deserialize, Serialize};

/// An entry as it is written. The aliases are the keys of earlier releases.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
#[serde(default, deny_unknown_fields)]
#[expect(clippy::struct_excessive_bools, reason = "each is a key of the catalogue")]
pub(crate) struct Definition {
    pub id: String,
    #[serde(alias = "sign")]
    pub signal: String,
    pub severity: Option<Severity>,
    #[serde(alias = "rule", deserialize_with = "one_or_many")]
    pub superseded_by: Vec<String>,
    pub fatal: bool,
    #[serde(alias = "by", deserialize_with = "one_or_many")]
    pub programs: Vec<String>,
    pub requires_program: bool,
    #[serde(alias = "general")]
    pub fallback: bool,
    #[serde(alias = "reason", deserialize_with = "one_or_many")]
    pub event_reasons: Vec<String>,
    pub matches_info: bool,
    #[serde(alias = "says", deserialize_with = "one_or_many")]
    pub patterns: Vec<String>,
    #[serde(alias = "not", deserialize_with = "one_or_many")]
    pub unless: Vec<String>,
    pub en: Option<Texts>,
    pub zh: Option<Texts>,
    pub next: Vec<Next>,
    #[serde(alias = "sample", deserialize_with = "one_or_many")]
    pub samples: Vec<String>,
    /// The earlier spelling of `requires_program: true`.
    pub program: Option<Known>,
    /// The earlier spelling of `matches_info: true`.
    pub level: Option<Info>,
}

#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Severity {
    Critical,
    Warning,
    Info,
    Harmless,
}

#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Known {
    Known,
}

#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Info {
    Info,
}

/// The texts of an entry in one language.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Texts {
    pub title: String,
    pub why: String,
    pub fix: String,
}

/// A suggested command.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(untagged, deny_unknown_fields, expecting = "a command, or `run` or `node` with the captions `en` and `zh`")]
pub(crate) enum Next {
    Bare(String),
    Run {
        run: String,
        #[serde(default)]
        en: String,
        #[serde(default)]
        zh: String,
    },
    Node {
        node: String,
        #[serde(default)]
        en: String,
        #[serde(default)]
        zh: String,
    },
}

fn one_or_many<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<String>, D::Error> {
    struct OneOrMany;

    impl<'de> Visitor<'de> for OneOrMany {
        type Value = Vec<String>;

        fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
            formatter.write_str("a string or a list of strings")
        }

        fn visit_str<E: de::Error>(self, text: &str) -> Result<Self::Value, E> {
            Ok(vec![text.to_owned()])
        }

        fn visit_seq<A: SeqAccess<'de>>(self, list: A) -> Result<Self::Value, A::Error> {
            Vec::deserialize(de::value::SeqAccessDeserializer::new(list))
        }
    }

    deserializer.deserialize_any(OneOrMany)
}
