//! Newest wins: an object of any kind, printed twice in any two forms, has the state of the newer output. Its manifest changes nothing.

use super::*;
use crate::support::fixture::{Case, Cases};

/// The outputs of one object. `‹good|bad›` stands for its two states.
fn outputs(case: &Case, is_broken: bool) -> Vec<String> {
    let choose = |piece: &str| match piece.split_once('›') {
        Some((both, rest)) => [both.split('|').nth(usize::from(is_broken)).unwrap(), rest].concat(),
        None => piece.to_owned(),
    };
    let text: String = case.input.split('‹').map(choose).collect();
    text.split("$ ").skip(1).map(|output| format!("$ {output}")).collect()
}

#[test]
fn the_newer_output_decides_in_every_pair_of_forms() {
    let Cases { preamble, cases } = Cases::read("tests/diagnosis/laws/newest_wins.txt");
    let has_incident = |text: &str| !diagnose(&[&format!("{preamble}{text}")]).incidents.is_empty();
    let mut breaches = Vec::new();
    for (case, is_broken) in cases.iter().flat_map(|case| [(case, false), (case, true)]) {
        let sound = outputs(case, false).pop().unwrap();
        let declared =
            sound.lines().skip(1).take_while(|line| !line.starts_with("status:")).filter(|line| !line.contains("creationTimestamp"));
        let manifest = format!("$ cat object.yaml\n{}\n", declared.collect::<Vec<_>>().join("\n"));
        for newer in outputs(case, is_broken) {
            let pairs = outputs(case, !is_broken).into_iter().map(|older| older + &newer);
            for text in pairs.chain([newer.clone(), newer.clone() + &manifest]).filter(|text| has_incident(text) != is_broken) {
                breaches.push(format!("broken {is_broken}: {:?}", text.lines().filter(|line| line.starts_with('$')).collect::<Vec<_>>()));
            }
        }
    }
    assert!(breaches.is_empty(), "\n{}", breaches.join("\n"));
}

#[test]
fn recovery_of_any_kind_is_stated_with_its_proof() {
    let Cases { preamble, cases } = Cases::read("tests/diagnosis/laws/newest_wins.txt");
    let mut unstated = Vec::new();
    for case in cases {
        for (bad, good) in outputs(&case, true).into_iter().zip(outputs(&case, false)) {
            let diagnosis = diagnose(&[&format!("{preamble}{bad}{good}")]);
            let has_proof = diagnosis.findings.iter().any(|note| note.rule == "fault-over" && note.evidence.iter().count() >= 2);
            if !has_proof || !diagnosis.headline().title.en.starts_with("Resolved: ") {
                unstated.push(format!("{}: {}", good.lines().next().unwrap(), diagnosis.headline().title.en));
            }
        }
    }
    assert!(unstated.is_empty(), "\n{}", unstated.join("\n"));
}

#[test]
fn a_fault_stands_where_the_order_is_unknown() {
    for case in Cases::read("tests/diagnosis/laws/newest_wins.txt").cases {
        let [good, bad] = [false, true].map(|is_broken| outputs(&case, is_broken).remove(0));
        assert!(!diagnose(&[&good, &bad]).incidents.is_empty() && !diagnose(&[&bad, &good]).incidents.is_empty(), "{}", case.name);
    }
}
