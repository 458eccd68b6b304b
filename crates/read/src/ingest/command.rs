//! Finds commands in a text. `porthole_base::command_line` parses them.

use porthole_base::command_line::clients::begins_with_client;
use porthole_base::shell;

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

/// The commands of a line: `date; kubectl get pods`, `cd x && kubectl get pods`.
pub(crate) fn simple(typed: &str) -> Vec<&str> {
    shell::commands(typed)
}

/// Splits at `separator` outside of quotes.
pub(crate) fn split_outside_quotes(text: &str, separator: char) -> Vec<&str> {
    shell::split(text, separator)
}
