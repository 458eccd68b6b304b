//! The explanation of each part of the lesson's cluster, with all outputs and with some missing.

use porthole_base::kind::Kind;
use porthole_explain::explanation::Explanation;
use porthole_explain::explanation::Verdict::{Good, Notable, Plain};
use porthole_explain::inspection::Inspection;
use porthole_explain::panel::explain;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::{PartId, Section};
use porthole_session::report::Report;

use crate::support::prose;
use crate::support::seed::{SEED, report};

/// All parts that a diagram of the report could contain.
fn parts(report: &Report) -> Vec<PartId> {
    let mut parts = vec![PartId::Kubectl, PartId::Endpoint, PartId::Quorum, PartId::NotShown];
    for pod in report.cluster.pods.values() {
        parts.push(PartId::Pod(pod.id.clone()));
        if let Some(it) = &pod.component {
            parts.push(PartId::Product(it.product.clone()));
        }
    }
    for section in [Section::ControlPlane, Section::EveryNode, Section::Workloads, Section::ClusterServices] {
        parts.push(PartId::Section { of: String::new(), section });
    }
    for node in report.cluster.nodes.keys() {
        parts.push(PartId::Node(node.clone()));
        parts.push(PartId::Section { of: format!("{node}+"), section: Section::ControlPlane });
        for product in
            ["kubelet", "etcd", "kube-apiserver", "kube-proxy", "calico", "cadvisor", "cloud-controller-manager", "no-such-thing"]
        {
            parts.push(PartId::Component { product: product.to_owned(), node: node.clone() });
        }
    }
    parts.push(PartId::Pod(ObjectRef::pod(Some("nowhere"), "nobody")));
    parts
}

fn explained(report: &Report, part: &PartId) -> Explanation {
    explain(report, part)
}

fn english(explanation: &Explanation) -> String {
    explanation.state.iter().chain(&explanation.what_if).map(|it| it.en.as_str()).collect::<Vec<_>>().join("\n")
}

fn on(product: &str, node: &str) -> PartId {
    PartId::Component { product: product.to_owned(), node: node.to_owned() }
}

fn broken_node(report: &Report) -> String {
    let broken = report.cluster.pods.values().find(|it| it.status.as_ref().is_some_and(|it| it.value == "CrashLoopBackOff"));
    broken.map(|it| it.id.name.trim_start_matches("kube-apiserver-").to_owned()).expect("the lesson has one")
}

#[test]
fn every_part_is_explained_in_both_languages_for_subsets_of_the_outputs() {
    let mut cuts: Vec<Vec<&str>> = vec![SEED.to_vec(), Vec::new()];
    for left_out in SEED {
        cuts.push(SEED.into_iter().filter(|it| *it != left_out).collect());
        cuts.push(vec![left_out]);
    }
    for cut in cuts {
        let report = report(&cut);
        for part in parts(&report) {
            let it = explained(&report, &part);
            let what = format!("{part:?} of {cut:?}");
            assert!(!it.title.en.is_empty() && !it.title.zh.is_empty() && !it.subtitle.en.is_empty(), "{what}");
            for sentence in it.state.iter().chain(&it.what_if) {
                // Sentences that quote a warning from the input are exempt from the style checks.
                if !sentence.en.starts_with("A warning") {
                    prose::check_sentences(&what, &sentence.en, &sentence.zh);
                }
            }
            for step in &it.next {
                prose::check(&what, &step.purpose.en, &step.purpose.zh);
                assert!(step.safe, "{what}: {}", step.command);
            }
            assert!(it.evidence.len() <= 12, "{what}");
            assert!(it.findings.iter().all(|index| *index < report.diagnosis.findings.len()), "{what}");
        }
    }
}

