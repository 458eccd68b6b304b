//! How findings are linked into incidents: small inputs and their expected chains, cause first.

use porthole_diagnose::result::diagnosis::Diagnosis;

use crate::support::fixture::Case;
use crate::support::read;

fn diagnosis(text: &str) -> Diagnosis {
    read(text).diagnosis
}

/// Each incident as `root > effect (from cause) …`, with rule and object name.
fn chains(text: &str) -> Vec<String> {
    let diagnosis = diagnosis(text);
    let name = |at: usize| format!("{} {}", diagnosis.findings[at].rule, diagnosis.findings[at].subject.name);
    let chain = |it: &porthole_diagnose::result::incident::Incident| {
        let effects =
            it.effects.iter().map(|effect| format!(" > {} (from {})", name(effect.finding), diagnosis.findings[effect.cause].rule));
        std::iter::once(name(it.root)).chain(effects).collect::<String>()
    };
    diagnosis.incidents.iter().map(chain).collect()
}

#[test]
fn a_network_agent_that_fails_explains_its_own_node_and_no_other() {
    let text = "$ kubectl get nodes\n\
        NAME   STATUS     ROLES    AGE   VERSION\n\
        w-1    NotReady   <none>   90d   v1.36.1\n\
        w-2    NotReady   <none>   90d   v1.36.1\n\n\
        $ kubectl get pods -n kube-system -o wide\n\
        NAME                READY   STATUS             RESTARTS       AGE   IP         NODE   NOMINATED NODE   READINESS GATES\n\
        calico-node-7k2lp   0/1     CrashLoopBackOff   44 (3m ago)    40d   10.0.0.1   w-1    <none>           <none>\n";
    assert_eq!(
        chains(text),
        ["node-cni-not-initialised w-1 > crashloop calico-node-7k2lp (from node-cni-not-initialised)", "node-not-ready w-2"]
    );
}

#[test]
fn a_lost_node_explains_the_quorum_at_risk() {
    let row = |product: &str, node: &str| format!("{:33}1/1     Running   0          90d\n", format!("{product}-{node}"));
    let pods: String = ["cp-1", "cp-2", "cp-3"].iter().map(|node| row("etcd", node) + &row("kube-apiserver", node)).collect();
    let text = format!(
        "$ kubectl get nodes\nNAME   STATUS     ROLES           AGE   VERSION\ncp-1   Ready      control-plane   90d   v1.36.1\ncp-2   Ready      control-plane   90d   v1.36.1\ncp-3   NotReady   control-plane   90d   v1.36.1\n\n$ kubectl get pods -n kube-system\n{:33}READY   STATUS    RESTARTS   AGE\n{pods}",
        "NAME"
    );
    assert_eq!(chains(&text), ["node-not-ready cp-3 > etcd-quorum-at-risk cluster (from node-not-ready)"]);
}

#[test]
fn unrelated_faults_stay_apart() {
    let text = "$ kubectl get pods -n shop\n\
        NAME                   READY   STATUS             RESTARTS      AGE\n\
        cart-5d8f7c6b9-2x4kz   0/1     CrashLoopBackOff   12 (3m ago)   40m\n\
        web-7d4b9c6f5d-2x4kz   0/1     ImagePullBackOff   0             9m\n";
    assert_eq!(chains(text), ["crashloop cart-5d8f7c6b9-2x4kz", "image-pull web-7d4b9c6f5d-2x4kz"]);
}

