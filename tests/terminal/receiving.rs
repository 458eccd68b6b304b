//! Every shared form opens in one way: a link, a message, a `.porthole` file and a saved page, each with a diagnosis or a drill.

use std::fs;
use std::io::Write as _;
use std::path::Path;

use flate2::Compression;
use flate2::write::GzEncoder;
use porthole_read::ingest::link_format::Payload;
use porthole_read::ingest::link_format::named::Named;
use porthole_read::ingest::link_format::saved_page::PAGE_SLOT;
use porthole_read::ingest::link_format::wrapped::file_of_link;
use porthole_share::incoming::find_shared;
use porthole_teach::drill::Drill;
use serde_json::Value;

use crate::support::program::{err, fed, out, root, run, scratch};

const PODS: &str = "$ kubectl get pods -n port\nNAME     READY   STATUS             RESTARTS      AGE\n\
    dock-0   0/1     CrashLoopBackOff   9 (50s ago)   2h\nquay-0   0/1     ImagePullBackOff   0             2h\n";
const OTHER_PODS: &str = "NAME      READY   STATUS             RESTARTS      AGE\nferry-0   0/1     CrashLoopBackOff   9 (50s ago)   2h\n";
/// As a text, this script would be a critical finding, and its link would be opened.
const SCRIPT: &str = "<script>\nfatal error: runtime: out of memory\nconst sample = '#d=1d.QUJDREVGR0hJSktMTU5PUA';\n</script>";

fn texts() -> Vec<Named> {
    vec![Named { name: "pods.txt".to_owned(), text: PODS.to_owned() }]
}

fn payload_with(notes: &str) -> String {
    Payload { notes: format!("0.1.0\n{notes}"), texts: texts() }.link()
}

/// The page's own template, with a policy and a script in their places.
fn page(payload: &str) -> String {
    let template = fs::read_to_string(root().join("index.html")).unwrap();
    let policy = format!("<meta http-equiv=\"Content-Security-Policy\" content=\"{}\">", "default-src 'none'; ".repeat(40));
    let page = template.replace("<!-- pack:csp -->", &policy).replace("</body>", &format!("{SCRIPT}\n</body>"));
    page.replace(PAGE_SLOT, &format!("{PAGE_SLOT}{payload}"))
}

/// Each form of a payload, with a file name. The content decides, not the name.
fn forms(payload: &str) -> Vec<(&'static str, Vec<u8>)> {
    let resaved = format!("\u{feff}<!DOCTYPE html>\r\n<!-- saved from url=(9000)https://a.test/{} -->", "a".repeat(9000));
    vec![
        ("link.txt", format!("https://a.test/#d={payload}&l=en\n").into_bytes()),
        ("message.txt", format!("Ana 10:02\nCan you look at #d={payload}&l=en please?").into_bytes()),
        ("cluster.porthole", file_of_link(payload)),
        ("attachment.bin", file_of_link(payload)),
        ("page.html", page(payload).into_bytes()),
        ("large page.txt", (page(payload) + &"<!-- code -->\n".repeat(30_000)).into_bytes()),
        ("resaved.htm", page(payload).replace("<!doctype html>", &resaved).into_bytes()),
    ]
}

fn write(folder: &Path, name: &str, bytes: impl AsRef<[u8]>) -> String {
    fs::write(folder.join(name), bytes).unwrap();
    folder.join(name).display().to_string()
}

#[test]
fn every_form_gives_the_same_report_with_the_note_and_the_dismissals() {
    let folder = scratch("receiving-forms");
    let payload = payload_with("note\tIs this yours?\ndismiss\tcrashloop\tknown since May\t\t\t");
    let link = format!("#d={payload}");
    let expected = out(&run(&["open", &link]));
    assert!(expected.starts_with("The sender wrote: \"Is this yours?\"\n\n") && expected.contains("quay-0"), "{expected}");
    let headlines = |notes: &str| out(&run(&["open", "-q", &format!("#d={}", payload_with(notes))]));
    assert!(headlines("").contains("dock-0") && !out(&run(&["open", "-q", &link])).contains("dock-0"));
    assert_eq!(out(&run(&["diagnose", &link])), expected);
    for (name, bytes) in forms(&payload) {
        let path = write(&folder, name, &bytes);
        for output in [run(&["open", &path]), run(&[&path]), fed(&["open"], &bytes), fed(&["diagnose", "-"], &bytes)] {
            assert_eq!((out(&output), output.status.code()), (expected.clone(), Some(0)), "{name}: {}", err(&output));
        }
    }
}

