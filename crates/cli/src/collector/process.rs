//! A child process whose output can be read without blocking.

use std::io::{self, Read};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::mpsc::{self, Receiver, TryRecvError};
use std::thread;
use std::time::{Duration, Instant};

use crate::progress::now;

/// A credential plugin can leave a process behind that keeps standard error open, so its end is awaited only this long.
const STDERR_GRACE: Duration = Duration::from_millis(300);
const CHUNK_LEN: usize = 64 << 10;
/// Chunks that a pipe's thread may read ahead.
const MAX_QUEUED_CHUNKS: usize = 256;

/// The process is killed when this is dropped.
pub(crate) struct Process {
    child: Child,
    pub started: Instant,
    exited: Option<(ExitStatus, Instant)>,
    pub stdout: Pipe,
    pub stderr: Pipe,
}

pub(crate) struct Pipe {
    chunks: Receiver<Vec<u8>>,
    pub bytes: Vec<u8>,
}

impl Process {
    pub(crate) fn start(command: &mut Command) -> io::Result<Self> {
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
        let (stdout, stderr) = (Pipe::new(child.stdout.take())?, Pipe::new(child.stderr.take())?);
        Ok(Self { child, started: now(), exited: None, stdout, stderr })
    }

    /// Takes in the output so far. Returns the exit status once the process has exited and its output has been read.
    pub(crate) fn poll(&mut self) -> Option<ExitStatus> {
        self.exited = self.exited.or_else(|| Some((self.child.try_wait().ok()??, now())));
        let (stdout_has_ended, stderr_has_ended) = (self.stdout.drain(), self.stderr.drain());
        let (status, at) = self.exited?;
        (stdout_has_ended && (stderr_has_ended || now() > at + STDERR_GRACE)).then_some(status)
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // Both fail only if the process has already been reaped.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

impl Pipe {
    /// The thread is never joined: it can stay blocked on a pipe that a grandchild holds.
    fn new(source: Option<impl Read + Send + 'static>) -> io::Result<Self> {
        let mut source = source.ok_or(io::ErrorKind::BrokenPipe)?;
        let (sender, chunks) = mpsc::sync_channel(MAX_QUEUED_CHUNKS);
        thread::Builder::new().spawn(move || {
            let mut buffer = vec![0; CHUNK_LEN];
            loop {
                match source.read(&mut buffer) {
                    Ok(count @ 1..) if sender.send(buffer.get(..count).unwrap_or_default().to_vec()).is_ok() => {}
                    Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                    _ => break,
                }
            }
        })?;
        Ok(Self { chunks, bytes: Vec::new() })
    }

    /// Returns whether the pipe has ended.
    fn drain(&mut self) -> bool {
        for _ in 0..MAX_QUEUED_CHUNKS {
            match self.chunks.try_recv() {
                Ok(chunk) => self.bytes.extend(chunk),
                Err(reason) => return reason == TryRecvError::Disconnected,
            }
        }
        false
    }
}
