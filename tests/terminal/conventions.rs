//! What users expect of any terminal program: pipes, help, suggestions, the terminal's width, completions and a manual page.

use std::fs;

use porthole_export::wrap::columns;

use crate::support::program::{err, fed, out, porthole, run, scratch, seed};

const PODS: &[u8] = b"NAME    READY   STATUS             RESTARTS   AGE\nweb-1   0/1     CrashLoopBackOff   7          5m\n";

/// The first words of the rows under a heading of the help.
fn terms(help: &str, heading: &str) -> Vec<String> {
    let rows = help.lines().skip_while(|line| *line != heading).skip(1).take_while(|line| !line.is_empty());
    let terms =
        rows.filter(|line| !line.starts_with("       ")).filter_map(|line| line.split_whitespace().find(|word| !word.ends_with(',')));
    terms.map(str::to_owned).collect()
}

fn commands() -> Vec<String> {
    let all = terms(&out(&run(&["help"])), "Commands:");
    assert!(all.len() > 12, "{all:?}");
    all
}

#[test]
fn input_is_diagnosed_without_a_command() {
    let expected = out(&fed(&["diagnose", "-"], PODS));
    assert!(expected.contains("crashloop"));
    for arguments in [&[][..], &["diagnose"], &["-"], &["open", "-"]] {
        assert_eq!(out(&fed(arguments, PODS)), expected, "{arguments:?}");
    }
    assert_eq!(out(&run(&seed())), out(&run(&[vec!["diagnose".to_owned()], seed()].concat())));
    let nothing = run::<&str>(&[]);
    assert!(nothing.status.code() == Some(1) && err(&nothing).contains("porthole collect"), "{}", err(&nothing));
}

#[test]
fn the_spellings_of_kubectl_are_accepted() {
    for (typed, plain) in [("-o json", "--format json"), ("--lang zh-CN", "--lang zh")] {
        let [typed, plain] = [typed, plain].map(|it| fed(&it.split(' ').collect::<Vec<_>>(), PODS));
        assert!(typed.status.success() && typed.stdout == plain.stdout, "{}", err(&typed));
    }
    assert_eq!(out(&run(&["version"])), out(&run(&["--version"])));
}

#[test]
fn a_mistyped_name_gets_a_suggestion() {
    for (arguments, expected) in
        [(["explain", "oomkiled"], "did you mean OOMKilled?"), (["--dismiss=crashlop", "x.txt"], "did you mean crashloop?")]
    {
        assert!(err(&run(&arguments)).contains(expected), "{}", err(&run(&arguments)));
    }
}

#[test]
fn a_link_opens_from_a_pipe_and_from_a_file() {
    let link = out(&fed(&["link", "-"], PODS));
    let expected = out(&run(&["open", link.trim()]));
    let file = scratch("open-file").join("shared.porthole").display().to_string();
    assert!(fed(&["link", "-", "--save", &file], PODS).stdout.is_empty());
    for output in [fed(&["open", "-"], link.as_bytes()), fed(&["open"], link.as_bytes()), run(&["open", &file]), run(&[link.trim()])] {
        assert_eq!(out(&output), expected, "{}", err(&output));
    }
}

#[test]
fn a_long_link_comes_with_a_warning() {
    for (rows, warning) in [(1, None), (2_000, Some("chats can truncate")), (20_000, Some("browsers can lose"))] {
        let name = |row: u64| row.wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(29).wrapping_mul(0xbf58_476d_1ce4_e5b9) >> 16;
        let table: String = (0..rows).map(|row| format!("team-{:012x}   Active   5d\n", name(row))).collect();
        let said = err(&fed(&["link", "-"], format!("$ kubectl get namespaces\nNAME                STATUS   AGE\n{table}").as_bytes()));
        assert!(warning.map_or(!said.contains("--save"), |it| said.contains(it) && said.contains("--save")), "{rows}: {said}");
    }
}

#[test]
fn text_fits_the_terminal_except_for_commands() {
    for (lang, width) in [("en", 60), ("en", 80), ("zh", 80), ("en", 130)] {
        let report = out(&porthole().env("COLUMNS", width.to_string()).args(["--verbose", "--lang", lang]).args(seed()).output().unwrap());
        let is_command = |line: &&str| line.contains("$ ") || line.contains("]# ") || line.contains('`');
        let widest = report.lines().filter(|line| !is_command(line)).map(columns).max().unwrap();
        assert!((width - 10..=width).contains(&widest), "{widest} of {width} columns:\n{report}");
    }
}

#[test]
fn each_command_has_its_own_help_that_fits_80_columns() {
    for (command, lang) in commands().iter().flat_map(|it| [(it, "en"), (it, "zh")]) {
        let help = out(&porthole().env("COLUMNS", "80").args(["help", command, "--lang", lang]).output().unwrap());
        assert!(help.contains(&format!("\n  porthole {command} [")), "{help}");
        assert!(help.lines().all(|line| columns(line) <= 80), "{help}");
    }
}

#[test]
fn completions_and_the_manual_have_every_command_and_option() {
    let generated = ["completions bash", "completions zsh", "completions fish", "completions powershell", "man", "man --lang zh"];
    let texts = generated.map(|it| out(&run(&it.split(' ').collect::<Vec<_>>())).replace("\\-", "-"));
    for command in commands() {
        let options = terms(&out(&run(&["help", &command])), "Options:");
        assert!(options.len() >= 2, "{command}");
        for (text, name) in texts.iter().zip(generated) {
            assert!(options.iter().chain([&command]).all(|word| text.contains(word.trim_start_matches('-'))), "{name}: {command}");
        }
    }
}

#[cfg(target_os = "linux")]
#[test]
fn a_write_error_is_reported() {
    let output = porthole().args(seed()).stdout(fs::File::create("/dev/full").unwrap()).output().unwrap();
    assert!(output.status.code() == Some(1) && err(&output).contains("cannot write to standard output"), "{}", err(&output));
}

#[cfg(target_os = "linux")]
#[test]
fn a_drill_from_a_pipe_needs_a_terminal() {
    let without_terminal = ["--wait", env!("CARGO_BIN_EXE_porthole"), "drill", "-", "--lang", "en"];
    let output = std::process::Command::new("setsid").args(without_terminal).output().unwrap();
    assert!(output.status.code() == Some(1) && err(&output).contains("needs a terminal"), "{}", err(&output));
}
