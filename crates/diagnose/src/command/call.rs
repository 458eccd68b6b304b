//! One call of a program, and its words.

use std::ops::Range;

use porthole_base::command_line::clients::DISTRIBUTIONS;
use serde::{Deserialize, Serialize};

use crate::command::Command;

/// Words that can precede the actual program.
const WRAPPERS: &[&str] = &["sudo", "xargs", "do", "then", "else", "time", "k3s"];

/// The programs whose calls are adapted to a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Program {
    /// `kubectl` or `oc`.
    Kubectl,
    Crictl,
    Journalctl,
    Systemctl,
    Other,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Call {
    pub(super) words: Vec<Word>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Word {
    /// The blanks and operators between the previous word and this one.
    pub before: String,
    /// As it is written, with quotes.
    pub spelling: String,
    /// As the program receives it.
    pub text: String,
    pub role: Role,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) enum Role {
    /// The program or one of its arguments.
    #[default]
    Argument,
    /// A file that is read from.
    Read,
    /// A file that is written to.
    Written,
}

impl Call {
    pub(crate) fn program(&self) -> Program {
        match self.arguments().first().copied() {
            Some("kubectl" | "oc") => Program::Kubectl,
            Some("crictl") => Program::Crictl,
            Some("journalctl") => Program::Journalctl,
            Some("systemctl") => Program::Systemctl,
            _ => Program::Other,
        }
    }

    /// The first argument that is neither an option nor its value.
    pub(crate) fn verb(&self) -> Option<&str> {
        without_options(self.arguments().get(1..)?).first().copied()
    }

    /// The program and its arguments, without wrappers such as `sudo` and without redirections.
    pub(crate) fn arguments(&self) -> Vec<&str> {
        let words = self.words.iter().skip(self.program_at()).filter(|word| word.role == Role::Argument);
        let mut arguments: Vec<&str> = words.map(|word| word.text.as_str()).collect();
        if self.has_separator() && arguments.len() > 1 {
            arguments.remove(1);
        }
        arguments
    }

    /// Whether `--` separates the program from its arguments.
    pub(super) fn has_separator(&self) -> bool {
        self.texts().take(3).eq(["minikube", "kubectl", "--"])
    }

    /// All its words, without quotes.
    pub(crate) fn texts(&self) -> impl Iterator<Item = &str> {
        self.words.iter().map(|word| word.text.as_str())
    }

    /// The word after an option.
    pub(super) fn value_of(&self, option: &str) -> Option<&str> {
        self.texts().skip_while(|word| *word != option).nth(1)
    }

    /// Whether an operator such as `|` joins it to the previous call.
    pub(super) fn follows(&self, operator: &str) -> bool {
        self.words.first().is_some_and(|word| word.before.contains(operator))
    }

    /// The index of the program among the words.
    pub(super) fn program_at(&self) -> usize {
        let count = count_wrappers(self.texts());
        let mut rest = self.texts().skip(count);
        count + usize::from(rest.next().is_some_and(|word| DISTRIBUTIONS.contains(&word)) && rest.next() == Some("kubectl"))
    }

    /// Replaces the program and its arguments. Wrappers and redirections stay.
    pub(super) fn replace(&mut self, with: Command) {
        let from = self.program_at();
        let count = self.words.iter().skip(from).take_while(|word| word.role == Role::Argument).count();
        self.replace_words(from..from + count, with);
    }

    pub(super) fn add_option(&mut self, option: &str) {
        self.words.push(Word { before: " ".to_owned(), spelling: option.to_owned(), text: option.to_owned(), role: Role::Argument });
    }

    pub(super) fn replace_word(&mut self, at: usize, with: Command) {
        self.replace_words(at..at + 1, with);
    }

    fn replace_words(&mut self, range: Range<usize>, with: Command) {
        let mut words: Vec<Word> = with.calls.into_iter().flat_map(|call| call.words).collect();
        let Some((new, old)) = words.first_mut().zip(self.words.get(range.clone()).and_then(|old| old.first())) else { return };
        new.before.clone_from(&old.before);
        self.words.splice(range, words);
    }
}

/// The number of words before the program: wrappers, their options, and variable assignments.
pub(super) fn count_wrappers<'a>(words: impl Iterator<Item = &'a str>) -> usize {
    let is_assignment = |word: &str| word.split_once('=').is_some_and(|(name, _)| name.bytes().all(|it| it.is_ascii_uppercase()));
    words.enumerate().take_while(|&(at, word)| WRAPPERS.contains(&word) || at > 0 && word.starts_with('-') || is_assignment(word)).count()
}

/// `-n shop get pods -A` → `get pods`.
pub(super) fn without_options<'a>(arguments: &[&'a str]) -> Vec<&'a str> {
    let mut out = Vec::new();
    let mut is_value = false;
    for word in arguments {
        if !is_value && !word.starts_with('-') {
            out.push(*word);
        }
        // Options before the verb have a value.
        is_value = out.is_empty() && word.starts_with('-') && !word.contains('=');
    }
    out
}
