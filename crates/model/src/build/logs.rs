//! Groups log lines: lines with the same meaning in one log become one fact.

mod burst;
mod group;
mod routines;
mod work;

use core::net::IpAddr;
use std::collections::{BTreeMap, BTreeSet};

use porthole_base::order::SharedSort;
use porthole_base::span::{Seen, Span};
use porthole_base::time::Clock;
use porthole_read::parse::log::access::Request;
use porthole_read::parse::log::peer::Peer;
use porthole_read::parse::log::timing::Mark;
use porthole_read::parse::record::{LogLine, LogOf, LogRead};

use self::burst::Burst;
use self::group::{Group, Moment};
use self::routines::Routines;
use self::work::Work;
use crate::build::observed::{Observation, Observed};
use crate::build::part::Part;
use crate::graph::LoggedAddress;
use crate::log_fact::LogText;
use crate::masking;
use crate::object_ref::{ObjectRef, POD};
use crate::observations::{Activity, Directory, Series, Stall};
use crate::pod_in::{pod_in, reconciled_in};
use crate::traffic::Traffic;

/// Maximum number of facts in a text; further meanings are dropped.
const MAX_FACTS: usize = 5_000;
const MAX_DIRECTORIES: usize = 50;
/// How many recent facts are checked first, because logs repeat themselves.
const RECENT_FACTS: usize = 64;

/// Grouped log lines.
#[derive(Default)]
pub(super) struct Logs {
    facts: Vec<Group>,
    /// The fact of the previous line.
    last: usize,
    burst: Burst,
    pub open: OpenLog,
    /// The other logs of an output with several, by their numbers.
    paused: BTreeMap<usize, OpenLog>,
    /// Each with its part.
    pub stalls: Vec<(u32, Stall)>,
    is_next_undated: bool,
    /// Every log with its part.
    pub texts: Vec<(u32, LogText)>,
    /// By the lines of each log.
    pub activity: BTreeMap<Span, Activity>,
    /// The addresses that logs call or listen on, each with its part.
    pub calls: Vec<(u32, LoggedAddress)>,
    /// The pods that a container runtime shows as running, each with its part.
    pub containers: Vec<(u32, Seen<ObjectRef>)>,
    /// What `ls` has printed, each with its part.
    pub directories: Vec<(u32, Directory)>,
    /// What `ss` and `netstat` have printed on a host, each with its part.
    pub port_holders: Vec<(u32, (u16, Seen<String>))>,
    /// The requests in each log, with its part.
    pub traffic: Vec<(u32, Traffic)>,
    /// The time of the next line, and whether it is from a journal.
    pub next_line: (Option<Clock>, bool),
    /// The values of the next line, if its reader has recognised it.
    pub next_values: Option<Vec<(&'static str, String)>>,
}

/// The state of one container's log while it is read.
#[derive(Default)]
pub(super) struct OpenLog {
    number: usize,
    pub routines: Routines,
    pub work: Work,
    /// Counts the lines of normal work.
    progress: u32,
    /// The facts whose last line waits for the time of a later one.
    undated: BTreeSet<usize>,
}

fn last_index(parts: usize) -> u32 {
    u32::try_from(parts.saturating_sub(1)).unwrap_or(u32::MAX)
}

impl Logs {
    /// Adds a line.
    pub(crate) fn add(&mut self, line: LogLine<'_>, part: u32) {
        let (clock, from_journal) = std::mem::take(&mut self.next_line);
        let moment = Moment { clock, is_undated: std::mem::take(&mut self.is_next_undated), progress: self.open.progress };
        let mut values = self.next_values.take();
        values.iter_mut().flatten().for_each(|(_, value)| masking::text("", value));
        let pod = (!line.signature.is_empty() && line.of.program == Some("kubelet")).then(|| pod_in(line.message)).flatten();
        let pod = pod.or_else(|| reconciled_in(line.message));
        let mut recent = self.facts.iter().enumerate().rev().take(RECENT_FACTS);
        if let Some((at, _)) = recent.find(|(_, group)| group.takes(&line, part, pod.as_ref())) {
            self.last = at;
        } else if self.facts.len() < MAX_FACTS {
            self.last = self.facts.len();
            let mut group = Group::new(&line, part, pod, clock);
            (group.log, group.series.from_journal) = (self.open.number, from_journal);
            self.facts.push(group);
        } else {
            return;
        }
        let Some(group) = self.facts.get_mut(self.last) else { return };
        group.add(&line, moment);
        self.open.undated.extend(moment.is_undated.then_some(self.last));
        let opening = self.burst.add(&line, clock);
        if group.fact.last_span == line.span {
            (group.series.values, group.series.opening) = (values, opening);
        }
    }

