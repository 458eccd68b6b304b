//! Properties of arbitrary input: nothing panics, spans are valid, and generated tables are read back unchanged.

use porthole_session::Session;
use proptest::prelude::*;

use crate::support::{line, read, seed, session};

/// Analyses the inputs, and checks that all evidence is non-empty and all blocks are in order and in range.
fn checked(inputs: &[(String, Vec<u8>)]) {
    let mut session = session(inputs);
    let report = session.analyze();
    for finding in &report.diagnosis.findings {
        for evidence in finding.evidence.iter() {
            let (_, line, text) = session.line_text(evidence.span);
            assert!(line > 0 && !text.is_empty(), "{} quotes nothing", finding.rule);
        }
    }
    for source in &report.sources {
        let mut last = 0;
        for block in &source.blocks {
            assert!(
                block.lines.0 > last && block.lines.0 <= block.lines.1 && block.lines.1 <= source.lines,
                "blocks in order and in range"
            );
            last = block.lines.1;
        }
        assert!(source.problem.is_some() || !source.blocks.is_empty(), "no input without a word about it");
    }
}

fn paste(text: &str) -> Vec<(String, Vec<u8>)> {
    vec![("paste".to_owned(), text.as_bytes().to_vec())]
}

/// One failing pod in each form.
const FAILING_POD: [&str; 5] = [
    "$ kubectl get pods -n shop\nNAME    READY   STATUS             RESTARTS   AGE\nweb-1   0/1     CrashLoopBackOff   7          3d\n",
    "Name:         web-1\nNamespace:    shop\nNode:         node-1\nStatus:       Running\nContainers:\n  web:\n    State:   Waiting\n      Reason:  CrashLoopBackOff\n    Ready:   False\n    Restart Count:  7\n",
    "apiVersion: v1\nkind: Pod\nmetadata:\n  name: web-1\nstatus:\n  containerStatuses:\n  - name: web\n    restartCount: 7\n    state:\n      waiting:\n        reason: CrashLoopBackOff\n",
    "{\n \"items\": [\n  { \"kind\": \"Pod\", \"metadata\": { \"name\": \"web-1\" },\n   \"status\": { \"containerStatuses\": [ { \"name\": \"web\", \"restartCount\": 7, \"state\": { \"waiting\": { \"reason\": \"CrashLoopBackOff\" } } } ] } }\n ]\n}\n",
    "$ kubectl logs web-1 -n shop\n2026-03-02 10:00:01 ERROR dial tcp 10.0.0.9:5432: connect: connection refused\n",
];

/// The blocks and findings of a text.
fn outcome(text: &str) -> (Vec<String>, Vec<String>) {
    let report = read(text);
    let blocks = report.sources[0].blocks.iter().map(|it| format!("{:?} {} {:?}", it.lines, it.taken_for.en, it.issues));
    (blocks.collect(), report.diagnosis.findings.iter().map(line).collect())
}

#[test]
fn every_unicode_space_is_a_space() {
    for text in FAILING_POD {
        let expected = outcome(text);
        assert!(!expected.1.is_empty(), "{text}");
        for space in ('\u{a0}'..='\u{3000}').filter(|c| c.is_whitespace()) {
            assert_eq!(outcome(&text.replace(' ', &space.to_string())), expected, "{space:?} in {text}");
        }
    }
}

#[test]
fn every_line_separator_ends_a_line_in_a_text_without_line_feeds() {
    for text in FAILING_POD {
        for end in ["\r", "\u{b}", "\u{85}", "\u{2028}", "\u{2029}"] {
            assert_eq!(outcome(&text.replace('\n', end)), outcome(text), "{end:?} in {text}");
        }
    }
}

/// Characters that one reader may skip and another may not.
const BLANK: &str = r"[\s\x00\x08\x1b\u{200b}\u{2060}\u{feff}]";

/// Pieces of JSON, YAML and commands with such characters between them.
fn pieces_and_blanks() -> impl Strategy<Value = String> {
    let piece = r#"[\[\]{},:>|#"-]|"items": ?\[|\{"kind":"Pod"\}|kind: Pod|metadata:|---|\$ kubectl logs web-1"#;
    proptest::string::string_regex(&format!("(\n?{BLANK}{{0,2}}({piece})){{1,30}}")).unwrap()
}

