//! Bad states in the output of any tool: in a table with a status or health column, or in a field below a name.
//!
//! ```text
//! NAME      CLUSTER     STATUS     HEALTH
//! billing   in-cluster  OutOfSync  Degraded
//! ```

use crate::parse::stated::Stated;
/// Headers of columns with a state, in lower case.
const COLUMNS: [&str; 5] = ["status", "health", "state", "phase", "provisioningstate"];
/// States that are bad for every tool, in lower case. So is any state that ends in `failed`.
const BAD: [&str; 9] = ["degraded", "outofsync", "unhealthy", "error", "faulty", "unavailable", "notready", "unreachable", "missing"];
/// Programs whose lists are histories, or are read by other code.
const EXCLUDED: [&str; 6] = ["helm history", "docker", "crictl", "systemctl", "etcdctl", "kubeadm"];

/// Whether a line is the header of a table with a state.
pub(super) fn is_header(line: &str) -> bool {
    let is_title = |word: &str| word.starts_with(|c: char| c.is_ascii_uppercase()) && !word.contains(':');
    let mut words = line.split_whitespace().filter(|word| *word != "|");
    line.contains("  ") && words.clone().all(is_title) && words.any(is_column)
}

fn is_column(word: &str) -> bool {
    COLUMNS.iter().any(|it| word.eq_ignore_ascii_case(it))
}

fn is_bad(word: &str) -> bool {
    let lower = word.to_ascii_lowercase();
    BAD.contains(&lower.as_str()) || lower.ends_with("failed")
}

/// The state from the lines read so far.
#[derive(Default)]
pub(super) struct States {
    /// The offset of the first column with a state.
    column: Option<usize>,
    /// The value of the last field `Name:`.
    name: String,
}

impl States {
    /// The bad state on a line.
    pub(super) fn line(&mut self, program: &str, line: &str) -> Option<Stated> {
        if EXCLUDED.iter().any(|it| program.starts_with(it)) {
            return None;
        }
        if is_header(line) {
            self.column = line.split_whitespace().find(|word| is_column(word)).and_then(|word| line.find(word));
            return None;
        }
        let (item, states) = match (self.column, line.split_once(": ")) {
            (Some(column), _) => {
                let item = line.split_whitespace().find(|word| *word != "|")?;
                // Cells are not always aligned with their header.
                let (_, cells) = line.split_once(item)?;
                (item, line.get(column.saturating_sub(2)..).filter(|it| it.len() < cells.len()).unwrap_or(cells))
            }
            (None, Some((key, value))) if key.eq_ignore_ascii_case("name") => {
                value.trim().clone_into(&mut self.name);
                return None;
            }
            (None, Some((key, value))) if key.rsplit(' ').next().is_some_and(is_column) => {
                (self.name.as_str(), value.split_whitespace().next()?)
            }
            _ => return None,
        };
        // A message in a later column is a sentence in lower case.
        let is_state = |word: &&str| {
            is_bad(word) && (word.starts_with(char::is_uppercase) || !states.trim().contains(' ') || states.contains(&format!("  {word}")))
        };
        let bad: Vec<&str> = states.split_whitespace().filter(is_state).collect();
        (!bad.is_empty() && !item.is_empty()).then(|| Stated::new("tool-lists-bad-state", &[("item", item), ("states", &bad.join(", "))]))
    }
}
