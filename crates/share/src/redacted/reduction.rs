//! Which parts of a report's text are private, and what replaces them.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use porthole_base::pod_status::PodState;
use porthole_base::span::{Seen, Span};
use porthole_diagnose::read::standing::noise::MIN_ERRORS;
use porthole_model::cluster::Cluster;
use porthole_model::comparison::stated_differences;
use porthole_model::graph::{Relation, State};
use porthole_model::log_fact::{LogFact, entries_of};
use porthole_model::traffic::Flow;
use porthole_read::ingest::prompt::prompted;
use porthole_redact::literals::Literals;
use porthole_redact::personal::{client_addresses, personal_fields, private_values};
use porthole_redact::{MASK, replace_ranges};
use porthole_session::report::Report;

use crate::draft::Place;
use crate::redacted::commands::{Commands, possible_names};
use crate::redacted::needed_names::Values;
use crate::redacted::requests::{Numbers, Requests};
use crate::reduce::fields::key_and_value;

/// Stands for a response that Porthole cannot judge.
const RESPONSE: &str = "(response omitted)";
/// The events in which the kubelet repeats a container's command, or its output.
const QUOTING_EVENTS: [&str; 3] = ["Unhealthy", "FailedPostStartHook", "FailedPreStopHook"];

#[derive(Default)]
pub(super) struct Reduction {
    /// The number of the first source.
    first: u32,
    /// The first and the last line of each block that a program wrote freely.
    free_blocks: BTreeMap<Place, u32>,
    /// The lines that the catalogue explains. A request among them keeps its flags.
    messages: BTreeSet<Place>,
    /// The messages of Kubernetes' own programs. Their ids name containers, members and volumes, which commands need.
    of_cluster: BTreeSet<Place>,
    /// The responses among `free_blocks` that follow a fault and are not judged. Only their presence matters, and they may be any page of an application.
    responses: BTreeMap<Place, u32>,
    /// What looks private, but names an object or is a part of a known message.
    public: BTreeSet<String>,
    /// The private words in objects. They are replaced on every line, because an annotation or a log may repeat them.
    words: Literals,
    /// The changed arguments on each line. They can be ordinary words, so they are replaced only there.
    changed: BTreeMap<Place, Literals>,
    /// The first and the last line of what lies between the blocks. The typed commands are there.
    gaps: BTreeMap<Place, u32>,
    /// The further lines of the commands that lose an argument.
    continuations: BTreeMap<Place, u32>,
    /// The Service that the variable on each line calls. Masking hides such a value unless it is plainly an address.
    calls: BTreeMap<Place, String>,
    commands: Commands,
    /// The commands that lose an argument, with what is left of them.
    changed_commands: BTreeMap<String, String>,
    values: Numbers,
    requests: Requests,
}

impl Reduction {
    pub(super) fn new(report: &Report, first: u32) -> Self {
        let mut reduction = Self { first, ..Self::default() };
        for (source, index) in report.sources.iter().zip(0..) {
            let free = source.blocks.iter().filter(|block| matches!(block.format.as_str(), "log" | "unknown"));
            reduction.free_blocks.extend(free.map(|block| ((index, block.lines.0), block.lines.1)));
            let mut start = 1;
            for block in &source.blocks {
                reduction.gaps.extend((start < block.lines.0).then(|| ((index, start), block.lines.0 - 1)));
                start = start.max(block.lines.1 + 1);
            }
            reduction.gaps.insert((index, start), u32::MAX);
        }
        reduction.learn_commands(report);
        for cluster in report.states() {
            reduction.learn_public(cluster);
            reduction.learn_private(cluster);
            reduction.learn_calls(cluster);
        }
        for (cluster, _) in report.clusters() {
            reduction.learn_responses(cluster);
            reduction.requests.faulty_routes.extend(faulty_routes(cluster));
        }
        reduction
    }

    /// A note is reduced like a line of a log, and also loses the changed arguments. Its masks have no numbers, because those would not
    /// match the numbers in the shared text.
    pub(super) fn note(report: &Report, text: &str) -> String {
        let mut reduction = Self { values: Numbers::omitted(), requests: Requests::without_numbers(), ..Self::default() };
        for cluster in report.states() {
            reduction.learn_public(cluster);
            reduction.learn_private(cluster);
            for message in cluster.logs.iter().map(|fact| fact.message.as_str()).chain(errors_in_objects(cluster)) {
                reduction.public.extend(Values::of(message).needed.into_iter().map(str::to_owned));
            }
        }
        let text = reduction.words.apply(replace_ranges(text, reduction.edits(text)));
        reduction.changed.values().fold(text, |text, changed| changed.apply(text)).into_owned()
    }

