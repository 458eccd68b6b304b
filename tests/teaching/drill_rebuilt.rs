//! A drill answers ordinary commands from objects that were pasted in another form.

use std::collections::BTreeSet;
use std::fs::{File, read_to_string};

use flate2::read::GzDecoder;
use porthole_teach::drill::Drill;
use porthole_teach::drill::answer::Outcome;
use porthole_teach::drill::kubectl::Kubectl;
use porthole_teach::gallery::story;
use regex_lite::Regex;

use crate::support;

const RECORDED: [&str; 3] = ["florist", "pharmacy", "toy-shop"];

fn kubectl(outputs: &str) -> Kubectl {
    Kubectl::new(&Drill::new(&[("outputs.txt", outputs)], None, None).texts)
}

#[test]
fn a_recorded_drill_answers_what_a_learner_types() {
    for name in RECORDED {
        let kubectl = kubectl(&read_to_string(format!("gallery/{name}/outputs.txt")).unwrap());
        let pod = &kubectl.report().cluster.pods.keys().find(|id| id.name.starts_with("api-")).unwrap().name;
        let is_unanswered = |command: &&str| {
            let answer = kubectl.run(&command.replace("POD", pod));
            answer.outcome != Outcome::Shown || answer.note.en.contains("`?`")
        };
        let unanswered: Vec<&str> = include_str!("drill_rebuilt/learner.txt").lines().filter(is_unanswered).collect();
        assert_eq!(unanswered, ["kubectl get secrets", "kubectl top pods", "kubectl exec POD -- env"], "{name}");
    }
}

#[test]
fn a_recorded_drill_has_one_right_repair_and_no_incident_after_it() {
    for name in RECORDED {
        let read = |file: &str| read_to_string(format!("gallery/{name}/{file}.txt")).unwrap();
        assert_eq!(story(name, &read("story"), "").unwrap().repairs.iter().filter(|(_, is_right)| *is_right).count(), 1, "{name}");
        assert_eq!(support::read(read("repaired")).diagnosis.incidents, [], "{name}");
    }
}

/// Both files are from the lab's kubectl 1.34, seconds apart. Ages and widths are ignored, and a description may lack lines.
#[test]
fn real_kubectl_prints_every_rebuilt_line() {
    let read = |name: &str| {
        std::io::read_to_string(GzDecoder::new(File::open(format!("tests/teaching/drill_rebuilt/{name}.txt.gz")).unwrap())).unwrap()
    };
    let ignored = Regex::new(r"\b(\d+m)?\d+[sm] ago|  (\d+m)?\d+[sm]\b| \((x\d|an? )[^)]*\)").unwrap();
    let lines = |text: &str| -> BTreeSet<String> {
        ignored
            .replace_all(&format!("\n{text}").replace('\n', "\n  "), "")
            .lines()
            .map(|line| line.split_whitespace().collect::<Vec<_>>().join(" "))
            .collect()
    };
    let (kubectl, printed) = (kubectl(&read("lab-objects")), read("lab-printed"));
    let mut wrong = Vec::new();
    for (command, real) in printed.split("$ ").filter_map(|output| output.split_once('\n')) {
        let answer = kubectl.run(command);
        let (real, rebuilt) = (lines(real), lines(&answer.text()));
        assert!(answer.note.en.starts_with("Rebuilt") && 3 * rebuilt.len() > real.len(), "{command}: {answer:?}");
        wrong.extend(rebuilt.difference(&real).map(|line| format!("{command}: {line}\n")));
    }
    // kubectl warns on standard error, and folds long lines of YAML. The drill leaves out the column SECRETS of service accounts.
    wrong.retain(|line| !["Warning: v1 Endpoints", "- while sleep", "get serviceaccounts"].iter().any(|known| line.contains(known)));
    assert!(wrong.is_empty(), "\n{}", wrong.concat());
}
