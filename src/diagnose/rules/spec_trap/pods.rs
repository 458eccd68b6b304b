//! Traps in the specification of a pod.
//! Sources: kubernetes.io, "Resource Management for Pods and Containers", "DNS for Services and Pods" and "Volumes".

use super::trap::{Site, Trap};
use crate::base::span::Span;
use crate::diagnose::rule::prelude::*;
use crate::model::graph::Relation;
use crate::model::spec::Node;

const MOUNTS: &str = "initContainers|containers.*.volumeMounts.*";
const SYSTEM_DIRECTORIES: [&str; 6] = ["/etc", "/bin", "/lib", "/usr", "/usr/bin", "/usr/lib"];
const FILE_EXTENSIONS: [&str; 11] = ["conf", "cnf", "cfg", "ini", "yaml", "yml", "json", "toml", "properties", "xml", "html"];

pub(super) const TRAPS: &[Trap] = &[
    Trap { holder: "initContainers|containers.*", ..COMMAND_LINE },
    Trap { holder: "containers.*.livenessProbe|readinessProbe|startupProbe.exec", ..COMMAND_LINE },
    Trap {
        holder: "initContainers|containers.*",
        field: "resources.limits.memory",
        // The API server itself prints a fraction such as 1.2Gi in thousandths, but with many more digits.
        when: |it| it.value.trim_end_matches('m').parse::<u32>().is_ok_and(|number| (1..1_000_000).contains(&number)),
        title: |object, value| {
            phrase!(
                "The memory limit {value} of {object} is less than one megabyte",
                "{object} 的内存限制 {value} 不足 1 MB",
                object = object,
                value = value
            )
        },
        why: text!(
            "The suffix `m` means thousandths of a byte, and a number without a suffix means bytes. No container can start \
            with so little memory.",
            "后缀 `m` 表示千分之一字节，没有后缀的数字表示字节。内存这么少，容器无法启动。"
        ),
        fix: text!("Use the suffix `Mi` (mebibytes).", "使用后缀 `Mi`（MiB）。"),
        edit: |it| it.set(&format!("{}Mi", it.value.strip_suffix('m')?)),
        ..Trap::DEFAULT
    },
    Trap {
        field: "hostNetwork",
        when: |it| it.value == "true" && cluster_name(it).is_some(),
        unless: |it| !matches!(it.holder.text_at("dnsPolicy"), None | Some("ClusterFirst" | "Default")),
        title: |object, _| {
            phrase!(
                "{object} uses hostNetwork without ClusterFirstWithHostNet, so it cannot resolve the Service that it calls",
                "{object} 使用 hostNetwork 但未设置 ClusterFirstWithHostNet，因此无法解析它调用的 Service",
                object = object
            )
        },
        why: text!(
            "A pod on the host network uses the node's DNS servers, which cannot resolve Service names.",
            "使用主机网络的 Pod 会使用节点的 DNS 服务器，而它们无法解析 Service 名称。"
        ),
        fix: text!("Set `dnsPolicy: ClusterFirstWithHostNet`.", "设置 `dnsPolicy: ClusterFirstWithHostNet`。"),
        other_end: cluster_name,
        edit: |it| match it.holder.get("dnsPolicy") {
            Some(policy) => Edit::set(it.spec, policy, "ClusterFirstWithHostNet"),
            None => Edit::add(it.spec, it.field, "dnsPolicy", "ClusterFirstWithHostNet"),
        },
        ..Trap::DEFAULT
    },
    Trap {
        holder: "containers.*.livenessProbe|readinessProbe|startupProbe.httpGet|tcpSocket",
        field: "host",
        when: |it| matches!(it.value, "localhost" | "127.0.0.1"),
        unless: |it| {
            it.spec.pod_spec().is_some_and(|pod| pod.is_true("hostNetwork") || !pod.select("containers.*.ports.*.hostPort").is_empty())
        },
        title: |object, value| {
            phrase!(
                "A probe of {object} connects to {value}, which is the node and not the pod",
                "{object} 的探针连接 {value}，这是节点而不是 Pod",
                object = object,
                value = value
            )
        },
        why: text!(
            "The kubelet sends probes from the node's network namespace, so this probe never reaches the container.",
            "kubelet 从节点的网络命名空间发出探测，因此该探针到达不了容器。"
        ),
        fix: text!("Remove `host` so that the probe uses the pod's IP address.", "删除 `host`，让探针使用 Pod 的 IP 地址。"),
        edit: |it| Edit::remove(it.spec, it.field),
        ..Trap::DEFAULT
    },
    Trap {
        when: |it| SYSTEM_DIRECTORIES.contains(&it.value.trim_end_matches('/')) && whole_volume(it).is_some(),
        title: |object, value| {
            phrase!(
                "{object} mounts a volume over {value}, which hides the image's files there",
                "{object} 把卷挂载到 {value}，遮盖了镜像在该目录下的文件",
                object = object,
                value = value
            )
        },
        why: text!(
            "The mount replaces the whole directory with a read-only one, hiding files that the container needs.",
            "挂载会用只读目录替换整个目录，而容器需要其中原有的文件。"
        ),
        ..WHOLE_MOUNT
    },
    Trap {
        when: |it| it.value.rsplit_once('.').is_some_and(|(_, end)| FILE_EXTENSIONS.contains(&end)) && whole_volume(it).is_some(),
        unless: is_used_as_directory,
        title: |object, value| {
            phrase!(
                "{object} mounts a volume at {value} without subPath, so that path is a directory and not a file",
                "{object} 把卷挂载到 {value} 但没有 subPath，因此该路径是目录而不是文件",
                object = object,
                value = value
            )
        },
        why: text!(
            "A ConfigMap or Secret is mounted as a directory. If the image has a file there, the container fails to start \
            with \"not a directory\".",
            "ConfigMap 或 Secret 以目录形式挂载。如果镜像在该路径有文件，容器会因 \"not a directory\" 而无法启动。"
        ),
        ..WHOLE_MOUNT
    },
];

