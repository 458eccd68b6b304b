//! A StatefulSet was changed, but waits for a failing pod of the old revision before it replaces any.
//! Source: kubernetes.io, "Forced rollback" on the page about StatefulSet.

use porthole_model::query::pods::pod_line;

use crate::families::wiring::SAME_WORKLOAD;
use crate::prelude::*;
use crate::texts::rules_sts_stale_revision as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get sts,pods -o yaml",
    depth: Depth::Cause,
    phases: &[Phase::Pull, Phase::Configure, Phase::Run],
    site: &[Site::Pod],
    check: |input| input.others_of(&Kind::StatefulSet).filter_map(|set| finding(input, set)).collect(),
    explains: &[
        Consequence::new("exit-137-oom", SAME_WORKLOAD),
        Consequence::new("db-config-wrong", SAME_WORKLOAD),
        Consequence::new("program-gives-up", SAME_WORKLOAD),
    ],
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, set: &Other) -> Option<Candidate> {
    let (wanted, spec) = (set.at("status.updateRevision")?, cluster.graph.spec(&set.id)?);
    // With `OnDelete` or a partition, old pods are kept on purpose.
    let strategy = spec.root.at("spec.updateStrategy").filter(|it| it.text_at("type") == Some("RollingUpdate"))?;
    if strategy.text_at("rollingUpdate.partition").is_some_and(|it| it != "0") {
        return None;
    }
    let is_old = |pod: &Pod| pod.labels.get("controller-revision-hash").is_some_and(|it| *it != wanted.value);
    let pods: Vec<&Pod> = cluster.graph.pods_of(cluster, spec).collect();
    // If a pod of the new revision fails too, the change has not fixed the fault.
    if pods.iter().any(|pod| !is_old(pod) && pod.is_ready() == Some(false)) {
        return None;
    }
    let pod = pods.into_iter().find(|pod| is_old(pod) && pod.deleted.is_none() && pod.state().is_failing())?;
    let (name, of) = (pod.id.name.as_str(), namespace_flag(&pod.id));
    Some(
        Candidate::critical(say!(title, name, set = set.id.name))
            .about(&pod.id)
            .also(vec![set.id.clone()])
            .why(say!(why, name))
            .fix(say!(fix, name))
            .fix_commands(&pod.id, command!("kubectl delete pod{of} {name}", of, name))
            .run(command!("kubectl rollout history{of} statefulset/{set}", of, set = set.id.name).suggest(say!(shows)))
            .proof(Proof::new(wanted.span, say!(note_revision)).and(pod_line(pod), say!(note_pod))),
    )
}
