//! Splits a row into cells: by the header's positions, else by gaps, else by the possible values of each column.

use crate::parse::record::Cell;
use crate::parse::record::Column;
use crate::parse::table::align::align;
use crate::parse::table::cell::CellKind;
use crate::parse::table::header::{Apart, Header, bar_of};

/// The columns of a table and the values they may have.
#[derive(Clone, Debug)]
pub(crate) struct Cutter {
    pub columns: Vec<Column>,
    /// The kind of cells of each column.
    pub sorts: Vec<CellKind>,
    /// How cells are separated.
    pub apart: Apart,
}

impl Cutter {
    /// For the tables of a resource.
    pub(crate) fn new(header: Header, resource: &str) -> Self {
        let kind = if header.apart == Apart::Gaps { CellKind::of_headless_column } else { CellKind::of_column };
        let sorts = header.columns.iter().map(|column| kind(&column.name, resource)).collect();
        Self { columns: header.columns, sorts, apart: header.apart }
    }

    /// For the first lines of wrapped rows, whose last column may continue below.
    pub(crate) fn beginning(header: Header, resource: &str) -> Self {
        let mut cutter = Self::new(header, resource);
        if let Some(last) = cutter.sorts.last_mut() {
            *last = CellKind::Text;
        }
        cutter
    }

    /// Splits a row that has its original spacing; returns whether it fits the columns.
    pub(crate) fn exactly(&self, line: &str, cells: &mut Vec<Cell>) -> bool {
        let line = line.trim_end();
        match self.apart {
            Apart::Place => (self.by_place(line, cells) || self.by_gaps(line, cells)) && self.fits(line, cells),
            Apart::Tabs => self.by_sign(line, '\t', cells) && self.fits(line, cells),
            Apart::Bars => bar_of(line).is_some_and(|bar| self.by_sign(line, bar, cells)) && self.fits(line, cells),
            Apart::Spaces => self.loosely(line, cells),
            Apart::Gaps => self.by_gaps(line, cells) && self.fits(line, cells),
            Apart::First => by_first_gap(line, cells),
        }
    }

    /// Relaxes the kind of each column that rejects its cell in this row. A custom resource may use the title of a built-in column for a
    /// different type. The positions of the cells and the age prove that the line is a row.
    pub(super) fn widen(&mut self, line: &str) {
        let (line, mut cells) = (line.trim_end(), Vec::new());
        let is_row = self.apart == Apart::Place
            && self.by_place(line, &mut cells)
            && self.at("AGE", line, &cells).is_some_and(|age| CellKind::Age.proves(age));
        for (kind, (from, to)) in self.sorts.iter_mut().zip(cells).filter(|_| is_row) {
            if *kind != CellKind::Name && !kind.accepts(line.get(from..to).unwrap_or_default()) {
                *kind = CellKind::Words;
            }
        }
    }

    /// Splits a row whose spacing was lost.
    pub(crate) fn loosely(&self, line: &str, cells: &mut Vec<Cell>) -> bool {
        let line = line.trim_end();
        align(line, &self.sorts, self.apart == Apart::Spaces || !line.trim_start().contains("  "), cells)
    }

    /// The cell of a column, if the table has that column.
    pub(crate) fn at<'l>(&self, column: &str, line: &'l str, cells: &[Cell]) -> Option<&'l str> {
        let index = self.columns.iter().position(|it| it.name == column)?;
        let (from, to) = *cells.get(index)?;
        line.get(from..to)
    }

    /// Whether a wrapped row's first line has enough cells: all recognisable ones, or every one.
    pub(super) fn is_beginning(&self, text: &str, cells: &[Cell]) -> bool {
        let cell = |at: usize| cells.get(at).and_then(|(from, to)| text.get(*from..*to)).unwrap_or_default();
        let shows = |kind: &CellKind| matches!(kind, CellKind::Ready | CellKind::Age | CellKind::EventType | CellKind::Version);
        let distinctive = || self.sorts.iter().enumerate().filter(|(_, kind)| shows(kind));
        if distinctive().next().is_none() {
            return (0..cells.len()).all(|at| !cell(at).is_empty());
        }
        distinctive().all(|(at, _)| !cell(at).is_empty())
    }

    fn fits(&self, line: &str, cells: &[Cell]) -> bool {
        self.sorts.iter().zip(cells).all(|(kind, (from, to))| kind.accepts(line.get(*from..*to).unwrap_or_default()))
    }

    /// By position: each cell begins below its header, after a space. Empty cells are spaces.
    fn by_place(&self, line: &str, cells: &mut Vec<Cell>) -> bool {
        cells.clear();
        let bytes = line.as_bytes();
        let ascii = line.is_ascii();
        let place = |at: usize| if ascii { at.min(line.len()) } else { line.char_indices().nth(at).map_or(line.len(), |(byte, _)| byte) };
        let Some(first) = self.columns.first() else { return false };
        let mut from = place(first.start);
        if bytes.get(..from).is_some_and(|before| before.iter().any(|byte| *byte != b' ')) {
            return false;
        }
        let starts = self.columns.iter().skip(1).map(|column| place(column.start));
        for next in starts.chain([line.len()]) {
            let whole = line.get(from..next).unwrap_or_default();
            let end = whole.bytes().rposition(|byte| byte != b' ').map_or(0, |at| at + 1);
            // If a cell does not begin at its column, or runs into the next one, the row has other columns.
            if end > 0 && whole.starts_with(' ') || (end == whole.len() && !whole.is_empty() && next < line.len()) {
                return false;
            }
            cells.push((from, from + end));
            from = next;
        }
        // Text that ends before the second column is a line of its own, not a row.
        cells.get(1).is_some_and(|(from, _)| *from < line.len())
    }

    /// By gaps of two spaces, as many cells as columns: rows of `--watch` may be wider than the header, which was printed once.
    fn by_gaps(&self, line: &str, cells: &mut Vec<Cell>) -> bool {
        cells.clear();
        let bytes = line.as_bytes();
        let mut at = bytes.iter().position(|byte| *byte != b' ').unwrap_or(bytes.len());
        while at < bytes.len() {
            let rest = bytes.get(at..).unwrap_or_default();
            let len = memchr::memmem::find(rest, b"  ").unwrap_or(rest.len());
            cells.push((at, at + len));
            let gap = rest.get(len..).unwrap_or_default().iter().position(|byte| *byte != b' ');
            at += gap.map_or(rest.len(), |gap| len + gap);
        }
        cells.len() == self.columns.len()
    }

    /// By a separator character. Trailing cells may be missing.
    fn by_sign(&self, line: &str, sign: char, cells: &mut Vec<Cell>) -> bool {
        cells.clear();
        let inner = if sign == '\t' { line } else { line.trim().trim_matches(sign) };
        let mut from = line.find(inner).unwrap_or(0);
        for part in inner.split(sign) {
            let text = part.trim();
            let start = from + (part.len() - part.trim_start().len());
            cells.push((start, start + text.len()));
            from += part.len() + sign.len_utf8();
        }
        let enough = (2..=self.columns.len()).contains(&cells.len());
        cells.resize(self.columns.len(), (line.len(), line.len()));
        enough
    }
}

