//! The third-party notices of the page and the terminal program list every linked crate with its licence terms.

use std::collections::BTreeSet;
use std::process::Command;

use porthole::ui::shell::licences::{Line, PAGE, lines};

const PROGRAM: &str = include_str!("../../crates/cli/src/licences.md");

/// The third-party crates that a feature links, as `name version`. Downloads nothing that a build would not.
fn linked(feature: &str, target: &[&str]) -> BTreeSet<String> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["tree", "--locked", "--package", "porthole", "--no-default-features", "--features", feature]);
    cargo.args(["--edges", "normal,no-proc-macro", "--prefix", "none", "--format", "{p}"]).args(target);
    let output = cargo.current_dir(env!("CARGO_MANIFEST_DIR")).output().expect("cargo runs");
    assert!(output.status.success(), "{cargo:?}: {}", String::from_utf8_lossy(&output.stderr));
    let tree = String::from_utf8(output.stdout).expect("UTF-8");
    let others = tree.lines().filter(|line| !line.contains('/'));
    others.map(|line| line.trim_end_matches(" (*)").replacen(" v", " ", 1)).collect()
}

#[test]
fn every_crate_that_is_linked_is_listed() {
    for (file, list, crates) in [
        ("packaging/licences/page.md", PAGE, linked("web", &["--target", "wasm32-unknown-unknown"])),
        ("crates/cli/src/licences.md", PROGRAM, linked("cli", &[])),
    ] {
        assert!(crates.iter().any(|it| it.starts_with("memchr ")), "`cargo tree` lists dependencies: {crates:?}");
        let names = lines(list).filter_map(|line| if let Line::Crates(names) = line { names.split(": ").next() } else { None });
        let listed: BTreeSet<&str> = names.flat_map(|names| names.split(", ")).collect();
        assert!(listed.iter().any(|it| it.starts_with("Rust standard library ")), "{file} leaves out the standard library");
        let missing: Vec<_> = crates.iter().filter(|it| !listed.contains(it.as_str())).collect();
        assert!(missing.is_empty(), "{file} lacks {missing:?}; `make licences` regenerates it");
    }
}

#[test]
fn every_licence_has_its_terms() {
    for list in [PAGE, PROGRAM] {
        let kinds: Vec<_> = lines(list).map(|line| std::mem::discriminant(&line)).collect();
        let (licence, crates, text) = (Line::Licence(""), Line::Crates(""), Line::Text(""));
        let [licence, crates, text] = [licence, crates, text].map(|it| std::mem::discriminant(&it));
        assert_eq!((kinds.first(), kinds.last()), (Some(&licence), Some(&text)));
        for pair in kinds.windows(2) {
            let allowed = [[licence, crates], [crates, crates], [crates, text], [text, text], [text, licence]];
            assert!(allowed.iter().any(|it| it == pair), "a licence is its name, its crates and its terms, in this order");
        }
        assert!(!list.contains("<year>"), "a notice was never filled in");
    }
}
