//! A condition on what the input shows: `language=java`, `port=5432|3306`, `not dns_ready`. `build.rs` shares this file.

use serde::de::value::{Error, StrDeserializer};
use serde::{Deserialize, Serialize};

/// It is true, false or unknown for an input.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(try_from = "String", into = "String")]
pub struct Fact {
    pub topic: Topic,
    /// One of them must fit. Empty for a topic that is a yes or a no.
    pub values: Vec<String>,
    pub is_negated: bool,
    written: String,
}

/// The topics up to `Slot` take values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Topic {
    Product,
    Language,
    Runtime,
    Distribution,
    /// Part of the name of an image.
    Image,
    /// The beginning of the address that was not reached.
    Address,
    Port,
    /// Part of the path of a field of the pod's containers.
    Field,
    /// A field of the spec, or of the pod's spec or a container, with an optional value: `hostNetwork:true`.
    Sets,
    /// The container that the message is about.
    Container,
    /// A resource of which the object's namespace has at least one: `limitranges`.
    Listed,
    /// Words of the message, in lower case.
    Says,
    /// Words of a warning or an error in the object's log, in lower case.
    Logged,
    /// A word of the typed command.
    Typed,
    /// A slot that has a value.
    Slot,
    /// The message has been repeated for ten minutes.
    Lasting,
    /// The speaker runs on a host.
    OutsidePods,
    PullSecret,
    /// The object has an EC2 host name.
    AwsHost,
    /// The object is neither a pod nor a node.
    WorkloadOrResource,
    /// The pod has more than one container.
    SeveralContainers,
    /// The message is about an init container.
    InitContainer,
    Restarted,
    /// The slot `path` is on one of the pod's volumes.
    PathOnVolume,
    /// The Service or pod that was called, or the Service that is the object, has a ready pod.
    TargetReady,
    /// Every node uses most of its CPU or memory.
    NodesBusy,
    /// A CRD exists for the slots `kind` and `version`.
    CrdInstalled,
    /// The host or address may be that of a Service or a pod.
    InCluster,
    DnsReady,
    /// A `NetworkPolicy` exists in any namespace, since that of the target can also drop a call.
    NetworkPolicy,
    /// A `NetworkPolicy` allows the pod no egress at all.
    EgressDenied,
    /// The slot `kind` or `version` has a letter in a case that no API uses.
    WrongCase,
    EksAutoMode,
    /// The slot `image` has neither a registry nor an account.
    BareImage,
    /// The port or the path of the failed request is that of a kubelet.
    CallsKubelet,
}

impl TryFrom<String> for Fact {
    type Error = String;

    fn try_from(written: String) -> Result<Self, String> {
        let positive = written.strip_prefix("not ");
        let text = positive.unwrap_or(&written);
        let (topic, values) = text.split_once('=').unwrap_or((text, ""));
        let topic = Topic::deserialize(StrDeserializer::<Error>::new(topic)).map_err(|error| error.to_string())?;
        if values.is_empty() == (topic <= Topic::Slot) {
            return Err(format!("`{written}` lacks a value, or takes none"));
        }
        Ok(Self { topic, values: values.split_terminator('|').map(str::to_owned).collect(), is_negated: positive.is_some(), written })
    }
}

impl From<Fact> for String {
    fn from(fact: Fact) -> Self {
        fact.written
    }
}
