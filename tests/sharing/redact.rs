//! Masking removes every planted secret and leaves everything else unchanged.

use std::path::{Path, PathBuf};

use porthole_redact as redact;
use porthole_redact::MASK;
use porthole_redact::masker::Masker;
use proptest::prelude::*;

/// The files in `tests/sharing/secrets/`. Every secret contains `LEAK`, and words that start with `KEEP-` must not be masked.
fn planted() -> Vec<(String, String)> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/sharing/secrets");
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

/// Masks the text one line at a time.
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
fn harmless_values_are_not_masked() {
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

#[test]
fn a_variable_keeps_only_hosts_and_ports_in_every_format() {
    let formats: [fn(&str, &str) -> String; 7] = [
        |name, value| format!("env:\n- name: {name}\n  value: {value}\n"),
        |name, value| format!("env:\n- name: {name} # a\n  value: \"{value}\"\n"),
        |name, value| format!("env:\n- name: {name}\n  value: {value} #{MASK}\n"),
        |name, value| format!("env:\n- {{name: {name}, value: \"{value}\"}}\n"),
        |name, value| format!("env: [{{name: {name}, value: \"{value}\"}}]\n"),
        |name, value| format!("{{\"env\": [{{\"name\": \"{name}\", \"value\": \"{value}\"}}]}}\n"),
        |name, value| format!("    Environment:\n      {name}:  {value}\n"),
    ];
    for (name, value, expected) in [
        ("CART", "cart:7070", "cart:7070"),
        ("AUTH_ADDR", "sso:8080", "sso:8080"),
        ("DB_HOST", "db.shop", "db.shop"),
        ("PEERS", "kafka-0.kafka:9092,kafka-1.kafka:9092", "kafka-0.kafka:9092,kafka-1.kafka:9092"),
        ("DB", "postgres://app:hunter2@db:5432/shop?x=1", "postgres://<redacted>@db:5432/<redacted>"),
        ("DB", "jdbc:mysql://db:3306/shop", "jdbc:mysql://db:3306/<redacted>"),
        ("DB", "mongodb://app:a,b@one:1,two:2/shop", "mongodb://<redacted>@one:1,two:2/<redacted>"),
        ("DB", "app:hunter2@tcp(db:3306)/shop", "<redacted>@tcp(db:3306)/<redacted>"),
        ("API", "http://api/v1,http://web", "http://api/<redacted>,http://web"),
        ("API", "http://api?next=a,http://web", "http://api?<redacted>"),
        ("DB", "postgres://app:12/ab@db/shop", MASK),
        ("BUCKET", "s3://private/a", MASK),
        ("GREETING", "hello", MASK),
        ("DB_HOST", "Hunter2", MASK),
        ("DB_HOST", "9f86d081884c7d659a2feaa0c55ad015", MASK),
        ("CART", "cart:70700", MASK),
        ("CART", "admin:1234", MASK),
        ("AUTH", "alice:1234", MASK),
        ("DB_LOGIN", "alice:1234", MASK),
        ("DB_PASSWORD", "cart:7070", MASK),
        ("SECRET_HOST", "cart", MASK),
    ] {
        for text in [value, expected] {
            assert_eq!(redact::value(&format!("env.{name}"), text), expected, "{name}");
            for format in formats {
                assert_eq!(redact::mask_text(&format(name, text)).text, format(name, expected));
            }
        }
    }
}

#[test]
fn a_value_before_its_name_is_not_judged_by_the_name_above() {
    let masked = redact::mask_text("env:\n- name: DB_HOST\n  value: db\n- value: hunter2\n  name: DB_PASSWORD\n").text;
    assert_eq!(masked, "env:\n- name: DB_HOST\n  value: db\n- value: <redacted>\n  name: DB_PASSWORD\n");
}

#[test]
fn references_to_secrets_stay() {
    let text = "\
env:
- name: DB_PASSWORD
  valueFrom:
    secretKeyRef: {name: db-secret, key: password}
- name: API_TOKEN
  valueFrom: {secretKeyRef: {name: api, key: token}}
- {name: MODE, valueFrom: {configMapKeyRef: {name: settings, key: mode}}}
volumeMounts:
- {name: tls, subPath: password, mountPath: /etc/db}
volumes:
- name: tls
  secret: {secretName: web-tls, items: [{key: password, path: db}]}
tls:
  credentialName: web-tls
labels: {app: token-service, env: prod}
";
    assert_eq!(redact::mask_text(text).text, text);
    for key in [
        "spec.containers.0.env.0.valueFrom.secretKeyRef.key",
        "spec.containers.0.env.0.valueFrom.configMapKeyRef.name",
        "spec.containers.0.volumeMounts.0.subPath",
        "spec.volumes.0.secret.secretName",
        "spec.volumes.0.secret.items.0.key",
        "spec.servers.0.tls.credentialName",
        "metadata.labels.env",
    ] {
        assert_eq!(redact::changed(key, "db-password"), None, "{key}");
    }
}

/// Random sequences of tokens that the masker reacts to.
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
    #![proptest_config(crate::support::with_recorded_seeds(ProptestConfig::default()))]

    #[test]
    fn masking_does_not_depend_on_chunk_boundaries(text in pieces(), cut in any::<prop::sample::Index>()) {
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
    fn arbitrary_values_do_not_panic(key in "[a-z.]{0,12}", value in "\\PC{0,80}") {
        redact::value(&key, &value);
        redact::mask_text(&value);
    }
}
