//! The inputs of rules, and the verdicts that stand in their last lines: `#= critical pods/kube-system/etcd-a, line 4`.

use std::path::Path;

use porthole::base::kind::Kind;
use porthole::diagnose::finding::{Finding, Severity};

/// How a line begins that says what is to be found.
const MARK: &str = "#= ";

/// The text of an input, and the verdicts that it wants, one a line.
pub fn fixture(path: &Path) -> (String, Vec<String>) {
    let whole = std::fs::read_to_string(path).unwrap_or_else(|why| panic!("{}: {why}", path.display()));
    let text = whole.split_once(&["\n", MARK].concat()).map_or(whole.as_str(), |(text, _)| text);
    let wanted = whole.get(text.len()..).unwrap_or_default().lines().filter_map(|line| line.strip_prefix(MARK)).map(str::to_owned);
    let end = if text.len() < whole.len() { "\n" } else { "" };
    ([text, end].concat(), wanted.collect())
}

/// An input of any kind without its verdicts.
pub fn bytes(path: &Path) -> Vec<u8> {
    let whole = std::fs::read(path).expect("an input");
    if whole.windows(MARK.len() + 1).any(|it| it == ["\n", MARK].concat().as_bytes()) { fixture(path).0.into_bytes() } else { whole }
}

/// What a finding says, without its words: how bad it is, about what, and the line that proves it.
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

/// Writes the verdicts into the file.
pub fn record(path: &Path, verdicts: &[String]) {
    let (text, _) = fixture(path);
    let lines: String = verdicts.iter().map(|it| [MARK, it, "\n"].concat()).collect();
    let gap = if text.ends_with('\n') { "" } else { "\n" };
    std::fs::write(path, [&text, gap, &lines].concat()).expect("the input can be written");
}
