//! What Porthole's own programs and tests need from private modules. It exists only with the feature `internal`, and any release may
//! change it.
//!
//! To add an item, make it `pub` in a module that is not public, and re-export it here.

pub use crate::base::placeholders::with_placeholders;
pub use crate::collect::chain::{Relatives, kept_output, relatives};
pub use crate::collect::kuberc::kuberc_overrides;
pub use crate::collect::logs::{
    MAX_SAMPLED_WORKLOADS, agent_logs, controller_logs, has_routes, is_absent, lines_about_routes, longer_logs, unread_logs,
};
pub use crate::collect::other_kinds::{OtherKinds, kept_states, other_kinds};
pub use crate::collect::table::table_of;
pub use crate::export::compose::assistant::{ASSISTANT_SIZE, MIN_ASSISTANT_SIZE, Source, assistant_text, incident_blocks, size_with_paste};
pub use crate::export::compose::headlines::{closing_line, headlines};
pub use crate::export::compose::object::{object_blocks, object_of_line};
pub use crate::export::json::handbook::{explanation_json, rules_json};
pub use crate::export::json_text::json_text;
pub use crate::export::picture::poster::Poster;
pub use crate::export::picture::simulated::simulated;
pub use crate::export::picture::steps::markdown_map;
pub use crate::export::shared_comparison::{second_side, shared_sides};
pub use crate::export::short_comparison::short_comparison;
pub use crate::ingest::link_format::saved_page::PAGE_SLOT;
pub use crate::ingest::link_format::saved_page::is_page;
pub use crate::layout::diagram::connections::draw as draw_connections;
pub use crate::layout::scene::face::{Face, Format, Head, Symbol};
pub use crate::link::cover::{Cover, CoverDraft, MAX_NOTE_CHARS};
pub use crate::link::headline::with_headline;
pub use crate::link::incoming::{SHARED_HEAD_LEN, find_shared, may_be_shared};
pub use crate::link::message::{FoundLink, find_link};
pub use crate::link::outgoing::Outgoing;
pub use crate::link::outgoing::contents::{Contents, Scope};
pub use crate::link::page_url::page_url;
pub use crate::link::quotes::{Quote, QuoteKind};
pub use crate::link::redacted::Redacted;
pub use crate::model::calls::{calls, references};
pub use crate::model::remarks::unread_kinds_remark;
pub use crate::teach::lesson::short_class::short_class;

/// Adds a file that the user has named, so that it is read whatever its type.
pub fn add_named(session: &mut crate::session::Session, name: &str, origin: Box<dyn crate::ingest::origin::Origin>) {
    session.add_named(name, origin);
}

/// The picture for a file. The architecture is drawn at the level on which the page opens.
pub fn scene_for_file(report: &crate::report::Report, request: &crate::layout::request::LayoutRequest) -> crate::layout::scene::Scene {
    crate::layout::diagram::for_file(report, request)
}

/// The JSON Schema of the JSON report. A test compares it with the types.
pub const REPORT_SCHEMA: &str = include_str!("export/json/report.schema.json");

/// Adds the note of a shared diagnosis to its JSON report.
pub fn set_sender_note(document: &mut crate::export::json::Document<'_>, note: Option<String>) {
    document.note = note;
}

/// Whether a report is about the link for one incident.
pub fn is_incident_excerpt(report: &crate::report::Report) -> bool {
    crate::report::excerpt::Totals::carried_by(&report.sources).is_some()
}

/// The kept and the original number of lines of the lists that were cut before a report's text was shared.
pub fn cut_lines(report: &crate::report::Report) -> Option<(u64, u64)> {
    crate::report::excerpt::cut_lines(&report.sources)
}

/// Sets how many bytes of memory what is read may take, by its estimate.
pub fn limit_memory(session: &mut crate::session::Session, bytes: usize) {
    session.max_memory = Some(bytes);
}

/// Whether a report judged nothing, because all its manifests need a renderer.
pub fn has_only_unrendered(report: &crate::report::Report) -> bool {
    crate::session::unread::has_only_unrendered(&report.sources)
}

/// The caller and the target of a finding's failing call.
pub fn failing_call(finding: &crate::diagnose::finding::Finding) -> Option<[&crate::model::object_ref::ObjectRef; 2]> {
    finding.evidence.marks.as_ref()?.call.as_ref().map(|call| [&call.from, &call.to])
}

/// The time and the label of each moment in the strip that the page shows first.
pub fn key_moments(report: &crate::report::Report) -> Vec<[crate::base::i18n::Phrase; 2]> {
    let diagnosis = &report.diagnosis;
    let open = diagnosis.incidents.first().map(|incident| crate::diagnose::moments::of_open(&report.cluster, diagnosis, incident));
    let moments = open.or_else(|| Some(diagnosis.leading_past_incident()?.1.moments.clone())).unwrap_or_default();
    crate::layout::timeline::strip::times(&moments).into_iter().zip(moments).map(|(time, moment)| [time, moment.label]).collect()
}

/// Whether a link or a shared file can be made within the session's memory limit.
pub fn has_room_for_sharing(session: &crate::session::Session) -> bool {
    session.has_room_for_sharing()
}

/// Limits a report to the incidents that concern a namespace, or ends that limit.
pub fn choose_namespace(session: &crate::session::Session, report: &mut crate::report::Report, namespace: Option<&str>) {
    for cluster in report.others.iter_mut().map(|(cluster, _)| cluster).chain([&mut report.cluster]) {
        cluster.provenance.chosen_namespace = namespace.map(str::to_owned);
    }
    session.judge(report);
}

/// The namespaces of a report's objects, outputs and findings.
pub fn namespaces(report: &crate::report::Report) -> std::collections::BTreeSet<&str> {
    let blocks = report.sources.iter().flat_map(|source| &source.blocks);
    let mut all: std::collections::BTreeSet<&str> = blocks.filter_map(|block| block.namespace.as_deref()).collect();
    for (cluster, diagnosis) in report.clusters() {
        all.extend(cluster.namespaces());
        all.extend(diagnosis.findings.iter().filter_map(|finding| finding.subject.home()));
    }
    all
}

/// How many findings of a report were dismissed; `None` if none was.
pub fn dismissed_notice(report: &crate::report::Report) -> Option<crate::base::i18n::Phrase> {
    crate::export::words::dismissed_count(report.dismissed_count())
}

/// Whether one of these inputs was printed by this command, whatever the order of its words and what it was piped through.
pub fn was_run(sources: &[crate::report::SourceReport], command: &str) -> bool {
    crate::report::outputs::Outputs::new(sources).was_run(command)
}
