//! A folder or an archive is read by what its files are.

use porthole::ingest::bundle::bundle;
use porthole::report::Report;
use porthole::session::Session;

const MANIFEST: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: fares\ndata:\n  zone: north\n";
const ERROR: &str = "E0908 07:12:03.402113       1 main.go:58] write /srv/cargo: no space left on device\n";
const TEMPLATE: &str = "apiVersion: v1\nkind: Secret\nmetadata:\n  name: {{ .Release.Name }}\ndata:\n  pin: \"{{ .Values.pin }}\"\n";

/// The same files as a folder and as an archive. Both must give the same findings.
fn read(files: &[(&str, &str)]) -> Report {
    let (mut folder, mut archive) = (Session::default(), Session::default());
    for (path, text) in files {
        folder.add(&format!("ferry/{path}"), text.as_bytes().to_vec());
    }
    archive.add("ferry", bundle(files.iter().copied()));
    let (report, unpacked) = (folder.analyze(), archive.analyze());
    assert_eq!(report.diagnosis.findings, unpacked.diagnosis.findings);
    let mut lines = 0;
    archive.walk(&mut |_, _, _| lines += 1);
    assert_eq!(lines, unpacked.sources.iter().map(|it| it.lines).sum::<u32>(), "every text that was read can be shared");
    report
}

fn skipped(report: &Report) -> &str {
    report.sources.iter().find(|it| it.name == "ferry/").and_then(|it| it.problem.as_ref()).map_or("", |it| &it.en)
}

#[test]
fn source_code_documents_and_hidden_files_are_skipped_and_counted() {
    let report =
        read(&[("docs/faq.md", ERROR), (".cache/run.log", ERROR), ("src/a.js", ERROR), ("src/b.go", ERROR), ("app.yaml", MANIFEST)]);
    assert!(report.diagnosis.incidents.is_empty() && report.diagnosis.unexplained.is_empty());
    assert!(skipped(&report).starts_with("Skipped 2 files of source code, 1 document, 1 hidden file or folder."), "{}", skipped(&report));
}

#[test]
fn a_document_is_read_if_it_is_named_or_if_there_is_nothing_else() {
    assert_eq!(read(&[("notes.md", ERROR)]).diagnosis.incidents.len(), 1);
    let mut session = Session::default();
    session.add("ferry/app.yaml", MANIFEST.into());
    porthole::internal::add_named(&mut session, "docs/faq.md", Box::new(ERROR.as_bytes().to_vec()));
    assert_eq!(session.analyze().diagnosis.incidents.len(), 1);
}

#[test]
fn in_a_repository_only_manifests_are_read() {
    let files =
        [("testdata/run.log", ERROR), ("compose.yaml", "error: no such host\n"), ("app.yaml", MANIFEST), ("go.mod", "module ferry\n")];
    let report = read(&files);
    assert!(report.diagnosis.incidents.is_empty() && skipped(&report).contains("2 files without manifests"), "{}", skipped(&report));
    assert_eq!(read(&files[..1]).diagnosis.incidents.len(), 1, "outside a repository");
}

#[test]
fn a_chart_or_an_overlay_gets_the_command_that_renders_it() {
    for (marker, command) in [("k8s/Chart.yaml", "helm template ./k8s"), ("k8s/kustomization.yaml", "kubectl kustomize ./k8s")] {
        let report = read(&[("k8s/templates/pin.yaml", TEMPLATE), (marker, "name: kiosk\n")]);
        assert!(report.understood());
        let diagnosis = report.diagnosis;
        assert!(diagnosis.incidents.is_empty() && diagnosis.headline().title.en.ends_with("render it first"), "{:?}", diagnosis.headline());
        assert_eq!(diagnosis.findings[0].next[0].command, command);
    }
}
