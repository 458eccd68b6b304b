//! What a viewer added before each line: numbers from `cat -n`, `less -N` or an editor, quotation marks, a margin.

mod html;

use porthole_base::scan;

use crate::ingest::clean::indent;
use crate::ingest::line_prefix::LinePrefix;

/// The additions common to all lines of a source.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is something else that a viewer does to the lines")]
pub(crate) struct ViewerPrefix {
    numbered: bool,
    /// Whether a single space follows each number, so that further spaces are indentation.
    is_tight: bool,
    /// Whether lines are quoted with `>`, so that a lone `>` is an empty line.
    pub quoted: bool,
    margin: Option<LinePrefix>,
    /// The indentation that all lines have.
    pub(crate) indent: usize,
    /// Whether runs of spaces were replaced by tabs to multiples of eight.
    pub stops: bool,
    /// Whether the text is an HTML page with table rows.
    pub rows: bool,
    /// The separator of a table's columns, and the number of cells in a row.
    separated: Option<(char, usize)>,
}

/// How many lines are checked for numbers.
const SAMPLE: usize = 200;

impl ViewerPrefix {
    /// Detects the additions from the first lines of a text.
    pub(crate) fn detect(text: &str) -> Self {
        let mut before: Option<u64> = None;
        let (mut counted, mut all, mut quoted) = (0, 0, false);
        let lines: Vec<&str> = scan::lines(text).filter(|line| !line.trim_end().is_empty()).collect();
        for line in lines.iter().take(SAMPLE) {
            let number = number(line).map(|(number, _)| number);
            counted += usize::from(number.is_some() && number == before.map(|it| it + 1));
            before = number;
            quoted |= scan::trim_start(line).starts_with("> ");
            all += 1;
        }
        // Each number follows the previous one, apart from lines that a terminal wrapped.
        let marked = lines.iter().filter(|line| line.starts_with('>')).count();
        quoted |= marked > 2 && marked == lines.len();
        let numbered = all >= 3 && counted * 10 >= (all - 1) * 8;
        let is_tight = numbered && lines.iter().take(SAMPLE).filter_map(|line| after_number(line)).any(|it| indent(it) == 1);
        let stops = |line: &&str| {
            line.starts_with("NAME") && line.contains("AGE") && (line.contains("\t\t") || line.contains(" \t"))
                || line.starts_with("Name:\t\t")
                // Event rows of `describe` up to release 1.7 begin with numbers.
                || line.trim_start().starts_with("FirstSeen\tLastSeen\t")
        };
        let stops = memchr::memchr(b'\t', text.as_bytes()).is_some() && lines.iter().any(stops);
        let rows = html::has_table(text);
        let separated = lines.iter().find_map(|line| separated(line));
        let margin = if numbered { None } else { LinePrefix::detect(text, &lines) };
        let prefix = Self { numbered, is_tight, quoted, margin, indent: 0, stops, rows, separated };
        Self {
            indent: lines
                .iter()
                .take(SAMPLE)
                .map(|line| prefix.strip(line).bytes().take_while(|byte| *byte == b' ').count())
                .min()
                .unwrap_or(0),
            ..prefix
        }
    }

    /// A row of cells separated by commas or tags, converted to Markdown; `None` if the line is not one.
    pub(crate) fn row(&self, line: &str) -> Option<String> {
        if self.rows && line.contains('<') {
            return html::untagged(line);
        }
        let (sign, count) = self.separated?;
        let cells = cells(line, sign);
        let row = (cells.len() == count).then(|| format!("| {} |", cells.join(" | ")))?;
        Some(if is_title_case_header(line) && separated(line).is_some() { row.to_ascii_uppercase() } else { row })
    }

    /// Whether there may be such rows.
    pub(crate) fn has_rows(&self) -> bool {
        self.rows || self.separated.is_some()
    }

    /// The line without the additions.
    pub(crate) fn strip<'l>(&self, line: &'l str) -> &'l str {
        if !self.numbered {
            return self.margin.as_ref().and_then(|margin| margin.strip(line)).unwrap_or(line);
        }
        let tight = after_number(line).filter(|_| self.is_tight).and_then(|rest| rest.strip_prefix(' '));
        tight.or_else(|| Some(number(line)?.1)).unwrap_or(line)
    }
}

/// The separator of a header and the number of its columns: `NAMESPACE,NAME,READY`, `"NAME";"STATUS"`.
fn separated(line: &str) -> Option<(char, usize)> {
    if !line.trim_start_matches('"').starts_with("NAME") && !is_title_case_header(line) {
        return None;
    }
    let names =
        |sign: &char| cells(line, *sign).iter().all(|name| name.starts_with(|c: char| c.is_ascii_uppercase()) && !name.contains("  "));
    [',', ';'].into_iter().filter(names).map(|sign| (sign, cells(line, sign).len())).find(|(_, count)| *count > 2)
}

