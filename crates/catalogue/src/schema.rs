//! The schema of the catalogue's YAML files, documented in `docs/catalogue.md`. `build.rs` shares this file and rejects whatever does not
//! fit.

use std::fmt;

use serde::de::{self, Deserializer, SeqAccess, Visitor};
use serde::{Deserialize, Serialize};

use super::fact::Fact;

/// An entry as it is written.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
#[serde(default, deny_unknown_fields)]
#[expect(clippy::struct_excessive_bools, reason = "each is a key of the catalogue")]
pub(crate) struct Definition {
    pub id: String,
    /// Where the message is printed or documented, or `unconfirmed`.
    pub source: String,
    pub signal: String,
    pub severity: Option<Severity>,
    /// The part that fails, then the part that it cannot reach or use, if any. `Site::Pod` stands for whichever program wrote the line.
    pub site: Vec<Site>,
    pub role: Option<Role>,
    /// Whether the message has only the cause that the texts give. Otherwise an answer from it is at most likely.
    pub certain: bool,
    pub speakers: Option<Speakers>,
    pub tags: Vec<Tag>,
    /// Why a call fails, in two or three words of English and of Chinese.
    pub call_label: Option<[String; 2]>,
    /// The cause in a few words of English and of Chinese, if the title is too long for a card.
    pub brief: Option<[String; 2]>,
    pub pull_failure: Option<PullFailure>,
    #[serde(deserialize_with = "one_or_many")]
    pub covers: Vec<String>,
    pub variants: Vec<Variant>,
    #[serde(deserialize_with = "one_or_many")]
    pub aliases: Vec<String>,
    #[serde(deserialize_with = "one_or_many")]
    pub superseded_by: Vec<String>,
    pub fatal: bool,
    #[serde(deserialize_with = "one_or_many")]
    pub programs: Vec<String>,
    pub requires_program: bool,
    pub fallback: bool,
    #[serde(deserialize_with = "one_or_many")]
    pub event_reasons: Vec<String>,
    pub matches_info: bool,
    #[serde(deserialize_with = "one_or_many")]
    pub patterns: Vec<String>,
    /// The slots that a parser fills in, for an entry without patterns.
    pub stated: Option<Vec<String>>,
    #[serde(deserialize_with = "one_or_many")]
    pub unless: Vec<String>,
    pub en: Option<Texts>,
    pub zh: Option<Texts>,
    /// The numbers of the sentences of `why` that the short answer shows.
    pub short_why: Option<Vec<usize>>,
    pub last_resort: Vec<LastResort>,
    pub next: Vec<Next>,
    #[serde(deserialize_with = "one_or_many")]
    pub samples: Vec<String>,
    /// The rare words of its samples and texts, if it has a short pattern. The build fills this in.
    pub vocabulary: String,
}

#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Severity {
    Critical,
    Warning,
    Info,
    Harmless,
}

/// What the matched words say about a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Role {
    /// Why, specifically.
    Cause,
    /// Why, in words that many programs share.
    Generic,
    /// What failed. Any reason can follow.
    Wrapper,
    /// That a run failed. The reason is in other lines.
    Outcome,
    /// A condition, without its reason.
    State,
    /// Normal chatter.
    Noise,
    /// A person's own words.
    Hearsay,
}

/// Who wrote a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Speaker {
    /// A program in a container.
    Pod,
    /// A service on a node, including the kubelet in its events.
    Node,
    /// A controller, in an event or a condition.
    Controller,
    /// A command at a prompt.
    Tool,
    /// kubeadm, Ansible and similar programs.
    Installer,
    Person,
}

/// The speakers for which an entry's texts are true.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(untagged, expecting = "`any`, `cluster`, or a list of pod, node, controller, tool, installer and person")]
pub(crate) enum Speakers {
    Group(Group),
    Only(Vec<Speaker>),
}

#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Group {
    Any,
    /// Anyone but an application: the message is about a component of the cluster.
    Cluster,
}

/// Advice that erases data, resets a node or forces a deletion, with what the text must show before it is given.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct LastResort {
    pub needs: Needs,
    /// The names of the programs that the advice is for, separated by spaces.
    #[serde(default)]
    pub component: String,
    /// The distribution that the advice is for; empty if it is the same on all.
    #[serde(default)]
    pub distribution: String,
    pub en: String,
    pub zh: String,
}

/// The state in which a last resort does no further harm.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Needs {
    /// The component is down.
    Down,
    /// The installer failed while it set up a new node.
    FailedInstall,
    /// The node of the affected pod has stopped reporting.
    NodeLost,
    /// The user asked for the deletion, and the message names the option that confirms it.
    Refusal,
}

