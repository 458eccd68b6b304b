//! Reduces a table that is too wide for the homework's column to the names and the columns that a question is about.

use porthole_base::strings::cells_of;

/// A narrower table is shown as it was printed.
const MAX_WIDTH: usize = 60;

/// The cells of each row, the header first. `words` are those of the question and its choices.
/// `None` if the text is narrow or no plain table, or if the words point at no column.
pub(super) fn asked_columns<'a>(table: &'a str, words: &str) -> Option<Vec<Vec<&'a str>>> {
    let rows: Vec<Vec<&str>> = table.lines().map(|line| cells_of(line).collect()).collect();
    let header = rows.first()?;
    let name = header.iter().position(|title| *title == "NAME")?;
    if table.lines().all(|line| line.len() <= MAX_WIDTH) || rows.iter().any(|row| row.len() != header.len() && *row != ["…"]) {
        return None;
    }
    let words: Vec<&str> = words.split([' ', '`', ',', '?']).map(|word| word.trim_end_matches('.')).filter(|word| word.len() > 2).collect();
    // A runtime is printed with its version: `containerd://1.7.2`.
    let is_mentioned =
        |cell: &&str| words.iter().any(|word| word == cell || cell.split_once("://").is_some_and(|(start, _)| start == *word));
    let is_asked = |column: &usize| rows.iter().filter_map(|row| row.get(*column)).any(is_mentioned);
    let asked: Vec<usize> = (name + 1..header.len()).filter(is_asked).collect();
    let kept = |row: &Vec<&'a str>| match row.as_slice() {
        [gap] => vec![*gap],
        _ => std::iter::once(&name).chain(&asked).filter_map(|column| row.get(*column).copied()).collect(),
    };
    (!asked.is_empty()).then(|| rows.iter().map(kept).collect())
}

#[cfg(test)]
mod tests {
    const PODS: &str = "\
NAMESPACE   NAME                    READY   STATUS    RESTARTS     NODE
harbour     crane-5d8f7c6b94-x2x4z  1/1     Running   2 (5m ago)   pool-25316841-vmss000000
…
harbour     tides-0                 0/1     Pending   0            <none>";

    #[test]
    fn a_wide_table_keeps_its_names_and_what_is_asked() {
        for (words, header) in [
            ("Which node does `tides-0` run on? pool-25316841-vmss000000", Some("NAME NODE")),
            ("`tides-0` shows READY `0/1`. What does that mean?", Some("NAME READY")),
            ("Which member is missing?", None),
        ] {
            assert_eq!(super::asked_columns(PODS, words).map(|rows| rows[0].join(" ")).as_deref(), header, "{words}");
        }
        assert_eq!(super::asked_columns("NAME   READY\nweb    1/1", "READY"), None);
    }
}
