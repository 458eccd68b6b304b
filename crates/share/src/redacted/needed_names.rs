//! A class, module or migration can look like a password, but a recipient needs it to fix the fault.

use std::cell::LazyCell;
use std::ops::Range;

use porthole_model::log_fact::code_names_of;
use porthole_redact::identifier::{is_identifier, is_migration_id};
use porthole_redact::personal::private_values;

/// The values in a message that look private.
#[derive(Default)]
pub(super) struct Values<'a> {
    pub private: Vec<Range<usize>>,
    /// Those that an entry of the catalogue captures as a name from code.
    pub needed: Vec<&'a str>,
}

impl<'a> Values<'a> {
    pub(super) fn of(message: &'a str) -> Self {
        let mut values = Self::default();
        // Most values are numbers and tokens, which need no search of the catalogue.
        let names = LazyCell::new(|| code_names_of(message));
        for range in private_values(message) {
            let word = message.get(range.clone()).unwrap_or_default();
            let is_needed =
                is_migration_id(word) && names.iter().any(|name| name.value.contains(word) && (name.is_migration || is_identifier(word)));
            if is_needed {
                values.needed.push(word);
            } else {
                values.private.push(range);
            }
        }
        values
    }
}
