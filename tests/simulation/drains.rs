//! Drains recorded on a real API server, against the predictions of what-if.
//!
//! Each folder in `drains/` has the cluster as tables and as YAML. The first line of `outcome.txt` is `NODE completes|hangs|fails`.

use std::fs;

use porthole_explain::whatif::{DrainVerdict, drain_verdict};

use super::whatif::verdict_word;
use crate::support;

#[test]
#[expect(clippy::print_stdout, reason = "the predictions are worth reading even when the test passes")]
fn predictions_agree_with_recorded_drains() {
    let mut cases: Vec<_> =
        fs::read_dir("tests/simulation/drains").unwrap().map(|it| it.unwrap().path()).filter(|it| it.is_dir()).collect();
    cases.sort();
    let (mut total, mut undecided) = (0, 0);
    let (mut wrong, mut reassuring) = (Vec::new(), Vec::new());
    for case in &cases {
        let recorded = fs::read_to_string(case.join("outcome.txt")).unwrap();
        let (node, outcome) = recorded.lines().next().and_then(|it| it.trim().split_once(' ')).expect("a node and an outcome");
        assert!(matches!(outcome, "completes" | "hangs" | "fails"), "{}: {outcome}", case.display());
        for form in ["tables.txt", "objects.txt"] {
            let cluster = support::read(fs::read(case.join(form)).unwrap()).cluster;
            let verdict = drain_verdict(&cluster, node);
            let predicted = verdict_word(&verdict);
            let line = format!("{}/{form}: predicted {predicted}, recorded {outcome}", case.display());
            println!("{line}");
            total += 1;
            let agrees = if let DrainVerdict::CannotTell(commands) = &verdict {
                undecided += 1;
                form == "tables.txt" && !commands.is_empty()
            } else {
                predicted == outcome
            };
            if !agrees {
                if verdict == DrainVerdict::Completes {
                    reassuring.push(line.clone());
                }
                wrong.push(line);
            }
        }
    }
    println!("{} of {total} agree; cannot tell: {undecided}", total - wrong.len());
    assert!(total > 0, "no recorded drains");
    assert!(reassuring.is_empty(), "predicted to complete, but did not: {reassuring:#?}");
    assert!(wrong.len() * 20 <= total, "fewer than 95% agree: {wrong:#?}");
}
