//! Groups log lines: lines with the same meaning in one log become one fact.

use core::net::IpAddr;

use crate::base::order::SharedSort;
use crate::base::span::Span;
use crate::base::strings::{contains_word, same_but_for_digits};
use crate::base::time::Clock;
use crate::catalogue::complaint::tells_of_failure;
use crate::model::build::observed::{Observation, Observed};
use crate::model::build::part::Part;
use crate::model::graph::LoggedAddress;
use crate::model::log_fact::{LogFact, LogText};
use crate::model::masking;
use crate::model::object_ref::ObjectRef;
use crate::model::pod_in::{pod_in, reconciled_in};
use crate::model::provenance::Series;
use crate::model::traffic::{Answered, Traffic};
use crate::parse::record::{Level, LogLine, LogOf, LogRead};

/// Maximum number of facts in a text; further meanings are dropped.
const MAX_FACTS: usize = 5_000;
/// How many recent facts are checked first, because logs repeat themselves.
const RECENT_FACTS: usize = 64;

/// Grouped log lines.
#[derive(Default)]
pub(super) struct Logs {
    facts: Vec<Group>,
    /// The fact of the previous line.
    last: usize,
    /// Every log with its part.
    pub texts: Vec<(u32, LogText)>,
    /// The addresses that logs call or listen on, each with its part.
    pub calls: Vec<(u32, LoggedAddress)>,
    /// The requests in each log, with its part.
    pub traffic: Vec<(u32, Traffic)>,
    /// The time of the next line, and whether it is from a journal.
    pub next_line: (Option<Clock>, bool),
    /// The values of the next line, if its reader has recognised it.
    pub next_values: Option<Vec<(&'static str, String)>>,
}

/// A fact that is being collected.
struct Group {
    part: u32,
    fact: LogFact,
    /// The pod that the kubelet's lines name: the same message about another pod is another fact.
    pod: Option<ObjectRef>,
    series: Series,
    /// When the last message was first logged, and its last line.
    since: Option<Clock>,
    last_line: u32,
}

impl Group {
    fn takes(&self, line: &LogLine<'_>, part: u32, pod: Option<&ObjectRef>) -> bool {
        let fact = &self.fact;
        self.part == part
            // Keep a program's last error apart, so that it does not disappear among earlier ones.
            && (!line.signature.is_empty() || (fact.level == Level::Fatal) == (line.level == Level::Fatal))
            && fact.signature == line.signature
            && fact.namespace.as_deref() == line.of.namespace
            && fact.name.as_deref() == line.of.name
            && fact.program.as_deref() == line.of.program
            && self.pod.as_ref().map(ObjectRef::workload) == pod.map(ObjectRef::workload)
    }

    fn add(&mut self, line: &LogLine<'_>, clock: Option<Clock>) {
        let fact = &mut self.fact;
        fact.count += 1;
        fact.first = fact.first.or(line.at);
        fact.last = line.at.or(fact.last);
        let repeated = !line.signature.is_empty() || same_but_for_digits(&fact.message, line.message);
        // Details printed below an error, such as its code or the statistics of a crash report, say less than the error.
        let is_cut = line.message.len() < fact.message.len() && fact.message.starts_with(line.message);
        let in_burst = line.level == fact.level && line.span.line == self.last_line + 1 && clock == self.series.last;
        let is_detail = is_cut || !repeated && in_burst && names_a_failure(&fact.message) && !names_a_failure(line.message);
        if line.level >= fact.level && !is_detail {
            fact.level = line.level;
            line.message.clone_into(&mut fact.message);
            fact.last_span = line.span;
            if !repeated {
                (self.series.repeats, self.since) = (0, clock);
            }
        } else if !repeated && !is_detail {
            return;
        }
        self.series.repeats += u64::from(!is_detail);
        self.series.last = clock.or(self.series.last);
        self.last_line = line.span.last.max(line.span.line);
    }
}

fn names_a_failure(message: &str) -> bool {
    tells_of_failure(message) || ["exception", "error", "panic"].iter().any(|word| contains_word(message, word))
}

fn last_index(parts: usize) -> u32 {
    u32::try_from(parts.saturating_sub(1)).unwrap_or(u32::MAX)
}

impl Logs {
    /// Adds a line.
    pub fn add(&mut self, line: LogLine<'_>, part: u32) {
        let (clock, from_journal) = std::mem::take(&mut self.next_line);
        let mut values = self.next_values.take();
        values.iter_mut().flatten().for_each(|(_, value)| masking::text("", value));
        let pod = (!line.signature.is_empty() && line.of.program == Some("kubelet")).then(|| pod_in(line.message)).flatten();
        let pod = pod.or_else(|| reconciled_in(line.message));
        let mut recent = self.facts.iter_mut().enumerate().rev().take(RECENT_FACTS);
        if let Some((at, group)) = recent.find(|(_, group)| group.takes(&line, part, pod.as_ref())) {
            self.last = at;
            group.add(&line, clock);
            if group.fact.last_span == line.span {
                group.series.values = values;
            }
            return;
        }
        if self.facts.len() >= MAX_FACTS {
            return;
        }
        let own = |it: Option<&str>| it.map(str::to_owned);
        let fact = LogFact {
            signature: line.signature.to_owned(),
            namespace: own(line.of.namespace),
            name: own(line.of.name),
            program: own(line.of.program),
            level: line.level,
            count: 1,
            first: line.at,
            last: line.at,
            message: line.message.to_owned(),
            span: line.span,
            last_span: line.span,
        };
        self.last = self.facts.len();
        let series = Series { first: line.span, from_journal, repeats: 1, last: clock, values, ..Series::default() };
        self.facts.push(Group { part, fact, pod, series, since: clock, last_line: line.span.last.max(line.span.line) });
    }

