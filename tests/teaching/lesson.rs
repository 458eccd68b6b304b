//! The lesson for every cluster in the corpus: each question has one right answer, which matches the recording, and no step is empty.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use porthole_base::i18n::{Lang, Phrase};
use porthole_explain::panel::explain;
use porthole_explain::reference::entry::entry;
use porthole_export::handbook;
use porthole_layout::diagram::{DiagramRequest, draw};
use porthole_model::part::PartId;
use porthole_session::Session;
use porthole_session::report::Report;
use porthole_teach::lesson::short_class::short_class;
use porthole_teach::lesson::{Question, Step, every_question, questions, steps};
use serde_json::Value;

use super::spoilers::check_no_answer_is_named;
use crate::support::prose;
use crate::support::seed::{SEED, report};

/// More recorded clusters with their known facts. They are not part of the repository, and are skipped if absent.
const EXTRA_CORPUS: &str = "../shared/corpus";

/// Larger files are skipped.
const MAX_BYTES: u64 = 3_000_000;

pub fn right<'a>(questions: &'a [Question], id: &str) -> Option<&'a str> {
    let it = questions.iter().find(|it| it.id == id)?;
    Some(it.choices[it.correct].text.en.as_str())
}

#[test]
fn the_homework_of_the_course() {
    let questions = questions(&report(&SEED), 0);
    for (id, answer) in [
        ("node-roles", "3 control plane, 0 workers"),
        ("which-cni", "Calico"),
        ("api-server-ha", "By design, but degraded: 1 of 3 down"),
        ("why-kubectl-answers", "Another API server handles the requests"),
        ("what-ready-proves", "Its kubelet can reach at least one API server"),
        ("quorum-spare", "None: one more failure blocks all writes"),
        ("not-in-the-list", "Nothing yet: the list covers only one namespace"),
        ("kube-proxy-count", "Yes: 3 Pods for 3 nodes"),
    ] {
        assert_eq!(right(&questions, id), Some(answer), "{id}");
    }
    assert_eq!(questions.len(), 15);
}

#[test]
fn the_controller_manager_is_offered_as_a_wrong_answer() {
    let questions = questions(&report(&SEED), 0);
    let it = questions.iter().find(|it| it.id == "what-is-broken").expect("one control-plane pod is not ready");
    assert!(right(&questions, "what-is-broken").is_some_and(|it| it.starts_with("kube-apiserver-")));
    let mistake = it.choices.iter().find(|choice| choice.text.en.starts_with("kube-controller-manager-")).expect("the learner's mistake");
    assert!(mistake.why.en.contains("1229"), "{}", mistake.why.en);
    assert!(it.is_clickable(), "every choice is a part of the picture");
    assert!(it.choices.iter().enumerate().all(|(at, choice)| it.choice_of(&choice.parts[0]) == Some(at)));
}

#[test]
fn a_question_is_asked_only_if_the_input_answers_it() {
    assert_eq!(questions(&report(&[]), 0), []);
    let kinds = |inputs: &[&str]| every_question(&report(inputs), 0).iter().map(|it| it.kind().to_owned()).collect::<BTreeSet<_>>();
    let nodes = kinds(&["get-nodes-wide"]);
    assert!(nodes.contains("node-roles") && !nodes.contains("quorum-spare") && !nodes.contains("most-restarts"), "{nodes:?}");
    let pods = kinds(&["get-pods-kube-system"]);
    assert!(pods.contains("most-restarts") && !pods.contains("node-roles") && !pods.contains("kube-proxy-count"), "{pods:?}");
}

#[test]
fn another_cluster_has_other_answers() {
    let nodes = "$ kubectl get nodes\nNAME   STATUS   ROLES           AGE   VERSION\ncp-1   Ready    control-plane   10d   v1.34.1\nw-1    Ready    <none>          10d   v1.34.1\nw-2    Ready    <none>          10d   v1.34.1\n";
    let pods = "$ kubectl get pods -A\nNAMESPACE      NAME                            READY   STATUS    RESTARTS   AGE\nkube-flannel   kube-flannel-ds-4qkzx           1/1     Running   0          10d\nkube-flannel   kube-flannel-ds-9rtwm           1/1     Running   0          10d\nkube-flannel   kube-flannel-ds-zl5bn           1/1     Running   0          10d\nkube-system    etcd-cp-1                       1/1     Running   0          10d\nkube-system    kube-apiserver-cp-1             1/1     Running   0          10d\nkube-system    kube-controller-manager-cp-1    1/1     Running   0          10d\nkube-system    kube-proxy-6nkbl                1/1     Running   0          10d\nkube-system    kube-proxy-j872x                1/1     Running   0          10d\nkube-system    kube-scheduler-cp-1             1/1     Running   0          10d\n";
    let mut session = Session::default();
    session.add("nodes", nodes.as_bytes().to_vec());
    session.add("pods", pods.as_bytes().to_vec());
    let questions = every_question(&session.analyze(), 0);
    assert_eq!(right(&questions, "node-roles"), Some("1 control plane, 2 workers"));
    assert_eq!(right(&questions, "which-cni"), Some("Flannel"));
    assert_eq!(right(&questions, "api-server-ha"), Some("No: there is only one"));
    assert_eq!(right(&questions, "kube-proxy-count"), Some("No: 2 Pods for 3 nodes"));
    assert_eq!(right(&questions, "quorum-spare"), Some("None: one more failure blocks all writes"));
    for id in ["what-is-broken", "why-kubectl-answers", "what-ready-proves", "not-in-the-list"] {
        assert_eq!(right(&questions, id), None, "{id}");
    }
}