/// Each file in `tests/diagnosis/incidents/` is a paste that expects one line per incident, in the format of [`chains`].
#[test]
fn each_paste_gives_its_incidents() {
    let mut wrong = String::new();
    let mut names: Vec<_> = std::fs::read_dir("tests/diagnosis/incidents").unwrap().map(|it| it.unwrap().path()).collect();
    names.sort();
    assert!(names.len() > 20, "few cases: {}", names.len());
    for path in names {
        let case = Case::read(path);
        let found = chains(&case.input);
        if found != case.expected {
            wrong += &format!("{}:\n#= {}\n\n", case.name, found.join("\n#= "));
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
}

#[test]
fn the_index_by_object_agrees_with_a_search() {
    for path in std::fs::read_dir("tests/diagnosis/incidents").unwrap() {
        let diagnosis = diagnosis(&Case::read(path.unwrap().path()).input);
        let by_object = diagnosis.by_object();
        for object in diagnosis.findings.iter().flat_map(|it| it.objects()) {
            let about: Vec<_> = diagnosis.findings_about(object).map(|(_, it)| it).collect();
            assert_eq!(by_object.findings_about(object).collect::<Vec<_>>(), about, "{object:?}");
            assert_eq!(by_object.severity_of(object), about.iter().map(|it| it.severity).max());
        }
        assert_eq!(by_object.severity_of(&porthole_model::object_ref::ObjectRef::node("nobody")), None);
    }
}

#[test]
fn a_missing_secret_mentions_objects_of_the_same_name() {
    let why = |listed: &str| {
        let text = format!(
            "$ kubectl get pods -n shop\nNAME   READY   STATUS                       RESTARTS   AGE\ntea    0/1     CreateContainerConfigError   0          9m\n\n\
            $ kubectl get events -n shop\nLAST SEEN   TYPE      REASON   OBJECT    MESSAGE\n2m          Warning   Failed   pod/tea   Error: secret \"tea-login\" not found\n\n\
            $ kubectl get configmaps,secrets -A\nNAMESPACE   NAME                  DATA   AGE\n{listed}"
        );
        diagnosis(&text).findings.iter().find(|it| it.rule == "config-error").unwrap().why.en.clone()
    };
    let row = |namespace: &str, name: &str| format!("{namespace:<12}{name:<22}1      9d\n");
    assert!(why(&row("shop", "configmap/tea-login")).starts_with("tea-login is a ConfigMap, but the pod refers to a Secret."));
    assert!(why(&row("test", "secret/tea-login")).contains("is in namespace test, but was looked up in shop."));
    assert!(!why(&row("test", "configmap/tea-login")).contains("is a ConfigMap"));
}

#[test]
fn sandbox_failures_with_different_causes_are_separate_findings() {
    let failed = |pod: &str, reason: &str| {
        format!(
            "shop        9s          Warning   FailedCreatePodSandBox   pod/{pod}   Failed to create pod sandbox: rpc error: code = Unknown desc = {reason}\n"
        )
    };
    let text = format!(
        "$ kubectl get pods -A -o wide\nNAMESPACE   NAME     READY   STATUS              RESTARTS   AGE   IP       NODE\n\
        shop        tea      0/1     ContainerCreating   0          9m    <none>   w-1\nshop        coffee   0/1     ContainerCreating   0          9m    <none>   w-1\n\n\
        $ kubectl get events -A\nNAMESPACE   LAST SEEN   TYPE      REASON                   OBJECT    MESSAGE\n{}{}",
        failed(
            "tea",
            "failed to setup network for sandbox \"1\": plugin type=\"portmap\" failed (add): failed to find plugin \"portmap\" in path [/opt/cni/bin]"
        ),
        failed(
            "coffee",
            "failed to setup network for sandbox \"2\": plugin type=\"bridge\" failed (add): no IP addresses available in range set: 10.244.1.1-10.244.1.254"
        )
    );
    let found = diagnosis(&text).findings;
    let of: Vec<usize> = found.iter().filter(|it| it.rule == "pod-sandbox-failed").map(|it| it.objects().count()).collect();
    assert_eq!(of, [1, 1]);
}

#[test]
fn each_of_hundreds_of_pods_waits_for_its_own_claim() {
    let rows = |row: fn(usize) -> String| (100..400).map(row).collect::<String>();
    let pods = rows(|at| format!("team-{at}    db{at}-0   0/1     Pending   0          47m\n"));
    let claims = rows(|at| format!("team-{at}    data-db{at}-0   Pending                                      c{at}           47m\n"));
    let events = rows(|at| {
        let message = "0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.";
        format!("team-{at}    4m          Warning   FailedScheduling   pod/db{at}-0   {message}\n")
    });
    let diagnosis = diagnosis(&format!(
        "$ kubectl get pods -A\n\
        NAMESPACE   NAME      READY   STATUS    RESTARTS   AGE\n{pods}\n\
        $ kubectl get pvc -A\n\
        NAMESPACE   NAME           STATUS    VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE\n{claims}\n\
        $ kubectl get events -A\n\
        NAMESPACE   LAST SEEN   TYPE      REASON             OBJECT        MESSAGE\n{events}"
    ));
    assert_eq!(diagnosis.incidents.len(), 300);
    for incident in &diagnosis.incidents {
        let claim = &diagnosis.findings[incident.root].subject.name;
        assert_eq!(incident.effects.len(), 1, "{claim}");
        let waiting = &diagnosis.findings[incident.effects[0].finding];
        assert!(waiting.objects().any(|id| *claim == format!("data-{}", id.name)), "{claim}");
    }
}
