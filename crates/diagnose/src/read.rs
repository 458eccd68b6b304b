//! The first stage: determines once, for every message, who wrote it, what it means and whether it still applies.

pub(crate) mod facts;
pub(crate) mod innermost_error;
mod queries;
pub(crate) mod recency;
pub mod scheduler;
pub(crate) mod speaker;
pub mod standing;
mod victims;

use std::cell::OnceCell;
use std::collections::BTreeSet;

use porthole_base::command_line::clients::NETWORK_CLIENTS;
use porthole_base::order::SharedSort;
use porthole_base::span::Span;
use porthole_catalogue::Circumstances;
use porthole_catalogue::chain::{self, Chain};
use porthole_catalogue::level::Level;
use porthole_catalogue::schema::{Speaker, Tag};
use porthole_model::cluster::Cluster;
use porthole_model::event::Event;
use porthole_model::log_fact::LogFact;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::provenance::Origin;
use porthole_model::rollout::Rollouts;
use porthole_model::statement::{Carrier, Statement, statements};

use crate::candidate::Candidate;
use crate::families::providers::UsualProviders;
use crate::read::facts::Facts;
use crate::read::scheduler::Waiting;
use crate::read::standing::noise::Noise;
use crate::read::standing::ready::Sign;
use crate::read::standing::requests::{Outage, outages_without};
use crate::read::standing::{Resolution, Standing, Timeline};

/// Cells of one table row are at most this many bytes apart.
const ROW_BYTES: u32 = 400;

/// How the JVM and Node.js introduce the cause of an exception. .NET and many loggers draw an arrow.
const CAUSE_MARKS: [&str; 4] = ["Caused by:", "[cause]:", "Cause:", "Root cause:"];
const ARROWS: [&str; 5] = ["->", "=>", "→", "↳", "└"];

/// A statement of a program, with everything that the later stages need to know about it.
pub(crate) struct Message<'a> {
    pub statement: Statement<'a>,
    pub record: Record<'a>,
    pub origin: Option<&'a Origin>,
    /// `None` if the text does not show who wrote it.
    pub speaker: Option<Speaker>,
    /// `None` if no entry of the catalogue matches.
    pub chain: Option<Chain>,
    pub standing: Standing,
    /// What shows that it is a fault although its pod is ready.
    pub harm: Option<Sign>,
    /// Whether a ready application keeps logging this error up to the end of its log.
    pub continues: bool,
}

/// The part of the model that a statement was made from.
#[derive(Clone, Copy)]
pub(crate) enum Record<'a> {
    Event(&'a Event),
    Log(&'a LogFact),
    Other,
}

/// What the rules and the later stages work on: a cluster, and its messages as this stage has read them.
pub(crate) struct Input<'a> {
    pub cluster: &'a Cluster,
    /// Sorted by their place in the text.
    pub messages: Vec<Message<'a>>,
    /// Sorted by their subjects.
    pub outages: Vec<Outage<'a>>,
    pub noise: Noise<'a>,
    pub rollouts: Rollouts<'a>,
    pub waiting: Waiting<'a>,
    pub usual_providers: UsualProviders<'a>,
    /// Waiting pods that only the scheduler's events show.
    pub unlisted_waiting: OnceCell<Vec<Pod>>,
    /// The offsets, in any source, at which a message begins that something has replaced.
    places_over: OnceCell<BTreeSet<u32>>,
    pods_with_victims: OnceCell<BTreeSet<ObjectRef>>,
}

