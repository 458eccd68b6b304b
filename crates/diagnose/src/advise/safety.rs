//! Decides whether dangerous advice is given. Every fix passes through here, and every command through `Suggestion::fitted`.

use porthole_model::component::Certainty;
use porthole_model::health::Health;
use porthole_model::node::Node;
use porthole_model::node_trouble::is_silent;
use porthole_model::object_ref::NODE;
use porthole_model::unit::Activity;

use crate::candidate::hazard::{Hazard, Needs};
use crate::prelude::*;
use crate::read::{Message, Record};
use crate::texts::advise_safety as texts;

/// Steps that only the set-up of a new node has. Source: kubernetes/kubernetes cmd/kubeadm/app/cmd/phases/{init,join}.
const INSTALL_SIGNS: [&str; 3] = ["wait-control-plane", "couldn't initialize a Kubernetes cluster", "phase kubelet-start"];

/// Completes the fix with the dangerous advice that the text proves safe, or with the reason why it is withheld.
pub(super) fn settle(input: &Input<'_>, candidate: &mut Candidate) {
    let hazards = std::mem::take(&mut candidate.hazards);
    if hazards.is_empty() {
        return;
    }
    let quoted = candidate.messages.iter().filter_map(|at| input.message(*at)).collect();
    let case = Case { cluster: input.cluster, candidate, quoted };
    let (mut fix, mut next) = (candidate.fix.clone(), candidate.next.clone());
    let mut last_resorts = Vec::new();
    for hazard in hazards {
        match hazard {
            Hazard::LastResort(it) => last_resorts.push(it),
            Hazard::Grant(account) => fix = limit_grant(&fix, account.or_else(|| case.account()).as_deref(), case.role_kind()),
        }
    }
    if let Some(proved) = last_resorts.iter().find(|it| case.meets(it) && case.is_on(it.distribution)) {
        fix = fix.then(&proved.advice);
    } else if let Some((reason, step)) = last_resorts.last().map(|it| case.missing_proof(it)) {
        fix = fix.then(&reason);
        if next.iter().all(|it| it.command != step.command) {
            next.push(step);
        }
    }
    (candidate.fix, candidate.next) = (fix, next);
}

fn limit_grant(fix: &Wording, account: Option<&str>, role: &str) -> Wording {
    match account {
        Some("default") => say!(why_not_grant, role),
        Some(_) => fix.clone(),
        None => fix.then(&say!(fix)),
    }
}

/// A candidate with the messages that it quotes.
struct Case<'a> {
    cluster: &'a Cluster,
    candidate: &'a Candidate,
    quoted: Vec<&'a Message<'a>>,
}

