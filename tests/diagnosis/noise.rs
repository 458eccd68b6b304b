//! When the failed requests in a long log are an incident.

use std::fmt::Write as _;

use porthole_session::Session;

const REQUESTS: u32 = 10_000;

/// Whether a long log gives an incident. `request` returns whether a request has its own path, and whether it fails.
fn has_incident(request: impl Fn(u32) -> (bool, bool)) -> bool {
    let mut text = String::from(
        "$ kubectl get pods -n shop
NAME     READY   STATUS    RESTARTS   AGE
blog-0   1/1     Running   0          9d
$ kubectl logs -n shop blog-0
",
    );
    for number in 0..REQUESTS {
        let (has_own_path, fails) = request(number);
        let word: String = number.to_string().bytes().map(|digit| char::from(digit - b'0' + b'k')).collect();
        let (path, status) = (if has_own_path { word.as_str() } else { "news" }, if fails { 503 } else { 200 });
        writeln!(text, r#"10.42.0.9 - - [12/Nov/2026:12:59:00 +0000] "GET /{path} HTTP/1.1" {status} 157"#).unwrap();
    }
    let mut session = Session::default();
    session.add("paste", text.into_bytes());
    !session.analyze().diagnosis.incidents.is_empty()
}

#[test]
fn failures_on_distinct_paths_are_noise_only_while_they_are_few() {
    assert!(has_incident(|number| (true, number >= REQUESTS / 2)), "the second half fails");
    assert!(has_incident(|number| (true, number % 3 > 0)), "two of three fail");
    assert!(has_incident(|number| (number >= REQUESTS - 150, number >= REQUESTS - 150)), "the end fails");
    assert!(!has_incident(|number| (true, number % 100 == 0)), "one in a hundred fails");
    assert!(!has_incident(|number| (number % 30 == 0, number % 30 == 0)), "a scanner is among the visitors");
}