    /// Adds the peer that a line of the last of `parts` parts names.
    pub(crate) fn add_peer(&mut self, of: LogOf<'_>, peer: Peer<'_>, time: Option<Clock>, span: Span, parts: usize) {
        let part = last_index(parts);
        if self.calls.len() < MAX_FACTS {
            self.calls.extend(
                of.name.and_then(|pod| LoggedAddress::peer(ObjectRef::pod(of.namespace, pod), peer, time, span)).map(|it| (part, it)),
            );
        }
    }

    /// The same for the address on which the program listens.
    pub(crate) fn add_listener(&mut self, of: LogOf<'_>, ip: Option<IpAddr>, port: u16, span: Span, parts: usize) {
        let part = last_index(parts);
        let pod = of.name.filter(|_| self.calls.len() < MAX_FACTS).map(|pod| ObjectRef::pod(of.namespace, pod));
        self.calls.extend(pod.map(|pod| (part, LoggedAddress::listener(pod, ip, port, span))));
    }

    pub(crate) fn add_port_holder(&mut self, port: u16, process: Seen<String>, parts: usize) {
        if self.port_holders.len() < MAX_FACTS {
            self.port_holders.push((last_index(parts), (port, process)));
        }
    }

    /// Adds what `ls` has printed in the last part.
    pub(crate) fn add_directory(&mut self, of: LogOf<'_>, path: &str, files: &[Seen<String>], parts: usize) {
        if self.directories.len() < MAX_DIRECTORIES {
            let pod = of.name.map(|pod| ObjectRef::pod(of.namespace, pod));
            self.directories.push((last_index(parts), Directory { pod, path: path.to_owned(), files: files.to_vec() }));
        }
    }

    pub(crate) fn add_running_pod(&mut self, of: LogOf<'_>, row: Span, parts: usize) {
        let pod = of.name.filter(|_| self.containers.len() < MAX_FACTS).map(|name| ObjectRef::pod(of.namespace, name));
        self.containers.extend(pod.map(|pod| (last_index(parts), Seen::new(pod, row))));
    }

    /// Adds a request that it has answered.
    pub(crate) fn add_request(&mut self, of: LogOf<'_>, request: Request<'_>, time: Option<Clock>, line: Span, parts: usize) {
        let (part, pod) = (last_index(parts), of.name.unwrap_or(POD));
        self.mark(Mark::Progress((request.status < 400).into()));
        let mut recent = self.traffic.iter_mut().rev().take(RECENT_FACTS);
        if let Some((_, traffic)) = recent.find(|(own, traffic)| {
            *own == part && traffic.pod.namespace.as_deref() == of.namespace && traffic.pod.name == pod.rsplit('/').next().unwrap_or(pod)
        }) {
            traffic.push(request, time, line);
        } else if self.traffic.len() < MAX_FACTS {
            let mut traffic = Traffic::new(ObjectRef::pod(of.namespace, pod), line);
            traffic.push(request, time, line);
            self.traffic.push((part, traffic));
        }
    }

    pub(crate) fn mark(&mut self, mark: Mark) {
        match mark {
            Mark::Progress(lines) => self.open.progress = self.open.progress.wrapping_add(lines),
            Mark::Log(number) if number == self.open.number => {}
            Mark::Log(number) => {
                let next = self.paused.remove(&number).unwrap_or_else(|| OpenLog { number, ..OpenLog::default() });
                self.paused.insert(self.open.number, std::mem::replace(&mut self.open, next));
            }
            Mark::Undated => self.is_next_undated = true,
            Mark::Dated(time) => {
                for at in std::mem::take(&mut self.open.undated) {
                    if let Some(group) = self.facts.get_mut(at) {
                        group.date(time);
                    }
                }
            }
        }
    }

