//! The kubectl commands that a collection can run. All of them only read.

use crate::collect::resources::Resource;

/// Lines that are fetched from the end of a log.
pub(super) const LOG_LINES: usize = 200;
/// The most that is fetched of one container's log, because a single line can have any length.
const LOG_BYTES: usize = 1_000_000;
/// The API server's own health checks, which include etcd. Every account may read them.
pub(super) const READYZ: &str = "--raw=/readyz?verbose";

/// The namespaces to collect.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Namespaces {
    All,
    One(String),
    /// The one that kubectl chooses without `-n`.
    Default,
}

/// One run of kubectl.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Query {
    /// The namespace and the name of the context, separated by a space. It does not contact the cluster.
    Context,
    Version,
    ClusterInfo,
    Readiness,
    ApiResources,
    List(Resource, Namespaces),
    Detail(Detail),
}

/// A log or a description. Only [`follow_ups`](crate::collect::follow_up::follow_ups) builds one, from validated words.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Detail {
    pub(super) namespace: Option<String>,
    pub(super) subject: Subject,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Subject {
    Description(Resource, Target),
    Log { of: Target, containers: Containers, is_previous: bool },
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Target {
    /// `web-1`, or for a log also `deployments/web`.
    Named(String),
    Selected(String),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Containers {
    Default,
    Named(String),
    All,
}

impl Query {
    /// The arguments of kubectl, without those that select the cluster.
    pub fn arguments(&self) -> Vec<String> {
        match self {
            Self::Context => words(&["config", "view", "--minify", "-o", "jsonpath={.contexts[0].context.namespace} {.current-context}"]),
            Self::Version => words(&["version"]),
            Self::ClusterInfo => words(&["cluster-info"]),
            Self::Readiness => words(&["get", READYZ]),
            Self::ApiResources => words(&["api-resources", "--verbs=list", "-o", "name"]),
            Self::List(resource, namespaces) => {
                let scope: &[&str] = match namespaces {
                    _ if !resource.is_namespaced() => &[],
                    Namespaces::All => &["-A"],
                    Namespaces::One(name) => &["-n", name],
                    Namespaces::Default => &[],
                };
                words(&[&["get", resource.name()], scope, &["-o", "yaml"]].concat())
            }
            Self::Detail(detail) => detail.arguments(),
        }
    }

    /// Whether the output describes the cluster. The others only decide what to collect.
    pub fn is_recorded(&self) -> bool {
        !matches!(self, Self::Context | Self::ApiResources)
    }
}

impl Detail {
    fn arguments(&self) -> Vec<String> {
        let (mut all, target) = match &self.subject {
            Subject::Description(resource, target) => (words(&["describe", resource.name()]), target),
            Subject::Log { of, .. } => (words(&["logs"]), of),
        };
        all.extend(self.namespace.iter().flat_map(|name| words(&["-n", name])));
        all.extend(match target {
            Target::Named(name) => words(&[name]),
            Target::Selected(selector) => words(&["-l", selector]),
        });
        if let Subject::Log { containers, is_previous, .. } = &self.subject {
            all.extend(match containers {
                Containers::Default => Vec::new(),
                Containers::Named(name) => words(&["-c", name]),
                Containers::All => words(&["--all-containers"]),
            });
            if *containers == Containers::All || matches!(target, Target::Selected(_)) {
                all.extend(words(&["--prefix", "--ignore-errors"]));
            }
            all.extend(is_previous.then(|| "--previous".to_owned()));
            all.extend([format!("--tail={LOG_LINES}"), format!("--limit-bytes={LOG_BYTES}")]);
        }
        all
    }
}

fn words(all: &[&str]) -> Vec<String> {
    all.iter().map(|word| (*word).to_owned()).collect()
}
