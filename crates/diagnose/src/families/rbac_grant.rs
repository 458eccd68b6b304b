//! A permission that the API server refused, and the Role that grants exactly this.

use std::collections::BTreeMap;

use porthole_base::strings::is_generated;

use crate::families::refused_pods::between;
use crate::prelude::*;
use crate::texts::families_rbac_grant as texts;

/// A missing permission.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Right<'a> {
    /// The user that was refused.
    pub user: &'a str,
    /// `get`, `list`, …
    pub verb: &'a str,
    /// `deployments`, `pods/log`.
    resource: &'a str,
    group: &'a str,
    /// The object, if the permission can be limited to it.
    pub name: Option<&'a str>,
    /// `None` for a cluster-wide permission.
    pub namespace: Option<&'a str>,
}

/// The kind of user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum UserKind<'a> {
    /// A program in a pod: namespace and name of its account.
    Account(&'a str, &'a str),
    /// An anonymous user.
    Nobody,
    /// A component of the cluster, which has its own roles.
    Component,
    /// A person, or a program outside the cluster.
    User,
}

impl<'a> Right<'a> {
    /// `secrets "db" is forbidden: User "x" cannot get resource "secrets" in API group "" in the namespace "shop"`.
    /// Source: k8s.io/apiserver, `forbiddenMessage` in pkg/endpoints/handlers/responsewriters/errors.go.
    pub(crate) fn refused(message: &'a str) -> Option<Self> {
        let verb = between(message, "\" cannot ", " ")?;
        // Up to release 1.11: `cannot list deployments.extensions at the cluster scope`.
        let old = || message.split_once("\" cannot ").and_then(|(_, rest)| rest.split(' ').nth(1)).unwrap_or_default();
        let (resource, group) =
            between(message, " resource \"", "\"").map_or_else(|| old().split_once('.').unwrap_or((old(), "")), |it| (it, ""));
        let object = || message.split_once("\" is forbidden: User ")?.0.rsplit_once('"').map(|(_, name)| name);
        Some(Self {
            user: between(message, "User \"", "\"")?,
            verb,
            resource,
            group: between(message, "in API group \"", "\"").unwrap_or(group),
            // `create` cannot be limited to a name, and a generated one is different the next time. A list has a name if it selects by it.
            name: object().filter(|name| verb != "create" && !has_generated_part(name)),
            namespace: between(message, "in the namespace \"", "\""),
        })
    }

    /// The kind of user that lacks it.
    pub(crate) fn user_kind(&self) -> UserKind<'a> {
        match self.user.strip_prefix("system:") {
            Some("anonymous") => UserKind::Nobody,
            Some(rest) => match rest.strip_prefix("serviceaccount:").and_then(|it| it.split_once(':')) {
                Some((namespace, name)) => UserKind::Account(namespace, name),
                None => UserKind::Component,
            },
            None => UserKind::User,
        }
    }

    /// `deployments.apps/scale`, as kubectl takes it.
    pub(crate) fn resource(&self) -> String {
        let (plural, sub) = self.resource.split_once('/').unzip();
        let group = if self.group.is_empty() { String::new() } else { format!(".{}", self.group) };
        format!("{}{group}{}", plural.unwrap_or(self.resource), sub.map_or_default(|it| format!("/{it}")))
    }

    /// Whether it grants much more than it seems: reading `nodes/proxy` allows commands in every pod of a node.
    /// Source: kubernetes.io, "RBAC good practices", access to the proxy subresource of nodes.
    pub(crate) fn is_master_key(&self) -> bool {
        self.resource == "nodes/proxy"
    }

    /// The command that grants exactly this; `None` if it should not be granted.
    pub(crate) fn command(&self) -> Option<Command> {
        let to = match self.user_kind() {
            UserKind::Account(namespace, name) => command!("--serviceaccount={namespace}:{name}", namespace, name),
            UserKind::User => command!("--user={user}", user = self.user),
            UserKind::Nobody | UserKind::Component => return None,
        };
        if self.is_master_key() {
            return None;
        }
        // Source: kubernetes/kubernetes plugin/pkg/auth/authorizer/rbac/bootstrappolicy/namespace_policy.go.
        if self.name == Some("extension-apiserver-authentication") && matches!(self.verb, "get" | "list" | "watch") {
            let binding = format!("{}-auth-reader", self.user.rsplit(':').next().unwrap_or_default());
            let role = "extension-apiserver-authentication-reader";
            return Some(command!("kubectl create rolebinding {binding} -n kube-system --role={role} {to}", binding, role, to));
        }
        let (kind, place) = match self.namespace {
            Some(namespace) => ("role", command!(" -n {namespace}", namespace)),
            None => ("clusterrole", Command::default()),
        };
        let owner = if let UserKind::Account(_, name) = self.user_kind() { format!("{name}-") } else { String::new() };
        // The name of a role cannot contain a slash.
        let role = format!("{owner}{}-{}", self.verb, self.resource.replace('/', "-"));
        let only = self.name.map_or_default(|name| command!(" --resource-name={name}", name));
        // A program that lists objects goes on to watch them.
        let is_informer = matches!((self.verb, self.user_kind()), ("list" | "watch", UserKind::Account(..)));
        let (verb, resource) = (if is_informer { command!("list,watch") } else { command!("{verb}", verb = self.verb) }, self.resource());
        Some(command!(
            "kubectl create {kind} {role}{place} --verb={verb} --resource={resource}{only} && kubectl create \
            {kind}binding {role}{place} --{kind}={role} {to}",
            kind,
            role,
            place,
            verb,
            resource,
            only,
            to
        ))
    }
}

/// Whether a name contains a random suffix, a hash, a timestamp or a Helm revision.
fn has_generated_part(name: &str) -> bool {
    let is_hash = |part: &str| part.len() >= 8 && part.bytes().all(|it| it.is_ascii_hexdigit());
    let is_random = |part: &str| (5..=10).contains(&part.len()) && part.contains(char::is_numeric) && part.contains(char::is_alphabetic);
    let mut parts = name.split(['-', '.']).skip(1);
    name.starts_with("sh.helm.release.") || parts.any(|part| is_generated(part, 5..=10) || is_hash(part) || is_random(part))
}

/// Groups refusals by permission. It stays limited to one object if no other was requested.
pub(crate) fn by_right<'a, T>(refused: impl Iterator<Item = (Right<'a>, T)>) -> Vec<(Right<'a>, Vec<T>)> {
    let mut found: Vec<(Right<'a>, Vec<T>)> = Vec::new();
    let mut positions = BTreeMap::new();
    for (right, source) in refused {
        let position = *positions.entry(Right { name: None, ..right }).or_insert(found.len());
        match found.get_mut(position) {
            Some((have, all)) => {
                have.name = have.name.filter(|name| Some(*name) == right.name);
                all.push(source);
            }
            None => found.push((right, vec![source])),
        }
    }
    found
}

/// What to do instead of granting `nodes/proxy`.
pub(crate) fn no_master_key() -> Wording {
    say!(why)
}
