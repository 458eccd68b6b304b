//! The path of a command or a request through one cluster: the parts that it passes, and one arrow for each step.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::text;
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Subject {
    Command,
    Request,
}

impl Subject {
    pub const ALL: [Self; 2] = [Self::Command, Self::Request];

    pub const fn title(self) -> Text {
        match self {
            Self::Command => text!("Follow a command", "跟踪一条命令"),
            Self::Request => text!("Follow a request", "跟踪一个请求"),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Actor {
    Kubectl,
    ApiServer,
    Etcd,
    Controllers,
    Scheduler,
    Kubelet,
    Runtime,
    Network,
    NewPod,
    User,
    PublicDns,
    Entry,
    /// A pod that calls a Service without an entry.
    Caller,
    Service,
    Backend,
    Dns,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Journey {
    pub areas: Vec<Area>,
    /// All steps, also those after the one that fails.
    pub hops: Vec<Hop>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Area {
    /// Empty for what is outside the cluster.
    pub title: Phrase,
    pub stations: Vec<Station>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Station {
    pub actor: Actor,
    pub name: Phrase,
    pub label: Phrase,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Hop {
    pub from: Actor,
    pub to: Actor,
    pub title: Phrase,
    pub words: Phrase,
    /// A command with what it would print by then; may be empty.
    pub output: String,
    /// Why the path ends here.
    pub obstacle: Option<Phrase>,
}

impl Journey {
    /// The steps up to the first that fails.
    pub fn reached(&self) -> &[Hop] {
        self.hops.split_inclusive(|hop| hop.obstacle.is_some()).next().unwrap_or_default()
    }
}
