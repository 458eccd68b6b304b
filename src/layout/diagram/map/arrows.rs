//! Turns the links of the dependency graph into arrows, and adds the cards at their ends.

use std::collections::BTreeSet;

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::base::order::SharedSort;
use crate::diagnose::finding::Severity;
use crate::layout::diagram::chips::words;
use crate::layout::diagram::focus::Focus;
use crate::layout::diagram::map::cards::is_given;
use crate::layout::diagram::map::inventory::{Inventory, MAX_ENDS};
use crate::layout::health::{Ranked, object_health};
use crate::layout::scene::{Caption, Drawn, Health, Symbol};
use crate::layout::site::Site;
use crate::model::graph::{Break, Link, Relation, State};
use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;
use crate::phrase;

/// More or longer labels would hide the arrows of a route.
const MAX_LABELLED_LINKS: usize = 12;
const MAX_LABEL_CHARS: usize = 24;

/// A reference or a call between two cards.
#[derive(Clone)]
pub(in crate::layout::diagram) struct Arrow {
    pub from: usize,
    pub to: usize,
    /// `Ok` if its target exists, and `Unknown` if the text does not show that.
    pub health: Health,
    pub label: Option<Caption>,
    pub purpose: Caption,
    /// Whether requests travel along it.
    pub is_call: bool,
}

impl Arrow {
    /// An arrow for a connection that the text shows without a reference.
    pub fn known(from: usize, to: usize, words: Phrase, proof: Option<PartId>) -> Self {
        Self { from, to, health: Health::Ok, label: None, purpose: Caption::Reference { words, proof: proof.map(Box::new) }, is_call: true }
    }
}

/// Adds the calls and routes, then the other references that matter now.
pub(super) fn add<'r>(all: &mut Inventory, report: &Ranked<'r>, focus: &Focus<'r>) {
    let links = report.cluster.graph.links();
    let mut builder = Builder { all, report, focus };
    builder.add_blockers(links);
    let is_other = |it: &&Link| it.relation != Relation::BlockedBy;
    // The second round finds the references of the cards that the first has added, such as the class of a claim. The last
    // joins the cards that the second has added.
    let mut rest: Vec<&Link> = links.iter().filter(is_other).collect();
    for _ in 0..3 {
        rest.retain(|link| !builder.add_link(link));
    }
    // What blocks a card in another incident has its arrow too, once both are drawn.
    for link in links.iter().filter(|link| !is_other(link)) {
        if let Some((from, to)) = builder.all.find(report, &link.from).zip(builder.all.find(report, &link.wanted)) {
            let fails = builder.all.items.get(from).is_some_and(|item| item.card.is_faulty());
            builder.join(link, from, to, fails);
        }
    }
    all.arrows.order_by_key(|it| (it.from, it.to, std::cmp::Reverse(it.health >= Health::Look)));
    all.arrows.dedup_by(|next, kept| {
        let is_same = (next.from, next.to) == (kept.from, kept.to);
        // One of several paths would misdescribe the arrow.
        if is_same && kept.health < Health::Look && next.label != kept.label {
            kept.label = None;
        }
        is_same
    });
}

struct Builder<'a, 'r> {
    all: &'a mut Inventory,
    report: &'a Ranked<'r>,
    focus: &'a Focus<'r>,
}

impl Builder<'_, '_> {
    /// Adds the quotas, webhooks and missing storage classes that the open incident quotes, with everything that they block.
    fn add_blockers(&mut self, links: &[Link]) {
        let quoted: BTreeSet<_> = self.focus.findings.iter().flat_map(|(it, _)| it.evidence.iter().map(|it| it.span)).collect();
        let blocked = || links.iter().filter(|it| it.relation == Relation::BlockedBy);
        let blockers: BTreeSet<&ObjectRef> = blocked().filter(|it| quoted.contains(&it.field.span)).map(|it| &it.wanted).collect();
        // A quota also blocks workloads for other reasons, which are other incidents.
        let is_shown = |it: &&Link| quoted.contains(&it.field.span) || it.wanted.namespace.is_none() && blockers.contains(&it.wanted);
        let mut shown: Vec<&Link> = blocked().filter(is_shown).collect();
        shown.order_by_key(|it| blockers.contains(&it.from));
        for link in shown {
            let from = self.card_of(&link.from, None);
            let to = self.card_of(&link.wanted, Some(from));
            let rank = self.focus.objects.len();
            for (at, id) in [(from, &link.from), (to, &link.wanted)] {
                let Some(item) = self.all.items.get_mut(at) else { continue };
                item.card.list(id);
                item.card.presence = Drawn::Seen;
                item.card.health = item.card.health.max(Health::Look);
                item.card.rank = item.card.rank.or(Some(rank));
            }
            self.join(link, from, to, true);
        }
    }

