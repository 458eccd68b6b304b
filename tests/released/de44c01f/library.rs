//! A program against Porthole's library as it was at de44c01f. Its matches have no wildcard, so these enums cannot gain variants.

use porthole::{Confidence, Lang, Session, Severity, Verdict};

const NODES: &str = "$ kubectl get nodes
NAME       STATUS     ROLES    AGE   VERSION
worker-1   Ready      <none>   9d    v1.34.3
worker-2   NotReady   <none>   9d    v1.34.3
";

#[test]
fn exhaustive_matches_still_compile() {
    let mut session = Session::default();
    session.add("nodes.txt", NODES.into());
    let diagnosis = session.analyze().diagnosis;
    let is_fault = match Verdict::from_diagnosis(&diagnosis) {
        Verdict::Fault => true,
        Verdict::Unexplained | Verdict::Healthy | Verdict::NothingJudged => false,
    };
    let root = &diagnosis.findings[diagnosis.incidents[0].root];
    let should_page = match (root.severity, root.confidence) {
        (Severity::Critical | Severity::Warning, Confidence::Certain | Confidence::Likely) => true,
        (Severity::Info, _) | (_, Confidence::Possible) => false,
    };
    assert!(is_fault && should_page && root.title.get(Lang::En).contains("worker-2"));
}
