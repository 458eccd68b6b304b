//! The header of a table: its columns, their positions, and how cells are separated.
//! kubectl pads each column to its widest cell plus three spaces. Positions count characters, not bytes.

use crate::parse::record::Column;
use crate::parse::table::kinds::{completed, is_column};

/// How the cells of a table are separated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Apart {
    /// By position, as kubectl prints them.
    Place,
    /// By tabs: a spreadsheet or an editor replaced the spaces.
    Tabs,
    /// By vertical bars: a Markdown table, or one from a text editor.
    Bars,
    /// By single spaces: a web page collapsed them.
    Spaces,
    /// By gaps of two or more spaces, if no header shows the positions.
    Gaps,
    /// By the first gap: a name, then everything else.
    First,
}

/// A parsed header.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Header {
    /// Its columns, in order.
    pub columns: Vec<Column>,
    /// How cells are separated.
    pub apart: Apart,
}

/// Columns with which tables of kubectl begin.
const FIRST: &[&str] = &["NAME", "NAMESPACE", "EVENT", "LAST SEEN", "LASTSEEN", "FIRSTSEEN", "CURRENT", "NODE", "CONTROLLER", "POD"];

/// Parses a header; `None` if the line is not one.
pub(crate) fn header(line: &str) -> Option<Header> {
    // Rules out nearly every line.
    let first = line.trim_start_matches([' ', '|', '│', '\t']);
    if !first.starts_with(|c: char| c.is_ascii_uppercase()) || !first.as_bytes().get(1).is_some_and(u8::is_ascii_uppercase) {
        return None;
    }
    if !line.chars().all(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || " \t-_()%/.|│…:".contains(c) || "coresbyt".contains(c)) {
        return None;
    }
    let header = if let Some(bar) = bar_of(line) {
        Header { columns: parted(line, bar), apart: Apart::Bars }
    } else if line.contains('\t') {
        Header { columns: parted(line, '\t'), apart: Apart::Tabs }
    } else {
        spaced(line)
    };
    (header.begins() && header.columns.len() >= 2).then_some(header)
}

/// The vertical bar between the cells of a line, if it has one.
pub(super) fn bar_of(line: &str) -> Option<char> {
    ['|', '│'].into_iter().find(|bar| line.contains(*bar))
}

/// The rule below the header in Markdown and text editors, or that of a frame: `|---|---|`, `----  ------`, `├───┼───┤`.
pub(super) fn is_rule(text: &str) -> bool {
    text.trim().len() > 2 && text.chars().all(|c| matches!(c, '|' | '-' | '+' | ':' | ' ' | '=' | '_' | '─'..='╿'))
}

/// The columns on a line that continues a wrapped header; `None` if it does not.
pub(crate) fn continued(line: &str) -> Option<Vec<Column>> {
    let plain = !line.trim().is_empty() && line.chars().all(|c| c.is_ascii_uppercase() || " -()%…".contains(c));
    let columns = spaced(line).columns;
    (plain && columns.iter().all(|column| is_column(&column.name)) && !FIRST.contains(&columns.first()?.name.as_str())).then_some(columns)
}

impl Header {
    fn begins(&self) -> bool {
        self.columns.first().is_some_and(|column| FIRST.contains(&column.name.as_str()))
            && self.columns.iter().all(|column| column.name.starts_with(|c: char| c.is_ascii_uppercase() || c == '%'))
    }
}

fn parted(line: &str, sign: char) -> Vec<Column> {
    // Issue trackers write `||NAME||READY||`.
    let names = line.trim().trim_matches(sign).split(sign).map(str::trim).filter(|name| sign == '\t' || !name.is_empty());
    names.map(|name| Column { name: name.to_owned(), start: 0 }).collect()
}

/// Columns separated by two or more spaces. If there are none, by single spaces, provided that every column is known.
fn spaced(line: &str) -> Header {
    let wide = words_apart(line, 2);
    let squeezed = wide.len() == 1 && line.trim().contains(' ');
    let mut columns: Vec<Column> = Vec::new();
    for (start, piece) in wide {
        // `NODE NAME` in a custom resource is one column, because the table already has NAME.
        let new = |words: &Vec<Column>| words.iter().all(|it| columns.iter().all(|have| have.name != it.name));
        let words = if piece.contains(' ') && !is_column(piece) { known_words(start, piece).filter(new) } else { None };
        match words {
            Some(words) => columns.extend(words),
            None => columns.push(Column { name: complete(&columns, piece), start }),
        }
    }
    // k9s separates columns by one space and aligns numbers to the right.
    let has = |name: &str| columns.iter().any(|column| column.name == name);
    let squeezed = squeezed || has("PF") || has("ROLES") && has("PODS");
    Header { columns, apart: if squeezed { Apart::Spaces } else { Apart::Place } }
}

