//! A catalogue of flags, stored as one delimited string.

use porthole_base::i18n::Text;

use crate::flags::flag::{Flag, Judge, JudgeAbsence};

/// Ends a flag's name, and its default.
const MARK: char = '\u{1f}';
/// Ends a flag.
const END: char = '\u{1e}';

/// A catalogue of flags; `build.rs` makes one from each file in the folder `tables`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Table {
    /// Names, defaults and meanings.
    pub text: &'static str,
    /// Judges of values, by flag.
    pub(crate) judges: &'static [(&'static str, Judge)],
    /// Judges of absence, by flag.
    pub(crate) absences: &'static [(&'static str, JudgeAbsence)],
}

impl Table {
    /// Every flag, in order.
    pub(crate) fn flags(self) -> impl Iterator<Item = Flag> {
        self.text.split_terminator(END).map(move |line| self.read(line))
    }

    /// The flag of that name.
    pub(crate) fn find(self, name: &str) -> Option<Flag> {
        let named = |line: &&str| line.strip_prefix(name).is_some_and(|rest| rest.starts_with(MARK));
        self.text.split_terminator(END).find(named).map(|line| self.read(line))
    }

    fn read(self, line: &'static str) -> Flag {
        let (name, rest) = line.split_once(MARK).unwrap_or_default();
        let (value, meaning) = rest.split_once(MARK).unwrap_or_default();
        Flag {
            name,
            meaning: Text::joined(meaning),
            default: value.get(1..).filter(|default| !default.is_empty()),
            removed: None,
            switch: value.starts_with('!'),
            judge: self.judges.iter().find(|(it, _)| *it == name).map(|(_, judge)| *judge),
            absence: self.absences.iter().find(|(it, _)| *it == name).map(|(_, absence)| *absence),
        }
    }
}
