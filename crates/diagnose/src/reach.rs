//! "Can A reach B?": DNS, the Service, its pods and the `NetworkPolicies` of both ends, hop by hop.

mod objections;
mod path;
mod target;
pub(crate) mod wording;

use porthole_base::i18n::{Phrase, Text};
use porthole_base::span::Span;
use porthole_base::strings::truncate;
use porthole_base::{phrase, text};
use porthole_model::cluster::Cluster;

/// Whether one workload can connect to another.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Reach {
    /// The answer in one line.
    pub title: Phrase,
    /// The worst outcome of its hops.
    pub outcome: Outcome,
    /// In the order in which a connection passes them.
    pub hops: Vec<Hop>,
    /// What the answer assumes because the text does not show it.
    pub assumptions: Vec<Phrase>,
}

/// One thing that a connection needs.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Hop {
    /// What is checked.
    pub stage: Stage,
    pub outcome: Outcome,
    /// The reason, as a sentence.
    pub what: Phrase,
    /// The line that shows it.
    pub line: Option<Span>,
}

/// The result of a hop, the best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Outcome {
    /// The connection gets through.
    Passes,
    /// The text does not show enough to decide.
    Unknown,
    /// The connection fails here.
    Fails,
}

/// What a hop checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Stage {
    /// The caller may send DNS queries.
    Dns,
    /// The name belongs to a Service.
    Name,
    /// The Service has the port.
    Port,
    /// The Service selects pods.
    Selector,
    /// The pods have the port.
    TargetPort,
    /// A pod is ready.
    Endpoints,
    /// The caller's policies allow the connection.
    Egress,
    /// The callee's policies allow it.
    Ingress,
}

impl Outcome {
    /// The machine-readable name: `passes`, `unknown` or `fails`.
    pub fn id(self) -> &'static str {
        match self {
            Self::Passes => "passes",
            Self::Unknown => "unknown",
            Self::Fails => "fails",
        }
    }

    /// The label shown to users.
    pub fn label(self) -> Text {
        match self {
            Self::Passes => text!("OK", "通过"),
            Self::Unknown => text!("unknown", "无法判断"),
            Self::Fails => text!("failed", "不通"),
        }
    }
}

impl Stage {
    /// The machine-readable name, such as `target-port`.
    pub fn id(self) -> &'static str {
        self.names().0
    }

    /// The label shown to users.
    pub fn label(self) -> Text {
        self.names().1
    }

    fn names(self) -> (&'static str, Text) {
        match self {
            Self::Dns => ("dns", text!("DNS queries", "DNS 请求")),
            Self::Name => ("name", text!("Hostname", "域名")),
            Self::Port => ("port", text!("Service port", "Service 端口")),
            Self::Selector => ("selector", text!("Selector", "选择算符")),
            Self::TargetPort => ("target-port", text!("Pod port", "Pod 端口")),
            Self::Endpoints => ("endpoints", text!("Ready pods", "就绪的 Pod")),
            Self::Egress => ("egress", text!("Egress", "出站")),
            Self::Ingress => ("ingress", text!("Ingress", "入站")),
        }
    }
}

/// Follows a connection from a workload or pod to another, or to a Service.
///
/// Both are written `name`, `namespace/name`, `kind/name` or `kind/namespace/name`. `to` may also be a DNS name, an IP address or a URL, and
/// may end in `:port` or `:port/udp`. The error says which name is unknown or ambiguous, and lists the candidates.
pub fn reach(cluster: &Cluster, from: &str, to: &str) -> Result<Reach, Phrase> {
    let caller = target::caller(cluster, from)?;
    let target = target::callee(cluster, caller, to)?;
    let (hops, assumptions) = path::follow(cluster, caller, &target)?;
    let outcome = hops.iter().map(|it| it.outcome).max().unwrap_or(Outcome::Unknown);
    let (from, to) = (truncate(&caller.name, 80), truncate(&target.printed(), 80));
    let title = match outcome {
        Outcome::Passes => phrase!("{from} can reach {to}", "{from} 可以访问 {to}", from = from, to = to),
        Outcome::Fails => phrase!("{from} cannot reach {to}", "{from} 无法访问 {to}", from = from, to = to),
        Outcome::Unknown => {
            phrase!(
                "Not enough information to determine whether {to} is reachable from {from}",
                "根据文本无法判断 {from} 能否访问 {to}",
                from = from,
                to = to
            )
        }
    };
    Ok(Reach { title, outcome, hops, assumptions })
}
