//! Masking: no planted secret survives, and what is none stays.

use std::path::{Path, PathBuf};

use porthole::redact::masker::Masker;
use porthole::redact::{self, MASK};
use proptest::prelude::*;

/// The texts of `tests/secrets/`: every secret in them has `LEAK` in its value, and what begins with `KEEP-` is none.
fn planted() -> Vec<(String, String)> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/secrets");
    let mut files: Vec<PathBuf> = std::fs::read_dir(folder).unwrap().map(|it| it.unwrap().path()).collect();
    files.sort();
    let read = |it: &PathBuf| (it.file_name().unwrap().to_string_lossy().into_owned(), std::fs::read_to_string(it).unwrap());
    files.iter().map(read).filter(|(name, _)| !name.starts_with("silent")).collect()
}

/// The words that must stay readable.
fn kept(text: &str) -> Vec<&str> {
    text.split(|c: char| !c.is_ascii_alphanumeric() && c != '-').filter(|it| it.starts_with("KEEP-")).collect()
}

fn leaks(text: &str) -> Vec<&str> {
    text.lines().filter(|line| line.to_ascii_lowercase().contains("leak")).collect()
}

/// Line by line, as a page that shows one after the other would.
fn by_line(text: &str) -> String {
    let mut masker = Masker::default();
    text.split_inclusive('\n').map(|line| masker.line(line).into_owned()).collect()
}

#[test]
fn no_planted_secret_survives() {
    let mut left = Vec::new();
    for (name, text) in planted() {
        let masked = redact::mask_text(&text);
        left.extend(leaks(&masked.text).into_iter().map(|line| format!("{name}: {line}")));
        let still = kept(&masked.text);
        left.extend(kept(&text).into_iter().filter(|it| !still.contains(it)).map(|it| format!("{name}: {it} is hidden")));
        assert_eq!(masked.text.lines().count(), text.lines().count(), "{name}");
        assert_eq!(by_line(&text), masked.text, "{name}: lines that were passed over hold nothing");
        assert_eq!(redact::mask_text(&masked.text).text, masked.text, "{name}: masked twice");
    }
    assert!(left.is_empty(), "\n{}\n", left.join("\n"));
}

#[test]
fn what_is_no_secret_stays() {
    let text = include_str!("secrets/silent.txt");
    let changed: Vec<String> =
        text.lines().filter(|line| redact::mask_text(line).text != *line).map(|line| redact::mask_text(line).text).collect();
    assert!(changed.is_empty(), "\n{}\n", changed.join("\n"));
    assert!(!text.contains(MASK));
    for text in [include_str!("secrets/silent-columns.txt"), include_str!("secrets/silent-objects.txt")] {
        let masked = redact::mask_text(text).text;
        let changed: Vec<&str> = masked.lines().zip(text.lines()).filter(|(now, before)| now != before).map(|(now, _)| now).collect();
        assert!(changed.is_empty(), "\n{}\n", changed.join("\n"));
    }
}

/// Words that matter to the masker, between others.
fn pieces() -> impl Strategy<Value = String> {
    let words = [
        "data:",
        "  data:\n",
        "Data\n====\n",
        "env:\n",
        "- name: A\n",
        "  value: ",
        "password",
        "=",
        ": ",
        "\"",
        "\\\"",
        "{",
        "}",
        "[",
        "]",
        ",",
        "\n",
        "\n  ",
        "|\n",
        "-----BEGIN PRIVATE KEY-----",
        "-----END PRIVATE KEY-----",
        "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIx.c2ln",
        "@",
        "://",
        "a.b",
        " ",
        "x1",
        "é",
        "密码",
        "--token",
        "Bearer ",
        "kubectl get secret -o jsonpath",
        "$ ",
        "\"data\":{",
        "\"env\":[",
        "kind: Secret\n",
        MASK,
        "token",
        "\r\n",
        "\t",
        "Environment:\n",
        "> ",
        "Env:[]EnvVar{",
        "data:map[",
        "name: db_pw",
        "value:",
        " --set ",
        "--license-key",
        "q7ZkP2mWx9LrT4vB8nYc3HdF",
        "https://a/",
        "?",
        "@@ -1 +1 @@\n",
        "+  ",
        "requirepass ",
    ];
    proptest::collection::vec(proptest::sample::select(words.to_vec()), 0..40).prop_map(|it| it.concat())
}

proptest! {
    #[test]
    fn any_text_is_masked_the_same_however_it_comes(text in pieces(), cut in any::<prop::sample::Index>()) {
        let once = redact::mask_text(&text);
        prop_assert_eq!(once.text.matches('\n').count(), text.matches('\n').count());
        prop_assert_eq!(&by_line(&text), &once.text);
        let at = text.ceil_char_boundary(cut.index(text.len() + 1));
        let mut scan = redact::scan::Scan::default();
        scan.push(&text[..at]);
        scan.push(&text[at..]);
        prop_assert_eq!(redact::masked(&text, 0, &scan.finish()), once.text);
    }

    #[test]
    fn any_value_is_masked(key in "[a-z.]{0,12}", value in "\\PC{0,80}") {
        redact::value(&key, &value);
        redact::mask_text(&value);
    }
}