/// The first word, and the rest.
fn by_first_gap(line: &str, cells: &mut Vec<Cell>) -> bool {
    cells.clear();
    let start = line.len() - line.trim_start().len();
    let end = line.get(start..).and_then(|it| it.find(char::is_whitespace)).map_or(line.len(), |at| start + at);
    let rest = end + line.get(end..).map_or(0, |it| it.len() - it.trim_start().len());
    cells.extend([(start, end), (rest, line.len())]);
    start < end
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse::table::header::header;

    fn cut(head: &str, resource: &str, line: &str) -> Option<Vec<String>> {
        let cutter = Cutter::new(header(head).unwrap(), resource);
        let mut cells = Vec::new();
        let fits = cutter.exactly(line, &mut cells) || cutter.loosely(line, &mut cells);
        fits.then(|| cells.iter().map(|(from, to)| line.get(*from..*to).unwrap().to_owned()).collect())
    }

    #[test]
    fn cells_with_spaces_and_empty_cells() {
        let head = "NAME    READY   STATUS             RESTARTS           AGE";
        for (line, cells) in [
            ("api-1   0/1     CrashLoopBackOff   65301 (118s ago)   71d", ["api-1", "0/1", "CrashLoopBackOff", "65301 (118s ago)", "71d"]),
            ("api-1                                                 71d", ["api-1", "", "", "", "71d"]),
            ("a-very-long-name   1/1   Running   0   3d", ["a-very-long-name", "1/1", "Running", "0", "3d"]),
            ("api-1 0/1 CrashLoopBackOff 65301 (118s ago) 71d", ["api-1", "0/1", "CrashLoopBackOff", "65301 (118s ago)", "71d"]),
        ] {
            assert_eq!(cut(head, "pods", line).unwrap(), cells, "{line}");
        }
    }

    #[test]
    fn a_kernel_with_a_space_and_an_image_with_several() {
        let head = "NAME STATUS ROLES AGE VERSION INTERNAL-IP EXTERNAL-IP OS-IMAGE KERNEL-VERSION CONTAINER-RUNTIME";
        let line = "cp-1 Ready control-plane 42d v1.36.2 10.20.0.11 <none> Ubuntu 24.04.2 LTS 6.8.0-60-generic (amd64) containerd://2.0.5";
        let cells = cut(head, "nodes", line).unwrap();
        assert_eq!(cells[7..], ["Ubuntu 24.04.2 LTS", "6.8.0-60-generic (amd64)", "containerd://2.0.5"]);
    }

    #[test]
    fn lines_of_other_columns_do_not_fit() {
        let head = "NAME    READY   STATUS    RESTARTS   AGE";
        for line in ["some prose that follows the table", "api-1", "Error from server (NotFound): pods \"x\" not found", "NAME   STATUS"] {
            assert_eq!(cut(head, "pods", line), None, "{line}");
        }
    }

    #[test]
    fn tabs_and_bars() {
        assert_eq!(
            cut("NAME\tREADY\tSTATUS\tRESTARTS\tAGE", "pods", "web\t1/1\tRunning\t0\t3d").unwrap(),
            ["web", "1/1", "Running", "0", "3d"]
        );
        assert_eq!(cut("| NAME | DATA | AGE |", "configmaps", "| cfg | 1 | 3d |").unwrap(), ["cfg", "1", "3d"]);
    }
}
