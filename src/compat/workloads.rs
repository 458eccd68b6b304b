//! The workload picture: owners of pods as trees, by namespace, with desired and ready pods, rollouts, autoscalers and budgets.
#![allow(deprecated, reason = "these items refer to each other")]

#[deprecated(note = "use `layout::diagram::draw`")]
pub mod draw;
#[deprecated(note = "use `layout::diagram::draw`")]
pub mod grow;
#[deprecated(note = "use `layout::diagram::draw`")]
pub mod guards;
#[deprecated(note = "use `layout::diagram::draw`")]
pub mod tree;

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::base::kind::Kind;
use crate::base::order::Map;
use crate::base::order::SharedSort;
use crate::layout::card::Card;
use crate::layout::health::{Ranked, Readiness};
use crate::layout::request::{LayoutRequest, is_wanted};
use crate::layout::scene::{Caption, Drawn, Health, Scene};
use crate::layout::spaces::{self, Space};
use crate::layout::squares::Filled;
use crate::layout::workloads::draw::Widths;
use crate::layout::workloads::gather::{Draft, Drafts, gather_each, rank};
use crate::layout::workloads::tree::Tree;
use crate::model::cluster::Other;
use crate::model::object_ref::ObjectRef;
use crate::model::part::{PartId, Section};
use crate::report::Report;

/// Maximum number of `ReplicaSets` or Jobs drawn for one owner.
const MAX_BRANCHES: usize = 8;

/// Draws the picture.
#[deprecated(note = "use `layout::diagram::draw`")]
pub fn layout(report: &Report, request: &LayoutRequest) -> Scene {
    let ranked = Ranked::new(report);
    let mut drafts = gather(&ranked);
    let mut lone: BTreeMap<String, Vec<Tree<'_>>> = BTreeMap::new();
    for (guard, target) in attach_guards(&ranked, &mut drafts) {
        let tree = alone(&ranked, guard, target);
        lone.entry(guard.id.namespace.clone().unwrap_or_default()).or_default().push(tree);
    }
    let mut all: Vec<(Space, Vec<Tree<'_>>)> = drafts.iter().map(|(name, drafts)| grown(&ranked, name, drafts, &mut lone)).collect();
    all.extend(lone.into_iter().map(|(name, trees)| (space(&name, 0, (0, 0), &trees), trees)));
    all.retain(|(space, _)| is_wanted(request, Some(space.name.as_str())));
    spaces::sort_faults_first(&mut all);
    let (spaces, trees): (Vec<Space>, Vec<Vec<Tree<'_>>>) = all.into_iter().unzip();
    let room = spaces::rows_per_namespace(&spaces, request);
    let open: Vec<(&Space, Vec<Tree<'_>>)> =
        spaces.iter().zip(trees).zip(&room).filter_map(|((space, trees), room)| Some((space, capped(space, trees, (*room)?)))).collect();
    let widths = Widths::new(open.iter().flat_map(|(_, trees)| trees));
    let areas = open.into_iter().map(|(space, trees)| draw::area(space, trees, widths)).collect();
    let folded: Vec<Space> = spaces.iter().zip(&room).filter(|(_, room)| room.is_none()).map(|(it, _)| it.clone()).collect();
    spaces::arrange(areas, &folded, None).finish()
}

/// An autoscaler without its target, or a budget that matches nothing.
fn alone(report: &Ranked<'_>, guard: &crate::model::cluster::Other, target: Option<crate::model::object_ref::ObjectRef>) -> Tree<'static> {
    if guard.id.kind == Kind::PodDisruptionBudget {
        return Tree::single_card(Filled::without_squares(guards::budget(report, guard)));
    }
    let (card, _) = guards::scaler(report, guard);
    let Some(target) = target else { return Tree::single_card(Filled::without_squares(card)) };
    let listed = report.cluster.scope.covering(&target.kind, target.namespace.as_deref()).is_some();
    let (presence, health, absence) =
        if listed { (Drawn::Absent, Health::Broken, Some(Caption::ExpectedAbsent)) } else { (Drawn::NotShown, Health::Unknown, None) };
    let captions =
        [Caption::Name(target.name.clone()), Caption::Verbatim(target.kind.name().to_owned())].into_iter().chain(absence).collect();
    let ghost = Card { presence, health, objects: vec![target.clone()], ..Card::new(PartId::Pod(target), captions) };
    Tree { guards: vec![card], ..Tree::single_card(Filled::without_squares(ghost)) }
}

fn grown<'a>(report: &Ranked<'_>, name: &str, drafts: &Drafts<'a>, lone: &mut BTreeMap<String, Vec<Tree<'a>>>) -> (Space, Vec<Tree<'a>>) {
    let namespace = (!name.is_empty()).then_some(name);
    let pods = drafts.values().fold((0, 0), |(ready, all), draft: &Draft<'_>| {
        let of_sets = draft.sets.values().flat_map(|it| &it.pods);
        let count = Readiness::of(report, draft.direct.iter().chain(of_sets).copied());
        (ready + count.ready, all + count.all)
    });
    let count = drafts.len();
    let mut trees: Vec<Tree<'a>> = drafts.values().map(|draft| grow::tree(report, namespace, draft)).collect();
    for tree in &mut trees {
        cap_branches(tree);
    }
    trees.extend(lone.remove(name).into_iter().flatten());
    (space(name, count, pods, &trees), trees)
}

fn space(name: &str, count: usize, pods: (u32, u32), trees: &[Tree<'_>]) -> Space {
    Space {
        name: name.to_owned(),
        health: trees.iter().map(Tree::health).max().unwrap_or_default(),
        count: Caption::Workloads(small(count)),
        pods,
        cost: 1 + trees.iter().map(Tree::cost).sum::<usize>(),
    }
}

fn small(count: usize) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX)
}

/// Merges surplus branches of a tree into one, with their pods.
fn cap_branches(tree: &mut Tree<'_>) {
    if tree.branches.len() <= MAX_BRANCHES {
        return;
    }
    tree.branches.order_by_key(|it| Reverse(it.card.health));
    let left = tree.branches.split_off(MAX_BRANCHES - 1);
    let of = tree.owner.card.captions.first().map(|it| if let Caption::Name(name) = it { name.as_str() } else { "" }).unwrap_or_default();
    let of = match &tree.owner.card.id {
        PartId::Pod(id) => id.to_string(),
        _ => of.to_owned(),
    };
    let id = PartId::Section { of: format!("{of}+"), section: Section::Workloads };
    tree.branches.push(more(left, id));
}

/// As many trees as fit, keeping the worst; the pods of the others are merged into one card.
fn capped<'a>(space: &Space, mut trees: Vec<Tree<'a>>, room: usize) -> Vec<Tree<'a>> {
    if space.cost <= room {
        return trees;
    }
    trees.order_by_key(|it| Reverse(it.health()));
    let mut used = 2;
    let fits = trees.iter().take_while(|it| {
        used += it.cost();
        used <= room
    });
    let fits = fits.count();
    let left = trees.split_off(fits);
    let cards = left.into_iter().map(|tree| {
        let mut cells = tree.owner.cells;
        let health = tree.branches.iter().map(|it| it.card.health).fold(tree.owner.card.health, Health::max);
        cells.extend(tree.branches.into_iter().flat_map(|it| it.cells));
        Filled { card: Card { health, ..tree.owner.card }, cells }
    });
    trees.push(Tree::single_card(more(cards.collect(), PartId::Section { of: format!("{}+", space.name), section: Section::Workloads })));
    trees
}

