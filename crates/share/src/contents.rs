//! Builds the payload that reproduces a report when it is opened.

use porthole_diagnose::result::diagnosis::Limit;
use porthole_model::remarks::unknown_context_remark;
use porthole_read::ingest::link_format::Payload;
use porthole_read::ingest::link_format::named::Named;
use porthole_read::parse::message::NOT_COLLECTED;
use porthole_session::report::{Report, stop_notices};

use crate::draft::Draft;
use crate::excerpt::{Choice, Extent, Filter, Visit, excerpt_of};
use crate::notes::Notes;

/// The name of the input that holds the texts of an opened payload.
pub const NAME: &str = "shared";
/// The prefix of the names of these texts.
pub const PREFIX: &str = "shared/";

/// Packs the texts of a report. `walk` visits the lines in order; `notes` has corrections, dismissals and the shown cluster.
pub(super) fn draft_of(report: &Report, notes: &Notes, choice: Choice<'_>, walk: impl FnOnce(&Filter<'_>, &mut Visit<'_>)) -> Draft {
    let mut excerpt = excerpt_of(report, choice, walk);
    // The recipient reads the excerpt to its end, and must not take it for the whole input.
    let records_gaps = report.clusters().iter().any(|(_, it)| it.limit == Some(Limit::NotCollected));
    if stop_notices(&report.sources).next().is_some() && !records_gaps {
        excerpt
            .texts
            .push(Named { name: "unread".to_owned(), text: format!("{NOT_COLLECTED}reading stopped early before it was shared\n") });
    }
    if !report.cluster.client.knows_cluster && report.cluster.names_context() && !report.cluster.observations.remarks.is_context_unknown {
        excerpt.texts.push(Named { name: "context".to_owned(), text: unknown_context_remark() });
    }
    // The recipient must not get an all-clear because the unjudged lines stay behind.
    let is_new = report.diagnosis.incidents.is_empty() && report.cluster.observations.remarks.unjudged.is_none();
    if let Some(last) = report.cluster.observations.unjudged.last().filter(|_| is_new && report.cluster.unjudged_answers().next().is_none())
    {
        excerpt.texts.push(Named { name: "unjudged".to_owned(), text: last.kind.remark() });
    }
    // The recipient must see how much was checked, although the lines that show no fault stay behind.
    let has_cut_logs = choice.extent != Extent::All && !report.cluster.log_texts.is_empty();
    let counts_requests = !report.cluster.pods.is_empty() || !report.cluster.observations.traffic.is_empty();
    if has_cut_logs && counts_requests && report.others.is_empty() && report.cluster.observations.remarks.sender_requests.is_none() {
        excerpt.texts.push(Named { name: "checked".to_owned(), text: report.cluster.observations.request_count().remark() });
    }
    Draft::new(Payload { notes: notes.moved(report, &excerpt.moved).to_text(), texts: excerpt.texts }, excerpt.origins)
}
