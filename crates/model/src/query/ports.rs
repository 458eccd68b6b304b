//! The ports of a Service, from any output format.

use crate::cluster::Other;

/// Its own ports: `80, 53/UDP`.
pub fn ports(it: &Other) -> Option<String> {
    let all: Vec<String> = if let Some(cell) = it.column("spec.ports") {
        cell.value.split(',').map(|it| own(it).0).collect()
    } else if let Some(line) = it.label("spec.ports") {
        // `http  80/TCP`, one on each line.
        line.value.lines().filter_map(|it| it.split_whitespace().last()).map(|it| own(it).0).collect()
    } else {
        numbered(it, "port")
    };
    let all: Vec<String> = all.into_iter().filter(|it| !it.starts_with('<')).collect();
    (!all.is_empty()).then(|| all.join(", "))
}

/// The ports that it opens on every node.
pub fn node_ports(it: &Other) -> String {
    let of_cell = it.column("spec.ports").map(|cell| cell.value.split(',').filter_map(|it| own(it).1).collect::<Vec<_>>());
    let of_line = || {
        it.at("summary.nodePort")
            .map(|it| it.value.lines().filter_map(|line| line.split_whitespace().last()).map(|port| own(port).0).collect())
    };
    of_cell.or_else(of_line).unwrap_or_else(|| numbered(it, "nodePort")).join(", ")
}

/// The port and the node port in `80:32359/TCP`. TCP is left out, being the default.
fn own(port: &str) -> (String, Option<String>) {
    let (number, protocol) = port.split_once('/').unwrap_or((port, "TCP"));
    let (number, of_node) = number.split_once(':').map_or((number, None), |(number, of_node)| (number, Some(of_node.to_owned())));
    (if protocol == "TCP" { number.to_owned() } else { format!("{number}/{protocol}") }, of_node)
}

fn numbered(it: &Other, what: &str) -> Vec<String> {
    let text = |at: usize, key: &str| it.fields.get(format!("spec.ports.{at}.{key}").as_str()).map(|it| it.value.as_str());
    let ports = (0..20).map_while(|at| text(at, "port").map(|_| at));
    ports
        .filter_map(|at| {
            let number = text(at, what)?;
            Some(match text(at, "protocol") {
                Some(protocol) if protocol != "TCP" => format!("{number}/{protocol}"),
                _ => number.to_owned(),
            })
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::own;

    #[test]
    fn cells() {
        assert_eq!(own("80:32359/TCP"), ("80".to_owned(), Some("32359".to_owned())));
        assert_eq!(own("53/UDP"), ("53/UDP".to_owned(), None));
    }
}
