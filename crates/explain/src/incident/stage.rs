//! The stages of a pod's startup.

use porthole_diagnose::result::finding::Finding;
use porthole_diagnose::result::finding::StartStep;
use porthole_model::object_ref::ObjectRef;

/// Ordered as the stages happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// The API server has accepted the pod.
    Accepted,
    /// The pod is assigned to a node.
    Scheduled,
    /// Its volumes are mounted.
    Volumes,
    /// Its sandbox exists and has an IP address.
    Network,
    /// Its init containers have succeeded.
    Init,
    /// The image is on the node.
    Image,
    /// The container is created.
    Configured,
    /// The container is running.
    Started,
    /// The container neither exits nor is killed.
    StaysUp,
    /// The pod is ready for traffic.
    Ready,
}

/// The stage at which a finding says that one of its pods fails.
pub fn failed_stage(finding: &Finding, pod: &ObjectRef) -> Option<Stage> {
    let is_alike = finding.subject.workload() == pod.workload() && finding.objects().any(|id| id == pod);
    Some(match finding.failed_step().filter(|_| is_alike)? {
        StartStep::Schedule => Stage::Scheduled,
        StartStep::Mount => Stage::Volumes,
        StartStep::Sandbox => Stage::Network,
        StartStep::Pull => Stage::Image,
        StartStep::Configure => Stage::Configured,
        StartStep::Start => Stage::Started,
    })
}
