//! Separates the panes of a copy from tmux, screen or an editor.
//!
//! ```text
//! $ uptime            │$ kubectl get pods
//!  20:15 up 41 days   │NAME    READY   STATUS
//! $                   │web-1   0/1     Pending
//! [0] 0:bash*                    "ops" 20:15
//! ```
//!
//! The first pane with kubectl's output stays in place. The others go to the end of the text, because they may show a fault too.

use memchr::{memchr2, memmem};
use porthole_base::width::cells;

/// The border between two panes, and its junctions with horizontal borders.
const BORDERS: [char; 9] = ['│', '|', '┃', '║', '├', '┤', '┼', '┬', '┴'];
/// The first byte of the box-drawing characters.
const BOX_DRAWING: u8 = 0xE2;
const MIN_WIDTH: usize = 16;
const MIN_HEIGHT: usize = 3;
/// How many bars on a line are tried as the border. A command in the left pane may have pipes.
const MAX_BARS: usize = 4;
/// Maximum number of panes side by side.
const MAX_PANES: usize = 4;

/// The text with its panes one after the other; `None` if it has none.
pub(super) fn separate(text: &str) -> Option<String> {
    memchr2(b'|', BOX_DRAWING, text.as_bytes())?;
    ["NAME", "Name:", "apiVersion", "kubectl ", "LAST SEEN"].iter().find(|it| memmem::find(text.as_bytes(), it.as_bytes()).is_some())?;
    std::iter::successors(separate_once(text), |text| separate_once(text)).take(MAX_PANES - 1).last()
}

fn separate_once(text: &str) -> Option<String> {
    let lines: Vec<&str> = text.lines().collect();
    let (mut kept, mut moved) = (Vec::new(), Vec::new());
    let mut rest = lines.as_slice();
    let mut is_split = false;
    while let Some(first) = rest.first() {
        let rows = longest_border(first, rest);
        let mut height = rows.len().max(1);
        let (left, right): (Vec<&str>, Vec<&str>) = rows.into_iter().unzip();
        if are_panes(&left, &right) {
            let (main, other) = if has_output(&left) { (left, right) } else { (right, left) };
            kept.extend(content(&main));
            if other.iter().any(|line| line.trim().len() > 1) {
                // The fence ends the output of the last command.
                moved.extend(["", "```"].into_iter().chain(content(&other)));
            }
            if rest.get(height).is_some_and(|line| is_status_bar(line)) {
                kept.push("");
                height += 1;
            }
            is_split = true;
        } else {
            kept.extend(rest.iter().take(height));
        }
        rest = rest.get(height..).unwrap_or_default();
    }
    is_split.then(|| kept.into_iter().chain(moved).flat_map(|line| [line, "\n"]).collect())
}

/// The text left and right of the longest vertical border that begins on the first line.
fn longest_border<'t>(first: &str, lines: &[&'t str]) -> Vec<(&'t str, &'t str)> {
    // A frame has a bar at the left edge too.
    if memchr2(b'|', BOX_DRAWING, first.as_bytes()).is_none() || first.trim_start().starts_with(BORDERS) && !first.starts_with("    ") {
        return Vec::new();
    }
    let bars = columns(first).filter(|(column, _, c)| *column >= MIN_WIDTH && BORDERS.contains(c)).take(MAX_BARS);
    let borders = bars.map(|(column, ..)| lines.iter().map_while(|line| split_at_column(line, column)).collect::<Vec<_>>());
    borders.min_by_key(|rows| std::cmp::Reverse(rows.len())).unwrap_or_default()
}

/// The characters of a line, each with its column and its offset.
fn columns(line: &str) -> impl Iterator<Item = (usize, usize, char)> {
    line.char_indices().scan(0, |column, (at, c)| Some((std::mem::replace(column, *column + cells(c)), at, c)))
}

fn split_at_column(line: &str, column: usize) -> Option<(&str, &str)> {
    let (_, at, border) = columns(line).find(|(it, ..)| *it >= column).filter(|(it, _, c)| *it == column && BORDERS.contains(c))?;
    Some((line.get(..at)?, line.get(at + border.len_utf8()..)?))
}

/// Whether the two sides are independent, and not columns of one table or a prefix before each line.
fn are_panes(left: &[&str], right: &[&str]) -> bool {
    if left.len() < MIN_HEIGHT || left.iter().any(|line| line.trim_start().starts_with(BORDERS)) {
        return false;
    }
    let is_blank = |line: &&str| line.trim().is_empty();
    let starts_at_border = || right.iter().any(|line| line.starts_with(|c: char| !c.is_whitespace() && c != '-'));
    let has_phrases = || left.iter().any(|line| line.trim().contains(' '));
    // A prefix has the same length on every line.
    let is_ragged = || left.iter().any(|line| left.first().is_some_and(|first| line.trim().len() != first.trim().len()));
    has_output(left) && !right.iter().all(is_blank)
        || has_output(right) && is_ragged() && (left.iter().any(is_blank) || starts_at_border() && has_phrases())
}

/// Whether a pane shows a kubectl command or the beginning of its output.
fn has_output(pane: &[&str]) -> bool {
    pane.iter().filter_map(|line| line.split(BORDERS).next()).map(str::trim).any(|line| {
        let is_header = ["NAME  ", "NAMESPACE  ", "LAST SEEN  "].iter().any(|it| line.starts_with(it));
        is_header
            || ["Name:  ", "apiVersion: ", "\"apiVersion\": "].iter().any(|it| line.starts_with(it))
            || line.contains("$ kubectl ")
            || line.contains("# kubectl ")
    })
}

/// The lines of a pane without padding, horizontal borders, and the space that some programs put after the border.
fn content<'t>(pane: &[&'t str]) -> Vec<&'t str> {
    let gap = usize::from(pane.iter().all(|line| line.is_empty() || line.starts_with(' ')));
    let is_border = |line: &str| line.starts_with('─') && line.chars().all(|c| ('─'..='╿').contains(&c));
    pane.iter().map(|line| line.get(gap..).unwrap_or_default().trim_end()).map(|line| if is_border(line) { "" } else { line }).collect()
}

/// Whether a line is the status bar of tmux (`[0] 0:bash*`) or the captions of screen (`0 bash    1 bash`).
fn is_status_bar(line: &str) -> bool {
    let starts_with_digit = |text: &str| text.starts_with(|c: char| c.is_ascii_digit());
    let is_tmux = line.starts_with('[') && line.split_once(']').is_some_and(|(_, windows)| starts_with_digit(windows.trim_start()));
    let words: Vec<&str> = line.split_whitespace().take(5).collect();
    is_tmux || matches!(words.as_slice(), [first, _, second, _] if starts_with_digit(first) && starts_with_digit(second))
}
