//! Lines of a dump or bundle that look like faults and are none, each beside a similar input that is one.

use porthole::session::Session;

/// The ids of the incidents' roots.
fn incidents(files: &[(String, String)]) -> Vec<String> {
    let mut session = Session::default();
    for (name, text) in files {
        session.add(name, text.as_bytes().to_vec());
    }
    let diagnosis = session.analyze().diagnosis;
    diagnosis.incidents.iter().map(|it| diagnosis.findings[it.root].rule.clone()).collect()
}

#[test]
fn a_file_at_the_top_of_a_bundle_was_not_chosen() {
    let found = |path: &str, logs: usize| {
        let line = "I0908 07:12:03.402113       1 main.go:58] listening\n";
        let mut files: Vec<_> = (0..logs).map(|at| (format!("export/node-{at}/agent.log"), line.repeat(3))).collect();
        files.push((path.to_owned(), "W0908 07:12:03.402113       1 main.go:58] write /srv/cargo: no space left on device\n".to_owned()));
        incidents(&files).len()
    };
    assert_eq!(found("export/host.txt", 12), 0);
    assert_eq!(found("export/host.txt", 2), 1, "a folder that somebody put together");
    assert_eq!(found("host.txt", 12), 1, "a file given beside the bundle");
}

#[test]
fn a_terminating_pod_in_a_bundle_may_fail_its_readiness_probe() {
    let found = |status: &str| {
        let pods = format!(
            "NAMESPACE   NAME                    READY   STATUS        RESTARTS   AGE\n\
             quay        dock-5d8f7c6b94-x2x4z   0/1     {status:<11}   0          50m\n\
             quay        dock-7c9b6d5f48-k8m2p   1/1     Running       0          1m\n"
        );
        let events = "NAMESPACE   LAST SEEN   TYPE      REASON      OBJECT                      MESSAGE\n\
             quay        5s          Warning   Unhealthy   pod/dock-5d8f7c6b94-x2x4z   \
             Readiness probe failed: HTTP probe failed with statuscode: 500\n";
        incidents(&[("export/cluster/pods.txt".to_owned(), pods), ("export/cluster/events.txt".to_owned(), events.to_owned())])
    };
    assert!(found("Terminating").iter().all(|id| !id.contains("probe") && !id.contains("readiness")));
    assert!(!found("Running").is_empty());
}

#[test]
fn a_sandbox_on_the_pod_network_ends_the_errors_about_its_configuration() {
    let found = |pod: &str| {
        let line = |secs: u32, rest: &str| {
            format!("Sep 08 07:12:{secs} pier-1 containerd[412]: time=\"2026-09-08T07:12:{secs}.402113000Z\" {rest}\n")
        };
        let error = "level=error msg=\"failed to reload cni configuration\" error=\"cni plugin not initialized\"";
        let started = format!(
            "level=info msg=\"RunPodSandbox for &PodSandboxMetadata{{Name:{pod},Uid:d125,Namespace:kube-system,Attempt:0,}} \
             returns sandbox id \\\"8d5e\\\"\""
        );
        let log = [line(10, error), line(25, error), line(40, error), line(45, &started)].concat();
        incidents(&[("export/pier-1/containerd.log".to_owned(), log)])
    };
    assert!(found("coredns-5d8f7c6b94-x2x4z").is_empty());
    assert_eq!(found("kube-proxy-x2x4z"), ["node-network-not-ready"]);
}
