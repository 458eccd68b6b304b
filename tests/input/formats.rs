//! Formats other than tables and descriptions, from kubectl and other programs.
//!
//! Each case in `tests/input/formats/*.txt` expects one line for each block of its input, followed by the records of that block.

use std::fmt::Write as _;
use std::path::Path;

use porthole_base::span::{SourceId, Span};
use porthole_read::ingest::window::Window;
use porthole_read::parse::format::{Context, MatchCertainty, Sink};
use porthole_read::parse::reader::{Read, read};
use porthole_read::parse::record::Record;
use porthole_read::parse::table::kinds::printed;
use proptest::prelude::*;

use crate::support::fixture::{Case, Cases};
use crate::support::prose;

/// Collects the relevant records as line number and description.
#[derive(Default)]
struct Records(Vec<(u32, String)>);

impl Sink for Records {
    fn begin(&mut self, _at: Span, _context: &Context) {}

    fn record(&mut self, record: Record<'_>) {
        let (span, description) = match record {
            Record::Version(it) => (it.span, format!("version of {}: {}", if it.server { "the server" } else { "kubectl" }, it.version)),
            Record::Check(it) => (it.span, format!("check {}: {}", it.name, if it.passed { "passed" } else { "failed" })),
            Record::Row(it) => (it.span, format!("row {} {}/{}", it.resource, it.namespace.unwrap_or("?"), it.name)),
            Record::Listed(it) => (it.span, format!("listed {} {}{}", it.rows, it.resource, if it.whole { ", whole" } else { "" })),
            Record::Program(program, span) => (span, format!("program {program}")),
            Record::Message(it) => (it.span, format!("message {:?}", it.class)),
            Record::Event(it) => (it.span, format!("event {}", it.reason)),
            Record::Address(it) => (it.span, format!("address {}", it.url)),
            Record::Described(it) => (it.span, format!("described {} {}", it.resource, it.name)),
            Record::Object(it) => (it.name_span(), format!("object {} {}", it.kind, it.name)),
            _ => return,
        };
        self.0.push((span.line, description));
    }
}

fn blocks(text: &str) -> (Vec<Read>, Records) {
    let mut bytes = text.as_bytes();
    let mut window = Window::new(SourceId(0), &mut bytes, usize::MAX).unwrap();
    let mut records = Records::default();
    let read = read(&mut window, "paste", &[], &mut records);
    (read, records)
}

/// One line per block, followed by the block's records and issues.
fn describe(text: &str) -> String {
    let (read, records) = blocks(text);
    let mut out = String::new();
    for block in read {
        let (from, to) = block.lines;
        let part = block.part;
        let resource = part.resource.as_deref().map_or_default(|it| format!(" {it}"));
        let certainty = if part.certainty == MatchCertainty::Certain { String::new() } else { format!(", {:?}", part.certainty) };
        writeln!(out, "{from}-{to} {}{resource} {}: {}{certainty}", part.format, part.rows, part.taken_for.en).unwrap();
        for (line, description) in records.0.iter().filter(|(line, _)| (from..=to).contains(line)) {
            writeln!(out, "  {line} {description}").unwrap();
        }
        for issue in part.issues.iter().filter(|issue| !issue.message.en.starts_with("Not recognised")) {
            writeln!(out, "  {} ! {}", issue.span.line, issue.message.en).unwrap();
        }
    }
    out
}

fn cases(name: &str) -> Vec<Case> {
    Cases::read(Path::new("tests/input/formats").join(name)).cases
}

fn check(name: &str) {
    let mut wrong = String::new();
    for case in cases(name) {
        let (found, expected) = (describe(case.paste()), case.expected.join("\n"));
        if found.trim() != expected {
            writeln!(wrong, "{}\nfound:\n{found}\nexpected:\n{expected}\n", case.name).unwrap();
        }
    }
    assert!(wrong.is_empty(), "{name}:\n{wrong}");
}

#[test]
fn versions() {
    check("version.txt");
}

#[test]
fn health() {
    check("health.txt");
}

#[test]
fn results_of_changes() {
    check("rollout.txt");
}

#[test]
fn permissions_configuration_and_kinds() {
    check("can_i.txt");
}

#[test]
fn names_alone() {
    check("names.txt");
}

#[test]
fn other_programs() {
    check("foreign.txt");
}

#[test]
fn empty_cells_values_and_totals() {
    check("printed.txt");
}

#[test]
fn damaged_pastes() {
    check("pasted.txt");
}

#[test]
fn manifests() {
    check("manifests.txt");
}