    /// Ends the log of the last part.
    pub(crate) fn read(&mut self, log: LogRead<'_>, parts: &mut [Part]) {
        let (end, _) = std::mem::take(&mut self.next_line);
        let part = last_index(parts.len());
        if let Some(own) = parts.last_mut() {
            own.has_labelled_log |= log.of.namespace.is_some() && log.of.program.is_some();
            if let Some(Clock::Exact(at)) = end {
                own.observed(Some(at), log.span);
            }
        }
        let OpenLog { number, routines, work, progress, .. } = std::mem::take(&mut self.open);
        let split: Vec<Group> = self
            .facts
            .iter_mut()
            .rev()
            .take_while(|group| group.part == part)
            .filter(|group| group.log == number)
            .flat_map(Group::split)
            .collect();
        self.facts.extend(split.into_iter().take(MAX_FACTS.saturating_sub(self.facts.len())));
        let pod = log.of.name.filter(|_| self.stalls.len() < MAX_FACTS).map(|name| ObjectRef::pod(log.of.namespace, name));
        self.stalls.extend(work.stall(pod).map(|stall| (part, stall)));
        for group in self.facts.iter_mut().rev().take_while(|group| group.part == part).filter(|group| group.log == number) {
            group.series.replaced_lines = routines.replaced_by(group);
            group.series.lines_after = log.span.last.saturating_sub(group.last_line);
            group.series.progress_after = progress.wrapping_sub(group.progress);
            group.series.silent_secs = end.zip(group.series.last).and_then(|(end, last)| end.since(last));
        }
        if self.texts.len() < MAX_FACTS {
            self.activity.insert(log.span, routines.activity(progress));
            let own = |it: Option<&str>| it.map(str::to_owned);
            self.texts.push((
                part,
                LogText {
                    namespace: own(log.of.namespace),
                    name: own(log.of.name),
                    program: own(log.of.program),
                    times: (log.times.0.to_owned(), log.times.1.to_owned()),
                    span: log.span,
                },
            ));
        }
    }

    /// Adds the facts of a later text, whose parts are numbered from `first_part` on.
    pub(crate) fn append(&mut self, next: Self, first_part: u32) {
        let facts = next.facts.into_iter().take(MAX_FACTS.saturating_sub(self.facts.len()));
        self.facts.extend(facts.map(|mut group| {
            group.part = group.part.saturating_add(first_part);
            group
        }));
        let texts = next.texts.into_iter().take(MAX_FACTS.saturating_sub(self.texts.len()));
        self.texts.extend(texts.map(|(part, text)| (part.saturating_add(first_part), text)));
        let traffic = next.traffic.into_iter().take(MAX_FACTS.saturating_sub(self.traffic.len()));
        self.traffic.extend(traffic.map(|(part, traffic)| (part.saturating_add(first_part), traffic)));
        self.activity.extend(next.activity.into_iter().take(MAX_FACTS.saturating_sub(self.activity.len())));
        self.containers.extend(next.containers.into_iter().map(|(part, pod)| (part.saturating_add(first_part), pod)));
        self.stalls.extend(next.stalls.into_iter().map(|(part, stall)| (part.saturating_add(first_part), stall)));
        let directories = next.directories.into_iter().take(MAX_DIRECTORIES.saturating_sub(self.directories.len()));
        self.directories.extend(directories.map(|(part, directory)| (part.saturating_add(first_part), directory)));
        let holders = next.port_holders.into_iter().take(MAX_FACTS.saturating_sub(self.port_holders.len()));
        self.port_holders.extend(holders.map(|(part, holder)| (part.saturating_add(first_part), holder)));
        let calls = next.calls.into_iter().take(MAX_FACTS.saturating_sub(self.calls.len()));
        self.calls.extend(calls.map(|(part, call)| (part.saturating_add(first_part), call)));
    }

    /// The maximum number of facts, if it is reached.
    pub(crate) fn reached_limit(&self) -> Option<usize> {
        (self.facts.len() >= MAX_FACTS).then_some(MAX_FACTS)
    }

    /// The previous line was repeated that many times.
    pub(crate) fn repeat_last(&mut self, times: u64) {
        if let Some(group) = self.facts.get_mut(self.last) {
            group.repeat(times);
        }
    }

    /// How each fact is spread over its log, sorted by first line.
    pub(crate) fn series(&self) -> Vec<Series> {
        let lasted = |group: &Group| match group.series.last? {
            // The clock counts from the start of the program, so assume that the message has repeated since then.
            Clock::Uptime(secs) => Some(secs),
            last => last.since(group.since?),
        };
        let mut all: Vec<Series> = self.facts.iter().map(|group| Series { lasted_secs: lasted(group), ..group.series.clone() }).collect();
        for opening in all.iter_mut().filter_map(|series| series.opening.as_mut()) {
            masking::text("", &mut opening.value);
        }
        all.order_by_key(|series| series.first);
        all
    }

    /// The facts as observations.
    pub(crate) fn take_facts(&mut self) -> impl Iterator<Item = Observed> + use<> {
        std::mem::take(&mut self.facts).into_iter().zip(0..).map(|(Group { part, fact, .. }, at)| Observed {
            part,
            at,
            object: None,
            what: Observation::Log(Box::new(fact)),
        })
    }
}
