//! The impact of an incident: what is affected, what still works, and what one more failure would do.

use crate::support::read;

/// The affected, still working and at-risk sentences of the first incident.
fn impact(text: &str) -> [Vec<String>; 3] {
    let diagnosis = read(text).diagnosis;
    let first = &diagnosis.incidents[0];
    [&first.hit, &first.still_works, &first.at_risk].map(|it| it.iter().map(|it| it.en.clone()).collect())
}

#[test]
fn a_lost_node_affects_its_pods_but_not_other_replicas() {
    let text = "$ kubectl get nodes\n\
        NAME   STATUS     ROLES    AGE   VERSION\n\
        w-1    NotReady   <none>   90d   v1.33.1\n\
        w-2    Ready      <none>   90d   v1.33.1\n\n\
        $ kubectl get pods -A -o wide\n\
        NAMESPACE   NAME                    READY   STATUS    RESTARTS   AGE   IP         NODE   NOMINATED NODE   READINESS GATES\n\
        shop        web-7d4b9c6f5d-2x4kz    1/1     Running   0          9d    10.0.0.1   w-1    <none>           <none>\n\
        shop        web-7d4b9c6f5d-9q8wz    1/1     Running   0          9d    10.0.1.1   w-2    <none>           <none>\n\
        shop        cart-5d8f7c6b9-2x4kz    1/1     Running   0          9d    10.0.0.2   w-1    <none>           <none>\n\
        shop        cart-5d8f7c6b9-4w5xz    1/1     Running   0          9d    10.0.0.3   w-1    <none>           <none>\n";
    assert_eq!(
        impact(text),
        [
            vec![
                "This fault makes 3 of the 4 listed pods unavailable, across 2 workloads in namespace shop.",
                "shop/cart is down: 0 of 2 pods are ready."
            ],
            vec!["Ready nodes: 1 of 2.", "shop/web still has 1 of 2 pods ready."],
            vec!["shop/web has only one ready pod left (web-7d4b9c6f5d-9q8wz). If that pod fails, shop/web goes down."],
        ]
    );
}

#[test]
fn a_service_without_pods_is_named_where_selectors_and_labels_are_shown() {
    let text = "$ kubectl get svc -n shop -o wide\n\
        NAME   TYPE        CLUSTER-IP   EXTERNAL-IP   PORT(S)   AGE   SELECTOR\n\
        cart   ClusterIP   10.96.0.9    <none>        80/TCP    9d    app=cart\n\
        web    ClusterIP   10.96.0.8    <none>        80/TCP    9d    app=web\n\n\
        $ kubectl get pods -n shop --show-labels\n\
        NAME                   READY   STATUS             RESTARTS      AGE   LABELS\n\
        cart-5d8f7c6b9-2x4kz   0/1     CrashLoopBackOff   12 (3m ago)   40m   app=cart,pod-template-hash=5d8f7c6b9\n\
        web-7d4b9c6f5d-2x4kz   1/1     Running            0             40m   app=web,pod-template-hash=7d4b9c6f5d\n";
    let [hit, works, risk] = impact(text);
    assert_eq!(hit, ["Service shop/cart is down: it has no ready pods."]);
    assert_eq!((works, risk), (vec![], vec![]));
}

#[test]
fn a_way_in_from_outside_is_probably_down_with_the_workload_of_its_name() {
    let down = "0/1     CrashLoopBackOff   12 (3m ago)   40m";
    let up = "1/1     Running            0             40m";
    for (service, kind, second, expected) in [
        ("cart-svc", "NodePort    ", down, Some("Port 30080 of Service cart-svc is probably down.")),
        ("cart    ", "LoadBalancer", down, Some("The load balancer of Service cart is probably down.")),
        ("cart-svc", "NodePort    ", up, None),
        ("cart-svc", "ClusterIP   ", down, None),
        ("web     ", "NodePort    ", down, None),
    ] {
        for [one, other] in [["cart-5d8f7c6b9-2x4kz", "cart-5d8f7c6b9-9q8wz"], ["cart-0              ", "cart-1              "]] {
            let text = format!(
                "$ kubectl get svc -n shop\n\
                NAME       TYPE           CLUSTER-IP   EXTERNAL-IP   PORT(S)        AGE\n\
                {service}   {kind}   10.96.0.9    192.0.2.7     80:30080/TCP   9d\n\n\
                $ kubectl get pods -n shop\n\
                NAME                   READY   STATUS             RESTARTS      AGE\n\
                {one}   {down}\n\
                {other}   {second}\n\
                web-7d4b9c6f5d-2x4kz   {up}\n"
            );
            let [hit, ..] = impact(&text);
            assert_eq!(hit.iter().map(String::as_str).find(|line| line.contains("probably")), expected, "{text}");
        }
    }
}