#[test]
fn a_comment_of_any_length_above_an_object_is_skipped() {
    for lines in 1..80 {
        let comment = "# Install it with\n#   kubectl apply -f web.yaml\n\n".lines().cycle().take(lines).collect::<Vec<_>>().join("\n");
        let (read, records) =
            blocks(&format!("{comment}\napiVersion: v1\nkind: Service\nmetadata:\n  name: web\n{}", "  # more\n".repeat(40)));
        let found: Vec<_> = read.iter().map(|block| (block.part.format, block.command.as_deref(), block.part.issues.len())).collect();
        assert_eq!((found, records.0.len()), (vec![("objects", None, 0)], 1), "{lines} lines");
    }
}

/// Outputs whose last line may continue below, so that their format looks at the next line.
const OPEN_ENDED: [&str; 6] = [
    "Client Version: version.Info{Major:\"1\", Minor:\"20\", GitVersion:\"v1.20.4\",",
    "Warning  Failed  2m  kubelet  Failed to pull image \"shop/web",
    "time=2026-03-02T10:00:01Z level=error msg=\"cannot open the",
    "E0302 10:00:01.000000       1 mount.go:10] Mount failed: exit status 32",
    "2026-03-02 10:00:01 INFO the first line is exactly as long as the third line\nshort\n2026-03-02 10:00:02 INFO the third line is exactly as long as the first line",
    "Error from server: the request",
];

#[test]
fn a_command_ends_the_output_above_it() {
    for output in OPEN_ENDED {
        for above in ["", "$ kubectl logs web-1\n"] {
            let (read, _) = blocks(&format!("{above}{output}\n$ kubectl logs db-0\nconnection refused\n"));
            let last = read.last().unwrap();
            assert_eq!((last.command.as_deref(), last.part.rows), (Some("kubectl logs db-0"), 1), "{above}{output}");
        }
    }
}

#[test]
fn lookalikes_of_these_formats() {
    check("none.txt");
}

/// A kubectl table must never be mistaken for another program's.
#[test]
fn kubectl_tables_are_always_recognised() {
    for it in printed() {
        let always: Vec<&str> = it.always().collect();
        let wide: Vec<&str> = always.iter().copied().chain(it.wide()).collect();
        for columns in [&always, &wide] {
            for first in [None, Some("NAMESPACE")] {
                for gap in ["   ", "  ", "\t", " | "] {
                    let head = first.into_iter().chain(columns.iter().copied()).collect::<Vec<_>>().join(gap);
                    let (read, _) = blocks(&format!("{head}\n"));
                    let taken: Vec<&str> = read.iter().map(|block| block.part.format).collect();
                    assert!(!taken.contains(&"unknown"), "{head}: {read:?}");
                }
            }
        }
    }
}

#[test]
fn block_descriptions_have_both_languages() {
    for name in ["version.txt", "health.txt", "rollout.txt", "can_i.txt", "foreign.txt"] {
        for case in cases(name) {
            // The name adds a line that is not recognised, so the phrases for such lines are checked too.
            for block in blocks(&format!("{}\n{}", case.name, case.paste())).0 {
                let phrases = std::iter::once(&block.part.taken_for).chain(block.part.issues.iter().map(|issue| &issue.message));
                for phrase in phrases.filter(|phrase| phrase.en != phrase.zh) {
                    prose::check(name, &phrase.en, &phrase.zh);
                }
            }
        }
    }
}

/// Lines from the fixtures, shuffled and truncated at random.
fn any_lines() -> impl Strategy<Value = String> {
    let files = ["version.txt", "health.txt", "rollout.txt", "can_i.txt", "names.txt", "foreign.txt", "none.txt", "manifests.txt"];
    let text: Vec<String> = files
        .iter()
        .map(|name| std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/input/formats").join(name)).unwrap())
        .collect();
    let lines: Vec<String> = text.iter().flat_map(|text| text.lines()).map(str::to_owned).collect();
    let cut = (proptest::sample::select(lines), 0_usize..200).prop_map(|(line, at)| line.chars().take(at).collect::<String>());
    proptest::collection::vec(prop_oneof![3 => cut, 1 => "[ -~é日●…│\t]{0,60}"], 0..40).prop_map(|lines| lines.join("\n"))
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, ..ProptestConfig::default() })]

    #[test]
    fn any_lines_are_read_in_order(text in any_lines()) {
        let count = u32::try_from(text.lines().count()).unwrap();
        let mut last = 0;
        for block in blocks(&text).0 {
            prop_assert!(block.lines.0 > last && block.lines.0 <= block.lines.1 && block.lines.1 <= count.max(1), "{:?}", block.lines);
            last = block.lines.1;
        }
    }
}
