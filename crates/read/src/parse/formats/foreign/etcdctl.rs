//! `etcdctl endpoint status`, `endpoint health` and `member list` in their simple and table forms.
//! Source: etcd-io/etcd `etcdctl/ctlv3/command/printer.go`.
//!
//! ```text
//! https://10.0.0.11:2379, 8e9e05c52164694d, 3.5.12, 25 MB, true, false, 4, 1234, 1234,
//! | https://10.0.0.12:2379 |  false | 5.0s | context deadline exceeded |
//! ```

use porthole_base::span::Span;

use crate::parse::stated::Stated;

/// A failed health check, as etcdctl prints it without `--write-out`.
pub(crate) fn unhealthy(endpoint: &str, error: &str) -> String {
    format!("{endpoint} is unhealthy: {}", if error.is_empty() { "unknown error" } else { error })
}

/// The fault of a member, which a table or JSON shows only as a value.
pub(crate) enum Fault {
    /// In the words of etcd, or of etcdctl's simple format.
    Message(String),
    Stated(Stated),
}

/// A member that was added and has never joined.
pub(crate) fn unstarted(peer: &str) -> Fault {
    Fault::Stated(Stated::new("etcd-member-unstarted", &[("peer", peer)]))
}

/// The words with which a member reports that it has no leader.
pub(crate) const NO_LEADER: &str = "etcdserver: no leader";

fn cells(line: &str) -> Vec<&str> {
    let line = line.trim();
    match line.strip_prefix(['|', '│']) {
        Some(row) => row.split(['|', '│']).map(str::trim).collect(),
        None => line.split(", ").map(str::trim).collect(),
    }
}

fn is_id(cell: &str) -> bool {
    (12..=16).contains(&cell.len()) && cell.bytes().all(|byte| byte.is_ascii_hexdigit())
}

/// What the rows of `endpoint status` showed so far.
#[derive(Default)]
pub(super) struct Members {
    first: Option<Span>,
    has_leader: bool,
    healthy: usize,
    /// The endpoints that failed the health check, each with its line.
    unhealthy: Vec<(String, Span)>,
}

impl Members {
    /// How many members failed the health check, if others passed. A member passes only while there is a quorum.
    pub(super) fn partly_down(&self) -> Option<(Stated, Span)> {
        let (_, line) = self.unhealthy.last().filter(|_| self.healthy > 0)?;
        let (down, total) = (self.unhealthy.len().to_string(), (self.unhealthy.len() + self.healthy).to_string());
        let which = self.unhealthy.iter().map(|(endpoint, _)| endpoint.as_str()).collect::<Vec<_>>().join(", ");
        Some((Stated::new("etcd-members-unhealthy", &[("down", &down), ("total", &total), ("which", &which)]), *line))
    }

    fn count_health(&mut self, line: &str, span: Span) {
        let (endpoint, is_healthy) = match (line.split_once(" is "), cells(line).as_slice()) {
            (_, [endpoint, health @ ("true" | "false"), ..]) => (*endpoint, *health == "true"),
            // The last line of `cluster-health` sums up the members.
            (Some(("cluster", _)), _) => return,
            (Some((endpoint, rest)), _) if ["healthy", "unhealthy", "unreachable"].iter().any(|state| rest.starts_with(state)) => {
                (endpoint, rest.starts_with('h'))
            }
            _ => return,
        };
        self.healthy += usize::from(is_healthy);
        self.unhealthy.extend((!is_healthy).then(|| (endpoint.trim().to_owned(), span)));
    }

    /// The fault that a row shows only as a value.
    pub(super) fn row(&mut self, line: &str, span: Span) -> Option<Fault> {
        self.count_health(line, span);
        match cells(line).as_slice() {
            [endpoint, "false", _, error, ..] if endpoint.contains(':') => Some(Fault::Message(unhealthy(endpoint, error))),
            [id, "unstarted", _, peer, ..] if is_id(id) => Some(unstarted(peer)),
            [_, id, rest @ ..] if is_id(id) => {
                // In every release, IS LEADER is the first column with a truth value.
                self.has_leader |= *rest.iter().find(|it| matches!(**it, "true" | "false"))? == "true";
                self.first.get_or_insert(span);
                None
            }
            _ => None,
        }
    }

    /// The first row, if no row shows a leader. This is a fault only if all members were queried.
    pub(super) fn without_leader(&self) -> Option<Span> {
        self.first.filter(|_| !self.has_leader)
    }
}
