//! Which top-level module may import which.

use std::collections::BTreeSet;

use super::{first_word, layer, report, words};
use crate::support::source::{Source, sources};

/// The layers of `src/`, lowest first, each with the layers that it may import. Every layer may also import `base`.
const LAYERS: &[(&str, &str)] = &[
    ("build", ""), // the modules of `build.rs`; not part of the library
    ("base", ""),
    ("redact", ""),
    ("ingest", "redact"),
    ("catalogue", ""),
    ("parse", "ingest catalogue"),
    ("model", "redact catalogue parse"),
    ("diagnose", "catalogue model"),
    ("report", "parse model diagnose"),
    ("collect", "parse model diagnose"),
    ("session", "redact ingest catalogue parse model diagnose report"),
    ("explain", "catalogue model diagnose report"),
    ("compare", "model diagnose report"),
    ("whatif", "model diagnose explain"),
    ("layout", "model diagnose report explain"),
    ("link", "redact ingest parse model diagnose report session explain"),
    ("teach", "redact ingest catalogue parse model diagnose report session explain whatif link"),
    ("export", "parse model diagnose report explain compare whatif layout teach"),
    ("ui", "redact ingest parse model diagnose report collect session explain compare whatif layout link teach export"),
    ("internal", "redact ingest catalogue parse model diagnose report collect session explain compare whatif layout link teach export ui"),
    ("bin", "internal redact ingest catalogue model diagnose report collect session explain compare whatif layout link teach export ui"),
];

/// Macros of `base`, which Rust exports at the crate root.
const MACROS: [&str; 3] = ["both", "phrase", "text"];

/// The first segment of a path that starts at the root of the library.
struct Import<'a> {
    /// The offset of the path in the file.
    at: usize,
    name: &'a str,
}

/// Finds the paths that start with `root::`. A brace group yields one import per member.
fn imports<'a>(code: &'a str, root: &'a str) -> Vec<Import<'a>> {
    let mut found = Vec::new();
    for at in words(code, root) {
        let Some(rest) = code[at + root.len()..].strip_prefix("::") else { continue };
        if code[..at].ends_with('$') {
            continue;
        }
        for path in rest.strip_prefix('{').map_or_else(|| vec![rest], group_members) {
            found.push(Import { at, name: first_word(path) });
        }
    }
    found
}

/// Takes the text after an opening brace, and returns its remainder from the start of each member.
fn group_members(group: &str) -> Vec<&str> {
    let (mut members, mut depth, mut expects_member) = (Vec::new(), 0, true);
    for (offset, c) in group.char_indices() {
        match c {
            '{' => depth += 1,
            '}' if depth == 0 => break,
            '}' => depth -= 1,
            ',' if depth == 0 => expects_member = true,
            c if expects_member && !c.is_whitespace() => {
                members.push(&group[offset..]);
                expects_member = false;
            }
            _ => {}
        }
    }
    members
}

/// The imports of a file from the library, without those of its unit tests.
fn library_imports(source: &Source) -> Vec<Import<'_>> {
    imports(source.product_code(), if layer(&source.path) == Some("bin") { "porthole" } else { "crate" })
}

#[test]
fn no_layer_may_import_a_higher_one() {
    let mut violations = Vec::new();
    for (index, (name, allowed)) in LAYERS.iter().enumerate() {
        let higher = allowed.split_whitespace().filter(|other| LAYERS[..index].iter().all(|(lower, _)| lower != other));
        violations.extend(higher.map(|other| format!("`{other}` is not below `{name}`")));
    }
    report("the table is ordered", violations);
}

#[test]
fn the_table_lists_exactly_the_layers_that_exist() {
    let all = sources("src");
    let existing: BTreeSet<&str> = all.iter().filter_map(|file| layer(&file.path)).collect();
    assert_eq!(existing, LAYERS.iter().map(|(name, _)| *name).collect::<BTreeSet<_>>());
}

#[test]
fn imports_follow_the_table() {
    let mut violations = Vec::new();
    for source in sources("src") {
        let Some((own, allowed)) = LAYERS.iter().copied().find(|(name, _)| layer(&source.path) == Some(*name)) else { continue };
        let is_allowed =
            |name: &str| [own, "base"].contains(&name) || MACROS.contains(&name) || allowed.split(' ').any(|other| other == name);
        for Import { at, name } in library_imports(&source).into_iter().filter(|it| !is_allowed(it.name)) {
            violations.push(format!("{}:{}: `{own}` may not import `{name}`", source.path, source.line(at)));
        }
        // A relative path would bypass this check.
        let upwards = if source.path.matches('/').count() == 1 { "super::" } else { "super::super::" };
        for (at, _) in source.product_code().match_indices(upwards).filter(|_| own != "bin") {
            violations.push(format!("{}:{}: `{upwards}` may leave the layer; write `crate::`", source.path, source.line(at)));
        }
    }
    report("imports follow the layer table", violations);
}

#[test]
fn the_terminal_program_does_not_import_the_page() {
    let files = sources("src/bin/porthole").into_iter().filter(|file| library_imports(file).iter().any(|it| it.name == "ui"));
    report("`ui` is for src/bin/page.rs", files.map(|file| file.path).collect());
}

#[test]
fn imports_and_layers_are_recognised() {
    let code = "use crate::model::pod::Pod;\nuse crate::{ui::x, base::{Lang, Text}, text};\nlet a = crate::parse::b();\nmy_crate::c();\n";
    let found: Vec<&str> = imports(code, "crate").into_iter().map(|it| it.name).collect();
    assert_eq!(found, ["model", "ui", "base", "text", "parse"]);
    assert_eq!(layer("src/model/pod.rs"), Some("model"));
    assert_eq!(layer("src/report.rs"), Some("report"));
    assert_eq!(layer("src/bin/porthole/main.rs"), Some("bin"));
    assert_eq!(layer("src/lib.rs"), None);
}
