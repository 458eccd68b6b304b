//! Identifies a file by its first bytes, because names can be wrong.

use std::io::Read;

use tar::Header;

use crate::ingest::link_format::saved_page::{PAGE_HEAD_LEN, is_html};
use crate::ingest::link_format::wrapped::is_payload;

/// Number of bytes that identify a file: the size of a tar header.
pub(super) const HEAD: usize = 512;

/// The types of file that unpacking distinguishes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// One compressed file.
    Gzip,
    /// One file compressed with xz.
    Xz,
    /// A sequence of files (tar).
    Tar,
    /// Files with a central directory (zip).
    Zip,
    /// Something shared by Porthole: a file, a saved page or a link.
    Payload,
    /// Anything else.
    Plain,
}

/// The type of a file that begins with these bytes.
pub(crate) fn kind(head: &[u8]) -> Kind {
    match head {
        [0x1F, 0x8B, ..] => Kind::Gzip,
        [0xFD, b'7', b'z', b'X', b'Z', 0, ..] => Kind::Xz,
        // A file's header, or the end of an empty zip.
        [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..] => Kind::Zip,
        // The mark of a split zip that ended up in a single file.
        [b'P', b'K', 7, 8, b'P', b'K', 3, 4, ..] | [b'P', b'K', b'0', b'0', b'P', b'K', 3, 4, ..] => Kind::Zip,
        _ if is_tar(head) => Kind::Tar,
        _ if is_payload(head) => Kind::Payload,
        _ => Kind::Plain,
    }
}

/// By the magic number with its zeros, which no text contains. The oldest format has only a checksum.
fn is_tar(head: &[u8]) -> bool {
    let has_magic = matches!(head.get(257..263), Some(b"ustar\0" | b"ustar ")) && head.contains(&0);
    has_magic
        || head.first_chunk::<HEAD>().is_some_and(|block| {
            let mut header = Header::from_byte_slice(block).clone();
            let stated = header.cksum().ok();
            header.set_cksum();
            stated == header.cksum().ok()
        })
}

/// Reads the bytes that identify a file; `None` if it fails before the first. A later failure occurs again at the next read.
pub(super) fn read_head(content: &mut dyn Read) -> Option<Vec<u8>> {
    let mut head = Vec::with_capacity(HEAD);
    if content.take(HEAD as u64).read_to_end(&mut head).is_err() {
        return Some(head).filter(|head| !head.is_empty());
    }
    // Porthole's page begins like any other HTML document.
    if is_html(&head) {
        let _ = content.take((PAGE_HEAD_LEN - head.len()) as u64).read_to_end(&mut head);
    }
    Some(head)
}
