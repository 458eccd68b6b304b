//! The verdict and the first line of the answer, for the small pastes in `tests/diagnosis/verdicts.txt`.

use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::verdict::Verdict;
use porthole_session::Session;

use crate::support::fixture::Cases;

/// `fault: web-1 is crash-looping`
fn first(diagnosis: &Diagnosis) -> String {
    let incident = diagnosis.incidents.first().map(|it| it.headline.en.clone());
    let reported = || diagnosis.unexplained.first().map(|it| it.title().en);
    let note = || diagnosis.findings.first().map(|it| it.title.en.clone());
    let line = incident.or_else(reported).or_else(note).unwrap_or_default();
    format!("{}: {line}", Verdict::from_diagnosis(diagnosis).id()).trim_end_matches(": ").to_owned()
}

#[test]
fn the_first_line_names_the_fault() {
    let mut wrong = String::new();
    for case in Cases::read("tests/diagnosis/verdicts.txt").cases {
        let mut session = Session::default();
        session.add("paste", case.paste().as_bytes().to_vec());
        let found = first(&session.analyze().diagnosis);
        if found != case.expected.join("\n") {
            wrong += &format!("### {}\n{}#= {found}\n\n", case.name, case.input);
        }
    }
    assert!(wrong.is_empty(), "\n{wrong}");
}
