//! Says how a failing pod differs from what works. A difference is the cause only if the error points at it.

use porthole_model::comparison::{Baseline, Comparer};
use porthole_model::identity::WorkloadId;
use porthole_model::rollout::template::Difference;

use crate::advise::change::{blamed, list, name_of, shown_values};
use crate::advise::settled::Settled;
use crate::prelude::*;
use crate::texts::advise_comparison as texts;

pub(super) fn add(input: &Input<'_>, comparer: &Comparer<'_, '_>, pod: &Pod, root: &mut Candidate) {
    for mut comparison in comparer.compare(pod) {
        // Admission adds such fields to every pod of many clusters, so they count only if the error points at them.
        let is_routine = |difference: &Difference<'_>| {
            let is_intention = !matches!(comparison.baseline, Baseline::Sibling(_) | Baseline::Revision(_));
            is_intention && difference.before.is_empty() && !difference.field.starts_with("resources.limits.")
        };
        let is_blamed = |difference: &Difference<'_>| blamed(input, root, comparison.template, std::slice::from_ref(difference)).is_some();
        comparison.differences.retain(|difference| !is_routine(difference) || is_blamed(difference));
        if comparison.differences.is_empty() {
            continue;
        }
        let (baseline, changes) = (name(comparison.baseline), list(&comparison.differences, describe));
        let fact = say!(differs, baseline, changes);
        // An added security setting is a policy, which the workload has to meet.
        let is_policy = |difference: &&Difference<'_>| is_routine(difference) && difference.field.starts_with("securityContext.");
        let may_be_older = matches!(comparison.baseline, Baseline::CurrentTemplate(_)) && has_other_revision(input, pod);
        let cause = blamed(input, root, comparison.template, &comparison.differences);
        match cause.filter(|difference| !is_policy(difference) && !may_be_older) {
            Some(difference) if root.fix_commands.is_none() && root.evidence.edits().is_empty() && !root.is_settled => {
                settle(root, comparison.baseline, difference, fact);
            }
            _ => root.why = root.why.then(&fact),
        }
    }
}

fn has_other_revision(cluster: &Cluster, pod: &Pod) -> bool {
    WorkloadId::of_replica(pod).replicas(cluster).any(|other| other.revision() != pod.revision())
}

fn settle(root: &mut Candidate, baseline: Baseline<'_>, difference: &Difference<'_>, fact: Wording) {
    let (field, of) = (name_of(difference), namespace_flag(&root.subject));
    let admission = command!("kubectl get mutatingwebhookconfigurations,limitranges{of}", of).suggest(say!(shows_admission));
    let (fix, next) = match baseline {
        Baseline::OwnTemplate(_) => (say!(fix_admission, field), Some(admission)),
        Baseline::CurrentTemplate(_) => (say!(fix_template, field), Some(admission)),
        Baseline::Manifest(_) => (say!(fix_manifest, field), None),
        Baseline::Sibling(_) | Baseline::Revision(_) => (say!(fix_restore, field, baseline = name(baseline)), None),
    };
    let mut settled = Settled::new(root.why.then(&fact), fix);
    settled.next = next;
    // The line of a value that cannot be shown would show it.
    if difference.values().is_some() {
        settled.lines.extend(difference.after.first().map(|value| (value.span, say!(note_failing))));
        settled.lines.extend(difference.before.first().map(|value| (value.span, name(baseline))));
    }
    settled.apply(root);
}

fn name(baseline: Baseline<'_>) -> Wording {
    match baseline {
        Baseline::Sibling(pod) => say!(sibling, other = pod.id.name),
        Baseline::Revision(number) => say!(revision, number),
        Baseline::OwnTemplate(workload) | Baseline::CurrentTemplate(workload) => say!(template, name = workload.name),
        Baseline::Manifest(workload) => say!(manifest, name = workload.name),
    }
}

fn describe(difference: &Difference<'_>) -> Wording {
    let field = name_of(difference);
    match shown_values(difference) {
        Some([Some(before), Some(after)]) => say!(instead, field, before, after),
        Some([None, Some(after)]) => say!(added, field, after),
        Some([Some(before), None]) => say!(lacking, field, before),
        _ => say!(different, field),
    }
}
