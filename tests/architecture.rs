//! The house rules that a compiler does not know: who may import whom, who may touch the browser or the disk, how long a file is.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::Command;

use crate::support::source::{Source, sources};

/// The layers of `src/`, each with those that it may import. The leaves and the layer itself go without saying.
const LAYERS: &[(&str, &[&str])] = &[
    ("wire", &[]),
    ("i18n", &[]),
    ("span", &[]),
    ("strings", &[]),
    ("order", &[]),
    ("time", &[]),
    ("kind", &[]),
    ("tree", &[]),
    ("licences", &[]),
    ("link_codec", &[]),
    ("redact", &[]),
    ("ingest", &["link_codec", "redact"]),
    // Released paths re-export what has moved to `compat`.
    ("meanings", &["compat"]),
    ("compat", &["meanings", "model", "diagnose", "report", "layout"]),
    ("parse", &["ingest", "meanings"]),
    ("model", &["parse", "redact", "meanings"]),
    ("diagnose", &["model", "meanings", "compat"]),
    ("report", &["parse", "model", "diagnose"]),
    ("explain", &["meanings", "model", "diagnose", "report"]),
    ("fault", &["model", "diagnose", "report", "explain"]),
    ("lesson", &["model", "diagnose", "report", "explain", "whatif"]),
    ("whatif", &["model", "diagnose", "explain"]),
    ("report_summary", &["model", "diagnose", "report", "explain", "compare", "whatif"]),
    ("layout", &["model", "diagnose", "report", "compat"]),
    ("table", &["model", "diagnose", "report", "layout"]),
    ("share", &["link_codec", "parse", "model", "diagnose", "report", "explain", "lesson", "whatif", "layout", "compare", "redact"]),
    ("examples", &[]),
    ("gallery", &["examples"]),
    ("session", &["ingest", "parse", "model", "diagnose", "report", "redact"]),
    ("drill", &["meanings", "link_codec", "redact", "ingest", "parse", "model", "diagnose", "report", "session", "sharing"]),
    ("conversation", &["diagnose", "report"]),
    ("compare", &["model", "diagnose", "report"]),
    ("sharing", &["link_codec", "redact", "model", "diagnose", "report", "fault", "session", "share"]),
    (
        "ui",
        &[
            "ingest",
            "parse",
            "model",
            "diagnose",
            "report",
            "explain",
            "fault",
            "lesson",
            "whatif",
            "report_summary",
            "layout",
            "table",
            "share",
            "examples",
            "gallery",
            "session",
            "conversation",
            "link_codec",
            "sharing",
            "redact",
            "compare",
            "licences",
            "drill",
        ],
    ),
];

/// Know nothing; everyone may know them.
const LEAVES: [&str; 8] = ["wire", "strings", "i18n", "span", "time", "order", "kind", "tree"];

/// `phrase!`, `text!` and `wire!` are exported at the crate's root but belong to the leaves `i18n` and `wire`.
const MACROS: [&str; 3] = ["phrase", "text", "wire"];

/// Crates of the browser.
const WEB_CRATES: [&str; 8] =
    ["yew", "web_sys", "js_sys", "wasm_bindgen", "wasm_bindgen_futures", "gloo", "gloo_events", "console_error_panic_hook"];

/// Longest file, in lines.
const MOST_LINES: usize = 400;

/// Files that may be longer, each because it is nothing but a table.
const TABLES: &[(&str, &str)] = &[];

/// Fails with every breach at once, a line each.
fn report(rule: &str, breaches: Vec<String>) {
    assert!(breaches.is_empty(), "\n{rule}:\n  {}\n", breaches.join("\n  "));
}

/// The layer of a file: its first folder or name below `src/`; `None` for the crate's root and the binaries.
fn layer(path: &str) -> Option<&str> {
    let inside = path.strip_prefix("src/")?;
    let first = inside.split('/').next()?.trim_end_matches(".rs");
    (!matches!(first, "lib" | "bin")).then_some(first)
}

/// Offsets of a word in code, not as part of a longer one.
fn words<'a>(code: &'a str, word: &'a str) -> impl Iterator<Item = usize> + 'a {
    let part = |c: char| c.is_alphanumeric() || c == '_';
    code.match_indices(word).map(|(at, _)| at).filter(move |at| !code[..*at].ends_with(part) && !code[at + word.len()..].starts_with(part))
}

