//! A program that uses every documented name at the crate root.

use porthole::{
    Confidence, Diagnosis, Effect, Evidence, Finding, Headline, Incident, Kind, Lang, Line, ObjectRef, Phrase, Place, Proof, Quote, Report,
    Session, Severity, Span, Step, Verdict, compose, json, markdown,
};

const OUTPUTS: &str = "$ kubectl get pods -n shop --show-labels
NAME                    READY   STATUS             RESTARTS       AGE   LABELS
cart-6c5d9f8b7d-lm2vn   0/1     CrashLoopBackOff   14 (90s ago)   2h    app=cart
$ kubectl get endpoints -n shop
NAME   ENDPOINTS   AGE
cart   <none>      2h
";

fn analysed() -> (Session, Report) {
    let mut session = Session::default();
    session.add("outputs.txt", OUTPUTS.into());
    let report = session.analyze();
    (session, report)
}

#[test]
fn the_diagnosis_can_be_read() {
    let (session, report) = analysed();
    let diagnosis: &Diagnosis = &report.diagnosis;
    assert!(matches!(Verdict::from_diagnosis(diagnosis), Verdict::Fault));
    let headline: Headline = diagnosis.headline();
    let title: &Phrase = &headline.title;
    assert!(title.get(Lang::En).contains("cart") && title.get(Lang::Zh).contains("cart"));

    let incident: &Incident = &diagnosis.incidents[0];
    let step: &Step = &incident.settle[0];
    assert!(step.command.starts_with("kubectl ") && matches!(step.place, Place::Kubectl));
    let effect: &Effect = &incident.effects[0];
    assert_eq!(effect.cause, incident.root);

    let root: &Finding = &diagnosis.findings[incident.root];
    let subject: &ObjectRef = &root.subject;
    assert_eq!((root.rule.as_str(), root.severity, &subject.kind), ("crashloop", Severity::Critical, &Kind::Pod));
    assert!(root.confidence > Confidence::Possible);
    let proof: &Proof = &root.evidence;
    let evidence: &Evidence = proof.iter().next().unwrap();
    assert!(session.line_text(evidence.span).2.contains("CrashLoopBackOff"));
}

#[test]
fn the_reports_can_be_written() {
    let (session, report) = analysed();
    let quote: Quote<'_> = &|span: Span| {
        let (source, number, text) = session.line_text(span);
        Line { source, number, text }
    };
    assert_eq!(serde_json::to_value(json(&report, Lang::En, quote)).unwrap()["verdict"], "fault");
    assert!(markdown(&compose(&report, Lang::En, quote), Lang::En).contains("CrashLoopBackOff"));
}
