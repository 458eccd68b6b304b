//! A control-plane node has no etcd pod, while the others have one.

use porthole_base::span::Span;
use porthole_model::identity::{is_same_host, node_of_host};
use porthole_model::query::pods::{list_names, pod_line};
use porthole_model::topology::{ControlPlaneNode, EtcdLayout, Presence};

use crate::prelude::*;
use crate::texts::rules_etcd_member_missing as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -n kube-system",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Etcd],
    tags: &[Tag::BlocksApi],
    check,
    explains: &[
        Consequence::new("apiserver-etcd-local-missing", |_, cause, effect| {
            (node_of(&cause.subject.name, "etcd-") == node_of(&effect.subject.name, "kube-apiserver-")).then(|| say!(because_each_api))
        }),
        Consequence::new("apiserver-crashloop", |_, cause, effect| {
            (node_of(&cause.subject.name, "etcd-") == node_of(&effect.subject.name, "kube-apiserver-")).then(|| say!(because_api_server))
        }),
        Consequence::new("etcd-quorum-at-risk", |_, _, _| Some(say!(because_missing_member))),
    ],
    story,
    ..Rule::DEFAULT
};

/// Each missing member has a finding, and each finding quotes the existing ones.
const MAX_QUOTED_MEMBERS: usize = 9;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    if input.topology.etcd != EtcdLayout::Stacked {
        return Vec::new();
    }
    let siblings: Vec<_> = input.topology.control_plane.iter().filter_map(|it| input.pods.get(it.etcd.pod()?)).collect();
    let of_member = |member: &ControlPlaneNode| {
        let open = finding(input, member, &siblings)?;
        Some(match missing_manifest(input, &member.node) {
            Some(listing) => without_manifest(input, &member.node, listing, open),
            None => open,
        })
    };
    input.topology.control_plane.iter().filter_map(of_member).collect()
}

fn story(input: &Input<'_>, root: &Candidate) -> Story {
    let node = node_of(&root.subject.name, "etcd-").unwrap_or_default();
    let has_lost_manifest = missing_manifest(input, node).is_some();
    // Removing a member on purpose also removes its manifest, but does not leave a failing API server behind.
    let causes = [
        ("manifest", has_lost_manifest || has_run(input, node, "manifests")),
        ("disk", has_lost_manifest || has_run(input, node, "df -")),
        ("removed", has_lost_manifest && root.severity == Severity::Critical),
    ];
    let settled = causes.into_iter().filter(|(_, is_settled)| *is_settled).map(|(id, _)| id);
    Story { still_works: still_works(input), ruled_out: settled.collect(), ..Story::default() }
}

/// Whether a line was printed on that node: by its prompt, or else because no other node lacks etcd.
fn is_from(cluster: &Cluster, node: &str, line: Span) -> bool {
    let host = cluster.provenance.origin(line).and_then(|origin| node_of_host(cluster, origin.host.as_deref()));
    let mut without_etcd = cluster.topology.control_plane.iter().filter(|it| matches!(it.etcd, Presence::Absent { .. }));
    host.map_or_else(|| without_etcd.all(|it| it.node == node), |host| is_same_host(host, node))
}

/// Whether the text has output of `ls` or `df` from that node, below a command with this word. Of two calls in one line, all output
/// is recorded for the first program.
fn has_run(cluster: &Cluster, node: &str, word: &str) -> bool {
    let has_word = |line: Span| cluster.provenance.origin(line).is_some_and(|origin| origin.command.contains(word));
    cluster.programs.iter().any(|it| matches!(it.value.as_str(), "ls" | "df") && has_word(it.span) && is_from(cluster, node, it.span))
}

/// The listing of the node's static pod manifests, if it lacks that of etcd.
fn missing_manifest(input: &Input<'_>, node: &str) -> Option<Span> {
    let listings = input.logs_meaning("etcd-manifest-missing").filter(|fact| is_from(input, node, fact.last_span));
    listings.map(|fact| fact.last_span).next()
}

/// The finding once the listing has shown the cause. Nothing is left to check, so it has no commands.
fn without_manifest(cluster: &Cluster, node: &str, listing: Span, open: Candidate) -> Candidate {
    let note = say!(note_manifests_not, node);
    let path = manifests_directory(cluster);
    Candidate {
        confidence: Confidence::Certain,
        title: say!(title_etcd_missing_manifest, node),
        why: say!(why_kubelet_runs, path),
        fix: say!(fix_restore_etcd, path, node),
        next: Vec::new(),
        is_settled: open.severity == Severity::Critical,
        evidence: open.evidence.clone().and(listing, note).led_by(listing),
        ..open
    }
}

fn is_rke2(cluster: &Cluster) -> bool {
    cluster.distribution.as_ref().is_some_and(|it| it.value == "rke2")
}

