//! The database of etcd has reached its quota: etcd refuses writes.

use crate::diagnose::families::log_findings;
use crate::diagnose::kubectl_errors::has_signal;
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("etcd has reached its size limit and is rejecting writes.", "etcd 数据库达到大小上限，不再接受写入。"),
    needs: "kubectl logs -n kube-system etcd-…, or any write",
    check,
    explains: &[Link { effect: "leader-election-churn", because: WRITES }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let facts = log_findings::current_facts(cluster, "etcd-nospace-alarm");
    let rejection = cluster.messages.iter().find(|it| has_signal(it, "etcd-nospace-alarm"));
    let evidence = match (facts.first(), rejection) {
        (_, Some(rejection)) => Proof::new(rejection.span, phrase!("a rejected write", "写入被拒绝")),
        (Some(fact), None) => log_findings::log_proof(fact),
        (None, None) => return Vec::new(),
    };
    let evidence = facts.iter().fold(evidence, |proof, fact| proof.and(fact.last_span, log_findings::log_note(fact)));
    let pod = facts.iter().find(|it| log_findings::is_from_program(it, "etcd")).and_then(|it| it.name.as_deref());
    let known = || cluster.topology.control_plane.iter().find_map(|it| it.etcd.pod()).map(|it| it.name.as_str());
    let pod = pod.or_else(known).unwrap_or("etcd-NODE");
    // The paths of RKE2, and those of kubeadm.
    let (ca, pair) = if cluster.distribution.as_ref().is_some_and(|it| it.value == "rke2") {
        ("/var/lib/rancher/rke2/server/tls/etcd/server-ca", "/var/lib/rancher/rke2/server/tls/etcd/server-client")
    } else {
        ("/etc/kubernetes/pki/etcd/ca", "/etc/kubernetes/pki/etcd/server")
    };
    vec![
        Finding::critical(phrase!("etcd is full and is rejecting writes (NOSPACE)", "etcd 空间已满：不再接受写入（NOSPACE）"))
            .also(facts.iter().map(|it| log_findings::log_object(cluster, it)).collect())
            // Source: etcd operations guide, maintenance: quota 2 GiB unless `--quota-backend-bytes` says otherwise, advised up to 8 GiB.
            .why(phrase!(
                "The database has reached --quota-backend-bytes (2 GiB by default), so etcd rejects writes until the alarm is \
                disarmed. Reads still work. Space freed inside the file counts towards the quota until the database is \
                defragmented.",
                "数据库达到了 --quota-backend-bytes（默认 2 GiB），etcd 会拒绝写入，直到解除告警；读取不受影响。文件内部\
                释放的空间在碎片整理之前仍计入大小。",
            ))
            .fix(phrase!(
                "Compact the history, defragment one member at a time (the leader last), then run `etcdctl alarm disarm`. Find \
                out what is filling the database: usually events, custom resources or Helm release Secrets.",
                "先压缩历史版本，再逐个成员做碎片整理（领导者最后），然后执行 `etcdctl alarm disarm`。查明是什么占满了\
                它：通常是事件、自定义资源或 Helm release 的 Secret。",
            ))
            .run(
                command!(
                    "kubectl exec -n kube-system {pod} -- etcdctl --cacert={ca}.crt --cert={pair}.crt --key={pair}.key \
                    endpoint status --cluster -w table",
                    pod,
                    ca,
                    pair
                )
                .step(phrase!("each member's database size, and the alarms", "各成员的数据库大小，以及告警")),
            )
            .run(
                // Source: kubernetes/apiserver pkg/storage/etcd3/metrics: `resource` since 1.34, `storage` until 1.36.
                command!("kubectl get --raw /metrics | grep -E '^apiserver_(resource|storage)_objects' | sort -k2 -g | tail")
                    .step(phrase!("which kinds have the most objects", "哪些资源的对象最多")),
            )
            .proof(evidence),
    ]
}

const WRITES: Because =
    |_, _, _| Some(phrase!("renewing a lease is a write, and etcd is rejecting writes", "续租是写操作，而 etcd 拒绝写入"));
