//! The link for one incident gives the sender's answer, and fits into a chat message.

use porthole_base::i18n::Lang;
use porthole_base::kind::Kind;
use porthole_explain::panel::explain;
use porthole_export::captions::caption_text;
use porthole_export::compose::summary::summary;
use porthole_export::line::Line;
use porthole_export::markdown::markdown;
use porthole_layout::layout;
use porthole_layout::request::LayoutRequest;
use porthole_model::part::PartId;
use porthole_session::report::Report;
use porthole_session::report::excerpt::is_incident_excerpt;
use porthole_share::outgoing::contents::Scope;

use super::link::{opened, read};
use crate::support::fixture::Cases;
use crate::support::share;

const CHAT_LENGTH: usize = 4_000;

/// Applications, a node, the control plane, and two faults at once.
const INPUTS: [&str; 4] = [
    "lab/recordings/redis-password.fault.txt.gz",
    "gallery/florist/outputs.txt",
    "gallery/railway/outputs.txt",
    "gallery/laboratory/outputs.txt",
];

fn answer(report: &Report, incident: usize) -> Vec<String> {
    let incident = &report.diagnosis.incidents[incident];
    let root = &report.diagnosis.findings[incident.root];
    [&incident.headline, &root.fix].into_iter().chain(&incident.hit).map(|it| super::link::without_context(&it.en)).collect()
}

/// The texts of the diagram that count something, with their parts.
fn counts(report: &Report) -> Vec<String> {
    let scene = layout(report, &LayoutRequest::default());
    let texts = scene
        .parts
        .iter()
        .flat_map(|part| part.captions().into_iter().map(move |it| format!("{:?} {}", part.title(), caption_text(&it, Lang::En))));
    texts.filter(|it| it.contains(" ready") || it.contains('×')).collect()
}

#[test]
fn each_incident_reads_the_same_in_its_link() {
    let mut excerpts = 0;
    for path in INPUTS {
        let (session, report) = read(&vec![(path.to_owned(), std::fs::read(path).unwrap())]);
        for at in 0..report.diagnosis.incidents.len() {
            let shared = share::link(&session, &report, Scope::Incident(at));
            let (_, received) = opened(&shared);
            assert_eq!(answer(&received, 0), answer(&report, at), "{path}");
            assert!(shared.payload().link().len() <= CHAT_LENGTH, "{path}: {}", shared.payload().link().len());
            let true_counts = counts(&report);
            assert_eq!(counts(&received).into_iter().find(|it| !true_counts.contains(it)), None, "{path}");
            excerpts += usize::from(is_incident_excerpt(&received.sources));
        }
    }
    assert!(excerpts >= INPUTS.len(), "{excerpts}");
}

