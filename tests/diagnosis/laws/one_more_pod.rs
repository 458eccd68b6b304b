//! One more pod: in a bundle, one more failing pod adds at most one incident, whose evidence is about that pod.

use super::*;

const FAILING: &str = "cart-6c5d9f8b7d-lm2vn   0/1     Error     7 (1m ago)    50m\n";

fn bundle(pods: &str, line: &str) -> Diagnosis {
    let mut session = Session::default();
    session.add("support/resources/pods.txt", pods.as_bytes().to_vec());
    session.add("support/ash/services/agent.log", format!("E0908 07:12:03.402113       1 main.go:58] {line}\n").into_bytes());
    session.analyze().diagnosis
}

#[test]
fn a_failing_pod_is_not_blamed_for_the_logs_of_a_host() {
    let lines: Vec<_> = samples().into_iter().step_by(7).collect();
    check(&lines, Just(()), |line, ()| {
        let (before, after) = (bundle(READY_POD, line), bundle(&[READY_POD, FAILING].concat(), line));
        let mut evidence = after
            .findings
            .iter()
            .filter(|finding| finding.subject.name.starts_with("cart-6c5d"))
            .flat_map(|finding| finding.evidence.iter());
        let is_blamed = evidence.any(|line| line.span.source.0 > 0);
        (is_blamed || after.incidents.len() != before.incidents.len() + 1).then(|| format!("{:?}", incidents(&after)))
    });
}
