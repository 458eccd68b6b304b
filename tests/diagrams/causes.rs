//! The large words on the card of a cause repeat its title, and equal faults are drawn alike.

use porthole_base::i18n::Lang;
use porthole_diagnose::views::glance::incident_age;
use porthole_explain::incident::State;
use porthole_explain::incident::stage::Stage;
use porthole_explain::incident::start::{sources, states};
use porthole_export::captions::title_text;
use porthole_layout::diagram::{DiagramRequest, draw};
use porthole_layout::scene::{Health, Part, Scene};
use porthole_session::report::Report;

use super::application::words;
use crate::support::{parallel, read};

/// The words for a bare state, each with the words of a title that knows no more.
const STATES: [(&str, &str); 4] = [
    ("Keeps crashing", "crash-looping"),
    ("Not ready", "not ready"),
    ("Exited with an error", "exited with an error"),
    ("Cannot start", "cannot start"),
];

fn picture(report: &Report) -> Scene {
    draw(report, &DiagramRequest { width: 1005, height: 656, incident: Some(0), ..DiagramRequest::default() })
}

fn large_words(scene: &Scene, lang: Lang) -> Vec<String> {
    scene.parts.iter().filter_map(Part::reason).map(|words| words.get(lang).to_owned()).collect()
}

fn card<'a>(scene: &'a Scene, name: &str) -> &'a Part {
    let is_named = |part: &&Part| title_text(part, Lang::En) == name;
    scene.parts.iter().find(is_named).unwrap_or_else(|| panic!("no {name} in\n{}", words(scene)))
}

fn recording(name: &str) -> Report {
    read(std::fs::read(format!("lab/recordings/{name}.fault.txt.gz")).unwrap())
}

fn fault_of(name: &str) -> Option<String> {
    let report = recording(name);
    let root = &report.diagnosis.findings[report.diagnosis.incidents.first()?.root];
    let scene = picture(&report);
    let (title, drawn) = (&root.title.en, large_words(&scene, Lang::En));
    let Some(large) = drawn.first() else {
        let has_card = scene.parts.iter().any(|part| part.objects.contains(&root.subject));
        return has_card.then(|| format!("{name}: no words for {title}"));
    };
    let hides_cause = STATES.iter().any(|(state, plain)| large == state && (!title.contains(plain) || title.contains(": ")));
    let is_repeated = words(&scene).contains(&format!("Fault: {title}"));
    let is_translated = !large_words(&scene, Lang::Zh)[0].is_ascii();
    (hides_cause || is_repeated || !is_translated || large.chars().count() > 45).then(|| format!("{name}: {large} for {title}"))
}

#[test]
fn every_recorded_cause_with_a_card_has_large_words() {
    let files = std::fs::read_dir("lab/recordings").unwrap().map(|file| file.unwrap().file_name().into_string().unwrap());
    let names: Vec<String> = files.filter_map(|file| Some(file.strip_suffix(".fault.txt.gz")?.to_owned())).collect();
    assert!(names.len() > 100);
    let faults: Vec<String> = parallel::map(names.iter().map(String::as_str), fault_of).into_iter().flatten().collect();
    assert_eq!(faults, [""; 0]);
}

#[test]
fn the_words_are_the_innermost_reason_of_the_title() {
    for (name, english, chinese) in [
        ("memory-limit", "Out of memory", "内存耗尽"),
        ("volume-full", "Disk is full", "磁盘已满"),
        ("bad-command", "Image has no python", "镜像中没有 python"),
        ("claim-name", "PVC not found", "找不到 PVC"),
        ("tag-not-pushed", "Image not found", "找不到镜像"),
        ("proxy-host", "No Service named backend", "没有 Service backend"),
        ("duration-unit", "Keeps crashing", "反复崩溃"),
    ] {
        let scene = picture(&recording(name));
        assert_eq!([Lang::En, Lang::Zh].map(|lang| large_words(&scene, lang)), [[english], [chinese]], "{name}");
    }
}

#[test]
fn of_two_equal_crash_loops_neither_is_grey() {
    let scene = picture(&read(
        b"$ kubectl get pods -n quay
NAME                      READY   STATUS             RESTARTS      AGE
berths-7d9c6b8f54-k2x8p   0/1     CrashLoopBackOff   9 (40s ago)   2d
cranes-5b9c8b4c8f-x7k2p   0/1     CrashLoopBackOff   9 (50s ago)   2d
tides-6c9d7f5b84-m4w8z    1/1     Running            0             2d
",
    ));
    for name in ["berths", "cranes"] {
        let part = card(&scene, name);
        assert!(part.health == Health::Broken && part.is_card(), "{name}");
    }
}

#[test]
fn equal_victims_have_one_colour() {
    let mut text = "$ kubectl get pods -n quay\nNAME                      READY   STATUS    RESTARTS   AGE\n".to_owned();
    for name in ["berths", "cranes", "pilots"] {
        text += &format!(
            "{name}-7d9c6b8f54-k2x8p   0/1     Unknown   0          2d\n{name}-7d9c6b8f54-m4w8z   1/1     Running   0          2d\n"
        );
    }
    let scene = picture(&read(text.as_bytes()));
    assert_eq!(["berths", "cranes", "pilots"].map(|name| card(&scene, name).health), [Health::Look; 3]);
}

#[test]
fn a_pod_that_restarts_often_does_not_stay_up() {
    for (restarts, expected) in [("300", State::Look), ("3", State::Done), ("300 (4m ago)", State::Look), ("300 (2d ago)", State::Done)] {
        let report = read(format!("NAME READY STATUS RESTARTS AGE\ncrane-0 0/1 Running {restarts} 3d\n"));
        let (pod, statements) = sources(&report.cluster, &report.cluster.pods.values().next().unwrap().id);
        let stays_up = states(pod, &statements, None).into_iter().find(|step| step.stage == Stage::StaysUp).unwrap();
        assert_eq!(stays_up.state, expected, "{restarts}");
    }
}

