//! The output of `nslookup`, which prints an error for each search domain that it tries before the one that answers.

use porthole_base::span::Span;

/// The errors of one lookup, held back until it is known whether it was answered.
#[derive(Default)]
pub(super) struct Lookup {
    errors: Vec<(String, Span)>,
    has_name: bool,
    pub is_answered: bool,
    has_ended: bool,
}

/// Pods have at most 32 search domains, each tried for IPv4 and IPv6.
const MAX_ERRORS: usize = 64;

impl Lookup {
    /// Reads a line, and returns whether it is held back.
    pub(super) fn holds(&mut self, text: &str, span: Span) -> bool {
        self.has_name |= text.starts_with("Name:");
        self.is_answered |= self.has_name && text.starts_with("Address");
        // BusyBox exits with an error if any search domain has failed.
        let is_held =
            (text.contains("can't ") || text.starts_with("command terminated ")) && !self.has_ended && self.errors.len() < MAX_ERRORS;
        self.errors.extend(is_held.then(|| (text.to_owned(), span)));
        is_held
    }

    /// The errors that count.
    pub(super) fn end(&mut self) -> Vec<(String, Span)> {
        self.has_ended = true;
        let errors = std::mem::take(&mut self.errors);
        if self.is_answered { Vec::new() } else { errors }
    }
}