fn manifests_directory(cluster: &Cluster) -> &'static str {
    if is_rke2(cluster) { "/var/lib/rancher/rke2/agent/pod-manifests" } else { "/etc/kubernetes/manifests" }
}

fn node_of<'a>(pod: &'a str, prefix: &str) -> Option<&'a str> {
    pod.strip_prefix(prefix)
}

fn finding(cluster: &Cluster, member: &ControlPlaneNode, siblings: &[&Pod]) -> Option<Candidate> {
    let Presence::Absent { expected, list } = &member.etcd else { return None };
    let node = member.node.as_str();
    let total = cluster.topology.control_plane.len();
    let api_server = member.api_server.pod().and_then(|id| cluster.pods.get(id));
    let failing = api_server.filter(|pod| pod.is_ready() == Some(false));
    let is_listed = cluster.scope.covering(&Kind::Pod, Some("kube-system")).is_some_and(|it| it.command_seen);
    let (sibling, others) = siblings.split_first()?;
    let note = say!(note_existing_member_none, node);
    let mut evidence = others
        .iter()
        .take(MAX_QUOTED_MEMBERS - 1)
        .fold(Proof::new(pod_line(sibling), note), |proof, pod| proof.and(pod_line(pod), say!(note_existing_member)));
    evidence = evidence.and(*list, say!(note_full_kube, n = siblings.len(), total));
    if let Some(seen) = cluster.nodes.get(node).and_then(|it| it.roles_seen) {
        evidence = evidence.and(seen, say!(note_control_plane, node));
    }
    if let Some(pod) = failing {
        evidence = evidence.and(pod_line(pod), say!(note_api_server));
    }
    // With a healthy API server, the node may have no member on purpose.
    let (severity, confidence) = match (failing.is_some(), is_listed) {
        (true, true) => (Severity::Critical, Confidence::Likely),
        (true, false) => (Severity::Critical, Confidence::Possible),
        (false, _) => (Severity::Warning, Confidence::Possible),
    };
    Some(
        Candidate::with_severity(severity, say!(title_etcd_missing, node))
            .confidence(confidence)
            .about(expected)
            .also(vec![porthole_model::object_ref::ObjectRef::node(node)])
            .why(say!(
                why_control_plane,
                total,
                n = siblings.len(),
                which = list_names(siblings.iter().map(|pod| pod.id.name.as_str())),
                pod = expected.name,
            ))
            .fix(say!(fix_check_disk, node))
            .last_resort(LastResort::if_down("etcd", say!(last_resort)))
            .steps(steps(cluster, node))
            .proof(evidence),
    )
}

fn steps(cluster: &Cluster, node: &str) -> Vec<Suggestion> {
    // The paths of RKE2, and those of kubeadm.
    let (ca, pair) = if is_rke2(cluster) {
        ("/var/lib/rancher/rke2/server/tls/etcd/server-ca", "/var/lib/rancher/rke2/server/tls/etcd/server-client")
    } else {
        ("/etc/kubernetes/pki/etcd/ca", "/etc/kubernetes/pki/etcd/server")
    };
    let manifests = manifests_directory(cluster);
    let mut steps = vec![
        command!("ls -l {manifests}; df -h", manifests).suggest_on(node, say!(shows_manifest_exists)),
        command!("crictl ps -a --name etcd").suggest_on(node, say!(shows_kubelet_tried)),
        command!("journalctl -u kubelet --since '1 hour ago' | grep -i etcd").suggest_on(node, say!(shows_kubelet_log)),
    ];
    if let Some(pod) = cluster.topology.control_plane.iter().find_map(|it| it.etcd.pod()) {
        let command = command!(
            "kubectl -n kube-system exec {name} -- etcdctl --cacert={ca}.crt --cert={pair}.crt --key={pair}.key member list -w table",
            name = pod.name,
            ca,
            pair
        );
        steps.push(command.suggest(say!(shows_etcd_still, node)));
    }
    steps
}

/// Why kubectl still works: the remaining API servers, each with its own member.
fn still_works(cluster: &Cluster) -> Vec<Wording> {
    let ready = cluster
        .topology
        .control_plane
        .iter()
        .filter_map(|it| cluster.pods.get(it.api_server.pod()?))
        .filter(|pod| pod.is_ready() == Some(true))
        .count();
    let total = cluster.topology.control_plane.len();
    if ready == 0 {
        return Vec::new();
    }
    let mut res = vec![if let Some(endpoint) = cluster.endpoints.first() {
        say!(why_kubectl_still_responding, ready, total, host = endpoint.value.host)
    } else {
        say!(why_kubectl_still_ready, ready, total)
    }];
    res.push(say!(why_running_pods));
    res
}