#[test]
fn the_failing_add_ons_of_a_namespace_share_its_frame() {
    let mut text = "$ kubectl get pods -A\nNAMESPACE NAME READY STATUS RESTARTS AGE\n".to_owned();
    for name in
        ["coredns-5d8f7c6b94-x2x4z", "etcd-cp", "kube-apiserver-cp", "kube-controller-manager-cp", "kube-proxy-b7n9q", "kube-scheduler-cp"]
    {
        text += &format!("kube-system {name} 1/1 Running 0 9d\n");
    }
    for name in ["dashboard-metrics-scraper", "kubernetes-dashboard"] {
        text += &format!("kubernetes-dashboard {name}-7d4b9c6f5d-k8wzt 0/1 ImagePullBackOff 0 2h\n");
    }
    let scene = picture(&read(text));
    let frame = card(&scene, "kubernetes-dashboard").rect;
    let failing: Vec<&Part> = scene.parts.iter().filter(|part| part.is_card() && part.health == Health::Broken).collect();
    assert_eq!(failing.iter().filter(|part| (frame.y..frame.bottom()).contains(&part.rect.y)).count(), 2, "{}", words(&scene));
}

#[test]
fn a_node_holds_the_pods_that_it_evicted() {
    let report = read(include_str!("../rules/node-evicts-pods/fires-replaced-at-once.txt").split("#=").next().unwrap());
    let scene = picture(&report);
    let node = scene.parts.iter().position(|part| title_text(part, Lang::En) == "w-4");
    let inside: Vec<String> = scene.parts.iter().filter(|part| part.parent == node).map(|part| title_text(part, Lang::En)).collect();
    assert!(["ledger", "web"].iter().all(|name| inside.iter().any(|title| title == name)), "{}", words(&scene));
}

#[test]
fn nodes_with_values_of_one_taint_share_a_card() {
    let taints = ["a", "b", "c"].map(|value| format!("1 node(s) had untolerated taint {{pool: {value}}}")).join(", ");
    let scene = picture(&read(format!(
        "LAST SEEN   TYPE      REASON             OBJECT        MESSAGE\n\
         40s         Warning   FailedScheduling   pod/crane-0   0/3 nodes are available: {taints}.\n"
    )));
    assert_eq!(card(&scene, "3 nodes tainted").health, Health::Broken);
}

#[test]
fn workloads_that_one_finding_names_are_drawn_alike() {
    let scene = picture(&read(
        "NAME                    READY   UP-TO-DATE   AVAILABLE   AGE\n\
         deployment.apps/crane   0/2     0            0           16h\n\n\
         NAME                     READY   AGE\n\
         statefulset.apps/tally   0/3     16h\n",
    ));
    assert_eq!([card(&scene, "crane").health, card(&scene, "tally").health], [Health::Broken; 2]);
}

#[test]
fn dns_is_an_effect_of_the_missing_network_plugin() {
    let mut text = "$ kubectl get pods -A\nNAMESPACE NAME READY STATUS RESTARTS AGE\n".to_owned();
    text += "kube-system coredns-5d8f7c6b94-x2x4z 0/1 Pending 0 3h\n";
    for name in ["etcd-cp", "kube-apiserver-cp", "kube-controller-manager-cp", "kube-proxy-b7n9q", "kube-scheduler-cp"] {
        text += &format!("kube-system {name} 1/1 Running 0 3h\n");
    }
    let scene = picture(&read(text));
    let (dns, network) = (card(&scene, "CoreDNS"), card(&scene, "pod network (CNI)"));
    assert_eq!((dns.health, dns.parent), (Health::Look, network.parent), "{}", words(&scene));
}

#[test]
fn a_pod_that_was_stuck_before_does_not_date_a_lost_node() {
    let report = read(
        "$ kubectl get nodes\nNAME STATUS ROLES AGE VERSION\nw-1 Ready <none> 9d v1.34.2\nw-2 NotReady <none> 9d v1.34.2\n\
         $ kubectl get pods -o wide\n\
         NAME                     READY   STATUS             RESTARTS   AGE   IP           NODE\n\
         crane-5d8f7c6b94-x2x4z   0/1     ImagePullBackOff   0          3h    10.244.2.7   w-2\n\
         tally-5d8f7c6b94-b7n9q   1/1     Running            0          15m   10.244.2.8   w-2\n",
    );
    assert_eq!(incident_age(&report.cluster, &report.diagnosis, &report.diagnosis.incidents[0]), None);
}

#[test]
fn a_service_is_not_joined_to_the_operator_of_its_name() {
    for (service, is_joined) in [("minio", false), ("minio-webhook", true)] {
        let report = read(format!(
            "$ kubectl get pods,svc -n quay\n\
             NAME READY STATUS RESTARTS AGE\npod/minio-operator-5d8f7c6b94-x2x4z 1/1 Running 0 3h\npod/tally-0 0/1 Pending 0 3h\n\n\
             NAME TYPE CLUSTER-IP EXTERNAL-IP PORT(S) AGE\nservice/{service} ClusterIP 10.96.0.9 <none> 443/TCP 3h\n"
        ));
        let scene = picture(&report);
        assert_eq!(scene.edges.iter().any(|edge| edge.to == card(&scene, "minio-operator").id), is_joined, "{}", words(&scene));
    }
}
