//! The answers with which a network client shows that its request has succeeded. Any other answer is not judged.
//!
//! ```text
//! HTTP/1.1 200 OK
//! Content-Type: application/json
//!
//! {"status":"UP"}
//! ```

use porthole_base::command_line::clients::NETWORK_CLIENTS;
use porthole_base::phrase;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened, Part, Reading, Sink};

pub(crate) const FORMAT: Success = Success { has_begun: false };

#[derive(Clone, Copy)]
pub(crate) struct Success {
    has_begun: bool,
}

impl Format for Success {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        shows_success(look.text(0).trim(), context)
    }

    fn open(&self, _: Lookahead<'_>, _: &Context) -> Opened {
        Opened::Lines(Box::new(*self))
    }
}

impl Reading for Success {
    fn read_lines(&mut self, look: Lookahead<'_>, _: &mut dyn Sink) -> usize {
        usize::from(!std::mem::replace(&mut self.has_begun, true) || is_header(look.text(0)))
    }

    fn close(self: Box<Self>, _: &mut dyn Sink) -> Part {
        Part::new("health", 0, phrase!("the answer to a successful request", "请求成功的响应"))
    }
}

/// Whole answers of health endpoints, and the values of their only field.
const GOOD_WORDS: [&str; 8] = ["ok", "up", "pong", "healthy", "ready", "pass", "green", "serving"];

fn shows_success(line: &str, context: &Context) -> bool {
    let program = context.typed.command.inner_program();
    if !NETWORK_CLIENTS.contains(&program) {
        return false;
    }
    let is_success = |code: &str| matches!(code.parse(), Ok(200_u16..300));
    match line.split_once(' ') {
        Some((protocol, status)) if protocol.starts_with("HTTP/") => status.split(' ').next().is_some_and(is_success),
        Some(_) if program == "nc" => line.ends_with("succeeded!") || line.ends_with(") open"),
        None if is_success(line) => context.typed.text.contains("_code}"),
        _ => is_good_word(line),
    }
}

/// `ok`, or `{"status":"UP"}` without any other field.
fn is_good_word(line: &str) -> bool {
    let field = line.strip_prefix("{\"status\":").and_then(|rest| rest.strip_suffix('}'));
    let word = field.map_or(line, |value| value.trim().trim_matches('"'));
    GOOD_WORDS.iter().any(|good| good.eq_ignore_ascii_case(word))
}

fn is_header(line: &str) -> bool {
    line.split_once(": ").is_some_and(|(name, _)| name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-'))
}
