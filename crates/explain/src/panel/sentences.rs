//! Sentences that explain several kinds of parts.

use porthole_base::i18n::Phrase;
use porthole_base::i18n::thousands;
use porthole_base::phrase;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::event::Event;
use porthole_model::pod::Pod;
use porthole_model::query::pods::{pod_status, pods_of};
use porthole_model::topology::{EtcdLayout, Quorum};

use crate::glossary::{TermKind, term_meaning};
use crate::words::{ago, span_of};

const DAY: i64 = 86_400;

/// How many pods of a role are ready, and how many there are.
pub(crate) fn ready_of(cluster: &Cluster, role: Role) -> (usize, usize) {
    let all = pods_of(cluster, role).count();
    (pods_of(cluster, role).filter(|pod| cluster.is_serving(pod) == Some(true)).count(), all)
}

/// READY and STATUS in words.
pub(crate) fn readiness(pod: &Pod) -> Option<Phrase> {
    let (ratio, status) = (pod.ready.as_ref()?.value, pod_status(pod));
    if status.is_empty() {
        return Some(phrase!(
            "Containers ready: {ready} of {total}.",
            "就绪的容器：{ready} 个，共 {total} 个。",
            ready = ratio.ready,
            total = ratio.total
        ));
    }
    if matches!(status, "Completed" | "Succeeded") {
        return Some(phrase!("The Pod completed successfully: `{status}`.", "它已成功结束：`{status}`。", status = status));
    }
    Some(match (ratio.ready, ratio.total) {
        (0, total) if total > 0 => phrase!(
            "Not ready: 0 of {total} ‹container|containers›; STATUS is `{status}`.",
            "未就绪：{total} 个容器中就绪 0 个；STATUS 为 `{status}`。",
            total = total,
            status = status
        ),
        (some, total) if some < total => phrase!(
            "Partly ready: {some} of {total} containers; STATUS is `{status}`.",
            "部分就绪：{total} 个容器中就绪 {some} 个；STATUS 为 `{status}`。",
            some = some,
            total = total,
            status = status
        ),
        (all, _) => phrase!(
            "Ready: {all} of {all} ‹container|containers›; STATUS is `{status}`.",
            "就绪：{all} 个容器全部就绪；STATUS 为 `{status}`。",
            all = all,
            status = status
        ),
    })
}

/// The number of restarts, with the pod's age.
pub(crate) fn restarts(pod: &Pod) -> Option<Phrase> {
    let restarts = pod.restarts.as_ref()?.value;
    let age = pod.age_secs.as_ref().map(|it| it.value);
    let count = thousands(restarts.count);
    let Some(age) = age else {
        return Some(phrase!("Restarts: {count}.", "重启次数：{count}。", count = count));
    };
    let span = span_of(age);
    if restarts.count == 0 {
        return Some(phrase_of(
            format!("The Pod has not restarted since it was created {} ago.", span.en),
            format!("自 {}前创建以来没有重启过。", span.zh),
        ));
    }
    let last = restarts.last_ago_secs.map(ago);
    let (last_en, last_zh) =
        last.map_or_else(Default::default, |it| (format!(", most recently {}", it.en), format!("，最近一次在 {}", it.zh)));
    let en_times = if restarts.count == 1 { "once".to_owned() } else { format!("{count} times") };
    Some(phrase_of(
        format!("The Pod is {} old and has restarted {en_times}{last_en}.", span.en),
        format!("已创建 {}，重启过 {count} 次{last_zh}。", span.zh),
    ))
}

