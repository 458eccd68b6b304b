//! Simulates failures in the cluster. The result is a timeline of moments, each with its timing and the Kubernetes rule behind it. Anything
//! that the text does not show is listed as an assumption, with the command that would confirm it.
//!
//! Order matters: without etcd quorum or an API server no controller can write, so none of the usual reactions happen.

mod control_plane;
mod controller;
mod drain;
mod ends;
mod evictions;
pub mod failure;
pub mod known;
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
pub mod survivors;
pub mod timing;
mod users;
mod volumes;

use porthole_base::i18n::Phrase;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_diagnose::command::fit_all;
use porthole_diagnose::result::finding::Step;
use porthole_model::cluster::Cluster;
use porthole_model::object_ref::ObjectRef;
use serde::{Deserialize, Serialize};

pub use crate::whatif::drain::{DrainVerdict, drain_verdict};
use crate::whatif::failure::Failure;
use crate::whatif::known::Known;
use crate::whatif::situation::Situation;

/// The consequences of one or more simultaneous failures.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Course {
    /// What fails.
    pub failures: Vec<Failure>,
    /// The question: `What if worker-2 loses power?`
    pub title: Phrase,
    /// What is lost, and for how long, in a sentence or two.
    pub outcome: Phrase,
    /// The timeline, in order.
    pub moments: Vec<Moment>,
    /// What still works, and why.
    pub works: Vec<Phrase>,
    /// Assumptions about what the text does not show.
    pub assumptions: Vec<Phrase>,
    /// The commands that would confirm the assumptions.
    pub ask: Vec<Step>,
    /// The size of the loss, for ranking.
    pub loss: Loss,
    /// What users lose, most important first: one pod of each workload that is down, then the routes and Services in front of it.
    pub affected: Vec<ObjectRef>,
    /// The etcd members that still work, if they can be counted.
    pub etcd_members_left: Option<u32>,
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
    /// The Kubernetes rule that causes it, including its timing.
    pub rule: Phrase,
    /// The URL that documents the rule.
    pub source: String,
    /// The affected objects and their fates.
    pub touched: Vec<(ObjectRef, Fate)>,
    /// The required manual action; empty if none is needed.
    pub act: Phrase,
    /// The commands for that action.
    pub run: Vec<Step>,
}

/// What happens to an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Fate {
    /// It stops.
    Stopped,
    /// It keeps running, but is unreachable.
    CutOff,
    /// The cluster has detected the loss and stops routing requests to it.
    Out,
    /// It or its replacement needs manual intervention.
    Stuck,
    /// It is replaced.
    Replaced,
    /// It keeps working, but is degraded.
    Weaker,
    /// The node receives replacement pods.
    Gets,
}

/// The size of a loss; greater is worse.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Loss {
    /// 3: all writes fail; 2: the API servers are unreachable; 1: cluster DNS or ingress is down; otherwise 0.
    pub grave: u32,
    /// Workloads that are down until an operator intervenes.
    pub stuck: u32,
    /// Workloads that are down until their pods are replaced.
    pub down: u32,
    /// Pods that stop.
    pub pods: u32,
}

impl Loss {
    /// Whether anything is down for a while.
    pub(crate) fn is_outage(&self) -> bool {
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

    /// The pods that move, each with a node that could take it. `touched` lists those nodes in the same order as their pods.
    pub fn moves(&self) -> impl Iterator<Item = (&ObjectRef, &ObjectRef)> {
        let with = move |wanted: Fate| self.touched.iter().filter(move |(_, fate)| *fate == wanted).map(|(id, _)| id);
        with(Fate::Replaced).zip(with(Fate::Gets))
    }

    fn new((from, to): (u32, u32), what: Phrase, rule: Phrase, source: &str) -> Self {
        Self { from, to, what, rule, source: source.to_owned(), ..Self::default() }
    }

    /// Records the fate of some objects.
    fn touch<'a>(mut self, objects: impl IntoIterator<Item = &'a ObjectRef>, fate: Fate) -> Self {
        self.touched.extend(objects.into_iter().map(|id| (id.clone(), fate)));
        self
    }

    /// Sets the required manual action.
    fn act(mut self, act: Phrase) -> Self {
        self.act = act;
        self
    }

    /// Adds the commands for that action.
    fn run(mut self, steps: impl IntoIterator<Item = Step>) -> Self {
        self.run.extend(steps);
        self
    }
}

impl Course {
    /// Records an assumption and the command that would confirm it, without duplicates.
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

/// Simulates the given failures happening at the same time.
pub fn course(cluster: &Cluster, failures: &[Failure]) -> Course {
    course_in(&Known::new(cluster), failures)
}

/// [`course`] for one of several simulations in the same cluster.
pub fn course_in(known: &Known<'_>, failures: &[Failure]) -> Course {
    let situation = Situation::new(known, failures);
    let lost = loss::lost(&situation);
    let mut course = Course {
        failures: failures.to_vec(),
        title: failure::question(failures),
        outcome: loss::outcome(&situation, &lost),
        loss: loss::loss(&situation, &lost),
        affected: lost.impact.objects.clone(),
        etcd_members_left: situation.control.quorum.map(|(_, after)| after.alive),
        ..Course::default()
    };
    // The sort below is stable. List the node failure first, unless the whole control plane stops.
    if situation.control.writes() {
        nodes::describe(&situation, &lost, &mut course);
        control_plane::describe(&situation, &mut course);
    } else {
        control_plane::describe(&situation, &mut course);
        nodes::describe(&situation, &lost, &mut course);
    }
    drain::describe(&situation, &mut course);
    parts::describe(&situation, &mut course);
    pod::describe(&situation, &mut course);
    loss::keeps(&situation, &lost, &mut course);
    course.moments.order_by_key(|it| (it.from, it.to));
    let steps = course.moments.iter_mut().map(|it| &mut it.run).chain([&mut course.ask]);
    steps.for_each(|steps| fit_all(known.cluster, steps));
    course
}
