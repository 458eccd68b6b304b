//! Recorded kubectl output: the format of each block, and the cluster that is built from it.

use porthole_read::parse::correction::{CorrectedFields, Correction};
use porthole_session::Session;
use porthole_session::report::Report;

use crate::support::{blocks, corpus, read, session};

/// Objects by kind, and pods by STATUS, as far as the text shows them.
fn counts(report: &Report) -> String {
    let cluster = &report.cluster;
    let mut kinds = std::collections::BTreeMap::new();
    *kinds.entry("Node").or_insert(0) += cluster.nodes.len();
    *kinds.entry("Pod").or_insert(0) += cluster.pods.len();
    for id in cluster.others.keys() {
        *kinds.entry(id.kind.name()).or_insert(0) += 1;
    }
    let mut status = std::collections::BTreeMap::new();
    for pod in cluster.pods.values() {
        *status.entry(pod.status.as_ref().map_or("?", |it| it.value.as_str())).or_insert(0) += 1;
    }
    format!("{kinds:?}\npods {status:?}\nevents {}\n", cluster.events.len())
}

#[test]
fn outputs_of_a_healthy_cluster() {
    let report = session(&corpus("real/01-healthy-kubeadm-calico")).analyze();
    insta::assert_snapshot!(format!("{}{}", blocks(&report), counts(&report)));
}

#[test]
fn descriptions_of_many_kinds() {
    let report = session(&corpus("real/12-rollout-pdb-quota-hpa")).analyze();
    insta::assert_snapshot!(format!("{}{}", blocks(&report), counts(&report)));
}

#[test]
fn kubectl_errors() {
    let report =
        session(&corpus("real/25-client-errors").into_iter().filter(|(name, _)| name.ends_with(".txt")).collect::<Vec<_>>()).analyze();
    insta::assert_snapshot!(blocks(&report));
}

/// One cluster as tables, JSON, YAML, a dump folder and a dump stream has the same nodes and pods, in the same states.
#[test]
fn one_cluster_in_every_form() {
    let all = corpus("real/14-k3s-single");
    let form = |part: &str| {
        let files: Vec<_> = all.iter().filter(|(name, _)| name.contains(part)).cloned().collect();
        assert!(!files.is_empty(), "{part}");
        session(&files).analyze()
    };
    let of = |report: &Report| -> Vec<(String, String, String, u64)> {
        let pods = report.cluster.pods.values();
        pods.map(|pod| {
            let ready = pod.ready.as_ref().map_or_default(|it| format!("{}/{}", it.value.ready, it.value.total));
            let status = pod.status.as_ref().map_or_default(|it| it.value.clone());
            (pod.id.to_string(), ready, status, pod.restarts.as_ref().map_or(0, |it| it.value.count))
        })
        .collect()
    };
    let table = of(&form("pods_A.txt"));
    assert_eq!(table.len(), 8);
    for part in ["pods_A.json", "14-k3s-single/dump/", "dump.txt", "describe_pods_A.txt"] {
        assert_eq!(of(&form(part)), table, "{part}");
    }
    let nodes = |report: &Report| {
        report
            .cluster
            .nodes
            .values()
            .map(|it| (it.id.name.clone(), it.status.clone().map(|it| it.value), it.version.clone().map(|it| it.value)))
            .collect::<Vec<_>>()
    };
    let yaml = nodes(&form("nodes.yaml"));
    assert_eq!(yaml.len(), 1);
    for part in ["14-k3s-single/dump/", "dump.txt", "describe_nodes_A.txt", "describe_nodes.txt"] {
        if all.iter().any(|(name, _)| name.contains(part)) {
            assert_eq!(nodes(&form(part)), yaml, "{part}");
        }
    }
}