/// A property of an entry that the diagnosis acts on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Tag {
    /// The target was not reached at all.
    Unreachable,
    /// The target of a call answered with an error, or a proxy could not get an answer from it. The reason is at the target.
    CalleeFailed,
    /// The target of a call refuses it because of its own state, although its pods may be ready.
    CalleeState,
    /// A workload answers most requests with an error, so it is down for its users.
    FailsRequests,
    /// A monitoring system reports a symptom.
    Alert,
    /// A service of a node, such as the kubelet, does not run.
    NodeServiceDown,
    /// A program exited, and its own last error is the reason.
    Exit,
    /// No pod on the node can get a sandbox.
    BlocksSandboxes,
    /// A node has no pod network.
    NoPodNetwork,
    /// A pod waits for a claim, and the claim has the reason.
    WaitsForClaim,
    /// Too few members of etcd work, and each has its own reason.
    CountsEtcdMembers,
    /// Only an autoscaler says this, also if the line does not name it.
    OfAutoscaler,
    /// Only those who run kubectl with this configuration are affected.
    BlocksKubectl,
    /// Every client of the API server is affected.
    BlocksApi,
    /// Nothing gets through the failing part, even if its pods are ready. The class's paths stop there.
    Outage,
    /// The fix grants a permission to a service account.
    Grants,
    /// How another fault looks from outside, so a finding about a state may replace it.
    Symptom,
    /// Its patterns match only in the case in which they are written.
    ExactCase,
    /// The fix warns against a tempting action, so it is shown before the cause is known.
    Warns,
    /// A program cannot listen, because another process has the port.
    PortInUse,
    /// The typed command is itself the mistake, so running it again checks nothing.
    WrongCommand,
    /// It is noise in a long log, but the fault if the user has pasted nothing else.
    FaultIfChosen,
    /// Its title itself guesses at the cause.
    Guesses,
    /// A status of a protocol. The advice of any wrapper around it is more specific.
    Status,
}

/// A part that every cluster has, or talks to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Site {
    Kubectl,
    ApiServer,
    Etcd,
    Scheduler,
    Controllers,
    Node,
    Kubelet,
    Runtime,
    Network,
    Storage,
    Registry,
    Dns,
    Entry,
    Service,
    Pod,
    Config,
    External,
}

/// The class of an image pull error, by which rules compare the pulls of several pods.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum PullFailure {
    /// The repository does not exist or requires a login. Registries do not say which.
    Denied,
    /// The tag or repository does not exist.
    NotFound,
    /// The registry requires credentials.
    Unauthorized,
    /// Too many pulls.
    RateLimit,
    /// The node cannot resolve the name of the registry.
    Name,
    /// Certificate errors, or no TLS.
    Tls,
    /// No route to the registry, or no answer.
    Unreachable,
    /// No image for this CPU or operating system.
    Platform,
    /// The node's disk is full.
    Disk,
}

/// Other texts for an entry, which replace its own when all conditions hold.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Variant {
    pub when: When,
    #[serde(default)]
    pub certain: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub brief: Option<[String; 2]>,
    pub en: Texts,
    pub zh: Texts,
    #[serde(default)]
    pub next: Vec<Next>,
}

/// The conditions of a variant. Each list that is not empty needs one match.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct When {
    pub speakers: Vec<Speaker>,
    /// Prefixes of the speaker's program.
    pub programs: Vec<String>,
    /// Words in the message.
    pub contains: Vec<String>,
    /// Facts from the rest of the text, such as `distribution=eks` or `pull_secret`.
    pub facts: Vec<Fact>,
}

/// The texts of an entry in one language.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Texts {
    pub title: String,
    pub why: String,
    pub fix: String,
}

/// A suggested command.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(untagged, deny_unknown_fields, expecting = "a command, or `run` or `node` with the captions `en` and `zh`")]
pub(crate) enum Next {
    Bare(String),
    Run {
        run: String,
        #[serde(default)]
        en: String,
        #[serde(default)]
        zh: String,
    },
    Node {
        node: String,
        #[serde(default)]
        en: String,
        #[serde(default)]
        zh: String,
    },
}

fn one_or_many<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<String>, D::Error> {
    struct OneOrMany;

    impl<'de> Visitor<'de> for OneOrMany {
        type Value = Vec<String>;

        fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
            formatter.write_str("a string or a list of strings")
        }

        fn visit_str<E: de::Error>(self, text: &str) -> Result<Self::Value, E> {
            Ok(vec![text.to_owned()])
        }

        fn visit_seq<A: SeqAccess<'de>>(self, list: A) -> Result<Self::Value, A::Error> {
            Vec::deserialize(de::value::SeqAccessDeserializer::new(list))
        }
    }

    deserializer.deserialize_any(OneOrMany)
}
