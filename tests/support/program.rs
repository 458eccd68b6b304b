//! Runs the terminal program.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Output, Stdio};

use serde_json::Value;

const SEED: [&str; 4] = ["cluster-info.txt", "describe-pod-kube-apiserver.txt", "get-nodes-wide.txt", "get-pods-kube-system.txt"];

/// The folder of the package.
pub fn root() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR"))
}

/// The files of the lesson's cluster.
pub fn seed() -> Vec<String> {
    SEED.iter().map(|name| root().join("tests/corpus/seed").join(name).display().to_string()).collect()
}

/// The program, in English and without colours whatever the environment says.
pub fn porthole() -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_porthole"));
    for name in ["LC_ALL", "LC_MESSAGES", "LANG", "CLICOLOR_FORCE", "NO_COLOR", "COLUMNS", "PORTHOLE_PAGE"] {
        command.env_remove(name);
    }
    command.current_dir(root()).stdin(Stdio::null());
    command
}

pub fn run<S: AsRef<std::ffi::OsStr>>(arguments: &[S]) -> Output {
    porthole().args(arguments).output().expect("the program starts")
}

/// Runs the program with `input` on standard input.
pub fn fed(arguments: &[&str], input: &[u8]) -> Output {
    let mut child =
        porthole().args(arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the program starts");
    child.stdin.take().expect("a pipe").write_all(input).expect("the program reads");
    child.wait_with_output().expect("the program ends")
}

/// Standard output as text.
pub fn out(output: &Output) -> String {
    String::from_utf8(output.stdout.clone()).expect("UTF-8")
}

/// Standard error as text.
pub fn err(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

/// Runs `porthole diagnose` on these files.
pub fn diagnose(more: &[&str], paths: &[String]) -> Output {
    let mut arguments: Vec<&str> = vec!["diagnose"];
    arguments.extend(more);
    arguments.extend(paths.iter().map(String::as_str));
    run(&arguments)
}

/// Runs `porthole diagnose` and parses its JSON report.
pub fn json(more: &[&str], paths: &[String]) -> Value {
    let output = diagnose(&[&["--format", "json"], more].concat(), paths);
    assert_eq!(output.status.code(), Some(0), "{}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).expect("JSON")
}

/// An empty folder for one test.
pub fn scratch(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    if folder.exists() {
        fs::remove_dir_all(&folder).expect("the folder is ours");
    }
    fs::create_dir_all(&folder).expect("a folder");
    folder
}
