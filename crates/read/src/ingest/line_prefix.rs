//! Prefixes that a program added to every line it forwarded: a CI system's timestamps, the header of its own log lines, comment or
//! diff marks.
//!
//! ```text
//! 2026-05-14T09:21:33.1234567Z NAME    READY   STATUS    RESTARTS   AGE
//! 2026-05-14T09:21:33.1239012Z web-1   1/1     Running   0          3d
//! ```
//!
//! Logs have timestamps of their own, which must stay. So a prefix is removed only if a known output begins right after it and other
//! lines have the same prefix.

use std::sync::LazyLock;

use memchr::memmem::Finder;

/// Beginnings of known outputs. GitHub and Azure mark the steps of a job with `##[`.
const BEGINNINGS: [&str; 10] = [
    "NAMESPACE ",
    "NAME ",
    "LAST SEEN ",
    "Name: ",
    "apiVersion: ",
    "Client Version: ",
    "Waiting for deployment ",
    "error: deployment \"",
    "##[group]",
    "##[section]",
];
/// Maximum length in bytes.
const MAX_PREFIX_LEN: usize = 160;
/// A prefix with this many characters does not repeat by chance.
const MIN_DISTINCTIVE_LEN: usize = 8;
/// Characters that frame a line, and so occur at its end as well.
const QUOTES: [char; 3] = ['"', '\'', '`'];

/// The prefix of a diff: one character that says whether the line still exists.
const DIFF_PREFIX: &str = "±";

/// The characters before each line, with every number replaced by a single `0`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LinePrefix(String);

impl LinePrefix {
    /// Detects the prefix of a text from its lines; blank ones are ignored.
    pub(crate) fn detect(text: &str, lines: &[&str]) -> Option<Self> {
        static FINDERS: LazyLock<[Finder<'_>; BEGINNINGS.len()]> = LazyLock::new(|| BEGINNINGS.map(Finder::new));
        let differing = |line: &str| line.starts_with(['+', '-', ' ', '@']);
        if lines.len() > 2 && lines.iter().any(|line| line.starts_with('+')) && percentage(lines, differing) > 94 {
            return Some(Self(DIFF_PREFIX.to_owned()));
        }
        // Narrow the list first: a text contains few of them, and each is searched for on every line.
        let beginnings: Vec<&Finder<'_>> = FINDERS.iter().filter(|finder| finder.find(text.as_bytes()).is_some()).collect();
        lines.iter().enumerate().find_map(|(at, line)| {
            let margin = Self::before_output(line, &beginnings).or_else(|| Self::before_json(line, lines.get(at + 1)?))?;
            let next = lines.get(at + 1).is_some_and(|next| margin.strip(next).is_some());
            let all = || percentage(lines, |line| margin.strip(line).is_some()) > 66;
            (next && (margin.0.len() >= MIN_DISTINCTIVE_LEN || all())).then_some(margin)
        })
    }

    /// The text before a known output on a line.
    fn before_output(line: &str, beginnings: &[&Finder<'_>]) -> Option<Self> {
        let at = beginnings.iter().filter_map(|finder| finder.find(line.as_bytes())).min()?;
        let (margin, output) = line.split_at_checked(at)?;
        let apart = margin.ends_with(|c: char| !c.is_alphanumeric()) && !margin.trim().is_empty() && margin.len() <= MAX_PREFIX_LEN;
        // Framed tables also have these characters between their columns.
        let boxed = margin.contains(['|', '│']) && output.contains(['|', '│']);
        // Keys of managedFields: `f:apiVersion: {}`.
        let key = margin.trim_start() == "f:";
        (apart && !boxed && !key).then(|| Self(pattern(margin)))
    }

    /// The text before the opening brace of an object in JSON, whose first field is on the next line.
    fn before_json(line: &str, next: &str) -> Option<Self> {
        let margin = line.trim_ascii_end().strip_suffix('{')?;
        let apart = margin.ends_with(|c: char| !c.is_alphanumeric()) && !margin.trim().is_empty() && margin.len() <= MAX_PREFIX_LEN;
        let prefix = apart.then(|| Self(pattern(margin)))?;
        let field = prefix.strip(next)?.trim_start();
        ["\"apiVersion\": ", "\"kind\": "].iter().any(|it| field.starts_with(it)).then_some(prefix)
    }

    /// The line without the prefix; `None` if it does not have it.
    pub(crate) fn strip<'l>(&self, line: &'l str) -> Option<&'l str> {
        if self.0 == DIFF_PREFIX {
            return Some(line.strip_prefix(['+', ' ']).filter(|it| !it.starts_with("++ ")).unwrap_or_default());
        }
        let mut rest = line;
        for (at, sign) in self.0.char_indices() {
            // Trailing spaces are lost when a line is copied.
            if rest.is_empty() && self.0.get(at..).is_some_and(|more| more.trim().is_empty()) {
                return Some(rest);
            }
            rest = if sign == '0' {
                let number = rest.trim_start_matches(|c: char| c.is_ascii_digit());
                Some(number).filter(|it| it.len() < rest.len())?
            } else {
                rest.strip_prefix(sign)?
            };
        }
        let around = self.0.chars().next_back().filter(|last| QUOTES.contains(last));
        Some(around.map_or(rest, |sign| {
            let inner = rest.trim_end().trim_end_matches(',');
            inner.strip_suffix(sign).unwrap_or(rest)
        }))
    }
}

