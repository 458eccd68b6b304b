//! The verdict on a drain. It hangs if it does so in the best case, and completes only if it does so in the worst.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_diagnose::command::command;
use porthole_diagnose::result::finding::Step;
use porthole_model::cluster::Cluster;
use porthole_model::pod::Pod;

use crate::whatif::drain::DrainVerdict;
use crate::whatif::drain::budgets::{Budget, budgets};
use crate::whatif::drain::pods::{Evictee, finalizer, ignores_budgets};
use crate::whatif::drain::simulation::{Case, Run, simulate};
use crate::whatif::left::{abbreviated, names};
use crate::whatif::listed::is_listed;
use crate::whatif::situation::Situation;

/// Something that could block the drain, and that the paste does not show.
pub(crate) struct Doubt {
    /// What is missing, as a clause.
    pub reason: Phrase,
    /// What the timeline assumes instead.
    pub assumption: Phrase,
    /// The command that shows it.
    pub ask: Step,
}

/// What stops the drain.
#[derive(Clone, Copy)]
pub(crate) enum Obstacle<'a> {
    /// A pod has no controller, so kubectl evicts nothing.
    Bare(&'a Pod),
    /// The budget with this name refuses an eviction indefinitely.
    Budget(&'a str),
    /// The budget with this name waits for a replacement, and this pod of the same template is failing. Likely, but not certain.
    Replacement(&'a str, &'a Pod),
    /// The kubelet of this node cannot confirm that pods have stopped.
    Unreachable(&'a str),
    /// A pod has this finalizer.
    Finalizer(&'a Pod, &'a str),
    /// Several budgets select a pod.
    Overlap(&'a Pod),
}

/// Everything that is known about a drain.
pub(crate) struct Plan<'a> {
    /// The budgets in the paste.
    pub budgets: Vec<Budget<'a>>,
    /// The pods to evict.
    pub pods: Vec<Evictee<'a>>,
    /// The best case, which the timeline shows.
    pub run: Run<'a>,
    /// The obstacle that decides the verdict.
    pub obstacle: Option<Obstacle<'a>>,
    /// The open questions.
    pub doubts: Vec<Doubt>,
}

impl<'a> Plan<'a> {
    /// Simulates the drain of the situation's nodes.
    pub(crate) fn new(s: &Situation<'a>) -> Self {
        let cluster = s.known.cluster;
        let budgets = budgets(cluster);
        let on_nodes = s.drained.iter().flat_map(|node| cluster.pods_on(node));
        let pods: Vec<Evictee<'a>> = on_nodes.filter_map(|pod| Evictee::new(cluster, pod, &budgets)).collect();
        let run = simulate(s, &pods, &budgets, Case::Best);
        let mut plan = Self { budgets, pods, run, obstacle: None, doubts: Vec::new() };
        plan.obstacle = plan.find_obstacle(s);
        let doubts =
            [plan.selector_doubt(), plan.list_doubt(cluster), plan.owner_doubt(cluster), plan.replacement_doubt(s), plan.pod_doubt(s)];
        plan.doubts = doubts.into_iter().flatten().collect();
        plan
    }

    /// The verdict.
    pub(crate) fn verdict(&self) -> DrainVerdict {
        match self.obstacle {
            Some(Obstacle::Bare(_) | Obstacle::Overlap(_)) => DrainVerdict::Fails,
            Some(Obstacle::Budget(_) | Obstacle::Replacement(..) | Obstacle::Unreachable(_) | Obstacle::Finalizer(..)) => {
                DrainVerdict::Hangs
            }
            None if self.doubts.is_empty() => {
                self.finalizer_check().map_or(DrainVerdict::Completes, |it| DrainVerdict::CannotTell(vec![it]))
            }
            None => DrainVerdict::CannotTell(self.doubts.iter().map(|it| it.ask.clone()).collect()),
        }
    }

    /// The command that shows finalizers, if they are all that could still stop the drain. Tables do not show them.
    pub(crate) fn finalizer_check(&self) -> Option<Step> {
        (self.obstacle.is_none() && self.doubts.is_empty() && self.pods.iter().any(|it| it.pod.containers.is_empty()))
            .then(|| command!("kubectl get pods -A -o yaml").step(phrase!("finalizers", "finalizers 字段")))
    }

    /// The name of the budget with that index.
    pub(crate) fn budget_name(&self, at: usize) -> &'a str {
        self.budgets.get(at).map_or("", |it| it.id.name.as_str())
    }

    /// kubectl reports a failed eviction only after all others have returned, so a hang takes precedence over it.
    fn find_obstacle(&self, s: &Situation<'a>) -> Option<Obstacle<'a>> {
        let cluster = s.known.cluster;
        let bare = self.pods.iter().find(|it| it.is_bare(cluster) == Some(true)).map(|it| Obstacle::Bare(it.pod));
        let is_selected = |pod: &Pod| self.pods.iter().any(|it| it.pod.id == pod.id && !it.budgets.is_empty());
        let blocking = || self.run.blocked.iter().filter(|(pod, _)| is_selected(pod)).map(|(_, at)| *at);
        let failing = |at: usize| self.run.failing.iter().find(|(_, by)| *by == at).map(|(pod, _)| *pod);
        let budget = blocking().find(|at| failing(*at).is_none()).map(|at| Obstacle::Budget(self.budget_name(at)));
        let replacement = blocking().find_map(|at| Some(Obstacle::Replacement(self.budget_name(at), failing(at)?)));
        let nodes = self.pods.iter().filter(|it| !it.pod.has_finished()).filter_map(|it| it.pod.node.as_ref());
        let is_silent = |name: &str| s.cut.contains(name) || cluster.nodes.get(name).is_some_and(|it| !it.answers());
        let unreachable = nodes.map(|it| it.value.as_str()).find(|it| is_silent(it)).map(Obstacle::Unreachable);
        let finalized = self.pods.iter().find_map(|it| Some(Obstacle::Finalizer(it.pod, finalizer(it.pod)?)));
        let overlap = self.pods.iter().find(|it| it.budgets.len() > 1).map(|it| Obstacle::Overlap(it.pod));
        bare.or(budget).or(unreachable).or(finalized).or(replacement).or(overlap)
    }

    /// A budget with an unknown selector is harmless only if it cannot overlap with another, and allows all evictions at once.
    fn selector_doubt(&self) -> Option<Doubt> {
        let is_risky = |at: usize, budget: &Budget<'_>| {
            let candidates: Vec<&Evictee<'_>> =
                self.pods.iter().filter(|it| it.possible.contains(&at) || it.budgets.contains(&at)).collect();
            candidates.iter().any(|it| it.possible.contains(&at))
                && (candidates.len() > budget.allowed.unwrap_or(0) || candidates.iter().any(|it| it.possible.len() + it.budgets.len() > 1))
        };
        let mut risky: Vec<&Budget<'_>> = self.budgets.iter().enumerate().filter(|(at, it)| is_risky(*at, it)).map(|(_, it)| it).collect();
        risky.order_by_key(|it| it.allowed);
        let all = abbreviated(&risky.iter().map(|it| it.id.name.as_str()).collect::<Vec<_>>());
        (!risky.is_empty()).then(|| Doubt {
            reason: if risky.len() == 1 {
                phrase!(
                    "the paste does not show which pods the PodDisruptionBudget {all} covers",
                    "文本没有显示 PodDisruptionBudget {all} 覆盖哪些 Pod",
                    all = all
                )
            } else {
                phrase!(
                    "the paste does not show which pods the PodDisruptionBudgets {all} cover",
                    "文本没有显示 PodDisruptionBudget {all} 各覆盖哪些 Pod",
                    all = all
                )
            },
            assumption: phrase!(
                "A PodDisruptionBudget covers only the workload that it is named after: {all}.",
                "PodDisruptionBudget 只覆盖与其同名的工作负载：{all}。",
                all = all
            ),
            ask: command!("kubectl get pods,pdb -A -o yaml").step(phrase!("budget selectors and pod labels", "预算的选择器和 Pod 的标签")),
        })
    }

    fn list_doubt(&self, cluster: &Cluster) -> Option<Doubt> {
        let namespaces: BTreeSet<Option<&str>> =
            self.pods.iter().filter(|it| !ignores_budgets(it.pod)).map(|it| it.pod.id.namespace.as_deref()).collect();
        namespaces.iter().any(|it| !is_listed(cluster, &Kind::PodDisruptionBudget, *it)).then(|| Doubt {
            reason: phrase!("the paste has no complete list of PodDisruptionBudgets", "文本中没有完整的 PodDisruptionBudget 列表"),
            assumption: phrase!(
                "No PodDisruptionBudget that is missing from the paste covers these pods.",
                "文本之外没有覆盖这些 Pod 的 PodDisruptionBudget。"
            ),
            ask: command!("kubectl get pdb -A").step(phrase!("budgets with 0 allowed disruptions", "允许中断数为 0 的预算")),
        })
    }

    fn owner_doubt(&self, cluster: &Cluster) -> Option<Doubt> {
        let pods: Vec<&Pod> = self.pods.iter().filter(|it| it.is_bare(cluster).is_none()).map(|it| it.pod).collect();
        let all = names(pods.iter().copied());
        (!pods.is_empty()).then(|| Doubt {
            reason: phrase!("it fails unless a controller owns {all}", "如果 {all} 没有控制器，drain 就会失败", all = all),
            assumption: phrase!("The owner of {all} is inferred from the pod name.", "{all} 的属主是按 Pod 名称推断的。", all = all),
            ask: command!("kubectl get pods -A -o yaml").step(phrase!("ownerReferences and finalizers", "ownerReferences 和 finalizers")),
        })
    }

    fn replacement_doubt(&self, s: &Situation<'a>) -> Option<Doubt> {
        let worst = simulate(s, &self.pods, &self.budgets, Case::Worst);
        let (_, at) = worst.blocked.iter().find(|(_, at)| self.run.blocked.iter().all(|(_, other)| other != at))?;
        let name = self.budget_name(*at);
        Some(Doubt {
            reason: phrase!(
                "the budget {name} blocks it unless enough pods or their replacements are ready",
                "如果就绪的 Pod 或替代 Pod 不够，预算 {name} 就会阻止 drain",
                name = name
            ),
            assumption: phrase!("The budget {name} keeps enough ready pods.", "预算 {name} 始终有足够的就绪 Pod。", name = name),
            ask: command!("kubectl get nodes,pods,pdb,pv,pvc,statefulsets,jobs -A -o yaml")
                .step(phrase!("whether the replacements fit on other nodes", "替代的 Pod 能否调度到其他节点")),
        })
    }

    /// Pods that the paste omits, or that are already terminating for an unknown reason.
    pub(crate) fn pod_doubt(&self, s: &Situation<'_>) -> Option<Doubt> {
        let is_unplaced = |pod: &Pod| pod.node.is_none() && pod.status.is_some() && !ignores_budgets(pod);
        if !s.known.lists_pods || s.known.cluster.pods.values().any(is_unplaced) {
            return Some(Doubt {
                reason: phrase!("the paste may not show every pod on the node", "文本可能没有显示该节点上的所有 Pod"),
                assumption: phrase!("Only pods whose node appears in the paste are counted.", "只统计文本中显示了节点的 Pod。"),
                ask: command!("kubectl get pods -A -o wide").step(phrase!("all pods and their nodes", "所有 Pod 及其节点")),
            });
        }
        let terminating =
            self.pods.iter().find(|it| it.pod.is_over() && !it.pod.has_finished() && !s.known.neighbours.is_decidable(it.pod))?;
        let name = terminating.pod.id.name.as_str();
        Some(Doubt {
            reason: phrase!("{name} may be stuck in Terminating", "{name} 可能卡在 Terminating", name = name),
            assumption: phrase!("{name} finishes terminating.", "{name} 能正常终止。", name = name),
            ask: command!("kubectl get pods -A -o yaml").step(phrase!("ownerReferences and finalizers", "ownerReferences 和 finalizers")),
        })
    }
}
