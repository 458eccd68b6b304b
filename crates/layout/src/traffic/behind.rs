//! The pods behind a Service: by its selector and their labels, else by the addresses of its endpoints. Never claims more than the text
//! shows.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_model::cluster::Other;
use porthole_model::pod::Pod;
use porthole_model::query::replicas::pods_behind;
use porthole_model::query::services::is_external_name;
use porthole_session::report::Report;

use crate::objects::find_object;

/// The target of a Service.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Behind<'a> {
    /// Another DNS name, outside of this cluster.
    Elsewhere,
    Pods(Vec<&'a Pod>),
    /// This many addresses without a known pod.
    Addresses(u32),
    /// The Service has no endpoints.
    Nothing,
    /// The text does not show the endpoints.
    NotShown,
}

/// Pods and `EndpointSlices` indexed for look-up, built once for each picture.
pub(crate) struct Index<'a> {
    report: &'a Report,
    /// Each address with the index of its pod. Sorted on first use: only endpoints need it.
    by_address: OnceLock<Vec<(String, usize)>>,
    slices: BTreeMap<(&'a str, &'a str), Vec<&'a Other>>,
}

impl<'a> Index<'a> {
    /// Indexes a report.
    pub(crate) fn new(report: &'a Report) -> Self {
        let mut res = Self { report, by_address: OnceLock::new(), slices: BTreeMap::new() };
        for it in report.cluster.others.values().filter(|it| it.id.kind == Kind::EndpointSlice) {
            let service = it.fields.get("metadata.labels.kubernetes.io/service-name").map(|it| it.value.as_str());
            let owned = it.owner().map(|(_, name)| name);
            // A slice is named after its Service, with five random characters at the end.
            let named = it.id.name.rsplit_once('-').map(|(name, _)| name);
            if let Some(service) = service.or(owned).or(named) {
                res.slices.entry((it.id.namespace.as_deref().unwrap_or_default(), service)).or_default().push(it);
            }
        }
        res
    }

    /// The target of a Service.
    pub(crate) fn behind(&self, service: &Other) -> Behind<'a> {
        if is_external_name(service) {
            return Behind::Elsewhere;
        }
        let namespace = service.id.namespace.as_deref();
        let chosen = pods_behind(&self.report.cluster, &service.id);
        if !chosen.is_empty() {
            return Behind::Pods(chosen);
        }
        match self.addresses(service) {
            Some(all) if !all.is_empty() => return self.at(&all),
            Some(_) => return Behind::Nothing,
            None => {}
        }
        // An unmatched selector is only meaningful if all pods are shown with their labels.
        let listed = self.report.cluster.scope.covering(&Kind::Pod, namespace).is_some() && namespace.is_some();
        let all = || self.report.cluster.pods_in(namespace).filter(|pod| !pod.has_finished());
        let has_selector = self.report.cluster.graph.selection(&service.id).is_some();
        if has_selector && listed && all().all(|pod| !pod.labels.is_empty()) { Behind::Nothing } else { Behind::NotShown }
    }

    fn at(&self, addresses: &[&str]) -> Behind<'a> {
        let by_address = self.by_address.get_or_init(|| {
            let running = self.report.cluster.pods.values().enumerate().filter(|(_, pod)| !pod.has_finished());
            let mut all: Vec<_> = running.filter_map(|(at, pod)| Some((pod.ip.as_ref()?.value.clone(), at))).collect();
            all.order_by(|a, b| a.0.cmp(&b.0));
            all
        });
        let mut pods = Vec::new();
        for address in addresses {
            let from = by_address.partition_point(|(ip, _)| ip.as_str() < *address);
            // Pods on the host's network have the same address, so it is unknown which of them answers.
            match by_address.get(from..).unwrap_or_default().iter().take_while(|(ip, _)| ip == address).collect::<Vec<_>>().as_slice() {
                [(_, at)] => pods.extend(self.report.cluster.pods.nth(*at).map(|(_, pod)| pod)),
                _ => return Behind::Addresses(u32::try_from(addresses.len()).unwrap_or(u32::MAX)),
            }
        }
        Behind::Pods(pods)
    }

    /// The addresses that the text shows for a Service, without duplicates; `None` if unknown.
    fn addresses(&self, service: &'a Other) -> Option<Vec<&'a str>> {
        let namespace = service.id.namespace.as_deref();
        let slices = self.slices.get(&(namespace.unwrap_or_default(), service.id.name.as_str()));
        let endpoints = find_object(self.report, Kind::Endpoints, namespace, &service.id.name);
        let mut all: Vec<&str> = Vec::new();
        let mut is_known = false;
        for it in slices.into_iter().flatten().copied().chain(endpoints).chain(std::iter::once(service)) {
            let is_service = it.id.kind == Kind::Service;
            if let Some(cell) = if is_service { it.label("summary.endpoints") } else { it.column("summary.endpoints") } {
                is_known = true;
                all.extend(cell.value.split([',', '\n']).filter_map(host));
            } else if !is_service {
                let at = |path: &str| {
                    path.starts_with("subsets.") && path.contains(".addresses.") && path.rsplit('.').next() == Some("ip")
                        || path.starts_with("endpoints.") && path.contains(".addresses.")
                };
                is_known |= it.fields.contains_key("metadata.uid") || it.fields.keys().any(|path| at(path));
                all.extend(it.fields.iter().filter(|(path, _)| at(path)).map(|(_, seen)| seen.value.as_str()));
            }
        }
        all.sort_unstable();
        all.dedup();
        is_known.then_some(all)
    }
}

/// The address in `10.244.3.3:53 + 3 more...`; `None` for `<none>`.
fn host(endpoint: &str) -> Option<&str> {
    let first = endpoint.trim().split(' ').next()?;
    if first.is_empty() || first.starts_with('<') || first.starts_with('+') {
        return None;
    }
    let bare = first.strip_prefix('[').and_then(|it| it.split_once(']')).map(|(it, _)| it);
    Some(bare.unwrap_or_else(|| match first.matches(':').count() {
        1 => first.split(':').next().unwrap_or(first),
        _ => first,
    }))
}

#[cfg(test)]
mod tests {
    use super::host;

    #[test]
    fn addresses_of_cells() {
        for (cell, expected) in [
            ("10.244.3.3:53 + 3 more...", Some("10.244.3.3")),
            ("10.20.0.11", Some("10.20.0.11")),
            ("[fd00::12]:8080", Some("fd00::12")),
            ("fd00::12", Some("fd00::12")),
            ("<none>", None),
            ("", None),
        ] {
            assert_eq!(host(cell), expected, "{cell}");
        }
    }
}