    fn card_of(&mut self, id: &ObjectRef, near: Option<usize>) -> usize {
        self.all.find(self.report, id).unwrap_or_else(|| self.all.add_object(self.report, id, near))
    }

    fn is_open(&self, at: usize) -> bool {
        self.all.items.get(at).is_some_and(|it| it.is_open)
    }

    /// Adds the arrows of a link. Returns `false` if its holder or its only target has no card yet.
    fn add_link(&mut self, link: &Link) -> bool {
        let ends = link.ends();
        let from = match self.all.find(self.report, &link.from) {
            Some(from) => from,
            // An opened card also shows what acts on it.
            None if matches!(link.relation, Relation::Scales | Relation::Selects) => {
                let Some(open) = ends.iter().take(3).filter_map(|id| self.all.find(self.report, id)).find(|at| self.is_open(*at)) else {
                    return true;
                };
                self.all.add_object(self.report, &link.from, Some(open))
            }
            None => return false,
        };
        if link.relation.is_of_operator() {
            self.add_chain_link(link, from);
            return true;
        }
        let fails = self.is_finding(link, from);
        for id in ends.iter().take(MAX_ENDS) {
            let to = match self.all.find(self.report, id) {
                Some(to) => to,
                None if self.needs_card(link, from, id, fails) => self.all.add_object(self.report, id, Some(from)),
                None if ends.len() == 1 => return false,
                None => continue,
            };
            let producer = self.report.cluster.graph.operators.producer(id);
            if let Some(item) = self.all.items.get_mut(to).filter(|_| producer.is_some()) {
                item.card.list(id);
                item.card.rank =
                    item.card.rank.or(producer.filter(|producer| fails && self.focus.has(producer)).map(|_| self.focus.objects.len()));
            }
            self.join(link, from, to, fails);
        }
        true
    }

    /// A link between custom resources fails if the open incident has its target.
    fn add_chain_link(&mut self, link: &Link, from: usize) {
        let to = match self.all.find(self.report, &link.wanted) {
            Some(to) => to,
            None if self.is_open(from) && link.relation != Relation::Controls => self.all.add_object(self.report, &link.wanted, Some(from)),
            None => return,
        };
        let is_failing = |at: usize| self.all.items.get(at).is_some_and(|item| self.focus.rank(&item.card).or(item.card.rank).is_some());
        let fails = self.focus.incident.is_some() && is_failing(from) && is_failing(to);
        self.join(link, from, to, fails);
    }

    /// Whether the target of a link gets a card although nothing else has given it one.
    fn needs_card(&self, link: &Link, from: usize, id: &ObjectRef, fails: bool) -> bool {
        match link.relation {
            Relation::Calls | Relation::CallsOutside | Relation::Routes => true,
            Relation::Connects => self.all.items.get(from).is_some_and(|it| it.card.is_faulty()),
            Relation::Selects => false,
            _ => fails || self.is_open(from) && !is_given(id) || object_health(self.report, id, Health::Ok) >= Health::Look,
        }
    }

