//! Pastes that once got a wrong answer, in `pastes/`. An expectation is `ARGUMENTS + PATTERN` if the program must print a match for that
//! regular expression, and `ARGUMENTS - PATTERN` if it must not. Line breaks in the output count as spaces.

use regex_lite::Regex;

use crate::support::fixture::{Case, Cases};
use crate::support::parallel;
use crate::support::program::{fed, out};
use crate::support::source::files;

fn breach(case: &Case, expectation: &str) -> Option<String> {
    let required = expectation.split_once(" + ");
    let (arguments, pattern) = required.or_else(|| expectation.split_once(" - ")).expect("a sign");
    let printed = out(&fed(&arguments.split(' ').chain(["-"]).collect::<Vec<_>>(), case.input.as_bytes()));
    let printed = printed.split_whitespace().collect::<Vec<_>>().join(" ");
    let is_wrong = printed.is_empty() || Regex::new(pattern).unwrap().is_match(&printed) != required.is_some();
    is_wrong.then(|| format!("{}: {expectation}\n  {printed:.600}", case.name))
}

#[test]
fn every_paste_gets_its_answer() {
    let cases: Vec<Case> = files("tests/terminal/pastes", "txt").into_iter().flat_map(|path| Cases::read(path).cases).collect();
    assert!(!cases.is_empty() && cases.iter().all(|case| !case.expected.is_empty()));
    let checks = cases.iter().flat_map(|case| case.expected.iter().map(move |expectation| (case, expectation)));
    let breaches: Vec<String> = parallel::map(checks, |(case, expectation)| breach(case, expectation)).into_iter().flatten().collect();
    assert!(breaches.is_empty(), "\n{}", breaches.join("\n"));
}
