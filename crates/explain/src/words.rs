//! Display names for the core's enums, and durations in words.

use porthole_base::i18n::{Phrase, Text, thousands};
use porthole_base::{phrase, text};
use porthole_model::component::Role;
use porthole_model::moment::MomentKind;
use porthole_model::part::Section;

/// A component's role in the cluster.
pub(crate) const fn role(role: Role) -> Text {
    match role {
        Role::ApiServer => text!("API server", "API Server"),
        Role::Etcd => text!("cluster database", "集群数据库"),
        Role::ControllerManager => text!("controllers", "控制器"),
        Role::Scheduler => text!("scheduling", "调度"),
        Role::CloudControllerManager => text!("cloud integration", "云平台对接"),
        Role::KubeProxy => text!("Service network", "Service 网络"),
        Role::Cni => text!("pod network", "Pod 网络"),
        Role::CniController => text!("CNI controller", "管理 Pod 网络"),
        Role::Dns => text!("cluster DNS", "集群 DNS"),
        Role::Metrics => text!("metrics", "指标"),
        Role::Storage => text!("storage", "存储"),
        Role::Ingress => text!("ingress", "入口流量"),
        Role::LoadBalancer => text!("load balancing", "负载均衡"),
        Role::Mesh => text!("service mesh", "服务网格"),
        Role::Monitoring => text!("monitoring", "监控"),
        Role::Logging => text!("logging", "日志"),
        Role::Delivery => text!("delivery", "持续交付"),
        Role::Security => text!("security", "安全"),
        Role::Autoscaling => text!("autoscaling", "自动扩缩"),
        Role::Management => text!("management", "管理"),
        Role::AddOn => text!("add-on", "附加组件"),
    }
}

/// A section of the picture.
pub(crate) const fn section(section: Section) -> Text {
    match section {
        Section::ControlPlane => text!("Control plane", "控制平面"),
        Section::EveryNode => text!("On every node", "每个节点都有"),
        Section::Workloads => text!("Other pods", "其他 Pod"),
        Section::ClusterServices => text!("Services and apps", "服务与应用"),
    }
}

/// The name of something that happened, for a list.
pub fn happened(what: &MomentKind) -> Phrase {
    match what {
        MomentKind::Event(reason) => Phrase::untranslated(reason),
        MomentKind::Created => phrase!("created", "创建"),
        MomentKind::Deleted => phrase!("deletion requested", "请求删除"),
        MomentKind::Restarted => phrase!("last restart", "最近一次重启"),
        MomentKind::Started(name) => phrase!("{name} started", "{name} 启动", name = name),
        MomentKind::Ended(name, why) => phrase!("{name} exited: {why}", "{name} 退出：{why}", name = name, why = why),
        MomentKind::Condition(kind, status) => phrase!("{kind} became {status}", "{kind} 变为 {status}", kind = kind, status = status),
        MomentKind::Changed(field) => phrase!("{field} changed", "{field} 有变化", field = field),
        MomentKind::Log(_) => phrase!("warnings or errors logged", "日志中有警告或错误"),
        MomentKind::Renewed => phrase!("last lease renewal", "最后一次续约"),
    }
}

const MINUTE: i64 = 60;
const HOUR: i64 = 60 * MINUTE;
const DAY: i64 = 24 * HOUR;

/// A duration in a unit that fits it: `33 days`, `33 天`.
pub fn span_of(secs: i64) -> Phrase {
    let secs = secs.max(0);
    let rounded = |unit: i64| (secs + unit / 2) / unit;
    if secs < 90 {
        return phrase!("{n} s", "{n} 秒", n = secs);
    }
    if secs < 90 * MINUTE {
        return phrase!("{n} min", "{n} 分钟", n = rounded(MINUTE));
    }
    if secs < 2 * DAY {
        return phrase!("{n} h", "{n} 小时", n = rounded(HOUR));
    }
    phrase!("{n} days", "{n} 天", n = thousands((secs / DAY).unsigned_abs()))
}

/// How long ago something happened: `2 min ago`, `2 分钟前`.
pub fn ago(secs: i64) -> Phrase {
    let span = span_of(secs);
    phrase_of(format!("{} ago", span.en), format!("{}前", span.zh))
}

/// A phrase from two finished texts.
pub(super) fn phrase_of(en: String, zh: String) -> Phrase {
    Phrase { en, zh }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prose;

    #[test]
    fn durations_in_the_largest_unit_that_tells() {
        for (secs, en, zh) in [
            (5, "5 s", "5 秒"),
            (118, "2 min", "2 分钟"),
            (600, "10 min", "10 分钟"),
            (3 * 3600, "3 h", "3 小时"),
            (33 * 86_400, "33 days", "33 天"),
            (-4, "0 s", "0 秒"),
        ] {
            assert_eq!((span_of(secs).en.as_str(), span_of(secs).zh.as_str()), (en, zh), "{secs}");
        }
        assert_eq!((ago(118).en.as_str(), ago(118).zh.as_str()), ("2 min ago", "2 分钟前"));
    }

    #[test]
    fn every_word_is_there_in_both_languages() {
        let sections = [Section::ControlPlane, Section::EveryNode, Section::Workloads, Section::ClusterServices].map(section);
        for word in sections.into_iter().chain([role(Role::Cni), role(Role::Scheduler)]) {
            prose::check(word.en(), word.en(), word.zh());
        }
    }
}
