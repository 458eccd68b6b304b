//! A container runs kubectl with a request that the Roles of its service account do not allow.

mod request;
mod script;

use std::collections::BTreeMap;

use porthole_base::strings::truncate;
use porthole_model::spec::{Node, may_be_same_namespace};

use self::request::{Request, Scope};
use crate::families::wiring::{described, is_unchosen, is_working};
use crate::prelude::*;
use crate::texts::rules_rbac_command_denied as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get role,rolebinding -o yaml",
    depth: Depth::Cause,
    phases: &[Phase::Run],
    site: &[Site::Kubectl, Site::ApiServer],
    check,
    ..Rule::DEFAULT
};

/// The key of the bindings to groups, which may contain any service account.
const GROUPS: &str = "";
/// Bounds the work for each workload.
const MAX_BINDINGS: usize = 200;

/// Each binding with the namespace of its subject, by the name of the service account.
type Bindings<'a> = BTreeMap<&'a str, Vec<(&'a Spec, Option<&'a str>)>>;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let Some(bindings) = bindings(input).filter(|it| !it.is_empty()) else { return Vec::new() };
    // A log with the refusal is better evidence, and another rule reports it.
    if input.logs_meaning("rbac-forbidden-app").next().is_some() {
        return Vec::new();
    }
    input.graph.workloads().filter(|it| it.is_complete()).filter_map(|it| finding(input, &bindings, it)).collect()
}

/// `None` if the subjects of some binding are unknown. Source: kubernetes/kubernetes pkg/registry/rbac/validation, `appliesToUser`.
fn bindings(cluster: &Cluster) -> Option<Bindings<'_>> {
    let mut index = Bindings::new();
    for binding in cluster.graph.of_kind("RoleBinding").iter().chain(cluster.graph.of_kind("ClusterRoleBinding")) {
        if !binding.is_complete() {
            return None;
        }
        for subject in binding.root.select("subjects.*") {
            let name = subject.get("name")?.literal()?;
            let user = name.strip_prefix("system:serviceaccount:").and_then(|it| it.split_once(':'));
            let (account, namespace) = match (subject.text_at("kind"), user) {
                (Some("ServiceAccount"), _) => (name, subject.text_at("namespace").or(binding.namespace())),
                (Some("User"), Some((namespace, account))) => (account, Some(namespace)),
                (Some("Group"), _) if name == "system:authenticated" || name.starts_with("system:serviceaccounts") => {
                    (GROUPS, name.strip_prefix("system:serviceaccounts:"))
                }
                _ => continue,
            };
            index.entry(account).or_default().push((binding, namespace));
        }
    }
    Some(index)
}

/// Each binding of an account with its role; `None` if the text does not show all that they grant.
fn grants<'a>(cluster: &'a Cluster, bindings: &Bindings<'a>, account: &str, namespace: Option<&str>) -> Option<Vec<(&'a Spec, &'a Spec)>> {
    let (own, shared) = (bindings.get(account)?, bindings.get(GROUPS).map_or_default(Vec::as_slice));
    if own.len() + shared.len() > MAX_BINDINGS || !own.iter().any(|it| may_be_same_namespace(it.1, namespace)) {
        return None;
    }
    let applying = own.iter().chain(shared).filter(|it| may_be_same_namespace(it.1, namespace));
    let with_roles = applying.map(|&(binding, _)| {
        let role = cluster.graph.find(binding.root.text_at("roleRef.kind")?, binding.namespace(), binding.root.text_at("roleRef.name")?)?;
        let is_open = role.root.get("aggregationRule").is_some() || role.root.get("rules").is_some_and(Node::has_placeholder);
        (role.is_complete() && !is_open).then_some((binding, role))
    });
    with_roles.collect()
}

fn allows(role: &Spec, request: &Request) -> bool {
    role.root.select("rules.*").into_iter().any(|rule| request.is_allowed_by(rule))
}

fn reaches(binding: &Spec, request: &Request, home: Option<&str>) -> bool {
    binding.id.kind == Kind::ClusterRoleBinding
        || match &request.scope {
            Scope::Own => may_be_same_namespace(binding.namespace(), home),
            Scope::Namespace(name) => may_be_same_namespace(binding.namespace(), Some(name.as_str())),
            Scope::Cluster => false,
        }
}

fn finding(cluster: &Cluster, bindings: &Bindings<'_>, workload: &Spec) -> Option<Candidate> {
    let (pod, home) = (workload.pod_spec()?, workload.namespace());
    let account = pod.text_at("serviceAccountName").or(pod.text_at("serviceAccount")).unwrap_or("default");
    let commands: Vec<_> = workload.containers().into_iter().flat_map(script::kubectl_commands).collect();
    if commands.is_empty() || is_unchosen(cluster, workload) || is_working(cluster, workload) {
        return None;
    }
    let grants = grants(cluster, bindings, account, home)?;
    let requests = commands.iter().flat_map(|command| Request::of(&command.words).into_iter().map(move |request| (command, request)));
    let denied =
        requests.filter(|(_, request)| !grants.iter().any(|(binding, role)| reaches(binding, request, home) && allows(role, request)));
    let (command, request) = denied.min_by_key(|(command, _)| command.has_fallback)?;
    let elsewhere = grants.iter().find(|(_, role)| allows(role, &request));
    let &(binding, role) = elsewhere.or_else(|| grants.iter().find(|(binding, _)| reaches(binding, &request, home))).or(grants.first())?;
    let (verb, resource, account) = (request.verb, request.resource.as_str(), truncate(account, 80));
    let place = match (&request.scope, home) {
        (Scope::Cluster, _) => say!(cluster_wide),
        (Scope::Namespace(name), _) => say!(namespace_name, name = truncate(name, 80)),
        (Scope::Own, Some(name)) => say!(namespace_name, name),
        (Scope::Own, None) => say!(namespace),
    };
    let (role_name, binding_name) = (described(&role.id), described(&binding.id));
    let fix = if reaches(binding, &request, home) {
        say!(fix_add_rule, role = role_name, group = request.group, resource, verb)
    } else if matches!(request.scope, Scope::Cluster) {
        say!(fix_grant_permission, binding = binding_name)
    } else {
        say!(fix_create_role, place, namespace = binding.namespace().unwrap_or_default(), binding = binding_name)
    };
    let title = say!(title, workload = described(&workload.id), account, verb, resource, place);
    Some(
        // A script with a fallback may expect the refusal.
        Candidate::with_severity(if command.has_fallback { Severity::Info } else { Severity::Warning }, title)
            .likely()
            .about(&workload.id)
            .also(vec![role.id.clone(), binding.id.clone()])
            .why(say!(why, verb, resource))
            .fix(fix)
            .grants_to(Some(&account))
            .run(
                command!("kubectl get rolebindings,clusterrolebindings{of} -o wide", of = namespace_flag(&workload.id))
                    .suggest(say!(shows)),
            )
            .proof(
                Proof::new(command.span, Wording::Empty)
                    .and(role.root.get("rules").map_or(role.span, |it| it.span), say!(note_role_allows))
                    .and(binding.span, say!(note_binding)),
            ),
    )
}