#[test]
fn two_clusters_are_kept_apart_whatever_their_order() {
    let nodes = |names: [&str; 3]| {
        let rows: String = names.iter().map(|name| format!("{name:<10}   Ready    <none>   9d    v1.33.1\n")).collect();
        format!("NAME         STATUS   ROLES    AGE   VERSION\n{rows}")
    };
    let pods = |node: &str, pod: &str| {
        format!(
            "NAMESPACE   NAME    READY   STATUS    RESTARTS   AGE   IP         NODE       NOMINATED NODE   READINESS GATES\nshop        {pod}   1/1     Running   0          9d    10.0.0.1   {node:<8}   <none>           <none>\n"
        )
    };
    let (east, west) = (nodes(["east-1", "east-2", "east-3"]), nodes(["west-1", "west-2", "west-3"]));
    for text in [
        format!("{east}\n{}\n{west}\n{}", pods("east-1", "web-1"), pods("west-2", "api-1")),
        format!("{west}\n{}\n{east}\n{}", pods("west-2", "api-1"), pods("east-1", "web-1")),
    ] {
        let report = read(&text);
        assert_eq!(report.others.len(), 1);
        for cluster in [&report.cluster, &report.others[0].0] {
            assert_eq!((cluster.nodes.len(), cluster.pods.len()), (3, 1));
            let side = cluster.nodes.keys().next().unwrap().split('-').next().unwrap();
            assert!(cluster.pods.values().all(|pod| pod.node.as_ref().unwrap().value.starts_with(side)));
        }
    }
    // Two node lists that share a node belong to one cluster.
    let again = read(format!("{east}\n{}", nodes(["east-1", "east-2", "east-4"])));
    assert!(again.others.is_empty() && again.cluster.nodes.len() == 4);
}

#[test]
fn a_command_directly_below_the_longest_row_is_not_a_wrapped_cell() {
    let report = read(
        "$ kubectl get events\n\
         LAST SEEN   TYPE      REASON         OBJECT                      MESSAGE\n\
         40s         Warning   FailedCreate   replicaset/web-7d4b9c6f5d   Error creating: Internal error occurred: failed calling webhook\n\
         $ kubectl describe node worker-1\n\
         Name:               worker-1\n\
         Roles:              <none>\n",
    );
    let commands: Vec<_> = report.sources[0].blocks.iter().map(|it| it.command.as_deref().unwrap_or_default()).collect();
    assert_eq!(commands, ["kubectl get events", "kubectl describe node worker-1"]);
}

#[test]
fn the_newer_observation_wins_and_the_change_is_kept() {
    let table = |status: &str, restarts: u32, age: &str| {
        format!(
            "$ kubectl get pods -n shop\nNAME    READY   STATUS             RESTARTS   AGE\nweb-1   0/1     {status:<19}{restarts:<11}{age}\n"
        )
    };
    let (older, newer) = (table("Running", 1, "5m"), table("CrashLoopBackOff", 7, "27m"));
    for (name, inputs) in
        [("one text", vec![format!("{older}{newer}")]), ("two", vec![older.clone(), newer.clone()]), ("turned round", vec![newer, older])]
    {
        let inputs: Vec<_> = inputs.into_iter().enumerate().map(|(at, text)| (format!("{at}"), text.into_bytes())).collect();
        let report = session(&inputs).analyze();
        let pod = report.cluster.pods.values().next().unwrap();
        assert_eq!(pod.status.as_ref().unwrap().value, "CrashLoopBackOff", "{name}");
        let change = report.cluster.changes.iter().find(|it| it.field == "STATUS").expect("a change");
        assert_eq!((change.from.value.as_str(), change.to.value.as_str()), ("Running", "CrashLoopBackOff"), "{name}");
        assert_ne!(change.from.span, change.to.span);
    }
}

#[test]
fn a_log_belongs_to_the_pod_in_its_path() {
    let pods = "NAMESPACE   NAME                   READY   STATUS             RESTARTS   AGE\n\
        pay         web-7d9b774848-ml9x9   0/1     CrashLoopBackOff   12         40m\n\
        pay         db-0                   1/1     Running            0          40m\n\
        shop        db-0                   0/1     CrashLoopBackOff   9          40m\n";
    for (path, pod) in [
        ("notes/pay-web-7d9b774848-ml9x9.txt", "pay/web-7d9b774848-ml9x9"),
        ("2026-05-14_web-7d9b774848-ml9x9_nginx_1.log", "pay/web-7d9b774848-ml9x9"),
        ("rke2/podlogs/shop-db-0-previous", "shop/db-0"),
        ("support/logs/shop/db-0/postgres.log", "shop/db-0"),
        ("dump/pay_db-0_pods_logs.log", "pay/db-0"),
    ] {
        let log = b"2026-05-14T09:21:36Z ERROR open /data/x: permission denied\n2026-05-14T09:21:37Z ERROR gave up\n";
        let inputs = [("pods.txt".to_owned(), pods.as_bytes().to_vec()), (path.to_owned(), log.to_vec())];
        let report = session(&inputs).analyze();
        let found = report
            .cluster
            .logs
            .iter()
            .map(|it| format!("{}/{}", it.namespace.as_deref().unwrap_or("?"), it.name.as_deref().unwrap_or("?")));
        assert!(!report.cluster.logs.is_empty() && found.clone().all(|it| it == pod), "{path}: {:?}", found.collect::<Vec<_>>());
    }
}

