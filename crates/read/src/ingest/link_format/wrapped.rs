//! The containers of a payload: a link, a file or a saved page.

use crate::ingest::link_format::flaw::Flaw;
use crate::ingest::link_format::saved_page::{embedded_payload, is_page};
use crate::ingest::link_format::{MARK, Payload, letters};

/// The version mark of a drill. The format is the same, but the recipient must find the cause instead of seeing the diagnosis.
pub const DRILL: &str = "1t";

/// Precedes the payload in a URL.
const IN_LINK: &str = "#d=";
/// The signature of a file. The version mark and a newline follow.
const FILE: &[u8] = b"porthole ";
/// Prefixes that identify a URL.
const URL_PREFIXES: [&[u8]; 4] = [b"http://", b"https://", b"file://", IN_LINK.as_bytes()];

impl Payload {
    /// Encodes for a link: `1d.` followed by base64url.
    pub fn link(&self) -> String {
        format!("{MARK}.{}", letters::encode(&self.pack()))
    }

    /// The length of [`Self::link`], or `max_len + 1` if it is longer. Packing stops as soon as that is certain.
    pub fn link_length(&self, max_len: usize) -> usize {
        // Four characters encode three bytes.
        let packed = self.pack_up_to(max_len.div_ceil(4) * 3);
        (MARK.len() + 1 + letters::encode(&packed).len()).min(max_len + 1)
    }

    /// A quick estimate of whether the link is much longer than `max_len`. The slow compression does not halve the result of the quick one.
    pub fn is_far_longer_than(&self, max_len: usize) -> bool {
        let max_bytes = 2 * max_len.div_ceil(4) * 3;
        self.pack_quickly(max_bytes).len() > max_bytes
    }

    /// Encodes for the link of a drill.
    pub fn drill_link(&self) -> String {
        format!("{DRILL}.{}", letters::encode(&self.pack()))
    }

    /// Decodes the payload of a link.
    pub fn of_link(payload: &str) -> Result<Self, Flaw> {
        Self::marked(payload, MARK)
    }

    /// Decodes the payload of a drill link.
    pub fn of_drill_link(payload: &str) -> Result<Self, Flaw> {
        Self::marked(payload, DRILL)
    }

    fn marked(payload: &str, wanted: &str) -> Result<Self, Flaw> {
        let (mark, rest) = payload.split_once('.').ok_or(if wanted.starts_with(payload) { cut(payload, None) } else { Flaw::Foreign })?;
        if mark != wanted {
            return Err(known(mark).err().unwrap_or(Flaw::Foreign));
        }
        // Report lengths in characters, which the user can count.
        Self::open(&letters::read(rest)).map_err(|flaw| match flaw {
            Flaw::Cut { of, .. } => cut(payload, of.map(|bytes| mark.len() + 1 + (bytes * 4).div_ceil(3))),
            other => other,
        })
    }

    /// Encodes as a file.
    pub fn file(&self) -> Vec<u8> {
        [FILE, MARK.as_bytes(), b"\n", &self.pack()].concat()
    }

    /// Encodes as an uncompressed file, for immediate use where size does not matter.
    pub fn loose_file(&self) -> Vec<u8> {
        [FILE, MARK.as_bytes(), b"\n", &self.pack_uncompressed()].concat()
    }

    /// Decodes a file, a saved page, or a link that was saved or pasted as text.
    pub fn of_file(bytes: &[u8]) -> Result<Self, Flaw> {
        let in_file = |flaw| if matches!(flaw, Flaw::Cut { .. }) { Flaw::Short(bytes.len()) } else { flaw };
        match Container::read(bytes)? {
            Container::Page("") => Err(Flaw::EmptyPage),
            Container::Page(payload) => Self::of_link(payload).map_err(in_file),
            Container::File { mark, body } => {
                known(mark)?;
                Self::open(body).map_err(in_file)
            }
            Container::Link(payload) => Self::of_link(&payload),
        }
    }
}

/// A payload that was taken out of its container, but not yet decoded.
enum Container<'a> {
    Page(&'a str),
    File { mark: &'a str, body: &'a [u8] },
    Link(String),
}

impl<'a> Container<'a> {
    fn read(bytes: &'a [u8]) -> Result<Self, Flaw> {
        if let Some(payload) = embedded_payload(bytes) {
            return Ok(Self::Page(payload));
        }
        if let Some(rest) = bytes.strip_prefix(FILE) {
            let end = rest.iter().position(|byte| *byte == b'\n').ok_or(Flaw::Short(bytes.len()))?;
            let (mark, body) = rest.split_at(end);
            let mark = std::str::from_utf8(mark).map_err(|_error| Flaw::Foreign)?;
            return Ok(Self::File { mark, body: body.get(1..).unwrap_or_default() });
        }
        let text = std::str::from_utf8(bytes).map_err(|_error| Flaw::Foreign)?;
        // A chat may have broken the link over several lines.
        let text: String = text.split_whitespace().collect();
        let (_, rest) = text.split_once(IN_LINK).ok_or(Flaw::Foreign)?;
        Ok(Self::Link(rest.split('&').next().unwrap_or_default().to_owned()))
    }
}

/// Converts the payload of a link to the equivalent file.
pub fn file_of_link(payload: &str) -> Vec<u8> {
    let (mark, rest) = payload.split_once('.').unwrap_or_default();
    [FILE, mark.as_bytes(), b"\n", &letters::read(rest)].concat()
}

/// Extracts the payload of a file, a saved page, or a text that begins with a link, in the form of a link. Does not validate it.
pub fn payload_of_file(bytes: &[u8]) -> Option<String> {
    if !is_payload(bytes) {
        return None;
    }
    Some(match Container::read(bytes).ok()? {
        Container::Page(payload) => payload.to_owned(),
        Container::File { mark, body } => format!("{mark}.{}", letters::encode(body)),
        Container::Link(payload) => payload,
    })
}

/// Whether these first bytes belong to a shared file, a saved page or a share link.
pub fn is_payload(head: &[u8]) -> bool {
    let text = head.trim_ascii_start();
    let text = text.strip_prefix(b"<").unwrap_or(text);
    head.starts_with(FILE)
        || is_page(head)
        || URL_PREFIXES.iter().any(|begin| text.starts_with(begin))
            && memchr::memmem::find(text, IN_LINK.as_bytes()).is_some_and(|at| !text.get(..at).unwrap_or_default().contains(&b'\n'))
}

fn known(mark: &str) -> Result<(), Flaw> {
    let newer = mark.len() <= 4 && mark.starts_with(|c: char| c.is_ascii_digit());
    match mark {
        MARK => Ok(()),
        DRILL => Err(Flaw::Drill),
        _ => Err(if newer { Flaw::Newer } else { Flaw::Foreign }),
    }
}

fn cut(payload: &str, of: Option<usize>) -> Flaw {
    Flaw::Cut { have: payload.len(), of }
}

/// The length of the payload of a link, from its first characters.
pub fn declared_length(payload: &str) -> Option<usize> {
    let (mark, _) = payload.split_once('.')?;
    match Payload::marked(payload.get(..mark.len() + 9)?, mark) {
        Err(Flaw::Cut { of, .. }) => of,
        _ => None,
    }
}
