//! Runs queries with the user's kubectl, a few at a time, shows each on standard error and records its output.
//!
//! The time limit is enforced here and not with `--request-timeout`, which makes kubectl ignore the credentials of the pod that it runs in.

use std::io::{self, IsTerminal};
use std::process::{ExitStatus, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Duration;

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_export::clean::printable;
use porthole_redact as redact;
use porthole_session::collect::chain::kept_output;
use porthole_session::collect::logs::is_absent;
use porthole_session::collect::query::Query;
use porthole_session::collect::transcript::Transcript;
use signal_hook::consts::{SIGINT, SIGTERM};

use super::client::Client;
use super::process::Process;
use crate::options::Options;
use crate::output::log;
use crate::progress::{self, now};

const DEFAULT_TIMEOUT: Duration = Duration::from_mins(1);
/// The default once the API server has reported that it is not ready.
const UNREADY_TIMEOUT: Duration = Duration::from_secs(10);
/// More would add to the load of an API server that may already be in trouble.
const MAX_PARALLEL: usize = 4;
/// After this many timeouts in a row, the remaining commands would most likely hang too.
const MAX_TIMEOUTS: usize = 2;
/// The most output that is kept, which is below the limit for one text.
const MAX_BYTES: usize = 800 << 20;
const POLL_INTERVAL: Duration = Duration::from_millis(10);
/// If the first request takes longer, its output is shown, because it may be a login prompt.
const PROMPT_DELAY: Duration = Duration::from_secs(2);
/// The most characters of a line on standard error.
const MAX_LINE_CHARS: usize = 600;

/// Why a command, or the whole collection, did not finish.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stop {
    Interrupted,
    TimedOut,
    TooLarge,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// With the output, if the query is not recorded.
    Succeeded(String),
    Forbidden,
    /// With the output, if the query is not recorded.
    Failed(String),
    Stopped,
}

impl Outcome {
    /// `kubectl api-resources` fails if any API group is unavailable, but still prints the others.
    pub(crate) fn text(self) -> String {
        if let Self::Succeeded(text) | Self::Failed(text) = self { text } else { String::new() }
    }
}

pub(crate) struct Kubectl<'a> {
    options: &'a Options,
    pub client: Client,
    timeout: Duration,
    interrupt: Arc<AtomicBool>,
    finished: usize,
    expected: usize,
    timeouts_in_a_row: usize,
    /// Once this is set, no further command is started.
    pub stop: Option<Stop>,
    /// Whether any command was stopped or skipped.
    pub has_gaps: bool,
    pub transcript: Transcript,
}

/// A command that has exited, with its output, or why it has not.
type Ended = Result<(ExitStatus, Process), Stop>;

impl<'a> Kubectl<'a> {
    pub(crate) fn new(options: &'a Options) -> Result<Self, Phrase> {
        let interrupt = Arc::new(AtomicBool::new(false));
        for signal in [SIGINT, SIGTERM] {
            // In this order, the first signal sets the flag and the second one terminates the program.
            signal_hook::flag::register_conditional_default(signal, Arc::clone(&interrupt))
                .and_then(|_| signal_hook::flag::register(signal, Arc::clone(&interrupt)))
                .map_err(|error| Phrase::untranslated(error.to_string()))?;
        }
        let (timeout, transcript) = (options.timeout.unwrap_or(DEFAULT_TIMEOUT), Transcript::default());
        Ok(Self {
            options,
            client: Client::new(options),
            timeout,
            interrupt,
            finished: 0,
            expected: 0,
            timeouts_in_a_row: 0,
            stop: None,
            has_gaps: false,
            transcript,
        })
    }

    /// Sets how many more commands the progress counts up to.
    pub(crate) fn expect(&mut self, count: usize) {
        self.expected = self.finished + count;
    }

    /// Shortens the time limit, unless the user has chosen one.
    pub(crate) fn expect_hangs(&mut self) {
        self.timeout = self.options.timeout.unwrap_or(UNREADY_TIMEOUT);
    }

    pub(crate) fn run_one(&mut self, query: Query) -> Result<Outcome, Phrase> {
        Ok(self.run(&[query])?.pop().unwrap_or(Outcome::Stopped))
    }

    /// Returns an outcome for each query. They are recorded in the given order, whichever finishes first.
    pub(crate) fn run(&mut self, queries: &[Query]) -> Result<Vec<Outcome>, Phrase> {
        let results = self.execute(queries)?;
        Ok(queries.iter().zip(results).map(|(query, result)| self.record(query, result)).collect())
    }

