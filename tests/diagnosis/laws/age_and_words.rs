//! Age and words: an older event is never more certain than a newer one, and the user's words appear unchanged.

use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::Relaxed;

use super::*;

/// Ages on both sides of the limits of ten minutes and one hour, the newest first.
const AGES: [&str; 4] = ["9m", "11m", "59m", "3h"];
const CARRIERS: [(&str, &str); 5] = [
    ("pod/dock-5d8f7c6b94-x2x4z", "FailedScheduling"),
    ("pod/dock-5d8f7c6b94-x2x4z", "FailedCreatePodSandBox"),
    ("pod/dock-5d8f7c6b94-x2x4z", "Failed"),
    ("replicaset/dock-5d8f7c6b94", "FailedCreate"),
    ("horizontalpodautoscaler/dock", "FailedGetResourceMetric"),
];

/// Two ages at which the older event gives the more certain first incident.
fn breach((object, reason): (&str, &str), message: &str) -> Option<String> {
    let confidence = |age| diagnose(&[&events(object, &[(age, "Warning", reason, message)])]).incidents.first().map(|it| it.confidence);
    let found = AGES.map(|age| (age, confidence(age)));
    found.windows(2).find(|pair| pair[1].1 > pair[0].1).map(|pair| format!("{reason}: {pair:?}"))
}

#[test]
fn an_older_event_is_never_more_certain() {
    assert_eq!(breach(CARRIERS[0], "0/3 nodes are available: 3 Insufficient cpu."), None);
    check(&samples(), select(&CARRIERS[..]), |sample, carrier| breach(carrier, sample));
}

#[test]
fn a_word_that_resembles_a_placeholder_is_not_edited() {
    const HEADER: &str = "Events:\n  Type     Reason  Age   From     Message\n  ----     ------  ----  ----     -------\n";
    // The pod of these events has no name, so its placeholder is in use.
    let titles = |message: &str| -> String {
        let findings = diagnose(&[&format!("{HEADER}  Warning  Failed  20s   kubelet  {message}\n")]).findings;
        findings.iter().flat_map(|it| [&it.title, &it.why, &it.fix]).flat_map(|it| [it.en.as_str(), " ", &it.zh, " "]).collect()
    };
    let slots = |entry: Definition| Some((entry.id, entry.patterns.into_iter().find(|it| it.contains("{key}"))?));
    let patterns: Vec<_> = definitions().filter(is_alarm).filter_map(slots).collect();
    let quoted = AtomicUsize::new(0);
    check(&patterns, select(&["POD", "POD_CIDR", "NODE", "NODE_NAME", "NAME"][..]), |pattern, word| {
        let message = |key: &str| porthole_base::template::fill(pattern, &|slot| Some(if slot == "key" { key } else { "dock" }.to_owned()));
        let plain = titles(&message("ZEBRA"));
        quoted.fetch_add(usize::from(plain.contains("ZEBRA")), Relaxed);
        let found = titles(&message(word));
        (found != plain.replace("ZEBRA", word)).then_some(found)
    });
    assert!(quoted.load(Relaxed) > 5, "only {quoted:?} texts quote the word");
}
