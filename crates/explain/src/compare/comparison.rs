//! The result of a comparison: plain values, with evidence from both texts.

use porthole_base::i18n::{Phrase, Text};
use porthole_base::kind::Kind;
use porthole_base::text;
use porthole_diagnose::recovery::outcome::Outcome;
use porthole_diagnose::result::finding::{Evidence, Severity};
use porthole_model::object_ref::ObjectRef;
use serde::{Deserialize, Serialize};

/// The differences between two texts about one cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Comparison {
    /// Whether the text given first is the newer one.
    pub swapped: bool,
    /// How that is known.
    pub known_by: KnownBy,
    /// Whether both are from one cluster. If not, the rest is empty.
    pub kin: SameCluster,
    /// The trend of the most important change.
    pub trend: Trend,
    /// The most important change, in a line.
    pub headline: Phrase,
    /// The incidents, the most severe first.
    pub story: Vec<Chapter>,
    /// The changed objects: first those with another spec, then those that are worse, then those that are better.
    pub differences: Vec<Difference>,
    /// What only one of the texts could have shown.
    pub unseen: Vec<OnlyInOne>,
}

/// How the older text was identified.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum KnownBy {
    /// Unknown: the first one counts as the older.
    #[default]
    Given,
    /// By the ages of the same objects.
    Ages,
    /// By the times in the texts.
    Stamps,
}

/// Whether two texts are from one cluster.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum SameCluster {
    /// Unknown.
    #[default]
    Untold,
    /// They share nodes, or the address of the API server.
    Same,
    /// They have no node in common.
    Different,
}

/// The trend of a change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Trend {
    /// A new or worse fault.
    Worse,
    /// A fault is over or less severe.
    Better,
    /// Neither.
    #[default]
    Neutral,
}

impl Trend {
    /// The display label.
    pub const fn label(self) -> Text {
        match self {
            Self::Worse => text!("Worse", "变差"),
            Self::Better => text!("Better", "好转"),
            Self::Neutral => text!("Other changes", "其他变化"),
        }
    }
}

/// How an incident changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Chapter {
    pub fate: Outcome,
    pub trend: Trend,
    /// The highest severity of the incident, before and after.
    pub severity: Severity,
    /// The change in a line: "etcd-a is back, kube-apiserver-a has recovered".
    pub headline: Phrase,
    /// Its findings, causes first.
    pub points: Vec<Point>,
}

/// How a finding changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Point {
    pub fate: Outcome,
    /// A description of the change.
    pub what: Phrase,
    /// The objects of the finding.
    pub objects: Vec<ObjectRef>,
    /// The line of the older text.
    pub before: Option<Evidence>,
    /// The line of the newer text.
    pub after: Option<Evidence>,
}

/// How an object or the pods of a workload changed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Difference {
    pub fate: ObjectChange,
    pub trend: Trend,
    /// Whether someone has changed what the object declares.
    pub is_of_spec: bool,
    /// The name of the object or workload.
    pub name: String,
    /// The objects: those of the newer text, then those that only the older has.
    pub objects: Vec<ObjectRef>,
    /// What happened, in words.
    pub what: Phrase,
    /// The fields that differ.
    pub fields: Vec<Field>,
    /// Lines of the older text.
    pub before: Vec<Evidence>,
    /// Lines of the newer text.
    pub after: Vec<Evidence>,
}

impl Difference {
    /// `cart: 3 of 3 pods were replaced`.
    pub fn phrase(&self) -> Phrase {
        Phrase { en: format!("{}: {}", self.name, self.what.en), zh: format!("{}：{}", self.name, self.what.zh) }
    }
}

/// The kind of change of an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum ObjectChange {
    /// Only the newer text has it, and the older would have shown it.
    Appeared,
    /// Only the older text has it, and the newer would have shown it.
    Vanished,
    /// Pods of a workload were replaced.
    Replaced,
    /// Both have it, with differences.
    Changed,
}

/// A field with two values.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Field {
    /// Its name in kubectl: `STATUS`, `spec.replicas`.
    pub name: String,
    /// Its value in the older text.
    pub from: String,
    /// Its value in the newer text.
    pub to: String,
}

/// Objects of a kind that only one text has, because the other has no such list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OnlyInOne {
    /// Whether it is the newer text that has them.
    pub in_newer: bool,
    pub kind: Kind,
    pub count: usize,
    /// A description for the user.
    pub what: Phrase,
    /// The command that lists them.
    pub command: String,
}
