//! Namesakes: renaming one of two workloads that share a name but not a kind changes no verdict.

use super::*;

/// For a Deployment, a `CronJob`, a DaemonSet, a StatefulSet and bare pods: the end of a pod's name, and that of its successor.
const ENDS: [[&str; 2]; 5] = [
    ["7d9c6b5f4-q4w8z", "6b7c9d8f5-m7n4p"],
    ["29876540-x2k8q", "29876598-z4k8q"],
    ["h3n5b", "k2x7p"],
    ["0", "0"],
    ["29876545", "29876599"],
];
const STATES: [&str; 5] = [
    "0/1     CrashLoopBackOff   9 (40s ago)",
    "0/1     ImagePullBackOff   0          ",
    "0/1     Error              0          ",
    "0/1     Completed          0          ",
    "1/1     Running            0          ",
];

/// The state of a workload's pod in the first list, and that of its successor in the second, if there is one.
type Course = (usize, Option<usize>);

fn two_lists(workloads: [(&str, usize, Course); 2]) -> String {
    let mut text = String::new();
    for (round, [age, of_web]) in [["25m", "3h10m"], ["20m", "3h40m"]].into_iter().enumerate() {
        text += "$ kubectl get pods -n shop\nNAME                     READY   STATUS             RESTARTS      AGE\n";
        for (name, kind, (first, second)) in workloads {
            if let Some(state) = [Some(first), second][round] {
                text += &format!("{:<25}{}   {age}\n", format!("{name}-{}", ENDS[kind][round]), STATES[state]);
            }
        }
        text += &format!("web-5c8d7f9b64-k2x7q     {}   {of_web}\n", STATES[4]);
    }
    text
}

/// The verdict, and the state and pod of every incident.
fn verdicts(text: &str) -> Vec<String> {
    let diagnosis = diagnose(&[text]);
    let past = diagnosis.findings.iter().filter(|finding| finding.rule == "fault-over");
    let state = |title: &str| title.split(':').next().unwrap().to_owned();
    let mut all: Vec<String> =
        past.map(|note| format!("{} {}", state(&note.title.en), note.subject)).chain(incidents(&diagnosis)).collect();
    all = all.iter().map(|line| line.replace("result", "report")).collect();
    all.sort();
    all.push(Verdict::from_diagnosis(&diagnosis).id().to_owned());
    all
}

#[test]
fn a_workload_of_another_kind_with_the_same_name_is_a_stranger() {
    let mut pairs = Vec::new();
    for (one, other) in (0..ENDS.len()).flat_map(|one| (0..ENDS.len()).map(move |other| (one, other))).filter(|(one, other)| one != other) {
        pairs.extend((0..20).map(|_| (format!("{} and {}", ENDS[one][0], ENDS[other][0]), format!("{one}{other}"))));
    }
    let course = || (0..STATES.len(), proptest::option::of(0..STATES.len()));
    check(&pairs, (course(), course()), |kinds, (own, its)| {
        let [one, other] = [0, 1].map(|at| kinds[at..=at].parse().unwrap());
        let [same, renamed] = ["report", "result"].map(|name| two_lists([("report", one, own), (name, other, its)]));
        (verdicts(&same) != verdicts(&renamed)).then(|| format!("{:?}, but renamed {:?}\n{same}", verdicts(&same), verdicts(&renamed)))
    });
}
