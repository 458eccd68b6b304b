//! Matches the findings of two texts, and checks whether a text could have shown a finding that it lacks.

use std::collections::BTreeMap;

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::compare::side::{AnyObject, FamilyKey, Side};
use crate::compare::words;
use crate::diagnose::finding::{Evidence, Finding, Severity};
use crate::model::object_ref::ObjectRef;
use crate::report::BlockReport;

/// The findings of a text, by rule and object.
pub(super) struct Troubles<'a> {
    side: &'a Side<'a>,
    by_rule: BTreeMap<(&'a str, FamilyKey<'a>), Alike<'a>>,
    /// Warnings and critical findings by subject.
    by_object: BTreeMap<FamilyKey<'a>, usize>,
}

/// The findings of one rule about one family, such as the thousands of Jobs of a `CronJob`.
struct Alike<'a> {
    first: usize,
    by_title: BTreeMap<(Severity, &'a Phrase), usize>,
}

impl<'a> Troubles<'a> {
    pub fn new(side: &'a Side<'a>) -> Self {
        let mut index = Self { side, by_rule: BTreeMap::new(), by_object: BTreeMap::new() };
        for (at, finding) in side.diagnosis.findings.iter().enumerate() {
            for object in finding.objects() {
                let key = (finding.rule.as_str(), side.family_key(object));
                let alike = index.by_rule.entry(key).or_insert(Alike { first: at, by_title: BTreeMap::new() });
                alike.by_title.entry((finding.severity, &finding.title)).or_insert(at);
            }
            if finding.severity >= Severity::Warning {
                index.by_object.entry(side.family_key(&finding.subject)).or_insert(at);
            }
        }
        index
    }

    /// The index of the finding in this text that matches `finding` from the other side, `of`.
    pub fn counterpart(&self, finding: &'a Finding, of: &Side<'a>) -> Option<usize> {
        let mut first = None;
        for object in finding.objects() {
            let Some(alike) = self.by_rule.get(&(finding.rule.as_str(), of.family_key(object))) else { continue };
            // A rule may have several findings about an object.
            if let Some(at) = alike.by_title.get(&(finding.severity, &finding.title)) {
                return Some(*at);
            }
            first = first.or(Some(alike.first));
        }
        first
    }

    /// A different finding about the same object, which the other side's findings, `known`, do not include.
    pub fn closer(&self, finding: &'a Finding, of: &Side<'a>, known: &Self) -> Option<usize> {
        if finding.subject.kind == Kind::Cluster {
            return None;
        }
        let at = *self.by_object.get(&of.family_key(&finding.subject))?;
        self.side.diagnosis.findings.get(at).filter(|it| known.counterpart(it, self.side).is_none()).map(|_| at)
    }

    /// Whether this text could show a finding of the other one: it has the kind of output that proved it there.
    pub fn could_show(&self, finding: &'a Finding, of: &Side<'a>) -> bool {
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
    pub fn matching_object(&self, object: &'a ObjectRef, of: &Side<'a>) -> Option<AnyObject<'a>> {
        self.side.find(&of.key(object), &of.family_key(object))
    }

    /// The line with the same object in this text, or the list that lacks it.
    pub fn line(&self, object: &'a ObjectRef, of: &Side<'a>) -> Option<Evidence> {
        if let Some(found) = self.matching_object(object, of) {
            return Some(Evidence { span: found.line(), note: Phrase::default() });
        }
        let (kind, namespace, _) = of.key(object);
        let list = self.side.list_of(kind, namespace)?;
        Some(Evidence { span: list.span, note: words::not_in_list() })
    }
}
