//! Containers: outputs get the same answer as successive pastes and as one text, and a dump as a folder, an archive and one text.

use serde_json::Value;

use super::*;

#[test]
fn pastes_get_the_answer_of_one_text() {
    let mut transcripts = [faults(), pastes(), recordings("fault")].concat();
    let repairs = recordings("repaired");
    for (name, fault) in recordings("fault").into_iter().step_by(4) {
        let repair = repairs.iter().find(|(own, _)| *own == name.replace(".fault.", ".repaired."));
        transcripts.extend(repair.map(|(name, repair)| (name.clone(), fault + repair)));
    }
    // In a copy across two panes, a prompt does not end the other pane's output.
    transcripts.retain(|(_, text)| outputs(text).len() > 1 && !text.contains("│$ "));
    check(&transcripts, Just(()), |text, ()| {
        let (whole, pasted) = (answer(&diagnose(&[text])), answer(&paste_one_by_one(&outputs(text))));
        (whole != pasted).then(|| format!("{whole:?} became {pasted:?}"))
    });
}

#[test]
fn a_paste_that_returns_is_a_relapse() {
    let failed = "$ kubectl exec dock-0 -- curl http://crane/\ncurl: (7) Failed to connect to crane port 80: Connection refused\n";
    let served = "$ kubectl exec dock-0 -- curl http://crane/\nWelcome\n";
    assert_eq!(paste_one_by_one(&[failed, failed]).incidents.len(), 1);
    assert_eq!(paste_one_by_one(&[failed, served]).incidents.len(), 0);
    assert_eq!(paste_one_by_one(&[failed, served, failed]).incidents.len(), 1);
}

#[test]
fn files_that_their_contents_order_get_the_answer_of_one_text() {
    const POD: &str = "dock-5d8f7c6b94-x2x4z";
    let log = |age: &str, period: std::ops::Range<u32>, messages: &[&str]| {
        let mut lines = String::new();
        for secs in period.step_by(15) {
            lines.extend(messages.iter().map(|message| format!("2026-11-09T10:{:02}:{:02}Z {message}\n", secs / 60, secs % 60)));
        }
        let header = "NAME                    READY   STATUS    RESTARTS   AGE";
        format!("$ kubectl get pods -n quay\n{header}\n{POD}   1/1     Running   0          {age}\n$ kubectl logs -n quay {POD}\n{lines}")
    };
    let fault = log("50m", 0..90, &["ERROR query failed: dial tcp 10.43.7.49:5432: connect: connection refused", "INFO heartbeat"]);
    for (command, end, open) in [
        ("$ kubectl apply -n quay -f db.yaml\nservice/db configured\n", 345, 0),
        ("$ kubectl rollout restart -n quay deploy/dock\ndeployment.apps/dock restarted\n", 800, 1),
    ] {
        let check = command.to_owned() + &log("55m", 300..end, &["INFO heartbeat"]);
        let whole = diagnose(&[&[fault.as_str(), &check].concat()]);
        assert_eq!(whole.incidents.len(), open, "{command}");
        for files in [[&fault, &check], [&check, &fault]] {
            assert_eq!(answer(&diagnose(&files.map(String::as_str))), answer(&whole), "{command}");
        }
    }
}

/// The files that `--output-directory` would have written for a dump.
fn as_folder(dump: &str) -> Vec<(String, String)> {
    let mut files: Vec<(String, String)> = Vec::new();
    let mut rest = &dump[dump.find('{').unwrap()..];
    while !rest.trim().is_empty() {
        let (path, length) = if let Some(marker) = rest.strip_prefix("==== START logs for container ") {
            let pod = marker.split(' ').nth(3).unwrap();
            let end = rest.find("==== END logs").unwrap();
            (format!("{pod}/logs.txt"), end + rest[end..].find('\n').unwrap() + 1)
        } else {
            let mut lists = serde_json::Deserializer::from_str(rest).into_iter::<Value>();
            let list = lists.next().unwrap().unwrap();
            let file = list["kind"].as_str().unwrap().replace("List", "s.json").replace("nC", "n-c").to_lowercase();
            let folder =
                list["items"][0]["metadata"]["namespace"].as_str().map_or(format!("empty-{}/", files.len()), |name| format!("{name}/"));
            (if file == "nodes.json" { file } else { folder + &file }, lists.byte_offset() + 1)
        };
        match files.last_mut().filter(|(last, _)| *last == path) {
            Some((_, text)) => *text += &rest[..length],
            None => files.push((path, rest[..length].to_owned())),
        }
        rest = &rest[length..];
    }
    files
}

fn of_folder(files: &[(String, String)], beside: Option<&str>) -> Diagnosis {
    let mut session = Session::default();
    if let Some(text) = beside {
        session.add("check.txt", text.as_bytes().to_vec());
    }
    for (path, text) in files {
        session.add(&format!("dump/{path}"), text.as_bytes().to_vec());
    }
    session.analyze().diagnosis
}

fn of_archive(files: &[(String, String)]) -> Diagnosis {
    let mut archive = tar::Builder::new(Vec::new());
    for (path, text) in files.iter().rev() {
        let mut header = tar::Header::new_gnu();
        header.set_size(text.len() as u64);
        archive.append_data(&mut header, format!("dump/{path}"), text.as_bytes()).unwrap();
    }
    let mut session = Session::default();
    session.add("dump.tar", archive.into_inner().unwrap());
    session.analyze().diagnosis
}

#[test]
fn a_dump_gets_one_answer_as_a_folder_an_archive_and_one_text() {
    check(&recordings("dump"), Just(()), |dump, ()| {
        let files = as_folder(dump);
        let [text, folder, archive] = [diagnose(&[dump]), of_folder(&files, None), of_archive(&files)].map(|it| answer(&it));
        (text != folder || text != archive).then(|| format!("text {text:?}, folder {folder:?}, archive {archive:?}"))
    });
}

#[test]
fn a_file_with_later_times_is_newer_than_a_dump() {
    let repairs = recordings("repaired");
    let mut cases = Vec::new();
    for (name, dump) in recordings("dump") {
        let repair = repairs.iter().find(|(own, _)| *own == name.replace(".dump.", ".repaired."));
        // The two may be from different runs of the lab, in either order.
        let later = repair.map(|(_, repair)| repair.replace("2027", "2037").replace("2026", "2036"));
        cases.extend(later.map(|repair| (name, format!("{dump}\0{repair}"))));
    }
    check(&cases, Just(()), |both, ()| {
        let (dump, repair) = both.split_once('\0')?;
        let (in_order, as_files) =
            (incidents(&diagnose(&[&[dump, repair].concat()])), incidents(&of_folder(&as_folder(dump), Some(repair))));
        (in_order != as_files || as_files == incidents(&diagnose(&[dump])) && !as_files.is_empty())
            .then(|| format!("{in_order:?} became {as_files:?}"))
    });
}
