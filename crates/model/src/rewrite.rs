//! Rewrites the free text of a finished cluster, for masks that depend on the whole input.

use std::borrow::Cow;

use porthole_base::command_line::CommandLine;
use porthole_base::span::{Seen, Span};

use crate::cluster::Cluster;
use crate::pod::Pod;
use crate::spec::{Content, Node};

/// Gives the new text of a message or a value on a line; borrowed if it stays.
pub(crate) type Rewrite<'r> = &'r dyn Fn(Span, &str) -> Cow<'_, str>;

impl Cluster {
    /// The names of its objects, namespaces, kinds, containers and images. Masking one would break the references between objects.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        let ids = self.pods.keys().chain(self.others.keys()).chain(self.nodes.values().map(|node| &node.id));
        let of_objects = ids.flat_map(|id| [id.name.as_str(), id.namespace.as_deref().unwrap_or_default(), id.kind.name()]);
        let containers = self.graph.specs().iter().flat_map(|spec| spec.containers());
        let of_containers = containers.flat_map(|container| [container.text_at("name"), container.text_at("image")]);
        let of_logs = self.log_texts.iter().flat_map(|log| [log.name.as_deref(), log.program.as_deref()]);
        of_objects.chain(of_containers.chain(of_logs).flatten())
    }

    /// Replaces the typed commands. kubectl's own arguments must stay as they are, and the diagnosis must be made again afterwards.
    pub fn rewrite_commands(&mut self, rewrite: &dyn Fn(&str) -> String) {
        for origin in &mut self.provenance.origins {
            let command = rewrite(&origin.command);
            if command == origin.command {
                continue;
            }
            let parsed = CommandLine::parse(&command);
            if origin.typed.is_kubectl() {
                (origin.typed.passed_on, origin.typed.pipes) = (parsed.passed_on, parsed.pipes);
            } else {
                origin.typed = parsed;
            }
            origin.command = command;
        }
        for state in &mut self.history.earlier {
            state.cluster.rewrite_commands(rewrite);
        }
    }

    /// The diagnosis must be made again afterwards.
    pub fn rewrite(&mut self, rewrite: Rewrite<'_>) {
        let mut texts: Vec<(Span, &mut String)> = Vec::new();
        texts.extend(self.logs.iter_mut().map(|fact| (fact.last_span, &mut fact.message)));
        texts.extend(self.events.iter_mut().map(|event| (event.span, &mut event.message)));
        texts.extend(self.messages.iter_mut().map(|message| (message.span, &mut message.text)));
        texts.extend(self.observations.recovered.iter_mut().map(located));
        texts.extend(self.observations.alerts.iter_mut().flat_map(|alert| &mut alert.description).map(located));
        for series in &mut self.observations.series {
            texts.extend(series.opening.iter_mut().map(located));
            texts.extend(series.values.iter_mut().flatten().map(|(_, value)| (series.first, value)));
        }
        let fields = self.others.values_mut().flat_map(|object| object.fields.values_mut().map(located));
        for spec in self.graph.specs_mut().chain(self.history.revisions.iter_mut().map(|(_, spec)| spec)) {
            let has_pods = spec.pod_spec().is_some();
            spec.stored_template.iter_mut().chain(has_pods.then_some(&mut spec.root)).for_each(|node| add_texts(node, &mut texts));
        }
        for state in &mut self.history.earlier {
            state.cluster.rewrite(rewrite);
        }
        if let Some((intended, _)) = self.intended.as_deref_mut() {
            intended.rewrite(rewrite);
        }
        for (line, text) in texts.into_iter().chain(fields).chain(self.pods.values_mut().flat_map(texts_of_pod)) {
            if let Cow::Owned(new) = rewrite(line, text) {
                *text = new;
            }
        }
        for traffic in &mut self.observations.traffic {
            for route in traffic.flows.values_mut().filter_map(|flow| flow.route.as_mut()) {
                // A path is recognised as a request by its method.
                *route = rewrite(traffic.first_line, &format!("GET {route}")).trim_start_matches("GET ").to_owned();
            }
        }
    }
}

fn add_texts<'a>(node: &'a mut Node, texts: &mut Vec<(Span, &'a mut String)>) {
    match &mut node.content {
        Content::Null => {}
        Content::Text(text) | Content::Plain(text) => texts.push((node.span, text)),
        Content::Map(children) | Content::List(children) => children.iter_mut().for_each(|child| add_texts(child, texts)),
    }
}

fn texts_of_pod(pod: &mut Pod) -> Vec<(Span, &mut String)> {
    let mut texts: Vec<_> = pod.events.iter_mut().map(|event| (event.span, &mut event.message)).collect();
    for container in &mut pod.containers {
        texts.extend(container.command.iter_mut().chain(&mut container.message).chain(&mut container.last_message).map(located));
        texts.extend(container.probes.with_key("exec").into_iter().flat_map(|probes| probes.values_mut()).map(located));
    }
    texts
}

fn located(seen: &mut Seen<String>) -> (Span, &mut String) {
    (seen.span, &mut seen.value)
}
