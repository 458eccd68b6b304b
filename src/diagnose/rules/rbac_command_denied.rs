//! A container runs kubectl with a request that the Roles of its service account do not allow.

mod request;
mod script;

use std::collections::BTreeMap;

use self::request::{Request, Scope};
use crate::base::strings::truncate;
use crate::diagnose::families::log_findings::current_facts;
use crate::diagnose::families::wiring::{SAME_WORKLOAD, described, is_unchosen, is_working};
use crate::diagnose::rule::prelude::*;
use crate::model::spec::{Node, may_be_same_namespace};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A pod runs a kubectl command that its Roles do not allow.", "Pod 运行的 kubectl 命令不在其 Role 允许的范围内。"),
    needs: "kubectl get role,rolebinding -o yaml",
    check,
    explains: &[
        Link { effect: "crashloop", because: FAILS },
        Link { effect: "init-blocking", because: FAILS },
        Link { effect: "job-failed", because: FAILS },
        Link { effect: "deploy-rollout-stuck", because: FAILS },
        Link { effect: "workload-unavailable", because: FAILS },
    ],
    ..Rule::DEFAULT
};

const FAILS: Because = |cluster, cause, effect| SAME_WORKLOAD(cluster, cause, effect).filter(|_| cause.severity > Severity::Info);

/// The key of the bindings to groups, which may contain any service account.
const GROUPS: &str = "";
/// Bounds the work for each workload.
const MAX_BINDINGS: usize = 200;

/// Each binding with the namespace of its subject, by the name of the service account.
type Bindings<'a> = BTreeMap<&'a str, Vec<(&'a Spec, Option<&'a str>)>>;

fn check(cluster: &Cluster) -> Vec<Finding> {
    let Some(bindings) = bindings(cluster).filter(|it| !it.is_empty()) else { return Vec::new() };
    // A log with the refusal is better evidence, and another rule reports it.
    if !current_facts(cluster, "rbac-forbidden-app").is_empty() {
        return Vec::new();
    }
    cluster.graph.workloads().filter(|it| it.is_complete()).filter_map(|it| finding(cluster, &bindings, it)).collect()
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
    let (own, shared) = (bindings.get(account)?, bindings.get(GROUPS).map(Vec::as_slice).unwrap_or_default());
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

fn finding(cluster: &Cluster, bindings: &Bindings<'_>, workload: &Spec) -> Option<Finding> {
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
        (Scope::Cluster, _) => phrase!("cluster-wide", "在整个集群中"),
        (Scope::Namespace(name), _) => phrase!("in namespace {name}", "在命名空间 {name} 中", name = truncate(name, 80)),
        (Scope::Own, Some(name)) => phrase!("in namespace {name}", "在命名空间 {name} 中", name = name),
        (Scope::Own, None) => phrase!("in its namespace", "在其命名空间中"),
    };
    let (role_name, binding_name) = (described(&role.id), described(&binding.id));
    let fix = if reaches(binding, &request, home) {
        phrase!(
            "Add a rule to {role} with `apiGroups: [\"{group}\"]`, `resources: [{resource}]` and `verbs: [{verb}]`.",
            "在 {role} 中添加规则：`apiGroups: [\"{group}\"]`、`resources: [{resource}]`、`verbs: [{verb}]`。",
            role = role_name,
            group = request.group,
            resource = resource,
            verb = verb
        )
    } else if matches!(request.scope, Scope::Cluster) {
        phrase!(
            "Grant the permission with a ClusterRole and a ClusterRoleBinding: {binding} applies only in its own namespace.",
            "用 ClusterRole 和 ClusterRoleBinding 授予该权限：{binding} 只在它自己的命名空间中生效。",
            binding = binding_name
        )
    } else {
        phrase!(
            "Create a Role and a RoleBinding {place}: {binding} applies only in namespace {namespace}.",
            "{place}创建 Role 和 RoleBinding：{binding} 只在命名空间 {namespace} 中生效。",
            place = place,
            namespace = binding.namespace().unwrap_or_default(),
            binding = binding_name
        )
    };
    let title = phrase!(
        "{workload} runs kubectl, but service account {account} cannot {verb} {resource} {place}",
        "{workload} 会运行 kubectl，但 ServiceAccount {account} 无权{place} {verb} {resource}",
        workload = described(&workload.id),
        account = account,
        verb = verb,
        resource = resource,
        place = place
    );
    Some(
        // A script with a fallback may expect the refusal.
        Finding::with_severity(if command.has_fallback { Severity::Info } else { Severity::Warning }, title)
            .likely()
            .about(&workload.id)
            .also(vec![role.id.clone(), binding.id.clone()])
            .why(phrase!(
                "The command needs permission to {verb} {resource}. It fails with Forbidden unless a binding that you did not paste \
                grants that permission.",
                "该命令需要 {verb} {resource} 的权限。除非有未粘贴的绑定授予了该权限，否则它会因 Forbidden 而失败。",
                verb = verb,
                resource = resource
            ))
            .fix(fix)
            .grants_to(Some(&account))
            .run(
                command!("kubectl get rolebindings,clusterrolebindings{of} -o wide", of = namespace_flag(&workload.id))
                    .step(phrase!("other bindings for the service account", "该 ServiceAccount 的其他绑定")),
            )
            .proof(
                Proof::new(command.span, phrase!("the command", "该命令"))
                    .and(role.root.get("rules").map_or(role.span, |it| it.span), phrase!("what the role allows", "角色允许的操作"))
                    .and(binding.span, phrase!("the binding", "该绑定")),
            ),
    )
}
