//! Identifies the resource of a table by its columns.

static PRINTED: &[Printed] = include!(concat!(env!("OUT_DIR"), "/columns.rs"));

/// The columns of one resource. Their sources are in `columns.yaml`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Printed {
    /// Plural resource name.
    pub resource: &'static str,
    /// The columns that it always has.
    always: &'static [&'static str],
    /// Additional columns of `-o wide` or of some objects.
    wide: &'static [&'static str],
}

impl Printed {
    /// The columns that it always has, in order.
    pub fn always(self) -> impl Iterator<Item = &'static str> + Clone {
        self.always.iter().copied()
    }

    /// Whether these are columns of k9s, not of kubectl.
    pub(crate) fn is_screen(self) -> bool {
        self.wide().any(|it| it.contains("%CPU"))
    }

    /// Additional columns of `-o wide` or of some objects.
    pub fn wide(self) -> impl Iterator<Item = &'static str> + Clone {
        self.wide.iter().copied()
    }
}

/// Every column set, newest release first.
pub fn printed() -> impl Iterator<Item = Printed> {
    PRINTED.iter().copied()
}

/// Whether any table has that column.
pub(crate) fn is_column(name: &str) -> bool {
    matches!(name, "NAMESPACE" | "LABELS" | "EVENT") || printed().any(|it| it.always().chain(it.wide()).any(|column| column == name))
}

/// Completes a cut header (`ST…`) if only one column fits; `before` are the columns in front of it.
pub(crate) fn completed(before: &[&str], beginning: &str) -> Option<&'static str> {
    let mut found: Option<&'static str> = None;
    for it in printed() {
        let mut columns = it.always();
        let fits = before.iter().filter(|it| **it != "NAMESPACE").all(|have| columns.next() == Some(have));
        let Some(next) = columns.next().filter(|next| fits && next.starts_with(beginning)) else { continue };
        if found.is_some_and(|other| other != next) {
            return None;
        }
        found = Some(next);
    }
    found
}

/// The resources whose columns fit the header best: one if the columns identify it, several if they do not, none if no table of a
/// known kind has such columns. A header may have extra columns (`-L`, `--show-labels`) and lack the last ones (cut off).
pub fn identify(header: &[&str]) -> Vec<&'static str> {
    // `--output-watch-events` adds the event type as the first column.
    let header = header.strip_prefix(&["EVENT"]).unwrap_or(header);
    let header = header.strip_prefix(&["NAMESPACE"]).unwrap_or(header);
    // `--show-labels` adds this as the last column; old releases had a column of that name in the middle.
    let header = header.strip_suffix(&["LABELS"]).unwrap_or(header);
    let all = header.len();
    let mut best = (0, Vec::new());
    for it in printed() {
        let mut rest = header.iter().copied();
        // Order matters: `NAME STATUS AGE` and `NAME AGE STATUS` belong to different kinds.
        let found = it.always().take_while(|want| rest.any(|have| have == *want)).count();
        let complete = found == it.always.len();
        // A header without all columns was cut off at the right, or is not one.
        let cut = !complete && found == all && found >= 3;
        if !complete && !cut {
            continue;
        }
        // Label columns come last. Extra columns between the others mean a custom resource.
        let known = |have: &&&str| it.always().chain(it.wide()).any(|column| column == **have);
        let end = header.iter().rposition(|have| known(&have)).unwrap_or(0);
        let strange = header.iter().take(end).filter(|have| !known(have)).count();
        if strange > 0 && (found < 5 || strange * 2 > found) {
            continue;
        }
        let wide = header.iter().filter(|have| it.wide().any(|wide| wide == **have)).count();
        let score = (found + wide) * 6 + usize::from(!cut);
        let score = score.saturating_sub(all.saturating_sub(found + wide) * 2);
        if score > best.0 {
            best = (score, vec![it.resource]);
        } else if score == best.0 && !best.1.contains(&it.resource) {
            best.1.push(it.resource);
        }
    }
    best.1
}

#[cfg(test)]
mod tests {
    use super::*;

    fn resources(header: &str) -> Vec<&'static str> {
        identify(&header.split(',').collect::<Vec<_>>())
    }

    #[test]
    fn columns_identify_kinds() {
        for (header, resource) in [
            ("NAMESPACE,NAME,READY,STATUS,RESTARTS,AGE,IP,NODE,NOMINATED NODE,READINESS GATES", "pods"),
            ("NAME,READY,STATUS,RESTARTS,AGE,APP,LABELS", "pods"),
            ("NAME,READY,STATUS,RESTARTS", "pods"),
            ("NAME,STATUS,ROLES,AGE,VERSION", "nodes"),
            ("NAME,LABELS,STATUS,AGE", "nodes"),
            ("NAME,READY,UP-TO-DATE,AVAILABLE,AGE", "deployments"),
            ("NAME,READY,AGE,CONTAINERS,IMAGES", "statefulsets"),
            ("NAME,TYPE,DATA,AGE", "secrets"),
            ("NAME,CPU(cores),MEMORY(bytes)", "pods"),
            ("NAME,CPU(cores),CPU(%),MEMORY(bytes),MEMORY(%)", "nodes"),
            ("LASTSEEN,FIRSTSEEN,COUNT,NAME,KIND,SUBOBJECT,TYPE,REASON,SOURCE,MESSAGE", "events"),
        ] {
            assert_eq!(resources(header), [resource], "{header}");
        }
    }

    #[test]
    fn ambiguous_columns_give_all_candidates() {
        assert!(resources("NAME,DESIRED,CURRENT,READY,AGE").starts_with(&["replicasets", "replicationcontrollers"]));
        assert!(resources("NAME,AGE").len() > 2);
        assert_eq!(resources("NAME,STATUS,AGE"), ["namespaces", "nodes"]);
        for other in ["CONTAINER ID,IMAGE,COMMAND", "NAME,READY,URL,AGE", "NAME,TYPE,CAPACITY,ZONE,NODE,READY,AGE"] {
            assert!(resources(other).is_empty(), "{other}");
        }
    }

    #[test]
    fn cut_headers_are_completed_where_one_column_fits() {
        assert_eq!(completed(&["NAMESPACE", "NAME", "READY"], "ST"), Some("STATUS"));
        assert_eq!(completed(&["NAME"], "ST"), None);
    }
}