#[test]
fn secrets_are_never_kept() {
    let text = "apiVersion: v1\nkind: Secret\nmetadata:\n  name: db\n  namespace: shop\ndata:\n  password: aHVudGVyMg==\nstringData:\n  other: hunter2\ntype: Opaque\n";
    let json = r#"{"apiVersion":"v1","kind":"Secret","metadata":{"name":"db","namespace":"shop"},"data":{"password":"aHVudGVyMg=="},"type":"Opaque"}"#;
    for text in [text, json] {
        let report = read(text);
        let secret = report.cluster.others.values().next().expect("the secret");
        assert!(secret.fields.keys().any(|key| key == "data.password"), "that there is one is known");
        assert!(!format!("{:?}", report.cluster).contains("hunter2") && !format!("{:?}", report.cluster).contains("aHVudGVy"));
    }
}

/// Analyses a text with the user's corrections, each given with the first line of its block.
fn corrected(text: &str, corrections: &[(u32, CorrectedFields)]) -> Report {
    let mut session = Session::default();
    session.add("paste", text.as_bytes().to_vec());
    session.correct(
        corrections.iter().map(|(line, fields)| Correction { source: "paste".to_owned(), line: *line, fields: fields.clone() }).collect(),
    );
    session.analyze()
}

#[test]
fn corrections_by_the_user_are_applied() {
    let say = CorrectedFields::default;
    let own = |it: &str| Some(it.to_owned());
    // The kind: unrecognised rows become objects of the given kind.
    let text = "web-1   one   two\nweb-2   three   four\n";
    assert!(!read(text).understood());
    let report = corrected(text, &[(1, CorrectedFields { resource: own("configmaps"), ..say() })]);
    let names: Vec<_> = report.cluster.others.keys().map(|id| (id.kind.plural().to_owned(), id.name.clone())).collect();
    assert_eq!(names, [("configmaps".to_owned(), "web-1".to_owned()), ("configmaps".to_owned(), "web-2".to_owned())]);
    // The namespace: set for a table that has none, and overriding the one in the command.
    let pods = "NAME    READY   STATUS    RESTARTS   AGE\nweb-1   1/1     Running   0          5m\n";
    let namespace = |report: &Report| report.cluster.pods.keys().next().and_then(|id| id.namespace.clone());
    assert_eq!(namespace(&corrected(pods, &[])), None);
    assert_eq!(namespace(&corrected(pods, &[(1, CorrectedFields { namespace: own("shop"), ..say() })])), own("shop"));
    let asked = format!("$ kubectl get pods -n other\n{pods}");
    assert_eq!(namespace(&corrected(&asked, &[])), own("other"));
    assert_eq!(namespace(&corrected(&asked, &[(2, CorrectedFields { namespace: own("shop"), ..say() })])), own("shop"));
    // Without a correction, the later of two outputs wins.
    let later = pods.replace("Running  ", "Error    ").replace("1/1", "0/1");
    let both = format!("{later}\n{pods}");
    let status = |report: &Report| report.cluster.pods.values().next().and_then(|pod| pod.status.clone()).unwrap().value;
    assert_eq!(status(&corrected(&both, &[])), "Running", "the later one of a text");
    // An ignored block.
    let report = corrected(&both, &[(4, CorrectedFields { ignored: true, ..say() })]);
    assert_eq!((status(&report), report.cluster.changes.len()), ("Error".to_owned(), 0));
    // The cluster, given as a new name or as the name of one of its nodes.
    let nodes = "NAME    STATUS   ROLES    AGE   VERSION\nnode-1   Ready    <none>   9d    v1.33.1\n";
    let report = corrected(&format!("{nodes}\n{pods}"), &[(4, CorrectedFields { cluster: own("prod"), ..say() })]);
    let seen: Vec<_> = report.clusters().iter().map(|(it, _)| (it.name.clone(), it.nodes.len(), it.pods.len())).collect();
    assert_eq!(seen, [(None, 1, 0), (own("prod"), 0, 1)]);
    let report = corrected(&format!("{nodes}\n{pods}"), &[(4, CorrectedFields { cluster: own("node-1"), ..say() })]);
    assert_eq!((report.clusters().len(), report.cluster.pods.len()), (1, 1));
    // A line where no block begins changes nothing.
    assert_eq!(corrected(pods, &[(2, CorrectedFields { ignored: true, ..say() })]), corrected(pods, &[]));
}

