//! The errors that are in no finding, as the report lists them.

use crate::diagnose::advise::ask_speaker;
use crate::diagnose::diagnosis::Resolved;
use crate::diagnose::finding::Evidence;
use crate::diagnose::judge::errors::ErrorGroup;
use crate::diagnose::read::standing::Standing;
use crate::diagnose::render::reasoning::why_resolved;
use crate::diagnose::unexplained::Unexplained;
use crate::model::object_ref::ObjectRef;
use crate::phrase;

pub(super) fn unexplained(group: &ErrorGroup<'_>) -> Unexplained {
    let subject = subject(group);
    Unexplained {
        message: group.summary(),
        next: ask_speaker(group.message, &subject).map(|it| it.step()).into_iter().collect(),
        evidence: Evidence { span: group.message.statement.span, note: phrase!("reported as an error", "文本中的报错") },
        subject,
        count: group.count,
    }
}

pub(super) fn resolved(group: &ErrorGroup<'_>) -> Option<Resolved> {
    let Standing::Resolved(resolution) = group.message.standing else { return None };
    let evidence = Evidence { span: group.message.statement.span, note: why_resolved(resolution) };
    Some(Resolved { subject: subject(group), count: group.count, evidence })
}

fn subject(group: &ErrorGroup<'_>) -> ObjectRef {
    group.message.statement.object.clone().unwrap_or_else(ObjectRef::cluster)
}