impl<'a> Input<'a> {
    pub(crate) fn read(cluster: &'a Cluster) -> Self {
        let timeline = Timeline::new(cluster);
        // `statements` lists events and log facts in the order of the model.
        let (mut events, mut logs) = (cluster.events.iter(), cluster.logs.iter());
        let message = |mut statement: Statement<'a>| {
            let record = match statement.carrier {
                Carrier::Event => events.next().map_or(Record::Other, Record::Event),
                Carrier::Log => logs.next().map_or(Record::Other, Record::Log),
                Carrier::Status | Carrier::Answer => Record::Other,
            };
            let origin = cluster.provenance.origin(statement.span);
            let speaker = speaker::infer(cluster, &statement, record, origin);
            if let Record::Log(fact) = record {
                statement.object = standing::object_of_log(cluster, fact).or(statement.object);
            }
            let chain = chain_of(cluster, &statement, record, speaker);
            let standing = timeline.standing(&statement, record, chain.as_ref());
            Message { statement, record, origin, speaker, chain, standing, harm: None, continues: false }
        };
        let mut all: Vec<Message<'a>> = statements(cluster).into_iter().map(message).collect();
        // The pieces of a wrapped message give way to the whole.
        let is_piece = |line: Span| cluster.observations.recovered.iter().any(|whole| whole.span != line && whole.span.has_line(line));
        all.retain(|message| message.statement.carrier == Carrier::Event || !is_piece(message.statement.span));
        all.order_by_key(|it| (it.statement.span.source, it.statement.span.start));
        continue_events(&mut all);
        standing::attempts::resolve_earlier_attempts(cluster, &mut all);
        standing::survived::resolve(cluster, &mut all);
        let rollouts = Rollouts::new(cluster);
        let noise = Noise::find(cluster);
        let outages = outages_without(cluster, &noise);
        standing::ready::weigh(cluster, &outages, &rollouts, &mut all);
        standing::api_server::resolve_errors_of_restart(cluster, &mut all);
        standing::complaints::reopen(cluster, &mut all);
        Self {
            cluster,
            messages: all,
            outages,
            noise,
            rollouts,
            waiting: Waiting::of_cluster(cluster),
            usual_providers: UsualProviders::new(cluster),
            unlisted_waiting: OnceCell::new(),
            places_over: OnceCell::new(),
            pods_with_victims: OnceCell::new(),
        }
    }

    pub(crate) fn message(&self, at: usize) -> Option<&Message<'a>> {
        self.messages.get(at)
    }

    /// The indices of the messages that a candidate quotes, in the order of its evidence.
    pub(crate) fn quoted_by(&self, candidate: &Candidate) -> Vec<usize> {
        let mut seen = BTreeSet::new();
        candidate.evidence.iter().flat_map(|evidence| self.on_line(evidence.span, candidate)).filter(|at| seen.insert(*at)).collect()
    }

    /// The messages at a quoted place. Bytes count, not lines, because a whole list of objects can be one line of JSON.
    pub(crate) fn on_line(&self, line: Span, candidate: &Candidate) -> Vec<usize> {
        let span = |it: &Message<'_>| it.statement.span;
        let end =
            self.messages.partition_point(|it| (span(it).source, span(it).start) <= (line.source, line.end.saturating_add(ROW_BYTES)));
        let before = self.messages.iter().enumerate().take(end).rev();
        let near = before.take_while(|(_, it)| span(it).source == line.source && span(it).end.saturating_add(ROW_BYTES) >= line.start);
        let is_quoted = |it: &Message<'_>| {
            let is_own = || it.statement.object.as_ref().is_none_or(|object| candidate.is_about(object));
            span(it).start < line.end && line.start < span(it).end || span(it).line == line.line && is_own()
        };
        near.filter(|(_, it)| is_quoted(it)).map(|(at, _)| at).collect()
    }
}

impl std::ops::Deref for Input<'_> {
    type Target = Cluster;

    fn deref(&self) -> &Cluster {
        self.cluster
    }
}

