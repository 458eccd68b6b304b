//! The CSI driver of a volume is not registered with the kubelet of the pod's node.

use porthole_model::object_ref::NODE;

use crate::families::volume_mounts::{MountProblem, Trouble, mount_problems};
use crate::prelude::*;
use crate::texts::rules_csi_node_plugin_missing_on_node as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl get events",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Storage],
    check: |input| mount_problems(input, MountProblem::NoDriver).iter().map(finding).collect(),
    ..Rule::DEFAULT
};

fn finding(trouble: &Trouble<'_>) -> Candidate {
    let name = trouble.id.name.as_str();
    // `… driver name nfs.csi.k8s.io not found in the list of registered CSI drivers`
    let driver = trouble.event.message.split_once("driver name ").and_then(|(_, rest)| rest.split(' ').next()).unwrap_or_default();
    let node = trouble.pod.and_then(|pod| pod.node.as_ref()).map(|it| it.value.as_str());
    let place = node.map_or_else(|| NODE.to_owned(), str::to_owned);
    Candidate::critical(say!(title, name, driver))
        .about(&trouble.id)
        .also(trouble.also.clone())
        .why(say!(why))
        .fix(say!(fix, driver))
        .run(command!("kubectl get csinode {place} -o yaml", place).suggest(say!(shows_drivers_registered)))
        .run(command!("kubectl get pods -A -o wide --field-selector spec.nodeName={place}", place).suggest(say!(shows_driver_pod)))
        .run(command!("kubectl describe pod{of} {name}", of = namespace_flag(&trouble.id), name).suggest(say!(shows_event_recurring)))
        .proof(Proof::new(trouble.event.span, say!(note)))
}
