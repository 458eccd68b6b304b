//! What happens if a part of this cluster fails: a course of moments from the failure on, each with the rule behind it and its timing.
//! Nothing is claimed that the text does not show: what is assumed is said, and what would show more is asked for.
//!
//! Order matters. Without a majority of etcd or without an API server no controller can write, so nothing else in the course happens.

mod control_plane;
mod controller;
mod drain;
mod ends;
mod evictions;
pub mod failure;
mod left;
mod listed;
mod loss;
mod neighbours;
mod nodes;
mod parts;
mod pod;
pub mod ranking;
mod requests;
mod room;
mod situation;
mod sources;
mod timing;
mod users;
mod volumes;

use serde::{Deserialize, Serialize};

use crate::base::i18n::Phrase;
use crate::diagnose::command::fit;
use crate::diagnose::finding::Step;
use crate::model::cluster::Cluster;
use crate::model::object_ref::ObjectRef;
use crate::phrase;

pub use crate::whatif::drain::{DrainVerdict, drain_verdict};
use crate::whatif::failure::Failure;
use crate::whatif::situation::{Known, Situation};

/// What follows from some failures that happen at the same moment.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Course {
    /// What fails.
    pub failures: Vec<Failure>,
    /// The question: `What if worker-2 loses power?`
    pub title: Phrase,
    /// What is lost, and for how long, in a sentence or two.
    pub outcome: Phrase,
    /// What happens when, in order.
    pub moments: Vec<Moment>,
    /// What still works, and why.
    pub works: Vec<Phrase>,
    /// What is taken for granted because the text does not show it.
    pub assumptions: Vec<Phrase>,
    /// The commands that would show it.
    pub ask: Vec<Step>,
    /// How much is lost.
    pub loss: Loss,
    /// What users lose, the most important first: a pod of each workload that is down, then what leads to it.
    pub affected: Vec<ObjectRef>,
}

/// Something that happens after the failure.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Moment {
    /// Seconds after the failure, at the earliest.
    pub from: u32,
    /// Seconds after the failure, at the latest.
    pub to: u32,
    /// What happens.
    pub what: Phrase,
    /// The rule behind it, with its timing.
    pub rule: Phrase,
    /// Where the rule is written down.
    pub source: String,
    /// The objects that it touches, and what becomes of them.
    pub touched: Vec<(ObjectRef, Fate)>,
    /// What somebody must do; empty where it goes on by itself.
    pub act: Phrase,
    /// The command for it.
    pub run: Vec<Step>,
}

/// What becomes of an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Fate {
    /// It stops.
    Stopped,
    /// It runs on, but nobody reaches it.
    CutOff,
    /// The cluster knows that it is lost, and sends it no requests.
    Out,
    /// It, or what should replace it, waits for somebody to act.
    Stuck,
    /// Another takes its place.
    Replaced,
    /// It goes on, with nothing to spare.
    Weaker,
    /// It takes over pods of others.
    Gets,
}

/// How much is lost; the greater, the worse.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Loss {
    /// 3: nothing can be changed any more; 2: nobody reaches the API servers; 1: the cluster's DNS or its way in is down.
    pub grave: u32,
    /// Workloads without a pod until somebody acts.
    pub stuck: u32,
    /// Workloads without a pod until they are replaced.
    pub down: u32,
    /// Pods that stop.
    pub pods: u32,
}

impl Loss {
    /// Whether anything is down for a while.
    pub fn is_outage(&self) -> bool {
        self.grave > 0 || self.stuck > 0 || self.down > 0
    }
}

impl Moment {
    /// When it happens: `0 s`, `40–55 s`, `5 min 40 s – 6 min`.
    pub fn when(&self) -> Phrase {
        let (from, to) = (clock(self.from), clock(self.to));
        if self.from == self.to {
            from
        } else if self.to < 100 {
            phrase!("{from}–{to}", "{from}–{to}", from = self.from, to = to)
        } else {
            phrase!("{from} – {to}", "{from}–{to}", from = from, to = to)
        }
    }

    /// The pods that move, each with a node that could take it. The nodes are touched in the order of the pods that they receive.
    pub(crate) fn moves(&self) -> impl Iterator<Item = (&ObjectRef, &ObjectRef)> {
        let with = move |wanted: Fate| self.touched.iter().filter(move |(_, fate)| *fate == wanted).map(|(id, _)| id);
        with(Fate::Replaced).zip(with(Fate::Gets))
    }

    /// Something that happens in that time, by a rule that is written down there.
    fn new((from, to): (u32, u32), what: Phrase, rule: Phrase, source: &str) -> Self {
        Self { from, to, what, rule, source: source.to_owned(), ..Self::default() }
    }

    /// What becomes of these.
    fn touch<'a>(mut self, objects: impl IntoIterator<Item = &'a ObjectRef>, fate: Fate) -> Self {
        self.touched.extend(objects.into_iter().map(|id| (id.clone(), fate)));
        self
    }

    /// What somebody must do.
    fn act(mut self, act: Phrase) -> Self {
        self.act = act;
        self
    }

    /// The command for it.
    fn run(mut self, steps: impl IntoIterator<Item = Step>) -> Self {
        self.run.extend(steps);
        self
    }
}

impl Course {
    /// Something is assumed, and a command would show it.
    fn assume(&mut self, what: Phrase, ask: Option<Step>) {
        if !self.assumptions.contains(&what) {
            self.assumptions.push(what);
        }
        self.ask.extend(ask.filter(|step| self.ask.iter().all(|it| it.command != step.command)));
    }
}

/// A time after the failure: `40 s`, `5 min 40 s`.
pub fn clock(secs: u32) -> Phrase {
    let (minutes, rest) = (secs / 60, secs % 60);
    match (minutes, rest) {
        _ if secs < 100 => phrase!("{n} s", "{n} 秒", n = secs),
        (_, 0) => phrase!("{n} min", "{n} 分钟", n = minutes),
        _ => phrase!("{n} min {rest} s", "{n} 分 {rest} 秒", n = minutes, rest = rest),
    }
}

/// What follows if all of that fails at the same moment.
pub fn course(cluster: &Cluster, failures: &[Failure]) -> Course {
    let known = Known::new(cluster);
    let situation = Situation::new(&known, failures);
    let lost = loss::lost(&situation);
    let mut course = Course {
        failures: failures.to_vec(),
        title: failure::question(failures),
        outcome: loss::outcome(&situation, &lost),
        loss: loss::loss(&situation, &lost),
        affected: lost.impact.objects.clone(),
        ..Course::default()
    };
    // What fails comes first, unless it stops everything else.
    if situation.control.writes() {
        nodes::tell(&situation, &lost, &mut course);
        control_plane::tell(&situation, &mut course);
    } else {
        control_plane::tell(&situation, &mut course);
        nodes::tell(&situation, &lost, &mut course);
    }
    drain::tell(&situation, &mut course);
    parts::tell(&situation, &mut course);
    pod::tell(&situation, &mut course);
    loss::keeps(&situation, &lost, &mut course);
    course.moments.sort_by_key(|it| (it.from, it.to));
    let steps = course.moments.iter_mut().flat_map(|it| &mut it.run).chain(&mut course.ask);
    steps.for_each(|step| fit(cluster, step));
    course
}
