//! The format of fixture files: an input, and hand-written expectations on lines that start with `#= `.
//!
//! ```text
//! ### a container that keeps crashing
//! NAME    READY   STATUS             RESTARTS   AGE
//! web-1   0/1     CrashLoopBackOff   7          5m
//! #= critical pods/web-1, line 2
//! ```
//!
//! A file is one case ([`Case::read`]), or several that each start with `### name` ([`Cases`]).
//! Each test defines what its expectations mean.

use std::path::Path;

use porthole_base::kind::Kind;
use porthole_diagnose::result::finding::{Finding, Severity};

const CASE_PREFIX: &str = "### ";
const EXPECTATION_PREFIX: &str = "#= ";

/// An input with its expectations.
#[derive(Debug, PartialEq, Eq)]
pub struct Case {
    pub name: String,
    /// All other lines, except for the blank lines that follow the last expectation.
    pub input: String,
    /// The `#= ` lines, without the prefix.
    pub expected: Vec<String>,
}

impl Case {
    /// Reads a file that holds one case. Its name is the path.
    pub fn read(path: impl AsRef<Path>) -> Self {
        Self::parse(&path.as_ref().display().to_string(), &read_text(path.as_ref()))
    }

    fn parse(name: &str, text: &str) -> Self {
        let mut lines: Vec<&str> = text.split_inclusive('\n').collect();
        if let Some(last) = lines.iter().rposition(|line| !line.trim().is_empty())
            && expectation(lines[last]).is_some()
        {
            lines.truncate(last + 1);
        }
        Self {
            name: name.to_owned(),
            input: lines.iter().copied().filter(|line| expectation(line).is_none()).collect(),
            expected: lines.iter().copied().filter_map(expectation).map(str::to_owned).collect(),
        }
    }

    /// The input as it is usually copied from a terminal: without its final newline.
    pub fn paste(&self) -> &str {
        self.input.strip_suffix('\n').unwrap_or(&self.input)
    }

    /// Pairs each non-empty input line with its expectation, for cases that have one per line.
    pub fn line_pairs(&self) -> Vec<(&str, &str)> {
        let lines: Vec<&str> = self.input.lines().filter(|line| !line.is_empty()).collect();
        assert_eq!(lines.len(), self.expected.len(), "{}: every line needs one expectation", self.name);
        lines.into_iter().zip(self.expected.iter().map(String::as_str)).collect()
    }
}

/// A file with several cases.
pub struct Cases {
    /// The text before the first case: a comment, or an input that all cases share.
    pub preamble: String,
    pub cases: Vec<Case>,
}

impl Cases {
    pub fn read(path: impl AsRef<Path>) -> Self {
        let file = Self::parse(&read_text(path.as_ref()));
        assert!(!file.cases.is_empty(), "{}: no line starts with `{CASE_PREFIX}`", path.as_ref().display());
        file
    }

    fn parse(text: &str) -> Self {
        let mut preamble = String::new();
        let mut sections: Vec<(&str, String)> = Vec::new();
        for line in text.split_inclusive('\n') {
            if let Some(name) = line.strip_prefix(CASE_PREFIX) {
                sections.push((name.trim_end_matches('\n'), String::new()));
            } else if let Some((_, body)) = sections.last_mut() {
                body.push_str(line);
            } else {
                preamble.push_str(line);
            }
        }
        Self { preamble, cases: sections.iter().map(|(name, body)| Case::parse(name, body)).collect() }
    }
}

fn expectation(line: &str) -> Option<&str> {
    line.lines().next()?.strip_prefix(EXPECTATION_PREFIX)
}

fn read_text(path: &Path) -> String {
    std::fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// The input and the expectations of a file that holds one case.
pub fn fixture(path: &Path) -> (String, Vec<String>) {
    let case = Case::read(path);
    (case.input, case.expected)
}

/// The input of a file that holds one case. A file that is not UTF-8 is returned unchanged.
pub fn bytes(path: &Path) -> Vec<u8> {
    match String::from_utf8(std::fs::read(path).expect("an input")) {
        Ok(text) => Case::parse("", &text).input.into_bytes(),
        Err(error) => error.into_bytes(),
    }
}

/// A finding as the fixtures of rules expect it: severity, subject and first line of evidence.
pub fn verdict(finding: &Finding) -> String {
    let severity = match finding.severity {
        Severity::Critical => "critical",
        Severity::Warning => "warning",
        Severity::Info => "info",
    };
    let about = match &finding.subject {
        it if it.kind == Kind::Cluster => "the cluster".to_owned(),
        it => it.to_string(),
    };
    let line = finding.evidence.iter().next().map_or(0, |it| it.span.line);
    format!("{severity} {about}, line {line}")
}

/// Whether insta is rewriting its snapshots.
#[expect(clippy::disallowed_methods, reason = "the ban on reading the environment is for the library")]
pub fn is_recording() -> bool {
    std::env::var_os("INSTA_UPDATE").is_some_and(|value| value == "always")
}

/// Replaces the expectations of a file that holds one case.
pub fn record(path: &Path, expected: &[String]) {
    let (text, _) = fixture(path);
    let lines: String = expected.iter().map(|it| [EXPECTATION_PREFIX, it, "\n"].concat()).collect();
    let gap = if text.ends_with('\n') { "" } else { "\n" };
    std::fs::write(path, [&text, gap, &lines].concat()).expect("the fixture is writable");
}

#[test]
fn inputs_are_separated_from_expectations() {
    let file = Cases::parse("shared\n### one\na\n\n#= x\nb\n#=   y\n\n### two\nc\n\n");
    let case = |name: &str, input: &str, expected: &[&str]| Case {
        name: name.to_owned(),
        input: input.to_owned(),
        expected: expected.iter().copied().map(str::to_owned).collect(),
    };
    assert_eq!(file.preamble, "shared\n");
    assert_eq!(file.cases, [case("one", "a\n\nb\n", &["x", "  y"]), case("two", "c\n\n", &[])]);
    assert_eq!(file.cases[0].line_pairs(), [("a", "x"), ("b", "  y")]);
    assert_eq!(Case::parse("", "#= x\nno final newline"), case("", "no final newline", &["x"]));
}
