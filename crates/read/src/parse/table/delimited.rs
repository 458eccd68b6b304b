//! Splits a line of CSV, or a row that was copied from a web page.

/// The separator of a header.
pub(crate) fn separator(header: &str) -> Option<&'static str> {
    ["\t", "|", ",", "  "].into_iter().find(|separator| header.contains(separator))
}

/// The trimmed cells. A cell in quotes can contain the separator, and doubles its own quotes.
pub(crate) fn cells(line: &str, separator: &str) -> Vec<String> {
    let (mut cells, mut is_open): (Vec<String>, _) = (Vec::new(), false);
    for piece in line.split(separator).filter(|piece| separator != "  " || !piece.trim().is_empty()) {
        match cells.last_mut().filter(|_| is_open) {
            Some(cell) => cell.extend([separator, piece]),
            None => cells.push(piece.to_owned()),
        }
        is_open ^= (is_open || piece.starts_with('"')) && piece.matches('"').count() % 2 == 1;
    }
    let unquoted = |cell: &str| Some(cell.strip_prefix('"')?.strip_suffix('"')?.replace("\"\"", "\""));
    cells.iter().map(|cell| unquoted(cell.trim()).unwrap_or_else(|| cell.trim().to_owned())).collect()
}
