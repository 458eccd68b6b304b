//! Pretty-prints single-line JSON as kubectl would. The input may arrive in pieces.

/// Spaces for each level.
const INDENT: usize = 4;

/// The state between two pieces.
#[derive(Default)]
pub(crate) struct Spread {
    line: String,
    depth: usize,
    quoted: bool,
    escaped: bool,
    /// Whether the last character opened a bracket.
    fresh: bool,
}

impl Spread {
    /// Whether an object is still open.
    pub(crate) fn is_open(&self) -> bool {
        self.depth > 0
    }

    /// Takes a piece and writes the completed lines.
    pub(crate) fn push(&mut self, piece: &str, out: &mut dyn FnMut(&str)) {
        for c in piece.chars() {
            if self.quoted {
                self.line.push(c);
                self.quoted = self.escaped || c != '"';
                self.escaped = !self.escaped && c == '\\';
                continue;
            }
            let closes = matches!(c, '}' | ']');
            if std::mem::take(&mut self.fresh) && !closes {
                self.fresh = c.is_ascii_whitespace();
                if !self.fresh {
                    self.end(out);
                }
            }
            match c {
                ' ' | '\t' => {}
                '{' | '[' => {
                    self.line.push(c);
                    self.depth += 1;
                    self.fresh = true;
                }
                '}' | ']' => {
                    self.depth = self.depth.saturating_sub(1);
                    // An empty map or list stays on one line.
                    if !self.line.ends_with(['{', '[']) {
                        self.end(out);
                    }
                    self.line.push(c);
                    if self.depth == 0 {
                        self.end(out);
                    }
                }
                ',' => {
                    self.line.push(c);
                    self.end(out);
                }
                ':' => self.line.push_str(": "),
                _ => {
                    self.quoted = c == '"';
                    self.line.push(c);
                }
            }
        }
    }

    /// Completes a line and indents the next one.
    fn end(&mut self, out: &mut dyn FnMut(&str)) {
        if !self.line.trim_start().is_empty() {
            out(&self.line);
        }
        self.line.clear();
        self.line.extend(std::iter::repeat_n(' ', INDENT * self.depth));
    }
}