#[test]
fn no_question_asks_for_a_cause_that_only_restates_its_effect() {
    let ask = |folder: &str, file: &str| {
        let mut session = Session::default();
        session.add(file, std::fs::read(format!("tests/corpus/real/{folder}/{file}")).unwrap());
        right(&every_question(&session.analyze(), 0), "cause").map(str::to_owned)
    };
    // "Cluster DNS is down" and "coredns is crash-looping" are the same fault.
    assert_eq!(ask("06-coredns-loop", "pods_A.txt"), None);
    assert!(ask("09a-oomkilled", "describe_pods_A.txt").is_some_and(|it| it.contains("ran out of memory")));
}

#[test]
fn flannel_inside_k3s_has_not_failed() {
    let mut session = Session::default();
    for file in ["nodes.yaml", "pods_A.txt"] {
        session.add(file, std::fs::read(format!("tests/corpus/real/14-k3s-single/{file}")).unwrap());
    }
    let report = session.analyze();
    let part = PartId::Component { product: "flannel".to_owned(), node: "rpi-server".to_owned() };
    let it = explain(&report, &part);
    assert_eq!(it.state[0].en, "k3s normally runs Flannel inside its own process, so it does not appear in Pod lists.");
    assert_eq!(it.state.len(), 1, "{:?}", it.state);
    let cni = steps(&report).into_iter().find(|it| it.id == "cni").expect("its network is known");
    assert_eq!((cni.title.en.as_str(), &cni.run), ("Flannel", &None));
}

#[test]
fn the_parts_that_a_step_highlights_are_drawn() {
    let report = report(&SEED);
    let steps = steps(&report);
    let ids: Vec<&str> = steps.iter().map(|it| it.id.as_str()).collect();
    let course = "pod-and-node two-halves four-commands node-roles control-plane-taint node-status node-version kube-system \
        what-is-broken pod-list kube-apiserver api-server-ha why-kubectl-answers etcd quorum-spare \
        kube-controller-manager kube-scheduler kubelet kube-proxy cni not-in-the-list coredns open-local metrics-server cadvisor follow-command service follow-request \
        cluster-info flags what-ready-proves incident failure overlooked homework";
    assert_eq!(ids.join(" "), course);
    for it in &steps {
        let board = DiagramRequest { width: 612, height: 448, parts: it.lit.clone(), only_focus: true, ..DiagramRequest::default() };
        let drawn: BTreeSet<_> = draw(&report, &board).parts.into_iter().map(|it| it.id).collect();
        let is_drawn = |part: &PartId| match part {
            PartId::Section { of, .. } if !of.is_empty() => drawn.contains(&PartId::Node(of.clone())),
            _ => drawn.contains(part),
        };
        assert!(it.lit.is_empty() || it.lit.iter().any(is_drawn), "{}: {:?}", it.id, it.lit);
    }
}

#[test]
fn the_board_has_a_line_from_the_service_to_each_of_its_pods() {
    let report = report(&SEED);
    let step = steps(&report).into_iter().find(|it| it.id == "service").unwrap();
    let name = |part: &PartId| match part {
        PartId::Pod(id) => id.name.clone(),
        PartId::Product(product) => product.clone(),
        _ => String::new(),
    };
    let ends = |request: &DiagramRequest| -> Vec<String> {
        draw(&report, request).edges.iter().filter(|it| name(&it.from) == "kube-dns").map(|it| name(&it.to)).collect()
    };
    let board = DiagramRequest { width: 612, height: 448, parts: step.lit, only_focus: true, ..DiagramRequest::default() };
    assert_eq!(ends(&board), ["coredns-558698fb9f-6n4mq", "coredns-558698fb9f-fw6bp"]);
    let whole = DiagramRequest { width: 1200, height: 0, only_focus: false, ..board.clone() };
    assert_eq!(ends(&whole), ends(&board), "the step has its own picture");
}