    pub(super) fn place(&self, line: Span) -> Place {
        (line.source.0.saturating_sub(self.first), line.line)
    }

    /// Whether it may change the text that a cluster holds.
    pub(super) fn affects(&self, cluster: &Cluster) -> bool {
        let openings = cluster.observations.series.iter().flat_map(|series| &series.opening).chain(&cluster.observations.recovered);
        let openings = openings.chain(cluster.observations.alerts.iter().flat_map(|alert| &alert.description));
        let mut messages =
            cluster.logs.iter().map(|fact| (fact.last_span, &fact.message)).chain(openings.map(|seen| (seen.span, &seen.value)));
        !self.words.is_empty()
            || !self.changed.is_empty()
            || !cluster.observations.traffic.is_empty()
            || messages.any(|(line, text)| self.message(self.place(line), text) != *text)
    }

    pub(super) fn changes_commands(&self) -> bool {
        !self.changed_commands.is_empty()
    }

    /// The command of a block or an origin.
    pub(super) fn command<'a>(&'a self, typed: &'a str) -> &'a str {
        self.changed_commands.get(typed).map_or(typed, String::as_str)
    }

    /// A line with a command, or with the rest of one. `None` if it loses no argument.
    fn command_line(&self, place: Place, text: &str) -> Option<String> {
        let bare = text.trim_end().trim_end_matches('\\').trim_end();
        let end = text.get(bare.len()..)?;
        if is_in(&self.continuations, place) {
            // The program is on another line, so only what any program keeps stays.
            let shared = self.commands.reduced(&format!("program -- {bare}"), &self.requests);
            return Some(format!("{}{end}", shared.strip_prefix("program -- ")?));
        }
        let typed = prompted(bare)?.typed;
        let shared = self.commands.reduced(typed, &self.requests);
        let prompt = bare.get(..bare.rfind(typed)?)?;
        (shared != typed).then(|| format!("{prompt}{shared}{end}"))
    }

