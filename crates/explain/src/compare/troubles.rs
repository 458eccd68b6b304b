//! The findings of one of two texts, and whether that text could have shown a finding that it lacks.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_diagnose::recovery::matcher::Matcher;
use porthole_diagnose::result::finding::{Evidence, Finding, Severity};
use porthole_model::object_ref::ObjectRef;
use porthole_session::report::BlockReport;

use crate::compare::side::{AnyObject, Side};
use crate::compare::words;

pub(super) struct Troubles<'a> {
    side: &'a Side<'a>,
    matcher: Matcher<'a>,
}

impl<'a> Troubles<'a> {
    pub(crate) fn new(side: &'a Side<'a>) -> Self {
        Self { side, matcher: Matcher::of_findings(&side.diagnosis.findings, |id| side.family_key(id).1) }
    }

    /// The index of the finding in this text that matches `finding` from the other side, `of`.
    pub(crate) fn counterpart(&self, finding: &'a Finding, of: &Side<'a>) -> Option<usize> {
        self.matcher.counterpart(&self.side.diagnosis.findings, finding, |id| of.family_key(id).1)
    }

    /// A different alarm about the same workload, which the other side's findings, `known`, do not include.
    pub(crate) fn closer(&self, finding: &'a Finding, of: &Side<'a>, known: &Self) -> Option<usize> {
        if finding.subject.kind == Kind::Cluster {
            return None;
        }
        let (findings, workload) = (&self.side.diagnosis.findings, of.family_key(&finding.subject).1);
        let is_own_alarm = |own: &'a Finding| own.severity >= Severity::Warning && self.side.family_key(&own.subject).1.is_same(workload);
        let at = self.matcher.about(workload).find(|at| findings.get(*at).is_some_and(is_own_alarm))?;
        findings.get(at).filter(|it| known.counterpart(it, self.side).is_none()).map(|_| at)
    }

    /// Whether this text could show a finding of the other one: it has the kind of output that proved it there.
    pub(crate) fn could_show(&self, finding: &'a Finding, of: &Side<'a>) -> bool {
        let Some(block) = finding.evidence.iter().next().and_then(|it| of.block(it.span)) else { return true };
        let found = self.matching_object(&finding.subject, of);
        let own = |wanted: &dyn Fn(&BlockReport) -> bool| self.side.blocks().any(wanted);
        match block.format.as_str() {
            "server-error" => own(&|it| !matches!(it.format.as_str(), "server-error" | "unknown")),
            "table" | "describe" | "objects" if finding.subject.kind == Kind::Cluster => {
                own(&|it| it.format == block.format && it.resource == block.resource)
            }
            "table" | "top" => found.is_some() || self.listed(&finding.subject, of),
            "describe" | "objects" => match found {
                // A row also shows that it has recovered.
                Some(it) => {
                    self.side.describes(it)
                        || it.is_well() == Some(true)
                            && of
                                .find(&of.key(&finding.subject), &of.family_key(&finding.subject))
                                .is_some_and(|it| it.is_well() == Some(false))
                }
                None => self.listed(&finding.subject, of),
            },
            // Another log or check says nothing about this one.
            format => own(&|it| it.format == format && it.resource == block.resource && it.command == block.command),
        }
    }

    fn listed(&self, object: &'a ObjectRef, of: &Side<'a>) -> bool {
        let (kind, namespace, _) = of.key(object);
        self.side.list_of(kind, namespace).is_some()
    }

    /// The same object in this text, or one that replaced it.
    pub(crate) fn matching_object(&self, object: &'a ObjectRef, of: &Side<'a>) -> Option<AnyObject<'a>> {
        self.side.find(&of.key(object), &of.family_key(object))
    }

    /// The line with the same object in this text, or the list that lacks it.
    pub(crate) fn line(&self, object: &'a ObjectRef, of: &Side<'a>) -> Option<Evidence> {
        if let Some(found) = self.matching_object(object, of) {
            return Some(Evidence { span: found.line(), note: Phrase::default() });
        }
        let (kind, namespace, _) = of.key(object);
        let list = self.side.list_of(kind, namespace)?;
        Some(Evidence { span: list.span, note: words::not_in_list() })
    }
}
