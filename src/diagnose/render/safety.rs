//! Decides whether dangerous advice is given. Every fix passes through here, and every command through `command::fit`.

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::diagnose::candidate::Candidate;
use crate::diagnose::command::{Command, command, namespace_flag};
use crate::diagnose::families::node_trouble::is_silent;
use crate::diagnose::finding::{Finding, Step};
use crate::diagnose::hazard::{Hazard, LastResort, Needs};
use crate::diagnose::read::{Message, Messages, Record};
use crate::diagnose::render::words::join_sentences;
use crate::model::cluster::Cluster;
use crate::model::component::Certainty;
use crate::model::health::Health;
use crate::model::node::Node;
use crate::model::object_ref::{NODE, ObjectRef};
use crate::model::unit::Activity;
use crate::phrase;

/// Steps that only the set-up of a new node has. Source: kubernetes/kubernetes cmd/kubeadm/app/cmd/phases/{init,join}.
const INSTALL_SIGNS: [&str; 3] = ["wait-control-plane", "couldn't initialize a Kubernetes cluster", "phase kubelet-start"];

/// Completes the fix with the dangerous advice that the text proves safe, or with the reason why it is withheld.
pub(super) fn settle(messages: &Messages<'_>, candidate: &Candidate, hazards: Vec<Hazard>, finding: &mut Finding) {
    if hazards.is_empty() {
        return;
    }
    let quoted = candidate.messages.iter().filter_map(|at| messages.get(*at)).collect();
    let case = Case { cluster: messages.cluster, candidate, quoted };
    let mut last_resorts = Vec::new();
    for hazard in hazards {
        match hazard {
            Hazard::LastResort(it) => last_resorts.push(it),
            Hazard::Grant(account) => finding.fix = limit_grant(&finding.fix, account.or_else(|| case.account()).as_deref()),
        }
    }
    if let Some(proved) = last_resorts.iter().find(|it| case.meets(it) && case.is_on(it.distribution)) {
        finding.fix = join_sentences(&finding.fix, &proved.advice.phrase());
    } else if let Some((reason, step)) = last_resorts.last().map(|it| case.missing_proof(it)) {
        finding.fix = join_sentences(&finding.fix, &reason);
        if finding.next.iter().all(|it| it.command != step.command) {
            finding.next.push(step);
        }
    }
}

