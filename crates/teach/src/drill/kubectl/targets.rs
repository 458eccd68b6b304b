//! The objects that a command names: `pods`, `po,svc web`, `pod/web deploy/web`.

use porthole_base::kind::Kind;
use porthole_read::parse::table::kinds::printed;

/// A kind, or one object of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Target {
    pub kind: Kind,
    pub name: Option<String>,
}

/// What `kubectl get all` lists. Source: the category `all` of the API server's resources.
const ALL: [Kind; 10] = [
    Kind::Pod,
    Kind::ReplicationController,
    Kind::Service,
    Kind::DaemonSet,
    Kind::Deployment,
    Kind::ReplicaSet,
    Kind::StatefulSet,
    Kind::HorizontalPodAutoscaler,
    Kind::CronJob,
    Kind::Job,
];

/// Parses the arguments; `Err` holds kubectl's error message. Source: `Builder.ResourceTypeOrNameArgs` of k8s.io/cli-runtime.
pub(super) fn targets(args: &[String]) -> Result<Vec<Target>, String> {
    let slashes = args.iter().filter(|it| it.contains('/')).count();
    let mut all = Vec::new();
    if slashes > 0 {
        if slashes < args.len() {
            return Err(
                "error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name \
                form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'"
                    .to_owned(),
            );
        }
        for (kind, name) in args.iter().filter_map(|it| it.split_once('/')) {
            if name.contains('/') {
                return Err("error: arguments in resource/name form may not have more than one slash".to_owned());
            }
            if kind.is_empty() || name.is_empty() {
                return Err("error: arguments in resource/name form must have a single resource and name".to_owned());
            }
            all.push(Target { kind: Kind::parse(kind), name: Some(name.to_owned()) });
        }
        return Ok(all);
    }
    let Some((kinds, names)) = args.split_first() else { return Ok(all) };
    for word in kinds.split(',').filter(|it| !it.is_empty()) {
        let kinds = if word == "all" { ALL.to_vec() } else { vec![Kind::parse(word)] };
        for kind in kinds {
            if names.is_empty() {
                all.push(Target { kind, name: None });
            } else {
                all.extend(names.iter().map(|name| Target { kind: kind.clone(), name: Some(name.clone()) }));
            }
        }
    }
    Ok(all)
}

/// Whether this is a known Kubernetes kind.
pub(super) fn exists(kind: &Kind) -> bool {
    match kind {
        Kind::Cluster => false,
        Kind::Other(_) => printed().any(|it| Kind::parse(it.resource) == *kind),
        _ => true,
    }
}

/// The API groups of the kinds that are not in the core group.
const GROUPS: &[(&str, &[Kind])] = &[
    ("apps", &[Kind::Deployment, Kind::ReplicaSet, Kind::DaemonSet, Kind::StatefulSet]),
    ("batch", &[Kind::Job, Kind::CronJob]),
    ("networking.k8s.io", &[Kind::Ingress, Kind::IngressClass, Kind::NetworkPolicy]),
    ("storage.k8s.io", &[Kind::StorageClass, Kind::VolumeAttachment, Kind::CSINode, Kind::CSIDriver]),
    ("autoscaling", &[Kind::HorizontalPodAutoscaler]),
    ("policy", &[Kind::PodDisruptionBudget]),
    ("rbac.authorization.k8s.io", &[Kind::Role, Kind::RoleBinding, Kind::ClusterRole, Kind::ClusterRoleBinding]),
    ("discovery.k8s.io", &[Kind::EndpointSlice]),
    ("coordination.k8s.io", &[Kind::Lease]),
    ("apiextensions.k8s.io", &[Kind::CustomResourceDefinition]),
    ("apiregistration.k8s.io", &[Kind::APIService]),
    ("admissionregistration.k8s.io", &[Kind::MutatingWebhookConfiguration, Kind::ValidatingWebhookConfiguration]),
    ("certificates.k8s.io", &[Kind::CertificateSigningRequest]),
    ("scheduling.k8s.io", &[Kind::PriorityClass]),
    ("node.k8s.io", &[Kind::RuntimeClass]),
];

fn group(kind: &Kind) -> Option<&'static str> {
    GROUPS.iter().find(|(_, kinds)| kinds.contains(kind)).map(|(group, _)| *group)
}

fn with_group(kind: &Kind, name: &str) -> String {
    group(kind).map_or_else(|| name.to_owned(), |group| format!("{name}.{group}"))
}

/// `v1` or `apps/v1`: the version that current servers prefer. `None` for a custom resource.
pub(super) fn api_version(kind: &Kind) -> Option<String> {
    let version = match kind {
        Kind::Other(_) => return None,
        Kind::HorizontalPodAutoscaler => "v2",
        _ => "v1",
    };
    Some(group(kind).map_or_else(|| version.to_owned(), |group| format!("{group}/{version}")))
}

/// `/v1, Resource=pods` or `apps/v1, Resource=deployments`, as kubectl names a resource whose list failed.
pub(super) fn versioned_resource(kind: &Kind) -> String {
    let slash = if group(kind).is_some() { "" } else { "/" };
    api_version(kind).map_or_else(|| resource(kind), |version| format!("{slash}{version}, Resource={}", kind.plural()))
}

/// `deployments.apps`, as in messages of the API server.
pub(super) fn resource(kind: &Kind) -> String {
    with_group(kind, kind.plural())
}

/// `deployment.apps/web`, as kubectl names objects of several kinds.
pub(super) fn prefixed(kind: &Kind, name: &str) -> String {
    format!("{}/{name}", with_group(kind, &kind.name().to_ascii_lowercase()))
}
