//! Custom resources: their own status, and the chains between them.

use porthole_diagnose::result::verdict::Verdict;
use porthole_diagnose::result::verdict::Verdict::{Fault, Healthy, NothingJudged};

use crate::support::fixture::Cases;
use crate::support::read;

const READY: &str = "{type: Ready, status: 'True', lastTransitionTime: '2026-03-04T09:00:00Z'}";
const HEALTHY_POD: &str = "$ kubectl get pods -n quay\nNAME   READY   STATUS    RESTARTS   AGE\ndock   1/1     Running   0          9d\n";

/// A status, its verdict beside a healthy pod, and words of the headline.
const STATUSES: &[(&str, Verdict, &str)] = &[
    ("{phase: FailoverComplete}", Healthy, ""),
    ("{phase: UpdateFailed, message: the hook is bent}", Fault, "the hook is bent"),
    ("{phase: Paused, conditions: [{type: Ready, status: 'False'}]}", Healthy, ""),
    ("{phase: Aground}", NothingJudged, "Aground"),
    ("{phase: Ready, hull: {health: HEALTH_WARN, checks: {leak: {message: water in hold 2}}}}", Fault, "water in hold 2"),
    ("{phase: Ready, history: [{phase: Failed}]}", Healthy, ""),
    ("{phase: Ready, hooks: [{healthy: false}]}", NothingJudged, "healthy"),
    ("{phase: Ready, unhealthyHooks: 1}", NothingJudged, "unhealthyHooks"),
    ("{conditions: [READY, {type: Ballast, status: 'True', reason: PumpUnreachable}]}", NothingJudged, "Ballast"),
    (
        "{conditions: [READY, {type: HookReady, status: 'False', reason: Waiting, lastTransitionTime: '2026-03-04T09:00:00Z'}]}",
        NothingJudged,
        "HookReady",
    ),
    ("{errorMessage: the hook is bent}", Fault, "the hook is bent"),
    ("{readyReplicas: 0}", Fault, "0 of 2"),
    ("{readyReplicas: 2}", Healthy, ""),
    ("{instances: [{name: a, replicas: 2, updatedReplicas: 2}], conditions: [{type: RepoReady, status: 'True'}]}", Fault, "0 of 2"),
    ("{instances: [{name: a, replicas: 1, readyReplicas: 1}, {name: b, replicas: 1}]}", Fault, "1 of 2"),
    ("{instances: [{name: a, replicas: 2, readyReplicas: 2}]}", Healthy, ""),
    ("{instances: [{name: a, replicas: 2, running: 2}], conditions: [READY]}", Healthy, ""),
    ("{parents: [{conditions: [{type: Accepted, status: 'True', observedGeneration: 1}]}]}", NothingJudged, "generation 1"),
    ("{parents: [{conditions: [{type: Accepted, status: 'True', observedGeneration: 3}]}]}", Healthy, ""),
    ("{conditions: [{type: Ready, status: 'True', observedGeneration: 1}]}", NothingJudged, ""),
    ("{observedGeneration: 3, conditions: [{type: Ready, status: 'True', observedGeneration: 1}]}", Healthy, ""),
    ("{observedGeneration: 2, conditions: [READY]}", NothingJudged, ""),
    ("{conditions: [READY, {type: Rebalancing, status: 'False', reason: NotRebalancing}]}", Healthy, ""),
    ("{conditions: [READY, {type: NoConflicts, status: 'True'}]}", Healthy, ""),
    ("{conditions: [READY, {type: Ballast, status: 'False', reason: PumpError}]}", NothingJudged, "PumpError"),
    ("{conditions: [READY, {type: SpecError, status: 'True', message: the hook is bent}]}", Fault, "the hook is bent"),
    ("{conditions: [READY, {type: SpecError, status: 'True', lastTransitionTime: '2026-03-02T09:00:00Z'}]}", NothingJudged, ""),
    (
        "{conditions: [{type: Ready, status: 'False', message: see below}, {type: Stalled, status: 'True', message: the hook is bent}]}",
        Fault,
        "the hook is bent",
    ),
    (
        "{conditions: [{type: Ready, status: Unknown, message: hoisting, lastTransitionTime: '2026-03-02T09:00:00Z', lastUpdateTime: '2026-03-04T09:00:00Z'}]}",
        Fault,
        "hoisting",
    ),
];

#[test]
fn a_status_is_judged_by_its_shape() {
    for (status, verdict, words) in STATUSES {
        let diagnosis = read(format!(
            "{HEALTHY_POD}$ kubectl get crane east -n quay -o yaml\napiVersion: example.com/v1\nkind: Crane\n\
            metadata: {{name: east, namespace: quay, generation: 3, creationTimestamp: '2026-03-01T09:00:00Z'}}\nspec: {{replicas: 2}}\nstatus: {}\n",
            status.replace("READY", READY)
        ))
        .diagnosis;
        let headline = diagnosis.headline();
        assert!(
            headline.verdict == *verdict && headline.title.en.contains(words) && diagnosis.incidents.len() <= 1,
            "{status}: {headline:?}"
        );
    }
}

#[test]
fn a_failed_condition_of_a_built_in_kind_rules_out_the_all_clear() {
    for (reason, verdict) in [("SyncFailed", NothingJudged), ("InsufficientPods", Healthy)] {
        let report = read(format!(
            "{HEALTHY_POD}$ kubectl get pdb dock -n quay -o yaml\napiVersion: policy/v1\nkind: PodDisruptionBudget\n\
            metadata: {{name: dock, namespace: quay}}\nstatus: {{conditions: [{{type: DisruptionAllowed, status: 'False', reason: {reason}}}]}}\n"
        ));
        assert_eq!(report.diagnosis.headline().verdict, verdict, "{reason}");
    }
}

/// Each expectation is an incident: the names of its objects, the cause first.
#[test]
fn a_chain_is_one_incident() {
    for case in Cases::read("tests/diagnosis/operators/chains.txt").cases {
        let diagnosis = read(&case.input).diagnosis;
        let name = |at: usize| diagnosis.findings[at].subject.name.as_str();
        let chains: Vec<String> =
            diagnosis.incidents.iter().map(|incident| incident.findings().map(name).collect::<Vec<_>>().join(" > ")).collect();
        assert_eq!(chains, case.expected, "{}", case.name);
    }
}
