//! `etcdctl endpoint health` reports an unhealthy member.

use crate::diagnose::families::log_findings;
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("etcdctl reports an unhealthy etcd member.", "etcdctl 显示某个 etcd 成员不健康。"),
    needs: "etcdctl endpoint health --cluster",
    check,
    explains: &[Link { effect: "apiserver-down", because: ASKED }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let facts = log_findings::current_facts(cluster, "etcd-endpoint-unhealthy");
    let Some(first) = facts.first() else { return Vec::new() };
    let words = first.message.split([' ', '|']).find(|it| it.contains(":2379"));
    let at = words.unwrap_or("etcd").trim_end_matches(':');
    let host = at.rsplit("//").next().and_then(|it| it.rsplit_once(':')).map_or("control-plane", |(host, _)| host);
    log_findings::finding(
        cluster,
        &facts,
        Finding::critical(phrase!("etcd at {at} is not healthy", "{at} 上的 etcd 不健康", at = at))
            // Source: etcd-io/etcd etcdctl/ctlv3/command/ep_command.go.
            .why(phrase!(
                "etcdctl says: \"{said}\". It reads a key through each member. Connection refused: no etcd runs there. \
                Deadline exceeded: it runs but has no majority, or its disk hangs. If every member fails, the majority \
                is lost.",
                "etcdctl 报告：“{said}”。它会经由每个成员读取一个键。连接被拒绝：那里没有 etcd 在运行。超时：它在运行，\
                但凑不齐多数，或磁盘卡住。如果所有成员都失败，就是已失去多数。",
                said = log_findings::excerpt(&first.message),
            ))
            .fix(phrase!(
                "Read the log of that member. Do not remove any member before you know that the others are a majority \
                without it.",
                "查看该成员的日志。在确认其余成员仍占多数之前，不要移除任何成员。"
            ))
            .run(
                command!("crictl ps -a --name etcd; crictl logs --tail 30 $(crictl ps -a -q --name etcd | head -1)")
                    .step_on(host, phrase!("does it run, and what does it say?", "它在运行吗？日志说了什么？")),
            ),
    )
}

const ASKED: Because = |_, _, _| Some(phrase!("nothing can be stored without a healthy etcd", "没有健康的 etcd 就无法保存任何数据"));
