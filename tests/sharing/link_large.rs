//! If a cluster is too large for a link, the link carries only its incidents.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_session::Session;
use porthole_session::report::Report;
use porthole_session::report::excerpt::{cut_lines, is_incident_excerpt};
use porthole_share::MOST;
use porthole_share::outgoing::contents::Scope;

use super::link::{Inputs, Names, aligned, opened, read};
use crate::support::share;

fn headlines(report: &Report) -> Vec<Phrase> {
    report.diagnosis.incidents.iter().map(|it| it.headline.clone()).collect()
}

/// 500 nodes, three of them control planes, and 8,000 pods. Node w-137 is lost, and one workload crashes. Unless `whole`, w-2 has no etcd.
fn large(whole: bool) -> Inputs {
    let row = |cells: &str| cells.split('|').map(str::to_owned).collect::<Vec<_>>();
    let mut names = Names(11);
    let mut nodes = vec![row("NAME|STATUS|ROLES|AGE|VERSION")];
    let mut pods = vec![row("NAMESPACE|NAME|READY|STATUS|RESTARTS|AGE|IP|NODE|NOMINATED NODE|READINESS GATES")];
    let mut pod = |namespace: &str, name: &str, crashes: bool, ip: usize, node: usize| {
        let state = if crashes { "0/1|CrashLoopBackOff|212 (5m ago)" } else { "1/1|Running|0" };
        pods.push(row(&format!("{namespace}|{name}|{state}|40d|10.244.{}.{}|w-{node}|<none>|<none>", ip / 250, 2 + ip % 250)));
    };
    for at in 0..500 {
        let (status, role) = (if at == 137 { "NotReady" } else { "Ready" }, if at < 3 { "control-plane" } else { "<none>" });
        nodes.push(row(&format!("w-{at}|{status}|{role}|120d|v1.36.2")));
        for agent in ["kube-proxy", "calico-node"] {
            pod("kube-system", &format!("{agent}-{}", names.word(5)), false, at, at);
        }
        for part in ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd"] {
            if at < 2 || at == 2 && (whole || part != "etcd") {
                pod("kube-system", &format!("{part}-w-{at}"), false, at, at);
            }
        }
    }
    for workload in 0..140 {
        let set = format!("app-{workload}-{}", names.word(10));
        for at in 0..50 {
            let node = 3 + usize::try_from(names.number(497)).expect("small");
            let name = format!("{set}-{}", names.word(5));
            pod(["shop", "search", "ledger"][workload % 3], &name, workload == 50, workload * 50 + at, node);
        }
    }
    vec![
        ("nodes.txt".to_owned(), aligned("kubectl get nodes", &nodes)),
        ("pods.txt".to_owned(), aligned("kubectl get pods -A -o wide", &pods)),
    ]
}

#[test]
fn a_link_for_a_large_cluster_carries_its_incidents() {
    let (session, report) = read(&large(true));
    let shared = share::link(&session, &report, Scope::Needed);
    assert!(is_incident_excerpt(&shared.report().sources));
    let length = shared.payload().link().len();
    assert!(length <= MOST, "{length} characters");
    let (again, same) = opened(&shared);
    let quoted = |session: &Session, report: &Report| {
        let all = report.diagnosis.findings.iter().flat_map(|it| it.evidence.iter());
        all.map(|it| session.line_text(it.span).2).collect::<Vec<_>>()
    };
    assert_eq!(quoted(&again, &same), quoted(&session, &report));
    assert_eq!(headlines(&same), headlines(&report));
    let (kept, all) = cut_lines(&same.sources).expect("the reader is told that lines were left out");
    // The workloads on the lost node stay whole, so that their counts are right.
    assert!(kept < 2_500 && all == 8_514, "{kept} of {all}");
    // Omitted pods must not count as missing.
    assert!(!same.cluster.scope.covers_all(&Kind::Pod));
    // The notice survives being shared again.
    let further = share::link(&again, &same, Scope::Needed);
    assert_eq!(cut_lines(&opened(&further).1.sources), Some((kept, all)));
}

/// More outputs of the same cluster: the description of every node, and the Services.
fn more_of_the_large() -> Inputs {
    let mut names = Names(13);
    let mut nodes = "$ kubectl describe nodes\n".to_owned();
    let mut services = vec!["NAMESPACE NAME TYPE CLUSTER-IP EXTERNAL-IP PORT(S) AGE".split(' ').map(str::to_owned).collect::<Vec<_>>()];
    for at in 0..500 {
        let (role, ready) = (if at < 3 { "control-plane" } else { "<none>" }, if at == 137 { "False" } else { "True" });
        nodes += &format!(
            "Name:               w-{at}\nRoles:              {role}\nLabels:             kubernetes.io/hostname=w-{at}\n                    \
             example.com/rack={}\nCreationTimestamp:  Fri, 26 Jul 2026 09:14:05 +0000\nConditions:\n  Type    Status  LastHeartbeatTime                 \
             LastTransitionTime                Reason        Message\n  ----    ------  -----------------                 ------------------                \
             ------        -------\n  Ready   {ready}    Mon, 23 Nov 2026 20:45:21 +0000   Mon, 23 Nov 2026 20:03:41 +0000   KubeletReady  posting ready \
             status\nAddresses:\n  InternalIP:  10.8.{}.{}\nSystem Info:\n  Machine ID:        {}\n  Kubelet Version:   v1.36.2\n",
            names.word(12),
            at / 250,
            2 + at % 250,
            names.word(32),
        );
        let service = ["shop", "search", "ledger", "tools"][at % 4];
        let address = format!("10.96.{}.{}", names.number(250), names.number(250));
        services.push(
            [service, &format!("{}-{at}", names.word(8)), "ClusterIP", &address, "<none>", "80/TCP", "60d"].map(str::to_owned).to_vec(),
        );
    }
    vec![("described.txt".to_owned(), nodes.into_bytes()), ("services.txt".to_owned(), aligned("kubectl get svc -A", &services))]
}

#[test]
fn outputs_unrelated_to_the_incidents_do_not_make_the_link_too_long() {
    let mut inputs = large(true);
    inputs.extend(more_of_the_large());
    let (session, report) = read(&inputs);
    let shared = share::link(&session, &report, Scope::Needed);
    assert!(is_incident_excerpt(&shared.report().sources));
    let length = shared.payload().link().len();
    assert!(length <= MOST, "{length} characters");
    let same = opened(&shared).1;
    assert_eq!(headlines(&same), headlines(&report));
    assert_eq!(same.diagnosis.incidents[1].hit, report.diagnosis.incidents[1].hit);
}

#[test]
fn a_missing_member_is_still_missing_in_the_link() {
    let (session, report) = read(&large(false));
    let missing = |it: &Report| it.diagnosis.findings.iter().any(|it| it.rule == "etcd-member-missing");
    assert!(missing(&report));
    let shared = share::link(&session, &report, Scope::Needed);
    assert!(is_incident_excerpt(&shared.report().sources));
    assert!(missing(&opened(&shared).1));
}
