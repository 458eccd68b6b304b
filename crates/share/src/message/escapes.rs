//! Undoes the escapes that a link gets on its way. A payload has only letters, digits, `.`, `-` and `_`, so none of them harms it.

use crate::message::is_gap;

/// In the order in which they are undone. A forwarded link can have passed several filters.
pub(super) const ESCAPES: [fn(&str) -> String; 7] = [markup, quoted_printable, percent, percent, percent, proofpoint, markup];

/// The escapes of HTML, JSON and Markdown, and the invisible places at which a long word may break.
const MARKUP: [(&str, &str); 12] = [
    ("&#35;", "#"),
    ("&#61;", "="),
    ("&#x3D;", "="),
    ("\\u003d", "="),
    ("\\u0026", "&"),
    ("\\#", "#"),
    ("\\_", "_"),
    ("\\-", "-"),
    ("\\.", "."),
    ("<wbr>", ""),
    ("\u{200b}", ""),
    ("\u{ad}", ""),
];

fn markup(text: &str) -> String {
    let mut text = text.to_owned();
    for (escaped, plain) in MARKUP {
        text = text.replace(escaped, plain);
    }
    text
}

/// The source of a mail: `=` ends a wrapped line, and is itself written as `=3D`.
fn quoted_printable(text: &str) -> String {
    text.replace("=\r\n", "").replace("=\n", "").replace("=3D", "=")
}

/// A link inside the query of a filter's address.
fn percent(text: &str) -> String {
    hexadecimal(text, '%')
}

/// Proofpoint's URL Defense writes `#` as `*` in version 3. Version 2 has `-` in place of `%`.
fn proofpoint(text: &str) -> String {
    if text.contains("-23d-3D") { hexadecimal(text, '-') } else { text.replace("*d=", "#d=") }
}

/// Decodes the ASCII characters that are written as a sign and two hexadecimal digits.
fn hexadecimal(text: &str, sign: char) -> String {
    let mut pieces = text.split(sign);
    let mut plain = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        // A line can end between the digits.
        let mut rest = piece.chars();
        let digits: String = rest.by_ref().filter(|c| !is_gap(*c)).take(2).collect();
        if let Some(byte) = u8::from_str_radix(&digits, 16).ok().filter(|byte| digits.len() == 2 && byte.is_ascii()) {
            plain.push(char::from(byte));
            plain.push_str(rest.as_str());
        } else {
            plain.push(sign);
            plain.push_str(piece);
        }
    }
    plain
}
