//! Whether a Service has endpoints, from its description, its Endpoints and its `EndpointSlices`.

use porthole_base::kind::Kind;
use porthole_base::span::{Seen, Span};

use crate::cluster::{Cluster, Other};
use crate::object_ref::ObjectRef;

/// The label with which a slice refers to its Service.
const OWNER: &str = "metadata.labels.kubernetes.io/service-name";

fn is_none(cell: &Seen<String>) -> bool {
    matches!(cell.value.as_str(), "" | "<none>" | "<unset>")
}

impl Other {
    /// For Endpoints and an `EndpointSlice`: the line that shows that no address is ready.
    pub(crate) fn no_address(&self) -> Option<Span> {
        if let Some(cell) = self.at("summary.endpoints") {
            return is_none(cell).then_some(cell.span);
        }
        let serves = |path: &str| {
            let slice = path.split(".addresses").next().unwrap_or_default();
            path.contains(".addresses.") && self.text_at(&format!("{slice}.conditions.ready")) != "false"
        };
        let any = self.fields.keys().any(|path| (path.starts_with("subsets.") || path.starts_with("endpoints.")) && serves(path));
        if any { None } else { self.sightings.first().copied() }
    }

    /// Whether it is a row of `EndpointSlices` with addresses. That table also lists those that are not ready.
    pub(crate) fn hides_readiness(&self) -> bool {
        self.id.kind == Kind::EndpointSlice && self.column("summary.endpoints").is_some_and(|cell| !is_none(cell))
    }

    /// The Service of Endpoints or an `EndpointSlice`. A slice is named after it, with five random characters at the end.
    pub fn service_behind(&self) -> ObjectRef {
        let of_name = || match (&self.id.kind, self.id.name.rsplit_once('-')) {
            (Kind::EndpointSlice, Some((name, letters))) if letters.len() == 5 => name,
            _ => self.id.name.as_str(),
        };
        let name = self.at(OWNER).map_or_else(of_name, |it| it.value.as_str()).to_owned();
        ObjectRef { kind: Kind::Service, namespace: self.id.namespace.clone(), name }
    }

    /// For a Service of type `LoadBalancer`: whether it has an address. `None` for other types, manifests and cut descriptions.
    pub fn has_load_balancer_address(&self) -> Option<bool> {
        self.load_balancer_sign()?;
        if let Some(cell) = self.column("status.loadBalancer.ingress") {
            return Some(cell.value != "<pending>");
        }
        if self.at("status.loadBalancer.ingress").is_some() {
            return Some(true);
        }
        self.at("metadata.creationTimestamp").or_else(|| self.label("spec.sessionAffinity")).map(|_| false)
    }

    /// For a Service: the field that shows that it is a load balancer. No other type is ever `<pending>`.
    pub fn load_balancer_sign(&self) -> Option<&Seen<String>> {
        let by_type = self.at("spec.type").filter(|it| it.value == "LoadBalancer");
        by_type.or(self.column("status.loadBalancer.ingress").filter(|it| it.value == "<pending>"))
    }

    /// For a Service: a port without endpoints, if others have some.
    pub fn port_without_endpoints(&self) -> Option<(&str, Span)> {
        let ports = || self.below_label("summary.endpoints");
        let (port, seen) = ports().find(|(_, seen)| is_none(seen))?;
        ports().any(|(_, seen)| !is_none(seen)).then_some((port, seen.span))
    }
}

impl Cluster {
    /// The line that shows that a Service has no ready endpoints.
    pub fn no_endpoints(&self, service: &Other) -> Option<Span> {
        if let Some(endpoints) = self.others.get(&ObjectRef { kind: Kind::Endpoints, ..service.id.clone() }) {
            return endpoints.no_address();
        }
        let slices = || self.slices_of(&service.id);
        if slices().next().is_some() && !slices().any(Other::hides_readiness) {
            return slices().map(Other::no_address).reduce(Option::and).flatten();
        }
        service.label("summary.endpoints").filter(|it| is_none(it)).map(|it| it.span)
    }
}
