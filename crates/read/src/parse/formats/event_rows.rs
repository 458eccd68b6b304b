//! Events as describe prints them, without the object they are about: `kubectl describe … | tail`, or copied out of it.
//!
//! ```text
//! Warning  FailedScheduling  35s (x5 over 2m)  default-scheduler  0/3 nodes are available: …
//! ```
//!
//! Web consoles copy as tabs, with their own column order and ages in words. Often only the message is copied: messages of the scheduler
//! and the kubelet are recognised by how they begin.

use porthole_base::time::{parse_age, parse_ago};

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, MatchCertainty, Opened, Part, Reading, Sink};
use crate::parse::outline::of_mount;
use crate::parse::record::{EventLine, Record};
use crate::parse::table::align::align;
use crate::parse::table::cell::CellKind;
use crate::parse::table::counted::count_phrase;

pub(crate) const FORMAT: EventRows = EventRows;

/// The entry in `formats!`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct EventRows;

/// Beginnings of messages that are pasted alone, with the reason of their event. Sources: kube-scheduler; pkg/kubelet, kuberuntime and
/// images.
const MESSAGES: &[(&str, &str)] = &[
    ("Failed to pull image \"", "Failed"),
    ("Back-off pulling image \"", "BackOff"),
    ("Back-off restarting failed container", "BackOff"),
    ("Liveness probe failed: ", "Unhealthy"),
    ("Readiness probe failed: ", "Unhealthy"),
    ("Startup probe failed: ", "Unhealthy"),
    ("MountVolume.SetUp failed for volume \"", "FailedMount"),
    ("MountVolume.MountDevice failed for volume \"", "FailedMount"),
    ("Unable to attach or mount volumes: ", "FailedMount"),
    ("Multi-Attach error for volume \"", "FailedAttachVolume"),
    ("AttachVolume.Attach failed for volume \"", "FailedAttachVolume"),
    ("Failed to create pod sandbox: ", "FailedCreatePodSandBox"),
    ("The node was low on resource: ", "Evicted"),
    // From the workload controllers.
    ("create Pod ", "FailedCreate"),
    ("Error creating: pods \"", "FailedCreate"),
];

/// Event reasons that are a single word.
const REASONS: &[&str] = &[
    "Failed",
    "Unhealthy",
    "Evicted",
    "Killing",
    "Preempted",
    "Rebooted",
    "Pulling",
    "Pulled",
    "Created",
    "Started",
    "Scheduled",
    "Completed",
    "Error",
    "Warning",
];

/// Type, reason, age, source and message.
const COLUMNS: [CellKind; 5] = [CellKind::EventType, CellKind::Word, CellKind::Age, CellKind::Words, CellKind::Text];

/// The header, the rule below it, the first row.
const HEAD_LINES: usize = 3;

/// Whether a line is the header of such a table, or the rule below the header.
fn is_head(line: &str) -> bool {
    let text = line.trim();
    (text.starts_with("Type ") || text.starts_with("FirstSeen")) && text.ends_with("Message")
        || text.len() > 4 && text.bytes().all(|byte| matches!(byte, b'-' | b' '))
}

impl Format for EventRows {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        let headed = || is_head(look.text(0)) && (1..HEAD_LINES).any(|at| row(look.text(at)).is_some());
        context.asked.may_show_kubectl() && (row(look.text(0)).is_some() || headed())
    }

    fn open(&self, _look: Lookahead<'_>, _context: &Context) -> Opened {
        Opened::Lines(Box::new(Events { rows: 0 }))
    }
}

struct Events {
    rows: u32,
}

