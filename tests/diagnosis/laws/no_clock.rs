//! No clock: an outage is seen with or without kubectl's timestamps, in any time zone, in a paste and in a dump. It also survives sharing.

use serde_json::json;

use super::*;

/// The lines of one request. Those in angle brackets appear only if it fails.
const FORMATS: [&str; 7] = [
    r#"10.0.0.7 - - [04/May/2026 TIME] "GET PATH HTTP/1.1" STATUS -"#,
    "GET PATH STATUS 2.1 ms",
    r#"2026/05/04 TIME | STATUS | 2ms | 10.0.0.7 | GET "PATH""#,
    r#"{"time":"2026-05-04 TIME","status":STATUS,"path":"PATH"}"#,
    "[aID] Started GET \"PATH\"\n[aID] Completed STATUS Done in 3ms",
    "{\"level\":30,\"reqId\":\"rID\",\"req\":{\"method\":\"GET\",\"url\":\"PATH\"}}\n{\"level\":30,\"reqId\":\"rID\",\"res\":{\"statusCode\":STATUS},\"responseTime\":2}",
    "<2026-05-04 TIME ERROR the tide table has no such epoch\n>GET PATH STATUS 2ms",
];

type Fails = fn(usize) -> bool;
const OUTAGES: [Fails; 4] = [|n| n > 20, |n| n > 20 && n % 4 == 0, |n| n > 20 && n % 3 == 0, |n| (20..79).contains(&n)];
const QUIET: [Fails; 3] = [|_| false, |n| n % 30 == 10, |n| (10..40).contains(&n)];

fn log(format: &str, fails: Fails, zone_minutes: usize, has_timestamps: bool) -> String {
    let mut lines = Vec::new();
    for n in 0..80 {
        let time = |minutes: usize| format!("{:02}:{:02}:{:02}", minutes / 60, minutes % 60 + n / 30, n % 30 * 2);
        let path = [&format!("/berth/{n}/crane"), "/berth/list", "/berth/free", "/"][n % 4].to_owned();
        let shown = if fails(n) { format.replace(['<', '>'], "") } else { format.rsplit('>').next().unwrap().to_owned() };
        let values =
            [("TIME", time(zone_minutes)), ("PATH", path), ("STATUS", if fails(n) { "500" } else { "200" }.into()), ("ID", n.to_string())];
        let text = values.iter().fold(shown, |text, (name, value)| text.replace(name, value));
        lines.extend(
            text.lines().map(|line| if has_timestamps { format!("2026-05-04T{}Z {line}\n", time(540)) } else { format!("{line}\n") }),
        );
    }
    lines.concat()
}

fn dump(log: &str) -> String {
    let ready = json!([{"type": "Ready", "status": "True", "lastHeartbeatTime": "2026-05-04T09:02:30Z"}]);
    let running = json!([{"name": "dock", "ready": true, "restartCount": 0, "state": {"running": {}}}]);
    let node = json!({"metadata": {"name": "ash"}, "status": {"conditions": ready}});
    let pod = json!({"metadata": {"name": "dock-0", "namespace": "quay"}, "spec": {"containers": [{"name": "dock", "image": "dock:1"}]},
        "status": {"phase": "Running", "containerStatuses": running}});
    let list = |kind: &str, item| format!("{{\n\"kind\": \"{kind}List\",\n\"apiVersion\": \"v1\",\n\"items\": [\n{item:#}\n]\n}}\n");
    let marker = |end: &str| format!("==== {end} logs for container dock of pod quay/dock-0 ====\n");
    [list("Node", node), list("Pod", pod), marker("START"), log.to_owned(), marker("END")].concat()
}

/// At 9:00 UTC, it is 2:00, 14:45 or 17:00 elsewhere.
fn forms(format: &str, fails: Fails) -> Vec<String> {
    let paste = |has_timestamps| format!("{READY_POD}$ kubectl logs -n quay deploy/dock\n{}", log(format, fails, 1_020, has_timestamps));
    [paste(true), paste(false)].into_iter().chain([120, 540, 885, 1_020].map(|zone| dump(&log(format, fails, zone, false)))).collect()
}

fn breaches(shapes: &[Fails], law: impl Fn(&str) -> Option<String> + Sync) -> String {
    let cases = FORMATS.iter().flat_map(|format| shapes.iter().enumerate().map(move |(shape, fails)| (format, shape, *fails)));
    let results = parallel::map(cases, |(format, shape, fails)| {
        let breach = forms(format, fails).iter().enumerate().find_map(|(form, text)| Some((form, law(text)?)));
        breach.map(|(form, why)| format!("{format:.30}, shape {shape}, form {form}: {why}\n"))
    });
    results.into_iter().flatten().collect()
}

#[test]
fn an_outage_is_seen_and_its_end_is_too() {
    for (shapes, wanted) in [(&OUTAGES[..], 1), (&QUIET[..], 0)] {
        let wrong = breaches(shapes, |text| {
            let found = incidents(&diagnose(&[text]));
            (found.len() != wanted || !found.iter().all(|incident| incident.starts_with("requests-failing"))).then(|| format!("{found:?}"))
        });
        assert!(wrong.is_empty(), "\n{wrong}");
    }
}

#[test]
fn a_partial_outage_is_the_same_for_the_recipient() {
    let wrong = breaches(&[OUTAGES[1], OUTAGES[2], QUIET[2]], |text| sharing::difference(text, true));
    assert!(wrong.is_empty(), "\n{wrong}");
}

#[test]
fn errors_up_to_the_end_are_never_an_all_clear() {
    for format in ["<2026-05-04 TIME ERROR the tide table has no such epoch\n>", "<TideError: no such epoch\n>"] {
        for (form, text) in forms(format, OUTAGES[0]).iter().enumerate() {
            assert_ne!(Verdict::from_diagnosis(&diagnose(&[text])), Verdict::Healthy, "{format}, form {form}");
        }
    }
}
