//! Distinguishes applications from the components of a cluster.

use porthole_catalogue::{Circumstances, KnownSentence, Meaning, look_up, look_up_for_application};

use crate::cluster::Cluster;
use crate::component::{Recognised, Role};
use crate::log_fact::LogFact;
use crate::object_ref::ObjectRef;
use crate::recognise::recognise;

/// Prefixes of namespaces that come with a distribution.
const SYSTEM: [&str; 9] = ["kube-", "openshift", "cattle-", "tigera-", "istio-", "gke-", "aws-", "azure-", "calico-"];

/// Whether a namespace comes with a distribution.
pub fn is_system_namespace(namespace: &str) -> bool {
    SYSTEM.iter().any(|prefix| namespace.starts_with(prefix))
}

/// Whether a product is part of what makes a cluster work, or manages clusters.
fn is_infrastructure(product: &Recognised) -> bool {
    !matches!(product.role, Role::Ingress | Role::Mesh | Role::Monitoring | Role::Logging | Role::Security | Role::AddOn)
}

impl Cluster {
    /// Whether nothing suggests that a pod runs a component of a cluster. A private etcd, such as `apisix-etcd-0`, still is etcd.
    pub fn is_application(&self, pod: &ObjectRef, container: Option<&str>) -> bool {
        let namespace = pod.namespace.as_deref();
        if pod.is_stand_in() || namespace.is_some_and(is_system_namespace) {
            return false;
        }
        let endings = pod.name.match_indices('-').filter_map(|(at, _)| pod.name.get(at + 1..));
        let by_name = endings.chain([pod.name.as_str()]).chain(container).filter_map(|name| recognise(Some("kube-system"), name, &[]));
        let known = self.pods.get(pod).and_then(|it| it.component.clone()).or_else(|| recognise(namespace, &pod.name, &[]));
        !by_name.chain(known).any(|it| is_infrastructure(&it))
    }
}

/// Logs are read before the pods are known. This takes back the signatures of components from the lines of applications.
pub(super) fn correct_signatures(cluster: &mut Cluster) {
    let signature =
        |known: KnownSentence| Some(known.signal).filter(|it| !it.is_empty()).or(known.meaning.map(|it| it.entry.id)).unwrap_or_default();
    let corrected = |(at, fact): (usize, &LogFact)| {
        let circumstances = Circumstances { program: fact.program.as_deref().or(fact.name.as_deref()), reason: None, level: fact.level };
        let own = signature(look_up_for_application(&fact.message, circumstances));
        (own != signature(look_up(&fact.message, circumstances))).then_some((at, own))
    };
    let of_applications = cluster.logs.iter().enumerate().filter(|(_, it)| !it.signature.is_empty() && it.is_of_application(cluster));
    for (at, own) in of_applications.filter_map(corrected).collect::<Vec<_>>() {
        if let Some(fact) = cluster.logs.get_mut(at) {
            own.clone_into(&mut fact.signature);
        }
    }
}

impl LogFact {
    /// Whether it is known to be in the log of a pod.
    pub fn is_of_pod(&self, cluster: &Cluster) -> bool {
        self.namespace.is_some() || cluster.provenance.origin(self.span).is_some_and(|it| it.typed.is_kubectl() && it.typed.verb == "logs")
    }

    /// Whether it is in the log of a pod that runs an application.
    pub fn is_of_application(&self, cluster: &Cluster) -> bool {
        let name = self.name.as_deref().filter(|_| self.is_of_pod(cluster));
        name.is_some_and(|name| cluster.is_application(&ObjectRef::pod(self.namespace.as_deref(), name), self.program.as_deref()))
    }

    /// The meaning of its last line, given who wrote it.
    pub fn meaning_in(&self, cluster: &Cluster) -> Option<Meaning> {
        if self.is_of_application(cluster) { look_up_for_application(&self.message, self.circumstances()).meaning } else { self.meaning() }
    }
}
