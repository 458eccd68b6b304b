//! Reads the files of a folder or an archive on several threads. The calling thread unpacks them and appends the results in order.
//!
//! A worker cannot know how much of the budget the files before its own will use. Its result counts only if it is complete and fits into
//! what is left at its turn. Otherwise the calling thread reads the file again, so the report is the same for any number of threads.

use std::collections::VecDeque;
use std::io::Read;
use std::num::NonZero;
use std::sync::mpsc::{self, Receiver, Sender, SyncSender, TryRecvError};
use std::sync::{Arc, Mutex};
use std::thread::{self, Scope};

use porthole_model::build::budget::{Amounts, Resource};
use porthole_model::build::detached::Detached;
use porthole_read::ingest::encoding::{Decoder, HEAD};

use crate::reading::{Reading, Scheduler};
use crate::text::{Content, File, Outcome, Settings, read_text};

/// More workers would wait for the thread that unpacks. Each may use this fraction of the budget for one file.
const MAX_WORKERS: usize = 4;
/// Larger files are streamed by the calling thread.
const MAX_FILE_BYTES: usize = 16 << 20;
/// Smaller files take less time to read than to hand over.
const MIN_FILE_BYTES: usize = 512;
/// Unpacking waits while the pending files exceed one of these.
const MAX_PENDING_BYTES: usize = 32 << 20;
const MAX_PENDING_FILES: usize = 1_024;
/// The stack of a main thread, so that a text that can be read there can be read by a worker.
const STACK_BYTES: usize = 8 << 20;

/// The number of workers that this machine can keep busy.
pub(super) fn available() -> usize {
    thread::available_parallelism().map_or(1, NonZero::get).min(MAX_WORKERS)
}

/// Calls `run` with a scheduler that has this many workers. They start when the first file needs them.
pub(super) fn with_workers(workers: usize, settings: Settings<'_>, limits: Amounts, run: impl FnOnce(&mut dyn Scheduler)) {
    let shared = Shared { settings, per_file: limits.divided_by(MAX_WORKERS), unused: Mutex::new(Some(limits)) };
    thread::scope(|scope| run(&mut Pool { scope, shared: &shared, workers, jobs: None, pending: VecDeque::new(), pending_bytes: 0 }));
}

struct Shared<'a> {
    settings: Settings<'a>,
    per_file: Amounts,
    /// What the workers have not used of the budget. Without any, they skip their jobs, which bounds the memory of waiting results.
    unused: Mutex<Option<Amounts>>,
}

struct Job {
    file: File,
    bytes: Arc<Vec<u8>>,
    may_keep: usize,
    result: SyncSender<(Detached, Outcome)>,
}

/// A file that waits for its turn.
struct Pending {
    file: File,
    bytes: Arc<Vec<u8>>,
    /// Disconnected if no worker delivers a result.
    result: Receiver<(Detached, Outcome)>,
}

struct Pool<'scope, 'env> {
    scope: &'scope Scope<'scope, 'env>,
    shared: &'env Shared<'env>,
    workers: usize,
    jobs: Option<Sender<Job>>,
    pending: VecDeque<Pending>,
    pending_bytes: usize,
}

impl Shared<'_> {
    fn work(&self, queue: &Mutex<Receiver<Job>>) {
        let next = || queue.lock().ok()?.recv().ok();
        while let Some(Job { file, bytes, may_keep, result }) = next() {
            if !self.unused.lock().is_ok_and(|unused| unused.is_some()) {
                continue;
            }
            let content = Content { bytes: &mut bytes.as_slice(), is_cut: &|| false };
            let (builder, outcome) = read_text(self.settings, file, content, self.per_file, may_keep);
            if let Ok(mut unused) = self.unused.lock() {
                *unused = unused.and_then(|it| it.minus(outcome.used));
            }
            let may_have_folded =
                [Resource::Events, Resource::Warnings].into_iter().any(|kind| outcome.used.of(kind) == self.per_file.of(kind));
            if !outcome.is_partial && !may_have_folded {
                // Nobody waits for the result if reading has stopped.
                let _ = result.send((builder.detach(), outcome));
            }
        }
    }
}

