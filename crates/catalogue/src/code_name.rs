//! The names from a program's code that entries capture: classes, modules and migrations.

use crate::{Circumstances, finder};

/// A pattern matches only once, but Spring repeats its words for each bean of a chain.
const MAX_REPEATS: usize = 8;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CodeName {
    pub value: String,
    pub is_migration: bool,
}

/// The names that any entry captures in a message, whether or not that entry is reported.
pub fn code_names(message: &str) -> Vec<CodeName> {
    let mut names = Vec::new();
    let mut rest = message.to_owned();
    for _ in 0..MAX_REPEATS {
        let (matches, normalised) = finder().find_all(&rest, Circumstances::default());
        let mut ends = Vec::new();
        for found in matches {
            for (slot, value) in found.meaning.slots {
                if is_code_name(slot, &value) {
                    names.push(CodeName { value, is_migration: slot == "migration" });
                    ends.extend(found.literals.first().map(|(_, end)| *end));
                }
            }
        }
        let Some(after) = ends.into_iter().min().and_then(|end| normalised.get(end..)) else { break };
        after.clone_into(&mut rest);
    }
    names
}

fn is_code_name(slot: &str, value: &str) -> bool {
    match slot {
        // Java takes a stray argument for the main class, and that can be a password. It has no package.
        "class" => value.contains(['.', '/']),
        "bean" | "gem" | "library" | "migration" | "module" | "package" | "symbol" => true,
        _ => false,
    }
}
