//! Identifies a file by its first bytes, because names can be wrong.

use super::tar_header;
use crate::ingest::link_format::wrapped::is_parcel;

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
        _ if tar_header::is_tar(head) => Kind::Tar,
        _ if is_parcel(head) => Kind::Payload,
        _ => Kind::Plain,
    }
}
