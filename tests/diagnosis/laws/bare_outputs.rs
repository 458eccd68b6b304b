//! Bare outputs: in the page, the output of a suggested command gives the same answer without its command line.

use porthole::ui::worker::further_input::{Examined, Screen, suggested_commands};
use porthole::ui::worker::protocol::AnalysisOptions;

use super::*;
use crate::support::{read, share};

/// What a command for a pod's log, for its description or for a list of pods could print.
fn output_of(command: &str, pods: &[&str], sample: &str) -> Option<String> {
    let words: Vec<&str> = command.split(' ').collect();
    let namespace = words.iter().position(|word| *word == "-n").map_or("default", |at| words[at + 1]);
    let named = pods.iter().find(|pod| words.contains(pod));
    match words.as_slice() {
        _ if command.contains(['|', ';', '&']) => None,
        ["kubectl", "logs", ..] if !command.contains("--prefix") => named.map(|_| format!("2026-03-04T09:10:00Z ERROR {sample}\n")),
        ["kubectl", "describe", "pod", ..] => {
            named.map(|pod| format!("Name:         {pod}\nNamespace:    {namespace}\nNode:         ash/10.0.0.7\nStatus:       Running\n"))
        }
        ["kubectl", "get", "pods"] | ["kubectl", "get", "pods", "-n", _] if !pods.is_empty() => {
            let rows: String = pods.iter().map(|pod| format!("{pod:<70}1/1     Running   0          900d\n")).collect();
            Some(format!("{:<70}READY   STATUS    RESTARTS   AGE\n{rows}", "NAME"))
        }
        _ => None,
    }
}

#[test]
fn the_output_of_a_suggested_command_needs_no_command_line() {
    let lines: Vec<String> = samples().into_iter().map(|(_, sample)| sample).collect();
    let tried = std::sync::atomic::AtomicUsize::new(0);
    check(&faults(), (select(lines), select(&["logs", "describe", "get"][..])), |text, (sample, verb)| {
        let report = read(text);
        let root = &report.diagnosis.findings[report.diagnosis.incidents.first()?.root];
        let pods = report.cluster.pods.keys().filter(|id| id.namespace == root.subject.namespace && id.name != "POD");
        let pods: Vec<&str> = pods.map(|id| id.name.as_str()).collect();
        let command = suggested_commands(&report, &Screen::default())
            .into_iter()
            .map(|step| step.command)
            .find(|command| command.split(' ').nth(1) == Some(verb))?;
        let output = output_of(&command, &pods, &sample)?;
        tried.fetch_add(1, std::sync::atomic::Ordering::Relaxed);
        let (mut typed, mut bare) = (share::worker(text), share::worker(text));
        typed.add("more", Box::new(format!("$ {command}\n{output}").into_bytes()));
        let examined = bare.examine("more", Box::new(output.clone().into_bytes()), &Screen::default());
        match &examined {
            Some(Examined::Output(commands)) if !commands.is_empty() => {
                bare.add_output("more", Box::new(output.into_bytes()), &commands[0]);
            }
            _ => bare.add("more", Box::new(output.into_bytes())),
        }
        let [typed, bare] = [&mut typed, &mut bare].map(|worker| answer(&worker.analyze(AnalysisOptions::default()).0.diagnosis));
        (typed != bare).then(|| format!("{command}, with {sample}: {examined:?}: {typed:?} became {bare:?}"))
    });
    assert!(tried.into_inner() > 50);
}
