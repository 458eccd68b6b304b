//! The permission that a kubectl command needs. Source: kubernetes.io, "Authorization", request verbs.

use porthole_base::kind::Kind;
use porthole_model::spec::{Node, is_placeholder};

/// Flags whose value may be the next word.
const WITH_VALUE: &str = "-n --namespace -o --output -l --selector --field-selector -c --container -p --patch --type --sort-by --tail \
    --since --replicas --timeout --request-timeout --grace-period --template -L --label-columns --chunk-size -v";
/// Flags with which the user or the request is not evident.
const OPAQUE: &str =
    "--kubeconfig --context --server -s --token --user --as -f --filename -k --raw --dry-run --local --subresource --help -h";

/// Where a request applies.
#[derive(Clone)]
pub(super) enum Scope {
    /// The namespace of the pod.
    Own,
    Namespace(String),
    Cluster,
}

/// A request to the API server.
pub(super) struct Request {
    pub verb: &'static str,
    pub group: &'static str,
    /// `pods`, `pods/log`.
    pub resource: String,
    pub scope: Scope,
    name: Option<String>,
}

impl Request {
    /// The requests of a command; none if it is not understood.
    pub(super) fn of(words: &[String]) -> Vec<Self> {
        let Some((operands, scope)) = operands(words) else { return Vec::new() };
        let (verb, subresource, target, name) = match *operands.as_slice() {
            ["get" | "describe", target] if !target.contains('/') => ("list", "", target, None),
            ["get" | "describe", target, ref rest @ ..] => ("get", "", target, rest.first()),
            ["delete", target, ref rest @ ..] => ("delete", "", target, rest.first()),
            ["patch" | "label" | "annotate", target, ref rest @ ..] | ["rollout", "restart", target, ref rest @ ..] => {
                ("patch", "", target, rest.first())
            }
            ["scale", target, ref rest @ ..] => ("patch", "/scale", target, rest.first()),
            ["create", target, ..] => ("create", "", target, None),
            ["logs", ..] => ("get", "/log", "pods", None),
            ["exec", ..] => ("create", "/exec", "pods", None),
            _ => return Vec::new(),
        };
        let (kinds, name) = target.split_once('/').map_or((target, name.copied()), |(kind, name)| (kind, Some(name)));
        let requests = kinds.split(',').filter_map(|kind| {
            let kind = Kind::parse(kind);
            // A RoleBinding can grant access to its own Namespace object.
            let scope = match (&kind, name) {
                (Kind::Namespace, Some(name)) => Scope::Namespace(name.to_owned()),
                _ if kind.namespaced()? => scope.clone(),
                _ => Scope::Cluster,
            };
            let resource = format!("{}{subresource}", kind.plural());
            Some(Self { verb, group: group(&kind)?, resource, scope, name: name.map(str::to_owned) })
        });
        requests.collect()
    }

    /// Whether an item of a role's `rules` may allow it. Source: kubernetes/kubernetes `pkg/apis/rbac/v1/evaluation_helpers.go`.
    pub(super) fn is_allowed_by(&self, rule: &Node) -> bool {
        let has = |key: &str, value: &str| {
            rule.get(key)
                .is_some_and(|list| list.children().iter().any(|it| it.text() == Some("*") || it.text().unwrap_or_default() == value))
        };
        let by_subresource = self.resource.split_once('/').is_some_and(|(_, it)| has("resources", &format!("*/{it}")));
        let is_any_name = rule.select("resourceNames.*").is_empty();
        let has_name = is_any_name || self.name.as_deref().is_none_or(|name| is_placeholder(name) || has("resourceNames", name));
        has("verbs", self.verb) && has("apiGroups", self.group) && (has("resources", &self.resource) || by_subresource) && has_name
    }
}

/// The words that are neither flags nor redirections, and the scope that the flags give.
fn operands(words: &[String]) -> Option<(Vec<&str>, Scope)> {
    let is_in = |list: &str, flag: &str| list.split(' ').any(|it| it == flag);
    let (mut operands, mut scope) = (Vec::new(), Scope::Own);
    let is_redirection = |word: &str| word.contains('>') && !word.contains('<');
    let mut words = words.iter().map(String::as_str).take_while(|it| *it != "--" && !is_redirection(it));
    while let Some(word) = words.next() {
        if !word.starts_with('-') {
            operands.push(word);
            continue;
        }
        let (flag, attached) = word.split_once('=').map_or((word, None), |(flag, value)| (flag, Some(value)));
        let value = if attached.is_none() && is_in(WITH_VALUE, flag) { words.next() } else { attached };
        match flag {
            "-n" | "--namespace" => scope = Scope::Namespace(value?.to_owned()),
            "-A" | "--all-namespaces" if value != Some("false") => scope = Scope::Cluster,
            _ if is_in(OPAQUE, flag) || flag.starts_with("-n") => return None,
            _ => {}
        }
    }
    Some((operands, scope))
}

/// The API group of the kinds that scripts commonly use.
fn group(kind: &Kind) -> Option<&'static str> {
    Some(match kind {
        Kind::Pod | Kind::Node | Kind::Namespace | Kind::Service | Kind::Endpoints | Kind::ConfigMap | Kind::Secret => "",
        Kind::ServiceAccount | Kind::PersistentVolume | Kind::PersistentVolumeClaim | Kind::ResourceQuota | Kind::LimitRange => "",
        Kind::Deployment | Kind::ReplicaSet | Kind::DaemonSet | Kind::StatefulSet => "apps",
        Kind::Job | Kind::CronJob => "batch",
        Kind::Ingress | Kind::NetworkPolicy => "networking.k8s.io",
        Kind::HorizontalPodAutoscaler => "autoscaling",
        Kind::PodDisruptionBudget => "policy",
        Kind::StorageClass => "storage.k8s.io",
        Kind::Role | Kind::RoleBinding | Kind::ClusterRole | Kind::ClusterRoleBinding => "rbac.authorization.k8s.io",
        Kind::CustomResourceDefinition => "apiextensions.k8s.io",
        _ => return None,
    })
}