    /// The outputs of queries that the collection can do without; empty for one that fails. Nothing is recorded.
    pub(crate) fn peek(&mut self, queries: &[Query]) -> Result<Vec<String>, Phrase> {
        self.expect(queries.len());
        let (stop, timeouts) = (self.stop, self.timeouts_in_a_row);
        let results = self.execute(queries)?;
        self.timeouts_in_a_row = timeouts;
        if self.stop != Some(Stop::Interrupted) {
            self.stop = stop;
        }
        let output = |result: Option<Ended>| match result {
            Some(Ok((status, process))) if status.success() => String::from_utf8_lossy(&process.stdout.bytes).into_owned(),
            _ => String::new(),
        };
        Ok(results.into_iter().map(output).collect())
    }

    /// `None` for a command that had not ended when the collection stopped.
    fn execute(&mut self, queries: &[Query]) -> Result<Vec<Option<Ended>>, Phrase> {
        let mut ended: Vec<(usize, Ended)> = Vec::new();
        let mut running: Vec<(usize, &Query, Process)> = Vec::new();
        let mut waiting = queries.iter().enumerate();
        let mut echoed = [0; 2];
        let mut kept = self.transcript.bytes().len();
        while self.stop.is_none() {
            for (at, query) in waiting.by_ref().take(MAX_PARALLEL - running.len()) {
                running.push((at, query, self.start(query)?));
            }
            let Some((_, query, process)) = running.first() else { break };
            self.show_running(query, process, &mut echoed);
            thread::sleep(POLL_INTERVAL);
            let received: usize = running.iter().map(|(.., it)| size(it)).sum();
            for (at, query, mut process) in std::mem::take(&mut running) {
                let exit = process.poll();
                // Ctrl-C reaches kubectl too, so a command that exits after it has not finished.
                self.stop = self.stop.or(self.interrupt.load(Ordering::Relaxed).then_some(Stop::Interrupted));
                self.stop = self.stop.or((kept + received > MAX_BYTES).then_some(Stop::TooLarge));
                let result = match (self.stop, exit) {
                    (Some(Stop::Interrupted), _) => Err(Stop::Interrupted),
                    (_, Some(status)) => Ok((status, process)),
                    (_, None) if now() > process.started + self.timeout => Err(Stop::TimedOut),
                    (_, None) => {
                        running.push((at, query, process));
                        continue;
                    }
                };
                kept += result.as_ref().map_or(0, |(_, it)| size(it));
                self.finish(query, &result);
                ended.push((at, result));
            }
        }
        ended.sort_by_key(|(at, _)| *at);
        let mut ended = ended.into_iter().peekable();
        Ok((0..queries.len()).map(|at| ended.next_if(|(own, _)| *own == at).map(|(_, it)| it)).collect())
    }

    fn start(&self, query: &Query) -> Result<Process, Phrase> {
        // The first request to the cluster may have to log in.
        let stdin = if *query == Query::Version && io::stdin().is_terminal() { Stdio::inherit() } else { Stdio::null() };
        Process::start(self.client.command(query).stdin(stdin)).map_err(|error| match error.kind() {
            io::ErrorKind::NotFound => phrase!(
                "{client} was not found on PATH. Install it, or save its output on another machine and run: {program} FILE",
                "PATH 中找不到 {client}。请安装它，或在另一台机器上保存它的输出，再执行：{program} 文件",
                client = self.masked(&self.client.program.to_string_lossy()),
                program = self.options.program()
            ),
            _ => phrase!("cannot start kubectl: {why}", "无法启动 kubectl：{why}", why = error),
        })
    }

    /// Shows the oldest running command on a terminal, or what it has printed if it may be waiting for a login.
    fn show_running(&self, query: &Query, process: &Process, echoed: &mut [usize; 2]) {
        let elapsed = now() - process.started;
        if *query == Query::Version && elapsed > PROMPT_DELAY && size(process) > 0 && io::stderr().is_terminal() {
            for (pipe, count) in [&process.stdout, &process.stderr].into_iter().zip(echoed) {
                crate::output::log_part(&String::from_utf8_lossy(pipe.bytes.get(*count..).unwrap_or_default()).replace("\r\n", "\n"));
                *count = pipe.bytes.len();
            }
        } else if progress::is_due() {
            let command = self.masked(&self.client.line(query));
            let (count, n) = (self.count(), elapsed.as_secs());
            progress::draw(&phrase!("{count} {n} s: {command}", "{count} {n} 秒：{command}", count = count, n = n, command = command));
        }
    }

    fn count(&self) -> String {
        format!("[{:>2}/{}]", self.finished, self.expected.max(self.finished))
    }