fn more(left: Vec<Filled<'_>>, id: PartId) -> Filled<'_> {
    let caption = Caption::More(small(left.len()));
    let health = left.iter().map(|it| it.card.health).max().unwrap_or_default();
    let (mut cells, mut objects) = (Vec::new(), Vec::new());
    for it in left {
        objects.extend(it.card.objects);
        cells.extend(it.cells);
    }
    Filled { card: Card { health, objects, ..Card::new(id, vec![caption]) }, cells }
}

/// All namespaces; the name is empty if it is unknown.
#[deprecated(note = "use `layout::diagram::draw`")]
pub fn gather<'a>(report: &'a Ranked<'a>) -> Map<&'a str, Drafts<'a>> {
    gather_each(report).collect()
}

/// Assigns each autoscaler and budget to its workload; returns those without one, with their target.
#[deprecated(note = "use `layout::diagram::draw`")]
pub fn attach_guards<'a>(report: &'a Ranked<'a>, spaces: &mut Map<&'a str, Drafts<'a>>) -> Vec<(&'a Other, Option<ObjectRef>)> {
    let mut alone = Vec::new();
    for it in report.cluster.others_of(&Kind::HorizontalPodAutoscaler) {
        let (_, target) = guards::scaler(report, it);
        let draft = target.as_ref().and_then(|target| {
            let key = (rank(Some(&target.kind)), target.name.clone(), Some(target.kind.clone()));
            spaces.get_mut(it.id.namespace.as_deref().unwrap_or_default())?.get_mut(&key)
        });
        match draft {
            Some(draft) => draft.scalers.push(it),
            None => alone.push((it, target)),
        }
    }
    for it in report.cluster.others_of(&Kind::PodDisruptionBudget) {
        let mut any = false;
        let drafts = spaces.get_mut(it.id.namespace.as_deref().unwrap_or_default());
        for draft in drafts.into_iter().flat_map(Map::values_mut) {
            let pod = draft.direct.first().or_else(|| draft.sets.values().find_map(|it| it.pods.first())).copied();
            if let Some(how) = guards::guards(it, &draft.place.name, pod).filter(|_| !any) {
                draft.budgets.push((it, how));
                any = true;
            }
        }
        if !any {
            alone.push((it, None));
        }
    }
    alone
}
