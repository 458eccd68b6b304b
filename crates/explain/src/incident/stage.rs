//! The stages of a pod's startup.

use porthole_base::i18n::Text;
use porthole_base::text;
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

/// Each stage with its name and description.
pub(super) const STAGES: [(Stage, Text, Text); 10] = [
    (
        Stage::Accepted,
        text!("Accepted", "创建"),
        text!("The API server accepts the pod unless a quota or policy rejects it.", "API Server 接受该 Pod，除非配额或策略禁止。"),
    ),
    (
        Stage::Scheduled,
        text!("Scheduled", "调度"),
        text!(
            "The scheduler picks a node that has enough resources and meets the pod's constraints.",
            "调度器寻找资源足够且允许运行该 Pod 的节点。"
        ),
    ),
    (
        Stage::Volumes,
        text!("Volumes", "卷"),
        text!("The kubelet mounts all volumes before creating any container.", "kubelet 先挂载所有卷，然后才创建容器。"),
    ),
    (
        Stage::Network,
        text!("Network", "网络"),
        text!("The runtime creates the pod sandbox, and the network plugin connects it.", "容器运行时创建 Pod 沙箱，由网络插件接入网络。"),
    ),
    (
        Stage::Init,
        text!("Init containers", "Init 容器"),
        text!("Init containers run in order, and each must succeed.", "Init 容器依次运行，每个都必须成功。"),
    ),
    (
        Stage::Image,
        text!("Image", "镜像"),
        text!("The node pulls the image, or uses a cached copy if the pull policy allows.", "节点拉取镜像；拉取策略允许时使用本地缓存。"),
    ),
    (
        Stage::Configured,
        text!("Configured", "配置"),
        text!(
            "The container is created with its environment variables and mounts, including those from ConfigMaps and Secrets.",
            "按配置创建容器：环境变量、挂载，以及引用的 ConfigMap 和 Secret。"
        ),
    ),
    (Stage::Started, text!("Started", "启动"), text!("The runtime starts the container's command.", "容器运行时启动容器的命令。")),
    (
        Stage::StaysUp,
        text!("Stays up", "持续运行"),
        text!(
            "If the container exits, the kubelet restarts it with a growing delay, by default up to 5 minutes.",
            "如果容器退出，kubelet 会将其重启，间隔逐次加长，默认最长 5 分钟。"
        ),
    ),
    (
        Stage::Ready,
        text!("Ready", "就绪"),
        text!(
            "Readiness probes check the container. Services send traffic only to ready pods.",
            "就绪探针检查容器；Service 只把流量转发给已就绪的 Pod。"
        ),
    ),
];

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
