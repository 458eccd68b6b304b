//! The imports of nearly every rule.

pub(crate) use porthole_base::kind::Kind;
pub(crate) use porthole_base::order::SharedSort;
pub(crate) use porthole_base::pod_status::PodState;
pub(crate) use porthole_catalogue::schema::{Site, Tag};
pub(crate) use porthole_model::cluster::{Cluster, Other};
pub(crate) use porthole_model::object_ref::ObjectRef;
pub(crate) use porthole_model::pod::Pod;
pub(crate) use porthole_model::spec::{Form, Spec};

pub(crate) use crate::candidate::depth::Depth;
pub(crate) use crate::candidate::hazard::LastResort;
pub(crate) use crate::candidate::phase::Phase;
pub(crate) use crate::candidate::{Candidate, Draft};
pub(crate) use crate::command::{Command, Suggestion, command, namespace_flag};
pub(crate) use crate::definition::{Because, Consequence, Rule, Story};
pub(crate) use crate::families::group_proof::GroupProof;
pub(crate) use crate::read::Input;
pub(crate) use crate::result::edit::Edit;
pub(crate) use crate::result::finding::{Confidence, Proof, Severity};
pub(crate) use crate::wording::{Worded, Wording, say};