/// The text with every number replaced by a single `0`.
fn pattern(margin: &str) -> String {
    let mut pattern = String::new();
    for c in margin.chars() {
        match c {
            '0'..='9' if pattern.ends_with('0') => {}
            '0'..='9' => pattern.push('0'),
            c => pattern.push(c),
        }
    }
    pattern
}

/// The percentage of lines that match.
fn percentage(lines: &[&str], which: impl Fn(&str) -> bool) -> usize {
    lines.iter().filter(|line| which(line)).count() * 100 / lines.len().max(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stripped(text: &str) -> String {
        let lines: Vec<&str> = text.lines().filter(|line| !line.trim().is_empty()).collect();
        let margin = LinePrefix::detect(text, &lines);
        text.lines().map(|line| margin.as_ref().and_then(|it| it.strip(line)).unwrap_or(line)).collect::<Vec<_>>().join("\n")
    }

    #[test]
    fn what_others_put_before_an_output_goes() {
        let output = "NAME    READY   AGE\n\nweb-1   1/1     3d\nweb-2   0/1     12m";
        let each = |margin: &dyn Fn(usize) -> String| {
            output
                .lines()
                .enumerate()
                .map(|(at, line)| format!("{}{line}", margin(at)).trim_end().to_owned())
                .collect::<Vec<_>>()
                .join("\n")
        };
        for text in [
            each(&|at| format!("2026-05-14T09:21:3{at}.{}Z ", 1_234_567 + at)),
            each(&|at| format!("deploy\tShow state\t2026-05-14T09:21:3{at}.1Z ")),
            each(&|at| format!("[09:21:3{at}] ")),
            each(&|at| format!("May 14 09:21:3{at}.104: INFO: ")),
            each(&|at| format!("out.txt:{at}:")),
            each(&|_| "installer_1  | ".to_owned()),
            each(&|_| "# ".to_owned()),
            each(&|_| "+".to_owned()),
        ] {
            assert_eq!(stripped(&text), output, "{text}");
        }
        let strings = "\"stdout_lines\": [\n        \"NAME    READY\",\n        \"web-1   1/1\"\n]";
        assert_eq!(stripped(strings), "\"stdout_lines\": [\nNAME    READY\nweb-1   1/1\n]");
        assert_eq!(stripped("@@ -1,3 +1,3 @@\n NAME    READY\n-web-1   1/1\n+web-1   0/1"), "\nNAME    READY\n\nweb-1   0/1");
    }

    #[test]
    fn what_belongs_to_the_lines_stays() {
        for text in [
            "2026-05-14T09:21:33Z starting\n2026-05-14T09:21:34Z listening on :8080\n2026-05-14T09:21:35Z ready",
            "| NAME | READY |\n|---|---|\n| web-1 | 1/1 |",
            "kube-system   web-1   1/1\nkube-system   web-2   1/1",
            "- apiVersion: v1\n  kind: Pod\n- apiVersion: v1\n  kind: Pod",
            "root@cp-1:~# kubectl get pods\nNAME    READY\nweb-1   1/1",
            "+ kubectl get pods\nNAME    READY\nweb-1   1/1",
            "      f:metadata:\n        f:apiVersion: {}\n        f:kind: {}\n        f:name: {}",
            "Volumes:\n  tls:\n    SecretName:  tls\n    Name:        a",
        ] {
            assert_eq!(stripped(text), text);
        }
    }
}
