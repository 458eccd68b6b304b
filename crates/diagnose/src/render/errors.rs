//! The errors that are in no finding, as the report lists them.

use porthole_base::phrase;
use porthole_catalogue::PEOPLE;
use porthole_catalogue::schema::Speaker;
use porthole_model::cluster::Cluster;
use porthole_model::object_ref::ObjectRef;
use porthole_model::statement::Carrier;

use crate::advise::ask_speaker;
use crate::judge::errors::ErrorGroup;
use crate::read::standing::Standing;
use crate::render::reasoning::why_resolved;
use crate::result::diagnosis::Resolved;
use crate::result::finding::Evidence;
use crate::result::unexplained::Unexplained;

pub(super) fn unexplained(cluster: &Cluster, group: &ErrorGroup<'_>) -> Unexplained {
    let subject = subject(group);
    let statement = &group.message.statement;
    let typed = group.message.origin.map(|it| it.typed.program.as_str()).filter(|_| group.message.speaker == Some(Speaker::Tool));
    let writer = statement.program.filter(|it| statement.carrier == Carrier::Log && *it != PEOPLE).or(typed);
    let summary = group.summary();
    Unexplained {
        message: writer
            .filter(|it| !it.is_empty() && !summary.contains(it))
            .map_or_else(|| summary.clone(), |it| format!("{it}: {summary}")),
        next: ask_speaker(group.message, &subject).and_then(|it| it.fitted(cluster, None)).into_iter().collect(),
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