impl Reading for Events {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        if self.rows == 0 && is_head(look.text(0)) {
            return 1;
        }
        let Some([kind, reason, age, from, message]) = row(look.text(0)) else { return 0 };
        self.rows += 1;
        // A message continues on indented lines, or until its quotes are closed.
        let mut lines = 1;
        let mut whole = message.to_owned();
        let length = |at: usize| look.text(at).chars().count();
        let mut wide = false;
        while lines < look.len() && !look.text(lines).trim().is_empty() && row(look.text(lines)).is_none() {
            if let Some(gap) = cut_by_frame(look.as_it_stands(lines - 1), look.as_it_stands(lines)) {
                whole.extend([gap, look.text(lines).trim()]);
                lines += 1;
                continue;
            }
            let is_framed = inside_frame(look.as_it_stands(lines)).is_some();
            let more = continues(&whole, look.text(lines));
            // A window wraps lines in mid-word, so all but the last have its full width.
            wide = !is_framed && length(lines - 1) == length(0) && (wide || more && length(lines) == length(0));
            match (wide, more) {
                (true, _) => whole.push_str(look.text(lines)),
                (false, true) => whole.extend([" ", look.text(lines).trim()]),
                (false, false) => break,
            }
            lines += 1;
        }
        let span = look.span(0).to(look.span(lines - 1));
        sink.record(Record::Event(EventLine { kind, reason, age, from, message: &whole, span }));
        lines
    }

    fn close(self: Box<Self>, _sink: &mut dyn Sink) -> Part {
        Part {
            certainty: MatchCertainty::Likely,
            resource: Some("events".to_owned()),
            ..Part::new("events", self.rows, count_phrase(self.rows, "events"))
        }
    }
}

/// The text between the bars of a frame, such as that of k9s, with its padding.
fn inside_frame(line: &str) -> Option<&str> {
    const BARS: [char; 3] = ['│', '┃', '║'];
    Some(line.trim().strip_suffix(BARS)?.trim_start_matches(BARS))
}

/// The separator between a framed line and the one above, if that one reaches the edge. A frame has one space of padding and wraps in
/// mid-word.
fn cut_by_frame(above: &str, line: &str) -> Option<&'static str> {
    let (above, line) = (inside_frame(above)?, inside_frame(line)?);
    match above.len() - above.trim_end().len() {
        0 | 1 if !line.starts_with("  ") => Some(""),
        0..=2 => Some(" "),
        _ => None,
    }
}

fn continues(message: &str, next: &str) -> bool {
    let unpaired = message.matches('"').count() % 2 == 1 || message.matches('(').count() > message.matches(')').count();
    // Text copied from a narrow window breaks in mid-sentence.
    let broken = message.trim_end().ends_with([':', ','])
        || next.starts_with(|c: char| c.is_ascii_lowercase() || matches!(c, ':' | ',' | ')' | '\'' | '"' | '%')) && !message.ends_with('.');
    !next.trim().is_empty() && !next.starts_with("```") && (unpaired || broken || of_mount(message, next) || next.starts_with("   "))
}

/// A message without its event.
fn bare_message(text: &str) -> Option<[&str; 5]> {
    let text = text.trim_matches(['"', '\'', '`', '-', '*', ' ']);
    // The message may come after other words: `11s Warning FailedScheduling pod/web 0/3 nodes are available: …`.
    if let Some((before, _)) = text.split_once(" nodes are available: ") {
        let count = before.rsplit(' ').next()?;
        let message = text.get(before.len() - count.len()..)?;
        return count.starts_with("0/").then_some(["Warning", "FailedScheduling", "", "default-scheduler", message]);
    }
    let (_, reason) = MESSAGES.iter().find(|(begin, _)| text.starts_with(begin))?;
    Some(["Warning", reason, "", "kubelet", text])
}

/// Whether a word is the reason of an event. Reasons are compound words, so `Warning: this …` and `Warning This is …` are
/// sentences.
fn is_reason(word: &str) -> bool {
    let capital = word.starts_with(|c: char| c.is_ascii_uppercase()) && word.chars().all(char::is_alphanumeric);
    capital && (word.chars().skip(1).any(char::is_uppercase) || REASONS.contains(&word))
}

/// `Warning  FailedMount  MountVolume.SetUp failed …`: an event copied without age and source, or with the age at the end.
fn cut(text: &str) -> Option<[&str; 5]> {
    let (kind, rest) = text.split_once(' ')?;
    let (reason, message) = rest.trim_start().split_once(char::is_whitespace)?;
    let message = message.trim_start();
    let first = message.split(' ').next().unwrap_or_default();
    let whole = first.starts_with('<') || CellKind::Age.accepts(first) || parse_age(first).is_some();
    let ago = |at: &usize| message.get(*at..).is_some_and(|it| parse_ago(it.trim()).is_some());
    let at = message.rmatch_indices(' ').map(|(at, _)| at).take(4).find(ago);
    let (message, age) = message.split_at(at.unwrap_or(message.len()));
    (is_reason(reason) && !whole && message.contains(' ')).then_some([kind, reason, age.trim(), "", message.trim_end()])
}

