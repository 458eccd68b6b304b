//! The kubectl commands that a collection can run. All of them only read.

use porthole_model::provenance::{COLLECTOR_LIST_OPTIONS, COLLECTOR_LOG_OPTIONS, RECENT_LOG_OPTIONS};

use crate::collect::resources::{Resource, SHOW_MANAGED_FIELDS};

/// Lines that are fetched from the end of a log.
pub(super) const LOG_LINES: usize = 200;
/// An ingress controller logs the requests of all routes, which soon push out an error about one of them.
const SHARED_LOG_LINES: usize = 1_000;
/// Enough for some dozen stack traces, or for the requests before an outage.
const LONGER_LOG_LINES: usize = 2_000;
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

/// A log, a description or a table. Only this module builds one, from validated words.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Detail {
    pub(super) namespace: Option<String>,
    pub(super) subject: Subject,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Subject {
    Description(Resource, Target),
    Log {
        of: Target,
        containers: Containers,
        run: Run,
    },
    Table(Resource, Namespaces),
    /// One custom resource, or all of a namespace. Only a part of the output is kept.
    Relative(Resource, Option<String>),
    /// All objects of a custom kind. Only their states are kept.
    States(Resource, Namespaces),
}

/// Which part of a container's log is fetched.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Run {
    Previous,
    Current,
    /// The last minutes of the current run.
    Recent,
    /// The current run of an ingress controller.
    Shared,
    /// More of the current run, because requests fail.
    Longer,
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
                let mut all = list(resource, namespaces, "json");
                all.extend(resource.needs_managed_fields().then(|| SHOW_MANAGED_FIELDS.to_owned()));
                all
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
            Subject::Description(resource, target @ Target::Selected(_)) => {
                (words(&["describe", resource.name(), "--show-events"]), target)
            }
            Subject::Description(resource, target) => (words(&["describe", resource.name()]), target),
            Subject::Log { of, .. } => (words(&["logs"]), of),
            Subject::Relative(resource, name) => {
                let mut all = list(resource, &self.namespace.clone().map_or(Namespaces::Default, Namespaces::One), "json");
                all.splice(2..2, name.clone());
                return all;
            }
            Subject::States(resource, namespaces) => {
                let mut all = list(resource, namespaces, "json");
                all.extend(COLLECTOR_LIST_OPTIONS.split(' ').map(str::to_owned));
                return all;
            }
            Subject::Table(resource, namespaces) => return list(resource, namespaces, "wide"),
        };
        all.extend(self.namespace.iter().flat_map(|name| words(&["-n", name])));
        all.extend(match target {
            Target::Named(name) => words(&[name]),
            Target::Selected(selector) => words(&["-l", selector]),
        });
        if let Subject::Log { containers, run, .. } = &self.subject {
            all.extend(match containers {
                Containers::Default => Vec::new(),
                Containers::Named(name) => words(&["-c", name]),
                Containers::All => words(&["--all-containers"]),
            });
            if *containers == Containers::All || matches!(target, Target::Selected(_)) {
                all.extend(words(&["--prefix", "--ignore-errors"]));
            }
            all.extend((*run == Run::Previous).then(|| "--previous".to_owned()));
            all.extend(match run {
                Run::Recent => words(&RECENT_LOG_OPTIONS),
                Run::Longer => vec![format!("--tail={LONGER_LOG_LINES}")],
                Run::Shared => vec![format!("--tail={SHARED_LOG_LINES}")],
                Run::Previous | Run::Current => vec![format!("--tail={LOG_LINES}")],
            });
            all.extend(COLLECTOR_LOG_OPTIONS.split(' ').map(str::to_owned));
        }
        all
    }
}

fn list(resource: &Resource, namespaces: &Namespaces, format: &str) -> Vec<String> {
    let scope: &[&str] = match namespaces {
        _ if !resource.is_namespaced() => &[],
        Namespaces::All => &["-A"],
        Namespaces::One(name) => &["-n", name],
        Namespaces::Default => &[],
    };
    words(&[&["get", resource.name()], scope, &["-o", format]].concat())
}

fn words(all: &[&str]) -> Vec<String> {
    all.iter().map(|word| (*word).to_owned()).collect()
}
