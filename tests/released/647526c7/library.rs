//! A program against the documented API as it was at 647526c7.

use porthole::{Confidence, Headline, Kind, Lang, Line, Place, Report, Session, Severity, Span, Verdict, compose, json, markdown};

const PODS: &str = "$ kubectl get pods -n shop
NAME                   READY   STATUS             RESTARTS      AGE
api-5c9d8b7f6-q8xwz    0/1     CrashLoopBackOff   61 (2m ago)   5h
";

#[test]
fn a_program_that_uses_the_names_at_the_crate_root_still_works() {
    let mut session = Session::default();
    session.add("pods.txt", PODS.into());
    let report: Report = session.analyze();

    let Headline { verdict, severity, title, .. } = report.diagnosis.headline();
    assert_eq!((verdict, severity), (Verdict::Fault, Some(Severity::Critical)));
    let incident = &report.diagnosis.incidents[0];
    let root = &report.diagnosis.findings[incident.root];
    assert_eq!((root.rule.as_str(), &root.subject.kind, root.confidence), ("crashloop", &Kind::Pod, Confidence::Certain));
    assert!(incident.settle[0].safe && incident.settle[0].place == Place::Kubectl);

    let quote = |span: Span| {
        let (source, number, text) = session.line_text(span);
        Line { source, number, text }
    };
    assert_eq!(root.evidence.iter().next().map(|it| quote(it.span).number), Some(3));
    assert_eq!(serde_json::to_value(json(&report, Lang::En, &quote)).expect("JSON")["verdict"], "fault");
    assert!(markdown(&compose(&report, Lang::En, &quote), Lang::En).contains(title.get(Lang::En)));
}