#[test]
fn the_missing_etcd_is_explained() {
    let report = report(&SEED);
    let node = broken_node(&report);
    let it = explained(&report, &on("etcd", &node));
    let text = english(&it);
    assert_eq!(it.title.en, format!("etcd on {node}"));
    assert_eq!(it.subtitle.en, "expected but missing · stacked control plane");
    assert_eq!(it.article.map(|it| it.id), Some("etcd"));
    assert!(text.contains("Expected 3 etcd Pods, one per control-plane node, but the list shows 2"), "{text}");
    assert!(text.contains("likely cause"), "{text}");
    assert_eq!(it.what_if.len(), 3, "now, one more lost, all back");
    assert!(it.what_if.iter().any(|it| it.en.contains("After one more failure: 1 of 3 members: no leader, no writes")), "{text}");
    assert!(!it.findings.is_empty() && !it.evidence.is_empty() && !it.next.is_empty());
}

#[test]
fn without_the_pod_list_no_component_is_called_missing() {
    let report = report(&["get-nodes-wide", "cluster-info", "describe-pod-kube-apiserver"]);
    for node in report.cluster.nodes.keys() {
        let it = explained(&report, &on("etcd", node));
        assert_eq!(it.subtitle.en, "not shown", "{node}");
        assert!(it.what_if.is_empty(), "{node}");
    }
}

#[test]
fn the_described_api_server_has_its_flags_explained() {
    let report = report(&SEED);
    let described = report.cluster.pods.values().find(|it| it.containers.iter().any(|it| it.command.len() > 1)).expect("one is described");
    let it = explained(&report, &PartId::Pod(described.id.clone()));
    assert!(it.flags.len() > 35, "{}", it.flags.len());
    assert!(it.flags.is_sorted_by_key(|flag| flag.verdict));
    let text = english(&it);
    assert!(text.contains("API servers ready in this text: 2 of 3"), "{text}");
    assert!(text.contains("A warning 10 min ago: `Unhealthy`"), "{text}");
}

#[test]
fn the_failing_api_server_is_older_than_it_looks() {
    let report = report(&SEED);
    let id = ObjectRef::pod(Some("kube-system"), format!("kube-apiserver-{}", broken_node(&report)));
    let text = english(&explained(&report, &PartId::Pod(id)));
    assert!(text.contains("65,301 times, most recently 2 min ago"), "{text}");
    assert!(text.contains("failing since before this Pod object was created"), "{text}");
    assert!(text.contains("has none, so this API server has nothing to connect to"), "{text}");
}

#[test]
fn calico_is_inferred_and_not_shown() {
    let report = report(&SEED);
    let it = explained(&report, &on("calico", &broken_node(&report)));
    assert_eq!(it.subtitle.en, "inferred · in a namespace that was not pasted");
    assert!(english(&it).contains("inferred from tigera-operator"), "{}", english(&it));
    assert_eq!(it.next.first().map(|it| it.command.as_str()), Some("kubectl get pods -n calico-system -o wide"));
}

#[test]
fn a_ready_node_says_nothing_about_its_api_server() {
    let report = report(&SEED);
    let node = broken_node(&report);
    for part in [on("kubelet", &node), PartId::Node(node.clone())] {
        let text = english(&explained(&report, &part));
        assert!(text.contains("`Ready` does not cover this node's API server Pod"), "{part:?}: {text}");
    }
    let well = report.cluster.nodes.keys().find(|it| **it != node).expect("there are three");
    assert!(!english(&explained(&report, &on("kubelet", well))).contains("does not cover"));
}

#[test]
fn why_kubectl_still_works() {
    let report = report(&SEED);
    for part in [PartId::Kubectl, PartId::Endpoint] {
        let text = english(&explained(&report, &part));
        assert!(text.contains("with 2 of 3 ready"), "{part:?}: {text}");
    }
    assert!(english(&explained(&report, &PartId::Endpoint)).contains("The endpoint uses port 8443, but the API server listens on 6443"));
}

