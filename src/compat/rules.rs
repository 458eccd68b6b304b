//! What earlier releases offered for writing rules. Each function converts its findings and calls the engine.

use crate::base::i18n::Phrase;
use crate::catalogue::Meaning;
use crate::diagnose::candidate::Candidate;
use crate::diagnose::families::flags_step;
use crate::diagnose::finding::{Draft, Finding, Proof, Step};
use crate::diagnose::render::single_rule::because;
use crate::diagnose::wording::{Worded, Wording};
use crate::diagnose::{entry_fix, kubectl_errors};
use crate::model::cluster::{Cluster, KubectlMessage};
use crate::model::pod::Pod;
use crate::model::query::workload::Group;
use crate::phrase;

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
pub fn holds(_: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    is_mentioned_by(cause, effect).then(|| phrase!("the pod holds the volume until it is removed", "Pod 被删除之前会一直占用该卷"))
}

/// Links the only node that is not Ready to pods that got stuck together.
#[deprecated(note = "use `Rule::explains`")]
pub fn lost_with(cluster: &Cluster, cause: &Finding, _: &Finding) -> Option<Phrase> {
    let mut lost = cluster.nodes.values().filter(|node| node.is_ready() == Some(false));
    let is_only_one = lost.next()?.id == cause.subject && lost.next().is_none();
    is_only_one.then(|| {
        phrase!(
            "the pods got stuck within the same minute, and {node} is the only node that is not Ready",
            "它们从同一分钟起停滞，而未就绪的节点只有 {node}",
            node = cause.subject.name
        )
    })
}

/// The cause is about the Service or pod that a program cannot reach.
#[deprecated(note = "use `Rule::explains`")]
pub fn link_called_service(_: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    is_mentioned_by(cause, effect).then(|| phrase!("the application connects to this target", "应用连接的正是该目标"))
}

/// Both are about one Ingress.
#[deprecated(note = "use `Rule::explains`")]
pub fn link_same_ingress(_: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    (cause.subject == effect.subject).then(|| phrase!("the controller therefore cannot serve this Ingress", "控制器因此无法处理该 Ingress"))
}

/// The pods are the driver's plugin on the node of the waiting pod.
#[deprecated(note = "use `Rule::explains`")]
pub fn link_node_plugin(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    because_as("crashloop", "csi-node-plugin-missing-on-node", cluster, cause, effect)
}

/// The pods are the provisioner of the claim.
#[deprecated(note = "use `Rule::explains`")]
pub fn link_provisioner(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    because_as("crashloop", "pvc-provisioner-absent", cluster, cause, effect)
}

/// The effect is about the cause's claim, or about a pod that uses it.
#[deprecated(note = "use `Rule::explains`")]
pub fn same_claim(cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    because_as("pvc-pending", if effect.rule == "sched-no-event" { "sched-no-event" } else { "pvc-unbound" }, cluster, cause, effect)
}

fn is_mentioned_by(cause: &Finding, effect: &Finding) -> bool {
    cause.objects().any(|id| *id != effect.subject && effect.also.contains(id))
}

/// Links two findings as if they were of these rules.
fn because_as(of_cause: &str, of_effect: &str, cluster: &Cluster, cause: &Finding, effect: &Finding) -> Option<Phrase> {
    because(of_cause, cluster, cause, &Finding { rule: of_effect.to_owned(), ..effect.clone() })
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
