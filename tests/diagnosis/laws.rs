//! The laws of a diagnosis, as properties over the rule inputs and the catalogue's samples, through the whole pipeline.
//! Every input is tried; a seeded generator chooses the variation for each.

mod age_and_words;
mod bare_outputs;
mod carriers;
mod containers;
mod damage;
mod default_namespace;
mod independence;
mod looking;
mod more_evidence;
mod more_objects;
mod namesakes;
mod newest_wins;
mod no_clock;
mod nothing_unseen;
mod one_answer;
mod one_more_pod;
mod one_question;
mod outages;
mod registries;
mod repairs;
mod safe_advice;
mod sharing;
mod spelling;
mod strangers;
mod substitution;
mod twins;
mod unknown_programs;
mod unread;
mod witnesses;

use porthole_base::kind::Kind;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::verdict::Verdict;
use porthole_session::Session;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;

use crate::input::mangled::wrapped;
use crate::support::catalogue::{Definition, Role, Severity, definitions};
use crate::support::fixture::{Cases, fixture};
use crate::support::parallel;
use crate::support::source::files;

fn diagnose(files: &[&str]) -> Diagnosis {
    let mut session = Session::default();
    for (at, text) in files.iter().enumerate() {
        session.add(&format!("file-{at}.txt"), text.as_bytes().to_vec());
    }
    session.analyze().diagnosis
}

/// Feeds a session as the page does: each paste is a new input, and is analysed before the next one arrives.
fn paste_one_by_one(pastes: &[&str]) -> Diagnosis {
    let mut session = Session::default();
    session.follow();
    let mut diagnosis = Diagnosis::default();
    for (at, paste) in pastes.iter().enumerate() {
        session.add("Pasted text", paste.as_bytes().to_vec());
        // A collection has dozens of outputs.
        if pastes.len() <= 6 || at + 1 == pastes.len() {
            diagnosis = session.analyze().diagnosis;
        }
    }
    diagnosis
}

/// The outputs of a transcript, each with its command.
fn outputs(text: &str) -> Vec<&str> {
    let starts: Vec<usize> = [0].into_iter().chain(text.match_indices("\n$ ").map(|(at, _)| at + 1)).chain([text.len()]).collect();
    starts.windows(2).map(|pair| &text[pair[0]..pair[1]]).collect()
}

/// The name and text of every case in `tests/terminal/pastes/`.
fn pastes() -> Vec<(String, String)> {
    let cases = files("tests/terminal/pastes", "txt").into_iter().flat_map(|path| Cases::read(path).cases);
    cases.filter(|case| !case.input.is_empty()).map(|case| (case.name, case.input)).collect()
}

/// The name and text of the lab's recordings of one sort: `fault`, `repaired` or `dump`.
fn recordings(sort: &str) -> Vec<(String, String)> {
    let mut all = Vec::new();
    for path in files("lab/recordings", "gz") {
        if path.to_string_lossy().ends_with(&format!(".{sort}.txt.gz")) {
            let text = std::io::read_to_string(flate2::read::GzDecoder::new(std::fs::File::open(&path).unwrap())).unwrap();
            all.push((path.display().to_string(), text));
        }
    }
    all
}

/// The verdict, the headline, the incidents and the titles of the earlier ones.
fn answer(diagnosis: &Diagnosis) -> Vec<String> {
    let headline = diagnosis.headline();
    [vec![headline.verdict.id().to_owned(), headline.title.en], incidents(diagnosis), earlier(diagnosis)].concat()
}

fn earlier(diagnosis: &Diagnosis) -> Vec<String> {
    diagnosis.findings.iter().filter(|finding| finding.rule == "fault-over").map(|note| note.title.en.clone()).collect()
}

/// Id, severity and subject of each incident's root.
fn incidents(diagnosis: &Diagnosis) -> Vec<String> {
    let roots = diagnosis.incidents.iter().map(|it| (&diagnosis.findings[it.root], it.severity));
    roots.map(|(root, severity)| format!("{} {severity:?} {}", root.rule, root.subject)).collect()
}