fn limit_grant(fix: &Phrase, account: Option<&str>) -> Phrase {
    match account {
        Some("default") => phrase!(
            "Do not grant this to the `default` service account: every pod in the namespace would get the permission. Give the \
            workload its own service account with `serviceAccountName`, and bind a Role with only this permission to that account. \
            If a Helm chart installed the workload, enable its RBAC and service account options.",
            "不要把该权限授予 `default` ServiceAccount，否则命名空间中的每个 Pod 都会得到它。请用 `serviceAccountName` \
            为工作负载指定专用的 ServiceAccount，再把只含该权限的 Role 绑定到它。如果工作负载由 Helm chart 安装，请启用其 RBAC 和 \
            ServiceAccount 选项。"
        ),
        Some(_) => fix.clone(),
        None => join_sentences(
            fix,
            &phrase!(
                "Grant permissions only to the workload's own service account, never to `default`.",
                "只把权限授予工作负载专用的 ServiceAccount，不要授予 `default`。"
            ),
        ),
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
            let unit = self.cluster.provenance.units.iter().find(|unit| unit.wrote(fact)).and_then(|unit| unit.activity());
            let has_exited = unit.map_or(fact.is_last_word(), |(it, _)| matches!(it, Activity::Failed | Activity::Restarting));
            has_exited && message.is_open() && (!states.is_empty() || fact.program.as_deref().is_some_and(is_named))
        })
    }

    /// An upgrade prints many of the same errors, but then the node holds a cluster's data.
    fn has_failed_install(&self, installer: &str) -> bool {
        let runs = |verbs: &[&str]| {
            let mut origins = self.quoted.iter().filter_map(|it| it.origin);
            origins.any(|it| it.program == installer && it.command.split(' ').any(|word| verbs.contains(&word)))
        };
        let says = |signs: &[&str]| self.quoted.iter().any(|it| signs.iter().any(|sign| it.statement.text.contains(sign)));
        (runs(&["init", "join"]) || says(&INSTALL_SIGNS)) && !runs(&["upgrade", "phase"]) && !says(&["upgrade"])
    }

    /// A node, or the node of a pod.
    fn node_of(&self, id: &ObjectRef) -> Option<&Node> {
        let of_pod = self.cluster.pods.get(id).and_then(|pod| pod.node.as_ref()).map(|it| &it.value);
        self.cluster.nodes.get(of_pod.or(Some(&id.name).filter(|_| id.kind == Kind::Node))?)
    }

    fn is_on(&self, distribution: &str) -> bool {
        let is_stated = self.cluster.distribution.as_ref().is_some_and(|it| it.value == distribution && it.certainty == Certainty::Certain);
        let has_spoken = self.quoted.iter().any(|it| it.statement.program.is_some_and(|program| program.starts_with(distribution)));
        distribution.is_empty() || is_stated || has_spoken
    }

    /// Why the advice is withheld, and the command that would supply the proof.
    fn missing_proof(&self, advice: &LastResort) -> (Phrase, Step) {
        let nodes = |purpose: Phrase| command!("kubectl get nodes -o wide").step(purpose);
        match advice.needs {
            Needs::NodeLost => (
                phrase!(
                    "Do not force anything yet: the input does not show that the node is down.",
                    "暂时不要执行任何强制操作：输入中看不出该节点已宕机。"
                ),
                self.node_step(),
            ),
            Needs::FailedInstall => (
                phrase!(
                    "Do not reset the node unless it is new: it may hold the data of a cluster.",
                    "除非这是新节点，否则不要重置它：其上可能存有集群的数据。"
                ),
                nodes(phrase!("whether the node already belongs to a cluster", "该节点是否已属于某个集群")),
            ),
            _ if self.meets(advice) => (
                phrase!(
                    "Do not erase anything yet: the safe procedure depends on the distribution, which the input does not show.",
                    "暂时不要清除任何数据：安全的做法取决于发行版，而输入中看不出是哪一种。"
                ),
                nodes(phrase!("the versions, which show the distribution", "版本号，从中可以看出发行版")),
            ),
            _ => (
                phrase!(
                    "Do not erase anything yet: the input does not show that the component is down.",
                    "暂时不要清除任何数据：输入中看不出该组件已停止工作。"
                ),
                self.state_step(),
            ),
        }
    }

    fn node_step(&self) -> Step {
        let node = self.candidate.objects().filter_map(|id| self.node_of(id)).min_by_key(|it| it.is_ready() == Some(true));
        let describe = node.map_or_else(|| command!("kubectl describe nodes"), |it| Command::describe("node", &it.id));
        describe.step(phrase!("whether the node still reports", "该节点是否仍在上报状态"))
    }

    fn state_step(&self) -> Step {
        let (subject, purpose) = (&self.candidate.subject, phrase!("whether the component is down", "该组件是否已停止工作"));
        let service = self.quoted.iter().find_map(|it| match it.record {
            Record::Log(fact) if fact.is_of_node_service() => fact.program.as_deref(),
            _ => None,
        });
        match service {
            Some(unit) => {
                let node = if subject.kind == Kind::Node { &subject.name } else { NODE };
                command!("systemctl status {unit}", unit).step_on(node, purpose)
            }
            None if subject.namespace.is_some() => command!("kubectl get pods{of} -o wide", of = namespace_flag(subject)).step(purpose),
            None => command!("kubectl get pods -A -o wide").step(purpose),
        }
    }
}
