//! Values that identify the kind of a row without a header, where the shape of its columns alone does not.

use porthole_base::kind::Kind;
use porthole_base::time::parse_age;

use crate::parse::table::header::words_apart;

/// The kind in front of the name in a row of `kubectl get all`: `deployment.apps`.
pub(crate) fn kind_prefix(line: &str) -> Option<&str> {
    let (kind, _) = line.split_whitespace().take(2).find_map(|word| word.split_once('/'))?;
    (kind.starts_with(|c: char| c.is_ascii_lowercase()) && !matches!(Kind::parse(kind), Kind::Other(_))).then_some(kind)
}

/// The resource that the cells of a line identify.
pub(crate) fn signed_resource(line: &str) -> Option<&'static str> {
    let cells: Vec<&str> = words_apart(line, 2).into_iter().map(|(_, cell)| cell).collect();
    let age = cells.iter().rposition(|cell| parse_age(cell).is_some() && !is_number(cell))?;
    let (before, after) = cells.split_at_checked(age)?;
    let has = |test: &dyn Fn(&str) -> bool| before.iter().any(|cell| test(cell));
    let is_schedule = |cell: &str| cell.starts_with('@') || cell.contains('*') && cell.split(' ').count() == 5;
    let is_workload = |cell: &str| ["Deployment/", "StatefulSet/", "ReplicaSet/", "Rollout/"].iter().any(|kind| cell.starts_with(kind));
    let is_endpoint = |cell: &str| cell.split([',', ' ']).next().is_some_and(|it| it.parse::<core::net::SocketAddr>().is_ok());
    let has_hash =
        |name: &str| name.rsplit_once('-').is_some_and(|(_, hash)| (8..=10).contains(&hash.len()) && hash.contains(char::is_numeric));
    Some(match before {
        [_, .., "Immediate" | "WaitForFirstConsumer", _] => "storageclasses",
        [_] if after.get(1).is_some_and(|signer| signer.starts_with("kubernetes.io/")) => "certificatesigningrequests",
        [_, .., low, high, now] if [low, high, now].iter().all(|it| is_number(it)) && has(&is_workload) => "horizontalpodautoscalers",
        [_, _, ..] if has(&is_schedule) && has(&|cell| matches!(cell, "True" | "False")) => "cronjobs",
        [_, .., min, max, allowed] if (*min == "N/A") != (*max == "N/A") && is_number(allowed) => "poddisruptionbudgets",
        [_, _, .., "80" | "80, 443"] if has(&|cell| cell == "*" || cell.contains('.')) => "ingresses",
        [_, addresses] | [_, _, addresses] if is_endpoint(addresses) => "endpoints",
        [.., name, wanted, now, ready] if [wanted, now, ready].iter().all(|it| is_number(it)) && has_hash(name) => "replicasets",
        [_, rest @ .., selector]
            if rest.last_chunk::<5>().is_some_and(|last| last.iter().all(|it| is_number(it))) && !is_number(selector) =>
        {
            "daemonsets"
        }
        _ => return None,
    })
}

/// Columns and resource of a row of `kubectl top`.
pub(crate) fn usage_columns(line: &str) -> Option<(&'static [&'static str], &'static str)> {
    if !line.contains("Mi") {
        return None;
    }
    let has_unit = |cell: &str, unit: &str| cell.strip_suffix(unit).is_some_and(is_number);
    match line.split_whitespace().take(6).collect::<Vec<_>>().as_slice() {
        [_, cpu, share, memory, _] if has_unit(cpu, "m") && has_unit(share, "%") && has_unit(memory, "Mi") => {
            Some((&["NAME", "CPU(cores)", "CPU(%)", "MEMORY(bytes)", "MEMORY(%)"], "nodes"))
        }
        [_, cpu, memory] if has_unit(cpu, "m") && has_unit(memory, "Mi") => Some((&["NAME", "CPU(cores)", "MEMORY(bytes)"], "pods")),
        [_, _, cpu, memory] if has_unit(cpu, "m") && has_unit(memory, "Mi") => {
            Some((&["NAMESPACE", "NAME", "CPU(cores)", "MEMORY(bytes)"], "pods"))
        }
        _ => None,
    }
}

fn is_number(cell: &str) -> bool {
    !cell.is_empty() && cell.bytes().all(|byte| byte.is_ascii_digit())
}