proptest! {
    #![proptest_config(crate::support::with_recorded_seeds(ProptestConfig::with_cases(200)))]

    #[test]
    fn any_bytes_give_a_report(bytes in proptest::collection::vec(any::<u8>(), 0..2_000)) {
        checked(&[("bytes".to_owned(), bytes)]);
    }

    #[test]
    fn any_text_gives_a_report(text in "(\\PC{0,40}\n|NAME   READY   STATUS\n|Name:   \\PC{0,9}\n|  \\PC{0,9}:  \\PC{0,9}\n|\\$ kubectl get pods\n){0,20}") {
        checked(&paste(&text));
    }

    #[test]
    fn blanks_between_any_pieces_give_a_report(start in r#"|\{\n"items": \[\n|apiVersion: v1\nkind: Pod\nspec:\n"#, rest in pieces_and_blanks()) {
        checked(&paste(&(start + &rest)));
    }

    #[test]
    fn a_blank_anywhere_gives_a_report(text in proptest::sample::select(&FAILING_POD[..]), at in any::<prop::sample::Index>(), blank in BLANK) {
        let (before, after) = text.split_at(at.index(text.len()));
        checked(&paste(&[before, &blank, after].concat()));
    }

    #[test]
    fn a_truncated_output_gives_a_report(file in 0usize..4, at in 0usize..6_000) {
        let (name, mut bytes) = seed().swap_remove(file);
        bytes.truncate(at.min(bytes.len()));
        checked(&[(name, bytes)]);
    }

    #[test]
    fn a_changed_byte_gives_a_report(file in 0usize..4, at in 0usize..6_000, byte in any::<u8>()) {
        let (name, mut bytes) = seed().swap_remove(file);
        let len = bytes.len();
        bytes[at % len] = byte;
        checked(&[(name, bytes)]);
    }

    #[test]
    fn a_printed_table_is_read_back_unchanged(rows in proptest::collection::btree_map("[a-z][a-z0-9-]{0,30}[a-z0-9]", ("[0-9]/[0-9]", "(Running|CrashLoopBackOff|Init:0/1|Completed)", "([0-9]{1,5}|[0-9]{1,4} \\([0-9]{1,3}[smhd] ago\\))", "[1-9][0-9]{0,2}[smhd]"), 1..20)) {
        let header = ("NAME".to_owned(), ("READY".to_owned(), "STATUS".to_owned(), "RESTARTS".to_owned(), "AGE".to_owned()));
        let lines: Vec<[&str; 5]> = std::iter::once((&header.0, &header.1)).chain(rows.iter()).map(|(name, (ready, status, restarts, age))| [name.as_str(), ready, status, restarts, age]).collect();
        let width = |column: usize| lines.iter().map(|line| line[column].len()).max().unwrap_or(0);
        let widths: Vec<usize> = (0..5).map(width).collect();
        let print = |line: &[&str; 5]| line.iter().zip(&widths).map(|(cell, width)| format!("{cell:width$}")).collect::<Vec<_>>().join("   ").trim_end().to_owned();
        let text = format!("$ kubectl get pods -n shop\n{}\n", lines.iter().map(print).collect::<Vec<_>>().join("\n"));
        let mut session = Session::default();
        session.add("paste", text.into_bytes());
        let report = session.analyze();
        prop_assert_eq!(report.sources[0].blocks[0].rows as usize, rows.len());
        for (name, (ready, status, restarts, _)) in &rows {
            let pod = report.cluster.pods.values().find(|pod| pod.id.name == *name).expect("every row is a pod");
            let have = pod.ready.as_ref().unwrap().value;
            prop_assert_eq!(&format!("{}/{}", have.ready, have.total), ready);
            prop_assert_eq!(&pod.status.as_ref().unwrap().value, status);
            prop_assert_eq!(pod.restarts.as_ref().unwrap().value.count.to_string(), if restarts.split(' ').next().unwrap().trim_start_matches('0').to_owned().is_empty() { "0".to_owned() } else { restarts.split(' ').next().unwrap().parse::<u64>().unwrap().to_string() });
        }
    }
}

#[test]
fn every_prefix_of_a_table_keeps_the_rows_before_the_cut() {
    let (_, bytes) = seed().into_iter().find(|(name, _)| name.contains("get-pods")).unwrap();
    let text = String::from_utf8(bytes).unwrap();
    for end in (0..text.len()).step_by(7) {
        let cut = &text[..end];
        let mut session = Session::default();
        session.add("paste", cut.as_bytes().to_vec());
        let pods = session.analyze().cluster.pods.len();
        let whole_rows = cut.matches('\n').count().saturating_sub(2);
        assert!(pods >= whole_rows.min(26), "cut at {end}: {pods} pods of {whole_rows}");
    }
}
