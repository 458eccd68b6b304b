//! Lists the incidents of workloads that fail alike as one row. They stay separate incidents, because the text shows no common cause.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::i18n::Phrase;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_model::query::pods::list_names;

use crate::result::diagnosis::Diagnosis;
use crate::result::finding::Finding;
use crate::result::incident::Trouble;

/// Two can fail alike by chance, and their own titles say more.
const MIN_WORKLOADS: usize = 3;

pub struct Row {
    /// The indices of its incidents, in order.
    pub incidents: Vec<usize>,
    /// `None` for a single incident.
    pub group: Option<Group>,
}

pub struct Group {
    /// `5 workloads cannot pull their images: basket, menu, ovens +2`
    pub title: Phrase,
    /// A sentence about what they have in common; empty if nothing.
    pub shared: Phrase,
}

/// Each row is in the place of its first incident.
pub fn rows(diagnosis: &Diagnosis) -> Vec<Row> {
    rows_of(diagnosis, &|_| true)
}

/// The roots of the other incidents in the row of one.
pub fn other_roots(diagnosis: &Diagnosis, open: usize) -> Vec<&Finding> {
    let row = rows(diagnosis).into_iter().find(|row| row.incidents.contains(&open));
    let others = row.into_iter().flat_map(|row| row.incidents).filter(|at| *at != open);
    others.filter_map(|at| diagnosis.findings.get(diagnosis.incidents.get(at)?.root)).collect()
}

/// The rows of the incidents with some indices.
pub fn rows_of(diagnosis: &Diagnosis, is_listed: &dyn Fn(usize) -> bool) -> Vec<Row> {
    let single = |at: usize| Row { incidents: vec![at], group: None };
    let mut rows = Vec::new();
    let mut alike: BTreeMap<_, Vec<(usize, &Finding, &Trouble)>> = BTreeMap::new();
    for (at, incident) in diagnosis.incidents.iter().enumerate().filter(|(at, _)| is_listed(*at)) {
        match diagnosis.findings.get(incident.root).zip(incident.trouble.as_ref()) {
            Some((root, trouble)) => {
                alike.entry((incident.severity, &root.rule, &trouble.reason, &trouble.predicate.en)).or_default().push((at, root, trouble));
            }
            None => rows.push(single(at)),
        }
    }
    for members in alike.into_values() {
        let incidents = members.iter().map(|(at, ..)| *at);
        match group(&members) {
            Some(group) => rows.push(Row { incidents: incidents.collect(), group: Some(group) }),
            None => rows.extend(incidents.map(single)),
        }
    }
    rows.order_by_key(|row| row.incidents.first().copied());
    rows
}

fn group(members: &[(usize, &Finding, &Trouble)]) -> Option<Group> {
    let workloads: BTreeSet<_> = members.iter().flat_map(|(_, root, _)| root.objects()).map(|id| id.workload()).collect();
    let (_, _, first) = members.first().filter(|_| members.len().min(workloads.len()) >= MIN_WORKLOADS)?;
    let names = list_names(workloads.iter().map(|(_, name)| *name).collect::<BTreeSet<_>>().into_iter());
    let is_shared = |circumstance: &&Phrase| members.iter().all(|(_, _, trouble)| trouble.circumstances.contains(circumstance));
    let join = |all: Phrase, next: Phrase| phrase!("{all} and {next}", "{all}、{next}", all = all, next = next);
    let shared = first.circumstances.iter().filter(is_shared).cloned().reduce(join);
    Some(Group {
        title: phrase!(
            "{n} workloads {fail}: {names}",
            "{n} 个工作负载{fail}：{names}",
            n = workloads.len(),
            fail = first.predicate,
            names = names
        ),
        shared: shared.map_or_default(|shared| phrase!("They share {shared}.", "共同点：{shared}。", shared = shared)),
    })
}