/// `Warning Failed 2m (x3 over 3m) kubelet Error: …`: a row whose gaps were reduced to one space, as web pages do.
fn collapsed(text: &str) -> Option<[&str; 5]> {
    let (kind, rest) = text.split_once(' ').filter(|_| !text.contains("  "))?;
    let (reason, rest) = rest.split_once(' ').filter(|(reason, _)| is_reason(reason))?;
    let (last, after) = rest.split_once(' ').filter(|(last, _)| last.starts_with('<') || parse_age(last).is_some())?;
    let after = if after.starts_with("(x") { after.split_once(") ")?.1 } else { after };
    let age = rest.get(..rest.len() - after.len()).map_or(last, str::trim_end);
    // Old releases add the node to the source: `kubelet, node-1`. Some events have no source.
    let (first, more) = after.split_once(' ')?;
    let message = match first {
        _ if !first.starts_with(|c: char| c.is_ascii_lowercase()) => after,
        _ if first.ends_with(',') => more.split_once(' ')?.1,
        _ => more,
    };
    Some([kind, reason, age, after.get(..after.len() - message.len())?.trim_end(), message])
}

/// Cells separated by tabs, in the order of any web console: each is recognised by its content.
fn console(text: &str) -> Option<[&str; 5]> {
    let cells = || text.split('\t').map(str::trim).filter(|it| !it.is_empty());
    let reason = cells().find(|it| is_reason(it) && !CellKind::EventType.proves(it))?;
    let ago = |it: &str| parse_ago(it).or_else(|| parse_age(it));
    // First and last seen: use the last.
    let age = cells().filter_map(|it| Some((ago(it)?, it))).min().map(|(_, it)| it);
    let message = cells().filter(|it| it.contains(' ') && ago(it).is_none()).max_by_key(|it| it.len())?;
    let event_type = cells().find(|it| CellKind::EventType.proves(it));
    // Some consoles show the type only as a colour.
    let kind = event_type.unwrap_or(if ["Fail", "BackOff", "Unhealthy", "Evicted"].iter().any(|it| reason.contains(it)) {
        "Warning"
    } else {
        "Normal"
    });
    (event_type.is_some() || age.is_some()).then_some([kind, reason, age.unwrap_or_default(), "", message])
}

/// `32m  2m  19  {kubelet node-1}  Warning  FailedMount  Unable …`: a row as `describe` printed it up to 1.7, without its header.
fn legacy_row(text: &str) -> Option<[&str; 5]> {
    let mut words = text.split_whitespace();
    let seen = [words.next()?, words.next()?];
    let counted = words.next()?.bytes().all(|byte| byte.is_ascii_digit()) && seen.iter().all(|it| parse_age(it).is_some());
    // In a list of events, this column is the event's name.
    let from = words.next().filter(|it| counted && !it.contains('.'))?;
    let at = ["Warning", "Normal"].iter().find_map(|kind| text.find(kind))?;
    let [kind, reason, _, _, message] = cut(text.get(at..)?)?;
    Some([kind, reason, seen[1], from.trim_matches(['{', ',', '}']), message])
}

/// Whether a line is an event that begins with its type.
pub(crate) fn is_typed_row(line: &str) -> bool {
    line.split_whitespace().next().is_some_and(|word| CellKind::EventType.proves(word)) && row(line).is_some()
}

/// The cells of an event's line.
fn row(line: &str) -> Option<[&str; 5]> {
    let text = line.trim();
    if text.contains('\t')
        && let Some(cells) = console(text)
    {
        return Some(cells);
    }
    if !text.starts_with("Normal ") && !text.starts_with("Warning ") {
        return bare_message(text).or_else(|| legacy_row(text));
    }
    if let Some(cells) = cut(text).or_else(|| collapsed(text)) {
        return Some(cells);
    }
    let mut cells = Vec::new();
    if !align(text, &COLUMNS, false, &mut cells) {
        return None;
    }
    let cell = |at: usize| cells.get(at).and_then(|(from, to)| text.get(*from..*to)).unwrap_or_default();
    let reason = cell(1);
    let named = reason.starts_with(|c: char| c.is_ascii_uppercase()) && reason.chars().all(char::is_alphanumeric);
    (named && CellKind::Age.accepts(cell(2)) && !cell(2).is_empty() && !cell(4).is_empty())
        .then(|| [cell(0), reason, cell(2), cell(3), cell(4)])
}
