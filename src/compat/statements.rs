//! Single steps of the diagnosis as earlier releases offered them. Each runs the current pipeline and selects from its result.
#![expect(deprecated, reason = "these items refer to each other")]

use crate::catalogue::Meaning;
use crate::catalogue::entries::entry;
use crate::diagnose::depth::Depth;
use crate::diagnose::diagnose;
use crate::diagnose::finding::{Confidence, Finding};
use crate::diagnose::read::Input;
use crate::diagnose::rule_with_id;
use crate::diagnose::unexplained::Unexplained;
use crate::model::cluster::Cluster;
use crate::model::statement::Statement;

/// A statement with its meaning, if the catalogue knows it.
#[deprecated(note = "use `diagnose`")]
pub struct MatchedStatement<'a> {
    /// The statement.
    pub statement: Statement<'a>,
    /// Its meaning in the catalogue.
    pub meaning: Option<Meaning>,
}

impl<'a> MatchedStatement<'a> {
    /// Looks the statement up.
    pub fn new(statement: Statement<'a>) -> Self {
        Self { meaning: statement.meaning(), statement }
    }
}

/// The findings about these statements that `found` lacks.
#[deprecated(note = "use `diagnose`")]
pub fn findings(cluster: &Cluster, said: &[MatchedStatement<'_>], found: &[Finding]) -> Vec<Finding> {
    let is_new = |it: &Finding| is_meaning(&it.rule) && !found.iter().any(|have| have.rule == it.rule && have.subject == it.subject);
    let mut all = diagnose(cluster, &[]).findings;
    all.retain(|finding| is_new(finding) && said.iter().any(|it| quotes(finding, &it.statement)));
    all
}

/// The errors among these statements that no finding quotes.
#[deprecated(note = "use `Diagnosis::unexplained`")]
pub fn unexplained(cluster: &Cluster, said: &[MatchedStatement<'_>], found: &[Finding]) -> Vec<Unexplained> {
    let open: Vec<_> = said.iter().filter(|it| !found.iter().any(|finding| quotes(finding, &it.statement))).collect();
    let mut all = diagnose(cluster, &[]).unexplained;
    all.retain(|error| open.iter().any(|it| it.statement.span == error.evidence.span));
    all
}

/// Whether the text shows that a statement is no longer true.
#[deprecated(note = "use `Diagnosis::history`")]
pub fn is_over(cluster: &Cluster, it: &Statement<'_>) -> bool {
    Input::read(cluster).messages.iter().any(|message| message.statement.span == it.span && !message.is_open())
}

/// Whether a finding quotes the line of a statement.
#[deprecated(note = "compare the spans of `Finding::evidence`")]
pub fn quotes(found: &Finding, statement: &Statement<'_>) -> bool {
    let span = statement.span;
    let mut lines = found.evidence.iter().map(|it| it.span).filter(|it| it.source == span.source);
    lines.any(|it| it.line <= span.last.max(span.line) && it.last.max(it.line) >= span.line)
}

/// Whether an id belongs to an entry of the catalogue.
#[deprecated(note = "use `meanings::catalogue::entry`")]
pub fn is_meaning(rule: &str) -> bool {
    entry(rule).is_some()
}

/// Whether a finding names a cause, judged by its id alone.
#[deprecated(note = "use `Diagnosis::causes`")]
pub fn is_cause(finding: &Finding) -> bool {
    let of_rule = rule_with_id(&finding.rule).map(|rule| rule.depth);
    let depth = of_rule.or_else(|| entry(&finding.rule).map(|it| it.role().into())).unwrap_or(Depth::Cause);
    // A failure with a single line has only a status.
    let has_reason = depth > Depth::Failure || depth == Depth::Failure && (of_rule.is_none() || finding.evidence.iter().count() > 1);
    finding.confidence > Confidence::Possible && has_reason
}
