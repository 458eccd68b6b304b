//! The calls that only a log shows, by an address or a name.
//!
//! The logs of each case in `calls/logged.txt` follow the lists of its first case. An expectation `CALLER TARGET` is one call.

use porthole_model::calls::calls;

use crate::support::fixture::Cases;
use crate::support::read;

#[test]
fn each_log_shows_its_calls_and_no_others() {
    let file = Cases::read("tests/input/calls/logged.txt");
    let (first, cases) = file.cases.split_first().unwrap();
    let lists = first.paste();
    for case in cases {
        let report = read(format!("{lists}\n{}", case.paste()));
        let mut found: Vec<String> =
            calls(&report.cluster).iter().map(|(from, to, _)| format!("{} {}", from.workload().1, to.name)).collect();
        if found.is_empty() {
            found.push("none".to_owned());
        }
        assert_eq!(found, case.expected, "{}", case.name);
    }
}