    /// A whole line of the input.
    pub(super) fn line<'a>(&self, place: Place, text: &'a str) -> Cow<'a, str> {
        if is_in(&self.gaps, place)
            && let Some(line) = self.command_line(place, text)
        {
            return line.into();
        }
        if let Some(address) = self.calls.get(&place)
            && key_and_value(text.trim_start_matches([' ', '-'])) == ("value", MASK)
        {
            return text.replace(MASK, address).into();
        }
        if is_in(&self.responses, place) {
            return RESPONSE.into();
        }
        if self.is_free(place)
            && !self.messages.contains(&place)
            && let Some((request, message)) = self.requests.reduced(text, &self.public)
        {
            return if message.is_empty() { request } else { format!("{request} msg={:?}", self.message(place, &message)) }.into();
        }
        self.message(place, text)
    }

    /// A message or a value from a line.
    pub(super) fn message<'a>(&self, place: Place, text: &'a str) -> Cow<'a, str> {
        let text = match self.changed.get(&place) {
            Some(changed) => changed.apply(text.into()),
            None if self.is_free(place) => replace_ranges(text, self.edits(text)),
            None => text.into(),
        };
        self.words.apply(text)
    }

    fn is_free(&self, place: Place) -> bool {
        is_in(&self.free_blocks, place) && !self.of_cluster.contains(&place)
    }

    fn edits(&self, text: &str) -> Vec<(Range<usize>, Cow<'static, str>)> {
        let mut edits = self.requests.edits(text);
        edits.extend(personal_fields(text).into_iter().chain(Values::of(text).private).map(|range| (range, MASK.into())));
        for range in client_addresses(text) {
            edits.push((range.clone(), self.requests.client(part(text, range)).into()));
        }
        edits.retain(|(range, _)| !self.public.contains(part(text, range.clone())));
        edits
    }

    fn learn_calls(&mut self, cluster: &Cluster) {
        for call in cluster.graph.references().iter().filter(|link| link.relation == Relation::Calls && link.state == State::Resolved) {
            let mut address = call.wanted.name.clone();
            if let Some(namespace) = call.wanted.namespace.as_ref().filter(|_| call.wanted.namespace != call.from.namespace) {
                address = format!("{address}.{namespace}");
            }
            if let Some(port) = call.port.as_ref().and_then(|port| port.text()?.parse::<u16>().ok()) {
                address = format!("{address}:{port}");
            }
            self.calls.insert(self.place(call.field.span), address);
        }
    }

    fn learn_commands(&mut self, report: &Report) {
        let origins = || report.states().flat_map(|state| &state.provenance.origins);
        let blocks = report.sources.iter().flat_map(|source| &source.blocks);
        let of_blocks = blocks.flat_map(|block| block.command.iter().chain(&block.whole));
        let typed: BTreeSet<&String> = of_blocks.chain(origins().map(|origin| &origin.command)).collect();
        let words: BTreeSet<String> = typed.iter().flat_map(|command| possible_names(command)).collect();
        if words.is_empty() {
            return;
        }
        self.commands.names = report.states().flat_map(Cluster::names).filter(|name| words.contains(*name)).map(str::to_owned).collect();
        for command in typed {
            let shared = self.commands.reduced(command, &self.requests);
            if shared != *command {
                self.changed_commands.insert(command.clone(), shared);
            }
        }
        for origin in origins() {
            let (source, output) = self.place(origin.start);
            if origin.command_line + 1 < output && self.changed_commands.contains_key(&origin.command) {
                self.continuations.insert((source, origin.command_line + 1), output - 1);
            }
        }
    }

    fn learn_responses(&mut self, cluster: &Cluster) {
        for line in cluster.unjudged_answers() {
            let place = self.place(line);
            self.responses.extend(self.free_blocks.range(..=place).next_back().filter(|_| is_in(&self.free_blocks, place)));
        }
    }

    fn learn_public(&mut self, cluster: &Cluster) {
        for name in cluster.names().chain(cluster.observations.alerts.iter().map(|alert| alert.name.value.as_str())) {
            self.public.extend(private_values(name).into_iter().map(|range| part(name, range).to_owned()));
        }
        if !self.free_blocks.is_empty() {
            let addresses = cluster.pods.values().flat_map(|pod| &pod.ip).chain(cluster.nodes.values().flat_map(|node| &node.internal_ip));
            let of_services = cluster.others.values().filter_map(|object| object.at("spec.clusterIP"));
            self.public.extend(addresses.chain(of_services).map(|address| address.value.clone()));
        }
        for fact in &cluster.logs {
            let places = [fact.span, fact.last_span].map(|line| self.place(line));
            if is_of_kubernetes(cluster, fact) {
                self.of_cluster.extend(places);
            } else if !fact.signature.is_empty() {
                self.messages.extend(places);
                self.keep_decisive_words(&fact.message, Some(fact));
            }
        }
        for error in errors_in_objects(cluster).collect::<BTreeSet<_>>() {
            if !private_values(error).is_empty() {
                self.keep_decisive_words(error, None);
            }
        }
    }

    /// The words without which the catalogue would not know a message are the catalogue's own.
    fn keep_decisive_words(&mut self, message: &str, logged: Option<&LogFact>) {
        let entries_after = |edits| entries_of(&replace_ranges(message, edits), logged);
        let edits = self.edits(message);
        if edits.is_empty() {
            return;
        }
        let Some(entries) = entries_after(Vec::new()) else { return };
        for (range, replacement) in edits {
            if entries_after(vec![(range.clone(), replacement)]) != Some(entries) {
                self.public.insert(part(message, range).to_owned());
            }
        }
    }

    fn learn_private(&mut self, cluster: &Cluster) {
        let arguments = arguments(cluster);
        let mut texts: BTreeSet<&str> = arguments.iter().map(|seen| seen.value.as_str()).chain(errors_in_objects(cluster)).collect();
        let mut changed = BTreeSet::new();
        for difference in stated_differences(cluster) {
            if difference.is_free_text && !difference.is_checksum() {
                texts.extend(difference.before.iter().chain(&difference.after).map(|seen| seen.value));
            }
            let private: Vec<&str> = difference.private_values().filter(|value| !value.contains(MASK) && !value.starts_with('-')).collect();
            for seen in difference.before.iter().chain(&difference.after).filter(|seen| private.contains(&seen.value)) {
                let (place, mask) = (self.place(seen.span), self.numbered_mask(seen.value));
                self.changed.entry(place).or_default().insert(seen.value, &mask);
            }
            changed.extend(private);
        }
        for text in texts.into_iter().chain(changed.iter().copied()) {
            for word in Values::of(text).private.into_iter().map(|range| part(text, range)).filter(|word| !self.public.contains(*word)) {
                self.words.insert(word, &self.numbered_mask(word));
            }
        }
        for argument in arguments {
            let after_flag = argument.value.split_once('=').and_then(|(_, value)| changed.get(value));
            if let Some(value) = after_flag.or_else(|| changed.get(argument.value.as_str())) {
                let (place, mask) = (self.place(argument.span), self.numbered_mask(value));
                self.changed.entry(place).or_default().insert(value, &mask);
            }
        }
    }

    /// Two revisions still differ with it, and commands treat it as any mask.
    fn numbered_mask(&self, value: &str) -> String {
        self.values.placeholder(MASK, value)
    }
}

