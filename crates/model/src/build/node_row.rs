//! A row of `kubectl get nodes` → node.

use std::collections::BTreeSet;

use porthole_base::span::Seen;
use porthole_base::time::parse_age;
use porthole_read::parse::record::{NODE_CONDITIONS, Row};

use crate::node::Node;
use crate::pod::Condition;

/// Reads the cells of a row; later rows win.
pub(super) fn read(node: &mut Node, row: Row<'_>) {
    let seen = |header: &str| row.cell(header).map(|cell| Seen::new(cell.to_owned(), row.span));
    let keep = |field: &mut Option<Seen<String>>, header: &str| {
        if let Some(value) = seen(header) {
            *field = Some(value);
        }
    };
    // Another word, such as that of another program's table, does not mean that the node is not Ready.
    if row.cell("STATUS").is_some_and(|status| ["Ready", "Unknown"].iter().any(|word| status.contains(word))) {
        keep(&mut node.status, "STATUS");
    }
    keep(&mut node.version, "VERSION");
    keep(&mut node.internal_ip, "INTERNAL-IP");
    keep(&mut node.os_image, "OS-IMAGE");
    keep(&mut node.kernel, "KERNEL-VERSION");
    keep(&mut node.runtime, "CONTAINER-RUNTIME");
    if row.has("ROLES") {
        node.roles = row.cell("ROLES").map_or_default(|roles| BTreeSet::from_iter(roles.split(',').map(str::to_owned)));
        node.roles_seen = Some(row.span);
    }
    if let Some(age) = row.cell("AGE").and_then(parse_age) {
        node.age_secs = Some(Seen::new(age, row.span));
    }
    for kind in NODE_CONDITIONS {
        if let Some(status) = row.cell(kind).filter(|it| matches!(*it, "True" | "False" | "Unknown")) {
            let condition = Condition { status: status.to_owned(), reason: None, message: None, since: None };
            node.conditions.insert(kind.to_owned(), Seen::new(condition, row.span));
        }
    }
    // `--show-labels` shows the pool and the zone. `cell` returns nothing for a truncated cell, so labels are never incomplete.
    for (key, value) in row.cell("LABELS").into_iter().flat_map(|it| it.split(',')).filter_map(|pair| pair.split_once('=')) {
        node.labels.insert(key.to_owned(), value.to_owned());
    }
    node.sightings.push(row.span);
}
