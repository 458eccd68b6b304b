//! Input that is unusable or only partly usable. The report says what was found, where, and what to run instead.

use crate::support::read;

#[test]
fn unusable_input_is_explained() {
    for (what, bytes, says) in [
        ("nothing", &b""[..], "input is empty"),
        ("blanks", b" \n\t\n", "input is empty"),
        ("one line of prose", b"hello, are you there?", "The only line was not recognised"),
        ("a complaint", b"help, it is broken", "This describes a problem"),
        ("prose", b"help\nit is broken\n", "None of the 2 lines"),
        ("a picture", b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0", "image (PNG)"),
        ("half an archive", b"\x1f\x8b\x08\0\0\0\0\0", "archive is truncated"),
        ("an archive of another kind", b"\x28\xB5\x2F\xFD\0\0\0\0", "archive format (zstd)"),
        ("binary", &[0u8, 1, 2, 3, 200, 201, 202, 203, 14, 15], "is binary"),
        ("JSON of something else", b"{\"name\": \"web\", \"port\": 80}", "not a Kubernetes object"),
        ("another program", b"$ docker ps\nCONTAINER ID   IMAGE   NAMES\nabc   nginx   web\n", "`docker`, not kubectl"),
    ] {
        let report = read(bytes);
        let problem = report.sources[0].problem.as_ref().unwrap_or_else(|| panic!("{what}: no problem was named"));
        assert!(problem.en.contains(says), "{what}: {}", problem.en);
        assert!(!report.understood() && report.diagnosis.findings.is_empty(), "{what}");
    }
}

#[test]
fn a_truncated_table_keeps_its_complete_cells_and_reports_the_line() {
    let table = "$ kubectl get pods -n kube-system\nNAME                     READY   STATUS    RESTARTS   AGE\netcd-cp-1                1/1     Running   0          3d\nkube-apiserver-cp-1      0/1     CrashLo";
    let report = read(table.as_bytes());
    let block = &report.sources[0].blocks[0];
    assert_eq!(block.issues.iter().map(|it| it.line).collect::<Vec<_>>(), [4]);
    let cut = report.cluster.pods.values().find(|pod| pod.id.name == "kube-apiserver-cp-1").unwrap();
    assert_eq!((cut.status.as_ref(), cut.ready.as_ref().unwrap().value.ready), (None, 0), "half a word is no status");
    assert!(report.cluster.scope.listings.iter().all(|it| !it.complete), "a cut list proves no absence");
}

/// Cleaning removes the character before the brace, so JSON seems to begin there. The reader of raw JSON sees the character.
#[test]
fn an_invisible_character_in_a_json_list_is_reported() {
    for invisible in ['\u{200b}', '\u{feff}', '\u{1}'] {
        let report = read(format!("{{\n\"items\": [{}{invisible}{{\"kind\":\"Pod\"}}]}}\n", "\n".repeat(20)));
        assert!(report.sources[0].blocks[0].issues[0].message.en.contains("JSON is invalid"), "{invisible:?}");
    }
}

#[test]
fn a_unicode_space_in_a_json_list_loses_no_item() {
    let report = read("{\n\"items\": [\n\u{2002}{\"kind\":\"Pod\",\"metadata\":{\"name\":\"web-1\"}}]}\n");
    assert_eq!(report.cluster.pods.len(), 1);
}

#[test]
fn a_table_without_a_header_asks_for_it() {
    let report = read(b"web-1   1/1   Running   0   3d\nweb-2   1/1   Running   0   3d\n");
    assert!(report.sources[0].blocks[0].issues[0].message.en.contains("header is missing"));
}

#[test]
fn a_header_without_rows_asks_for_them() {
    let report = read(b"NAME   READY   STATUS   RESTARTS   AGE\n");
    assert!(report.sources[0].blocks[0].issues[0].message.en.contains("no rows"));
}

#[test]
fn prose_around_a_table_is_a_separate_block() {
    let report =
        read("看一下这个：\n\nNAME    READY   STATUS    RESTARTS   AGE\nweb-1   1/1     Running   0          3d\n\n谢谢！\n".as_bytes());
    let formats: Vec<&str> = report.sources[0].blocks.iter().map(|it| it.format.as_str()).collect();
    assert_eq!(formats, ["unknown", "table", "unknown"]);
    assert_eq!(report.cluster.pods.len(), 1);
}

#[test]
fn no_quorum_is_computed_from_a_truncated_list() {
    let text = String::from_utf8(std::fs::read("tests/corpus/seed/get-pods-kube-system.txt").unwrap()).unwrap();
    let cut = text.find("kube-apiserver-xos-hnbk692u").unwrap() + 60;
    let report = read(&text.as_bytes()[..cut]);
    assert_eq!(report.cluster.topology.quorum, None, "two members are seen, how many there are is not");
    assert!(read(text.as_bytes()).cluster.topology.quorum.is_some());
}
