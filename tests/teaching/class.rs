//! The length of the class, and its agreement with the diagnosis and the homework.

use std::collections::BTreeSet;

use porthole_model::part::PartId;
use porthole_teach::lesson::short_class::short_class;
use porthole_teach::lesson::{every_question, steps};

use super::lesson::right;
use crate::support::read;
use crate::support::seed::{SEED, report};

/// A practice cluster, and what the last step of its request says if the request is blocked. No incident here blocks the command.
const REQUESTS: [(&str, Option<&str>); 10] = [
    ("florist", Some("targets port 8000")),
    ("museum", Some("matches no pods")),
    ("library", Some("Ingress library/catalogue points to")),
    ("bakery", Some("crash-looping")),
    ("harbour", Some("Node shed-4")),
    ("toy-shop", Some("Cluster DNS is down")),
    ("university", None),
    ("theatre", None),
    ("town-hall", None),
    ("zoo", None),
];

#[test]
fn a_path_stops_at_an_incident_that_blocks_it_and_at_no_other() {
    for (name, expected) in REQUESTS {
        let steps = steps(&read(std::fs::read_to_string(format!("gallery/{name}/outputs.txt")).unwrap()));
        let stop = |id: &str| {
            let last = steps.iter().find(|step| step.id == id).unwrap().covered.last().unwrap();
            last.text.en.split_once("The path stops here.").map(|(_, why)| why.to_owned())
        };
        assert_eq!(stop("follow-command"), None, "{name}");
        let why = stop("follow-request");
        assert_eq!(why.is_some(), expected.is_some(), "{name}: {why:?}");
        assert!(why.iter().zip(expected).all(|(why, words)| why.contains(words)), "{name}: {why:?}");
    }
}

#[test]
fn the_course_is_a_class_of_45_minutes() {
    let steps = steps(&report(&SEED));
    let short = short_class(&steps);
    assert_eq!(steps.iter().filter(|it| short.contains(&it.id.as_str())).map(|it| it.notes.minutes).sum::<u32>(), 45);
    let course = "pod-and-node two-halves four-commands node-roles control-plane-taint node-status node-version kube-system what-is-broken \
        pod-list kube-apiserver why-kubectl-answers etcd kube-controller-manager kube-scheduler kube-proxy cni cluster-info flags \
        incident homework";
    assert_eq!(short.join(" "), course);
    let asked: BTreeSet<&str> = steps.iter().map(|it| it.notes.ask.en.as_str()).collect();
    assert_eq!(asked.len(), steps.len(), "each step opens with a question of its own");
    let last = steps.last().unwrap();
    let answers: Vec<&str> = last.covered.iter().map(|it| it.text.en.as_str()).collect();
    assert_eq!(
        answers,
        ["1. Its container keeps running, and the Pod reappears", "2. The kubelet is waiting before it restarts the container"]
    );
}

#[test]
fn the_homework_and_the_class_switch_off_the_same_node() {
    let report = report(&SEED);
    let questions = every_question(&report, 0);
    let class = steps(&report).into_iter().find(|it| it.id == "failure").unwrap();
    let PartId::Node(node) = &class.lost[0] else { panic!("{:?}", class.lost) };
    assert_eq!(class.course.unwrap().loss.grave, 3, "all writes fail");
    assert!(questions.iter().any(|it| it.id == "takeover" && it.ask.en.contains(node)));
    assert_eq!(right(&questions, "takeover"), Some("Until the node is back"));

    let repaired = |file: &str| std::fs::read_to_string(format!("crates/teach/src/examples/lesson-mended/{file}.txt")).unwrap();
    let healthy = read(["get-nodes-wide", "get-pods-kube-system"].map(repaired).join("\n"));
    assert_eq!(right(&every_question(&healthy, 0), "takeover"), Some("About 15 seconds"));
}
