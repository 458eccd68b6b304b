//! The Services that an Ingress or a route refers to, read from its fields.
#![allow(deprecated, reason = "these items refer to each other")]

use crate::model::cluster::Other;

/// A Service that an Ingress refers to.
#[derive(Clone, Debug, PartialEq, Eq)]
#[deprecated(note = "use the links of `model::graph`")]
pub struct Backend {
    pub service: String,
    /// The port, as written; empty if unknown.
    pub port: String,
    /// Host and path that are routed to it.
    pub path: String,
    /// Whether kubectl reports it as missing.
    pub missing: bool,
}

/// The address of an Ingress or route, if it has one.
#[deprecated(note = "use the links of `model::graph`")]
pub fn address(it: &Other) -> Option<&str> {
    it.known_at("status.loadBalancer.ingress").map(|it| it.value.as_str())
}

/// The Services that it refers to, without duplicates; `None` if unknown.
#[deprecated(note = "use the links of `model::graph`")]
pub fn backends(it: &Other) -> Option<Vec<Backend>> {
    let mut all: Vec<Backend> = Vec::new();
    for (path, seen) in &it.fields {
        let found = if let Some(base) = path.strip_suffix(".backend.service.name") {
            of_api(it, base, &seen.value, &format!("{base}.backend.service.port"))
        } else if let Some(base) = path.strip_suffix(".backend.serviceName") {
            of_api(it, base, &seen.value, &format!("{base}.backend.servicePort"))
        } else if path == "spec.defaultBackend.service.name" {
            of_api(it, "", &seen.value, "spec.defaultBackend.service.port")
        } else if let Some(base) = path.strip_suffix(".name").filter(|it| it.contains(".backendRefs.")) {
            of_api(it, "", &seen.value, &format!("{base}.port"))
        } else if path == "spec.to.name" || path == "SERVICES" {
            Backend { service: seen.value.clone(), port: String::new(), path: String::new(), missing: false }
        } else if path == "Default backend" || path.strip_prefix("Rules.").is_some_and(|it| it.bytes().all(|byte| byte.is_ascii_digit())) {
            let Some(found) = described(&seen.value) else { continue };
            found
        } else {
            continue;
        };
        if all.iter().all(|it| (&it.service, &it.port) != (&found.service, &found.port)) {
            all.push(found);
        }
    }
    (!all.is_empty()).then_some(all)
}

fn of_api(it: &Other, base: &str, service: &str, port: &str) -> Backend {
    let text = |path: String| it.fields.get(path.as_str()).map(|it| it.value.clone());
    let port = ["", ".number", ".name"].into_iter().find_map(|end| text(format!("{port}{end}"))).unwrap_or_default();
    let host = base.split_once(".http.").and_then(|(rule, _)| text(format!("{rule}.host"))).unwrap_or_default();
    let path = text(format!("{base}.path")).unwrap_or_default();
    Backend { service: service.to_owned(), port, path: format!("{host}{path}"), missing: false }
}

/// `/api   payments:80 (10.0.0.1:8080)`, as in a description.
fn described(line: &str) -> Option<Backend> {
    let (left, state) = line.split_once(" (").unwrap_or((line, ""));
    let mut words = left.split_whitespace().rev();
    let (service, port) = words.next()?.rsplit_once(':')?;
    if service.starts_with('<') {
        return None;
    }
    let path = words.next().unwrap_or_default().to_owned();
    Some(Backend { service: service.to_owned(), port: port.to_owned(), path, missing: state.contains(" not found") })
}

#[cfg(test)]
mod tests {
    use super::described;

    #[test]
    fn lines_of_a_description() {
        let found = described("/   payments:80 (<error: services \"payments\" not found>)").expect("a backend");
        assert_eq!((found.service.as_str(), found.port.as_str(), found.path.as_str(), found.missing), ("payments", "80", "/", true));
        assert!(!described("/api  cart:http (10.0.0.1:8080,10.0.0.2:8080)").expect("a backend").missing);
        assert_eq!(described("<default>"), None);
    }
}
