//! One line as a terminal would show it: without escape codes, unusual spaces, quote marks, frames and other programs' changes.

use memchr::{memchr_iter, memchr3_iter};
use porthole_base::scan;

use crate::ingest::viewer_prefix::{ViewerPrefix, expanded};
use crate::ingest::white_space::is_unicode_space;

/// In Markdown, a line with this much indentation is code, and the marks on it are text.
pub(crate) const CODE_INDENT: usize = 4;

/// The number of spaces at the start of a line.
pub(crate) fn indent(line: &str) -> usize {
    line.len() - scan::skip_spaces(line).len()
}

/// The cleaned line; `None` if nothing has to change, which is the common case.
pub(crate) fn clean(line: &str, frame: &ViewerPrefix) -> Option<String> {
    // The terminal's echo of Ctrl-C.
    let inner = frame.strip(line);
    let inner = if inner.starts_with('^') { inner.trim_start_matches("^C") } else { inner };
    if frame.has_rows()
        && let Some(row) = frame.row(inner)
    {
        return Some(entities(row));
    }
    if inner.len() == line.len() && is_plain(line, frame) {
        return None;
    }
    let mut shown = unbold(entities(broken_escapes(shown(inner))));
    if frame.stops && shown.contains('\t') {
        shown = expanded(&shown);
    }
    if let Some(stderr) = failed(&shown) {
        return Some(stderr);
    }
    let text = unquote(&shown, frame);
    let unboxed = unbox(unmarked(text));
    // An indented line may be part of a value, which would end if the line lost its indentation.
    let lost =
        if indent(text) >= frame.indent + CODE_INDENT && !unboxed.is_empty() { indent(text).saturating_sub(indent(unboxed)) } else { 0 };
    (unboxed != line).then(|| " ".repeat(lost) + unboxed)
}

/// Begins the result of a failed Ansible task. Cleaning keeps only its standard error.
pub(crate) const ANSIBLE_FATAL: &str = "fatal: [";

/// Whether no step of cleaning would change a line. It allocates nothing, because every line of a large log passes here.
fn is_plain(line: &str, frame: &ViewerPrefix) -> bool {
    let text = scan::skip_spaces(line);
    let bytes = text.as_bytes();
    let allowed = if frame.stops { b' ' } else { b'\t' };
    let after = |at: usize| text.get(at + 1..).unwrap_or_default();
    let has_code = || line.starts_with(ANSIBLE_FATAL) || memchr_iter(b'[', bytes).any(|at| after_broken_escape(after(at)).is_some());
    let has_markup = || {
        memchr3_iter(b'&', b'*', b'\\', bytes).any(|at| match bytes.get(at..).unwrap_or_default() {
            [b'*', b'*', ..] | [b'\\', b'<', ..] => true,
            rest @ [b'&', ..] => ENTITIES.iter().any(|(name, _)| rest.starts_with(name.as_bytes())),
            _ => false,
        })
    };
    // Rows of wide tables end in `<none>`, which looks like HTML.
    let is_marked = matches!(bytes.trim_ascii(), [b'>' | b'<' | b'`', ..] | [.., b'`']) || line.ends_with('>') && !line.ends_with("<none>");
    scan::is_printable(bytes, allowed) && !is_marked && !has_code() && !has_markup()
}

/// Removes escape sequences, control characters and zero-width characters.
fn shown(line: &str) -> String {
    let mut out = String::with_capacity(line.len());
    let mut chars = line.chars().peekable();
    while let Some(c) = chars.next() {
        match c {
            '\x1b' => skip_escape(&mut chars),
            c if is_unicode_space(c) => out.push(' '),
            '\t' => out.push('\t'),
            // A carriage return makes a terminal overwrite the line, so only the text after it was visible.
            '\r' if chars.peek().is_some() => out.clear(),
            '\x08' => {
                out.pop();
            }
            '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}' => {}
            // Word processors replace typed characters by these.
            '“' | '”' => out.push('"'),
            '‘' | '’' => out.push('\''),
            '—' => out.push_str("--"),
            '–' => out.push('-'),
            // k9s marks the column by which it sorts, and the cells that have just changed.
            '↑' | '↓' | 'Δ'
                if out.ends_with(|it: char| it.is_ascii_alphanumeric() || matches!(it, ')' | '%' | '>'))
                    && chars.peek().is_none_or(|next| !next.is_alphanumeric()) =>
            {
                out.push(' ');
            }
            c if c.is_control() => {}
            c => out.push(c),
        }
    }
    out
}

/// Skips what follows ESC: CSI (`[…m`), OSC (`]…BEL`), or one character. Source: ECMA-48, 5.4.
fn skip_escape(chars: &mut std::iter::Peekable<std::str::Chars<'_>>) {
    match chars.next() {
        Some('[') => {
            for c in chars.by_ref() {
                if ('@'..='~').contains(&c) {
                    break;
                }
            }
        }
        Some(']') => {
            while let Some(c) = chars.next() {
                if c == '\x07' {
                    break;
                }
                if c == '\x1b' {
                    chars.next_if_eq(&'\\');
                    break;
                }
            }
        }
        Some('(' | ')') => {
            chars.next();
        }
        _ => {}
    }
}