#[test]
fn a_link_keeps_what_was_looked_up_or_compared() {
    let explanation =
        |report: &Report| report.diagnosis.incidents.first().map(|first| report.diagnosis.findings[first.root].why.en.clone());
    let mut wrong = Vec::new();
    for path in ["tests/terminal/pastes/lookups.txt", "tests/terminal/pastes/comparisons.txt"] {
        for case in Cases::read(path).cases {
            let (session, report) = read(&vec![("paste".to_owned(), case.paste().as_bytes().to_vec())]);
            let Some(sent) = explanation(&report) else { continue };
            let (_, received) = opened(&share::link(&session, &report, Scope::Incident(0)));
            if explanation(&received).as_ref() != Some(&sent) {
                wrong.push(format!("{}\n  sent: {sent}\n  received: {:?}\n", case.name, explanation(&received)));
            }
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.concat());
}

/// 600 nodes, of which one is lost, with a pod of kube-proxy and of an application on each. In another namespace, one workload crashes.
fn large_cluster() -> String {
    let suffix = |n: usize| (0..5).map(|at| char::from(b"bcdfghjklmnpqrstvwxz"[n * 7_919 / 20_usize.pow(at) % 20])).collect::<String>();
    let mut text = "$ kubectl get nodes\nNAME       STATUS     ROLES    AGE   VERSION\n".to_owned();
    for n in 0..600 {
        text += &format!("node-{n:03}   {:11}<none>   61d   v1.36.1\n", if n == 7 { "NotReady" } else { "Ready" });
    }
    text += &format!("$ kubectl get pods -A -o wide\nNAMESPACE     {:32}READY   STATUS             RESTARTS   AGE   NODE\n", "NAME");
    let mut add = |namespace: &str, name: String, state: &str, n: usize| {
        text += &format!("{namespace:14}{name:32}{state:27}0          9d    node-{n:03}\n");
    };
    for n in 0..600 {
        add("kube-system", format!("kube-proxy-{}", suffix(n)), "1/1     Running", n);
        add("retail", format!("app{}-5f6d8c7b9d-{}", n / 3, suffix(n + 600)), "1/1     Running", n);
    }
    for n in 0..2 {
        add("shop", format!("cart-5f6d8c7b9d-{}", suffix(n)), "0/1     CrashLoopBackOff", n);
    }
    text
}

#[test]
fn the_links_of_a_large_cluster_are_short_and_have_no_other_counts() {
    let (session, report) = read(&vec![("cluster.txt".to_owned(), large_cluster().into_bytes())]);
    let at = report.diagnosis.incidents.iter().position(|it| it.headline.en.contains("shop/cart")).unwrap();
    let siblings = |report: &Report, pod: &str| {
        let workload = pod.rsplit_once('-').unwrap().0;
        report.cluster.pods.keys().filter(|id| id.name.rsplit_once('-').unwrap().0 == workload).count()
    };
    for (scope, max_pods) in [(Scope::Incident(at), 10), (Scope::Needed, 700)] {
        let shared = share::link(&session, &report, scope);
        let (_, received) = opened(&shared);
        assert!(received.cluster.pods.len() < max_pods, "{scope:?}");
        let miscounted = received.cluster.pods.keys().find(|id| siblings(&received, &id.name) != siblings(&report, &id.name));
        assert_eq!(miscounted, None, "{scope:?}");
    }
}

#[test]
fn a_count_of_all_pods_does_not_keep_them_in_the_link() {
    let (session, report) = read(&vec![("cluster.txt".to_owned(), large_cluster().into_bytes())]);
    let counts_all = |at: &usize| answer(&report, *at).iter().any(|sentence| sentence.contains("of the 1202 listed pods"));
    let at = (0..report.diagnosis.incidents.len()).find(counts_all).unwrap();
    let (_, received) = opened(&share::link(&session, &report, Scope::Incident(at)));
    assert_eq!(answer(&received, 0), answer(&report, at));
    assert!(received.cluster.pods.len() < 1_000, "{}", received.cluster.pods.len());
}

#[test]
fn other_faults_stay_out_if_no_other_namespace_has_pods() {
    let mut text = "$ kubectl get pods -A\nNAMESPACE   NAME     READY   STATUS             RESTARTS   AGE\n".to_owned();
    text += "shop        cart-0   0/1     CrashLoopBackOff   9          25m\n";
    text += "$ kubectl get jobs -n batch\nNAME       STATUS   COMPLETIONS   DURATION   AGE\n";
    for n in 0..40 {
        text += &format!("export{n:02}   Failed   0/1           20m        20m\n");
    }
    let (session, report) = read(&vec![("paste".to_owned(), text.into_bytes())]);
    let (_, received) = opened(&share::link(&session, &report, Scope::Incident(0)));
    assert_eq!(answer(&received, 0), answer(&report, 0));
    assert!(received.cluster.others.is_empty());
    let left_out = PartId::Pod(report.cluster.others.keys().next_back().unwrap().clone());
    assert_eq!(explain(&received, &left_out).subtitle.en, "not in this excerpt");
}

/// A dump of the given namespaces, each with two pods of one workload. Only `kube-system` has a fault.
fn dump(namespaces: &[&str]) -> String {
    let list = |kind: &str, items: serde_json::Value| {
        format!("{:#}\n", serde_json::json!({ "kind": kind, "apiVersion": "v1", "metadata": {}, "items": items }))
    };
    let mut text = "$ kubectl cluster-info dump --all-namespaces\n".to_owned();
    for namespace in namespaces {
        let is_ready = *namespace != "kube-system";
        let name = if is_ready { namespace } else { "coredns" };
        let state = if is_ready {
            serde_json::json!({ "running": {} })
        } else {
            serde_json::json!({ "waiting": { "reason": "CrashLoopBackOff" } })
        };
        let pods = ["x7k2p", "q9wzb"].map(|suffix| {
            serde_json::json!({
                "metadata": { "name": format!("{name}-5f6d8c7b9d-{suffix}"), "namespace": namespace },
                "spec": { "containers": [{ "name": name }] },
                "status": { "phase": "Running", "containerStatuses": [{ "name": name, "ready": is_ready, "restartCount": if is_ready { 0 } else { 9 }, "state": state }] },
            })
        });
        text += &(list("EventList", serde_json::Value::Null) + &list("PodList", pods.to_vec().into()));
    }
    text
}

#[test]
fn a_dump_loses_whole_namespaces_and_its_other_lists_stay_complete() {
    // Names that do not compress, so that the whole dump is too long for a chat.
    let others: Vec<String> = (1..600_u64).map(|n| format!("team{:x}", n.wrapping_mul(0x9e37_79b9_7f4a_7c15))).collect();
    let namespaces: Vec<&str> = others.iter().map(String::as_str).chain(["kube-system"]).collect();
    let (session, report) = read(&vec![("dump.txt".to_owned(), dump(&namespaces).into_bytes())]);
    let (_, received) = opened(&share::link(&session, &report, Scope::Incident(0)));
    assert_eq!(answer(&received, 0), answer(&report, 0));
    assert!(received.cluster.pods.len() <= 4, "{}", received.cluster.pods.len());
    assert!(received.cluster.scope.covering(&Kind::Pod, Some("kube-system")).is_some());
    assert!(!received.cluster.scope.covers_all(&Kind::Pod));
}

/// The text in the link for the first incident, which must read as it does for the sender.
fn shared_text(name: &str) -> String {
    let (session, report) = read(&vec![("paste".to_owned(), std::fs::read(format!("tests/sharing/links/{name}.txt")).unwrap())]);
    let shared = share::link(&session, &report, Scope::Incident(0));
    assert_eq!(answer(&opened(&shared).1, 0), answer(&report, 0));
    shared.payload().texts.iter().map(|named| named.text.as_str()).collect()
}

#[test]
fn a_link_leaves_out_old_revisions() {
    let shared = shared_text("old-revisions");
    assert!(shared.contains("loom:4") && !shared.contains("loom:1"), "{shared}");
}

#[test]
fn a_link_leaves_out_the_calls_of_a_called_pod() {
    let shared = shared_text("chain-of-calls");
    assert_eq!(shared.matches("kubectl logs").count(), 2, "{shared}");
}

#[test]
fn a_resolved_incident_has_a_short_link_with_its_cause_its_proof_and_its_times() {
    for name in ["missing-key", "read-only-root"] {
        let parts = ["fault", "repaired"].map(|part| format!("lab/recordings/{name}.{part}.txt.gz"));
        let (session, report) = read(&parts.map(|path| (path.clone(), std::fs::read(path).unwrap())).to_vec());
        let shared = share::link(&session, &report, Scope::of_link(&report));
        assert!(shared.payload().link().len() <= CHAT_LENGTH, "{name}: {}", shared.payload().link().len());
        let story = |report: &Report| {
            let (blocks, _) = summary(report, Lang::En, &|_| Line::from((String::new(), 1, String::new())));
            let text = markdown(&blocks, Lang::En);
            let facts = ["Resolved", "revision 2", "first sign", "confirms the repair", "ready pod", "without a crash"];
            text.lines().filter(|line| facts.iter().any(|fact| line.contains(fact))).map(str::to_owned).collect::<Vec<_>>()
        };
        assert!(story(&report).len() >= 5, "{name}");
        assert_eq!(story(&opened(&shared).1), story(&report), "{name}");
    }
}
