//! The keys and values on one line of YAML or JSON.

/// A key or a value.
#[derive(Clone, Copy, Debug)]
pub(super) struct Scalar<'a> {
    /// Its offset in the line.
    pub from: usize,
    /// As written, with its quotes.
    pub raw: &'a str,
}

impl<'a> Scalar<'a> {
    pub(crate) fn end(self) -> usize {
        self.from + self.raw.len()
    }

    /// Its quotation mark; empty if it has none.
    pub(crate) fn quote(self) -> &'a str {
        self.raw.get(..1).filter(|it| matches!(*it, "\"" | "'")).unwrap_or_default()
    }

    /// The text between its quotes.
    pub(crate) fn text(self) -> &'a str {
        let quote = self.quote().len();
        self.raw.get(quote..self.raw.len() - quote).unwrap_or_default()
    }
}

/// An entry of a map, or an item of a list, which has no key.
#[derive(Clone, Copy, Debug)]
pub(super) struct Field<'a> {
    pub key: Option<Scalar<'a>>,
    /// `None` for a map, a list, or a value on the next line.
    pub value: Option<Scalar<'a>>,
    /// Whether it is inside brackets that open on this line.
    pub in_flow: bool,
}

impl Field<'_> {
    /// Whether it is written as JSON requires.
    pub(crate) fn is_json(self) -> bool {
        self.key.is_some_and(|it| it.quote() == "\"") && self.value.is_none_or(|it| it.quote() == "\"" || is_typed(it.raw))
    }
}

/// Whether YAML reads a word without quotes as a number, a boolean or null.
pub(super) fn is_typed(word: &str) -> bool {
    let is_number = word.bytes().any(|it| it.is_ascii_digit()) && word.parse::<f64>().is_ok();
    is_number || ["true", "false", "null", "yes", "no", "on", "off"].iter().any(|it| word.eq_ignore_ascii_case(it))
}

/// The fields of a line; `None` if a quoted string continues on the next line.
pub(super) fn fields(line: &str) -> Option<Vec<Field<'_>>> {
    let mut fields: Vec<Field<'_>> = Vec::new();
    let (mut at, mut depth, mut awaits_value) = (0, 0_usize, false);
    let is_json = line.trim_start().starts_with('"');
    loop {
        let rest = line.get(at..)?.trim_start();
        at = line.len() - rest.len();
        let length = match rest.as_bytes() {
            [] | [b'#', ..] => return Some(fields),
            [mark @ (b'{' | b'[' | b'}' | b']' | b','), ..] | [mark @ b'-', b' ', ..] => {
                depth = (depth + usize::from(matches!(mark, b'{' | b'['))).saturating_sub(usize::from(matches!(mark, b'}' | b']')));
                (at, awaits_value) = (at + 1, false);
                continue;
            }
            [quote @ (b'"' | b'\''), ..] => quoted_length(rest, *quote)?,
            _ => plain_length(rest, depth > 0 || is_json).max(1),
        };
        let scalar = Some(Scalar { from: at, raw: rest.get(..length)? });
        let after = rest.get(length..)?.trim_start();
        let is_key = after.starts_with(':');
        at = line.len() - after.len() + usize::from(is_key);
        match fields.last_mut() {
            Some(field) if awaits_value && !is_key => field.value = scalar,
            _ => fields.push(Field { key: scalar.filter(|_| is_key), value: scalar.filter(|_| !is_key), in_flow: depth > 0 }),
        }
        awaits_value = is_key;
    }
}

fn quoted_length(text: &str, quote: u8) -> Option<usize> {
    let mut at = 1;
    loop {
        match text.as_bytes().get(at..)? {
            [b'\\', ..] if quote == b'"' => at += 2,
            [b'\'', b'\'', ..] if quote == b'\'' => at += 2,
            [byte, ..] if *byte == quote => return Some(at + 1),
            _ => at += 1,
        }
    }
}

fn plain_length(text: &str, in_flow: bool) -> usize {
    let ends = |at: &usize| match text.as_bytes().get(*at..).unwrap_or_default() {
        [b':'] | [b':', b' ' | b'\t', ..] | [b' ' | b'\t', b'#', ..] => true,
        [b',' | b']' | b'}', ..] => in_flow,
        _ => false,
    };
    text.get(..(0..text.len()).find(ends).unwrap_or(text.len())).unwrap_or_default().trim_end().len()
}
