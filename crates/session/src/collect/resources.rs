//! The resources that a collection lists.

use porthole_base::kind::Kind;
use porthole_base::strings::is_name;
// A valid name starts with a letter or a digit, so kubectl cannot take it for an option.

/// The built-in resources, by the short names that keep the one-line scripts short. The most useful come first, in case of an interrupt.
pub(super) const BUILT_IN: &str = "pods nodes events deploy rs sts ds jobs cj svc endpoints endpointslices ing netpol pvc pv sc cm sa ns \
    hpa pdb quota limits rc leases ingressclasses volumeattachments csidrivers roles rolebindings clusterroles clusterrolebindings \
    apiservices validatingwebhookconfigurations mutatingwebhookconfigurations csr priorityclasses runtimeclasses";

/// The further resources that are listed if the cluster has them, in any API group. Others are never kept whole,
/// because they can be huge or hold credentials. An OpenShift Route, for example, can contain a private key.
pub(super) const CUSTOM: &str = "controllerrevisions gatewayclasses gateways httproutes grpcroutes tcproutes tlsroutes udproutes referencegrants \
    virtualservices destinationrules authorizationpolicies peerauthentications ingressroutes ipaddresspools l2advertisements \
    bgpadvertisements listenersets xlistenersets nodepools deviceclasses resourceclaims resourceclaimtemplates resourceslices \
    certificates issuers clusterissuers externalsecrets scaledobjects \
    servicemonitors podmonitors volumesnapshots applications rollouts kustomizations helmreleases gitrepositories nodeclaims clusteroperators";

/// Every resource whose name ends like this is listed too, because any of them can block a connection.
pub(super) const POLICIES: &str = "networkpolicies";

/// The built-in resources whose `managedFields` are collected, because nothing else dates their edits. In lists of pods, those fields
/// would double the size.
pub(super) const WITH_EDIT_TIMES: &str = "cm svc ing netpol";
/// The same for every resource whose name ends like this.
pub(super) const GATEWAY_ROUTES: &str = "routes.gateway.networking.k8s.io";
pub(super) const SHOW_MANAGED_FIELDS: &str = "--show-managed-fields";

/// A resource that may be listed or described. It is in the lists above or is a custom resource, so it is never `secrets`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Resource {
    name: String,
    kind: Kind,
}

impl Resource {
    pub fn pods() -> Self {
        Self::of_kind(Kind::Pod)
    }

    /// The resources to list, starting with pods, given the output of `kubectl api-resources -o name`. If that command failed, they are
    /// all built-in resources.
    pub fn wanted(api_resources: &str) -> Vec<Self> {
        let served: Vec<(Kind, &str)> = api_resources.lines().map(str::trim).map(|name| (Kind::parse(name), name)).collect();
        let is_served = |kind: &Kind| served.iter().any(|(it, _)| it == kind);
        let built_in = BUILT_IN.split(' ').map(Kind::parse).filter(|kind| is_served(kind) || !is_served(&Kind::Pod));
        let is_custom = |name: &str| {
            let Some((plural, group)) = name.split_once('.') else { return false };
            CUSTOM.split(' ').any(|custom| custom == plural) || plural.ends_with(POLICIES) && group != "networking.k8s.io"
        };
        let custom = served.iter().filter(|(_, name)| is_custom(name) && is_name(name));
        built_in.map(Self::of_kind).chain(custom.map(|(_, name)| Self { name: (*name).to_owned(), kind: without_group(name) })).collect()
    }

    /// The custom resources with a kind, which several API groups may define. Secrets have no group.
    pub(super) fn custom(api_resources: &str, kind: &str) -> Vec<Self> {
        use porthole_base::kind::stem_of;
        let served =
            api_resources.lines().map(str::trim).filter(|name| is_name(name) && name.contains('.') && Kind::parse(name).is_custom());
        served.filter(|name| stem_of(name) == stem_of(kind)).map(|name| Self { name: name.to_owned(), kind: Kind::parse(name) }).collect()
    }

    /// The custom resources that [`Self::wanted`] leaves out.
    pub(super) fn unlisted(api_resources: &str) -> Vec<Self> {
        /// The first words of the API groups in `k8s.io` that every API server has. Others, such as the Gateway API, are installed.
        const OWN_GROUPS: &str = "admissionregistration apiextensions apiregistration authentication authorization certificates \
            coordination discovery events flowcontrol internal networking node rbac resource scheduling storage storagemigration";
        let is_installed = |group: &str| {
            let is_own = group.ends_with(".k8s.io") && OWN_GROUPS.split(' ').any(|own| group.split('.').next() == Some(own));
            group.contains('.') && !is_own && !group.ends_with("metrics.k8s.io")
        };
        let listed = Self::wanted(api_resources);
        let mut names: Vec<&str> = api_resources.lines().map(str::trim).filter(|name| is_name(name)).collect();
        names.retain(|name| name.split_once('.').is_some_and(|(_, group)| is_installed(group)));
        names.retain(|name| listed.iter().all(|known| known.name != *name));
        names.into_iter().map(|name| Self { name: name.to_owned(), kind: Kind::Other(name.to_owned()) }).collect()
    }

    fn of_kind(kind: Kind) -> Self {
        Self { name: kind.plural().to_owned(), kind }
    }

    /// The name for `kubectl get`.
    pub fn name(&self) -> &str {
        &self.name
    }

    pub(super) fn kind(&self) -> &Kind {
        &self.kind
    }

    pub(super) fn needs_managed_fields(&self) -> bool {
        WITH_EDIT_TIMES.split(' ').any(|short| Kind::parse(short).plural() == self.name) || self.name.ends_with(GATEWAY_ROUTES)
    }

    /// Custom resources count as namespaced: kubectl ignores the namespace for those that are not.
    pub(super) fn is_namespaced(&self) -> bool {
        self.kind.namespaced() != Some(false)
    }
}

/// The kind of a resource name, whatever its API group: `Certificate` for `certificates.cert-manager.io`.
pub(super) fn without_group(name: &str) -> Kind {
    Kind::parse(name.split('.').next().unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_built_in_name_is_a_known_kind_other_than_secrets() {
        let all = Resource::wanted("");
        assert_eq!(all.first(), Some(&Resource::pods()));
        assert!(all.iter().all(|it| !matches!(it.kind, Kind::Other(_) | Kind::Secret)), "{all:?}");
    }

    #[test]
    fn only_wanted_resources_that_are_served_are_listed() {
        let printed = "secrets\npods\r\njobs.batch\nnodes.longhorn.io\ncertificates.cert-manager.io\r\nsealedsecrets.bitnami.com\ngateways.x,secrets\ngateways\n\
            networkpolicies.networking.k8s.io\nnetworkpolicies.crd.projectcalico.org\n";
        let names: Vec<String> = Resource::wanted(printed).into_iter().map(|it| it.name).collect();
        assert_eq!(names, ["pods", "jobs", "networkpolicies", "certificates.cert-manager.io", "networkpolicies.crd.projectcalico.org"]);
    }
}
