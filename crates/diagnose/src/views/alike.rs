//! Lists the incidents of workloads that fail alike as one row. They stay separate incidents, because the text shows no common cause.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::i18n::Phrase;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_base::strings::without_ordinal;
use porthole_model::object_ref::ObjectRef;
use porthole_model::query::pods::list_names;

use crate::result::diagnosis::Diagnosis;
use crate::result::finding::Finding;
use crate::result::incident::Trouble;

/// Two can fail alike by chance, and their own titles say more.
pub(crate) const MIN_WORKLOADS: usize = 3;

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
    let row = positions(diagnosis, &|_| true).into_iter().find(|row| row.contains(&open));
    row.into_iter().flatten().filter(|at| *at != open).filter_map(|at| Some(member(diagnosis, at)?.0)).collect()
}

/// The rows of the incidents with some indices.
pub fn rows_of(diagnosis: &Diagnosis, is_listed: &dyn Fn(usize) -> bool) -> Vec<Row> {
    let mut rows = Vec::new();
    for incidents in positions(diagnosis, is_listed) {
        let members: Vec<_> = incidents.iter().filter_map(|at| member(diagnosis, *at)).collect();
        rows.push(Row { group: if members.len() > 1 { group(&members) } else { None }, incidents });
    }
    rows
}

/// The indices of the incidents in each row, without the work of wording it.
pub fn positions(diagnosis: &Diagnosis, is_listed: &dyn Fn(usize) -> bool) -> Vec<Vec<usize>> {
    let mut rows = Vec::new();
    let mut alike: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (at, incident) in diagnosis.incidents.iter().enumerate().filter(|(at, _)| is_listed(*at)) {
        match member(diagnosis, at) {
            Some((root, trouble)) => {
                alike.entry((incident.severity, &root.rule, &trouble.reason, &trouble.predicate.en)).or_default().push(at);
            }
            None => rows.push(vec![at]),
        }
    }
    for incidents in alike.into_values() {
        let objects = incidents.iter().filter_map(|at| member(diagnosis, *at)).flat_map(|(root, _)| root.objects());
        let mut workloads = BTreeSet::new();
        if incidents.len() >= MIN_WORKLOADS && objects.filter(|id| workloads.insert(workload(id))).nth(MIN_WORKLOADS - 1).is_some() {
            rows.push(incidents);
        } else {
            rows.extend(incidents.into_iter().map(|at| vec![at]));
        }
    }
    rows.order_by_key(|row| row.first().copied());
    rows
}

/// The namespace and the name of its workload. `db-0` and `db-1` count as one.
fn workload(id: &ObjectRef) -> (Option<&str>, &str) {
    (id.namespace.as_deref(), without_ordinal(&id.name).unwrap_or(id.workload().1))
}

fn member(diagnosis: &Diagnosis, at: usize) -> Option<(&Finding, &Trouble)> {
    let incident = diagnosis.incidents.get(at)?;
    diagnosis.findings.get(incident.root).zip(incident.trouble.as_ref())
}

fn group(members: &[(&Finding, &Trouble)]) -> Option<Group> {
    let workloads: BTreeSet<_> = members.iter().flat_map(|(root, _)| root.objects()).map(workload).collect();
    let (_, first) = members.first()?;
    let names = list_names(workloads.iter().map(|(_, name)| *name).collect::<BTreeSet<_>>().into_iter());
    let is_shared = |circumstance: &&Phrase| members.iter().all(|(_, trouble)| trouble.circumstances.contains(circumstance));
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