#[test]
fn hypothetical_failures_and_risky_settings_have_their_own_questions() {
    let steps = steps(&report(&SEED));
    let ask = |id: &str| steps.iter().find(|it| it.id == id).unwrap().notes.ask.en.clone();
    assert!(ask("etcd").starts_with("Suppose "));
    assert_eq!(ask("flags"), "Which of these settings would you change?");
}

#[test]
fn a_service_is_shown_with_its_backend_pods() {
    let service = |texts: &[&str]| {
        let mut session = Session::default();
        for text in texts {
            session.add("pasted", text.as_bytes().to_vec());
        }
        steps(&session.analyze()).into_iter().find(|it| it.id == "service").expect("every lesson has it")
    };
    let seed = steps(&report(&SEED)).into_iter().find(|it| it.id == "service").unwrap();
    assert!(seed.covered[1].text.en.contains("`kube-dns` is backed by 2 Pods"), "{:?}", seed.covered);
    assert!(seed.run.is_some(), "no Service was pasted");

    let nodes = "$ kubectl get nodes\nNAME   STATUS   ROLES           AGE   VERSION\ncp-1   Ready    control-plane   10d   v1.34.1\n";
    let none = service(&[nodes]);
    assert_eq!((none.covered.len(), none.run.is_some()), (1, true));

    let pods = "$ kubectl get pods -A -o wide\nNAMESPACE   NAME                    READY   STATUS    RESTARTS   AGE   IP           NODE   NOMINATED NODE   READINESS GATES\nshop        cart-7d9f6c5b8c-2xk8p   1/1     Running   0          6d    10.244.0.7   cp-1   <none>           <none>\nshop        cart-7d9f6c5b8c-qv5zt   1/1     Running   0          6d    10.244.0.8   cp-1   <none>           <none>\nshop        mail-6f7c9d5d4b-xw2jh   0/1     Running   0          6d    10.244.0.9   cp-1   <none>           <none>\n";
    let services = "$ kubectl get services,endpoints -A\nNAMESPACE   NAME           TYPE        CLUSTER-IP   EXTERNAL-IP   PORT(S)    AGE\nshop        service/cart   ClusterIP   10.96.44.7   <none>        8080/TCP   6d\nshop        service/mail   ClusterIP   10.96.90.4   <none>        25/TCP     6d\n\nNAMESPACE   NAME             ENDPOINTS                           AGE\nshop        endpoints/cart   10.244.0.7:8080,10.244.0.8:8080     6d\nshop        endpoints/mail   <none>                              6d\n";
    let shop = service(&[nodes, pods, services]);
    assert!(shop.covered[1].text.en.contains("`cart` is backed by 2 Pods: cart-7d9f6c5b8c-2xk8p, cart-"), "{:?}", shop.covered);
    assert!(shop.covered[2].text.en.starts_with("Requests to `mail` fail"), "{:?}", shop.covered);
    assert_eq!((shop.covered.len(), shop.run), (3, None));
}

/// Checks that the phrase is a well-formed sentence in both languages.
fn check_phrase(what: &str, text: &Phrase) {
    prose::check_sentences(what, &text.en, &text.zh);
}

fn check_question(session: &Session, what: &str, it: &Question) {
    let what = format!("{what}: {}", it.id);
    check_phrase(&what, &it.ask);
    check_phrase(&what, &it.because);
    assert!((2..=5).contains(&it.choices.len()), "{what}: {} choices", it.choices.len());
    for (at, choice) in it.choices.iter().enumerate() {
        assert!(!choice.text.en.is_empty() && !choice.text.zh.is_empty(), "{what}");
        if it.is_right(at) {
            assert_eq!(choice.why, Phrase::default(), "{what}: the right one is not wrong");
        } else {
            check_phrase(&what, &choice.why);
        }
    }
    for lang in Lang::ALL {
        let texts: BTreeSet<&str> = it.choices.iter().map(|choice| choice.text.get(lang)).collect();
        assert_eq!(texts.len(), it.choices.len(), "{what}: {texts:?}");
    }
    assert!(!it.evidence.is_empty(), "{what}: no evidence");
    for line in &it.evidence {
        assert!(!session.line_text(line.span).2.trim().is_empty(), "{what}: {line:?}");
    }
    known(&what, &it.read_on);
}

