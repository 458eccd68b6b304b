//! Comments in and above YAML objects. A comment that mentions a command looks like the prompt of root, so the lines below it decide.
//!
//! ```text
//! # Install it with:
//! #   kubectl apply -f web.yaml
//! apiVersion: v1
//! ```

use porthole_base::command_line::{CommandLine, main_command};
use porthole_base::shell;

use crate::ingest::prompt::prompted;
use crate::ingest::window::Lookahead;

/// Whether a line is blank, a comment or the start marker of a document.
pub(crate) fn is_filler(text: &str) -> bool {
    let text = text.trim();
    let text = text.strip_prefix("---").map_or(text, str::trim_start);
    text.is_empty() || text.starts_with('#')
}

/// How many of the lines ahead are filler; `None` if one of them is a command that prints YAML.
pub(crate) fn count_filler(look: Lookahead<'_>) -> Option<usize> {
    let count = (0..look.len()).take_while(|at| is_filler(look.text(*at))).count();
    (!(0..count).any(|at| prints_yaml(look.text(at)))).then_some(count)
}

fn prints_yaml(text: &str) -> bool {
    let Some(prompt) = prompted(text) else { return false };
    let (words, pipes) = shell::pipeline(main_command(prompt.typed));
    words.iter().any(|word| matches!(word.as_str(), "yaml" | "-oyaml" | "-o=yaml" | "--output=yaml"))
        || matches!(CommandLine::from_words(&words, pipes).verb.as_str(), "edit" | "config")
}
