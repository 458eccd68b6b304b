//! What the program hands to a colleague, a wiki or an assistant.

use crate::support::program::{err, fed, out, run};

const RECORDING: &str = "lab/recordings/redis-password.fault.txt.gz";
const DECISIVE: &str = "redis.exceptions.AuthenticationError";
const TRACE: &[u8] = b"$ kubectl logs api-0 -n shop\nstarting as shop/Zq41\nERROR the gatehouse self test failed\n";

#[test]
fn the_link_for_an_incident_says_that_it_is_an_excerpt() {
    let link = out(&run(&["link", "--incident", "1", RECORDING]));
    let report = out(&run(&["open", link.trim()]));
    assert!(report.contains("This is an excerpt.") && report.contains(DECISIVE), "{report}");
    let beyond = run(&["link", "--incident", "9", RECORDING]);
    assert!(beyond.status.code() == Some(1) && err(&beyond).contains("there is no incident 9"), "{}", err(&beyond));
}

#[test]
fn the_text_for_an_assistant_keeps_the_proof_at_every_size() {
    for (size, lang) in [(2_000, "en"), (2_000, "zh"), (12_000, "en")] {
        let text = out(&run(&["-o", "assistant", "--size", &size.to_string(), "--lang", lang, RECORDING]));
        assert!(text.chars().count() <= size && text.contains(DECISIVE), "{text}");
    }
    assert_eq!(run(&["-o", "assistant", "--size", "10", RECORDING]).status.code(), Some(1));
}

#[test]
fn other_lines_of_a_long_log_are_shared_only_on_request() {
    let trace = [TRACE, "    and so on\n".repeat(200).as_bytes()].concat();
    for arguments in [&["diagnose", "-o", "assistant", "-"][..], &["link", "--review", "-"]] {
        let (usual, full) = (out(&fed(arguments, &trace)), out(&fed(&[arguments, &["--full"]].concat(), &trace)));
        assert!(usual.contains("gatehouse") && !usual.contains("Zq41"), "{usual}");
        assert!(full.contains("Zq41"), "{full}");
    }
    let pods = b"$ kubectl get pods -n shop\nNAME    READY   STATUS             RESTARTS   AGE\napi-0   0/1     CrashLoopBackOff   9          2h\n";
    let drill = fed(&["drill", "--review", "-"], &[pods, TRACE].concat());
    assert!(out(&drill).contains("Zq41") && err(&drill).contains("Zq41"), "a drill has the failing pod's log, and lists it");
}

#[test]
fn an_export_has_the_verdict_the_steps_and_a_legend() {
    for (format, step, legend) in [("svg", "dg-step-number", ">warning "), ("mermaid", "① ", "Legend: "), ("drawio", "① ", "Legend: ")]
    {
        let file = out(&run(&["draw", "-o", format, RECORDING]));
        assert!(["Porthole", "authentication failed", step, legend].iter().all(|it| file.contains(it)), "{file}");
        assert!(!file.contains("class=\"dg-fold\""), "{file}");
    }
    assert!(out(&run(&["-o", "markdown", RECORDING])).contains("```mermaid\nflowchart TB\n"));
}

#[test]
fn the_mcp_server_goes_on_after_a_malformed_request() {
    let too_long = format!(r#"{{"jsonrpc":"2.0","id":3,"method":"ping","params":{{"padding":"{}"}}}}"#, "x".repeat(1 << 20));
    let requests = [
        "{not json",
        "[]",
        &too_long,
        r#"{"jsonrpc":"2.0","id":1,"method":"nothing"}"#,
        r#"{"jsonrpc":"2.0","method":"notice"}"#,
        r#"{"jsonrpc":"2.0","id":2,"method":"ping"}"#,
    ];
    let mut codes = Vec::new();
    for line in out(&fed(&["mcp", RECORDING], requests.join("\n").as_bytes())).lines() {
        let reply: serde_json::Value = serde_json::from_str(line).unwrap();
        codes.push((reply.get("id").map(|id| id.as_i64().unwrap()), reply["error"]["code"].as_i64()));
    }
    codes.sort_unstable();
    assert_eq!(codes, [(None, Some(-32_600)), (Some(1), Some(-32_601)), (Some(2), None), (Some(3), Some(-32_600))]);
}

#[test]
fn a_link_is_refused_past_the_memory_limit() {
    let rows: String = (0..4_000).map(|number| format!("dock-{number:<6}   1/1     Running   0          9d\n")).collect();
    let refused = fed(&["link", "--max-memory", "16Mi", "-"], format!("NAME          READY   STATUS    RESTARTS   AGE\n{rows}").as_bytes());
    assert!(refused.status.code() == Some(1) && err(&refused).contains("too large to share"), "{}", err(&refused));
}

#[cfg(unix)]
#[test]
fn a_failed_save_keeps_the_earlier_file() {
    let folder = crate::support::program::scratch("failed-save");
    let file = folder.join("cluster.porthole");
    std::fs::write(&file, "earlier").unwrap();
    let script = "trap '' XFSZ; ulimit -f 0; \"$0\" link --lang en --save \"$1\" tests/corpus/seed";
    let failed = std::process::Command::new("sh").args(["-c", script, env!("CARGO_BIN_EXE_porthole")]).arg(&file).output().unwrap();
    assert!(err(&failed).contains("cannot write"), "{}", err(&failed));
    assert_eq!((std::fs::read_to_string(&file).unwrap().as_str(), folder.read_dir().unwrap().count()), ("earlier", 1));
}
