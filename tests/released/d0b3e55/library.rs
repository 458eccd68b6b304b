//! A program against the library as it was at d0b3e55. Modules may move, as long as these paths still lead there.

use porthole::compare::compare;
use porthole::drill::Drill;
use porthole::drill::make::make;
use porthole::i18n::Lang;
use porthole::meanings::{Circumstances, find};
use porthole::session::Session;
use porthole::whatif::course;
use porthole::whatif::failure::{Failure, What};
use porthole::whatif::ranking::single_points;

const BEFORE: &str = "$ kubectl get nodes
NAME     STATUS   ROLES           AGE   VERSION
cp-1     Ready    control-plane   90d   v1.34.1
work-1   Ready    <none>          90d   v1.34.1
$ kubectl get pods -n shop -o wide
NAME                   READY   STATUS             RESTARTS      AGE   IP           NODE     NOMINATED NODE   READINESS GATES
web-7d4b9c6f5-x2x4z    1/1     Running            0             5d    10.244.1.4   work-1   <none>           <none>
api-5c9d8b7f6-q8xwz    0/1     CrashLoopBackOff   61 (2m ago)   5h    10.244.1.5   work-1   <none>           <none>
";

fn session(text: &str) -> Session {
    let mut session = Session::default();
    session.add("outputs.txt", text.as_bytes().to_vec());
    session
}

#[test]
fn a_program_that_looks_up_compares_simulates_and_makes_a_drill_still_works() {
    let meaning = find("dial tcp: lookup db.shop.svc on 10.96.0.10:53: no such host", Circumstances::default()).expect("a known message");
    assert_eq!(meaning.slot("host").as_deref(), Some("db.shop.svc"));

    let mut first = session(BEFORE);
    let before = first.analyze();
    let after = session(&BEFORE.replace("0/1     CrashLoopBackOff", "1/1     Running         ")).analyze();
    let comparison = compare(&before, &after, false);
    assert!(!comparison.differences.is_empty() && !comparison.headline.get(Lang::Zh).is_empty());

    let _ = course(&before.cluster, &[Failure::new(What::Power, "work-1")]);
    assert!(!single_points(&before.cluster).0.is_empty());

    let link = make(&first, &before, false).link();
    assert!(Drill::of_link(&link).is_ok_and(|drill| !drill.texts.is_empty()));
}
