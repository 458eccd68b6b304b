//! A zip's record of one file, in the central directory and again before the file.

use flate2::Crc;

use super::guard::Declared;
use super::name::decoded;
use super::stream::{Stream, little_endian, read_until_full};
use super::tap::Tap;

/// A file in a zip.
pub(crate) struct Record {
    /// Its name, decoded.
    pub name: String,
    /// Bit 0: encrypted, 3: sizes follow the file, 6: strong encryption, 13: encrypted name.
    flags: u16,
    /// The compression method.
    pub method: u16,
    /// Checksum and uncompressed size.
    pub declared: Declared,
    /// Compressed size.
    pub packed: u64,
    /// The offset of its local header, from the central directory.
    pub at: u64,
    /// Whether it is a symbolic link.
    pub link: bool,
    /// Whether sizes and checksum are stored only after the file, and so are unknown here.
    pub open_ended: bool,
}

/// Signature of a record in the central directory.
pub(crate) const CENTRAL: &[u8] = b"PK\x01\x02";
/// Signature of the header before a file.
pub(crate) const LOCAL: &[u8] = b"PK\x03\x04";

/// Means that the actual size or offset is in the extra field.
const ELSEWHERE: u64 = 0xFFFF_FFFF;

impl Record {
    /// Parses a record of the central directory.
    pub(crate) fn central(tap: &mut Tap<'_>) -> Option<Self> {
        let mut head = [0; 46];
        read(tap, &mut head, CENTRAL)?;
        let mut record = Self::read(tap, head.get(6..)?, little_endian(&head, 42, 4))?;
        skip(tap, little_endian(&head, 32, 2))?;
        // If made on Unix or macOS, the high half of the attributes is the file mode.
        let mode = little_endian(&head, 40, 2);
        record.link = matches!(little_endian(&head, 5, 1), 3 | 19) && mode & 0o170_000 == 0o120_000;
        Some(record)
    }

    /// Parses the header before a file; the content follows.
    pub(crate) fn local(tap: &mut Tap<'_>) -> Option<Self> {
        let mut head = [0; 30];
        read(tap, &mut head, LOCAL)?;
        let mut record = Self::read(tap, head.get(4..)?, 0)?;
        record.open_ended = record.flags & 1 << 3 != 0 && record.packed == 0;
        Some(record)
    }

    /// Skips the header before a file, because the central directory has the same data.
    pub(crate) fn pass_local(tap: &mut Tap<'_>) -> Option<()> {
        let mut head = [0; 30];
        read(tap, &mut head, LOCAL)?;
        skip(tap, little_endian(&head, 26, 2) + little_endian(&head, 28, 2))
    }

    /// The fields common to both, starting with the required version.
    fn read(tap: &mut Tap<'_>, fields: &[u8], at: u64) -> Option<Self> {
        let name = bytes(tap, little_endian(fields, 22, 2))?;
        let extra = bytes(tap, little_endian(fields, 24, 2))?;
        let short = |at: usize| u16::try_from(little_endian(fields, at, 2)).unwrap_or_default();
        let (mut size, mut packed, mut at) = (little_endian(fields, 18, 4), little_endian(fields, 14, 4), at);
        // zip64 stores only the values that need it, in this order.
        let mut wide = field(&extra, 1).unwrap_or_default().as_chunks::<8>().0.iter();
        for value in [&mut size, &mut packed, &mut at] {
            if *value == ELSEWHERE
                && let Some(found) = wide.next()
            {
                *value = little_endian(found, 0, 8);
            }
        }
        Some(Self {
            name: unicode_name(&name, &extra).unwrap_or_else(|| decoded(&name)),
            flags: short(2),
            method: short(4),
            declared: Declared { size, crc: u32::try_from(little_endian(fields, 10, 4)).unwrap_or_default() },
            packed,
            at,
            link: false,
            open_ended: false,
        })
    }

    /// Whether it needs a password.
    pub(crate) fn encrypted(&self) -> bool {
        self.flags & (1 | 1 << 6 | 1 << 13) != 0
    }
}

/// The Unicode name that some programs add to the one in a code page, if it belongs to it.
fn unicode_name(name: &[u8], extra: &[u8]) -> Option<String> {
    let field = field(extra, 0x7075).filter(|_| !name.is_ascii())?;
    let mut crc = Crc::new();
    crc.update(name);
    let text = field.get(5..).filter(|_| little_endian(field, 1, 4) == u64::from(crc.sum()))?;
    Some(decoded(text))
}

/// A part of the extra field, by its number.
fn field(mut extra: &[u8], wanted: u64) -> Option<&[u8]> {
    loop {
        let (head, rest) = extra.split_at_checked(4)?;
        let (field, rest) = rest.split_at_checked(usize::try_from(little_endian(head, 2, 2)).ok()?)?;
        if little_endian(head, 0, 2) == wanted {
            return Some(field);
        }
        extra = rest;
    }
}

/// Fills `head`, which must begin with a signature.
fn read(tap: &mut Tap<'_>, head: &mut [u8], mark: &[u8]) -> Option<()> {
    let (have, _) = read_until_full(tap, head);
    (have == head.len() && head.starts_with(mark)).then_some(())
}

fn bytes(tap: &mut Tap<'_>, length: u64) -> Option<Vec<u8>> {
    let mut bytes = vec![0; usize::try_from(length).ok()?];
    let (have, _) = read_until_full(tap, &mut bytes);
    (have == bytes.len()).then_some(bytes)
}

fn skip(tap: &mut Tap<'_>, length: u64) -> Option<()> {
    (tap.skip(length).ok()? == length).then_some(())
}
