//! The bytes of files and pipes.

use std::cell::RefCell;
use std::fs;
use std::io::{self, IsTerminal, Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};
use std::rc::Rc;

use porthole_read::ingest::origin::Origin;

use crate::progress;

/// A pipe cannot be read twice, so it is stored in memory, up to this size.
const MAX_PIPE_BYTES: u64 = 1 << 30;
/// It is stored in blocks, because one growing buffer would need up to twice its size.
const BLOCK: usize = 1 << 20;

/// Opens files so that only the one that was read last stays open: a folder may have more files than a process may open.
#[derive(Clone, Default)]
pub(crate) struct Files {
    current: Rc<RefCell<Option<(PathBuf, fs::File)>>>,
}

impl Files {
    /// A file that is known to be readable. An empty one is never opened.
    pub(crate) fn with_size(&self, path: &Path, size: u64) -> Box<dyn Origin> {
        if size == 0 { Box::new(Vec::new()) } else { Box::new(OnDisk { files: self.clone(), path: path.to_owned(), size }) }
    }

    /// Checks that a file can be read. What has no known size, such as a pipe or `<(kubectl …)`, is read into memory.
    pub(crate) fn open(&self, path: &Path) -> io::Result<Box<dyn Origin>> {
        let mut file = fs::File::open(path)?;
        let metadata = file.metadata()?;
        if metadata.is_file() && metadata.len() > 0 {
            return Ok(self.with_size(path, metadata.len()));
        }
        let is_typed = file.is_terminal();
        Ok(Box::new(Piped::read(&mut file, is_typed)?))
    }
}

/// Reads standard input into memory.
pub(crate) fn stdin() -> io::Result<Box<dyn Origin>> {
    Ok(Box::new(Piped::read(&mut io::stdin().lock(), io::stdin().is_terminal())?))
}

struct OnDisk {
    files: Files,
    path: PathBuf,
    size: u64,
}

impl Origin for OnDisk {
    fn size(&self) -> u64 {
        self.size
    }

    fn read_at(&self, at: u64, into: &mut [u8]) -> io::Result<usize> {
        let mut current = self.files.current.borrow_mut();
        let open = match current.take().filter(|(path, _)| path.as_os_str() == self.path.as_os_str()) {
            Some(open) => open,
            None => (self.path.clone(), fs::File::open(&self.path)?),
        };
        let (_, file) = current.insert(open);
        file.seek(SeekFrom::Start(at))?;
        file.read(into)
    }
}

#[derive(Default)]
struct Piped {
    /// All but the last have [`BLOCK`] bytes.
    blocks: Vec<Vec<u8>>,
    size: u64,
    is_truncated: bool,
}

impl Piped {
    /// Shows no progress if the text is typed or pasted into the terminal, where the line would overwrite it.
    fn read(from: &mut dyn Read, is_typed: bool) -> io::Result<Self> {
        let mut piped = Self::default();
        let mut buffer = vec![0; BLOCK / 16];
        loop {
            let used = piped.blocks.last().map_or(0, Vec::len) % BLOCK;
            let count = match from.read(buffer.get_mut(..(BLOCK / 16).min(BLOCK - used)).unwrap_or_default()) {
                Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
                result => result?,
            };
            if count == 0 || piped.size == MAX_PIPE_BYTES {
                return Ok(Self { is_truncated: count > 0, ..piped });
            }
            if used == 0 {
                piped.blocks.push(Vec::with_capacity(BLOCK));
            }
            if let Some(block) = piped.blocks.last_mut() {
                block.extend_from_slice(buffer.get(..count).unwrap_or_default());
            }
            piped.size += count as u64;
            if !is_typed {
                progress::received(piped.size);
            }
        }
    }
}

impl Origin for Piped {
    fn size(&self) -> u64 {
        self.size
    }

    fn read_at(&self, at: u64, into: &mut [u8]) -> io::Result<usize> {
        let at = usize::try_from(at).unwrap_or(usize::MAX);
        self.blocks.get(at / BLOCK).and_then(|block| block.get(at % BLOCK..)).unwrap_or_default().read(into)
    }

    fn is_truncated(&self) -> bool {
        self.is_truncated
    }

    fn is_buffered(&self) -> bool {
        true
    }
}
