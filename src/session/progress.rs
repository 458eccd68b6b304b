//! Counts the bytes that were read from the inputs, and reports them to a callback that can cancel reading.

use std::cell::{Cell, RefCell};
use std::io;
use std::ops::ControlFlow;

use crate::ingest::origin::Origin;

/// Receives the bytes read and the bytes in total.
pub(super) type Callback = Box<dyn FnMut(u64, u64) -> ControlFlow<()>>;

/// Bytes of work between two calls of the callback.
const INTERVAL: u64 = 1 << 20;

/// The progress of one read of all inputs.
pub(super) struct Progress<'a> {
    callback: RefCell<Option<&'a mut Callback>>,
    total: u64,
    read: Cell<u64>,
    /// Where the current input ends. Parts of a zip are read twice, and must not count beyond it.
    end: Cell<u64>,
    /// Bytes of work since the last call.
    unreported: Cell<u64>,
    cancelled: Cell<bool>,
}

impl<'a> Progress<'a> {
    pub fn new(callback: Option<&'a mut Callback>, total: u64) -> Self {
        let zero = || Cell::new(0);
        Self { callback: RefCell::new(callback), total, read: zero(), end: zero(), unreported: zero(), cancelled: Cell::new(false) }
    }

    /// Begins the next input. What was skipped of the previous one counts as read.
    pub fn watch<'b>(&'b self, origin: &'b dyn Origin) -> Watched<'b, 'a> {
        self.read.set(self.end.get());
        self.end.set(self.end.get().saturating_add(origin.size()));
        Watched { origin, progress: self }
    }

    /// Counts bytes of work, and calls the callback when it is due.
    pub fn work(&self, bytes: u64) {
        self.unreported.set(self.unreported.get().saturating_add(bytes));
        if self.unreported.get() < INTERVAL || self.cancelled.get() {
            return;
        }
        self.unreported.set(0);
        if let Some(callback) = self.callback.borrow_mut().as_mut() {
            self.cancelled.set(callback(self.read.get(), self.total).is_break());
        }
    }

    /// The bytes read and the bytes in total, if the callback has cancelled reading.
    pub fn cancelled(&self) -> Option<(u64, u64)> {
        self.cancelled.get().then(|| (self.read.get(), self.total))
    }
}

/// An input whose bytes are counted. It cannot be read once reading is cancelled.
pub(super) struct Watched<'b, 'a> {
    origin: &'b dyn Origin,
    progress: &'b Progress<'a>,
}

impl Origin for Watched<'_, '_> {
    fn size(&self) -> u64 {
        self.origin.size()
    }

    fn read_at(&self, at: u64, into: &mut [u8]) -> io::Result<usize> {
        let progress = self.progress;
        if progress.cancelled.get() {
            return Err(io::ErrorKind::Other.into());
        }
        let count = self.origin.read_at(at, into)?;
        progress.read.set(progress.read.get().saturating_add(count as u64).min(progress.end.get()));
        progress.work(count as u64);
        Ok(count)
    }
}
