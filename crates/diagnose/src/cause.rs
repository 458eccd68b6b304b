//! The schema of the files in `causes/`, documented in `docs/catalogue.md`. `build.rs` shares this file.

use porthole_catalogue::fact::Fact;
use serde::{Deserialize, Serialize};

/// The possible causes of a fault, the most common first.
#[derive(Debug, Default, Deserialize, Serialize)]
#[serde(default, deny_unknown_fields)]
#[expect(clippy::struct_field_names, reason = "the fields are the keys of the file")]
pub(crate) struct Causes {
    /// The fixes that the list replaces: the id of an entry, or `RULE_FILE.KEY`. The build resolves each to its English template.
    pub replaces: Vec<String>,
    /// The rule whose incidents list these causes beside its own fix.
    pub rule: String,
    pub causes: Vec<Cause>,
    /// A sentence in both languages that holds for every cause.
    pub(crate) always: Option<[String; 2]>,
}

#[derive(Debug, Default, Deserialize, Serialize)]
#[serde(default, deny_unknown_fields)]
#[expect(clippy::struct_field_names, reason = "the fields are the keys of the file")]
pub(crate) struct Cause {
    /// The name by which a rule can rule it out.
    pub(crate) id: String,
    /// It is listed only if all of these are true.
    pub(crate) only: Vec<Fact>,
    /// It is left out if one of these is true.
    pub(crate) unless: Vec<Fact>,
    /// If all of these are true, it is the cause. Otherwise it is left out.
    pub(crate) when: Vec<Fact>,
    /// If all of these are true, it is the cause. Otherwise it stays a possible one.
    pub(crate) confirmed_by: Vec<Fact>,
    /// A clause in English and in Chinese.
    pub cause: [String; 2],
    /// Likewise; it starts with a verb.
    pub fix: [String; 2],
    /// The command that distinguishes it from the others.
    pub(crate) check: String,
    /// The English `cause` and `fix` with a capital letter. The build fills them in.
    pub capitalised: [String; 2],
}
