//! Judges the values of kube-apiserver's flags.

use porthole_base::{phrase, text};

use crate::flags::command::Command;
use crate::flags::flag::Opinion;

fn items(value: &str) -> impl Iterator<Item = &str> {
    value.split(',').map(str::trim).filter(|it| !it.is_empty())
}

/// The host of a URL, without scheme, port and path.
fn host(url: &str) -> &str {
    let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
    let authority = rest.split('/').next().unwrap_or_default();
    if let Some(v6) = authority.strip_prefix('[') {
        return v6.split(']').next().unwrap_or_default();
    }
    authority.split(':').next().unwrap_or_default()
}

fn is_loopback(host: &str) -> bool {
    host.starts_with("127.") || matches!(host, "localhost" | "::1")
}

pub(crate) fn etcd_servers(value: &str, _: &Command<'_>) -> Option<Opinion> {
    let servers: Vec<&str> = items(value).collect();
    if servers.iter().any(|url| url.starts_with("http://") && !is_loopback(host(url))) {
        return Opinion::bad(text!(
            "With `http://`, all data, including Secrets, is sent unencrypted.",
            "使用 `http://`：包括 Secret 在内的全部数据在网络上明文传输。"
        ));
    }
    match servers.as_slice() {
        [] => None,
        [only] if is_loopback(host(only)) => Opinion::notable(text!(
            "Uses only the local etcd member, which is the kubeadm default. If that member fails, so does this API server.",
            "只连接本节点上的 etcd 成员，这是 kubeadm 的堆叠式布局。该成员一旦故障，这个 API Server 也不可用。"
        )),
        [_] => Opinion::notable(text!(
            "Only one endpoint is listed. Unless it is a load balancer, it is a single point of failure for this API server.",
            "只有一个地址：除非其后有负载均衡器，否则它一旦故障，这个 API Server 也不可用。"
        )),
        many => Opinion::good(phrase!(
            "{n} endpoints are listed, so this API server can fail over as long as etcd has quorum.",
            "共 {n} 个地址：只要 etcd 保持法定人数，这个 API Server 就能切换到其他成员。",
            n = many.len()
        )),
    }
}

pub(crate) fn authorization_mode(value: &str, _: &Command<'_>) -> Option<Opinion> {
    let has = |mode: &str| items(value).any(|it| it == mode);
    if has("AlwaysAllow") {
        return Opinion::bad(text!("`AlwaysAllow` permits every request.", "`AlwaysAllow`：任何用户都可以做任何事。"));
    }
    match (has("Node"), has("RBAC")) {
        (true, true) => Opinion::good(text!(
            "The recommended pair: kubelets can access only their own objects, everyone else needs a role.",
            "推荐的组合：kubelet 只能访问自己的对象，其他用户都需要角色授权。"
        )),
        (false, true) => Opinion::notable(text!(
            "Without `Node`, kubelets are not restricted to the objects of their own node.",
            "缺少 `Node`：kubelet 不受限制，可以访问其他节点的对象。"
        )),
        (_, false) => Opinion::notable(text!("Without `RBAC`, roles and bindings have no effect.", "缺少 `RBAC`：角色和绑定都不起作用。")),
    }
}

// Source: kubernetes.io/docs/reference/access-authn-authz/admission-controllers, "NodeRestriction".
pub(crate) fn enable_admission_plugins(value: &str, _: &Command<'_>) -> Option<Opinion> {
    let has = |plugin: &str| items(value).any(|it| it == plugin);
    if has("AlwaysAdmit") {
        return Opinion::notable(text!("`AlwaysAdmit` has no effect and is deprecated.", "`AlwaysAdmit` 不做任何检查，已弃用。"));
    }
    if has("PodSecurityPolicy") {
        return Opinion::notable(text!(
            "`PodSecurityPolicy` was removed in Kubernetes 1.25. Enabling it there or in later releases prevents the API server from \
             starting.",
            "`PodSecurityPolicy` 已移除：Kubernetes 1.25 起，启用它时 API Server 无法启动。"
        ));
    }
    if has("NodeRestriction") {
        return Opinion::good(text!(
            "With `NodeRestriction`, a kubelet can change only its own node and the Pods on it.",
            "启用 `NodeRestriction` 后，kubelet 只能修改自己的节点及其上的 Pod。"
        ));
    }
    Opinion::notable(text!(
        "`NodeRestriction` is missing: a compromised kubelet could relabel other nodes.",
        "缺少 `NodeRestriction`：一旦某个 kubelet 被攻破，它就能修改其他节点的标签。"
    ))
}

pub(crate) fn disable_admission_plugins(value: &str, _: &Command<'_>) -> Option<Opinion> {
    let guards = ["ServiceAccount", "PodSecurity", "NamespaceLifecycle", "NodeRestriction", "ResourceQuota", "LimitRanger"];
    let off: Vec<&str> = items(value).filter(|it| guards.contains(it)).collect();
    (!off.is_empty()).then_some(())?;
    Opinion::notable(phrase!("This disables basic safeguards: `{off}`.", "关闭了基本的保护机制：`{off}`。", off = off.join(",")))
}

