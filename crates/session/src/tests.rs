//! The report depends neither on the number of threads nor on the pieces in which bytes arrive, and says when reading stopped.

use std::cell::RefCell;
use std::io;
use std::rc::Rc;

use porthole_base::span::SourceId;
use porthole_model::build::budget::Resource;
use porthole_read::ingest::bundle::bundle;
use porthole_read::ingest::unpack::Limits;
use porthole_read::ingest::window::Window;

use super::*;

const HEADER: &str = "NAME   READY   STATUS    RESTARTS   AGE\n";

/// Returns at most a few bytes at a time.
struct Trickle(Vec<u8>, usize);

impl Origin for Trickle {
    fn size(&self) -> u64 {
        self.0.size()
    }

    fn read_at(&self, at: u64, into: &mut [u8]) -> io::Result<usize> {
        let count = into.len().min(self.1);
        self.0.read_at(at, &mut into[..count])
    }
}

fn table(prefix: &str, rows: usize) -> String {
    let rows: Vec<String> = (0..rows).map(|at| format!("{prefix}-{at}   1/1     Running   0          5d\n")).collect();
    ["$ kubectl get pods -n shop\n", HEADER, &rows.concat()].concat()
}

fn pod(name: &str) -> String {
    let owner = r#""ownerReferences": [{"kind": "ReplicaSet", "name": "cart-5d9", "controller": true}]"#;
    let spec = r#""spec": {"nodeName": "n1", "containers": [{"name": "app", "image": "cart:1"}]}"#;
    let metadata = format!(r#""metadata": {{"name": "{name}", "namespace": "shop", {owner}, "uid": "{}"}}"#, "0".repeat(600));
    format!("{{\n\"apiVersion\": \"v1\",\n\"kind\": \"Pod\",\n{metadata},\n{spec},\n\"status\": {{\"phase\": \"Pending\"}}\n}}\n")
}

/// Files of every sort: tables, siblings in several files, logs, an empty one, and text that is not recognised.
fn files() -> Vec<(String, String)> {
    let log = "2026-03-01T10:00:00Z ERROR dial tcp 10.0.0.7:5432: connect: connection refused\n".repeat(30);
    let texts = (0..12).flat_map(|at| {
        let log = format!("$ kubectl logs -n shop web{at}-0\n{log}");
        [
            table(&format!("web{at}"), 40),
            pod(&format!("cart-5d9-{}", at * 5 % 12)),
            log,
            String::new(),
            "lorem ipsum dolor\n".repeat(at * 9),
        ]
    });
    texts.enumerate().map(|(at, text)| (format!("dump/{at}.txt"), text)).collect()
}

fn tar() -> Vec<u8> {
    bundle(files().iter().map(|(name, text)| (name.as_str(), text.as_str()))).unwrap()
}

/// A folder, an archive, and an archive that is cut off.
fn mixed(chunk: usize) -> Session {
    let mut session = Session::default();
    let archives = [("whole.tar".to_owned(), tar()), ("cut.tar".to_owned(), tar()[..9_000].to_vec())];
    for (name, bytes) in archives.into_iter().chain(files().into_iter().map(|(name, text)| (name, text.into_bytes()))) {
        session.add_origin(&name, Box::new(Trickle(bytes, chunk)));
    }
    session
}

fn result(mut session: Session, threads: usize, limits: Amounts) -> (Vec<Cluster>, Vec<SourceReport>, Vec<Source>) {
    let (builder, reports) = session.read_with(threads, limits);
    let digests: Vec<u64> = session.sources.iter().map(|it| it.digest).collect();
    (builder.clusters(&digests), reports, session.sources)
}

fn first_notice(sources: &[SourceReport]) -> &str {
    stop_notices(sources).next().map_or("", |it| &it.en)
}

#[test]
fn parallel_equals_sequential_also_at_a_limit() {
    for (divisor, stops) in [(1, false), (250, false), (1_000, true), (20_000, true)] {
        let limits = Amounts::default().divided_by(divisor);
        let sequential = result(mixed(usize::MAX), 1, limits);
        let has_notice = |words: &str| stop_notices(&sequential.1).any(|notice| notice.en.contains(words));
        assert!(stops || has_notice("Reading stopped at cut.tar"));
        assert_eq!(has_notice("For a smaller input"), stops, "1/{divisor} of the limits");
        for threads in [2, 4] {
            assert!(result(mixed(usize::MAX), threads, limits) == sequential, "{threads} threads, 1/{divisor} of the limits");
        }
    }
}

#[test]
fn chunked_equals_whole() {
    let whole = mixed(usize::MAX).analyze();
    for chunk in [1, 7, 4_097] {
        assert!(mixed(chunk).analyze() == whole, "{chunk} bytes at a time");
    }
}

#[test]
fn appended_builders_equal_one_builder() {
    let (mut one, mut session) = (Builder::default(), Session::default());
    for ((name, text), id) in files().into_iter().zip(0..) {
        porthole_read::parse::reader::read(&mut Window::new(SourceId(id), &mut text.as_bytes(), 0).unwrap(), &name, &[], &mut one);
        session.add(&name, text.into_bytes());
    }
    let (appended, _, sources) = result(session, 2, Amounts::default());
    assert!(appended == one.clusters(&sources.iter().map(|it| it.digest).collect::<Vec<_>>()));
}

#[test]
fn a_cancelled_read_keeps_what_was_read_and_is_not_healthy() {
    let rows = 60_000;
    let text = table("web", rows);
    for bytes in [bundle([("pods.txt", text.as_str())]).unwrap(), text.clone().into_bytes()] {
        let (mut session, calls, total) = (Session::default(), Rc::new(RefCell::new(Vec::new())), bytes.size());
        session.add("input", bytes);
        let seen = Rc::clone(&calls);
        session.on_progress(Box::new(move |read, total| {
            seen.borrow_mut().push((read, total));
            ControlFlow::Break(())
        }));
        let mut report = session.analyze();
        assert!(matches!(calls.borrow()[..], [(read, of)] if of == total && (1 << 20..total).contains(&read)), "{calls:?}");
        assert!((1..rows).contains(&report.cluster.pods.len()));
        assert!(first_notice(&report.sources).starts_with("Reading was cancelled"));
        session.judge(&mut report);
        assert!(report.diagnosis.headline().title.en.starts_with("Reading stopped early"));
    }
}

#[test]
fn manifests_have_a_limit_of_their_own() {
    let manifest = |at: usize| format!("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings-{at}\ndata:\n  mode: fast\n---\n");
    let mut session = Session::default();
    session.add("all.yaml", (0..80).map(manifest).collect::<String>().into_bytes());
    let (clusters, sources, _) = result(session, 1, Amounts::default().divided_by(1_000));
    assert!(first_notice(&sources).contains("more than 50,000 manifests"), "{}", first_notice(&sources));
    assert_eq!(clusters[0].others.len(), 50);
}

#[test]
fn many_clusters_stop_reading_but_repeated_outputs_of_one_do_not() {
    let nodes: fn(usize) -> String =
        |at| format!("$ kubectl get nodes\nNAME   STATUS   ROLES    AGE   VERSION\nn{at:03}   Ready    <none>   9d    v1.31.0\n");
    let pods: fn(usize) -> String = |at| table("web", 1).replace("kubectl", &format!("kubectl --context c{at}"));
    for (output, distinct, stops) in [(nodes, 30, true), (nodes, 2, false), (pods, 30, true), (pods, 2, false)] {
        let mut session = Session::default();
        session.add("all.txt", (0..30).map(|at| output(at % distinct)).collect::<String>().into_bytes());
        let (clusters, sources, _) = result(session, 1, Amounts::default().divided_by(100));
        assert_eq!(first_notice(&sources).contains("contexts and lists of nodes"), stops, "{}", output(0));
        assert_eq!(clusters.len(), distinct.min(11));
    }
}

#[test]
fn only_the_last_of_many_lists_keeps_its_pods() {
    for old_lists in [1, 100] {
        let other = table("db", 1).replace("shop", "data");
        let mut session = Session::default();
        session.follow();
        session.add("loop.txt", [other, table("web", 2).repeat(old_lists), table("web", 1).repeat(101 - old_lists)].concat().into_bytes());
        let report = session.analyze();
        let names: Vec<&str> = report.cluster.pods.keys().map(|it| it.name.as_str()).collect();
        assert_eq!(names, ["db-0", "web-0"], "{old_lists} lists with the deleted pod");
    }
}

#[test]
fn short_lines_stop_reading() {
    let mut session = Session::default();
    session.add("pods.txt", table("web", 3).into_bytes());
    session.add("junk.txt", "x\n".repeat(100_000).into_bytes());
    let (clusters, sources, _) = result(session, 1, Amounts::default().divided_by(100));
    assert!(first_notice(&sources).starts_with("Reading stopped at junk.txt"), "{sources:?}");
    assert_eq!(clusters[0].pods.len(), 3);
}

#[test]
fn bytes_and_faults_stop_reading_before_the_number_of_objects_does() {
    let annotated =
        |at: usize| pod(&format!("cart-{at}")).replace("\"uid\"", &format!(r#""annotations": {{"a": "{}"}}, "uid""#, "a b ".repeat(9_000)));
    let crashing = |rows: usize| table("web", rows).replace("1/1     Running", "0/1     Error  ");
    for (text, reason) in [((0..50).map(annotated).collect(), "MiB of memory"), (crashing(60), "failing objects")] {
        let mut session = Session::default();
        session.add("pods.txt", text.into_bytes());
        let (clusters, sources, _) = result(session, 1, Amounts::default().divided_by(1_000));
        assert!(first_notice(&sources).contains(reason), "{sources:?}");
        assert!((20..=50).contains(&clusters[0].pods.len()));
    }
}

#[test]
fn the_failing_pods_of_one_workload_are_one_fault() {
    let mut session = Session::default();
    session.add("pods.txt", (0..60).flat_map(|at| pod(&format!("cart-5d9-{at}")).into_bytes()).collect());
    let (clusters, sources, _) = result(session, 1, Amounts::default().divided_by(1_000));
    assert_eq!((first_notice(&sources), clusters[0].pods.len()), ("", 60));
}

#[test]
fn the_documented_limits_are_the_real_ones() {
    let limits = Limits::default();
    let count = |resource: Resource| porthole_base::i18n::thousands(resource.limit() as u64);
    for expected in [
        format!("| {} objects", count(Resource::Objects)),
        format!("| {} fields", count(Resource::Fields)),
        format!("| {} events", count(Resource::Events)),
        format!("| {} separate outputs", count(Resource::Blocks)),
        format!("| {} faults", count(Resource::Faults)),
        format!("| {} manifests", count(Resource::Manifests)),
        format!("| {} contexts", count(Resource::Clusters)),
        format!("| {} MiB of memory", porthole_base::i18n::thousands((Resource::Memory.limit() >> 20) as u64)),
        format!("| {} notices", count(Resource::Issues)),
        format!("| {} very short lines (under {} bytes", count(Resource::ShortLines), text::SHORT_LINE),
        format!("| {} entries", porthole_base::i18n::thousands(u64::from(limits.entries))),
        format!("| {} GiB extracted", limits.total >> 30),
        format!("| {} times", limits.ratio),
        format!("| {} levels", limits.depth),
        format!("| {} MiB for a zip", limits.held >> 20),
        format!("| {} MiB of text", reading::KEPT >> 20),
    ] {
        assert!(include_str!("../../../docs/limits.md").contains(&expected), "docs/limits.md lacks `{expected}`");
    }
}
