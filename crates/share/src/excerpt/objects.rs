//! Splits lines into objects, to leave out those that a table row replaces.

use porthole_base::scan;

/// The current object.
#[derive(Default)]
pub(crate) struct Objects {
    /// Each ends in a line feed.
    lines: String,
    /// Indentation and first character of its first line; `None` between objects.
    open: Option<(usize, char)>,
    /// Whether a row replaces it.
    plain: bool,
    /// Whether list items come next.
    items: bool,
}

impl Objects {
    /// Takes a line; `plain` if it names an object that a row replaces. Writes the lines of the previous object when a new one begins.
    pub(crate) fn push(&mut self, line: &str, plain: bool, out: &mut dyn FnMut(&str)) {
        let text = scan::trim_start(line);
        let place = (line.len() - text.len(), text.chars().next().unwrap_or_default());
        // An item of a list in JSON or YAML, or the name that begins a description.
        let begins = std::mem::take(&mut self.items) && self.open.is_none() && matches!(place.1, '{' | '-')
            || self.open == Some(place) && place.1 != 'N'
            || line.starts_with("Name:");
        let (indent, sign) = self.open.unwrap_or_default();
        // A line further left, or next to the dashes of YAML, ends the list.
        let ends = self.open.is_some() && (place.0 < indent || place.0 == indent && sign == '-');
        if begins || ends {
            self.finish(out);
            self.open = begins.then_some(place);
        }
        self.items = matches!(text, "items:" | "\"items\": [");
        if self.open.is_none() {
            return out(line);
        }
        self.plain |= plain;
        self.lines.extend([line, "\n"]);
    }

    /// Ends the last object.
    pub(crate) fn finish(&mut self, out: &mut dyn FnMut(&str)) {
        if !std::mem::take(&mut self.plain) {
            scan::lines(&self.lines).for_each(out);
        }
        self.lines.clear();
        self.open = None;
    }
}
