//! An API server cannot connect to etcd.

use crate::diagnose::families::log_findings;
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An API server cannot connect to its etcd.", "API 服务器连不上它的 etcd。"),
    needs: "kubectl logs -n kube-system kube-apiserver-…",
    check,
    explains: &[Link { effect: "apiserver-crashloop", because: SAME }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut facts = log_findings::current_facts(cluster, "apiserver-etcd-unreachable");
    facts.retain(|it| log_findings::is_from_program(it, "kube-apiserver"));
    // A few attempts fail while both start.
    let Some(first) = facts.first().filter(|_| log_findings::line_count(&facts) >= MIN_LINES) else { return Vec::new() };
    let who = log_findings::log_names(&facts);
    let node = first.name.as_deref().and_then(|it| it.strip_prefix("kube-apiserver-")).unwrap_or("control-plane");
    log_findings::finding(
        cluster,
        &facts,
        Finding::critical(phrase!("{who} cannot connect to etcd", "{who} 连不上 etcd", who = who))
            .why(phrase!(
                "The log shows \"{said}\". An API server cannot start or serve requests without etcd. `connection refused` \
                means etcd is not listening there, a timeout points to the network or a hung member, and `bad certificate` \
                points to the client certificate.",
                "日志：“{said}”。没有 etcd，API 服务器无法启动，也无法应答。`connection refused`：那里没有 etcd 在监听；\
                超时：网络不通或成员卡住；`bad certificate`：客户端证书有问题。",
                said = log_findings::excerpt(&first.message),
            ))
            .fix(phrase!(
                "Restore etcd at the address in that log line. The API server then recovers automatically.",
                "先修复该行地址上的 etcd；API 服务器随后会自行启动。"
            ))
            .run(command!("crictl ps -a --name etcd; grep -- '--etcd-servers' /etc/kubernetes/manifests/kube-apiserver.yaml").step_on(
                node,
                phrase!(
                    "whether a member is running there, and which members the API server uses",
                    "那里有成员在运行吗？API 服务器用的是哪些？"
                ),
            ))
            .run(
                command!("kubectl get pods -n kube-system -l component=etcd -o wide")
                    .step(phrase!("the etcd members, queried through another API server", "通过其他 API 服务器查看各成员")),
            ),
    )
}

const SAME: Because = |cluster, cause, effect| {
    log_findings::is_about_pod(cluster, cause, &effect.subject)
        .then(|| phrase!("the log shows failed connections to etcd", "日志显示连接 etcd 失败"))
};

/// Fewer lines than this are normal during startup.
const MIN_LINES: u64 = 3;
