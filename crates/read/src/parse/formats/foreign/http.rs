//! Requests that the user made, and that failed without an error message.

use porthole_catalogue::target::Target;

use crate::parse::format::Context;
use crate::parse::stated::Stated;

/// What curl, wget and telnet print last before a response.
const PROGRESS: [&str; 3] = ["Trying ", "Connecting to ", "HTTP request sent"];

/// A status line, or the status that `-w '%{http_code}'` prints.
pub(super) fn failed_status(context: &Context, line: &str) -> Option<Stated> {
    if context.typed.command.inner_program() != "curl" {
        return None;
    }
    let line = line.trim_start_matches('<').trim();
    let code = match line.split_once(' ') {
        Some((protocol, status)) if protocol.starts_with("HTTP/") => status.split(' ').next()?,
        // The whole body of Traefik's response.
        Some(("Gateway", "Timeout")) => "504",
        None if context.typed.text.contains("_code}") => line,
        _ => return None,
    };
    match code.parse::<u16>().ok()? {
        0 => Some(unanswered(context)),
        404 | 500..=599 => Some(Stated::new("download-refused", &[("code", code)])),
        _ => None,
    }
}

/// The fault if the user pressed Ctrl+C after a line, which is empty if the client had printed nothing.
pub(in crate::parse::formats) fn interrupted_request(context: &Context, line: &str) -> Option<Stated> {
    let line = line.trim_start_matches('*').trim();
    let is_waiting = if line.is_empty() {
        // A download prints nothing either.
        context.typed.command.inner_program() == "curl" && !context.typed.text.split(' ').any(is_output_option)
    } else {
        matches!(context.typed.command.inner_program(), "curl" | "wget" | "telnet") && PROGRESS.iter().any(|words| line.starts_with(words))
    };
    is_waiting.then(|| unanswered(context))
}

/// `-o`, `-sO`, `--output` or a redirection.
fn is_output_option(word: &str) -> bool {
    word.starts_with(['>', '|'])
        || word.starts_with("--output")
        || word.starts_with('-') && !word.starts_with("--") && word.contains(['o', 'O'])
}

fn unanswered(context: &Context) -> Stated {
    let address = Target::in_message(&context.typed.text).address;
    Stated::new("request-unanswered", &[("address", address.as_deref().unwrap_or_default())])
}