fn known(what: &str, name: &str) {
    assert!(!handbook::explain(name, Lang::En).is_empty(), "{what}: nobody explains {name:?}");
    // The page links to the entry by this name.
    let entry = entry(name).expect("what is explained has an entry");
    assert!(!entry.name.en.is_empty() && !entry.name.zh.is_empty(), "{what}: {name:?} has no name");
}

fn check_steps(what: &str, steps: &[Step]) {
    let ids: BTreeSet<&str> = steps.iter().map(|it| it.id.as_str()).collect();
    assert_eq!(ids.len(), steps.len(), "{what}: {ids:?}");
    assert!(ids.iter().all(|id| id.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))), "{what}: {ids:?}");
    let short = short_class(steps);
    let minutes: u32 = steps.iter().filter(|it| short.contains(&it.id.as_str())).map(|it| it.notes.minutes).sum();
    assert!((40..=45).contains(&minutes), "{what}: a short class of {minutes} minutes");
    let drawn: Vec<_> = steps.iter().flat_map(|it| &it.drawn).collect();
    assert_eq!(drawn.iter().collect::<BTreeSet<_>>().len(), drawn.len(), "{what}: a part appears once");
    for it in steps {
        let what = format!("{what}: {}", it.id);
        // A question comes with the answers to choose from.
        let max_lines = if it.screen[0].en.ends_with('?') { 6 } else { 3 };
        assert!((1..=max_lines).contains(&it.screen.len()), "{what}: {:?}", it.screen);
        assert!(!it.notes.ask.en.is_empty() && it.notes.minutes > 0, "{what}");
        assert!(!it.covered.is_empty() || it.run.is_some(), "{what}: neither an answer nor a command");
        assert!(!it.read_on.is_empty(), "{what}: nothing to read");
        it.read_on.iter().for_each(|name| known(&what, name));
        for text in it.screen.iter().chain(it.covered.iter().map(|it| &it.text)) {
            assert!(!text.en.is_empty() && !text.zh.is_empty(), "{what}");
        }
    }
}

/// Checks the right answers against the recording's `truth.json`.
fn agrees(what: &str, truth: &Value, report: &Report, all: &[Question]) {
    let roles = truth["nodes"]["roles"].as_object();
    if let (Some(roles), Some(given)) = (roles, right(all, "node-roles")) {
        let count = |deciding: bool| {
            let of_half = roles.iter().filter(|(role, _)| role.split(',').any(|it| matches!(it, "control-plane" | "master")) == deciding);
            of_half.filter_map(|(_, count)| count.as_u64()).sum::<u64>()
        };
        assert!(given.starts_with(&format!("{} control plane, {} worker", count(true), count(false))), "{what}: {given}");
    }
    if let (Some(cni), Some(given)) = (truth["cni"].as_str(), right(all, "which-cni")) {
        let bare = |name: &str| name.to_ascii_lowercase().replace(['-', ' '], "");
        assert!(bare(cni).starts_with(&bare(given)), "{what}: {cni} is not {given}");
    }
    let runtime = all.iter().find(|it| it.kind() == "node-runtime").and_then(|it| right(all, &it.id));
    if let (Some(runtime), Some(given)) = (truth["runtime"].as_str(), runtime) {
        assert!(runtime.starts_with(&given.to_ascii_lowercase()), "{what}: {runtime} is not {given}");
    }
    let counts =
        |what: &str| truth["nodes"][what].as_object().into_iter().flatten().filter_map(|(word, n)| Some((word.as_str(), n.as_u64()?)));
    let lost = counts("ready").filter(|(word, _)| word.starts_with("NotReady")).map(|(_, n)| n).sum::<u64>();
    let total = truth["nodes"]["total"].as_u64();
    // In one recording, `truth.json` counts all nodes as lost.
    if total.is_some_and(|total| lost < total) {
        assert!(lost == 1 || right(all, "node-not-ready").is_none(), "{what}: {lost} nodes are not ready");
        assert_eq!(right(all, "all-lost"), None, "{what}: {lost} nodes are not ready");
    }
    if truth["nodes"]["kubelet_versions"].is_object() && right(all, "node-version").is_some() {
        assert!(counts("kubelet_versions").any(|(_, n)| n == 1), "{what}: one node has a version of its own");
    }
    let faults = truth["faults"].as_array().map_or(&[][..], Vec::as_slice);
    if let Some(given) = right(all, "what-is-broken") {
        let named = |fault: &Value| fault["object"].as_str().is_some_and(|it| it.contains(given));
        assert!(faults.iter().any(named), "{what}: {given} is no fault");
    }
    if faults.is_empty() {
        assert_eq!(right(all, "cause"), None, "{what}: nothing is broken ({:?})", report.diagnosis.incidents.first());
    }
}

