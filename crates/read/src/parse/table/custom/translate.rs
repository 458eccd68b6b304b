//! The values of custom columns → the cells that `kubectl get` would print.

use super::meaning::Meaning;

type Cells<'a> = [(&'a Meaning, &'a str)];

/// Header and cell of each column that can be derived.
pub(crate) fn translate(resource: &str, cells: &Cells<'_>) -> Vec<(String, String)> {
    let direct = cells.iter().filter_map(|(meaning, cell)| match meaning {
        Meaning::Count(column) if *cell == "<none>" => Some(((*column).to_owned(), "0".to_owned())),
        Meaning::Column(column) | Meaning::Count(column) => Some(((*column).to_owned(), (*cell).to_owned())),
        Meaning::Titled(title) => Some((title.clone(), (*cell).to_owned())),
        _ => None,
    });
    let derived = match resource {
        "pods" => vec![("READY", pod_ready(cells)), ("STATUS", pod_status(cells)), ("RESTARTS", restarts(cells))],
        "nodes" => vec![("STATUS", node_status(cells))],
        _ => Vec::new(),
    };
    direct.chain(derived.into_iter().filter_map(|(column, cell)| Some((column.to_owned(), cell?)))).collect()
}

/// The values of all columns with a meaning. kubectl joins those of several containers with commas.
fn values<'a>(cells: &Cells<'a>, wanted: &Meaning) -> Vec<&'a str> {
    let own = cells.iter().filter(|(meaning, _)| *meaning == wanted).flat_map(|(_, cell)| cell.split(','));
    own.filter(|value| !matches!(*value, "" | "<none>" | "<nil>")).collect()
}

fn pod_ready(cells: &Cells<'_>) -> Option<String> {
    let (_, cell) = cells.iter().find(|(meaning, _)| **meaning == Meaning::Ready)?;
    if cell.contains('/') {
        return Some((*cell).to_owned());
    }
    let count = |word: &str| cell.split(',').filter(|value| value.eq_ignore_ascii_case(word)).count();
    let (ready, total) = (count("true"), count("true") + count("false"));
    (total > 0).then(|| format!("{ready}/{total}"))
}

fn pod_status(cells: &Cells<'_>) -> Option<String> {
    let words = |meaning: Meaning| {
        let is_word = |value: &&str| value.starts_with(char::is_uppercase) && !value.contains(' ') && !matches!(*value, "True" | "False");
        values(cells, &meaning).into_iter().filter(is_word)
    };
    let phase = words(Meaning::Phase).next();
    if !values(cells, &Meaning::Deleted).is_empty() && !matches!(phase, Some("Succeeded" | "Failed")) {
        return Some("Terminating".to_owned());
    }
    let is_trouble = |reason: &&str| !matches!(*reason, "Completed" | "PodInitializing");
    if let Some(reason) = words(Meaning::InitReason).find(is_trouble) {
        return Some(format!("Init:{reason}"));
    }
    // The end of a former run says nothing about a pod that is ready again.
    let ready = values(cells, &Meaning::Ready);
    let is_ready = !ready.is_empty() && ready.iter().all(|value| value.eq_ignore_ascii_case("true"));
    let killed = || words(Meaning::LastReason).find(|reason| *reason == "OOMKilled" && !is_ready);
    words(Meaning::Reason).find(is_trouble).or_else(killed).or(phase).or_else(|| words(Meaning::Reason).next()).map(str::to_owned)
}

fn restarts(cells: &Cells<'_>) -> Option<String> {
    match values(cells, &Meaning::Restarts).as_slice() {
        [] => None,
        [one] => Some((*one).to_owned()),
        several => Some(several.iter().filter_map(|it| it.parse::<u64>().ok()).fold(0, u64::saturating_add).to_string()),
    }
}

/// Whether the status or reason of a Ready condition says that the node is ready; `None` for any other word.
pub(crate) fn node_readiness(word: &str) -> Option<bool> {
    match word {
        "True" | "KubeletReady" | "Ready" => Some(true),
        "False" | "Unknown" | "KubeletNotReady" | "NodeStatusUnknown" | "NodeStatusNeverUpdated" | "NotReady" => Some(false),
        _ => None,
    }
}

fn node_status(cells: &Cells<'_>) -> Option<String> {
    let types = values(cells, &Meaning::ConditionTypes);
    let last = values(cells, &Meaning::LastConditionStatus);
    // Network plugins and problem detectors add conditions after Ready, for which False is the healthy status.
    let of_last = last.first().copied().filter(|_| types.last().is_none_or(|kind| *kind == "Ready"));
    let statuses = values(cells, &Meaning::ConditionStatuses);
    let of_all = types.iter().zip(&statuses).find(|(kind, _)| **kind == "Ready" && types.len() == statuses.len()).map(|(_, it)| *it);
    let own = values(cells, &Meaning::NodeReady);
    // A list of all statuses does not say which one is that of Ready, and `Ready` itself may be just the type of the condition.
    let is_list = cells.iter().any(|(meaning, cell)| **meaning == Meaning::NodeReady && cell.contains(','));
    let own = own.iter().copied().filter(|word| !is_list || !matches!(*word, "True" | "False" | "Ready"));
    let is_ready = own.chain(of_all).chain(of_last).filter_map(node_readiness).min()?;
    let is_cordoned = values(cells, &Meaning::Unschedulable).contains(&"true");
    Some([if is_ready { "Ready" } else { "NotReady" }, if is_cordoned { ",SchedulingDisabled" } else { "" }].concat())
}
