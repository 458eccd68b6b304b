//! The effects of a simulated failure on the parts of a scene.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::i18n::Text;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_base::text;
use porthole_explain::compare::comparison::Trend;
use porthole_explain::whatif::{Course, Fate};
use porthole_layout::diagram::arrivals::is_arrival;
use porthole_layout::scene::Part;
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;

use crate::picture::mark::Mark;

/// The fate of each affected object.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Fates {
    of: BTreeMap<ObjectRef, Fate>,
    /// Number of pods that each node has received.
    arrivals: BTreeMap<ObjectRef, usize>,
    /// Whether a whole node is lost.
    of_nodes: bool,
    /// Whether the cluster no longer accepts writes.
    halted: bool,
    /// The Services, callers and routes that fail while one of the pods behind them does.
    affected: BTreeSet<ObjectRef>,
    pub(crate) etcd_members_left: Option<u32>,
    pub(crate) is_kubectl_lost: bool,
}

impl Fates {
    /// `of` holds the fates up to the current moment.
    pub fn new(of: BTreeMap<ObjectRef, Fate>, halted: bool) -> Self {
        let of_nodes = of.iter().any(|(id, fate)| id.kind == Kind::Node && is_lost(*fate));
        Self { of, of_nodes, halted, ..Self::default() }
    }

    /// The fates once some moments of a course have begun.
    pub fn after(course: &Course, moments: usize) -> Self {
        let (mut fates, mut arrivals) = (BTreeMap::new(), BTreeMap::new());
        for (id, fate) in course.moments.iter().take(moments).flat_map(|moment| &moment.touched) {
            fates.insert(id.clone(), *fate);
            if *fate == Fate::Gets {
                *arrivals.entry(id.clone()).or_default() += 1;
            }
        }
        let fates = Self::new(fates, course.loss.grave == 3).with_arrivals(arrivals).with_affected(&course.affected);
        Self { etcd_members_left: course.etcd_members_left, is_kubectl_lost: course.loss.grave >= 2, ..fates }
    }

    /// Adds the number of pods that each node has received.
    #[must_use]
    pub(crate) fn with_arrivals(self, arrivals: BTreeMap<ObjectRef, usize>) -> Self {
        Self { arrivals, ..self }
    }

    /// Adds what users lose, if one of its pods is out of service now.
    #[must_use]
    pub(crate) fn with_affected(self, objects: &[ObjectRef]) -> Self {
        let is_lost = objects.iter().any(|id| self.fails(id));
        Self { affected: objects.iter().filter(|it| is_lost && it.kind != Kind::Pod).cloned().collect(), ..self }
    }

    /// Whether an object does not work now.
    pub(crate) fn fails(&self, id: &ObjectRef) -> bool {
        self.of.get(id).is_some_and(|it| is_lost(*it) || *it == Fate::Stuck) || self.affected.contains(id)
    }

    /// Whether nothing fails.
    pub(crate) fn is_empty(&self) -> bool {
        self.of.is_empty()
    }

    /// The fate of the quorum, if etcd is affected.
    fn of_quorum(&self) -> Option<Fate> {
        let hit = |fate: Fate| self.of.iter().any(|(id, it)| *it == fate && id.name.starts_with("etcd-"));
        let lost = self.halted && (hit(Fate::Stopped) || hit(Fate::Stuck));
        if lost { Some(Fate::Stuck) } else { hit(Fate::Weaker).then_some(Fate::Weaker) }
    }

    /// Whether the failure has taken the part out of service.
    pub fn is_off(&self, part: &Part) -> bool {
        if self.is_empty() {
            return false;
        }
        if part.id == PartId::Quorum {
            return self.of_quorum() == Some(Fate::Stuck);
        }
        // An agent that was placed by counting lists the pods of all nodes.
        if let PartId::Component { node, .. } = &part.id
            && self.of.get(&ObjectRef::node(node.as_str())) == Some(&Fate::Stopped)
        {
            return true;
        }
        let members = members(part);
        let is_off = |id: &ObjectRef| match self.of.get(id) {
            Some(Fate::Stopped | Fate::Out | Fate::Stuck) => true,
            // A workload runs again once its pods are replaced; the old pod on a lost node does not.
            Some(Fate::Replaced) => self.of_nodes && is_one_pod(part),
            Some(Fate::CutOff | Fate::Weaker | Fate::Gets) | None => false,
        };
        !members.is_empty() && members.iter().all(is_off)
    }