/// Removes colour codes whose escape character was lost: `[31mweb[0m`, `[K`.
fn broken_escapes(line: String) -> String {
    if !line.contains('[') {
        return line;
    }
    let mut out = String::with_capacity(line.len());
    let mut rest = line.as_str();
    while let Some((before, after)) = rest.split_once('[') {
        out.push_str(before);
        rest = after_broken_escape(after).unwrap_or_else(|| {
            out.push('[');
            after
        });
    }
    out.push_str(rest);
    out
}

/// The text after a colour code, given the text after its bracket.
fn after_broken_escape(after: &str) -> Option<&str> {
    let digits = after.bytes().take_while(|it| it.is_ascii_digit() || *it == b';').count();
    let end = after.get(digits..)?.strip_prefix(['m', 'K'])?;
    // `[m` and `[1m` are codes; `[must-have-owner]` and `[10.0.0.1]` are not.
    (digits <= 11 && !end.starts_with(']') && (digits > 0 || !end.starts_with(|c: char| c.is_ascii_lowercase()))).then_some(end)
}

/// Escape sequences and their replacements.
const ENTITIES: [(&str, &str); 12] = [
    ("&lt;", "<"),
    ("&gt;", ">"),
    ("&#60;", "<"),
    ("&#62;", ">"),
    ("&quot;", "\""),
    ("&#34;", "\""),
    ("&#39;", "'"),
    ("&#x27;", "'"),
    ("&nbsp;", " "),
    ("&amp;", "&"),
    ("\\<", "<"),
    ("\\>", ">"),
];

/// Resolves HTML entities and Markdown's backslashes: `&lt;none&gt;`, `\<none\>`.
fn entities(line: String) -> String {
    if !line.contains(['&', '\\']) {
        return line;
    }
    ENTITIES.iter().fold(line, |line, (name, sign)| if line.contains(name) { line.replace(name, sign) } else { line })
}

/// Removes Markdown's asterisks for bold text: `**CrashLoopBackOff**`.
fn unbold(line: String) -> String {
    let parts: Vec<&str> = line.split("**").collect();
    let blank = |c: Option<char>| c.is_none_or(char::is_whitespace);
    let bold = |it: &[&str]| match it {
        [before, inside, after] => {
            blank(before.chars().next_back())
                && blank(after.chars().next())
                && inside.starts_with(char::is_alphanumeric)
                && !inside.ends_with(' ')
        }
        _ => false,
    };
    if parts.len() > 1 && parts.len() % 2 == 1 && parts.windows(3).step_by(2).all(bold) { parts.concat() } else { line }
}

/// Removes quotation marks of mail and Markdown: `> `, `> > `. They are at the left margin; further right, `> 1` continues a value.
fn unquote<'l>(line: &'l str, frame: &ViewerPrefix) -> &'l str {
    if !frame.quoted && line.trim() == ">" {
        return line;
    }
    let (mut rest, mut margin) = (line, frame.indent);
    while let Some(inner) = rest.trim_start().strip_prefix('>').filter(|_| indent(rest) < margin + CODE_INDENT) {
        margin = 0;
        rest = inner.strip_prefix(' ').unwrap_or(inner);
        if !inner.is_empty() && !inner.starts_with([' ', '>']) {
            break;
        }
    }
    rest
}

/// The end of a command's standard error in Ansible's report of a failure:
/// `fatal: [node-1]: FAILED! => {…, "stderr": "…\nThe connection to the server …", "stderr_lines": […]}`.
fn failed(line: &str) -> Option<String> {
    let (_, stderr) = line.strip_prefix(ANSIBLE_FATAL)?.split_once("\"stderr\": \"")?;
    let stderr = stderr.split_once("\", \"").map_or(stderr, |(stderr, _)| stderr);
    let advice = |it: &str| ["To see the stack trace", "[preflight] If you know"].iter().any(|begin| it.starts_with(begin));
    let mut lines: Vec<&str> = stderr.split("\\n").filter(|it| !it.trim().is_empty() && !advice(it)).collect();
    // An error may span several lines: the later ones are indented or start in mid-sentence.
    let first = lines.iter().rposition(|it| !it.starts_with([' ', ',']) && !it.starts_with("\\t"))?;
    lines.drain(..first);
    Some(lines.join(" ").replace("\\t", " ").replace("\\\"", "\""))
}