/// The name and text of every rule input that shows a fault.
fn faults() -> Vec<(String, String)> {
    let folders = std::fs::read_dir("tests/rules").unwrap().map(|it| it.unwrap().path());
    let mut paths: Vec<_> = folders.flat_map(|it| std::fs::read_dir(it).unwrap()).map(|it| it.unwrap().path()).collect();
    paths.retain(|path| path.file_name().unwrap().to_string_lossy().starts_with("fires-"));
    paths.sort();
    paths.iter().map(|path| (path.display().to_string(), fixture(path).0)).collect()
}

fn is_alarm(entry: &Definition) -> bool {
    matches!(entry.severity, Some(Severity::Critical | Severity::Warning)) && entry.role != Some(Role::Hearsay)
}

/// The id and first one-line sample of every entry that is an alarm.
fn samples() -> Vec<(String, String)> {
    let first = |entry: Definition| Some((entry.id, entry.samples.into_iter().find(|it| !it.contains('\n'))?));
    definitions().filter(is_alarm).filter_map(first).collect()
}

/// Checks a law for each input with one generated variation, and reports all breaches at once.
fn check<S: Strategy<Value: Send>>(inputs: &[(String, String)], variations: S, law: impl Fn(&str, S::Value) -> Option<String> + Sync) {
    assert!(inputs.len() > 5, "only {} inputs", inputs.len());
    let mut runner = TestRunner::deterministic();
    let cases = inputs.iter().map(|input| (input, variations.new_tree(&mut runner).unwrap().current()));
    let results = parallel::map(cases, |((name, text), variation)| law(text, variation).map(|breach| format!("{name}: {breach}")));
    let breaches: Vec<String> = results.into_iter().flatten().collect();
    assert!(breaches.is_empty(), "{} of {} inputs:\n{}", breaches.len(), inputs.len(), breaches.join("\n"));
}

const READY_POD: &str = "$ kubectl get pods -n quay\n\
    NAME                    READY   STATUS    RESTARTS      AGE\n\
    dock-5d8f7c6b94-x2x4z   1/1     Running   1 (40m ago)   50m\n";

fn events(object: &str, rows: &[(&str, &str, &str, &str)]) -> String {
    let row = |(age, kind, reason, message): &(&str, &str, &str, &str)| format!("{age:<12}{kind:<10}{reason:<26}{object:<30}{message}\n");
    let rows: String = rows.iter().map(row).collect();
    format!("$ kubectl get events -n quay\n{:<12}{:<10}{:<26}{:<30}MESSAGE\n{rows}", "LAST SEEN", "TYPE", "REASON", "OBJECT")
}

#[test]
fn recovery_a_message_followed_by_success_or_a_healthy_state_is_no_incident() {
    const POD: &str = "pod/dock-5d8f7c6b94-x2x4z";
    const SUCCESSES: [(&str, &str, &str); 5] = [
        (POD, "FailedMount", "Started"),
        (POD, "FailedScheduling", "Scheduled"),
        (POD, "FailedCreatePodSandBox", "Pulled"),
        ("replicaset/dock-5d8f7c6b94", "FailedCreate", "SuccessfulCreate"),
        ("persistentvolumeclaim/cargo", "ProvisioningFailed", "ProvisioningSucceeded"),
    ];
    check(&samples(), (0..3, select(&SUCCESSES[..])), |sample, (form, (object, failure, success))| {
        let text = match form {
            0 => events(object, &[("9m", "Warning", failure, sample), ("2m", "Normal", success, "done")]),
            1 => [READY_POD, &events(POD, &[("45m", "Warning", failure, sample)])].concat(),
            _ => format!(
                "{READY_POD}$ kubectl logs -n quay dock-5d8f7c6b94-x2x4z --previous\nE0908 07:12:03.402113       1 main.go:58] {sample}\n"
            ),
        };
        let found = incidents(&diagnose(&[&text]));
        (!found.is_empty()).then(|| format!("form {form}, {failure}: {found:?}"))
    });
}

