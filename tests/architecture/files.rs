//! Conventions for source files.

use std::path::Path;

use super::report;
use crate::support::source::{Source, product, sources};

const MAX_LINES: usize = 400;

fn all_sources() -> impl Iterator<Item = Source> {
    ["crates", "src", "tests"].into_iter().flat_map(sources)
}

#[test]
fn every_file_starts_with_a_module_comment() {
    let all = all_sources();
    let violations = all.filter(|it| !it.text.starts_with("//! ")).map(|it| format!("{}:1: begins without `//! `", it.path)).collect();
    report("every module begins with its purpose", violations);
}

#[test]
fn files_are_short() {
    // The records of earlier releases are lists, and are never edited.
    let all = all_sources().filter(|file| !file.path.starts_with("tests/released/"));
    let long = all.filter(|file| file.text.lines().count() > MAX_LINES);
    report(&format!("a file has at most {MAX_LINES} lines"), long.map(|file| file.path).collect());
}

#[test]
fn no_stub_debug_macro_or_ignored_test_is_left() {
    let mut violations = Vec::new();
    for source in all_sources() {
        for name in ["todo!", "dbg!", "unimplemented!", "#[ignore"] {
            for (at, _) in source.code.match_indices(name) {
                violations.push(format!("{}:{}: `{name}`", source.path, source.line(at)));
            }
        }
    }
    report("no stub, debug macro or ignored test", violations);
}

#[test]
fn modules_are_named_after_their_file() {
    let all = product().into_iter();
    let violations = all.filter(|it| it.path.ends_with("/mod.rs")).map(|it| format!("{}: write `foo.rs` beside `foo/`", it.path)).collect();
    report("no mod.rs", violations);
}

/// Cargo does not discover tests here (`autotests = false`), so a file that no `mod` names would never run.
#[test]
fn every_test_file_is_compiled() {
    let files = sources("tests");
    let is_declared = |path: &Path| {
        let is_root = matches!(path.file_stem().and_then(|it| it.to_str()), Some("main" | "mod"));
        let module = if is_root { path.parent().unwrap().to_owned() } else { path.with_extension("") };
        let declaration = format!("mod {};", module.file_name().unwrap().to_string_lossy());
        let folder = module.parent().unwrap();
        let parents = [folder.join("main.rs"), folder.join("mod.rs"), folder.with_extension("rs")];
        let by_path = |from: &str| format!("#[path = \"{}\"]", from.trim_start_matches("tests/"));
        files.iter().any(|file| {
            let is_parent = parents.iter().any(|it| it == Path::new(&file.path)) || file.text.contains(&by_path(&folder.to_string_lossy()));
            is_parent && file.code.contains(&declaration) || file.text.contains(&by_path(&path.to_string_lossy()))
        })
    };
    let forgotten = files.iter().filter(|file| file.path != "tests/main.rs" && !is_declared(Path::new(&file.path)));
    report("no `mod` names these files", forgotten.map(|file| file.path.clone()).collect());
}