/// The routes that keep failing or have become slow. An answer may name them.
fn faulty_routes(cluster: &Cluster) -> impl Iterator<Item = String> {
    let is_faulty =
        |flow: &&Flow| flow.requests.iter().filter(|request| request.has_failed()).count() >= MIN_ERRORS || flow.slowdown().is_some();
    let flows = cluster.states().flat_map(|state| &state.observations.traffic).flat_map(|log| log.flows.values());
    flows.filter(is_faulty).filter_map(|flow| flow.route.as_deref().map(str::to_owned))
}

fn is_in(blocks: &BTreeMap<Place, u32>, place @ (source, line): Place) -> bool {
    blocks.range((source, 0)..=place).next_back().is_some_and(|(_, last)| line <= *last)
}

fn part(text: &str, range: Range<usize>) -> &str {
    text.get(range).unwrap_or_default()
}

fn is_of_kubernetes(cluster: &Cluster, fact: &LogFact) -> bool {
    let pod = fact.name.as_deref().and_then(|name| cluster.pod_named(fact.namespace.as_deref(), name));
    fact.is_of_node_service() || pod.and_then(|pod| pod.component.as_ref()).is_some_and(|component| component.role.is_control_plane())
}

/// The commands and arguments of pods, templates and probes, except those of the control plane, which the lesson explains.
fn arguments(cluster: &Cluster) -> Vec<&Seen<String>> {
    let pods = cluster.pods.values().filter(|pod| pod.component.as_ref().is_none_or(|component| !component.role.is_control_plane()));
    let mut all = Vec::new();
    for pod in pods {
        all.extend(pod.containers.iter().flat_map(|container| &container.command));
        // Siblings have the same probes as the pod whose spec was kept.
        if cluster.graph.spec(&pod.id).is_some() {
            all.extend(pod.containers.iter().flat_map(|container| container.probes.values()));
        }
    }
    let is_argument = |path: &str| path.rsplit('.').take(2).any(|key| matches!(key, "args" | "command" | "Args" | "Command"));
    all.extend(cluster.others.values().flat_map(|object| object.fields.iter()).filter(|(path, _)| is_argument(path)).map(|(_, seen)| seen));
    all
}

/// What applications have written into termination messages, the answers to probes and the errors of hooks.
fn errors_in_objects(cluster: &Cluster) -> impl Iterator<Item = &str> {
    let containers = cluster.pods.values().flat_map(|pod| &pod.containers);
    let states =
        containers.flat_map(|container| [(&container.reason, &container.message), (&container.last_reason, &container.last_message)]);
    let own = states.filter(|(reason, _)| {
        reason
            .as_ref()
            .is_some_and(|reason| matches!(PodState::of(&reason.value), PodState::Exited | PodState::Completed | PodState::HookFailed))
    });
    let quoted = cluster.events.iter().filter(|event| QUOTING_EVENTS.contains(&event.reason.as_str())).map(|event| event.message.as_str());
    own.filter_map(|(_, message)| Some(message.as_ref()?.value.as_str())).chain(quoted)
}
