//! What leaves the page in a link or a file: the least of the texts that still gives the same report, tried out before it is handed over.
//!
//! A link carries text, not a model: whoever opens it has it read like any other paste, so that no change of the model can break an old link.
//! Too long for a link? Healthy pods become rows of a table, if the report stays the same; beyond that a link has the incidents with what
//! they touch, and there are files.

pub mod contents;
pub mod excerpt;
mod incidents;
pub mod names;
pub mod notes;
pub mod qr;
pub mod review;
mod touched;

use serde::{Deserialize, Serialize};

use crate::diagnose::diagnosis::Diagnosis;
use crate::diagnose::finding::Severity;
use crate::diagnose::typed_command::is_same_host;
use crate::ingest::link_format::Payload;
use crate::link::contents as link;
use crate::link::excerpt::Detail;
use crate::link::excerpt::kept::prompt_hosts;
use crate::link::excerpt::plain::changes_texts;
use crate::link::notes::Notes;
use crate::redact::MASK;
use crate::redact::aliases::{AliasKind, Aliases, HideOptions, Names, Replacement};
use crate::redact::hit::totals;
use crate::report::Report;
use crate::session::Session;

/// A link up to here survives chats and issue trackers. Source: RFC 9110, section 4.1, recommends that every party supports 8,000 octets.
pub const COMFORTABLE: usize = 8_000;
/// Beyond, browsers keep an address, but lose it when the page is loaded again or put into their history.
pub const MOST: usize = 60_000;

/// Something to hand over.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ShareInput {
    /// What it holds.
    pub parcel: Payload,
    /// How much of what is healthy it tells.
    pub detail: Detail,
    /// What was hidden in it.
    pub replaced: Vec<Replacement>,
}

/// What the page is told of it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Handover {
    /// The payload of a link.
    pub payload: String,
    /// How much of what is healthy it tells.
    pub detail: Detail,
    /// What was hidden in it.
    pub replaced: Vec<Replacement>,
}

impl ShareInput {
    /// In letters, as the page hands it on.
    pub fn handover(&self) -> Handover {
        Handover { payload: self.parcel.link(), detail: self.detail, replaced: self.replaced.clone() }
    }
}

/// For a link: everything, if that is short enough; else without the details of healthy pods, if the report stays the same; else the
/// incidents with what they touch, if they stay the same.
pub fn for_link(session: &Session, report: &Report, notes: &Notes, hide: HideOptions) -> ShareInput {
    let whole = of(session, report, notes, Detail::Whole);
    shortened(session, report, notes, &whole.parcel).unwrap_or(whole).hidden(session, report, hide)
}

/// Less than the `whole` parcel, if that is too long and less will do.
fn shortened(session: &Session, report: &Report, notes: &Notes, whole: &Payload) -> Option<ShareInput> {
    let length = Some(whole.link_length(MOST)).filter(|it| *it > COMFORTABLE)?;
    // Reading the texts again and packing them takes time, so neither is done where nothing can be gained.
    let with = |detail| changes_texts(report, detail).then(|| of(session, report, notes, detail).parcel);
    let brief = with(Detail::ReportSummary);
    let measured = brief.as_ref().filter(|it| !includes(it, whole)).map(|it| (it, it.link_length(MOST)));
    let shorter = measured.filter(|(it, short)| *short < length && same(&opened(it).diagnosis, &report.diagnosis));
    let (best, length) = shorter.unwrap_or((whole, length));
    let input = |parcel, detail| ShareInput { parcel, detail, replaced: Vec::new() };
    if length > COMFORTABLE && !report.diagnosis.incidents.is_empty() {
        let few = with(Detail::Incidents);
        if let Some(parcel) = incidents::parcel(report, few.as_ref().or(brief.as_ref()).unwrap_or(whole), best, length) {
            return Some(input(parcel, Detail::Incidents));
        }
    }
    shorter.map(|(it, _)| input(it.clone(), Detail::ReportSummary))
}

/// Whether a parcel begins with all texts of another, so that its link cannot be shorter.
fn includes(parcel: &Payload, other: &Payload) -> bool {
    parcel.texts.starts_with(&other.texts)
}

/// For a file, whose length does not matter.
pub fn for_file(session: &Session, report: &Report, notes: &Notes, hide: HideOptions) -> ShareInput {
    of(session, report, notes, Detail::Whole).hidden(session, report, hide)
}

/// The pseudonyms for the names of all clusters of a report: the same ones every time.
pub fn aliases(report: &Report, hide: HideOptions) -> Aliases {
    let mut names = Names::default();
    for (cluster, _) in report.clusters() {
        let more = Names::of(cluster);
        names.nodes.extend(more.nodes);
        names.hosts.extend(more.hosts);
        names.namespaces.extend(more.namespaces);
        names.registries.extend(more.registries);
        names.addresses.extend(more.addresses);
    }
    for host in prompt_hosts(report).into_iter().filter_map(|(_, host)| host) {
        if !names.nodes.iter().any(|node| is_same_host(node, &host)) {
            names.nodes.push(host);
        }
    }
    Aliases::new(hide, names)
}

impl ShareInput {
    /// The same with pseudonyms, and a list of what was hidden.
    fn hidden(mut self, session: &Session, report: &Report, hide: HideOptions) -> Self {
        self.replaced = masked_secrets(session);
        if hide == HideOptions::default() {
            return self;
        }
        let mut aliases = aliases(report, hide);
        for text in &mut self.parcel.texts {
            text.name = aliases.text(&text.name);
            text.text = aliases.text(&text.text);
        }
        self.parcel.notes = aliases.text(&self.parcel.notes);
        self.replaced.extend(aliases.replaced());
        self
    }
}

/// The recognised secrets of a session by kind. They are masked before a line gets into a link.
pub(crate) fn masked_secrets(session: &Session) -> Vec<Replacement> {
    let secret = |(kind, count)| Replacement { kind: AliasKind::Secret(kind), was: String::new(), is: MASK.to_owned(), count };
    totals(session.tallies().iter().flatten()).into_iter().map(secret).collect()
}

fn of(session: &Session, report: &Report, notes: &Notes, detail: Detail) -> ShareInput {
    ShareInput { parcel: link::parcel(report, notes, detail, |visit| session.walk(visit)), detail, replaced: Vec::new() }
}

/// The report that a parcel gives where it is opened.
fn opened(parcel: &Payload) -> Report {
    let mut session = Session::default();
    let notes = Notes::read(&parcel.notes, link::NAME);
    session.correct(notes.corrections);
    session.dismiss(notes.dismissals);
    session.add(link::NAME, parcel.loose_file());
    let mut opened = session.analyze();
    opened.select_cluster(notes.cluster);
    opened
}

/// Whether two diagnoses say the same of what is wrong. Notes on what is well may differ.
fn same(one: &Diagnosis, other: &Diagnosis) -> bool {
    let said = |it: &Diagnosis| {
        let wrong = it.findings.iter().filter(|finding| finding.severity > Severity::Info);
        wrong.map(|finding| (finding.rule.clone(), finding.subject.clone(), finding.severity, finding.title.clone())).collect::<Vec<_>>()
    };
    said(one) == said(other) && one.incidents.len() == other.incidents.len()
}
