//! Spelling: another spelling of the same command changes neither the diagnosis nor the masks.

use porthole_redact::mask_text;
use regex_lite::Regex;

use super::*;

const CLIENTS: [&str; 7] = ["k", "kc", "sudo -E kubectl", "/usr/bin/kubectl", "kubectl.exe", "kubecolor", "LANG=C kubectl"];
/// These also show the distribution or the host, which may change the advice.
const OTHER_CLIENTS: [&str; 6] =
    ["oc", "microk8s.kubectl", "sudo k3s kubectl", "minikube kubectl --", "ssh -p 22 ops@gate kubectl", "kprod"];
const OPTIONS: [(&str, &str); 4] = [("n", "namespace"), ("o", "output"), ("l", "selector"), ("c", "container")];
const STYLES: [&str; 4] = [" -SHORT", " -SHORT=", " --LONG ", " --LONG="];

fn respell(text: &str, client: &str, style: &str) -> String {
    let commands = Regex::new(r"(?m)^\$ kubectl( [^|\n]*?)( -- |\||$)").unwrap();
    let respelled = commands.replace_all(text, |command: &regex_lite::Captures<'_>| {
        let mut arguments =
            command[1].replace(" -A", " --all-namespaces=true").replace(" --previous", " -p").replace("get pods ", "get po ");
        for (short, long) in OPTIONS {
            arguments = arguments.replace(&format!(" -{short} "), &style.replace("SHORT", short).replace("LONG", long));
        }
        format!("$ {client}{arguments}{}", &command[2])
    });
    respelled.into_owned()
}

fn every_spelling(text: &str) -> Vec<String> {
    CLIENTS.iter().chain(&OTHER_CLIENTS).flat_map(|client| STYLES.map(|style| respell(text, client, style))).collect()
}

#[test]
fn the_incidents_stay() {
    let inputs: Vec<_> = faults().into_iter().filter(|(_, text)| text.contains("$ kubectl ")).collect();
    check(&inputs, (select(&CLIENTS[..]), select(&STYLES[..])), |text, (client, style)| {
        let [before, after] = [text, &respell(text, client, style)].map(|text| incidents(&diagnose(&[text])));
        (before != after).then(|| format!("{client}{style}: {before:?} became {after:?}"))
    });
}

#[test]
fn a_filtered_list_removes_no_fault() {
    let (command, table) = READY_POD.split_once('\n').unwrap();
    let crash = "mast-6c7d8b9f54-q7w2z   0/1     Error     9 (20s ago)   50m\n";
    for filter in ["-l app=dock", "--field-selector status.phase=Running", "-f dock.yaml", "| grep -v mast"] {
        for text in every_spelling(&format!("{READY_POD}{crash}{command} {filter}\n{table}")) {
            assert_eq!(incidents(&diagnose(&[&text])).len(), 1, "{text}");
        }
    }
}

#[test]
fn the_masks_stay() {
    for command in [
        "get secret db -n quay -o jsonpath='{.data.key}' | base64 -d\nHeron-Quay58",
        "-n quay get secret/db -o jsonpath='{.data.key}' | base64 -d\nHeron-Quay58$ ls",
        "get secret db -o jsonpath='{.data.key} | base64 -d\nHeron-Quay58",
        "get pods --token Heron-Quay58",
        "get pods --token='Heron-Quay58",
        "--password=Heron-Quay58 get pods --unknown",
        "create secret generic db --from-literal=key=Heron-Quay58",
        "create secret generic db -n quay --from-literal key=Heron-Quay58",
    ] {
        for text in every_spelling(&format!("$ kubectl {command}\n{READY_POD}")) {
            let masked = mask_text(&text).text;
            assert!(!masked.contains("Heron") && masked.contains("dock-5d8f7c6b94-x2x4z"), "{masked}");
            assert!(!format!("{:?}", crate::support::read(&text)).contains("Heron"), "{text}");
        }
    }
}
