//! Takes the colour from a workload that is not ready but belongs to no incident. Beside a fault, amber would make it look like an effect.

use porthole_base::kind::Kind;
use porthole_diagnose::result::finding::Severity;
use porthole_model::object_ref::ObjectRef;

use crate::diagram::focus::Focus;
use crate::health::Ranked;
use crate::scene::{Health, Scene};

pub(super) fn make_neutral(scene: &mut Scene, report: &Ranked<'_>, focus: &Focus<'_>) {
    let Some(incident) = focus.incident else { return };
    let has_alarm = |id: &ObjectRef| report.findings_about(id).any(|finding| finding.severity > Severity::Info);
    let is_involved = |id: &ObjectRef| id.kind == Kind::Node || has_alarm(id) || incident.affected.contains(id);
    let is_unready = |id: &ObjectRef| report.cluster.pods.get(id).is_some_and(|pod| pod.is_well() == Some(false));
    for part in scene.parts.iter_mut().filter(|part| part.health == Health::Look && part.is_card() && !part.is_fold()) {
        let is_unexplained = part.letter.is_none() && focus.rank_of(&part.id, &part.objects).is_none();
        if is_unexplained && part.objects.iter().any(is_unready) && !part.objects.iter().any(is_involved) {
            part.health = Health::Unknown;
        }
    }
}