/// What a large number of restarts means.
pub(crate) fn restart_rate(pod: &Pod) -> Option<Phrase> {
    let count = i64::try_from(pod.restarts.as_ref()?.value.count).ok()?;
    let age = pod.age_secs.as_ref()?.value;
    let possible = pod.restarts_possible()?;
    (count >= 100 && age >= DAY).then_some(())?;
    if pod_status(pod).contains("CrashLoopBackOff") && count > possible {
        return Some(phrase!(
            "At the maximum back-off of 5 minutes, a Pod of this age could restart only about {possible} times. It has probably been \
             failing since before this Pod object was created, unless the kubelet itself restarted often.",
            "kubelet 每次重启前最长等待 5 分钟，这段时间内大约只够重启 {possible} 次。因此故障很可能早于这个 Pod 对象的创建，除非 kubelet 本身被反复重启过。",
            possible = thousands(possible.unsigned_abs())
        ));
    }
    let tenths = count * 10 * DAY / age;
    (tenths >= 10).then(|| {
        phrase!(
            "That is about {whole}.{tenth} restarts a day, which suggests a persistent problem.",
            "平均每天约 {whole}.{tenth} 次：问题可能长期存在。",
            whole = tenths / 10,
            tenth = tenths % 10
        )
    })
}

/// A warning event in words.
pub(crate) fn warning(event: &Event) -> Phrase {
    let when = event.age_secs.map_or_else(
        || phrase!("A warning", "告警"),
        |secs| {
            let ago = ago(secs);
            phrase_of(format!("A warning {}", ago.en), format!("{}的告警", ago.zh))
        },
    );
    let message = event.message.trim_end_matches('.');
    let means = term_meaning(TermKind::Reason, &event.reason).unwrap_or_default();
    let (en, zh) = (
        format!("{}: `{}`, {message}. {}", when.en, event.reason, means.en),
        format!("{}：`{}`，{message}。{}", when.zh, event.reason, means.zh),
    );
    phrase_of(en.trim_end().to_owned(), zh)
}

/// The quorum in one sentence.
pub(crate) fn quorum(quorum: Quorum) -> Phrase {
    let Quorum { members, alive, needed } = quorum;
    match (quorum.has_majority(), quorum.failure_tolerance()) {
        (false, _) => phrase!(
            "etcd may have lost quorum, with {alive} of {members} ‹member|members› up and {needed} needed. Without it, all writes fail.",
            "可能已失去法定人数：{members} 个成员中只有 {alive} 个存活，需要 {needed} 个。失去后将无法写入。",
            alive = alive,
            members = members,
            needed = needed
        ),
        (true, 0) => phrase!(
            "etcd has quorum with no margin: {alive} of {members} ‹member|members› up, {needed} needed. One more failure stops all \
             writes.",
            "刚好达到法定人数：{members} 个成员中存活 {alive} 个，需要 {needed} 个。再失去一个就无法写入。",
            alive = alive,
            members = members,
            needed = needed
        ),
        (true, spare) => phrase!(
            "etcd has quorum: {alive} of {members} members up, {needed} needed. It can tolerate {spare} more ‹failure|failures›.",
            "法定人数正常：{members} 个成员中存活 {alive} 个，需要 {needed} 个，还可以再失去 {spare} 个。",
            alive = alive,
            members = members,
            needed = needed,
            spare = spare
        ),
    }
}

/// Whether the cluster is RKE2, which keeps its files in a directory of its own.
/// Source: rancherlabs/support-tools#207.
pub(crate) fn is_rke2(cluster: &Cluster) -> bool {
    cluster.distribution.as_ref().is_some_and(|it| it.value == "rke2")
}

/// How etcd runs, for a subtitle.
pub(crate) fn etcd_layout(layout: EtcdLayout) -> Phrase {
    match layout {
        EtcdLayout::Stacked => phrase!("stacked control plane", "堆叠式控制平面"),
        EtcdLayout::External => phrase!("external etcd", "外部 etcd"),
        EtcdLayout::Unknown => phrase!("unknown layout", "部署方式未知"),
    }
}

/// A phrase from two finished texts.
pub(crate) fn phrase_of(en: String, zh: String) -> Phrase {
    Phrase { en, zh }
}

/// Joins the parts of a subtitle with dots, without empty ones.
pub(crate) fn join_with_dots(parts: impl IntoIterator<Item = Phrase>) -> Phrase {
    let parts: Vec<Phrase> = parts.into_iter().filter(|it| !it.en.is_empty()).collect();
    let join = |of: fn(&Phrase) -> &str| parts.iter().map(of).collect::<Vec<_>>().join(" · ");
    phrase_of(join(|it| &it.en), join(|it| &it.zh))
}
