//! Access from outside: Ingresses and routes, and their hosts.

use porthole_base::kind::Kind;
use porthole_model::cluster::Other;

/// Whether objects of that kind provide access from outside.
pub(crate) fn is_way_in(kind: &Kind) -> bool {
    match kind {
        Kind::Ingress => true,
        Kind::Other(name) => {
            let name = name.to_ascii_lowercase();
            ["httproute", "grpcroute", "tlsroute", "tcproute", "route.", "routes."].iter().any(|it| name.starts_with(it))
                || name == "route"
                || name == "routes"
        }
        _ => false,
    }
}

/// The hosts that it handles.
pub(crate) fn hosts(it: &Other) -> String {
    if let Some(cell) = it.at("spec.host") {
        return cell.value.trim_matches(['[', ']', '"']).replace("\",\"", ",").replace(',', ", ");
    }
    // A description has a line for each host below the table's header.
    let lines = it.label("spec.rules").into_iter().flat_map(|it| it.value.lines()).map(str::trim);
    let described = lines.filter(|it| !it.contains([' ', '(']) && (it.contains('.') || *it == "*"));
    let of_api =
        |path: &str| (path.starts_with("spec.rules.") && path.rsplit('.').next() == Some("host")) || path.starts_with("spec.hostnames.");
    let hosts = it.fields.iter().filter(|(path, _)| of_api(path)).map(|(_, seen)| seen.value.as_str());
    let mut all: Vec<&str> = Vec::new();
    for host in described.chain(hosts) {
        if !all.contains(&host) && !host.is_empty() {
            all.push(host);
        }
    }
    all.join(", ")
}
