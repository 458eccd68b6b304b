//! Finds the beginning of a log.

use porthole_base::command_line::clients::is_missing_client;

use crate::ingest::window::Lookahead;
use crate::parse::describe::reading::begins_object;
use crate::parse::format::Context;
use crate::parse::formats;
use crate::parse::log::line::Body;
use crate::parse::log::of_path::of_path;
use crate::parse::log::section::{headed, section_start, unit};
use crate::parse::log::shapes::{klog, line};
use crate::parse::message::NOT_COLLECTED;
use crate::parse::message::{classify, is_notice};
use crate::parse::record::{Level, MessageClass};

/// Why lines are taken for a log. This also decides where the log ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LogEvidence {
    /// A start marker: the log lasts until the end marker.
    Block,
    /// The command: the log lasts until the next command.
    Asked,
    /// The path of the file: the whole file is a log.
    Path,
    /// The heading of a section, or the file's name: the log lasts until another format begins.
    Named,
    /// The first lines of `systemctl status`.
    Status,
    /// The format of its lines: the log lasts as long as they have it.
    Shape,
}

/// Total weight at which lines are taken for a log.
const MIN_WEIGHT: u8 = 2;
/// How many lines are weighed.
const LOOKAHEAD: usize = 6;
/// How many unformatted lines a program may print before its log begins.
const MAX_PREAMBLE_LINES: usize = 8;
/// Tools that can show logs. The output of any other foreign tool is not a log.
const VIEWERS: &[&str] = &["journalctl", "systemctl", "crictl", "docker", "nerdctl", "podman"];
/// Source files of kubectl whose klog lines appear in the middle of its output.
const KUBECTL_SOURCES: &[&str] = &[
    "memcache.go",
    "cached_discovery.go",
    "request.go",
    "discovery.go",
    "round_trippers.go",
    "loader.go",
    "portforward.go",
    "helpers.go",
    "cert_rotation.go",
];

/// How a log is recognised at the first line ahead; `None` if there is none.
pub(crate) fn detect_log(look: Lookahead<'_>, context: &Context) -> Option<LogEvidence> {
    let text = look.text(0);
    if section_start(text).is_some() {
        return Some(LogEvidence::Block);
    }
    let path = of_path(&context.path);
    if path.is_some_and(|it| it.is_certain) {
        return Some(LogEvidence::Path);
    }
    if headed(text).is_some() {
        return Some(LogEvidence::Named);
    }
    let command = &context.asked;
    let viewer = command.foreign_program();
    if viewer.is_some_and(|tool| !VIEWERS.contains(&tool)) {
        return None;
    }
    if unit(look).is_some() {
        return Some(LogEvidence::Status);
    }
    // `minikube logs` also prints sections that are not logs.
    if matches!(command.verb.as_str(), "logs" | "log") && command.launcher != "minikube" || viewer == Some("journalctl") {
        let is_refused = is_answer(text) || is_missing_client(text);
        return (!is_refused && !is_prose(text) && !begins_object(look, 0)).then_some(LogEvidence::Asked);
    }
    if is_by_shape(look) {
        return Some(LogEvidence::Shape);
    }
    // A file named like a log may contain any output of kubectl.
    let bare = Context { path: "".into(), ..context.clone() };
    (path.is_some() && !formats::any_matches(look, &bare)).then_some(LogEvidence::Named)
}

/// Whether the lines ahead look like log lines and nothing else.
fn is_by_shape(look: Lookahead<'_>) -> bool {
    // People leave out lines when they quote a log.
    let look = look.from(usize::from(matches!(look.text(0).trim(), "..." | "[...]" | "…" | "[…]")));
    let Some(first) = line(look.text(0)) else { return false };
    if first.body == Body::Klog && first.host.is_empty() && is_from_kubectl(first.rest) || classify(look.text(0).trim()).is_some() {
        return false;
    }
    // One line with a time and an error is often all that people quote.
    let mut weight = if !first.time.is_empty() && first.level >= Level::Error { MIN_WEIGHT } else { first.weight };
    let mut lines = 1;
    while weight < MIN_WEIGHT && lines < LOOKAHEAD.min(look.len()) {
        weight += line(look.text(lines)).map_or(0, |it| it.weight);
        lines += 1;
    }
    weight >= MIN_WEIGHT
}

/// Whether an unrecognised first line is what a program prints before its first log line with a timestamp.
pub(crate) fn is_log_preamble(look: Lookahead<'_>, context: &Context) -> bool {
    let text = look.text(0);
    // A line ending in a colon or full stop is the author's introduction.
    if look.is_data(0) || is_prose(text) || text.trim_end().ends_with([':', '.', '?', '!']) {
        return false;
    }
    let ahead = || (1..MAX_PREAMBLE_LINES.min(look.len())).take_while(|at| !look.text(*at).trim().is_empty());
    // Trying every format on every line ahead is slow, so it is done only where a log follows at all.
    ahead().any(|at| is_by_shape(look.from(at)))
        && ahead().find(|at| formats::any_matches(look.from(*at), context)).is_some_and(|at| is_by_shape(look.from(at)))
}

/// Whether kubectl itself wrote a klog line.
fn is_from_kubectl(text: &str) -> bool {
    klog::split_klog(text).and_then(|(caller, _)| caller.split(':').next()).is_some_and(|file| KUBECTL_SOURCES.contains(&file))
}

/// Whether kubectl printed an error of its own instead of the log.
pub(crate) fn is_answer(text: &str) -> bool {
    let text = text.trim();
    let own = [
        NOT_COLLECTED,
        "Error from server",
        "The connection to the server",
        "Unable to connect to the server",
        "No resources found",
        "Defaulted container",
        "Found ",
    ];
    if own.iter().any(|begin| text.starts_with(begin)) {
        return classify(text).is_some() || is_notice(text);
    }
    let usage = [
        "error: error from server (NotFound)",
        "error: expected '",
        "error: a container name must be specified",
        "error: unknown flag",
        "error: cannot get the logs",
        "error: timed out waiting",
    ];
    let known = |class| !matches!(class, MessageClass::Other | MessageClass::NotFound | MessageClass::Refused | MessageClass::Timeout);
    usage.iter().any(|begin| text.starts_with(begin))
        || text.starts_with("error: ") && classify(text).is_some_and(|(class, _)| known(class))
}

/// Whether a line is a sentence of the author between outputs. Chinese sentences are recognised by their punctuation.
pub(crate) fn is_prose(text: &str) -> bool {
    !text.is_ascii() && text.contains(['，', '。', '；', '：', '？']) && line(text).is_none()
}