/// What stands first after each `crate::`, with its offset; a brace group yields each of its members.
fn crate_paths(code: &str) -> Vec<(usize, &str)> {
    let mut found = Vec::new();
    for at in words(code, "crate") {
        let Some(rest) = code[at + "crate".len()..].strip_prefix("::") else { continue };
        if code[..at].ends_with('$') {
            continue;
        }
        let Some(group) = rest.strip_prefix('{') else {
            found.push((at, first_word(rest)));
            continue;
        };
        let mut depth = 0;
        let mut begins = true;
        for (offset, c) in group.char_indices() {
            match c {
                '{' => depth += 1,
                '}' if depth == 0 => break,
                '}' => depth -= 1,
                ',' if depth == 0 => begins = true,
                c if begins && !c.is_whitespace() => {
                    found.push((at, first_word(&group[offset..])));
                    begins = false;
                }
                _ => {}
            }
        }
    }
    found
}

fn first_word(text: &str) -> &str {
    text.split(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap_or_default()
}

#[test]
fn layers_import_only_what_they_may() {
    let mut breaches = Vec::new();
    for source in sources("src") {
        let Some(own) = layer(&source.path) else { continue };
        let Some((_, may)) = LAYERS.iter().find(|(name, _)| *name == own) else {
            breaches.push(format!("{}: `{own}` is no layer of the table in this test", source.path));
            continue;
        };
        let leaf = LEAVES.contains(&own);
        for (at, to) in crate_paths(source.product_code()) {
            let allowed = to == own || MACROS.contains(&to) || !leaf && LEAVES.contains(&to) || may.contains(&to);
            if !allowed {
                breaches.push(format!("{}:{}: `{own}` may not know `{to}`", source.path, source.line(at)));
            }
        }
        // A way around `crate::`.
        let ups = if source.path.matches('/').count() == 1 { "super::" } else { "super::super::" };
        for (at, _) in source.product_code().match_indices(ups) {
            breaches.push(format!("{}:{}: `{ups}` may leave the layer; write `crate::`", source.path, source.line(at)));
        }
    }
    report("imports follow the layer table", breaches);
}

/// What two rules need belongs to the cluster's model or to a module beside the rules.
#[test]
fn a_rule_imports_no_rule() {
    let mut breaches = Vec::new();
    for source in sources("src/diagnose") {
        let code = source.product_code();
        let inside = source.path.strip_prefix("src/diagnose/rules/");
        let rule = inside.is_some();
        // In the folder of a large rule, `super` is that rule.
        let up = "super::".repeat(inside.map_or(1, |path| path.split('/').count()));
        let ways = ["diagnose::rules::", up.as_str()];
        for at in ways.iter().take(if rule { 2 } else { 1 }).flat_map(|way| code.match_indices(way)).map(|(at, _)| at) {
            breaches.push(format!("{}:{}: only the list of rules knows a rule", source.path, source.line(at)));
        }
    }
    breaches.retain(|it| !it.starts_with("src/diagnose/rules.rs"));
    report("rules know nothing of each other", breaches);
}

/// Editing a sentence must not change a verdict, so only `render` may look into one. Comparing whole phrases is fine.
#[test]
fn no_logic_reads_rendered_text() {
    let is_logic = |path: &str| {
        let places = ["src/diagnose/", "src/sharing", "src/report.rs", "src/conversation.rs"];
        places.iter().any(|it| path.starts_with(it)) && !path.starts_with("src/diagnose/render")
    };
    let mut breaches = Vec::new();
    for source in sources("src").iter().filter(|it| is_logic(&it.path)) {
        let places = reads_of_rendered_text(source.product_code());
        breaches.extend(places.into_iter().map(|at| format!("{}:{}: use a typed value", source.path, source.line(at))));
    }
    report("words are rendered last, and no logic reads them", breaches);
}

/// Offsets at which one language of a phrase is searched, cut or compared.
fn reads_of_rendered_text(code: &str) -> Vec<usize> {
    let is_read = |at: &usize| {
        let rest = code[at + 2..].trim_start_matches("()").trim_start().trim_start_matches(".as_str()").trim_start();
        let method = rest.strip_prefix('.').filter(|call| call[first_word(call).len()..].starts_with('(')).map(first_word);
        let before = code[..*at].trim_end_matches(|c: char| c.is_alphanumeric() || "_.&*".contains(c)).trim_end();
        let is_compared = ["==", "!="].iter().any(|it| rest.starts_with(it) || before.ends_with(it)) || before.ends_with("contains(");
        is_compared || method.is_some_and(|name| !["clone", "to_owned", "is_empty"].contains(&name))
    };
    let fields = ["en", "zh"].into_iter().flat_map(|field| words(code, field)).filter(|at| code[..*at].ends_with('.'));
    fields.filter(is_read).chain(words(code, "Lang")).collect()
}

#[test]
fn the_finder_of_rendered_text_finds_it() {
    for code in ["it.title.en.ends_with(a)", "a.zh == b", "a != b.title.en", "a.contains(&b.en)", "a.en\n  .split(b)", "a.get(Lang::En)"] {
        assert_eq!(reads_of_rendered_text(code).len(), 1, "{code}");
    }
    assert!(reads_of_rendered_text("Phrase { en: a.en + &b.en, zh: a.zh.clone() } == c && entry.en.title.is_empty()").is_empty());
}

#[test]
fn every_layer_of_the_table_exists() {
    let have: BTreeSet<String> = sources("src").iter().filter_map(|it| layer(&it.path)).map(str::to_owned).collect();
    let missing = LAYERS.iter().filter(|(name, _)| !have.contains(*name)).map(|(name, _)| format!("no file of `{name}`")).collect();
    report("the table names only what there is", missing);
}

#[test]
fn only_the_page_knows_the_browser() {
    let mut breaches = Vec::new();
    for source in sources("src").iter().filter(|it| !is_page(it)) {
        for name in WEB_CRATES {
            for at in words(&source.code, name) {
                breaches.push(format!("{}:{}: `{name}` belongs in src/ui and src/bin/page.rs", source.path, source.line(at)));
            }
        }
    }
    report("the core has no web crate", breaches);
}

fn is_page(source: &Source) -> bool {
    layer(&source.path) == Some("ui") || source.path.starts_with("src/bin/page")
}

#[test]
fn only_the_terminal_program_touches_the_machine() {
    let machine = ["std::fs", "std::env", "std::net", "std::process", "std::thread", "SystemTime", "Instant", "std::io::stdin"];
    let mut breaches = Vec::new();
    for source in sources("src").iter().filter(|it| !it.path.starts_with("src/bin/porthole")) {
        // The files of a bundle are read on several threads; the report does not depend on their number.
        for name in machine.into_iter().filter(|name| (*name, source.path.as_str()) != ("std::thread", "src/session/workers.rs")) {
            for (at, _) in source.code.match_indices(name) {
                breaches.push(format!("{}:{}: `{name}`", source.path, source.line(at)));
            }
        }
    }
    report("files, environment, network and clock are for src/bin/porthole alone", breaches);
}

#[test]
fn the_product_names_no_recorded_cluster_and_no_machine() {
    let foreign = ["sangfor", "hnbk692u", "platos", "novalocal", "/work/", "/root/"];
    let mut breaches = Vec::new();
    for source in sources("src") {
        let product = source.product_code().len();
        for (at, literal) in source.literals.iter().filter(|(at, _)| *at < product) {
            for word in foreign.iter().filter(|word| literal.to_lowercase().contains(**word)) {
                breaches.push(format!("{}:{}: `{word}` in a string", source.path, source.line(*at)));
            }
        }
    }
    report("what the page shows holds only names of its own, or of the paste", breaches);
}

#[test]
fn the_core_has_no_hash_order() {
    let mut breaches = Vec::new();
    for source in sources("src").iter().filter(|it| layer(&it.path).is_some_and(|own| own != "ui")) {
        for name in ["HashMap", "HashSet"] {
            for at in words(source.product_code(), name) {
                breaches.push(format!("{}:{}: use {} instead of {name}", source.path, source.line(at), name.replace("Hash", "BTree")));
            }
        }
    }
    report("the same text gives the same report, in the same order", breaches);
}

#[test]
fn nothing_can_reach_the_network() {
    let calls =
        ["fetch_with", "send_beacon", "WebSocket", "XmlHttpRequest", "EventSource", "RtcPeerConnection", "WebTransport", "gloo_net"];
    let mut breaches = Vec::new();
    for source in sources("src") {
        for name in calls {
            for (at, _) in source.code.match_indices(name) {
                breaches.push(format!("{}:{}: `{name}`", source.path, source.line(at)));
            }
        }
    }
    report("no code of the page calls a network API", breaches);
}

#[test]
fn no_network_api_is_compiled_in() {
    let metadata: serde_json::Value = serde_json::from_str(&cargo(&["metadata", "--no-deps", "--format-version", "1"])).expect("JSON");
    let package = metadata["packages"].as_array().expect("packages").iter().find(|it| it["name"] == "porthole").expect("this package");
    let network = [
        "Request",
        "Response",
        "Headers",
        "WebSocket",
        "EventSource",
        "XmlHttpRequest",
        "Rtc",
        "WebTransport",
        "PushManager",
        "FetchEvent",
        "ServiceWorker",
        "SharedWorker",
        "BroadcastChannel",
    ];
    let mut breaches = Vec::new();
    for dependency in package["dependencies"].as_array().expect("dependencies") {
        let name = dependency["name"].as_str().expect("a name");
        if ["reqwest", "gloo", "gloo-net", "ureq", "hyper", "reqwasm", "curl"].contains(&name) {
            breaches.push(format!("Cargo.toml: `{name}` can reach the network"));
        }
        for feature in
            dependency["features"].as_array().expect("features").iter().filter_map(|it| it.as_str()).filter(|_| name == "web-sys")
        {
            if network.iter().any(|it| feature.starts_with(it)) {
                breaches.push(format!("Cargo.toml: web-sys feature `{feature}` is a network API"));
            }
        }
    }
    report("nothing leaves the page", breaches);
}

#[test]
fn the_core_builds_without_web_crates() {
    let tree =
        cargo(&["tree", "--package", "porthole", "--no-default-features", "--edges", "normal", "--prefix", "none", "--target", "all"]);
    let names: BTreeSet<String> = tree.lines().filter_map(|line| line.split(' ').next()).map(|name| name.replace('-', "_")).collect();
    assert!(names.contains("serde"), "`cargo tree` lists dependencies: {tree}");
    let breaches = WEB_CRATES.iter().filter(|it| names.contains(**it)).map(|it| format!("`{it}` is in the graph")).collect();
    report("cargo tree --no-default-features holds no web crate", breaches);
}

/// Runs cargo without asking any registry.
fn cargo(arguments: &[&str]) -> String {
    let mut command = Command::new(env!("CARGO"));
    command.args(arguments).arg("--offline").current_dir(env!("CARGO_MANIFEST_DIR"));
    let output = command.output().expect("cargo runs");
    assert!(output.status.success(), "cargo {arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("UTF-8")
}

#[test]
fn every_module_says_what_it_is() {
    let all = sources("src").into_iter().chain(sources("tests"));
    let breaches = all.filter(|it| !it.text.starts_with("//! ")).map(|it| format!("{}:1: begins without `//! `", it.path)).collect();
    report("every module begins with its purpose", breaches);
}

#[test]
fn files_are_short() {
    let mut breaches = Vec::new();
    for source in sources("src") {
        let lines = source.text.lines().count();
        let table = TABLES.iter().any(|(path, _)| *path == source.path);
        if lines > MOST_LINES && !table {
            breaches.push(format!("{}: {lines} lines, {MOST_LINES} at most", source.path));
        }
        if lines <= MOST_LINES && table {
            breaches.push(format!("{}: {lines} lines; take it off the list of long tables", source.path));
        }
    }
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let gone = TABLES.iter().filter(|(path, _)| !root.join(path).exists()).map(|(path, _)| format!("{path}: listed as a table, but gone"));
    breaches.extend(gone);
    report("a file holds one thing", breaches);
}

#[test]
fn nothing_is_left_undone() {
    let mut breaches = Vec::new();
    for source in sources("src").into_iter().chain(sources("tests")) {
        for name in ["todo!", "dbg!", "unimplemented!", "#[ignore"] {
            for (at, _) in source.code.match_indices(name) {
                breaches.push(format!("{}:{}: `{name}`", source.path, source.line(at)));
            }
        }
    }
    report("no stub, no trace, no sleeping test", breaches);
}

#[test]
fn modules_are_named_after_their_file() {
    let all = sources("src").into_iter();
    let breaches = all.filter(|it| it.path.ends_with("/mod.rs")).map(|it| format!("{}: write `foo.rs` beside `foo/`", it.path)).collect();
    report("no mod.rs", breaches);
}

#[test]
fn the_reader_of_imports_reads_them() {
    let code = "use crate::model::pod::Pod;\nuse crate::{ui::x, text::{Lang, Text}};\nlet a = crate::parse::b();\nmy_crate::c();\n";
    let found: Vec<&str> = crate_paths(code).into_iter().map(|(_, to)| to).collect();
    assert_eq!(found, ["model", "ui", "text", "parse"]);
    assert_eq!(layer("src/model/pod.rs"), Some("model"));
    assert_eq!(layer("src/report.rs"), Some("report"));
    assert_eq!(layer("src/bin/porthole/main.rs"), None);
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
