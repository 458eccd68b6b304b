//! A fault that an output shows in its cells or its form, not in words that the catalogue could match.

use porthole_base::span::Span;

use crate::parse::format::Sink;
use crate::parse::log::said::truncate;
use crate::parse::record::{Level, LogLine, LogOf, Record};

/// An entry of the catalogue, with the values of its slots.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Stated {
    pub entry: &'static str,
    pub values: Vec<(&'static str, String)>,
}

impl Stated {
    /// Empty values are left out, so that the defaults of the slots apply.
    pub(crate) fn new(entry: &'static str, values: &[(&'static str, &str)]) -> Self {
        let known = values.iter().filter(|(_, value)| !value.is_empty());
        Self { entry, values: known.map(|(slot, value)| (*slot, truncate(value).to_owned())).collect() }
    }

    /// Emits it as the meaning of `text`, the words of the output that show it.
    pub(crate) fn emit(self, of: LogOf<'_>, level: Level, text: &str, span: Span, sink: &mut dyn Sink) {
        sink.log_values(self.values);
        sink.record(Record::Log(LogLine { of, signature: self.entry, level, at: None, message: truncate(text.trim()), span }));
    }
}
