//! Carriers: a message gives the same cause wherever its program could write it.

use porthole_catalogue::entries::entry;

use super::*;
use crate::support::catalogue::{Speaker, Speakers, areas};

/// The samples that state a cause by their words alone, from some areas of the catalogue.
pub(super) fn causes(of_areas: &[&str], speaker: Speaker) -> Vec<(String, String)> {
    let entries = areas().into_iter().filter(|(area, _)| of_areas.contains(&area.as_str())).flat_map(|(_, entries)| entries);
    let is_plain = |it: &Definition| is_alarm(it) && it.role == Some(Role::Cause) && it.programs.is_empty() && it.event_reasons.is_empty();
    // A sample with a time in front is a whole line, not a message, and only systemd writes about units.
    let is_true = |it: &Definition| !matches!(&it.speakers, Some(Speakers::Only(speakers)) if !speakers.contains(&speaker));
    let is_message = |sample: &String| {
        !sample.contains('\n')
            && !sample.contains(".service: ")
            && !sample.starts_with(|c: char| c.is_ascii_digit() || c == '{' || c == '[')
    };
    entries.filter(is_plain).filter(is_true).filter_map(|it| Some((it.id, it.samples.into_iter().find(is_message)?))).collect()
}

fn check_carriers(of_areas: &[&str], speaker: Speaker, carriers: &'static [&'static str]) {
    let inputs: Vec<_> = causes(of_areas, speaker).into_iter().map(|(id, sample)| (id.clone(), [id, sample].join(" "))).collect();
    check(&inputs, select(carriers), |input, carrier| {
        let (id, sample) = input.split_once(' ').unwrap();
        let first = |text: &str| {
            let diagnosis = diagnose(&[text]);
            diagnosis.incidents.first().map(|it| diagnosis.findings[it.root].clone())
        };
        let (alone, carried) = (first(sample)?, first(&carrier.replace("{message}", sample)));
        // A rule about the same fault may take over, but not one that only reports the carrier.
        let is_fuller =
            |rule: &str| !["node-service-ends", "crashloop"].contains(&rule) && entry(id).unwrap().rule.split(' ').any(|it| it == rule);
        let is_same =
            carried.as_ref().is_some_and(|it| it.rule == id || is_fuller(&it.rule) || it.rule == alone.rule || it.why == alone.why);
        (!is_same).then(|| format!("{:?} in {}", carried.map(|it| it.rule), &carrier[..20]))
    });
}

#[test]
fn a_cause_in_the_journal_of_a_failed_unit_comes_before_the_exit() {
    const JOURNAL: &str = "Sep 08 07:12:03 quay-1 kubelet[812]: E0908 07:12:03.402113     812 run.go:58] {message}\n\
        Sep 08 07:12:03 quay-1 systemd[1]: kubelet.service: Main process exited, code=exited, status=1/FAILURE\n\
        Sep 08 07:12:03 quay-1 systemd[1]: kubelet.service: Failed with result 'exit-code'.\n";
    check_carriers(&["nodes"], Speaker::Node, &[JOURNAL]);
}

#[test]
fn a_cause_in_a_message_column_comes_before_the_state() {
    const TABLE: &str = "$ kubectl get cargoes -n quay\nNAME    READY   AGE   MESSAGE\ngrain   False   52m   {message}\n";
    check_carriers(&["delivery", "traffic", "storage_addons"], Speaker::Controller, &[TABLE]);
}

#[test]
fn a_cause_in_a_termination_message_or_a_stack_trace_comes_before_the_crash() {
    const TERMINATED: &str = "Name:         dock-0\nNamespace:    quay\nNode:         quay-1/10.0.0.4\nStatus:       Running\nContainers:\n  dock:\n    \
        State:          Waiting\n      Reason:       CrashLoopBackOff\n    Last State:     Terminated\n      Reason:       Error\n      \
        Message:      {message}\n      Exit Code:    1\n    Ready:          False\n    Restart Count:  9\n";
    const TRACE: &str = "$ kubectl logs -n quay dock-0\nException in thread \"main\" com.example.StartException: the dock did not open\n\
        \tat com.example.Dock.open(Dock.java:58)\nCaused by: com.example.CargoException: {message}\n\tat com.example.Cargo.load(Cargo.java:12)\n";
    check_carriers(&["programs", "databases"], Speaker::Pod, &[TERMINATED, TRACE]);
}

/// The long samples whose entry has only patterns that are too long to match by chance.
pub(super) fn distinct_causes() -> Vec<(String, String)> {
    let is_distinct = |id: &str| {
        entry(id)
            .is_some_and(|entry| entry.rule.is_empty() && entry.says.iter().all(|pattern| porthole_catalogue::anchor(pattern).len() > 24))
    };
    let mut all = causes(&["programs", "databases", "delivery"], Speaker::Controller);
    all.retain(|(id, sample)| sample.len() > 90 && is_distinct(id));
    all
}

/// The causes found in a copy, if they lack that of the message itself.
pub(super) fn changed_answer(sample: &str, copy: &str) -> Option<String> {
    let causes = |found: Diagnosis| found.incidents.iter().map(|incident| found.findings[incident.root].rule.clone()).collect::<Vec<_>>();
    let [alone, copied] = [sample, copy].map(|text| causes(diagnose(&[text])));
    (!copied.contains(alone.first()?)).then(|| format!("{copied:?} for {copy}"))
}

#[test]
fn no_format_hides_a_cause() {
    const FORMS: [&str; 3] = [
        "$ kubectl describe pod dock-0 | grep -E 'Node:|Warning'\nNode:     quay-1/10.0.0.4\n  Warning  Failed  41s (x18 over 21m)  dock-operator  {message}\n",
        "NODE       SERVICE   STATE     HEALTH   LAST CHANGE   LAST EVENT\n10.0.0.4   ext-dock  Waiting   Fail     2m3s ago      {message}\n",
        r#"{"level":"info","ts":"2026-09-08T07:12:03Z","msg":"record","record":{"error_severity":"FATAL","message":{json}}}"#,
    ];
    check(&distinct_causes(), select(&FORMS[..]), |sample, form| {
        changed_answer(sample, &form.replace("{json}", &serde_json::to_string(sample).unwrap()).replace("{message}", sample))
    });
}