/// Pods with namespace, name and STATUS.
fn pods(report: &Report) -> Vec<String> {
    let pods = report.cluster.pods.values();
    let status = |pod: &porthole_model::pod::Pod| pod.status.as_ref().map_or_else(String::new, |it| it.value.clone());
    pods.map(|pod| format!("{}/{} {}", pod.id.namespace.as_deref().unwrap_or("?"), pod.id.name, status(pod))).collect()
}

#[test]
fn a_status_section_alone_gives_the_state() {
    let status = "status:\n  phase: Running\n  containerStatuses:\n  - name: app\n    ready: false\n    restartCount: 9\n    state:\n      waiting:\n        reason: CrashLoopBackOff\n";
    let report = read(format!("$ kubectl get pod web-1 -n shop -o yaml\n{status}"));
    assert_eq!(pods(&report), ["shop/web-1 CrashLoopBackOff"]);
}

#[test]
fn events_belong_to_the_pod_that_they_name() {
    let old = "LAST SEEN   FIRST SEEN   COUNT   NAME                     KIND   SUBOBJECT              TYPE      REASON    SOURCE            MESSAGE\n1m          8m           25      web-1.157be1efb7ad1a77   Pod    spec.containers{app}   Warning   BackOff   kubelet, node-1   Back-off restarting failed container\n";
    assert_eq!(pods(&read(old)), ["?/web-1 CrashLoopBackOff"]);
    let copied = "Normal   Scheduled  5m                default-scheduler  Successfully assigned shop/web-1 to node-1\nWarning  BackOff    9s (x25 over 5m)  kubelet            Back-off restarting failed container\n";
    assert_eq!(pods(&read(copied)), ["shop/web-1 CrashLoopBackOff"]);
}

#[test]
fn prompts_identify_clusters_and_namespaces() {
    let table = |ready: &str| format!("NAME    READY   STATUS    RESTARTS   AGE\nweb-1   {ready}     Running   0          3d\n");
    let report =
        read(format!("(⎈|prod:shop) ~ $ kubectl get pods\n{}(⎈|staging:web) ~ $ kubectl get pods\n{}", table("1/1"), table("0/1")));
    assert_eq!((pods(&report), report.others.len()), (vec!["shop/web-1 Running".to_owned()], 1));
}

#[test]
fn output_and_errors_are_found_after_any_amount_of_other_text() {
    let other: String = (0..2_000).map(|n| format!("{n},item {n},blue,{}\n", n * 7)).collect();
    for (part, expected) in [
        ("NAME    READY   STATUS             RESTARTS   AGE\nweb-1   0/1     CrashLoopBackOff   9          2h\n", "table"),
        ("$ kubectl get ns -o name\nnamespace/shop\n", "table"),
        ("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web\n", "objects"),
        ("{\n  \"apiVersion\": \"v1\",\n  \"kind\": \"ConfigMap\",\n  \"metadata\": {\"name\": \"web\"}\n}\n", "objects"),
        ("dial tcp: lookup db.shop on 10.96.0.10:53: no such host\n", "log"),
        ("LedgerError: block 7 is sealed\n", "log"),
    ] {
        let formats = |text: String| -> Vec<String> {
            let report = session(&[("a.txt".to_owned(), text.into_bytes())]).analyze();
            report.sources[0].blocks.iter().map(|it| it.format.clone()).collect()
        };
        assert_eq!(formats(format!("{other}\n{part}\n{other}")), ["unknown", expected, "unknown"], "{part}");
    }
}