#[test]
fn a_placement_inferred_from_counts_is_labelled() {
    let report = report(&SEED);
    let it = explained(&report, &on("kube-proxy", &broken_node(&report)));
    assert!(it.subtitle.en.starts_with("placement inferred from counts"), "{}", it.subtitle.en);
    assert!(english(&it).contains("one Pod per node is assumed"));
}

fn report_of(text: &str) -> Report {
    let mut session = porthole_session::Session::default();
    session.add("paste", text.as_bytes().to_vec());
    session.analyze()
}

#[test]
fn an_object_of_another_kind() {
    let report = report_of(
        "$ kubectl describe deployment web -n shop\nName:                   web\nNamespace:              shop\nSelector:               app=web\n\
         Replicas:               3 desired | 3 updated | 3 total | 0 available | 3 unavailable\nStrategyType:           RollingUpdate\n\
         Conditions:\n  Type           Status  Reason\n  ----           ------  ------\n  Available      False   MinimumReplicasUnavailable\n  \
         Progressing    False   ProgressDeadlineExceeded\nEvents:          <none>\n\n$ kubectl get pvc -n shop\n\
         NAME   STATUS    VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   AGE\ndata   Bound     pv-1     8Gi        RWO            fast           3d\n",
    );
    let explained = |kind: &str, name: &str| explained(&report, &PartId::Pod(ObjectRef::namespaced(Kind::parse(kind), "shop", name)));
    let it = explained("deployment", "web");
    let text = english(&it);
    assert_eq!((it.title.en.as_str(), it.subtitle.en.as_str()), ("web", "Deployment · shop"));
    assert_eq!(it.article.map(|it| it.id), Some("deployment"));
    assert!(text.contains("`Progressing` is False (ProgressDeadlineExceeded). The rollout made no progress"), "{text}");
    assert!(!text.contains("As printed") && it.inspection.status.is_some(), "{text}");
    assert!(it.evidence.len() > 3, "{:?}", it.evidence);
    assert!(it.next.iter().any(|it| it.command == "kubectl describe deployment web -n shop"), "{:?}", it.next);
    let text = english(&explained("pvc", "data"));
    assert!(text.contains("STATUS `Bound`") && text.contains("`Bound`: The PVC and PV are bound"), "{text}");
    let it = explained("service", "gone");
    assert_eq!(it.subtitle.en, "not in this text");
    assert_eq!(it.article.map(|it| it.id), Some("service"));
}

#[test]
fn the_kubelet_configuration_is_explained() {
    let report = report_of(
        "$ kubectl get cm -n kube-system kubelet-config -o yaml\napiVersion: v1\ndata:\n  kubelet: |\n    \
         apiVersion: kubelet.config.k8s.io/v1beta1\n    authentication:\n      anonymous:\n        enabled: true\n    \
         cgroupDriver: systemd\n    clusterDNS:\n    - 10.96.0.10\n    maxPods: 250\n    syncFrequency: 0s\n\
         kind: ConfigMap\nmetadata:\n  name: kubelet-config\n  namespace: kube-system\n",
    );
    let map = ObjectRef::namespaced(Kind::ConfigMap, "kube-system", "kubelet-config");
    for part in [PartId::Pod(map), on("kubelet", "a")] {
        let flags = explained(&report, &part).flags;
        let found: Vec<_> = flags.iter().map(|it| (it.flag.as_str(), it.value.as_str(), it.verdict)).collect();
        assert_eq!(
            found,
            [
                ("authentication.anonymous.enabled", "true", Notable),
                ("maxPods", "250", Notable),
                ("cgroupDriver", "systemd", Good),
                ("clusterDNS", "10.96.0.10", Plain),
            ]
        );
        assert!(flags.iter().all(|it| it.field && it.evidence.is_some()));
    }
}

#[test]
fn no_line_is_shown_twice() {
    let report = report(&SEED);
    for part in parts(&report) {
        let it = explained(&report, &part);
        let lines: Vec<_> = it.evidence.iter().map(|it| (it.span.source, it.span.line)).collect();
        let once: std::collections::BTreeSet<_> = lines.iter().collect();
        assert_eq!(once.len(), lines.len(), "{part:?}");
    }
}