#[test]
fn a_table_says_what_is_down() {
    for (rows, expected) in [
        ("crane 0/1 CrashLoopBackOff 12 40m\ntally 1/1 Running 0 40m", Some("shop/crane is down, and has no replica in the list.")),
        ("crane-0 0/1 CrashLoopBackOff 12 40m\ncrane-1 1/1 Running 0 40m", None),
        ("crane-0 0/1 CrashLoopBackOff 12 40m\ntally 1/1 Running 0 40m", Some("shop/crane is down: its only listed pod is not ready.")),
        ("crane-a 0/1 CrashLoopBackOff 12 40m\ncrane-b 1/1 Running 0 40m", None),
    ] {
        let [hit, ..] = impact(&format!("$ kubectl get pods -n shop\nNAME READY STATUS RESTARTS AGE\n{rows}\n"));
        assert_eq!(hit.first().map(String::as_str), expected, "{rows}");
    }
}

#[test]
fn a_known_component_names_its_loss_unless_another_pod_does_its_work() {
    let (down, up, pending) = ("0/1 CrashLoopBackOff 12 40m", "1/1 Running 0 40m", "0/1 Pending 0 70s");
    let controller = "ingress-nginx-controller-5d8f7c6b94";
    for (namespace, rows, loss) in [
        ("shop", format!("postgres-0 {down}\ntally {up}"), Some("Applications cannot read or write this data")),
        ("shop", format!("postgres-0 {down}\nreplica-postgres-0 {up}"), None),
        (
            "crossplane-system",
            format!("crossplane-5d8f7c6b94-x2x4z {down}\ncrossplane-rbac-manager-7d4b9c6f5d-b7n9q {up}"),
            Some("Changes to composite resources"),
        ),
        ("crossplane-system", format!("tally-5d8f7c6b94-x2x4z {down}\ncrossplane-7d4b9c6f5d-b7n9q {up}"), None),
        (
            "ingress-nginx",
            format!("{controller}-x2x4z 0/1 Evicted 0 80s\n{controller}-b7n9q {pending}"),
            Some("The applications behind it"),
        ),
    ] {
        let [hit, ..] = impact(&format!("$ kubectl get pods -n {namespace}\nNAME READY STATUS RESTARTS AGE\n{rows}\n"));
        assert!(hit[0].starts_with(loss.unwrap_or(&format!("{namespace}/"))), "{rows}: {hit:?}");
    }
}

#[test]
fn the_members_of_a_stateful_set_count_together() {
    let (down, up) = ("0/1 CrashLoopBackOff 12 40m", "1/1 Running 0 40m");
    for (name, states, expected) in [
        ("crane", [down, up, up], "shop/crane still has 2 of 3 pods ready."),
        ("crane", [down, down, up], "shop/crane still has 1 of 3 pods ready."),
        ("crane", [down, down, down], "shop/crane is down: 0 of 3 pods are ready."),
        ("zookeeper", [down, up, up], "shop/zookeeper still has 2 of 3 pods ready."),
        ("zookeeper", [down, down, up], "shop/zookeeper has probably lost its quorum: it has 1 of 3 pods ready."),
    ] {
        let rows: Vec<String> = states.iter().enumerate().map(|(at, state)| format!("{name}-{at} {state}\n")).collect();
        let [hit, works, _] = impact(&format!("$ kubectl get pods -n shop\nNAME READY STATUS RESTARTS AGE\n{}", rows.concat()));
        assert!(hit.iter().chain(&works).any(|line| line == expected), "{hit:?} {works:?}");
        assert_eq!(hit.iter().any(|line| line.contains("quorum")), expected.contains("quorum"), "{hit:?}");
    }
}

#[test]
fn a_workload_whose_lost_pod_was_replaced_is_not_at_risk() {
    let [_, works, risk] = impact(include_str!("../diagrams/application/lost-node-without-name.txt").split("#=").next().unwrap());
    assert!(works.iter().any(|line| line == "tickets/mailer has newer pods for those that it lost."), "{works:?}");
    assert_eq!(risk, Vec::<String>::new());
}