    /// Adds the peer that a line of the last of `parts` parts names.
    pub fn add_peer(&mut self, of: LogOf<'_>, peer: &str, span: Span, parts: usize) {
        let part = last_index(parts);
        if self.calls.len() < MAX_FACTS {
            self.calls
                .extend(of.name.and_then(|pod| LoggedAddress::peer(ObjectRef::pod(of.namespace, pod), peer, span)).map(|it| (part, it)));
        }
    }

    /// The same for the address on which the program listens.
    pub fn add_listener(&mut self, of: LogOf<'_>, ip: Option<IpAddr>, port: u16, span: Span, parts: usize) {
        let part = last_index(parts);
        let pod = of.name.filter(|_| self.calls.len() < MAX_FACTS).map(|pod| ObjectRef::pod(of.namespace, pod));
        self.calls.extend(pod.map(|pod| (part, LoggedAddress::listener(pod, ip, port, span))));
    }

    /// The same for a request that it has answered.
    pub fn add_request(&mut self, of: LogOf<'_>, request: Answered, parts: usize) {
        let (part, Some(pod)) = (last_index(parts), of.name) else { return };
        let mut recent = self.traffic.iter_mut().rev().take(RECENT_FACTS);
        if let Some((_, traffic)) = recent.find(|(own, traffic)| *own == part && traffic.pod.name == pod.rsplit('/').next().unwrap_or(pod))
        {
            traffic.push(request);
        } else if self.traffic.len() < MAX_FACTS {
            self.traffic.push((part, Traffic::new(ObjectRef::pod(of.namespace, pod), request)));
        }
    }

    /// Ends the log of the last part.
    pub fn read(&mut self, log: LogRead<'_>, parts: &mut [Part]) {
        let (end, _) = std::mem::take(&mut self.next_line);
        let part = last_index(parts.len());
        if let Some(own) = parts.last_mut() {
            own.has_labelled_log |= log.of.namespace.is_some() && log.of.program.is_some();
            if let Some(Clock::Exact(at)) = end {
                own.observed(Some(at), log.span);
            }
        }
        for group in self.facts.iter_mut().rev().take_while(|group| group.part == part) {
            group.series.lines_after = log.span.last.saturating_sub(group.last_line);
            group.series.silent_secs = end.zip(group.series.last).and_then(|(end, last)| end.since(last));
        }
        if self.texts.len() < MAX_FACTS {
            let own = |it: Option<&str>| it.map(str::to_owned);
            self.texts.push((
                part,
                LogText {
                    name: own(log.of.name),
                    program: own(log.of.program),
                    times: (log.times.0.to_owned(), log.times.1.to_owned()),
                    span: log.span,
                },
            ));
        }
    }

    /// Adds the facts of a later text, whose parts are numbered from `first_part` on.
    pub fn append(&mut self, next: Self, first_part: u32) {
        let facts = next.facts.into_iter().take(MAX_FACTS.saturating_sub(self.facts.len()));
        self.facts.extend(facts.map(|group| Group { part: group.part.saturating_add(first_part), ..group }));
        let texts = next.texts.into_iter().take(MAX_FACTS.saturating_sub(self.texts.len()));
        self.texts.extend(texts.map(|(part, text)| (part.saturating_add(first_part), text)));
        let traffic = next.traffic.into_iter().take(MAX_FACTS.saturating_sub(self.traffic.len()));
        self.traffic.extend(traffic.map(|(part, traffic)| (part.saturating_add(first_part), traffic)));
        let calls = next.calls.into_iter().take(MAX_FACTS.saturating_sub(self.calls.len()));
        self.calls.extend(calls.map(|(part, call)| (part.saturating_add(first_part), call)));
    }

    /// The maximum number of facts, if it is reached.
    pub fn reached_limit(&self) -> Option<usize> {
        (self.facts.len() >= MAX_FACTS).then_some(MAX_FACTS)
    }

    /// The previous line was repeated that many times.
    pub fn repeat_last(&mut self, times: u64) {
        if let Some(Group { fact, series, .. }) = self.facts.get_mut(self.last) {
            fact.count = fact.count.saturating_add(times);
            series.repeats = series.repeats.saturating_add(times);
        }
    }

    /// How each fact is spread over its log, sorted by first line.
    pub fn series(&self) -> Vec<Series> {
        let lasted = |group: &Group| match group.series.last? {
            // The clock counts from the start of the program, so assume that the message has repeated since then.
            Clock::Uptime(secs) => Some(secs),
            last => last.since(group.since?),
        };
        let mut all: Vec<Series> = self.facts.iter().map(|group| Series { lasted_secs: lasted(group), ..group.series.clone() }).collect();
        all.order_by_key(|series| series.first);
        all
    }

    /// The facts as observations.
    pub fn facts(self) -> impl Iterator<Item = Observed> {
        self.facts.into_iter().zip(0..).map(|(Group { part, fact, .. }, at)| Observed { part, at, what: Observation::Log(Box::new(fact)) })
    }
}