    /// Whether a finding says that the link fails. Applications often name optional Services that are not installed.
    fn is_finding(&self, link: &Link, from: usize) -> bool {
        let Some(holder) = self.all.items.get(from) else { return false };
        if link.broken().is_none() && link.state != State::NotPasted {
            return self.is_suspect(link, &holder.card.objects);
        }
        let about =
            holder.card.objects.iter().take(MAX_ENDS).chain([&link.from, &link.wanted]).flat_map(|id| self.report.findings_about(id));
        let mut alarms =
            about.filter(|it| it.severity > Severity::Info || self.focus.findings.iter().any(|(own, _)| std::ptr::eq(*own, *it)));
        let fields = || [&link.field].into_iter().chain(link.field.children()).chain(&link.port).chain(&link.keys);
        let is_quoted = |span| fields().any(|it| it.span == span);
        let is_needed = link.relation == Relation::Needs && link.broken().is_some();
        let producer = self.report.cluster.graph.operators.producer(&link.wanted);
        let is_unproduced = producer.is_some_and(|id| self.focus.has(id)) && self.focus.rank(&holder.card).is_some();
        alarms.any(|it| {
            is_needed || is_unproduced || it.objects().any(|id| *id == link.wanted) || it.evidence.iter().any(|it| is_quoted(it.span))
        }) || self.is_suspect(link, &holder.card.objects)
    }

    /// Whether an incident about a workload's configuration or storage must mean this link, because the workload has no other of its kind.
    fn is_suspect(&self, link: &Link, holder: &[ObjectRef]) -> bool {
        let Some((root, Some(place))) = self.focus.findings.first().filter(|_| link.relation == Relation::Needs) else { return false };
        let kinds: &[Kind] = match place.target {
            // A path inside a volume can cause the same error.
            Some(Site::Config) if link.wanted.kind != Kind::PersistentVolumeClaim => {
                &[Kind::ConfigMap, Kind::Secret, Kind::PersistentVolumeClaim]
            }
            Some(Site::Storage) => &[Kind::PersistentVolumeClaim],
            _ => return false,
        };
        let is_candidate = |it: &&Link| it.relation == Relation::Needs && kinds.contains(&it.wanted.kind) && !is_given(&it.wanted);
        let mut all = self.report.cluster.graph.links_from(&link.from).iter().filter(is_candidate);
        is_candidate(&link) && holder.contains(&root.subject) && all.all(|it| it.wanted == link.wanted)
    }

    fn label(&self, link: &Link, fails: bool) -> Option<Caption> {
        if fails && link.broken() == Some(&Break::NoPort) {
            return Some(words(phrase!("no port {port}", "没有端口 {port}", port = link.port.as_ref()?.literal()?)));
        }
        let graph = &self.report.cluster.graph;
        let share = (graph.links_from(&link.from).len() <= MAX_LABELLED_LINKS).then(|| graph.route_share(link))?;
        (1..=MAX_LABEL_CHARS).contains(&share.len()).then_some(Caption::Verbatim(share))
    }

    fn join(&mut self, link: &Link, from: usize, to: usize, fails: bool) {
        let Some(target) = self.all.items.get_mut(to).filter(|_| from != to) else { return };
        let card = &mut target.card;
        if matches!(link.state, State::Broken(Break::Missing(_))) && card.id == PartId::Pod(link.wanted.clone()) {
            card.state = Some(words(phrase!("does not exist", "不存在")));
            if fails {
                (card.presence, card.health) = (Drawn::Absent, Health::Broken);
            }
        } else if fails && !card.symbol.is_workload() {
            card.health = card.health.max(Health::Look);
        }
        let is_seen = card.presence == Drawn::Seen || card.symbol == Symbol::Outside;
        let sound = if is_seen && link.broken().is_none() { Health::Ok } else { Health::Unknown };
        let health = if fails { Health::Broken } else { sound };
        let is_call =
            link.relation.is_call() || matches!(link.relation, Relation::Routes | Relation::Attaches) || link.from.kind == Kind::Service;
        // Requests pass the gateway before the route that attaches to it.
        let (from, to) = if link.relation == Relation::Attaches { (to, from) } else { (from, to) };
        let arrow = Arrow::known(from, to, link.purpose(), Some(PartId::arrow(&link.from, &link.wanted)));
        let label = self.label(link, fails);
        self.all.arrows.push(Arrow { health, label, is_call, ..arrow });
    }
}