impl Pool<'_, '_> {
    fn start_workers(&self) -> Sender<Job> {
        let (jobs, queue) = mpsc::channel();
        let queue = Arc::new(Mutex::new(queue));
        for _ in 0..self.workers {
            let (shared, queue) = (self.shared, Arc::clone(&queue));
            // If no thread starts, the queue is dropped and the calling thread reads every file.
            let _ = thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(self.scope, move || shared.work(&queue));
        }
        jobs
    }

    fn enqueue(&mut self, file: File, bytes: Vec<u8>, may_keep: usize) {
        let (sender, result) = mpsc::sync_channel(1);
        let bytes = Arc::new(bytes);
        if bytes.len() >= MIN_FILE_BYTES {
            let jobs = self.jobs.take().unwrap_or_else(|| self.start_workers());
            let _ = jobs.send(Job { file: file.clone(), bytes: Arc::clone(&bytes), may_keep, result: sender });
            self.jobs = Some(jobs);
        }
        self.pending_bytes += bytes.len();
        self.pending.push_back(Pending { file, bytes, result });
    }

    /// Appends the first pending file; returns whether there was one and, unless `may_wait` is set, its worker had finished.
    fn append_next(&mut self, reading: &mut Reading<'_>, may_wait: bool) -> bool {
        let Some(first) = self.pending.front().filter(|_| reading.stopped_at.is_none()) else { return false };
        let result = match first.result.try_recv() {
            Err(TryRecvError::Empty) if may_wait => first.result.recv().ok(),
            Err(TryRecvError::Empty) => return false,
            result => result.ok(),
        };
        let Some(Pending { file, bytes, .. }) = self.pending.pop_front() else { return false };
        self.pending_bytes -= bytes.len();
        match result.filter(|(_, outcome)| reading.left.minus(outcome.used).is_some()) {
            Some((detached, outcome)) => reading.append(detached.attach(), outcome),
            None => reading.read(file, Content { bytes: &mut bytes.as_slice(), is_cut: &|| false }),
        }
        true
    }
}

/// Loads a file into `bytes`; returns whether that is all that reading it needs.
fn load(from: &mut dyn Read, size: Option<u64>, bytes: &mut Vec<u8>) -> bool {
    let Some(size) = usize::try_from(size.unwrap_or_default()).ok().filter(|size| *size <= MAX_FILE_BYTES) else { return false };
    bytes.reserve(size.min(HEAD));
    if Read::take(&mut *from, HEAD as u64).read_to_end(bytes).is_err() {
        return false;
    }
    // A file that is not text is refused by its first bytes, and the rest is not unpacked.
    if bytes.len() < HEAD || Decoder::new(bytes).is_err() {
        return true;
    }
    bytes.reserve(size.saturating_sub(HEAD));
    from.take(MAX_FILE_BYTES as u64).read_to_end(bytes).is_ok_and(|count| count < MAX_FILE_BYTES)
}

impl Scheduler for Pool<'_, '_> {
    fn submit(&mut self, reading: &mut Reading<'_>, file: File, content: Content<'_>, size: Option<u64>) {
        let mut bytes = Vec::new();
        if !load(content.bytes, size, &mut bytes) || (content.is_cut)() {
            self.drain(reading);
            return reading.read(file, Content { bytes: &mut bytes.as_slice().chain(content.bytes), is_cut: content.is_cut });
        }
        self.enqueue(file, bytes, reading.may_keep);
        while self.append_next(reading, self.pending_bytes > MAX_PENDING_BYTES || self.pending.len() > MAX_PENDING_FILES) {}
    }

    fn pending(&self) -> usize {
        self.pending.len()
    }

    fn drain(&mut self, reading: &mut Reading<'_>) {
        while self.append_next(reading, true) {}
    }
}

impl Drop for Pool<'_, '_> {
    /// Makes the workers skip the jobs that are left after reading has stopped.
    fn drop(&mut self) {
        if let Ok(mut unused) = self.shared.unused.lock() {
            *unused = None;
        }
    }
}
