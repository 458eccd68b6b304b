//! Opens a file or link that Porthole shared, and visits its texts like the files of an archive.

use std::io::Read;

use super::refusal::Refusal;
use super::{Packed, Walk, read_all};
use crate::ingest::link_format::Payload;

impl Walk<'_> {
    /// Opens a shared file, which is completely in memory.
    pub(super) fn payload(&mut self, path: &str, content: &mut dyn Read) {
        let bytes = read_all(content, self.meter.limits.held, 0);
        let payload = match Payload::of_file(&bytes) {
            Ok(payload) => payload,
            Err(flaw) => return self.refuse(path.to_owned(), Refusal::Payload(flaw)),
        };
        for it in payload.texts {
            let size = Some(it.text.len() as u64);
            let mut content = it.text.as_bytes();
            if (self.visit)(Packed { path: [path, "/", &it.name].concat(), content: &mut content, size }).is_break() {
                self.is_aborted = true;
                return;
            }
        }
    }
}
