//! Builds the payload that reproduces a report when it is opened.

use crate::diagnose::diagnosis::Limit;
use crate::ingest::link_format::Payload;
use crate::ingest::link_format::named::Named;
use crate::link::excerpt::{Detail, Extent, Filter, Visit, excerpt_of};
use crate::link::notes::Notes;
use crate::parse::message::NOT_COLLECTED;
use crate::report::{Report, stop_notices};

/// The name of the input that holds the texts of an opened payload.
pub const NAME: &str = "shared";
/// The prefix of the names of these texts.
pub const PREFIX: &str = "shared/";

/// Packs the texts of a report. `walk` visits the lines in order; `notes` has corrections, dismissals and the shown cluster.
pub(crate) fn parcel_of(
    report: &Report,
    notes: &Notes,
    detail: Detail,
    extent: Extent,
    walk: impl FnOnce(&Filter<'_>, &mut Visit<'_>),
) -> Payload {
    let mut excerpt = excerpt_of(report, detail, extent, walk);
    // The recipient reads the excerpt to its end, and must not take it for the whole input.
    let records_gaps = report.clusters().iter().any(|(_, it)| it.limit == Some(Limit::NotCollected));
    if stop_notices(&report.sources).next().is_some() && !records_gaps {
        excerpt
            .texts
            .push(Named { name: "unread".to_owned(), text: format!("{NOT_COLLECTED}reading stopped early before it was shared\n") });
    }
    // An excerpt has no commands without output, but the recipient must not get a change for an unknown cluster either.
    let mut evidence = report.diagnosis.findings.iter().flat_map(|finding| finding.evidence.iter());
    if evidence.any(|line| report.cluster.provenance.is_left_behind(line.span)) {
        excerpt.texts.push(Named { name: "switch".to_owned(), text: "$ kubectl config use-context $ANOTHER\n".to_owned() });
    }
    // The recipient must see how much was checked, although the lines that show no fault stay behind.
    let provenance = &report.cluster.provenance;
    let has_cut_logs = extent != Extent::All && !report.cluster.log_texts.is_empty();
    let counts_requests = !report.cluster.pods.is_empty() || !provenance.traffic.is_empty();
    if has_cut_logs && counts_requests && report.others.is_empty() && provenance.remarks.sender_requests.is_none() {
        excerpt.texts.push(Named { name: "checked".to_owned(), text: provenance.request_count().remark() });
    }
    Payload { notes: notes.moved(report, &excerpt.moved).to_text(), texts: excerpt.texts }
}