impl Message<'_> {
    /// Whether it may describe a present fault.
    pub(crate) fn is_open(&self) -> bool {
        !matches!(self.standing, Standing::Resolved(_))
    }

    /// Whether it is open, or only too rare for an incident.
    pub(crate) fn may_continue(&self) -> bool {
        self.is_open() || self.standing == Standing::Resolved(Resolution::Occasional)
    }

    /// Whether the message was collected in bulk, as in a support bundle, rather than selected by the user.
    pub(crate) fn is_collected(&self) -> bool {
        self.origin.is_some_and(|it| it.collected)
    }

    /// Whether an application wrote it, and not a component of the cluster.
    pub(crate) fn is_of_application(&self, cluster: &Cluster) -> bool {
        speaker::is_application(cluster, &self.statement, self.record)
    }

    /// Whether it is the cause of an exception above it.
    pub(crate) fn is_inner_exception(&self) -> bool {
        let text = self.statement.text.trim_start();
        let mark = text.split(char::is_alphanumeric).next().unwrap_or_default();
        let names_exception = text.contains("Exception") || text.contains("Error");
        CAUSE_MARKS.iter().any(|words| text.starts_with(words)) || names_exception && ARROWS.iter().any(|arrow| mark.contains(arrow))
    }

    /// Whether a client such as curl printed it for a request that the user made.
    pub(crate) fn is_from_client(&self) -> bool {
        self.origin.is_some_and(|origin| !origin.collected && NETWORK_CLIENTS.contains(&&*origin.typed.program))
    }

    /// Whether a pod reports that it could not reach a target, or that the target failed.
    pub(crate) fn is_failed_call(&self) -> bool {
        self.speaker == Some(Speaker::Pod)
            && self.chain.as_ref().is_some_and(|it| it.has_tag(Tag::Unreachable) || it.has_tag(Tag::CalleeFailed))
    }

    /// For how many seconds it has been repeated, if the text shows that and it has not stopped.
    pub(crate) fn lasted_secs(&self, cluster: &Cluster) -> Option<i64> {
        self.record.lasted_secs(cluster)
    }
}

impl Record<'_> {
    fn lasted_secs(self, cluster: &Cluster) -> Option<i64> {
        match self {
            Record::Event(event) => standing::lasted_secs(event).filter(|_| standing::is_recent(event)),
            Record::Log(fact) => cluster.observations.series(fact.span).filter(|it| standing::ends_log(it))?.lasted_secs,
            Record::Other => None,
        }
    }
}

/// The kubelet only passes on what a probe or a hook printed in the container.
fn is_relayed(statement: &Statement<'_>) -> bool {
    statement.reason.is_some_and(|it| it == "Unhealthy" || it.ends_with("Hook"))
}

/// A probe or a hook can print several lines. An error without an object directly below its event is one of them.
fn continue_events(messages: &mut [Message<'_>]) {
    for at in 1..messages.len() {
        let Ok([event, next]) = messages.get_disjoint_mut([at - 1, at]) else { continue };
        let (above, below) = (&event.statement, &mut next.statement);
        let is_adjacent = above.span.source == below.span.source && below.span.line.checked_sub(above.span.last) == Some(1);
        if is_adjacent && is_relayed(above) && below.object.is_none() && below.carrier != Carrier::Event {
            (below.object, below.reason, next.standing) = (above.object.clone(), above.reason, event.standing);
        }
    }
}

fn chain_of(cluster: &Cluster, statement: &Statement<'_>, record: Record<'_>, speaker: Option<Speaker>) -> Option<Chain> {
    // Normal events may well matter, but log lines at level info seldom do.
    let level = if statement.carrier == Carrier::Log { statement.level } else { Level::Unknown };
    let circumstances = Circumstances { program: statement.program, reason: statement.reason, level };
    let facts = Facts::of_statement(cluster, statement, record, speaker);
    let speaker = speaker.filter(|_| !is_relayed(statement));
    let context = chain::Context {
        circumstances,
        speaker,
        is_application: speaker::is_application(cluster, statement, record),
        holds: &|fact| facts.holds(fact),
        shows: &|term| facts.shows(term),
    };
    match record {
        Record::Log(fact) if let Some(meaning) = fact.stated_meaning(cluster) => Some(chain::stated(meaning, context)),
        _ => chain::read(statement.text, context),
    }
}