#[test]
fn a_filtered_table_does_not_show_that_a_workload_is_down() {
    let others = ["tally", "tide", "tug"].map(|name| format!("{name}-5d8f7c6b94-x2x4z 1/1 Running 0 2d\n")).concat();
    for (command, is_down) in [("", true), ("$ kubectl get pods | grep x2x4z\n", false), ("$ kubectl get pods -l zone=a\n", false)] {
        let [hit, ..] =
            impact(&format!("{command}NAME READY STATUS RESTARTS AGE\ncrane-5d8f7c6b94-x2x4z 0/1 CrashLoopBackOff 9 2d\n{others}"));
        assert_eq!(hit.iter().any(|line| line.contains("is down")), is_down, "{command}");
    }
}

#[test]
fn each_failing_agent_counts_as_a_node() {
    for (agent, expected) in
        [("kube-flannel-ds", "New pods on 2 nodes may get no network."), ("kube-proxy", "Services may be unreachable from 2 nodes.")]
    {
        let rows = format!(
            "{agent}-x2x4z 0/1 CrashLoopBackOff 14 46m\n{agent}-b7n9q 0/1 CrashLoopBackOff 14 46m\n{agent}-k8wzt 1/1 Running 0 60m"
        );
        let [hit, ..] = impact(&format!("NAME READY STATUS RESTARTS AGE\n{rows}\n"));
        assert!(hit.iter().any(|line| line == expected), "{hit:?}");
    }
}

#[test]
fn an_evicted_agent_is_missed_until_it_is_replaced() {
    let nodes = "$ kubectl get nodes\nNAME STATUS ROLES AGE VERSION\nw-1 Ready <none> 9d v1.33.1\nw-2 Ready <none> 9d v1.33.1\n";
    let pods = "NAME READY STATUS RESTARTS AGE\nkube-flannel-ds-x2x4z 1/1 Running 0 9d\nkube-flannel-ds-b7n9q 0/1 Evicted 0 5m\n";
    for (further, is_missed) in [("", true), ("kube-flannel-ds-k8wzt 1/1 Running 0 9d\n", false)] {
        let incidents = read(format!("{nodes}$ kubectl get pods -n kube-system\n{pods}{further}")).diagnosis.incidents;
        let mut sentences = incidents.iter().flat_map(|incident| &incident.hit);
        assert_eq!(sentences.any(|line| line.en == "New pods on 1 node may get no network."), is_missed);
    }
}

#[test]
fn dns_comes_first_among_the_workloads_of_one_finding() {
    let rows = ["coredns", "crane", "tally", "tide"].map(|name| format!("{name}-5d8f7c6b94-x2x4z 0/1 Pending 0 78m\n"));
    let [hit, ..] = impact(&format!("NAME READY STATUS RESTARTS AGE\n{}", rows.concat()));
    assert_eq!(hit[0], "Cluster DNS is down: no DNS pod is ready.");
}

#[test]
fn completed_and_healthy_pods_are_not_affected() {
    let text = "$ kubectl get pods -n shop\n\
        NAME                   READY   STATUS             RESTARTS      AGE\n\
        cart-5d8f7c6b9-2x4kz   0/1     CrashLoopBackOff   12 (3m ago)   40m\n\
        seed-28364-x7x2k       0/1     Completed          0             40m\n\
        web-7d4b9c6f5d-2x4kz   1/1     Running            0             40m\n\
        web-7d4b9c6f5d-9q8wz   1/1     Running            0             40m\n";
    assert_eq!(
        impact(text)[..2],
        [vec!["shop/cart is down: its only listed pod is not ready."], vec!["The other 2 listed pods are ready."]]
    );
}

#[test]
fn the_impact_reaches_the_hosts_that_users_visit() {
    for (input, host) in [
        (
            "log-refused-joined/fires-chain-to-the-host",
            "Requests to shop.example.com are probably failing: Ingress shop routes them to Service api",
        ),
        ("svc-selector-no-pods/fires-manifests", "Requests to shop.example.com fail when Ingress shop routes them to Service catalog."),
    ] {
        let text = crate::support::fixture::fixture(std::path::Path::new(&format!("tests/rules/{input}.txt"))).0;
        let [hit, ..] = impact(&text);
        assert!(hit[0].starts_with(host), "{input}: {hit:?}");
    }
}
