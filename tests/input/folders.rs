//! A folder or an archive is read by what its files are.

use porthole_read::ingest::bundle::bundle;
use porthole_session::Session;
use porthole_session::report::Report;

const MANIFEST: &str = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: fares\ndata:\n  zone: north\n";
const ERROR: &str = "E0908 07:12:03.402113       1 main.go:58] write /srv/cargo: no space left on device\n";
const TEMPLATE: &str = "apiVersion: v1\nkind: Secret\nmetadata:\n  name: {{ .Release.Name }}\ndata:\n  pin: \"{{ .Values.pin }}\"\n";

/// The same files as a folder and as an archive. Both must give the same findings.
fn read(files: &[(&str, &str)]) -> Report {
    let (mut folder, mut archive) = (Session::default(), Session::default());
    for (path, text) in files {
        folder.add(&format!("ferry/{path}"), text.as_bytes().to_vec());
    }
    archive.add("ferry", bundle(files.iter().copied()).unwrap());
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
    session.add_named("docs/faq.md", Box::new(ERROR.as_bytes().to_vec()));
    assert_eq!(session.analyze().diagnosis.incidents.len(), 1);
}

#[test]
fn in_a_repository_only_manifests_and_output_are_read() {
    let files = [
        ("NOTICE", "The tool fails with:\nwrite /srv/cargo: no space left on device\n"),
        ("compose.yaml", "error: no such host\n"),
        ("app.yaml", MANIFEST),
        ("go.mod", "module ferry\n"),
    ];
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

const PODS: &str = "NAME     READY   STATUS             RESTARTS      AGE\ndock-0   0/1     CrashLoopBackOff   9 (50s ago)   2h\n";
const DOCK: &str =
    "apiVersion: v1\nkind: Pod\nmetadata:\n  name: dock\n  labels: {app: dock}\nspec:\n  containers: [{name: dock, image: 'dock:1'}]\n";

fn service(selects: &str) -> String {
    format!("apiVersion: v1\nkind: Service\nmetadata:\n  name: dock\nspec:\n  selector: {{app: {selects}}}\n  ports: [{{port: 80}}]\n")
}

#[test]
fn output_is_read_beside_any_file() {
    let padding = (0..2_000).map(|n| format!("- apiVersion: v1\n  kind: ConfigMap\n  metadata:\n    name: fare-{n}\n")).collect::<String>();
    let node =
        "- apiVersion: v1\n  kind: Node\n  metadata:\n    name: pier\n  status:\n    conditions:\n    - {type: Ready, status: 'False'}\n";
    let list = format!("apiVersion: v1\nitems:\n{padding}{node}kind: List\n");
    for neighbour in ["Dockerfile", "Makefile", "Chart.yaml", "kustomization.yaml"] {
        for output in [("pods.txt", PODS), ("artifacts/pods", PODS), ("run.log", ERROR), ("all.yaml", &list)] {
            let report = read(&[output, ("app.yaml", MANIFEST), (neighbour, "name: ferry\n")]);
            assert!(!report.diagnosis.incidents.is_empty(), "{} beside {neighbour}", output.0);
        }
    }
}

#[test]
fn a_setting_that_looks_like_an_error_does_not_make_a_file_output() {
    let values = "replicas: 1\nimage: ferry\nfaults:\n  delay: false\n  error: false\n";
    let report = read(&[("Chart.yaml", "name: ferry\n"), ("values.yaml", values)]);
    assert!(report.diagnosis.unexplained.is_empty());
}

#[test]
fn each_root_of_plain_kustomizations_is_judged_in_its_namespace() {
    let (right, misspelt) = (service("dock"), service("dcok"));
    let files = [
        ("base/dock.yaml", DOCK),
        ("base/kustomization.yaml", "resources:\n- dock.yaml\n"),
        ("live/kustomization.yaml", "namespace: live\nresources: [../base, ./service.yaml]\n"),
        ("live/service.yaml", &right),
        ("trial/kustomization.yaml", "---\nkind: Kustomization\nnamespace: trial\nresources:\n  - ../base/\n  - service.yaml\n"),
        ("trial/service.yaml", &misspelt),
        ("kustomization.yaml", "resources: [live, trial]\n"),
    ];
    for files in [&files[..6], &files] {
        let report = read(files);
        let roots =
            report.clusters().into_iter().filter_map(|(cluster, diagnosis)| Some((cluster.name.as_deref()?, diagnosis.incidents.len())));
        assert_eq!(roots.collect::<Vec<_>>(), [("ferry/trial", 1), ("ferry/live", 0)]);
        assert_eq!(report.diagnosis.findings[0].subject.to_string(), "services/trial/dock");
    }
}

#[test]
fn a_kustomization_renames_its_namespace() {
    let namespace = ("namespace.yaml", "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: _\n");
    for (setting, incidents) in [("namespace: quay", 0), ("", 1)] {
        let report = read(&[namespace, ("kustomization.yaml", &format!("resources: [namespace.yaml]\n{setting}\n"))]);
        assert_eq!(report.diagnosis.incidents.len(), incidents, "{setting}");
    }
}

#[test]
fn a_base_is_not_judged_if_an_overlay_changes_it_or_it_includes_itself() {
    let manifests = format!("{DOCK}---\n{}", service("dcok"));
    for (base, overlay) in
        [("resources: [all.yaml]\n", "resources: [../base]\nnamePrefix: a-\n"), ("resources: [all.yaml, .]\n", "resources: [../base]\n")]
    {
        let report = read(&[("base/all.yaml", &manifests), ("base/kustomization.yaml", base), ("live/kustomization.yaml", overlay)]);
        assert!(report.diagnosis.headline().title.en.ends_with("render them first"), "{overlay}");
    }
}

#[test]
fn sample_output_in_a_repository_is_skipped_and_counted() {
    const PODS: &str = "NAME    READY   STATUS             RESTARTS   AGE\nweb-0   0/1     CrashLoopBackOff   14         2h\n";
    for (beside, path, is_read) in [
        ("go.mod", "docs/pods.txt", false),
        ("go.mod", "pkg/testdata/dump/pods.txt", false),
        ("go.mod", "test/fixtures/artifacts/pods.txt", true),
        ("go.mod", "gather/namespaces/docs/pods.txt", true),
        ("go.mod", "dump/docs/pods.txt", true),
        ("notes.txt", "docs/pods.txt", true),
    ] {
        let report = read(&[(beside, "ferry\n"), ("dump/kube-system/fares.yaml", MANIFEST), (path, PODS)]);
        assert_eq!(report.diagnosis.incidents.len(), usize::from(is_read), "{path}");
        assert_eq!(skipped(&report).contains("1 file of samples"), !is_read, "{path}");
    }
}

#[test]
fn the_headline_names_skipped_manifests_beside_sound_ones() {
    let ready = "NAME    READY   STATUS    RESTARTS   AGE\nweb-0   1/1     Running   0          2h\n";
    let listed = [("base/kustomization.yaml", "resources: [fares.yaml]\n"), ("base/fares.yaml", MANIFEST)];
    for beside in [&[("fares.yaml", MANIFEST)][..], &[("pods.txt", ready)], &listed] {
        let headline = read(&[&[("chart/Chart.yaml", "name: ferry\n")], beside].concat()).diagnosis.headline();
        assert!(headline.title.en.contains("chart"), "{headline:?}");
    }
}

#[test]
fn the_headline_names_skipped_manifests_after_an_incident() {
    let crashing = "NAME    READY   STATUS             RESTARTS     AGE\nweb-0   0/1     CrashLoopBackOff   9 (1m ago)   2h\n";
    for (path, is_skipped) in [("chart/Chart.yaml", true), ("chart/notes.txt", false)] {
        let title = read(&[(path, "name: ferry\n"), ("pods.txt", crashing)]).diagnosis.headline().title.en;
        assert!(title.starts_with("web-0 is crash-looping") && title.contains("chart") == is_skipped, "{title}");
    }
}