/// A piece such as `FIRSTSEEN LASTSEEN` or `NAME READY STATUS` that contains several columns, one space apart: known ones, or those of
/// a custom resource from its name to its age.
fn known_words(start: usize, piece: &str) -> Option<Vec<Column>> {
    let words = words_apart(piece, 1);
    let custom = piece.starts_with("NAME") && piece.ends_with(" AGE");
    let mut columns = Vec::new();
    let mut rest = words.as_slice();
    while let Some((at, word)) = rest.first() {
        let two = rest.get(1).map(|(_, next)| format!("{word} {next}")).filter(|two| is_column(two));
        let (name, used) = two.map_or_else(|| (own(word).to_owned(), 1), |two| (two, 2));
        if !custom && !is_column(&name) {
            return None;
        }
        columns.push(Column { name, start: start + at });
        rest = rest.get(used..)?;
    }
    Some(columns)
}

/// Completes a cut header: `ST…` is STATUS if only that can follow the columns before it.
fn complete(before: &[Column], name: &str) -> String {
    let names: Vec<&str> = before.iter().map(|column| column.name.as_str()).collect();
    let whole = name.strip_suffix('…').and_then(|beginning| completed(&names, beginning));
    whole.unwrap_or(own(name)).to_owned()
}

/// kubectl's name for a column of k9s.
fn own(name: &str) -> &str {
    if name == "ROLE" { "ROLES" } else { name }
}

/// The parts of a line that are at least `gap` spaces apart, with the character at which each begins.
pub(crate) fn words_apart(line: &str, gap: usize) -> Vec<(usize, &str)> {
    let mut res = Vec::new();
    let mut piece: Option<(usize, usize, usize)> = None;
    for (at_char, (at_byte, c)) in line.char_indices().enumerate() {
        if c == ' ' || c == '\t' {
            continue;
        }
        let end = at_byte + c.len_utf8();
        piece = match piece {
            Some((start, from, last)) if at_byte - last < gap => Some((start, from, end)),
            other => {
                res.extend(other.and_then(|(start, from, last)| Some((start, line.get(from..last)?))));
                Some((at_char, at_byte, end))
            }
        };
    }
    res.extend(piece.and_then(|(start, from, last)| Some((start, line.get(from..last)?))));
    res
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(line: &str) -> Option<(Vec<String>, Apart)> {
        header(line).map(|it| (it.columns.into_iter().map(|column| column.name).collect(), it.apart))
    }

    #[test]
    fn headers_however_they_were_pasted() {
        let five = ["NAME", "READY", "STATUS", "RESTARTS", "AGE"].map(str::to_owned).to_vec();
        for (line, apart) in [
            ("NAME    READY   STATUS             RESTARTS           AGE", Apart::Place),
            ("  NAME    READY   STATUS             RESTARTS   AGE", Apart::Place),
            ("NAME READY STATUS RESTARTS AGE", Apart::Spaces),
            ("NAME\tREADY\tSTATUS\tRESTARTS\tAGE", Apart::Tabs),
            ("| NAME | READY | STATUS | RESTARTS | AGE |", Apart::Bars),
            ("||NAME||READY||STATUS||RESTARTS||AGE||", Apart::Bars),
        ] {
            assert_eq!(names(line), Some((five.clone(), apart)), "{line}");
        }
        assert_eq!(names("NAME STATE DOMAIN AGE").map(|it| (it.0.len(), it.1)), Some((4, Apart::Spaces)));
        let k9s = "NAME          PF READY RESTARTS STATUS    CPU MEM %CPU/R %CPU/L %MEM/R %MEM/L IP           NODE    AGE";
        assert_eq!(names(k9s).map(|it| (it.0.len(), it.1)), Some((14, Apart::Spaces)));
        let nodes = "NAME     STATUS ROLE    TAINTS  VERSION   PODS  CPU   MEM  %CPU  %MEM  CPU/A  MEM/A AGE";
        assert_eq!(names(nodes).map(|it| (it.0.len(), it.0[2].clone(), it.1)), Some((13, "ROLES".to_owned(), Apart::Spaces)));
        let wide = names("NAME   IP       NODE   NOMINATED NODE   READINESS GATES").unwrap().0;
        assert_eq!(wide.last().map(String::as_str), Some("READINESS GATES"));
        assert_eq!(names("NAME READY STATUS RESTARTS AGE IP NODE NOMINATED NODE READINESS GATES").unwrap().0.len(), 9);
        assert_eq!(names("NAMESPACE   NAME   READY   ST…").unwrap().0.last().map(String::as_str), Some("STATUS"));
        assert!(header("NAME   CPU(cores)   CPU%   MEMORY(bytes)   MEMORY%").is_some());
    }

    #[test]
    fn prose_is_no_header() {
        for line in ["NAME", "I AM SHOUTING", "The NAME   of   it", "CONTAINER ID   IMAGE   NAMES", "NAME OF IT", "", "NODE   node1"] {
            assert_eq!(header(line), None, "{line}");
        }
    }

    #[test]
    fn a_wrapped_header_goes_on() {
        assert_eq!(continued("KERNEL-VERSION             CONTAINER-RUNTIME").map(|it| it.len()), Some(2));
        for line in ["web-1   1/1", "NAME   READY", "OK", ""] {
            assert_eq!(continued(line), None, "{line}");
        }
    }
}
