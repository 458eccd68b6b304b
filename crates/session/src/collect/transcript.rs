//! The text of a collection: each output below its command, as in a terminal, so that it is read like any paste.

use porthole_diagnose::command::shell_quote::quote_word;
use porthole_read::parse::message::NOT_COLLECTED;

/// The command line for these arguments of kubectl, quoted for a POSIX shell. It is only shown and recorded, never run.
pub fn command_line<'a>(arguments: impl IntoIterator<Item = &'a str>) -> String {
    let quote = |word: &str| match word.split_once('=').filter(|_| word.starts_with("--")) {
        Some((option, value)) => format!("{}={}", quote_word(option), quote_word(value)),
        None => quote_word(word),
    };
    let words = arguments.into_iter().map(|word| quote(&word.replace(char::is_control, " ")));
    std::iter::once("kubectl".to_owned()).chain(words).collect::<Vec<_>>().join(" ")
}

/// A collection's text.
#[derive(Debug, Default)]
pub struct Transcript(Vec<u8>);

impl Transcript {
    /// Records a command that ran to its end, successfully or not.
    pub fn add(&mut self, command: &str, stdout: &[u8], stderr: &[u8]) {
        self.lines(format!("$ {command}").as_bytes());
        self.lines(stdout);
        self.lines(stderr);
    }

    /// Records a command that was stopped or never started. A text with such a line is never called healthy, wherever it is opened.
    pub fn add_gap(&mut self, command: &str, reason: &str) {
        self.add(command, b"", format!("{NOT_COLLECTED}{reason}").as_bytes());
    }

    pub fn bytes(&self) -> &[u8] {
        &self.0
    }

    pub fn into_bytes(self) -> Vec<u8> {
        self.0
    }

    fn lines(&mut self, text: &[u8]) {
        self.0.extend_from_slice(text);
        if text.last().is_some_and(|last| *last != b'\n') {
            self.0.push(b'\n');
        }
    }
}