// Source: kubernetes.io/docs/tasks/debug/debug-cluster/audit.
pub(crate) fn audit_log_path(value: &str, command: &Command<'_>) -> Option<Opinion> {
    if !command.has_flag("audit-policy-file") {
        return Opinion::bad(text!(
            "Without `--audit-policy-file`, nothing is audited and this file stays empty.",
            "没有 `--audit-policy-file`：不会审计任何请求，这个文件始终是空的。"
        ));
    }
    if value == "-" {
        return Opinion::plain(text!(
            "`-` means standard output, so audit events appear in the Pod's log.",
            "`-` 表示标准输出：审计日志在 Pod 日志中。"
        ));
    }
    if value.starts_with("/tmp/") {
        return Opinion::notable(text!(
            "The path is under `/tmp` in the container. Unless a volume is mounted there, the log is lost on restart.",
            "位于容器的 `/tmp` 下：如果没有挂载卷，容器重启后日志就会丢失。"
        ));
    }
    Opinion::good(text!("An audit policy is also set, so requests are audited.", "同时设置了审计策略，请求会被审计。"))
}

pub(crate) fn audit_policy_file(_: &str, command: &Command<'_>) -> Option<Opinion> {
    if command.has_any(&["audit-log-path", "audit-webhook-config-file"]) {
        return Opinion::good(text!("Requests are audited according to this policy.", "请求会按该策略进行审计。"));
    }
    Opinion::notable(text!(
        "Neither `--audit-log-path` nor `--audit-webhook-config-file` is set, so the audit events are dropped.",
        "`--audit-log-path` 和 `--audit-webhook-config-file` 都未设置，审计事件会被丢弃。"
    ))
}

pub(crate) fn max_requests(value: &str, command: &Command<'_>) -> Option<Opinion> {
    let reads: u64 = value.parse().ok()?;
    if reads == 0 {
        return Opinion::notable(text!("0 means no limit.", "0 表示不设上限。"));
    }
    (reads > 400).then_some(())?;
    let total = reads.saturating_add(command.number("max-mutating-requests-inflight").unwrap_or(200));
    Opinion::notable(phrase!(
        "Above the default of 400. Including writes, up to {total} requests can run at once, which can overload etcd.",
        "高于默认值 400。连同变更请求，最多可有 {total} 个请求同时进行，可能使 etcd 过载。",
        total = total
    ))
}

pub(crate) fn max_mutating(value: &str, command: &Command<'_>) -> Option<Opinion> {
    let writes: u64 = value.parse().ok()?;
    let reads = command.number("max-requests-inflight").unwrap_or(400);
    if writes > reads && reads > 0 {
        return Opinion::notable(phrase!(
            "The write limit ({writes}) is higher than the read limit ({reads}), which is unusual. The defaults are 200 and 400.",
            "允许的并发变更请求（{writes}）多于只读请求（{reads}），并不常见：默认分别为 200 和 400。",
            writes = writes,
            reads = reads
        ));
    }
    (writes > 200).then_some(())?;
    Opinion::notable(phrase!(
        "Above the default of 200: up to {writes} write requests can run at once.",
        "高于默认值 200：最多可有 {writes} 个变更请求同时进行。",
        writes = writes
    ))
}

pub(crate) fn toleration(value: &str, _: &Command<'_>) -> Option<Opinion> {
    let secs: u64 = value.parse().ok()?;
    if secs == 300 {
        return Opinion::plain(text!(
            "Pods on a failed node are replaced after five minutes.",
            "这就是节点故障后，Pod 要等五分钟才会重建的原因。"
        ));
    }
    if secs < 300 {
        return Opinion::notable(phrase!(
            "{secs} s instead of 300 s: Pods are evicted sooner, even if the node is only briefly unreachable.",
            "{secs} 秒而不是 300 秒：Pod 会更早被驱逐，节点只是短暂失联时也会触发。",
            secs = secs
        ));
    }
    Opinion::notable(phrase!(
        "{secs} s instead of 300 s: Pods are replaced later than usual.",
        "{secs} 秒而不是 300 秒：Pod 重建得比通常更晚。",
        secs = secs
    ))
}

pub(crate) fn encryption_provider_config_missing(command: &Command<'_>) -> Option<Opinion> {
    // A command without `--etcd-servers` is truncated, so other flags may be cut off too.
    command.has_flag("etcd-servers").then_some(())?;
    Opinion::notable(text!(
        "Not set: Secrets are stored in etcd in plain text. Anyone with access to the data directory or a backup can read \
         them.",
        "未设置：Secret 以明文存放在 etcd 中。能读到其数据目录或备份的人，就能读到这些 Secret。"
    ))
}

pub(crate) fn audit_policy_file_missing(command: &Command<'_>) -> Option<Opinion> {
    command.has_any(&["audit-log-path", "audit-webhook-config-file"]).then_some(())?;
    Opinion::bad(text!("Not set: without a policy nothing is audited.", "未设置：没有审计策略就不会审计任何请求。"))
}

pub(crate) fn runtime_config(value: &str, _: &Command<'_>) -> Option<Opinion> {
    (value.contains("api/all=true") || value.contains("api/alpha=true")).then_some(())?;
    Opinion::notable(text!(
        "Alpha APIs are enabled. They can change or be removed in any release.",
        "已开启 Alpha API：任何版本中它们可能变化或消失。"
    ))
}

pub(crate) fn authorization_mode_missing(command: &Command<'_>) -> Option<Opinion> {
    (command.has_flag("etcd-servers") && !command.has_flag("authorization-config")).then_some(())?;
    Opinion::bad(text!(
        "Not set: the default is `AlwaysAllow`, which permits every request.",
        "未设置：默认值是 `AlwaysAllow`，即任何用户都可以做任何事。"
    ))
}
