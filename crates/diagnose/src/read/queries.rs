//! How a rule gets events, log lines and kubectl's answers. Those that are over are left out, unless it asks for the history.

use porthole_base::span::Span;
use porthole_model::cluster::KubectlMessage;
use porthole_model::event::Event;
use porthole_model::failed_read::LOG_NOT_RETRIEVED;
use porthole_model::log_fact::{LogFact, LogText};
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;

use crate::read::standing::{Resolution, Standing};
use crate::read::{Input, Message, Record};

impl Input<'_> {
    /// The events that are not over, in the order of the text.
    pub(crate) fn events(&self) -> impl Iterator<Item = &Event> + Clone {
        self.cluster.events.iter().filter(|it| !self.is_event_over(it))
    }

    /// The events of a pod that are not over.
    pub(crate) fn events_of<'p>(&self, pod: &'p Pod) -> impl Iterator<Item = &'p Event> + Clone {
        pod.events.iter().filter(|it| !self.is_event_over(it))
    }

    /// Whether the text shows any event of a pod.
    pub(crate) fn has_events(&self, pod: &Pod) -> bool {
        self.history_of(&pod.id).next().is_some()
    }

    /// A pod that only its events show.
    pub(crate) fn pod_from_events(&self, id: &ObjectRef) -> Pod {
        Pod { events: self.history_of(id).cloned().collect(), ..Pod::new(id.clone()) }
    }

    /// The events about an object that are not over.
    pub(crate) fn events_about<'s>(&'s self, id: &ObjectRef) -> impl Iterator<Item = &'s Event> + use<'s> {
        self.history_of(id).filter(|it| !self.is_event_over(it)).collect::<Vec<_>>().into_iter()
    }

    /// All events about an object. They show what has happened to it, not what is wrong now.
    pub(crate) fn history_of<'s>(&'s self, id: &ObjectRef) -> impl Iterator<Item = &'s Event> + use<'s> {
        self.cluster.events_about(id)
    }

    /// All events, also those that are over.
    pub(crate) fn event_history(&self) -> impl Iterator<Item = &Event> {
        self.cluster.events.iter()
    }

    /// The events before one in the text, the nearest first.
    pub(crate) fn events_before(&self, event: &Event) -> impl Iterator<Item = &Event> {
        let end = self.cluster.events.element_offset(event).unwrap_or_default();
        self.cluster.events.iter().take(end).rev()
    }

    /// The log lines that are not over, grouped by meaning.
    pub(crate) fn logs(&self) -> impl DoubleEndedIterator<Item = &LogFact> + Clone {
        self.cluster.logs.iter().filter(|it| !self.is_log_over(it))
    }

    /// The same with one meaning.
    pub(crate) fn logs_meaning(&self, signature: &str) -> impl Iterator<Item = &LogFact> {
        self.cluster.logs_meaning(signature).filter(|it| !self.is_log_over(it))
    }

    /// The same from the pods or nodes with a name.
    pub(crate) fn logs_named(&self, name: &str) -> impl Iterator<Item = &LogFact> {
        self.cluster.logs_named(name).filter(|it| !self.is_log_over(it))
    }

    /// The current log lines in which a pod could not reach a target, or the target failed.
    pub(crate) fn failed_calls(&self) -> impl Iterator<Item = &LogFact> {
        let failed = self.messages.iter().filter(|it| it.is_open() && it.is_failed_call());
        failed.filter_map(|it| if let Record::Log(fact) = it.record { Some(fact) } else { None })
    }

    /// All log lines. They show what has happened, not what is wrong now.
    pub(crate) fn log_history(&self) -> impl DoubleEndedIterator<Item = &LogFact> + Clone {
        self.cluster.logs.iter()
    }

    /// What kubectl printed in place of output, unless a later attempt has replaced it.
    pub(crate) fn answers(&self) -> impl Iterator<Item = &KubectlMessage> + Clone {
        let is_replaced = |it: &Message<'_>| it.standing == Standing::Resolved(Resolution::Superseded);
        self.cluster.messages.iter().filter(move |it| !self.starting_at(it.span).any(is_replaced))
    }

    /// The names of the pods whose log is in the input, even without an error.
    pub(crate) fn names_with_log(&self) -> impl Iterator<Item = &str> {
        self.cluster.log_texts.iter().filter(|log| !self.is_not_retrieved(log)).filter_map(|log| log.name.as_deref())
    }

    /// Whether a log consists of the kubelet's reply that it cannot read the real one.
    fn is_not_retrieved(&self, log: &LogText) -> bool {
        log.span.line == log.span.last && self.starting_at(log.span).any(|message| message.statement.text.starts_with(LOG_NOT_RETRIEVED))
    }

    /// The pod and the last lines of the latest log that the user has chosen, among the wanted pod names and logs.
    pub(crate) fn end_of_chosen_log(&self, is_wanted: impl Fn(&str, &LogText) -> bool) -> Option<(&str, Span)> {
        /// Nobody pastes more logs one by one.
        const MAX_CHOSEN_LOGS: usize = 20;
        /// A message in plain words can take a few lines.
        const EARLIER_LINES: u32 = 3;
        let latest = self.cluster.log_texts.iter().rev().take(MAX_CHOSEN_LOGS);
        latest.filter(|log| !self.cluster.provenance.is_collected(log.span)).find_map(|log| {
            let name = log.name.as_deref().filter(|name| is_wanted(name, log) && !self.is_not_retrieved(log))?;
            Some((name, Span { line: log.span.last.saturating_sub(EARLIER_LINES).max(log.span.line), start: log.span.end, ..log.span }))
        })
    }

    /// An event outlives its object and its fault, and then still explains a state. It is over once something has replaced it.
    fn is_event_over(&self, event: &Event) -> bool {
        let is_over =
            |it: &Message<'_>| matches!(it.standing, Standing::Resolved(Resolution::Succeeded | Resolution::Superseded | Resolution::Old));
        // Many rules ask for every event, and few events are over.
        let places =
            self.places_over.get_or_init(|| self.messages.iter().filter(|it| is_over(it)).map(|it| it.statement.span.start).collect());
        let is_own = |it: &&Message<'_>| matches!(it.record, Record::Event(other) if other.reason == event.reason);
        places.contains(&event.span.start) && self.starting_at(event.span).find(is_own).is_some_and(is_over)
    }

    fn is_log_over(&self, fact: &LogFact) -> bool {
        let own = self.starting_at(fact.last_span).find(|it| matches!(it.record, Record::Log(other) if std::ptr::eq(other, fact)));
        own.is_some_and(|it| matches!(it.standing, Standing::Resolved(resolution) if !matches!(resolution, Resolution::Isolated | Resolution::Occasional)))
    }

    pub(crate) fn starting_at(&self, span: Span) -> impl Iterator<Item = &Message<'_>> {
        let start = |it: &Message<'_>| (it.statement.span.source, it.statement.span.start);
        let first = self.messages.partition_point(|it| start(it) < (span.source, span.start));
        self.messages.iter().skip(first).take_while(move |it| start(it) == (span.source, span.start))
    }
}
