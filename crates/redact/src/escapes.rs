//! Resolves escapes and maps offsets back to the original text: `token\u003a x`, `token&#58; x`, `token%3Dx`.

use memchr::{memchr, memchr2};

use crate::hit::{Finds, Found};

/// A text with its escapes resolved.
#[derive(Debug, Default)]
pub(super) struct Resolved {
    pub text: String,
    /// The offset after each escape, in the resolved and in the original text.
    offsets: Vec<(usize, usize)>,
}

/// The HTML entities that can affect the detection of a secret.
const ENTITIES: [(&str, char); 9] = [
    ("quot;", '"'),
    ("apos;", '\''),
    ("colon;", ':'),
    ("equals;", '='),
    ("commat;", '@'),
    ("sol;", '/'),
    ("amp;", '&'),
    ("lt;", '<'),
    ("gt;", '>'),
];

impl Resolved {
    /// Resolves backslash escapes and HTML entities; `None` if there are none.
    pub(crate) fn new(text: &str) -> Option<Self> {
        Self::by(text, |bytes| memchr2(b'\\', b'&', bytes))
    }

    /// Resolves percent-encoding; `None` if there is none.
    pub(crate) fn of_url(text: &str) -> Option<Self> {
        Self::by(text, |bytes| memchr(b'%', bytes))
    }

    fn by(text: &str, next: impl Fn(&[u8]) -> Option<usize>) -> Option<Self> {
        let mut out = Self::default();
        let (mut done, mut from) = (0, 0);
        while let Some(at) = text.as_bytes().get(from..).and_then(&next).map(|at| at + from) {
            let rest = text.get(at..).unwrap_or_default();
            let Some((length, character)) = escape(rest) else {
                // Skip the whole run of backslashes, because the rest of it cannot start an escape either.
                from = at + rest.bytes().take_while(|it| *it == b'\\').count().max(1);
                continue;
            };
            out.text.push_str(text.get(done..at).unwrap_or_default());
            out.text.push(character);
            from = at + length;
            done = from;
            out.offsets.push((out.text.len(), done));
        }
        out.text.push_str(text.get(done..).unwrap_or_default());
        (!out.offsets.is_empty()).then_some(out)
    }

    /// Records matches in the resolved text at their original offsets.
    pub(crate) fn map_back(&self, found: &[Found], finds: &mut Finds<'_>) {
        for it in found {
            finds.push(self.place(it.from as usize), self.place(it.to as usize), it.kind);
        }
    }

    fn place(&self, at: usize) -> usize {
        let (resolved_at, original_at) = self
            .offsets
            .partition_point(|(resolved_at, _)| *resolved_at <= at)
            .checked_sub(1)
            .and_then(|it| self.offsets.get(it))
            .copied()
            .unwrap_or_default();
        original_at + at - resolved_at
    }
}

/// The length and the character of the escape at the start of `rest`.
fn escape(rest: &str) -> Option<(usize, char)> {
    match rest.as_bytes().first()? {
        b'\\' => {
            // Each level of nested strings doubles the backslashes.
            let slashes = rest.bytes().take_while(|it| *it == b'\\').count();
            let after = rest.get(slashes..)?;
            let digits = match after.as_bytes().first()? {
                b'/' => return Some((slashes + 1, '/')),
                b'0'..=b'3' => return Some((slashes + 3, code(after.get(..3)?, 8)?)),
                b'x' => 2,
                b'u' => 4,
                b'U' => 8,
                _ => return None,
            };
            Some((slashes + 1 + digits, code(after.get(1..=digits)?, 16)?))
        }
        b'&' => {
            let name = rest.get(1..)?.trim_start_matches("amp;");
            let before = rest.len() - name.len();
            let Some(number) = name.strip_prefix('#') else {
                let (entity, character) = ENTITIES.iter().find(|(entity, _)| name.starts_with(entity))?;
                return Some((before + entity.len(), *character));
            };
            let digits = number.get(..number.bytes().take(9).position(|it| it == b';')?)?;
            let character = digits.strip_prefix(['x', 'X']).map_or_else(|| code(digits, 10), |digits| code(digits, 16))?;
            Some((before + digits.len() + 2, character))
        }
        _ => {
            let after = rest.get(1..)?;
            let digits = after.trim_start_matches("25");
            let character = code(digits.get(..2)?, 16).filter(char::is_ascii)?;
            Some((rest.len() - digits.len() + 2, character))
        }
    }
}

fn code(digits: &str, base: u32) -> Option<char> {
    char::from_u32(u32::from_str_radix(digits, base).ok()?).filter(|it| !it.is_control())
}
