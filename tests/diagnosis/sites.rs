//! Where in a cluster the fault of a single line happens.

use porthole_catalogue::schema::Site;
use porthole_diagnose::views::site::{Whereabouts, whereabouts};
use porthole_session::Session;

const PASTES: &[(&str, Site, Option<Site>)] = &[
    (
        "The connection to the server 10.0.0.1:6443 was refused - did you specify the right host or port?",
        Site::Kubectl,
        Some(Site::ApiServer),
    ),
    ("Unable to connect to the server: dial tcp 10.0.0.1:6443: i/o timeout", Site::Kubectl, Some(Site::ApiServer)),
    ("error: You must be logged in to the server (Unauthorized)", Site::Kubectl, Some(Site::ApiServer)),
    ("error: current-context is not set", Site::Kubectl, None),
    ("Error from server: etcdserver: request timed out", Site::ApiServer, Some(Site::Etcd)),
    ("Error from server: etcdserver: mvcc: database space exceeded", Site::Etcd, None),
    ("Warning  FailedScheduling  2m  default-scheduler  0/3 nodes are available: 3 Insufficient cpu.", Site::Scheduler, Some(Site::Node)),
    (
        "Warning  FailedScheduling  2m  default-scheduler  0/3 nodes are available: pod has unbound immediate \
         PersistentVolumeClaims.",
        Site::Scheduler,
        Some(Site::Storage),
    ),
    (
        "Warning  Failed  2m  kubelet  Failed to pull image \"nginx:9\": rpc error: code = NotFound desc = failed to pull and \
         unpack image \"docker.io/library/nginx:9\": failed to resolve reference \"docker.io/library/nginx:9\": \
         docker.io/library/nginx:9: not found",
        Site::Runtime,
        Some(Site::Registry),
    ),
    (
        "Warning  FailedMount  2m  kubelet  MountVolume.SetUp failed for volume \"tls\" : secret \"web-tls\" not found",
        Site::Kubelet,
        Some(Site::Config),
    ),
    (
        "Warning  FailedMount  2m  kubelet  Unable to attach or mount volumes: unmounted volumes=[data], unattached \
         volumes=[data]: timed out waiting for the condition",
        Site::Kubelet,
        Some(Site::Storage),
    ),
    ("Warning  Failed  2m  kubelet  Error: configmap \"settings\" not found", Site::Kubelet, Some(Site::Config)),
    ("Warning  Unhealthy  2m  kubelet  Readiness probe failed: HTTP probe failed with statuscode: 500", Site::Pod, None),
    ("Warning  BackOff  2m  kubelet  Back-off restarting failed container", Site::Pod, None),
    (
        "Warning  FailedCreatePodSandBox  2m  kubelet  Failed to create pod sandbox: rpc error: code = Unknown desc = failed to \
         setup network for sandbox \"ab\": plugin type=\"flannel\" failed (add): loadFlannelSubnetEnv failed: open \
         /run/flannel/subnet.env: no such file or directory",
        Site::Runtime,
        Some(Site::Network),
    ),
    (
        "Warning  FailedCreate  2m  replicaset-controller  Error creating: pods \"web-1\" is forbidden: exceeded quota: compute, \
         requested: cpu=2, used: cpu=3, limited: cpu=4",
        Site::Controllers,
        Some(Site::ApiServer),
    ),
    ("Warning  ProvisioningFailed  2m  persistentvolume-controller  storageclass.storage.k8s.io \"gold\" not found", Site::Storage, None),
    ("Warning  Evicted  2m  kubelet  The node was low on resource: memory.", Site::Pod, None),
    ("Kubelet stopped posting node status.", Site::Kubelet, Some(Site::ApiServer)),
    ("dial tcp: lookup db.shop.svc.cluster.local on 10.96.0.10:53: no such host", Site::Pod, Some(Site::Dns)),
    ("FATAL: password authentication failed for user \"shop\"", Site::Pod, Some(Site::External)),
    ("java.lang.OutOfMemoryError: Java heap space", Site::Pod, None),
    (
        "[error] 31#31: *1 connect() failed (111: Connection refused) while connecting to upstream, client: 10.0.0.1, server: \
         shop.example.com",
        Site::Entry,
        Some(Site::Service),
    ),
    ("[FATAL] plugin/loop: Loop (127.0.0.1:55953 -> :53) detected for zone \".\"", Site::Dns, None),
    ("failed to run Kubelet: running with swap on is not supported, please disable swap", Site::Kubelet, None),
    ("dial tcp 10.96.0.1:443: i/o timeout", Site::Pod, Some(Site::ApiServer)),
    ("dial tcp 10.1.2.3:5432: connect: connection refused", Site::Pod, None),
];

fn place_of(line: &str) -> Option<Whereabouts> {
    let mut session = Session::default();
    session.add("paste", format!("{line}\n").into_bytes());
    let report = session.analyze();
    assert!(!report.diagnosis.findings.is_empty(), "no finding for {line}");
    whereabouts(&report.cluster, report.diagnosis.findings.first()?)
}

#[test]
fn a_single_line_has_its_place() {
    for &(line, at, target) in PASTES {
        assert_eq!(place_of(line), Some(Whereabouts { at, target }), "{line}");
    }
}

#[test]
fn the_error_of_another_tool_has_none() {
    assert_eq!(place_of("Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress"), None);
}