/// The texts of one cluster.
fn texts(folder: &Path) -> Vec<PathBuf> {
    let files = std::fs::read_dir(folder).unwrap().map(|it| it.unwrap().path());
    let text = |path: &PathBuf| {
        let name = path.file_name().unwrap().to_string_lossy();
        path.is_file() && !name.ends_with(".json") && !name.starts_with("dump") && path.metadata().unwrap().len() < MAX_BYTES
    };
    let mut files: Vec<PathBuf> = files.filter(text).collect();
    files.sort();
    files
}

/// Each cluster with all its files, and each file of the repository's corpus on its own.
fn clusters() -> Vec<(String, Vec<PathBuf>)> {
    let mut found = Vec::new();
    for root in ["tests/corpus", EXTRA_CORPUS] {
        let root = Path::new(root);
        if !root.exists() {
            continue;
        }
        let real = std::fs::read_dir(root.join("real")).unwrap().map(|it| it.unwrap().path()).filter(|it| it.is_dir());
        for folder in real.chain([root.join("seed")]) {
            let (name, files) = (folder.to_string_lossy().into_owned(), texts(&folder));
            if !name.ends_with("mangled") && !name.ends_with("client-errors") {
                found.push((name, files.clone()));
            }
            let alone = files.into_iter().filter(|_| root != Path::new(EXTRA_CORPUS));
            found.extend(alone.map(|file| (file.to_string_lossy().into_owned(), vec![file])));
        }
    }
    found
}

#[test]
fn every_question_has_one_answer_in_every_cluster() {
    let mut kinds: BTreeMap<String, usize> = BTreeMap::new();
    for (what, files) in clusters() {
        let mut session = Session::default();
        for file in &files {
            session.add(&file.file_name().unwrap().to_string_lossy(), std::fs::read(file).unwrap());
        }
        let report = session.analyze();
        check_steps(&what, &steps(&report));
        let (mut sets, mut many) = (BTreeSet::new(), false);
        // A single file only tests missing data, so one seed is enough.
        let seeds = if files.len() > 1 { &[0, 1, 2, 77][..] } else { &[0] };
        for &seed in seeds {
            let all = every_question(&report, seed);
            for it in &all {
                check_question(&session, &what, it);
            }
            for it in &all {
                *kinds.entry(it.kind().to_owned()).or_default() += 1;
            }
            let set = questions(&report, seed);
            assert!(seed != 2 || set == questions(&report, seed), "{what}: a seed always gives the same set");
            assert!(set.len() <= 15 && (set.len() == 15 || all.len() < 30), "{what}: {} of {}", set.len(), all.len());
            check_no_answer_is_named(&what, &set);
            let ids: Vec<&str> = set.iter().map(|it| it.id.as_str()).collect();
            assert_eq!(ids.iter().collect::<BTreeSet<_>>().len(), ids.len(), "{what}: {ids:?}");
            sets.insert(ids.join(" "));
            many |= all.len() > 20 && files.len() > 1;
            let truth = files.first().and_then(|it| std::fs::read_to_string(it.with_file_name("truth.json")).ok());
            if let Some(truth) = truth.filter(|_| files.len() > 1) {
                agrees(&what, &serde_json::from_str(&truth).unwrap(), &report, &all);
            }
        }
        assert!(!many || sets.len() > 2, "{what}: other seeds give other sets");
    }
    assert!(kinds.len() >= 40, "{} kinds: {kinds:?}", kinds.len());
}

#[test]
fn a_new_cluster_without_a_network_plugin_has_a_working_control_plane() {
    let mut text =
        "$ kubectl get nodes\nNAME   STATUS     ROLES           AGE   VERSION\ncp     NotReady   control-plane   61m   v1.34.1\n\
        $ kubectl get pods -A\nNAMESPACE     NAME                           READY   STATUS    RESTARTS   AGE\n"
            .to_owned();
    for name in ["etcd-cp", "kube-apiserver-cp", "kube-scheduler-cp", "kube-controller-manager-cp"] {
        text += &format!("kube-system   {name:31}1/1     Running   0          61m\n");
    }
    let report = crate::support::read(&text);
    let network = steps(&report).into_iter().find(|step| step.id == "cni").unwrap();
    assert!(network.covered[1].text.en.contains("none is installed"), "{:?}", network.covered);
    let scene = format!("{:?}", draw(&report, &DiagramRequest { width: 1200, ..DiagramRequest::default() }));
    assert!(scene.contains("kube-apiserver") && !scene.contains("not serving"), "{scene}");
}
