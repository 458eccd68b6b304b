//! Looking is no repair: further outputs of an unchanged, still failing cluster never end an incident, or make it "Not confirmed".

use super::*;

/// Rule inputs of one moment, and recorded faults.
fn unrepaired() -> Vec<(String, String)> {
    let mut inputs = faults();
    let reads = |output: &&str| ["get", "describe", "logs"].iter().any(|verb| output.starts_with(&format!("$ kubectl {verb} ")));
    inputs.retain(|(_, text)| {
        let commands: Vec<_> = outputs(text).iter().filter_map(|output| output.lines().next()).collect();
        let is_repeated = |at: usize| commands[..at].contains(&commands[at]);
        outputs(text).iter().all(reads) && !(0..commands.len()).any(is_repeated)
    });
    [inputs, recordings("fault")].concat()
}

fn breach(before: &Diagnosis, after: &Diagnosis) -> Option<String> {
    let is_open = !before.incidents.is_empty() && earlier(before).is_empty();
    (is_open && (after.incidents.is_empty() || !earlier(after).is_empty()))
        .then(|| format!("{:?} became {:?}", answer(before), answer(after)))
}

#[test]
fn printing_outputs_again_ends_no_incident() {
    check(&unrepaired(), any::<u64>(), |text, choice| {
        let all = outputs(text);
        let again = all.iter().enumerate().filter(|(at, _)| choice >> (at % 64) & 1 == 1).map(|(_, output)| *output);
        breach(&diagnose(&[text]), &paste_one_by_one(&all.iter().copied().chain(again).collect::<Vec<_>>()))
    });
}

#[test]
fn objects_that_follow_the_logs_end_no_incident() {
    check(&recordings("fault"), Just(()), |text, ()| {
        let (logs, objects): (Vec<&str>, Vec<&str>) = outputs(text).into_iter().partition(|output| output.starts_with("$ kubectl logs "));
        let pods = objects.iter().find(|output| output.starts_with("$ kubectl get pods "))?;
        let objects: String = objects.iter().copied().filter(|output| output.starts_with("$ kubectl get ")).collect();
        breach(&diagnose(&[text]), &paste_one_by_one(&[pods, &logs.concat(), &objects])).filter(|_| !logs.is_empty())
    });
}
