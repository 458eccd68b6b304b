//! What earlier releases offered for writing rules. Each function converts its findings and calls the engine.

use crate::base::i18n::Phrase;
use crate::catalogue::Meaning;
use crate::diagnose::candidate::Candidate;
use crate::diagnose::families::{flags_step, hanging_links, service_links, storage_links};
use crate::diagnose::finding::{Draft, Finding, Proof, Step};
use crate::diagnose::read::Input;
use crate::diagnose::wording::{Worded, Wording};
use crate::diagnose::{entry_fix, kubectl_errors};
use crate::model::cluster::{Cluster, KubectlMessage};
use crate::model::pod::Pod;
use crate::model::query::workload::Group;

/// Imports for a program's own rules.
pub mod prelude {
    pub use crate::base::i18n::Phrase;
    pub use crate::base::kind::Kind;
    #[expect(deprecated, reason = "the released paths")]
    pub use crate::compat::commands::{in_namespace, kubectl, on_node};
    pub use crate::diagnose::finding::{Confidence, Draft, Finding, Proof, Severity, Step};
    pub use crate::diagnose::rule::{Because, Link, Rule, Story};
    pub use crate::model::cluster::{Cluster, Other};
    pub use crate::model::object_ref::ObjectRef;
    pub use crate::model::pod::Pod;
    pub use crate::{phrase, text};
}

/// Links a terminating pod to a pod that waits for its volume.
#[deprecated(note = "use `Rule::explains`")]
pub fn holds(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    hanging_links::holds(&Input::read(cluster), &cause.into(), &effect.into()).map(|it| it.phrase())
}

/// Links the only node that is not Ready to pods that got stuck together.
#[deprecated(note = "use `Rule::explains`")]
pub fn lost_with(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    hanging_links::lost_with(&Input::read(cluster), &cause.into(), &effect.into()).map(|it| it.phrase())
}

/// The cause is about the Service or pod that a program cannot reach.
#[deprecated(note = "use `Rule::explains`")]
pub fn link_called_service(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    service_links::link_called_service(&Input::read(cluster), &cause.into(), &effect.into()).map(|it| it.phrase())
}

/// Both are about one Ingress.
#[deprecated(note = "use `Rule::explains`")]
pub fn link_same_ingress(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    service_links::link_same_ingress(&Input::read(cluster), &cause.into(), &effect.into()).map(|it| it.phrase())
}

/// The pods are the driver's plugin on the node of the waiting pod.
#[deprecated(note = "use `Rule::explains`")]
pub fn link_node_plugin(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    storage_links::link_node_plugin(&Input::read(cluster), &cause.into(), &effect.into()).map(|it| it.phrase())
}

/// The pods are the provisioner of the claim.
#[deprecated(note = "use `Rule::explains`")]
pub fn link_provisioner(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    storage_links::link_provisioner(&Input::read(cluster), &cause.into(), &effect.into()).map(|it| it.phrase())
}

/// The effect is about the cause's claim, or about a pod that uses it.
#[deprecated(note = "use `Rule::explains`")]
pub fn same_claim(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    storage_links::same_claim(&Input::read(cluster), &cause.into(), &effect.into()).map(|it| it.phrase())
}

/// `kubectl describe` of a control-plane pod, for its flags.
#[deprecated(note = "use `Finding::next`")]
pub fn describe(pod: &Pod) -> Step {
    flags_step::describe(pod).step()
}

/// The address and certificates that kubectl uses.
#[deprecated(note = "use `Finding::next`")]
pub fn view_kubeconfig() -> Step {
    kubectl_errors::show_kubeconfig().step()
}

/// One finding about the connection to the API server, with the messages as proof.
#[deprecated(note = "use `diagnose`")]
pub fn finding(cluster: &Cluster, messages: &[&KubectlMessage], draft: Draft) -> Vec<Finding> {
    let unproved = draft.proof(Proof::new(crate::base::span::Span::default(), Phrase::default()));
    kubectl_errors::candidates(cluster, messages, Candidate::from(&unproved).into_draft()).iter().map(Candidate::finding).collect()
}

/// The fix of an entry, with unusual values quoted for a shell.
#[deprecated(note = "use `Finding::fix`")]
pub fn fix(meaning: &Meaning, value: &dyn Fn(&str) -> Option<String>) -> Phrase {
    entry_fix::fix(meaning, &|slot| value(slot).map(Wording::Value)).phrase()
}

impl Group<'_> {
    /// A proof with the line of each pod.
    #[deprecated(note = "use `Proof::new`")]
    pub fn proof(&self, note: Phrase) -> Proof {
        self.quote(note.wording()).map(Wording::phrase)
    }

    /// A proof with the STATUS line of each pod.
    #[deprecated(note = "use `Proof::new`")]
    pub fn proof_of_status(&self, note: Phrase) -> Proof {
        self.quote_status(note.wording()).map(Wording::phrase)
    }
}