const COMMAND_LINE: Trap = Trap {
    field: "command.*",
    when: |it| {
        let program = it.holder.get("command").and_then(|list| list.children().first());
        program.is_some_and(|first| std::ptr::eq(first, it.field)) && it.value.trim().contains(' ')
    },
    // Windows has spaces in paths, and joins the items to one command line.
    unless: |it| {
        it.value.contains(":\\")
            || it.value.contains(".exe")
            || it.spec.pod_spec().is_some_and(|pod| pod.select("os|nodeSelector.*").iter().any(|os| os.text() == Some("windows")))
    },
    title: |object, _| {
        phrase!(
            "{object} has a whole command line in the first item of command",
            "{object} 把整条命令行写在了 command 的第一项中",
            object = object
        )
    },
    why: text!(
        "The command is not run through a shell. The runtime treats the whole string as the executable's name and fails with \
        \"executable file not found\" or \"no such file or directory\".",
        "该命令不经过 shell 执行。运行时会把整个字符串当作程序名查找，并报错 \"executable file not found\" 或 \"no such file or \
         directory\"。"
    ),
    fix: text!(
        "Put each argument in its own list item, or add `sh` and `-c` as the first two items.",
        "把每个参数写成单独的一项，或把 `sh` 和 `-c` 加为前两项。"
    ),
    ..Trap::DEFAULT
};

const WHOLE_MOUNT: Trap = Trap {
    holder: MOUNTS,
    field: "mountPath",
    fix: text!(
        "Set `mountPath` to the path of the file and `subPath` to its key.",
        "把 `mountPath` 设为文件的路径，把 `subPath` 设为对应的键。"
    ),
    other_end: whole_volume,
    ..Trap::DEFAULT
};

/// The line at which a workload calls a Service by its name.
fn cluster_name(site: &Site<'_>) -> Option<Span> {
    let mut calls = site.context.cluster.graph.links_from(&site.spec.id).iter().filter(|it| it.relation == Relation::Calls);
    let call = calls.find(|it| {
        let text = it.field.text().unwrap_or_default();
        text.contains(it.wanted.name.as_str()) && (text.contains(".svc") || !it.targets.is_empty())
    })?;
    Some(call.field.span)
}

/// The line of the ConfigMap or Secret that a mount shows as a whole directory.
fn whole_volume(site: &Site<'_>) -> Option<Span> {
    let name = site.holder.text_at("name").filter(|_| site.holder.select("subPath|subPathExpr").is_empty())?;
    let volume = site.spec.pod_spec()?.select("volumes.*").into_iter().find(|it| it.text_at("name") == Some(name))?;
    Some(volume.get("configMap").or(volume.get("secret"))?.span)
}

/// Whether an argument or variable names a file below the mount.
fn is_used_as_directory(site: &Site<'_>) -> bool {
    let below = format!("{}/", site.value);
    let containers = site.spec.containers().into_iter();
    let settings = containers.flat_map(|it| it.select("command|args.*").into_iter().chain(it.select("env.*.value")));
    settings.filter_map(Node::text).any(|it| it.contains(below.as_str()))
}