#[test]
fn recovery_pods_that_a_newer_list_shows_ready_are_in_no_incident() {
    let is_one_list = |text: &str| text.starts_with("$ kubectl get pods -A\n") && text.matches("$ ").count() == 1;
    let lists: Vec<_> = faults().into_iter().filter(|(_, text)| is_one_list(text)).collect();
    check(&lists, 400..900, |text, days| {
        let report = crate::support::read(text);
        let row = |pod: &porthole_model::object_ref::ObjectRef| {
            format!("{:<40}{:<70}1/1     Running   0          {days}d\n", pod.namespace.as_deref().unwrap(), pod.name)
        };
        let rows: String = report.cluster.pods.keys().map(row).collect();
        let newer = format!("$ kubectl get pods -A\n{:<40}{:<70}READY   STATUS    RESTARTS   AGE\n{rows}", "NAMESPACE", "NAME");
        let after = diagnose(&[&[text, &newer].concat()]);
        let was_unwell = |id| report.cluster.pods.get(id).is_some_and(|pod| pod.is_well() == Some(false));
        let mut roots = after.incidents.iter().map(|it| &after.findings[it.root]);
        roots.find(|root| root.subject.kind == Kind::Pod && was_unwell(&root.subject)).map(|root| root.title.en.clone())
    });
}

#[test]
fn background_noise_about_other_objects_does_not_change_the_first_incident() {
    let noise: Vec<String> = samples().into_iter().map(|(_, sample)| sample).collect();
    check(&faults(), (select(noise.clone()), select(noise)), |text, (event, line)| {
        let events =
            events("pod/dock-5d8f7c6b94-x2x4z", &[("45m", "Warning", "FailedMount", &event), ("40m", "Normal", "Started", "done")]);
        let log = format!("$ kubectl logs -n quay dock-5d8f7c6b94-x2x4z --previous\nE0908 07:12:03.402113       1 main.go:58] {line}\n");
        // Both sides list the healthy pod, because a state is evidence and not noise.
        let (alone, among) = (incidents(&diagnose(&[READY_POD, text])), incidents(&diagnose(&[READY_POD, text, &events, &log])));
        (!alone.is_empty() && alone.first() != among.first()).then(|| format!("{:?} became {:?}", alone.first(), among.first()))
    });
}

/// Innermost errors, each with words of which the title or explanation must contain one.
const CAUSES: [(&str, &[&str]); 8] = [
    ("dial tcp: lookup quay.example.net on 10.96.0.10:53: no such host", &["quay.example.net"]),
    ("x509: certificate signed by unknown authority", &["CA", "authority"]),
    ("dial tcp 10.1.2.3:8443: connect: connection refused", &["10.1.2.3", "refuse"]),
    ("dial tcp 10.1.2.3:8443: connect: network is unreachable", &["10.1.2.3", "unreachable", "route"]),
    ("write /srv/cargo: no space left on device", &["full", "space"]),
    ("open /srv/cargo: too many open files", &["open files", "open file limit"]),
    ("open /srv/cargo: read-only file system", &["read-only"]),
    ("rename /srv/cargo: device or resource busy", &["busy", "in use"]),
];

/// A pattern with a value in each slot, and `{cause}` in place of its open end.
fn instantiate(pattern: &str) -> Option<String> {
    let mut text = pattern.strip_suffix("{reason...}").filter(|it| !it.starts_with('^') && !it.contains("{{"))?.replace('…', "x1");
    while let Some((open, close)) = text.find('{').zip(text.find('}')) {
        text.replace_range(open..=close, "x1");
    }
    Some(text + "{cause}")
}

#[test]
fn wrapping_the_innermost_cause_is_the_first_answer() {
    let known = definitions().filter(|it| is_alarm(it) && it.role == Some(Role::Wrapper) && !it.requires_program);
    let mut wrappers: Vec<_> = known.filter_map(|it| Some((it.id, it.patterns.iter().find_map(|pattern| instantiate(pattern))?))).collect();
    let unknown = "failed to load the manifest of the harbour: {cause}";
    let beside_noise = "[container runtime status check may not have completed yet, {cause}]";
    wrappers.extend([unknown, beside_noise].repeat(CAUSES.len()).into_iter().map(|it| ("other".to_owned(), it.to_owned())));
    check(&wrappers, select(&CAUSES[..]), |wrapper, (cause, words)| {
        let line = format!("E0908 07:12:03.402113       1 main.go:58] {}\n", wrapper.replace("{cause}", cause));
        let diagnosis = diagnose(&[&line]);
        let answer = diagnosis.incidents.first().map(|it| format!("{} {}", it.headline.en, diagnosis.findings[it.root].why.en));
        (!answer.as_ref().is_some_and(|answer| words.iter().any(|word| answer.contains(word)))).then(|| format!("{cause}: {answer:?}"))
    });
}