    /// Counts a command that has ended, and logs it. A terminal has the line of progress instead, and gets only the failures.
    fn finish(&mut self, query: &Query, result: &Ended) {
        self.finished += 1;
        self.timeouts_in_a_row = if matches!(result, Err(Stop::TimedOut)) { self.timeouts_in_a_row + 1 } else { 0 };
        if self.timeouts_in_a_row >= MAX_TIMEOUTS {
            self.stop = self.stop.or(Some(Stop::TimedOut));
        }
        let status = match result {
            Ok((status, process))
                if io::stderr().is_terminal() && (status.success() || is_forbidden(process) || has_nothing(query, process)) =>
            {
                return;
            }
            Ok((_, process)) if has_nothing(query, process) => phrase!("not available", "不存在"),
            Ok((status, _)) if status.success() => phrase!("ok", "完成"),
            Ok((_, process)) if is_forbidden(process) => phrase!("forbidden", "无权限"),
            Ok((_, process)) => phrase!("failed: {why}", "失败：{why}", why = last_error(process)),
            Err(stop) => self.reason(*stop),
        };
        log(&self.masked(&format!("{} {} … {}", self.count(), self.client.line(query), status.get(self.options.lang))));
    }

    /// Records a result; `None` if the collection stopped before the command ended.
    fn record(&mut self, query: &Query, result: Option<Ended>) -> Outcome {
        let command = self.client.line(query);
        let was_skipped = result.is_none();
        // Killed from outside, for example for lack of memory: the output is cut off without an error message.
        let (status, process) = match result.unwrap_or(Err(self.stop.unwrap_or(Stop::Interrupted))) {
            Ok((status, process)) if status.success() || !process.stderr.bytes.is_empty() && status.code().is_some() => (status, process),
            unfinished => {
                let reason = unfinished.map_or_else(|stop| self.reason(stop).en, |(status, _)| format!("kubectl stopped with {status}"));
                self.has_gaps = true;
                if query.is_recorded() {
                    let is_own = !was_skipped || self.stop != Some(Stop::TimedOut);
                    self.transcript.add_gap(&command, if is_own { &reason } else { "skipped after other commands timed out" });
                }
                return Outcome::Stopped;
            }
        };
        let mut text = String::new();
        if has_nothing(query, &process) {
            return Outcome::Failed(text);
        } else if matches!(query, Query::Detail(_)) && !status.success() {
            // The user did not run this command, so its error is not what they are asking about.
            self.transcript.add_gap(&command, &if is_forbidden(&process) { "forbidden".to_owned() } else { last_error(&process) });
        } else if query.is_recorded() {
            self.transcript.add(&command, &kept_output(query, &process.stdout.bytes), &process.stderr.bytes);
        } else {
            text = String::from_utf8_lossy(&process.stdout.bytes).into_owned();
        }
        match status.success() {
            true => Outcome::Succeeded(text),
            false if is_forbidden(&process) && text.is_empty() => Outcome::Forbidden,
            false => Outcome::Failed(text),
        }
    }

    fn reason(&self, stop: Stop) -> Phrase {
        match stop {
            Stop::Interrupted => phrase!("interrupted", "已中断"),
            Stop::TimedOut => phrase!("timed out after {n} s", "{n} 秒后超时", n = self.timeout.as_secs()),
            Stop::TooLarge => phrase!("the output exceeds {n} MiB", "输出超过 {n} MiB", n = MAX_BYTES >> 20),
        }
    }

    /// Why the collection stopped early, if it did.
    pub(crate) fn stop_message(&self) -> Option<Phrase> {
        let why = match self.stop? {
            Stop::Interrupted => self.reason(Stop::Interrupted),
            Stop::TimedOut => phrase!(
                "several commands timed out (check the API server, or raise --timeout for a very large cluster)",
                "多条命令超时（请检查 API Server；集群很大时请调大 --timeout）"
            ),
            Stop::TooLarge => {
                phrase!("{why} (choose a namespace with -n)", "{why}（请用 -n 选择命名空间）", why = self.reason(Stop::TooLarge))
            }
        };
        Some(phrase!("{why}; diagnosing what was collected", "{why}；正在诊断已收集的内容", why = why))
    }

    pub(crate) fn notice(&self, message: &Phrase) {
        log(&format!("porthole: {}", self.masked(message.get(self.options.lang))));
    }

    /// Standard error often ends up in a log, and kubectl's errors can contain anything.
    fn masked(&self, line: &str) -> String {
        printable(&self.options.masks.apply(&redact::value("", line)), MAX_LINE_CHARS)
    }
}

fn size(process: &Process) -> usize {
    process.stdout.bytes.len() + process.stderr.bytes.len()
}

fn has_nothing(query: &Query, process: &Process) -> bool {
    let answer = if process.stdout.bytes.is_empty() { &process.stderr } else { &process.stdout };
    matches!(query, Query::Detail(_)) && is_absent(&answer.bytes)
}

fn last_error(process: &Process) -> String {
    String::from_utf8_lossy(&process.stderr.bytes).lines().rfind(|it| !it.trim().is_empty()).unwrap_or_default().to_owned()
}

fn is_forbidden(process: &Process) -> bool {
    String::from_utf8_lossy(&process.stderr.bytes).contains("(Forbidden)")
}
