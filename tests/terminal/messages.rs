//! Links inside chat messages, and whole links to a hosted page.

use porthole_share::message::find_link;

use crate::support::program::{err, fed, out, porthole, run};

const SEED: &str = "tests/corpus/seed";
const PODS: &str = "NAME     READY   STATUS             RESTARTS      AGE\ndock-0   0/1     CrashLoopBackOff   9 (50s ago)   2h\n";

fn link() -> String {
    out(&run(&["link", SEED])).trim().replace("&l=", "&v=lesson;set=2&l=")
}

#[test]
fn a_link_is_found_with_its_route_however_a_message_changed_it() {
    let link = link();
    let wrapped = |width: usize, gap: &str| link.as_bytes().chunks(width).map(String::from_utf8_lossy).collect::<Vec<_>>().join(gap);
    let mut messages = vec![
        format!("Ana 10:02\nCan you look at {link} please? The pod is in CrashLoopBackOff"),
        format!("Porthole: etcd is missing on xos-hnbk692u\n[link](https://porthole.test/{link})."),
        format!("请看：<{}>。", link.replace('&', "&amp;")),
    ];
    messages.extend((60..80).map(|width| format!("> {}\n> Thanks", wrapped(width, "\r\n> "))));
    for message in &messages {
        let found = find_link(message).expect(message);
        assert_eq!((found.fragment(), found.output), (link.clone(), None), "{message}");
    }
    for command in ["open", "diagnose"] {
        assert!(out(&fed(&[command, "-q", "-"], messages[0].as_bytes())).contains("etcd is missing"), "{command}");
    }
}

#[test]
fn an_escaped_link_opens_and_a_cut_one_says_what_to_ask_for() {
    let link = format!("https://porthole.test/{}", link());
    let escaped = |text: &str, sign: char| -> String {
        text.chars()
            .map(|c| if c.is_ascii_alphanumeric() || c == '.' { c.to_string() } else { format!("{sign}{:02X}", u32::from(c)) })
            .collect()
    };
    let chunks = |text: &str, gap: &str| text.as_bytes().chunks(70).map(String::from_utf8_lossy).collect::<Vec<_>>().join(gap);
    let filtered = format!("https://filter.test/?url={}&data=05%7C02", escaped(&link, '%'));
    for message in [
        filtered.clone(),
        format!("See https://other.test/?q={}", escaped(&filtered, '%')),
        chunks(&filtered, "\n> "),
        chunks(&link.replace('=', "=3D"), "=\r\n"),
        format!("https://filter.test/v2/url?u={}&d=DwMF", escaped(&link, '-')),
        format!("https://filter.test/v3/__{}__;Iw!!Ab$", link.replace('#', "*")),
        link.replace('_', "\\_").replace('-', "\\-"),
        chunks(&link, "\u{200b}"),
        link.replace('=', "&#61;"),
    ] {
        assert!(out(&fed(&["-q", "-"], message.as_bytes())).contains("etcd is missing"), "{message}");
        let cut: String = message.chars().take(500).collect();
        let answer = fed(&["-"], cut.as_bytes());
        assert!((out(&answer) + &err(&answer)).contains("ask the sender"), "{cut}");
    }
}

#[test]
fn beside_output_a_link_is_only_offered() {
    let link = link();
    for text in [format!("{link}\n{PODS}"), format!("{PODS}\nLast week: {link}\n")] {
        let output = fed(&["-q", "-"], text.as_bytes());
        assert!(out(&output).contains("dock-0") && !out(&output).contains("etcd") && err(&output).contains("porthole open"), "{text}");
    }
}

#[test]
fn the_address_of_a_hosted_page_gives_a_whole_link() {
    let link = |url: &str, more: &[&str]| porthole().env("PORTHOLE_URL", url).args(["link", SEED]).args(more).output().unwrap();
    assert!(out(&link("https://a.test/p.html#v=nodes", &[])).starts_with("https://a.test/p.html#d=1d."));
    assert!(out(&link("https://a.test/", &["--page-url", "http://b.test/"])).starts_with("http://b.test/#d=1d."));
    for refused in ["javascript:alert(1)", "https://ana:pin@a.test/", "https://a.test/a b"] {
        assert_eq!(link(refused, &[]).status.code(), Some(1), "{refused}");
    }
}

#[test]
fn a_link_leaves_out_arguments_that_nothing_depends_on() {
    let pod = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: dock-0\nspec:\n  containers:\n  - name: dock\n    image: dock:1\n";
    for more in [
        format!("{pod}    args:\n    - -encrypt=HarbourSeal\n"),
        format!("{pod}    command:\n    - open\n    - HarbourSeal\n"),
        format!("{pod}    command: [open, -x, HarbourSeal]\n"),
        "$ kubectl exec dock-0 -- vault operator unseal HarbourSeal\nerror: unable to upgrade connection: container not found (\"dock\")\n"
            .to_owned(),
    ] {
        let shared = out(&fed(&["link", "--review", "-"], format!("{PODS}\n{more}").as_bytes()));
        assert!(shared.contains("dock-0") && !shared.contains("HarbourSeal"), "{shared}");
    }
}

#[test]
fn every_output_counts_the_dismissed_findings() {
    let file = "tests/released/b93465e7/dismissed.porthole";
    for form in [&["-q"][..], &[], &["-v"], &["-o", "markdown"], &["-o", "assistant"]] {
        let output = run(&[&["diagnose", file], form].concat());
        assert!((out(&output) + &err(&output)).contains("1 finding was dismissed"), "{form:?}");
    }
    assert!(out(&run(&["diagnose", "--json", file])).contains("\"dismissed\": 1"));
}