/// Removes the code mark at the start or end of a line: `<pre>NAME   READY`, a single backtick. Lines that are only a mark stay.
fn unmarked(line: &str) -> &str {
    const TAGS: [&str; 12] =
        ["<pre>", "<code>", "<p>", "<div>", "</pre>", "</code>", "</p>", "</div>", "<br>", "<br/>", "<br />", "<pre class=\"code\">"];
    let mut inner = line;
    while let Some(tag) = TAGS.iter().find(|tag| inner.starts_with(**tag)) {
        inner = inner.get(tag.len()..).unwrap_or_default();
    }
    while let Some(tag) = TAGS.iter().find(|tag| inner.ends_with(**tag)) {
        inner = inner.get(..inner.len() - tag.len()).unwrap_or_default();
    }
    if inner.trim().is_empty() {
        return if line.starts_with("<br") || line.starts_with("<p>") { "" } else { line };
    }
    let bare = inner.trim().trim_matches('`');
    if bare.len() == inner.trim().len() || bare.contains('`') || !bare.contains(' ') {
        return inner;
    }
    // Spaces next to the mark belong to the text.
    inner.trim_start_matches([' ', '`']).trim_end().trim_end_matches('`')
}

/// Removes the vertical bars of a frame around the line. Horizontal lines of the frame become blank.
fn unbox(line: &str) -> &str {
    let upright = ['│', '┃', '║'];
    let bare = line.trim();
    if bare.len() > 2
        && bare.starts_with(['┌', '└', '╔', '╚', '┏', '┗', '├', '╠', '╭', '╰'])
        && bare.chars().all(|c| ('─'..='╿').contains(&c))
    {
        return "";
    }
    // The left bar may not have been copied.
    let inner = bare.strip_prefix(upright).or_else(|| bare.strip_suffix(upright).map(|_| line.trim_end()));
    match inner.map(|inner| inner.trim_end_matches(upright)) {
        Some(inner) if !inner.contains(upright) => inner,
        _ => line,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_terminal_shows() {
        for (raw, text) in [
            ("\x1b[31mweb\x1b[0m  1/1", "web  1/1"),
            ("\x1b[01;31m\x1b[Kweb\x1b[m\x1b[K-1", "web-1"),
            ("[31mweb[0m  1/1", "web  1/1"),
            ("\x1b]0;title\x07web", "web"),
            ("web\u{a0}\u{3000}1/1", "web  1/1"),
            ("\u{feff}NAME", "NAME"),
            ("ab\x08c", "ac"),
            ("&lt;none&gt;   &amp;x", "<none>   &x"),
            ("> NAME   READY", "NAME   READY"),
            ("> > a", "a"),
            (">       > 1", "      > 1"),
            ("      `up == 0`", "      up == 0"),
            ("web\u{2002}\u{2009}1/1", "web  1/1"),
            ("│ NAME   READY │", " NAME   READY "),
            ("┌──────────────┐", ""),
            ("```│ {\"level\": 1} │", " {\"level\": 1} "),
            ("NAME   READY │", "NAME   READY "),
            ("<pre>NAME   READY", "NAME   READY"),
            ("web-1   1/1<br>", "web-1   1/1"),
            ("**NAME   READY**", "NAME   READY"),
            (r#"fatal: [a]: FAILED! => {"cmd": ["kubectl"], "stderr": "E0902 x\nUnable to \"y\"", "stdout": ""}"#, r#"Unable to "y""#),
            (
                r#"fatal: [a]: FAILED! => {"stderr": "W0902 x\nerror: some failed:\n\t[ERROR A]: b=\"c\"\n, d\nTo see the stack trace add --v=5"}"#,
                r#"error: some failed:  [ERROR A]: b="c" , d"#,
            ),
            ("web   \\<none\\>", "web   <none>"),
            ("  `NAME   READY", "NAME   READY"),
            ("web-1   1/1`", "web-1   1/1"),
            ("```ops$ kubectl get po", "ops$ kubectl get po"),
            ("│ NAME↑   PF READY │", " NAME    PF READY "),
            ("reason: “x” —all–", "reason: \"x\" --all-"),
            ("web-1   0/1   **CrashLoopBackOff**   4", "web-1   0/1   CrashLoopBackOff   4"),
            ("**kubectl get pods**", "kubectl get pods"),
        ] {
            assert_eq!(clean(raw, &ViewerPrefix::default()).as_deref(), Some(text), "{raw}");
        }
    }

    #[test]
    fn what_was_shown_stays() {
        for line in [
            "```bash",
            "<pre>",
            "web   <none>",
            "the `web` pod",
            "NAME   READY",
            "中文 ok",
            "[root@node ~]# kubectl get po",
            "[INFO] plugin/reload",
            "a -> b",
            r"C:\>kubectl get nodes",
            "        > 1",
            "10.0.0.1 [10m]",
            "a\tb",
            "**/src/**/*.rs",
            "* * * * *",
        ] {
            assert_eq!(clean(line, &ViewerPrefix::default()), None, "{line}");
        }
    }
}
