//! Counts the bytes that were read from the inputs, and reports them to a callback that can cancel reading.

use std::cell::{Cell, RefCell};
use std::io::{self, Read};
use std::ops::ControlFlow;

use porthole_read::ingest::origin::Origin;

/// Receives the bytes read and the bytes in total.
pub(super) type Callback = Box<dyn FnMut(u64, u64) -> ControlFlow<()>>;

/// Bytes between two calls of the callback.
const INTERVAL: u64 = 1 << 20;
/// The most bytes of text that are read at a time.
const STEP: usize = 256 << 10;

/// The progress of one read of all inputs.
pub(super) struct Progress<'a> {
    callback: RefCell<Option<&'a mut Callback>>,
    total: u64,
    read: Cell<u64>,
    /// Where the current input ends. Parts of a zip are read twice, and must not count beyond it.
    end: Cell<u64>,
    /// Bytes of input and bytes of unpacked text since the last call. A small archive can hold a long text.
    new_input: Cell<u64>,
    new_text: Cell<u64>,
    cancelled: Cell<bool>,
}

impl<'a> Progress<'a> {
    pub(crate) fn new(callback: Option<&'a mut Callback>, total: u64) -> Self {
        let zero = || Cell::new(0);
        let (callback, cancelled) = (RefCell::new(callback), Cell::new(false));
        Self { callback, total, read: zero(), end: zero(), new_input: zero(), new_text: zero(), cancelled }
    }

    /// Begins the next input. What was skipped of the previous one counts as read.
    pub(crate) fn watch<'b>(&'b self, origin: &'b dyn Origin) -> Watched<'b, 'a> {
        self.read.set(self.end.get());
        self.end.set(self.end.get().saturating_add(origin.size()));
        Watched { origin, progress: self }
    }

    /// Counts the bytes of a text as they are read.
    pub(crate) fn count<'b>(&'b self, text: &'b mut dyn Read) -> Counted<'b, 'a> {
        Counted { text, progress: self }
    }

    /// Adds bytes to one of the counters, and calls the callback when it is due.
    fn add(&self, counter: &Cell<u64>, bytes: usize) {
        counter.set(counter.get().saturating_add(bytes as u64));
        if counter.get() < INTERVAL || self.cancelled.get() {
            return;
        }
        self.new_input.set(0);
        self.new_text.set(0);
        if let Some(callback) = self.callback.borrow_mut().as_mut() {
            self.cancelled.set(callback(self.read.get(), self.total).is_break());
        }
    }

    /// The bytes read and the bytes in total, if the callback has cancelled reading.
    pub(crate) fn cancelled(&self) -> Option<(u64, u64)> {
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
        progress.add(&progress.new_input, count);
        Ok(count)
    }
}

/// A text whose bytes are counted. It cannot be read once reading is cancelled.
pub(super) struct Counted<'b, 'a> {
    text: &'b mut dyn Read,
    progress: &'b Progress<'a>,
}

impl Read for Counted<'_, '_> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        if self.progress.cancelled.get() {
            return Err(io::ErrorKind::Other.into());
        }
        // A long request is answered in steps, so that the callback is called in between.
        let step = into.len().min(STEP);
        let count = self.text.read(into.get_mut(..step).unwrap_or_default())?;
        self.progress.add(&self.progress.new_text, count);
        Ok(count)
    }
}