    /// Whether a part still runs, but cannot do its work.
    pub(crate) fn is_stuck(&self, part: &Part) -> bool {
        part.objects.iter().any(|id| self.of.get(id) == Some(&Fate::Stuck))
    }

    /// Whether a part shows new pods that have not started yet.
    pub(crate) fn is_ahead(&self, part: &Part) -> bool {
        is_arrival(part) && part.objects.iter().all(|id| self.of.get(id) != Some(&Fate::Replaced))
    }

    /// The mark of a part: the worst fate among its objects, with a count.
    pub(crate) fn mark_of(&self, part: &Part) -> Option<Mark> {
        if part.id == PartId::Quorum {
            let (trend, sign, words) = match self.of_quorum()? {
                Fate::Stuck => (Trend::Worse, "▼", text!("quorum lost", "失去法定人数")),
                fate => mark_style(fate, false),
            };
            return Some(Mark { trend, sign, words: words.phrase(), low: false });
        }
        let members = members(part);
        let found: Vec<Fate> = members.iter().filter_map(|id| self.of.get(id)).copied().collect();
        let fate = *found.iter().min()?;
        // These are drawn inside their node, whose own mark covers them.
        let is_in_node = match &part.id {
            PartId::Component { node, .. } => !node.is_empty(),
            PartId::Section { of, .. } => !of.is_empty() && self.of_nodes && is_lost(fate),
            PartId::Pod(id) => is_one_pod(part) && id.namespace.as_deref() == Some("kube-system") && self.of_nodes && is_lost(fate),
            _ => false,
        };
        if is_in_node {
            return None;
        }
        let are_nodes = members.iter().all(|id| id.kind == Kind::Node);
        let (trend, sign, what) = mark_style(fate, are_nodes);
        let arrived: usize = members.iter().filter_map(|id| self.arrivals.get(id)).sum();
        let words = match (fate, arrived) {
            (Fate::Gets, 1) => phrase!("e.g. +1 pod", "例如 +1 个 Pod"),
            (Fate::Gets, 2..) => phrase!("e.g. +{n} pods", "例如 +{n} 个 Pod", n = arrived),
            _ if members.len() > 1 => {
                let count = found.iter().filter(|it| **it == fate).count();
                phrase!("{n} of {all} {what}", "{n}/{all} {what}", n = count, all = members.len(), what = what.phrase())
            }
            _ => what.phrase(),
        };
        Some(Mark { trend, sign, words, low: !matches!(part.id, PartId::Node(_)) })
    }
}

/// The objects whose fates decide that of a part, each once: its nodes or its pods. A Deployment has no fate of its own.
fn members(part: &Part) -> Vec<ObjectRef> {
    if let PartId::Node(name) = &part.id {
        return vec![ObjectRef::node(name.as_str())];
    }
    let all = || part.objects.iter().chain(part.cells.iter().flat_map(|cells| &cells.of).map(|(object, _)| object));
    let is_of_nodes = matches!(&part.id, PartId::Group { by, .. } if by == "nodes") || all().all(|id| id.kind != Kind::Pod);
    let kind = if is_of_nodes { Kind::Node } else { Kind::Pod };
    let mut members: Vec<ObjectRef> = all().filter(|id| id.kind == kind).cloned().collect();
    members.order();
    members.dedup();
    members
}

/// Whether a part is a single pod, as opposed to a workload.
fn is_one_pod(part: &Part) -> bool {
    matches!(&part.id, PartId::Pod(id) if id.kind == Kind::Pod) && part.objects.len() <= 1
}

fn is_lost(fate: Fate) -> bool {
    matches!(fate, Fate::Stopped | Fate::CutOff | Fate::Out)
}

