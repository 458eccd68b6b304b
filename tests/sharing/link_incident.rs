//! The link for one incident gives the sender's answer, and fits into a chat message.

use porthole::base::i18n::Lang;
use porthole::export::captions::caption_text;
use porthole::internal::{Scope, is_incident_excerpt};
use porthole::layout::layout;
use porthole::layout::request::LayoutRequest;
use porthole::link::notes::Notes;
use porthole::redact::aliases::HideOptions;
use porthole::report::Report;

use super::link::{opened, read};

const CHAT_LENGTH: usize = 4_000;

/// Applications, a node, the control plane, and two faults at once.
const INPUTS: [&str; 4] = [
    "lab/recordings/redis-password.fault.txt.gz",
    "gallery/florist/outputs.txt",
    "gallery/railway/outputs.txt",
    "gallery/laboratory/outputs.txt",
];

fn answer(report: &Report, incident: usize) -> Vec<String> {
    let incident = &report.diagnosis.incidents[incident];
    let root = &report.diagnosis.findings[incident.root];
    [&incident.headline, &root.fix].into_iter().chain(&incident.hit).map(|it| it.en.clone()).collect()
}

/// The texts of the diagram that count something, with their parts.
fn counts(report: &Report) -> Vec<String> {
    let scene = layout(report, &LayoutRequest::default());
    let texts = scene
        .parts
        .iter()
        .flat_map(|part| part.captions.iter().map(move |it| format!("{:?} {}", part.captions[0], caption_text(it, Lang::En))));
    texts.filter(|it| it.ends_with(" ready") || it.contains('×')).collect()
}

#[test]
fn each_incident_reads_the_same_in_its_link() {
    let mut excerpts = 0;
    for path in INPUTS {
        let (session, report) = read(&vec![(path.to_owned(), std::fs::read(path).unwrap())]);
        for at in 0..report.diagnosis.incidents.len() {
            let shared = Scope::Incident(at).link(&session, &report, &Notes::default(), HideOptions::default());
            let (_, received) = opened(&shared);
            assert_eq!(answer(&received, 0), answer(&report, at), "{path}");
            assert!(shared.parcel.link().len() <= CHAT_LENGTH, "{path}: {}", shared.parcel.link().len());
            let true_counts = counts(&report);
            assert_eq!(counts(&received).into_iter().find(|it| !true_counts.contains(it)), None, "{path}");
            excerpts += usize::from(is_incident_excerpt(&received));
        }
    }
    assert!(excerpts >= INPUTS.len(), "{excerpts}");
}
