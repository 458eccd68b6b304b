//! Fixes as diffs: applying one removes its finding, and every report shows it.

use std::path::PathBuf;

use porthole_base::i18n::Lang;
use porthole_base::span::Span;
use porthole_export::compose::compose;
use porthole_export::json::json;
use porthole_export::line::Line;
use porthole_export::markdown::markdown;
use porthole_export::text::text;
use porthole_session::Session;
use porthole_session::report::Report;
use serde_json::json as value;

use crate::support::fixture::fixture;

const MANIFESTS: &str = "\
apiVersion: apps/v1
kind: Deployment
metadata: {name: catalog}
spec:
  selector:
    matchLabels: {app: catalog}
  template:
    metadata:
      labels: {app: catalog}
    spec:
      containers:
      - {name: catalog, image: 'registry.example.com/catalog:1.0'}
---
apiVersion: v1
kind: Service
metadata: {name: catalog}
spec:
  selector:
    app: catalogue
  ports:
  - port: 80
";

fn analysed(text: &str) -> (Session, Report) {
    let mut session = Session::default();
    session.add("app.yaml", text.as_bytes().to_vec());
    let report = session.analyze();
    (session, report)
}

fn firing_inputs() -> Vec<PathBuf> {
    let files = std::fs::read_dir("tests/rules").unwrap().flat_map(|folder| std::fs::read_dir(folder.unwrap().path()).unwrap());
    files.map(|it| it.unwrap().path()).filter(|it| it.file_name().unwrap().to_string_lossy().starts_with("fires-")).collect()
}

#[test]
fn an_applied_diff_removes_its_finding() {
    let (mut applied, mut wrong) = (0, Vec::new());
    for path in firing_inputs() {
        let input = fixture(&path).0;
        for finding in analysed(&input).1.diagnosis.findings.iter().filter(|it| !it.edits().is_empty()) {
            let mut lines: Vec<Vec<String>> = input.lines().map(|it| vec![it.to_owned()]).collect();
            for edit in finding.edits() {
                let hunk = &mut lines[edit.span.line as usize - 1];
                match hunk.first().and_then(|line| edit.apply(line)) {
                    Some(new) => *hunk = [new, hunk[1..].to_vec()].concat(),
                    None => wrong.push(format!("{}: {edit:?} does not apply to {hunk:?}", path.display())),
                }
            }
            applied += 1;
            let (_, fixed) = analysed(&(lines.concat().join("\n") + "\n"));
            let mut same = fixed.diagnosis.findings.iter().filter(|it| it.rule == finding.rule && it.title == finding.title);
            // A diff does not change the log that proves this fault, so only the diff itself must be gone.
            let remains = same.any(|it| it.rule != "listens-on-loopback" || !it.edits().is_empty());
            if remains || !fixed.understood() {
                wrong.push(format!("{}: {} remains", path.display(), finding.rule));
            }
        }
    }
    assert!(applied > 0, "no input has an edit");
    assert!(wrong.is_empty(), "\n{}\n", wrong.join("\n"));
}

#[test]
fn every_report_shows_the_diff() {
    let (session, report) = analysed(MANIFESTS);
    let quote = |span: Span| {
        let (source, number, text) = session.line_text(span);
        Line { source, number, text }
    };
    let blocks = compose(&report, Lang::En, &quote);
    let terminal: String = text(&blocks, Lang::En, 100).into_iter().map(|it| it.text).collect();
    assert!(terminal.contains("      app.yaml:19\n      -     app: catalogue\n      +     app: catalog\n"), "{terminal}");
    let page = markdown(&blocks, Lang::En);
    assert!(page.contains("```diff\n@@ app.yaml:19 @@\n-     app: catalogue\n+     app: catalog\n```"), "{page}");
    let document = serde_json::to_value(json(&report, Lang::En, &quote)).unwrap();
    let finding = document["findings"].as_array().unwrap().iter().find(|it| it["rule"] == "svc-selector-no-pods").unwrap();
    assert_eq!(
        finding["diff"],
        value!([{"source": "app.yaml", "line": 19, "before": "    app: catalogue", "after": ["    app: catalog"]}])
    );
}