const MANIFESTS: &str = "apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: example.org/web:1
        ports: [{containerPort: 8080}]
        resources: {requests: {cpu: 100m}, limits: {memory: 64Mi}}
        envFrom: [{configMapRef: {name: settings}}]
        env: [{name: DB_PASSWORD, value: hunter2hunter2}]
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: shop}
spec:
  selector: {app: web}
  ports: [{port: 80, targetPort: 8080}]
";

/// Every field and item, one per line.
fn facts(inspection: &Inspection) -> String {
    let mut lines = Vec::new();
    for section in &inspection.sections {
        for field in &section.fields {
            lines.extend(field.values.iter().map(|it| format!("{}: {}", field.name.en, it.text.en)));
        }
        lines.extend(section.items.iter().map(|it| format!("{}: {}", section.title.en, it.text.en)));
    }
    lines.join("\n")
}

#[test]
fn manifests_have_facts_and_links() {
    let report = report_of(MANIFESTS);
    let of = |kind: Kind, name: &str| explained(&report, &PartId::Pod(ObjectRef::namespaced(kind, "shop", name))).inspection;
    let (web, service, settings) = (of(Kind::Deployment, "web"), of(Kind::Service, "web"), of(Kind::ConfigMap, "settings"));
    for (it, wanted) in [
        (&web, "Replicas: 2"),
        (&web, "Image: example.org/web:1"),
        (&web, "Requests: cpu=100m"),
        (&web, "Limits: memory=64Mi"),
        (&web, "Ports: 8080/TCP"),
        (&web, "Depends on: settings"),
        (&web, "Used by: web"),
        (&service, "Ports: 80/TCP → 8080"),
        (&service, "Selector: app=web"),
        (&settings, "Used by: web"),
    ] {
        assert!(facts(it).contains(wanted), "{wanted} in {}", facts(it));
    }
    assert!(!format!("{web:?}").contains("hunter2"));
    assert_eq!(settings.status.map(|it| it.text.en).as_deref(), Some("not pasted"));
    assert_eq!(web.targets, ["web:80"]);
    let answer = porthole_explain::connection::connection(&report.cluster, &web.caller.expect("a workload"), "web:81");
    assert_eq!(answer.passes, Some(false), "{}", answer.title.en);
}

#[test]
fn a_pod_that_never_ran_has_no_log_to_read() {
    let report = report_of("$ kubectl get pods -n shop\nNAME   READY   STATUS    RESTARTS   AGE\nbig    0/1     Pending   0          9m\n");
    let it = explained(&report, &PartId::Pod(ObjectRef::pod(Some("shop"), "big")));
    assert!(it.next.iter().all(|it| !it.command.contains("logs")), "{:?}", it.next);
    assert!(it.inspection.is_down);
}

#[test]
fn only_what_still_works_can_be_made_to_fail() {
    let report = report(&SEED);
    let node = broken_node(&report);
    assert!(explained(&report, &on("etcd", &node)).inspection.is_down);
    assert!(!explained(&report, &PartId::Node(node)).inspection.is_down);
}

#[test]
fn folded_areas_list_their_contents() {
    let report = report(&SEED);
    for (by, name) in [("control-plane", ""), ("nodes", ""), ("services", ""), ("workloads", "kube-system"), ("namespace", "")] {
        let it = explained(&report, &PartId::Group { by: by.to_owned(), name: name.to_owned() });
        assert!(it.inspection.sections.iter().flat_map(|it| &it.items).any(|it| it.link.is_some()), "{by}");
    }
}

#[test]
fn the_generic_picture_says_that_it_is_generic() {
    let it = explained(&report_of(""), &on("kubelet", ""));
    assert_eq!((it.subtitle.en.as_str(), it.article.map(|it| it.id)), ("generic diagram", Some("kubelet")));
}