#[test]
fn the_note_is_shown_as_text_in_the_formats_that_people_read() {
    let link = format!("#d={}", payload_with("note\tAsk <b>acme</b>\u{1b}[2J"));
    let open = |more: &[&str]| out(&run(&[&["open", &link], more].concat()));
    for (arguments, first_line) in [
        (&[][..], "The sender wrote: \"Ask <b>acme</b>␛[2J\""),
        (&["--verbose", "--mask", "acme"], "The sender wrote: \"Ask <b>masked1</b>␛[2J\""),
        (&["--lang", "zh"], "发送方留言：“Ask <b>acme</b>␛[2J”"),
        (&["-o", "markdown"], "**The sender wrote: \"Ask &lt;b&gt;acme&lt;/b&gt;␛\\[2J\"**"),
    ] {
        assert_eq!(open(arguments).lines().next(), Some(first_line));
    }
    for arguments in [&["--quiet"][..], &["-o", "assistant"]] {
        assert!(open(arguments).contains("dock-0") && !open(arguments).contains("acme"), "{arguments:?}");
    }
    let note = |link: &str| serde_json::from_slice::<Value>(&run(&["open", "--json", link]).stdout).unwrap().get("note").cloned();
    assert_eq!(note(&format!("#d={}", payload_with("note\tIs this yours?"))), Some("Is this yours?".into()));
    assert_eq!(note(&format!("#d={}", payload_with(""))), None);
}

#[test]
fn a_link_that_is_saved_as_a_file_keeps_its_note() {
    let file = scratch("receiving-save").join("kept.porthole").display().to_string();
    run(&["open", &format!("#d={}", payload_with("note\tIs this yours?")), "--save", &file]);
    assert!(out(&run(&["open", &file])).starts_with("The sender wrote: \"Is this yours?\""));
}

#[test]
fn every_form_of_a_drill_is_played_and_never_diagnosed() {
    let folder = scratch("receiving-drill");
    let payload = Drill { texts: texts(), ..Drill::default() }.link();
    let play = |given: &str| out(&fed(&["drill", given], b"kubectl get pods -n port\n"));
    let expected = play(&format!("#d={payload}"));
    assert!(expected.contains("dock-0"), "{expected}");
    for (name, bytes) in forms(&payload) {
        let path = write(&folder, name, bytes);
        assert_eq!(play(&path), expected, "{name}");
        let opened = run(&["open", &path]);
        assert!(opened.status.code() == Some(1) && err(&opened).contains("porthole drill"), "{name}: {}", err(&opened));
        assert!(!out(&run(&[&path])).contains("dock-0"), "{name}");
    }
}

#[test]
fn the_code_of_a_page_is_never_diagnosed() {
    let folder = scratch("receiving-damaged");
    assert!(out(&fed(&["-q", "-"], SCRIPT.replace("#d=", "").as_bytes())).contains("memory"), "the script is no test");
    let payload = payload_with("");
    let whole = page(&payload);
    let cut = whole.find(&payload).unwrap() + 40;
    for (html, reason) in [
        (page(""), "contains no diagnosis"),
        (whole[..cut].to_owned(), "file is truncated"),
        (page(&payload.replace("1d.", "2z.")), "newer version"),
        (page(&format!("{}AAAA{}", &payload[..20], &payload[24..])), "altered in transit"),
    ] {
        let path = write(&folder, "page.html", html);
        let (opened, diagnosed) = (run(&["open", &path]), run(&["diagnose", &path]));
        assert!(opened.status.code() == Some(1) && err(&opened).contains(reason), "{reason}: {}", err(&opened));
        let report = out(&diagnosed).split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(diagnosed.status.code() == Some(2) && report.contains(reason), "{reason}: {report}");
    }
    let mut packed = GzEncoder::new(Vec::new(), Compression::fast());
    packed.write_all(whole.as_bytes()).unwrap();
    let report = out(&run(&["-q", &write(&folder, "page.html.gz", packed.finish().unwrap())]));
    assert!(report.contains("dock-0") && !report.contains("memory"), "{report}");
}

#[test]
fn a_shared_file_in_a_folder_replaces_nothing() {
    let payload = payload_with("note\tIs this yours?");
    for (name, bytes, is_read) in [
        ("cluster.porthole", file_of_link(&payload), true),
        ("porthole-1.html", page(&payload).into_bytes(), false),
        ("page.txt", page(&payload).into_bytes(), false),
        ("porthole.html", page("").into_bytes(), false),
    ] {
        let folder = scratch("receiving-folder");
        write(&folder, "pods.txt", OTHER_PODS);
        write(&folder, name, bytes);
        let report = out(&run(&["open", "--json", &folder.display().to_string()]));
        assert!(report.contains("ferry-0") && !report.contains("yours") && !report.contains("out of memory"), "{name}: {report}");
        assert_eq!((report.contains("dock-0"), report.contains("open it by itself")), (is_read, !is_read), "{name}");
    }
}

#[test]
fn ordinary_input_is_no_shared_form() {
    for text in [
        OTHER_PODS,
        "",
        "<!doctype html>\n<html><body><h1>502 Bad Gateway</h1></body></html>",
        "porthole diagnose pods.txt\nNo fault found\n",
        "https://wiki.test/#d=overview\n",
        &format!("$ curl https://a.test/\n{}", page("").replace("#d=", "")),
    ] {
        assert_eq!(find_shared(text.as_bytes()), None, "{text}");
    }
    let link = format!("https://a.test/#d={}", payload_with(""));
    let manifest = format!("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: runbook\ndata:\n  incident: {link}\n");
    let found = find_shared(manifest.as_bytes()).unwrap().unwrap();
    assert!(found.output.is_some_and(|text| text.contains("name: runbook")), "a link in a manifest is only offered");
}