/// `Name,Ready,Status`, as dashboards export it. Without a column for the state, it may be a list of anything.
fn is_title_case_header(line: &str) -> bool {
    line.trim_start_matches('"').starts_with("Name")
        && line.split([',', ';']).any(|it| matches!(it.trim().trim_matches('"'), "Status" | "Ready"))
}

/// The cells of a line. A separator in quotes belongs to its cell.
fn cells(line: &str, sign: char) -> Vec<String> {
    let mut cells = vec![String::new()];
    let mut quoted = false;
    for c in line.trim().chars() {
        match cells.last_mut() {
            _ if c == '"' => quoted = !quoted,
            _ if c == sign && !quoted => cells.push(String::new()),
            Some(cell) => cell.push(c),
            None => {}
        }
    }
    cells
}

/// The line with tabs expanded to spaces.
pub(crate) fn expanded(line: &str) -> String {
    let mut out = String::new();
    let mut at = 0;
    for c in line.chars() {
        let wide = if c == '\t' { 8 - at % 8 } else { 1 };
        out.extend(std::iter::repeat_n(if c == '\t' { ' ' } else { c }, wide));
        at += wide;
    }
    out
}

fn after_number(line: &str) -> Option<&str> {
    let digits = scan::trim_start(line);
    Some(digits.trim_start_matches(|c: char| c.is_ascii_digit())).filter(|rest| rest.len() < digits.len() && !rest.trim().is_empty())
}

/// A number with the separator after it, and the rest: `   3  NAME`, `3: NAME`, `3|NAME`.
fn number(line: &str) -> Option<(u64, &str)> {
    let digits = scan::trim_start(line);
    let (number, rest) = digits.split_at_checked(digits.find(|c: char| !c.is_ascii_digit()).unwrap_or(digits.len()))?;
    let number = number.parse().ok()?;
    if rest.is_empty() {
        return Some((number, rest));
    }
    // The line begins after a tab, two spaces or one separator. Further spaces are its own indentation.
    let rest = [": ", "| ", "│ ", ":", "|", "│", "\t", ") ", "  ", ". ", " "].iter().find_map(|sign| rest.strip_prefix(sign))?;
    Some((number, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stripped(text: &str) -> String {
        let frame = ViewerPrefix::detect(text);
        text.lines().map(|line| frame.strip(line)).collect::<Vec<_>>().join("\n")
    }

    #[test]
    fn numbers_before_every_line_go_and_indentation_stays() {
        assert_eq!(stripped("  9  Name: a\n 10    B: c\n 11  D: e"), "Name: a\n  B: c\nD: e");
        assert_eq!(stripped("1: a\n2: b\n3:\n4: d"), "a\nb\n\nd");
    }

    #[test]
    fn rows_of_spreadsheets_and_web_pages_become_those_of_markdown() {
        for (text, rows) in [
            ("NAMESPACE,NAME,AGE\nshop,web-1,5d\nHello, all", "| NAMESPACE | NAME | AGE |\n| shop | web-1 | 5d |\nHello, all"),
            ("\"NAME\";\"STATUS\";\"AGE\"\n\"a;b\";;\"5d\"", "| NAME | STATUS | AGE |\n| a;b |  | 5d |"),
            (
                "<tr><th>NAME</th><th>AGE</th></tr>\n<tr><td class=\"x\">\n<b>a</b></td><td><none></td></tr>",
                " | NAME | AGE |\n | a | <none> |",
            ),
        ] {
            let frame = ViewerPrefix::detect(text);
            let lines = if frame.rows { text.split_inclusive("</tr>").map(str::trim).collect() } else { text.lines().collect::<Vec<_>>() };
            let shown: Vec<String> = lines.iter().map(|line| frame.row(line).unwrap_or_else(|| (*line).to_owned())).collect();
            assert_eq!(shown.join("\n"), rows);
        }
        assert!(!ViewerPrefix::detect("kind: ConfigMap\ndata:\n  x: <tr><td>a</td></tr>").has_rows());
    }

    #[test]
    fn tabs_lead_to_the_next_stop() {
        let text = "NAME\t\tREADY\tAGE\nweb-server-1\t1/1\t3d";
        assert!(ViewerPrefix::detect(text).stops && !ViewerPrefix::detect("NAME\tREADY\nweb\t\t3d").stops);
        assert!(ViewerPrefix::detect("Events:\n  FirstSeen\tLastSeen\tCount\tFrom").stops);
        assert_eq!(text.lines().map(expanded).collect::<Vec<_>>(), ["NAME            READY   AGE", "web-server-1    1/1     3d"]);
    }

    #[test]
    fn numbers_that_belong_to_the_text_stay() {
        let history = "deployment.apps/web\nREVISION  CHANGE-CAUSE\n1         <none>\n2         <none>\n3         <none>";
        assert_eq!(stripped(history), history);
        assert_eq!(stripped("10.0.0.1 a\n10.0.0.2 b\n10.0.0.3 c"), "10.0.0.1 a\n10.0.0.2 b\n10.0.0.3 c");
    }
}
