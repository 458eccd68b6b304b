//! The imports of nearly every rule.

pub(crate) use porthole_base::kind::Kind;
pub(crate) use porthole_base::order::SharedSort;
pub(crate) use porthole_base::pod_status::PodState;
pub(crate) use porthole_catalogue::schema::{Site, Tag};
pub(crate) use porthole_model::cluster::{Cluster, Other};
pub(crate) use porthole_model::object_ref::ObjectRef;
pub(crate) use porthole_model::pod::Pod;
pub(crate) use porthole_model::spec::{Form, Spec};

pub(crate) use crate::diagnose::candidate::depth::Depth;
pub(crate) use crate::diagnose::candidate::hazard::LastResort;
pub(crate) use crate::diagnose::candidate::phase::Phase;
pub(crate) use crate::diagnose::candidate::{Candidate, Draft};
pub(crate) use crate::diagnose::command::{Command, Suggestion, command, namespace_flag};
pub(crate) use crate::diagnose::definition::{Because, Consequence, Rule, Story};
pub(crate) use crate::diagnose::families::group_proof::GroupProof;
pub(crate) use crate::diagnose::read::Input;
pub(crate) use crate::diagnose::result::edit::Edit;
pub(crate) use crate::diagnose::result::finding::{Confidence, Proof, Severity};
pub(crate) use crate::diagnose::wording::{Worded, Wording, say};
