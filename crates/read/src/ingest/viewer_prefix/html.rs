//! Tables in HTML, as copied from a dashboard, a wiki or a saved page. Each row becomes one line of Markdown.

/// Tags that show a line to be markup. Other words in angle brackets may be kubectl's: `<none>`.
const STRUCTURE: &[&str] = &[
    "table", "thead", "tbody", "tfoot", "tr", "td", "th", "caption", "colgroup", "col", "html", "head", "body", "!doctype", "meta", "link",
    "title", "style", "script", "div", "p", "span", "pre", "code", "br", "h1", "h2", "h3", "h4", "a", "ul", "li",
];

/// The name of the tag whose `<` came just before this text, with the slash of an end tag.
fn name(tag: &str) -> &str {
    tag.split([' ', '\t', '\r', '\n', '>']).next().unwrap_or_default().trim_end_matches('/')
}

/// The offset of the first tag with this name.
fn find_tag(text: &str, wanted: &str) -> Option<usize> {
    let is_wanted = |at: &usize| {
        let mut rest = text.get(at + 1..).unwrap_or_default().chars();
        wanted.chars().all(|c| rest.next().is_some_and(|have| have.eq_ignore_ascii_case(&c)))
            && rest.next().is_some_and(|c| c == '>' || c.is_whitespace())
    };
    memchr::memchr_iter(b'<', text.as_bytes()).find(is_wanted)
}

/// Whether a text has a table of its own. One in a value of an object, such as a ConfigMap, is indented.
pub(super) fn has_table(text: &str) -> bool {
    let begins =
        || text.trim_start().starts_with('<') || text.lines().any(|line| line.starts_with('<') && find_tag(line, "table").is_some());
    find_tag(text, "tr").is_some() && find_tag(text, "td").is_some() && begins()
}

/// The text between tags, with a vertical bar before each cell; `None` if the line has no markup.
pub(super) fn untagged(line: &str) -> Option<String> {
    let is_structure = |tag: &str| STRUCTURE.iter().any(|it| name(tag).trim_start_matches('/').eq_ignore_ascii_case(it));
    line.split('<').skip(1).find(|tag| is_structure(tag))?;
    // Several blank lines would end the table, while a rule below its header does not.
    if find_tag(line, "/thead").is_some() && find_tag(line, "tr").is_none() {
        return Some("| --- |".to_owned());
    }
    let mut out = String::new();
    let (mut rest, mut in_header, mut is_hidden) = (line, false, false);
    while let Some((text, after)) = rest.split_once('<') {
        if !is_hidden {
            // kubectl's columns are in capitals; pages write `Name` and `Restarts`.
            out.push_str(&if in_header { text.replace("&nbsp;", " ").to_ascii_uppercase() } else { text.to_owned() });
        }
        let (tag, after) = after.split_once('>').unwrap_or((after, ""));
        match name(tag).to_ascii_lowercase().as_str() {
            cell @ ("td" | "th") => {
                in_header = cell == "th" && !tag.contains("scope=\"row\"");
                out.push_str(" | ");
            }
            "/tr" => out.push_str(" |"),
            "br" | "/p" | "/div" => out.push(' '),
            // The text of an icon or a sort button is not part of the cell.
            "style" | "script" | "svg" | "mat-icon" => is_hidden = !tag.ends_with('/'),
            "/style" | "/script" | "/svg" | "/mat-icon" => is_hidden = false,
            // Words of kubectl that the page's author did not escape.
            word @ ("none" | "unset" | "unknown" | "pending" | "invalid") => out.extend(["<", word, ">"]),
            _ => {}
        }
        rest = after;
    }
    out.push_str(rest);
    // Outside a row, spaces may align the columns of preformatted text.
    if find_tag(line, "tr").is_none() {
        return Some(out.trim_end().to_owned());
    }
    Some(out.split_whitespace().flat_map(|word| [" ", word]).collect())
}
