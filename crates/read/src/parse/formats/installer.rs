//! The output of installers: the names of their steps, which are no messages, and their reports of a command that failed on a host.
//!
//! ```text
//! TASK [etcd : Fail if the disk is too small] ****
//! fatal: [10.0.0.11]: FAILED! => {"cmd": "etcdctl member list", "rc": 1, "stderr": "context deadline exceeded"}
//! ```

mod failed_command;

use failed_command::{FailedCommand, failed_command, whole_line};
use porthole_base::phrase;
use porthole_base::span::Span;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Format, Opened, Part, Reading, Sink};
use crate::parse::formats::sentence::sentence_meaning;
use crate::parse::formats::unit_states::units_of;
use crate::parse::log::clock::matches_pattern;
use crate::parse::log::level::level_of_word;
use crate::parse::record::{Level, LogOf};
use crate::parse::stated::Stated;
use crate::parse::unit::{UnitReader, active_state};

pub(crate) const FORMAT: Installer = Installer;

pub(crate) struct Installer;

/// How Ansible begins the lines about its steps.
const STEPS: &[&str] =
    &["TASK [", "PLAY [", "PLAY RECAP", "RUNNING HANDLER [", "ok: [", "changed: [", "skipping: [", "included: /", "...ignoring"];
/// What `KubeKey` prints for a host on which a step did not fail.
const PASSED: &[&str] = &["success", "skip", "ignore"];

/// What the lines ahead are.
enum Piece<'a> {
    /// This many lines that report no fault.
    Step(usize),
    Failure(FailedCommand<'a>),
}

fn piece(look: Lookahead<'_>) -> Option<Piece<'_>> {
    let text = look.text(0).trim();
    if is_step(text) {
        return Some(Piece::Step(1));
    }
    if let Some(lines) = ignored_lines(look) {
        return Some(Piece::Step(lines));
    }
    // A retry, or the output of a host, adds nothing to the result that follows.
    let rest = || (1..look.len()).map(|at| whole_line(look, at));
    let is_retried = text.starts_with("FAILED - RETRYING: ")
        && rest().any(|it| ["ok: [", "changed: [", "fatal: ["].iter().any(|end| it.starts_with(end)));
    let output = text.split_once(":22: ").filter(|(host, _)| !host.contains(' ')).map(|(_, output)| output);
    if is_retried || output.is_some_and(|output| rest().any(|it| it.contains(output) && it.contains("command"))) {
        return Some(Piece::Step(1));
    }
    failed_command(look).map(Piece::Failure)
}

/// Whether a line names a step, or reports that one did not fail.
fn is_step(text: &str) -> bool {
    // Tasks of the module `debug` print what other programs wrote.
    if STEPS.iter().any(|begin| text.starts_with(begin)) {
        return !text.contains("=> {") || sentence_meaning(text).is_none();
    }
    // KubeKey: `10:20:31 CST [Module] Name of the step`, `10:20:32 CST success: [node-1]`, `⠋ [node-1] success [0s]`.
    let spinner = text.strip_prefix(|c: char| ('\u{2800}'..='\u{28ff}').contains(&c)).and_then(|it| it.split_once(']'));
    if let Some((_, result)) = spinner {
        return PASSED.iter().any(|word| result.trim_start().starts_with(word));
    }
    let Some((zone, rest)) = text.get(9..).filter(|_| matches_pattern(text, "99:99:99 ")).and_then(|it| it.split_once(' ')) else {
        return false;
    };
    let is_zone =
        (3..=5).contains(&zone.len()) && level_of_word(zone).is_none() && !zone.contains(|c: char| c.is_ascii_lowercase() || c == '[');
    let module = rest.strip_prefix('[').and_then(|it| it.split_once("] ")).map(|(module, _)| module);
    let is_module = module.is_some_and(|it| it.ends_with("Module") || it.starts_with("roles/") || it.starts_with("Playbook "));
    let has_failures = rest.split_once("failed: ").is_some_and(|(_, count)| !count.starts_with('0'));
    is_zone && (is_module && !has_failures || PASSED.iter().any(|word| rest.starts_with(word)) && rest.ends_with(']'))
}

/// Whether a line begins the result of a failed Ansible task.
pub fn is_failed_task(line: &str) -> bool {
    failed_command::strip_failure_mark(line).is_some()
}

/// The number of lines of a failed Ansible task that the playbook ignores.
fn ignored_lines(look: Lookahead<'_>) -> Option<usize> {
    if !is_failed_task(whole_line(look, 0)) {
        return None;
    }
    let next = (1..look.len()).find(|at| !look.text(*at).starts_with([' ', '}']))?;
    look.text(next).starts_with("...ignoring").then_some(next + 1)
}

impl Format for Installer {
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool {
        context.asked.verb != "logs" && piece(look).is_some()
    }

    fn open(&self, _look: Lookahead<'_>, context: &Context) -> Opened {
        Opened::Lines(Box::new(Run { context: context.clone(), rows: 0, has_failed: false }))
    }
}

/// Steps, and at most one failure after them.
struct Run {
    context: Context,
    rows: u32,
    has_failed: bool,
}

impl Run {
    fn emit(&self, failure: &FailedCommand<'_>, span: Span, sink: &mut dyn Sink) {
        let FailedCommand { tool, host, command, output, .. } = failure;
        // The output of `systemctl is-active` is the state of that unit.
        let state = output.trim_start_matches("Active: ");
        if let Some(unit) = units_of(command).first().filter(|_| active_state(state).is_some()) {
            let mut units = UnitReader::on_host(host.unwrap_or_default());
            units.state_of(unit, state, span);
            return units.emit(&self.context, sink);
        }
        let of = LogOf { program: Some(tool), ..LogOf::default() };
        let values = [("node", host.unwrap_or_default()), ("command", command), ("reason", output)];
        Stated::new("installer-command-failed", &values).emit(of, Level::Error, &format!("{command}: {output}"), span, sink);
    }
}

impl Reading for Run {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        let lines = match piece(look).filter(|_| !self.has_failed) {
            Some(Piece::Step(lines)) => lines,
            Some(Piece::Failure(failure)) => {
                self.has_failed = true;
                self.emit(&failure, look.span(0).to(look.span(failure.lines - 1)), sink);
                failure.lines
            }
            None => return 0,
        };
        self.rows += 1;
        lines
    }

    fn close(self: Box<Self>, _sink: &mut dyn Sink) -> Part {
        Part::new("log", self.rows, phrase!("installer output", "安装工具的输出"))
    }
}