fn mark_style(fate: Fate, of_node: bool) -> (Trend, &'static str, Text) {
    match fate {
        Fate::Stopped if of_node => (Trend::Worse, "▼", text!("no power", "已断电")),
        Fate::Out if of_node => (Trend::Worse, "▼", text!("NotReady", "NotReady")),
        Fate::Weaker if of_node => (Trend::Neutral, "≠", text!("no new pods", "不再调度")),
        Fate::Stopped => (Trend::Worse, "▼", text!("stopped", "已停止")),
        Fate::CutOff => (Trend::Worse, "▼", text!("cut off", "失联")),
        Fate::Out => (Trend::Worse, "▼", text!("out of service", "已移出")),
        Fate::Stuck => (Trend::Worse, "▼", text!("stuck", "等待处理")),
        Fate::Replaced => (Trend::Better, "▲", text!("replaced", "已替换")),
        Fate::Weaker => (Trend::Neutral, "≠", text!("no spare", "无余量")),
        Fate::Gets => (Trend::Better, "▲", text!("new pods", "新增 Pod")),
    }
}

#[cfg(test)]
mod tests {
    use porthole_layout::canvas::Canvas;
    use porthole_layout::geometry::Rect;
    use porthole_layout::scene::{Content, Texts};

    use super::*;

    /// Whether the part is off, and the text of its mark.
    fn shown(fates: &Fates, id: PartId, objects: Vec<ObjectRef>) -> (bool, String) {
        let mut canvas = Canvas::default();
        canvas.add(None, Rect { x: 0.0, y: 0.0, w: 90.0, h: 90.0 }, Part { objects, ..Part::new(id, Content::Note(Texts::default())) });
        let scene = canvas.finish();
        let part = scene.parts.first().unwrap();
        (fates.is_off(part), fates.mark_of(part).map_or_default(|it| it.words.en))
    }

    #[test]
    fn a_workload_is_off_while_all_of_its_pods_are() {
        let web = ObjectRef::namespaced(Kind::Deployment, "shop", "web");
        let pod = |name: &str| ObjectRef::pod(Some("shop"), name);
        let after = |fate: Fate, pods: &[&str]| {
            let mut of = BTreeMap::new();
            of.insert(ObjectRef::node("a"), Fate::Stopped);
            for name in pods {
                of.insert(pod(name), fate);
            }
            shown(&Fates::new(of, false), PartId::Pod(web.clone()), vec![web.clone(), pod("web-1"), pod("web-2")])
        };
        assert_eq!(after(Fate::Stopped, &["web-1"]), (false, "1 of 2 stopped".to_owned()));
        assert_eq!(after(Fate::Stopped, &["web-1", "web-2"]), (true, "2 of 2 stopped".to_owned()));
        assert_eq!(after(Fate::Replaced, &["web-1", "web-2"]), (false, "2 of 2 replaced".to_owned()));
    }

    #[test]
    fn an_agent_is_off_with_its_node() {
        let mut of = BTreeMap::new();
        of.insert(ObjectRef::node("a"), Fate::Stopped);
        let (fates, pods) = (Fates::new(of, false), ["proxy-1", "proxy-2"].map(|name| ObjectRef::pod(Some("kube-system"), name)));
        for (node, is_off) in [("a", true), ("b", false)] {
            let agent = PartId::Component { product: "kube-proxy".to_owned(), node: node.to_owned() };
            assert_eq!(shown(&fates, agent, pods.to_vec()).0, is_off, "{node}");
        }
    }

    #[test]
    fn a_node_shows_how_many_pods_it_receives() {
        let (mut of, mut arrivals) = (BTreeMap::new(), BTreeMap::new());
        of.insert(ObjectRef::node("b"), Fate::Gets);
        arrivals.insert(ObjectRef::node("b"), 3);
        let fates = Fates::new(of, false).with_arrivals(arrivals);
        assert_eq!(shown(&fates, PartId::Node("b".to_owned()), Vec::new()), (false, "e.g. +3 pods".to_owned()));
    }
}
