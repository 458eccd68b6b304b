//! What a pod that cannot start waits for, if the text does not have that object.

use porthole_base::i18n::Text;
use porthole_base::kind::Kind;
use porthole_base::pod_status::PodState;
use porthole_base::text;
use porthole_diagnose::result::finding::{Finding, StartStep};
use porthole_model::cluster::Cluster;
use porthole_model::identity::WorkloadId;
use porthole_model::pod::Pod;
use porthole_model::query::pods::pod_status;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Wait {
    Scheduler,
    Volumes,
    Registry,
    Settings,
}

impl Wait {
    pub const ALL: [Self; 4] = [Self::Scheduler, Self::Volumes, Self::Registry, Self::Settings];

    /// The waits of a pod with this finding, each with whether the text shows it. Otherwise it is only the usual reason.
    pub fn of(cluster: &Cluster, pod: &Pod, finding: &Finding) -> Vec<(Self, bool)> {
        let (status, step) = (pod_status(pod).trim_start_matches("Init:"), finding.failed_step());
        let lacks_cause = finding.is_bare_symptom() || !finding.is_root();
        let mut waits = Vec::new();
        match pod.state() {
            PodState::Pending if pod.node_name().is_none() && status != "SchedulingGated" => {
                waits.push((Self::Scheduler, !lacks_cause));
                let is_stateful = WorkloadId::around(pod).kind() == Some(&Kind::StatefulSet);
                if lacks_cause && is_stateful && cluster.others_of(&Kind::PersistentVolumeClaim).next().is_none() {
                    waits.push((Self::Volumes, false));
                }
            }
            PodState::CannotPull if !matches!(status, "InvalidImageName" | "ErrImageNeverPull") => waits.push((Self::Registry, true)),
            PodState::CannotConfigure if status == "CreateContainerConfigError" && lacks_cause => waits.push((Self::Settings, false)),
            PodState::Creating if step == Some(StartStep::Mount) => waits.push((Self::Volumes, true)),
            PodState::Creating if step == Some(StartStep::Pull) => waits.push((Self::Registry, true)),
            _ => {}
        }
        waits
    }

    /// The id of its component.
    pub const fn product(self) -> &'static str {
        match self {
            Self::Scheduler => "kube-scheduler",
            Self::Volumes => "storage",
            Self::Registry => "registry",
            Self::Settings => "configmap",
        }
    }

    pub const fn name(self) -> Text {
        match self {
            Self::Scheduler => text!("Scheduler", "调度器"),
            Self::Volumes => text!("Volumes", "存储卷"),
            Self::Registry => text!("Image registry", "镜像仓库"),
            Self::Settings => text!("Settings", "配置"),
        }
    }

    /// A few words for its card.
    pub const fn detail(self) -> Text {
        match self {
            Self::Scheduler => text!("chooses a node", "负责选择节点"),
            Self::Volumes => text!("not shown", "未展示"),
            Self::Registry => text!("holds the images", "存放镜像"),
            Self::Settings => text!("ConfigMap or Secret", "ConfigMap 或 Secret"),
        }
    }

    /// Why pods wait for it.
    pub const fn reason(self) -> Text {
        match self {
            Self::Scheduler => text!(
                "A pod stays Pending until the scheduler finds a node that meets its requests and constraints.",
                "在调度器找到满足其资源请求和约束的节点之前，Pod 会一直处于 Pending。"
            ),
            Self::Volumes => text!(
                "A pod cannot start until its claims are bound and its volumes are mounted. The pods of a StatefulSet usually have a claim each.",
                "PVC 绑定且存储卷挂载之后，Pod 才能启动。StatefulSet 的每个 Pod 通常各有一个 PVC。"
            ),
            Self::Registry => text!(
                "A container cannot start until its node has pulled the image from the registry.",
                "节点从镜像仓库拉取到镜像之后，容器才能启动。"
            ),
            Self::Settings => text!(
                "`CreateContainerConfigError` usually means that a ConfigMap, a Secret or one of their keys is missing. A container that must not run as root can get it too.",
                "`CreateContainerConfigError` 通常表示缺少 ConfigMap、Secret 或其中的某个键。禁止以 root 运行的容器也可能出现此状态。"
            ),
        }
    }
}
