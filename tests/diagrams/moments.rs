//! The band with the key moments of an incident.

use std::io::Read;
use std::path::Path;

use porthole_base::i18n::Phrase;
use porthole_diagnose::views::moments::of_open;
use porthole_diagnose::views::{ages, alike};
use porthole_layout::diagram::when::times;
use porthole_session::Session;
use porthole_session::report::Report;

use crate::support::fixture::Cases;

/// The time and the label of each moment of the first incident.
fn key_moments(report: &Report) -> Vec<[Phrase; 2]> {
    let diagnosis = &report.diagnosis;
    let open = diagnosis.incidents.first().map(|incident| {
        let dated = of_open(&report.cluster, diagnosis, incident);
        if dated.is_empty() { ages::moments(&report.cluster, diagnosis, incident, &alike::other_roots(diagnosis, 0)) } else { dated }
    });
    let moments = open.or_else(|| Some(diagnosis.leading_past_incident()?.1.recovery.moments.clone())).unwrap_or_default();
    times(&moments).into_iter().zip(moments).map(|(time, moment)| [time, moment.label]).collect()
}

fn recording(name: &str) -> String {
    let mut text = String::new();
    let file = std::fs::File::open(Path::new("lab/recordings").join(format!("{name}.txt.gz"))).unwrap();
    flate2::read::GzDecoder::new(file).read_to_string(&mut text).unwrap();
    text
}

/// `+ NAME` on a line of its own stands for a recording of the lab.
fn band(input: &str) -> Vec<String> {
    let text: String = input
        .split_inclusive('\n')
        .map(|line| line.strip_prefix("+ ").map_or_else(|| line.to_owned(), |name| recording(name.trim())))
        .collect();
    let mut session = Session::default();
    session.add("paste.txt", text.into_bytes());
    key_moments(&session.analyze()).iter().map(|[time, label]| format!("{} · {}", time.en, label.en)).collect()
}

#[test]
fn each_case_has_its_moments() {
    let mut wrong = Vec::new();
    for case in Cases::read("tests/diagrams/moments.txt").cases {
        let found = band(&case.input);
        let expected: Vec<String> = case.expected.into_iter().filter(|line| line != "none").collect();
        if found != expected {
            wrong.push(format!("### {}\n#= {}", case.name, found.join("\n#= ")));
        }
    }
    assert!(wrong.is_empty(), "found instead:\n{}", wrong.join("\n"));
}
