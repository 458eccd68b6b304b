//! Logs: where they start and end, how their lines are parsed, and which lines match the catalogue.
//!
//! In `tests/input/logs/`, `shapes.txt` has lines in every format, `blocks.txt` has whole texts that contain logs, and `signatures.txt` has
//! matching and non-matching lines for every signal of the catalogue.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;

use porthole_base::span::{SourceId, Span};
use porthole_catalogue::PEOPLE;
use porthole_catalogue::entries::entries;
use porthole_read::ingest::window::Window;
use porthole_read::parse::format::{Context, Sink};
use porthole_read::parse::log::said::time_of_line;
use porthole_read::parse::log::shapes::line;
use porthole_read::parse::reader::{Read, read};
use porthole_read::parse::record::{LogLine, Record};
use proptest::prelude::*;

use crate::support::fixture::Cases;

/// Collects log records as line number, signal and description.
#[derive(Default)]
struct Lines(Vec<(u32, &'static str, String)>);

impl Sink for Lines {
    fn begin(&mut self, _at: Span, _context: &Context) {}

    fn record(&mut self, record: Record<'_>) {
        // Prose between the outputs is not a log.
        if let Record::Log(it) = record
            && it.of.program != Some(PEOPLE)
        {
            self.0.push((it.span.line, it.signature, describe(&it)));
        }
    }
}

/// Formats level, signal, origin, time and message on one line.
fn describe(it: &LogLine<'_>) -> String {
    let place: Vec<&str> = [it.of.namespace, it.of.name, it.of.program].into_iter().flatten().collect();
    let signature = if it.signature.is_empty() { "-" } else { it.signature };
    let at = it.at.map_or_default(|at| at.utc());
    let message: String = it.message.chars().take(60).collect();
    format!("{:?} {signature} [{}] {at} {message}", it.level, place.join("/"))
}

/// Parses a text into blocks and log records.
fn look(path: &str, text: &str) -> (Vec<Read>, Lines) {
    let mut bytes = text.as_bytes();
    // A text that consists only of invalid characters is rejected.
    let Ok(mut window) = Window::new(SourceId(0), &mut bytes, usize::MAX) else { return (Vec::new(), Lines::default()) };
    let mut lines = Lines::default();
    let read = read(&mut window, path, &[], &mut lines);
    (read, lines)
}

fn printed(path: &str, text: &str) -> String {
    let (read, lines) = look(path, text);
    let mut out = String::new();
    for block in read {
        let (from, to) = block.lines;
        writeln!(out, "{from}-{to} {} {}: {} / {}", block.part.format, block.part.rows, block.part.taken_for.en, block.part.taken_for.zh)
            .unwrap();
        for (line, _, description) in lines.0.iter().filter(|(line, ..)| (from..=to).contains(line)) {
            writeln!(out, "  {line} {}", description.trim()).unwrap();
        }
    }
    out
}

#[test]
fn every_shape_is_read() {
    let mut wrong = String::new();
    for case in Cases::read("tests/input/logs/shapes.txt").cases {
        for (text, expected) in case.line_pairs() {
            let found = line(text).map_or("none".to_owned(), |it| {
                let at = time_of_line(&it).map_or("-".to_owned(), |at| at.utc().replace(' ', "_"));
                let or = |text: &str| if text.is_empty() { "-".to_owned() } else { text.to_owned() };
                format!("{} {:?} {at} {} {}", it.weight, it.level, or(it.host), or(it.program))
            });
            if found != expected {
                writeln!(wrong, "{}: {text}\nfound    {found}\nexpected {expected}", case.name).unwrap();
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
}

#[test]
fn blocks_begin_and_end_where_they_should() {
    let mut wrong = String::new();
    for case in Cases::read("tests/input/logs/blocks.txt").cases {
        let path = case.name.split_once(" in ").map_or("paste", |(_, path)| path);
        let (found, expected) = (printed(path, case.paste()), case.expected.join("\n"));
        if found.trim() != expected {
            writeln!(wrong, "{}\nfound:\n{found}\nexpected:\n{expected}", case.name).unwrap();
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
}

/// The signal that `text` matches as a line in the log of `container`.
fn signature_in(container: &str, text: &str) -> &'static str {
    let (space, pod) = if container == "app" { ("shop", "web-1") } else { ("kube-system", container) };
    let of = format!("logs for container {container} of pod {space}/{pod}-x ====");
    let log = if container == "node" {
        format!("Nov 23 20:11:00 worker-1 systemd[1]: Started x.\n{text}\n")
    } else {
        format!("==== START {of}\n{text}\n==== END {of}\n")
    };
    let (_, lines) = look("paste", &log);
    lines.0.iter().find(|(line, ..)| *line == 2).map_or("", |(_, signature, _)| *signature)
}

#[test]
fn each_signal_matches_its_lines_and_no_others() {
    let cases = Cases::read("tests/input/logs/signatures.txt").cases;
    let mut seen: BTreeMap<&str, [u32; 2]> = BTreeMap::new();
    let mut wrong = String::new();
    for case in &cases {
        let (id, container) = case.name.split_once(" @").unwrap_or((case.name.as_str(), "app"));
        for (text, expected) in case.line_pairs() {
            assert!(matches!(expected, "match" | "no match"), "{id}: {expected}");
            let has = expected == "match";
            seen.entry(id).or_default()[usize::from(has)] += 1;
            let found = signature_in(container, text);
            if (found == id) != has {
                writeln!(wrong, "{id} of {container}: `{found}` for {text}").unwrap();
            }
        }
    }
    for id in entries().iter().map(|it| it.signal).filter(|it| !it.is_empty()).collect::<BTreeSet<_>>() {
        if seen.remove(id).is_none_or(|[not, has]| not == 0 || has == 0) {
            writeln!(wrong, "{id} lacks a line that has it, or one that has it not").unwrap();
        }
    }
    for id in seen.keys() {
        writeln!(wrong, "{id} is no sign of the catalogue").unwrap();
    }
    assert!(wrong.is_empty(), "{wrong}");
}

#[test]
fn error_words_in_harmless_lines_do_not_match() {
    for text in [
        "2026-11-23T20:11:02Z INFO finished with 0 errors",
        "time=\"2026-11-23T20:11:02Z\" level=info msg=\"done\" error=nil",
        "{\"level\":\"info\",\"ts\":\"2026-11-23T20:11:02Z\",\"msg\":\"scraped\",\"metric\":\"http_errors_total\",\"error\":null}",
        "I1123 20:11:02.000001       1 x.go:1] \"Failed requests so far\" errors=0 err=\"<nil>\"",
        "[INFO] plugin/errors: loaded",
        "10.0.0.1 - - [23/Nov/2026:20:11:02 +0000] \"GET /panic?q=connection+refused HTTP/1.1\" 500 12",
        "2026-11-23T20:11:02Z DEBUG connection refused, permission denied, no such host",
        "no errors were found, warnings: 0, fatal: 0",
    ] {
        let of = "logs for container app of pod shop/web-1 ====";
        let (read, lines) = look("paste", &format!("==== START {of}\n{text}\n==== END {of}\n"));
        assert_eq!((read.len(), read[0].part.rows), (1, 1), "{text}");
        assert!(lines.0.is_empty(), "{text}: {:?}", lines.0);
    }
}

#[test]
fn a_signal_matches_only_the_log_of_its_program() {
    let etcd = "{\"level\":\"warn\",\"ts\":\"2026-11-23T20:11:02.1Z\",\"caller\":\"x/y.go:1\",\"msg\":\"apply request took too long\"}";
    assert_eq!(signature_in("etcd", etcd), "etcd-slow-fsync");
    assert_eq!(signature_in("app", etcd), "");
    // If the program is unknown, the words alone decide. k3s logs for every component.
    let (_, lines) = look("paste", &format!("{etcd}\n{etcd}\n"));
    assert_eq!(lines.0[0].1, "etcd-slow-fsync");
    let (_, lines) = look("paste", &format!("Nov 23 20:11:02 server-1 k3s[912]: {etcd}\n"));
    assert_eq!(lines.0[0].1, "etcd-slow-fsync");
}

#[test]
fn a_truncated_log_is_still_a_log() {
    let text = "{\"level\":\"warn\",\"ts\":\"2026-11-23T20:11:02.1Z\",\"caller\":\"wal/wal.go:1\",\"msg\":\"slow fdatasync\",\"took\":\"1.9s\"}\n\
        {\"level\":\"fatal\",\"ts\":\"2026-11-23T20:11:03.1Z\",\"caller\":\"etcdserver/server.go:1\",\"msg\":\"failed to save\",\"error\":\"no space left on device\"}\n";
    let whole = look("paste", text).1.0.len();
    assert_eq!(whole, 2);
    for end in 60..text.len() {
        let (read, lines) = look("paste", &text[..end]);
        assert!(read.iter().all(|it| it.part.format == "log") && lines.0.len() <= whole, "{end}: {read:?}");
    }
}

#[test]
fn a_long_log_is_one_block_with_correct_line_numbers() {
    let mut text = String::new();
    for at in 0..20_000 {
        writeln!(text, "I1123 20:11:{:02}.000001       1 garbagecollector.go:1] \"Processing item\" item={at}", at % 60).unwrap();
    }
    text.push_str("E1123 20:12:00.000001       1 server.go:351] \"leaderelection lost\"\n");
    let (read, lines) = look("paste", &text);
    assert_eq!((read.len(), read[0].lines, read[0].part.rows), (1, (1, 20_001), 20_001));
    assert_eq!(
        lines.0,
        [(20_001, "leader-election-lost", "Error leader-election-lost [kube-controller-manager]  \"leaderelection lost\"".to_owned())]
    );
}

/// Lines of every kind, whole and broken.
fn any_lines() -> impl Strategy<Value = String> {
    let line = prop_oneof![
        4 => "\\PC{0,60}",
        1 => "[IWEF][0-9]{4} [0-9:.]{8,15} \\PC{0,30}",
        1 => "\\{\"(level|msg|ts)\":\"?[a-z0-9\\\\\"]{0,9}\\PC{0,20}",
        1 => "(time|level)=\"?\\PC{0,20}",
        1 => "20[0-9]{2}-[0-9]{2}-[0-9]{2}[T ][0-9:]{5,8}[.,]?[0-9]{0,3}(Z|\\+08:00)? ?\\[?(INFO|ERROR|warn)?\\]?\\PC{0,20}",
        1 => "==== (START|END) logs for container \\PC{0,9} of pod \\PC{0,9}/\\PC{0,9} ?=*",
        1 => "(==> |\\* ==> )\\PC{0,9} <==",
        1 => "● \\PC{0,5}\\.service|[ ]+Loaded: x|\\[\\PC{0,20}\\]\\PC{0,9}",
        1 => "Nov [ 1-3][0-9] [0-9:]{8} \\PC{0,9} \\PC{0,9}(\\[[0-9]\\])?: \\PC{0,9}",
        1 => "\\$ kubectl logs \\PC{0,9}|\\$ journalctl -u kubelet|NAME   READY   STATUS|",
    ];
    proptest::collection::vec(line, 0..24).prop_map(|lines| lines.join("\n"))
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, ..ProptestConfig::default() })]

    #[test]
    fn any_text_is_read_in_order(text in any_lines(), path in "(paste|a\\.log|podlogs/a/b|\\PC{0,12})") {
        let (read, lines) = look(&path, &text);
        // Without a line feed, Unicode's separators end the lines.
        let count = if text.trim_end().contains('\n') { text.lines().count() } else { text.split(['\n', '\u{2028}', '\u{2029}']).count() };
        let count = u32::try_from(count).unwrap();
        let mut last = 0;
        for block in &read {
            prop_assert!(block.lines.0 > last && block.lines.0 <= block.lines.1 && block.lines.1 <= count, "{:?}", read);
            last = block.lines.1;
        }
        for (line, ..) in &lines.0 {
            let inside = read.iter().any(|it| it.part.format == "log" && (it.lines.0..=it.lines.1).contains(line));
            prop_assert!(inside, "line {line} of no log: {:?}", read);
        }
    }

}

proptest! {
    #![proptest_config(ProptestConfig { cases: 60, ..ProptestConfig::default() })]

    /// kubectl output is never mistaken for a log, wherever it is truncated.
    #[test]
    fn tables_and_descriptions_are_not_logs(pods in proptest::collection::vec(("[a-z]{3,9}-[a-z0-9]{5}", 0..3_u32, 1..400_u32), 1..9), from in 0..6_usize, to in 4..40_usize) {
        let mut text = String::from("NAMESPACE     NAME            READY   STATUS    RESTARTS   AGE\n");
        for (name, restarts, age) in &pods {
            writeln!(text, "kube-system   {name:<15} 1/1     Running   {restarts:<10} {age}d").unwrap();
        }
        text.push_str("\nName:         web-1\nNamespace:    shop\nLabels:       app=web\nStatus:       Running\nContainers:\n  web:\n    State:          Running\n      Started:      Mon, 23 Nov 2026 20:11:02 +0000\n    Ready:          True\nEvents:\n  Type     Reason   Age   From     Message\n  ----     ------   ----  ----     -------\n  Warning  BackOff  42s   kubelet  Back-off restarting failed container\n");
        let lines: Vec<&str> = text.lines().skip(from).take(to).collect();
        let (read, _) = look("paste", &lines.join("\n"));
        prop_assert!(read.iter().all(|it| it.part.format != "log"), "{:?}", read);
    }
}