impl Case<'_> {
    /// The service account that was refused.
    fn account(&self) -> Option<String> {
        let in_message = self.quoted.iter().find_map(|it| {
            let (_, rest) = it.statement.text.split_once("system:serviceaccount:")?.1.split_once(':')?;
            rest.split(|c: char| !c.is_ascii_alphanumeric() && c != '-').next()
        });
        let in_spec = || self.cluster.graph.spec(&self.candidate.subject)?.pod_spec()?.text_at("serviceAccountName");
        in_message.or_else(in_spec).map(str::to_owned)
    }

    /// A Role cannot allow a request outside its namespace.
    fn role_kind(&self) -> &'static str {
        if self.quoted.iter().any(|it| it.statement.text.contains("at the cluster scope")) { "ClusterRole" } else { "Role" }
    }

    fn meets(&self, advice: &LastResort) -> bool {
        match advice.needs {
            Needs::Down => self.is_down(advice.component),
            Needs::FailedInstall => self.has_failed_install(advice.component),
            Needs::NodeLost => self.candidate.objects().filter_map(|id| self.node_of(id)).any(|node| is_silent(self.cluster, node)),
            Needs::Refusal => true,
        }
    }

    /// Whether the text shows that the finding is about this component, and that the component is down.
    fn is_down(&self, component: &str) -> bool {
        let is_named = |text: &str| text.split(['-', '/', ':', '.', '_']).any(|word| component.split(' ').any(|it| word.starts_with(it)));
        let runs_it = |id: &&ObjectRef| {
            let containers = self.cluster.pods.get(id).into_iter().flat_map(|pod| &pod.containers);
            id.kind == Kind::Pod && (is_named(&id.name) || containers.filter_map(|it| it.image.as_ref()).any(|it| is_named(&it.value)))
        };
        // A pod that should exist and is in no list is down, too.
        let state = |id: &ObjectRef| match self.cluster.health(id) {
            Health::Gone if self.cluster.pods.get(id).is_none() => Health::Harmed,
            health => health,
        };
        let states: Vec<Health> = self.candidate.objects().filter(runs_it).map(state).collect();
        if states.iter().any(|it| *it != Health::Unknown) {
            return states.contains(&Health::Harmed);
        }
        self.quoted.iter().any(|message| {
            let Record::Log(fact) = message.record else { return false };
            let unit = self.cluster.observations.units.iter().find(|unit| unit.wrote(fact)).and_then(|unit| unit.activity());
            let has_exited = unit.map_or(fact.is_last_word(), |(it, _)| matches!(it, Activity::Failed | Activity::Restarting));
            has_exited && message.is_open() && (!states.is_empty() || fact.program.as_deref().is_some_and(is_named))
        })
    }

    /// An upgrade prints many of the same errors, but then the node holds a cluster's data.
    fn has_failed_install(&self, installer: &str) -> bool {
        let runs = |verbs: &[&str]| {
            let mut origins = self.quoted.iter().filter_map(|it| it.origin);
            origins.any(|it| it.typed.program == installer && verbs.iter().any(|verb| it.typed.verb == *verb || it.typed.has_operand(verb)))
        };
        let says = |signs: &[&str]| self.quoted.iter().any(|it| signs.iter().any(|sign| it.statement.text.contains(sign)));
        (runs(&["init", "join"]) || says(&INSTALL_SIGNS)) && !runs(&["upgrade", "phase"]) && !says(&["upgrade"])
    }

    /// A node, or the node of a pod.
    fn node_of(&self, id: &ObjectRef) -> Option<&Node> {
        let of_pod = self.cluster.pods.get(id).and_then(|pod| pod.node.as_ref()).map(|it| &it.value);
        self.cluster.nodes.get(of_pod.or((id.kind == Kind::Node).then_some(&id.name))?)
    }

    fn is_on(&self, distribution: &str) -> bool {
        let is_stated = self.cluster.distribution.as_ref().is_some_and(|it| it.value == distribution && it.certainty == Certainty::Certain);
        let has_spoken = self.quoted.iter().any(|it| it.statement.program.is_some_and(|program| program.starts_with(distribution)));
        distribution.is_empty() || is_stated || has_spoken
    }

    /// Why the advice is withheld, and the command that would supply the proof.
    fn missing_proof(&self, advice: &LastResort) -> (Wording, Suggestion) {
        let nodes = |purpose: Wording| command!("kubectl get nodes -o wide").suggest(purpose);
        match advice.needs {
            Needs::NodeLost => (say!(why_not_force), self.node_step()),
            Needs::FailedInstall => (say!(why_not_reset), nodes(say!(node_already_belongs))),
            _ if self.meets(advice) => (say!(why_not_erase_safe), nodes(say!(versions_show_distribution))),
            _ => (say!(why_not_erase_component), self.state_step()),
        }
    }

    fn node_step(&self) -> Suggestion {
        let node = self.candidate.objects().filter_map(|id| self.node_of(id)).min_by_key(|it| it.is_ready() == Some(true));
        let describe = node.map_or_else(|| command!("kubectl describe nodes"), |it| Command::describe("node", &it.id));
        describe.suggest(say!(shows))
    }

    fn state_step(&self) -> Suggestion {
        let (subject, purpose) = (&self.candidate.subject, say!(component_down));
        let service = self.quoted.iter().find_map(|it| match it.record {
            Record::Log(fact) if fact.is_of_node_service() => fact.program.as_deref(),
            _ => None,
        });
        match service {
            Some(unit) => {
                let node = if subject.kind == Kind::Node { &subject.name } else { NODE };
                command!("systemctl status {unit}", unit).suggest_on(node, purpose)
            }
            None if subject.namespace.is_some() => command!("kubectl get pods{of} -o wide", of = namespace_flag(subject)).suggest(purpose),
            None => command!("kubectl get pods -A -o wide").suggest(purpose),
        }
    }
}
