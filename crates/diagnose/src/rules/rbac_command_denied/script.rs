//! Finds the kubectl commands that a container runs, directly or in a shell script.

use porthole_base::span::Span;
use porthole_model::spec::Node;

/// Words of the shell that may precede a command.
const KEYWORDS: [&str; 9] = ["if", "then", "else", "elif", "do", "while", "until", "exec", "{"];

/// One call of kubectl.
pub(super) struct Command {
    /// The arguments.
    pub words: Vec<String>,
    pub span: Span,
    /// Whether `||` follows it.
    pub has_fallback: bool,
}

pub(super) fn kubectl_commands(container: &Node) -> Vec<Command> {
    let items = container.select("command|args.*");
    let Some(first) = items.first() else { return Vec::new() };
    // With a kubeconfig, kubectl does not use the service account.
    let mentions_config = |it: &Node| it.text().is_some_and(|text| text.contains("KUBECONFIG") || text.contains("kubectl config"));
    if items.iter().copied().chain(container.select("env.*.name")).any(mentions_config) {
        return Vec::new();
    }
    let words: Vec<String> = items.iter().filter_map(|it| it.text()).map(str::to_owned).collect();
    let is_entrypoint = container.get("command").is_none() && container.text_at("image").is_some_and(|it| it.contains("kubectl"));
    let is_shell = first.text().and_then(|it| it.rsplit('/').next()).is_some_and(|it| matches!(it, "sh" | "bash" | "ash" | "dash"));
    if is_shell {
        return items.iter().flat_map(|it| in_script(it.text().unwrap_or_default(), it.span)).collect();
    }
    let words = if is_entrypoint { Some(words) } else { arguments(words) };
    words.map(|words| Command { words, span: first.span, has_fallback: false }).into_iter().collect()
}

/// The arguments of a statement that calls kubectl.
fn arguments(statement: Vec<String>) -> Option<Vec<String>> {
    let mut words = statement.into_iter().skip_while(|it| KEYWORDS.contains(&it.as_str()));
    (words.next()?.rsplit('/').next() == Some("kubectl")).then(|| words.collect())
}

/// Reads up to the first here-document, whose lines are not commands.
fn in_script(script: &str, span: Span) -> Vec<Command> {
    let script = script.split("<<").next().unwrap_or_default().replace("\\\n", " ");
    let (mut found, mut words, mut word) = (Vec::new(), Vec::new(), String::new());
    let mut quote = None;
    let mut chars = script.chars().chain(['\n']).peekable();
    while let Some(c) = chars.next() {
        match c {
            '\\' if quote != Some('\'') => word.extend(chars.next()),
            _ if quote == Some(c) => quote = None,
            _ if quote.is_some() => word.push(c),
            '"' | '\'' => quote = Some(c),
            '#' if word.is_empty() => while chars.next_if(|it| *it != '\n').is_some() {},
            // The end of a masked value, not a redirection.
            '>' if word.contains('<') => word.push(c),
            // A substitution hides the rest of the statement around it.
            '(' | '`' => {
                words.clear();
                word.clear();
            }
            ' ' | '\t' | '\n' | ';' | '|' | '&' | ')' => {
                if !word.is_empty() {
                    words.push(std::mem::take(&mut word));
                }
                // `2>&1` does not end a statement.
                let is_redirection = c == '&' && words.last().is_some_and(|it: &String| it.ends_with('>'));
                if !matches!(c, ' ' | '\t') && !is_redirection {
                    let has_fallback = c == '|' && chars.peek() == Some(&'|');
                    found.extend(arguments(std::mem::take(&mut words)).map(|words| Command { words, span, has_fallback }));
                }
            }
            _ => word.push(c),
        }
    }
    found
}