/// Replaces a name wherever it is a whole word, or a part of a longer name between dashes.
fn rename(text: &str, from: &str, to: &str) -> String {
    let pieces = text.split_inclusive(|c: char| !c.is_alphanumeric());
    let renamed = |piece: &str| match piece.strip_prefix(from).filter(|rest| !rest.starts_with(char::is_alphanumeric)) {
        Some(rest) => [to, rest].concat(),
        None => piece.to_owned(),
    };
    pieces.map(renamed).collect()
}

#[test]
fn renaming_objects_does_not_change_the_diagnosis() {
    // Names of the same length and a similar place in the alphabet: tables stay aligned, and ties go to the same object.
    const NAMES: [(&str, &str); 6] =
        [("shop", "when"), ("shop", "stop"), ("cart", "e401"), ("cart", "hang"), ("api", "404"), ("web", "err")];
    let inputs: Vec<_> = faults().into_iter().filter(|(_, text)| text.contains("shop")).collect();
    check(&inputs, select(&NAMES[..]), |text, (from, to)| {
        // In a manifest, an unquoted number is not a valid name, and the API server rejects it.
        if to.parse::<u32>().is_ok() && text.contains("apiVersion:") && !text.contains("status:") {
            return None;
        }
        let sorted = |mut all: Vec<String>| {
            all.sort();
            all
        };
        let expected = sorted(incidents(&diagnose(&[text])).iter().map(|it| rename(it, from, to)).collect());
        let found = sorted(incidents(&diagnose(&[&rename(text, from, to)])));
        (found != expected).then(|| format!("{from} as {to}: {expected:?} became {found:?}"))
    });
}

#[test]
fn renaming_inside_a_message_does_not_change_its_meaning() {
    let mut inputs = samples();
    inputs.retain(|(_, sample)| sample.contains("\"shop") || sample.contains("/shop/"));
    check(&inputs, select(&["error-401", "when", "café"][..]), |sample, name| {
        let ids = |text: &str| diagnose(&[text]).findings.into_iter().map(|it| it.rule).collect::<Vec<_>>();
        let (expected, found) = (ids(sample), ids(&rename(sample, "shop", name)));
        (found != expected).then(|| format!("as {name}: {expected:?} became {found:?}"))
    });
}

#[test]
fn form_an_object_gives_the_same_incidents_in_yaml_and_in_json_of_any_layout() {
    let object = |text: &str| {
        let body = if text.starts_with("$ ") { text.split_once('\n')?.1 } else { text };
        serde_yaml_ng::from_str::<serde_json::Value>(body).ok().filter(|it| it.get("apiVersion").is_some() && it.get("kind").is_some())
    };
    let inputs: Vec<_> = faults().into_iter().filter(|(_, text)| object(text).is_some()).collect();
    check(&inputs, any::<bool>(), |text, as_yaml| {
        let object = object(text)?;
        let spread = if as_yaml { serde_yaml_ng::to_string(&object).unwrap() } else { serde_json::to_string_pretty(&object).unwrap() };
        let (expected, found) = (incidents(&diagnose(&[&spread])), incidents(&diagnose(&[&object.to_string()])));
        (found != expected).then(|| format!("{expected:?} became {found:?} on one line"))
    });
}

#[test]
fn form_a_copy_that_a_terminal_wrapped_never_turns_a_fault_into_no_fault_found() {
    check(&faults(), (80..=160_usize, any::<bool>()), |text, (width, trims)| {
        let copy = wrapped(text, width, |piece| if trims { piece.trim_end().to_owned() } else { piece.to_owned() });
        let verdict = |text: &str| Verdict::from_diagnosis(&diagnose(&[text]));
        let is_hidden = copy != text && verdict(&copy) == Verdict::Healthy && verdict(text) == Verdict::Fault;
        is_hidden.then(|| format!("at {width} columns, line ends trimmed: {trims}"))
    });
}
