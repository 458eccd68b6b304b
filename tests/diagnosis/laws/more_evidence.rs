//! More evidence: an output that shows no new fault, or the manifest of a healthy object, creates no incident and loses no cause.

use porthole_model::pod::Pod;

use super::*;
use crate::support::read;

/// `kubectl describe` omits the message of a waiting container.
fn description(reason: &str) -> String {
    format!(
        "$ kubectl describe pod dock-0\nName:         dock-0\nNamespace:    quay\nStatus:       Pending\nContainers:\n  dock:\n    \
        Image:          dock:1\n    State:          Waiting\n      Reason:       {reason}\n    Ready:          False\nEvents:       <none>\n"
    )
}

fn headlines(text: &str) -> Vec<String> {
    diagnose(&[text]).incidents.into_iter().map(|incident| incident.headline.en).collect()
}

#[test]
fn a_description_of_the_same_state_loses_no_cause() {
    let reasons = select(&["ImagePullBackOff", "CreateContainerConfigError", "CreateContainerError"][..]);
    let messages: Vec<_> = samples().into_iter().step_by(7).collect();
    check(&messages, (reasons, any::<bool>()), |message, (reason, is_first)| {
        let status = serde_json::json!({"name": "dock", "ready": false, "state": {"waiting": {"reason": reason, "message": message}}});
        let object = format!(
            "$ kubectl get pod dock-0 -o yaml\napiVersion: v1\nkind: Pod\nmetadata:\n  name: dock-0\n  namespace: quay\n\
            spec:\n  containers: [{{name: dock, image: 'dock:1'}}]\nstatus:\n  phase: Pending\n  containerStatuses:\n  - {status}\n"
        );
        let described = description(reason);
        let (alone, both) = (headlines(&object), headlines(&if is_first { described + &object } else { object.clone() + &described }));
        let keeps_causes = alone.iter().zip(&both).all(|(before, after)| before.split(": ").all(|cause| after.contains(cause)));
        (alone.len() != both.len() || !keeps_causes).then(|| format!("{alone:?} became {both:?}"))
    });
}

#[test]
fn the_manifest_of_a_healthy_pod_changes_no_incident() {
    let endings = select(&["", "status: {}\n", "status:\n", "  uid: 7f3a\nstatus: {}\n"][..]);
    check(&faults(), (endings, any::<bool>()), |text, (ending, is_same_file)| {
        let report = read(text);
        let is_blamed = |pod: &Pod| report.diagnosis.findings.iter().any(|finding| finding.objects().any(|id| *id == pod.id));
        let pod = report.cluster.pods.values().find(|pod| pod.merely_runs() && pod.labels.is_empty() && !is_blamed(pod))?;
        let manifest = format!(
            "$ cat pod.yaml\napiVersion: v1\nkind: Pod\nspec:\n  containers: [{{name: main, image: 'main:1'}}]\n\
            metadata:\n  name: {}\n  namespace: {}\n{ending}",
            pod.id.name,
            pod.id.namespace.as_ref()?
        );
        let both = if is_same_file { diagnose(&[&format!("{text}\n{manifest}")]) } else { diagnose(&[text, &manifest]) };
        let (alone, both) = (incidents(&report.diagnosis), incidents(&both));
        (alone != both).then(|| format!("{alone:?} became {both:?} with {ending:?}"))
    });
}
