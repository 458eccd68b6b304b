//! Finds commands in a text. `porthole_base::command_line` parses them.

use porthole_base::command_line::clients::begins_with_client;
use porthole_base::command_line::main_command;
use porthole_base::shell;
use porthole_base::span::Span;

/// Longer lines are not split into several commands.
const MAX_COMMAND_LEN: usize = 1_000;

/// Whether the line, or a command on it, starts with a tool and one of its verbs.
pub fn is_tool_command(typed: &str) -> bool {
    is_tool_and_verb(typed) || is_compound_with_tool(typed) && simple(typed).into_iter().any(is_tool_and_verb)
}

/// Whether a line has several commands, and one starts with a tool and a verb. It rules out nearly every line of output.
pub(super) fn is_compound_with_tool(typed: &str) -> bool {
    let mut separators = memchr::memchr2_iter(b';', b'&', typed.as_bytes()).peekable();
    if typed.len() > MAX_COMMAND_LEN || separators.peek().is_none() {
        return false;
    }
    let mut start = 0;
    separators.chain([typed.len()]).any(|end| typed.get(std::mem::replace(&mut start, end + 1)..end).is_some_and(is_tool_and_verb))
}

fn is_tool_and_verb(typed: &str) -> bool {
    begins_with_client(typed.split_whitespace())
}

/// The position of a tool followed by one of its verbs, after other words.
pub(crate) fn find_tool(typed: &str) -> Option<usize> {
    typed.match_indices(' ').map(|(at, _)| at + 1).find(|at| typed.get(*at..).is_some_and(is_tool_command))
}

/// A command found in the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    /// As typed, without the prompt.
    pub(crate) text: String,
    /// Words up to the first pipe or redirection, quotes removed.
    pub(crate) words: Vec<String>,
    /// The commands it was piped through, as typed.
    pub(crate) pipes: Vec<String>,
    /// Its line.
    pub(crate) span: Span,
}

impl Command {
    /// Parses what was typed.
    pub(crate) fn parse(typed: &str, span: Span) -> Self {
        let (words, pipes) = shell::pipeline(main_command(typed));
        Self { text: typed.trim().to_owned(), words, pipes, span }
    }
}

/// The commands of a line: `date; kubectl get pods`, `cd x && kubectl get pods`.
pub(crate) fn simple(typed: &str) -> Vec<&str> {
    shell::commands(typed)
}

/// Splits at `separator` outside of quotes.
pub(crate) fn split_outside_quotes(text: &str, separator: char) -> Vec<&str> {
    shell::split(text, separator)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_quotes_pipes_and_redirections() {
        let it = Command::parse("kubectl get pods -l 'app in (a, b)' -n x | grep -v \"a|b\" | head > out.txt", Span::default());
        assert_eq!(it.words, ["kubectl", "get", "pods", "-l", "app in (a, b)", "-n", "x"]);
        assert_eq!(it.pipes, ["grep -v \"a|b\"", "head > out.txt"]);
        assert_eq!(Command::parse("date;kubectl get pods", Span::default()).words, ["kubectl", "get", "pods"]);
        assert_eq!(Command::parse("cd x && oc get no | head", Span::default()).words, ["oc", "get", "no"]);
        assert_eq!(Command::parse("kubectl get no > a.txt # all", Span::default()).words, ["kubectl", "get", "no"]);
    }
}
