//! Traps in the specification of a pod.
//! Sources: kubernetes.io, "Resource Management for Pods and Containers", "DNS for Services and Pods" and "Volumes".

use porthole_base::span::Span;
use porthole_model::graph::Relation;
use porthole_model::spec::Node;

use super::trap::{Site, Trap};
use crate::prelude::*;
use crate::texts::rules_spec_trap_pods as texts;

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
        title: |object, value| say!(title_memory_limit, object, value),
        why: &texts::why_suffix_m(),
        fix: texts::fix_use_suffix(),
        edit: |it| it.set(&format!("{}Mi", it.value.strip_suffix('m')?)),
        ..Trap::DEFAULT
    },
    Trap {
        field: "hostNetwork",
        when: |it| it.value == "true" && cluster_name(it).is_some(),
        unless: |it| !matches!(it.holder.text_at("dnsPolicy"), None | Some("ClusterFirst" | "Default")),
        title: |object, _| say!(title_uses_hostnetwork, object),
        why: &texts::why_pod_host(),
        fix: texts::fix_set_dnspolicy(),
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
        title: |object, value| say!(title_probe_connects, object, value),
        why: &texts::why_kubelet_sends(),
        fix: texts::fix_remove_host(),
        edit: |it| Edit::remove(it.spec, it.field),
        ..Trap::DEFAULT
    },
    Trap {
        when: |it| SYSTEM_DIRECTORIES.contains(&it.value.trim_end_matches('/')) && whole_volume(it).is_some(),
        title: |object, value| say!(title_mounts_volume_over, object, value),
        why: &texts::why_mount_replaces(),
        ..WHOLE_MOUNT
    },
    Trap {
        when: |it| it.value.rsplit_once('.').is_some_and(|(_, end)| FILE_EXTENSIONS.contains(&end)) && whole_volume(it).is_some(),
        unless: is_used_as_directory,
        title: |object, value| say!(title_mounts_volume_without, object, value),
        why: &texts::why_configmap_secret(),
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
    title: |object, _| say!(title_whole_command, object),
    why: &texts::why_command_not(),
    fix: texts::fix_put_each(),
    ..Trap::DEFAULT
};

const WHOLE_MOUNT: Trap =
    Trap { holder: MOUNTS, field: "mountPath", fix: texts::fix_set_mountpath(), other_end: whole_volume, ..Trap::DEFAULT };

/// The line at which a workload calls a Service by its name.
fn cluster_name(site: &Site<'_>) -> Option<Span> {
    let mut calls = site.context.cluster.graph.references_from(&site.spec.id).iter().filter(|it| it.relation == Relation::Calls);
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
