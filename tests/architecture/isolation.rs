//! The library is deterministic, and has no access to the browser, the machine or the network.

use std::collections::BTreeSet;
use std::process::Command;

use super::{report, words};
use crate::support::source::{Source, product};

const WEB_CRATES: [&str; 8] =
    ["yew", "web_sys", "js_sys", "wasm_bindgen", "wasm_bindgen_futures", "gloo", "gloo_events", "console_error_panic_hook"];

fn is_terminal_program(source: &Source) -> bool {
    source.path.starts_with("crates/cli/") || source.path.starts_with("src/bin/") && source.path != "src/bin/page.rs"
}

#[test]
fn only_the_terminal_program_touches_the_machine() {
    let machine = ["std::fs", "std::env", "std::net", "std::process", "std::thread", "SystemTime", "Instant", "std::io::stdin"];
    let mut violations = Vec::new();
    for source in product().iter().filter(|it| !is_terminal_program(it)) {
        // The files of a bundle are read on several threads; the report does not depend on their number.
        for name in machine.into_iter().filter(|name| (*name, source.path.as_str()) != ("std::thread", "crates/session/src/workers.rs")) {
            for (at, _) in source.code.match_indices(name) {
                violations.push(format!("{}:{}: `{name}`", source.path, source.line(at)));
            }
        }
    }
    report("files, environment, network and clock are for the terminal program alone", violations);
}

#[test]
fn the_product_names_no_recorded_cluster_and_no_machine() {
    let foreign = ["sangfor", "hnbk692u", "platos", "novalocal", "/work/", "/root/"];
    let mut violations = Vec::new();
    for source in product() {
        let end = source.product_code().len();
        for (at, literal) in source.literals.iter().filter(|(at, _)| *at < end) {
            for word in foreign.iter().filter(|word| literal.to_lowercase().contains(**word)) {
                violations.push(format!("{}:{}: `{word}` in a string", source.path, source.line(*at)));
            }
        }
    }
    for path in ["crates/diagnose/src", "crates/explain/src", "crates/model/src", "crates/read/src/parse", "crates/teach/src"]
        .iter()
        .flat_map(|it| crate::support::source::files(it, "yaml"))
    {
        let text = std::fs::read_to_string(&path).unwrap().to_lowercase();
        violations.extend(foreign.iter().filter(|word| text.contains(**word)).map(|word| format!("{}: `{word}`", path.display())));
    }
    report("no name of a recorded cluster or a build machine is compiled in", violations);
}

#[test]
fn the_core_has_no_hash_order() {
    let mut violations = Vec::new();
    for source in product().iter().filter(|it| it.path.starts_with("crates/") && !is_terminal_program(it)) {
        for name in ["HashMap", "HashSet"] {
            for at in words(source.product_code(), name) {
                violations.push(format!("{}:{}: use {} instead of {name}", source.path, source.line(at), name.replace("Hash", "BTree")));
            }
        }
    }
    report("the same text gives the same report, in the same order", violations);
}

#[test]
fn nothing_can_reach_the_network() {
    let calls =
        ["fetch_with", "send_beacon", "WebSocket", "XmlHttpRequest", "EventSource", "RtcPeerConnection", "WebTransport", "gloo_net"];
    let mut violations = Vec::new();
    for source in product() {
        for name in calls {
            for (at, _) in source.code.match_indices(name) {
                violations.push(format!("{}:{}: `{name}`", source.path, source.line(at)));
            }
        }
    }
    report("no code of the page calls a network API", violations);
}

#[test]
fn no_network_api_is_compiled_in() {
    let metadata: serde_json::Value = serde_json::from_str(&cargo(&["metadata", "--no-deps", "--format-version", "1"])).expect("JSON");
    let packages = metadata["packages"].as_array().expect("packages");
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
    let mut violations = Vec::new();
    for dependency in packages.iter().flat_map(|it| it["dependencies"].as_array().expect("dependencies")) {
        let name = dependency["name"].as_str().expect("a name");
        if ["reqwest", "gloo", "gloo-net", "ureq", "hyper", "reqwasm", "curl"].contains(&name) {
            violations.push(format!("Cargo.toml: `{name}` can reach the network"));
        }
        for feature in
            dependency["features"].as_array().expect("features").iter().filter_map(|it| it.as_str()).filter(|_| name == "web-sys")
        {
            if network.iter().any(|it| feature.starts_with(it)) {
                violations.push(format!("Cargo.toml: web-sys feature `{feature}` is a network API"));
            }
        }
    }
    report("nothing leaves the page", violations);
}

#[test]
fn the_library_and_the_terminal_program_depend_on_no_web_crate() {
    // The terminal program is checked for this target only, because its dependencies for others may not have been downloaded.
    // For writing, which Porthole does not use, `zip` asks the browser for random numbers.
    for options in [["--target=all", "--prune=getrandom"], ["--features", "cli"]] {
        let arguments = ["tree", "--package", "porthole", "--no-default-features", "--edges", "normal", "--prefix", "none"];
        let tree = cargo(&[arguments.as_slice(), options.as_slice()].concat());
        let names: BTreeSet<String> = tree.lines().filter_map(|line| line.split(' ').next()).map(|name| name.replace('-', "_")).collect();
        assert!(names.contains("serde"), "`cargo tree` lists dependencies: {tree}");
        let web = names.into_iter().filter(|name| WEB_CRATES.iter().any(|prefix| name.starts_with(prefix)));
        report(&format!("no web crate with {options:?}"), web.collect());
    }
}

/// Runs cargo offline and returns its output.
fn cargo(arguments: &[&str]) -> String {
    let mut command = Command::new(env!("CARGO"));
    command.args(arguments).arg("--offline").current_dir(env!("CARGO_MANIFEST_DIR"));
    let output = command.output().expect("cargo runs");
    assert!(output.status.success(), "cargo {arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("UTF-8")
}
