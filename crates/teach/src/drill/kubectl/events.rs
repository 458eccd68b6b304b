//! Events, taken from pasted lists or else from the end of descriptions.

use porthole_base::command_line::CommandLine;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::time::duration::human_duration;
use porthole_base::time::parse_age;
use porthole_model::event::Event;

use crate::drill::answer::{Answer, Line, Lines};
use crate::drill::kubectl::offers::Missing;
use crate::drill::kubectl::print::{Row, aligned};
use crate::drill::kubectl::{Kubectl, Namespaces, sort};

/// An event as a row.
#[derive(Clone)]
struct EventRow {
    namespace: String,
    /// LAST SEEN, TYPE, REASON, OBJECT, MESSAGE.
    cells: [String; 5],
    at: Lines,
}

const COLUMNS: [&str; 5] = ["LAST SEEN", "TYPE", "REASON", "OBJECT", "MESSAGE"];

impl Kubectl {
    /// `kubectl events`, which capitalises kinds and prints the newest event last.
    pub(super) fn events(&self, typed: &CommandLine) -> Answer {
        let scope = self.scope(typed);
        let listed = self.listing(&Kind::Event, scope).is_some();
        let mut all = self.event_rows(scope);
        if let Some((kind, name)) = typed.option("for").and_then(|it| it.split_once('/')) {
            let kind = Kind::parse(kind);
            all.retain(|it| it.cells[3].split_once('/').is_some_and(|(of, own)| Kind::parse(of) == kind && own == name));
        }
        if let Some(types) = typed.option("types") {
            all.retain(|it| types.split(',').any(|kind| kind.eq_ignore_ascii_case(&it.cells[1])));
        }
        all.order_by_key(|it| std::cmp::Reverse(parse_age(it.cells[0].split(' ').next().unwrap_or_default())));
        let events: Vec<[String; 3]> = all.iter().map(|it| [it.cells[0].clone(), it.cells[3].clone(), it.cells[2].clone()]).collect();
        sort::in_start_order(&mut all, &events);
        for it in &mut all {
            if let Some((kind, name)) = it.cells[3].split_once('/') {
                it.cells[3] = format!("{}/{name}", Kind::parse(kind).name());
            }
        }
        if all.is_empty() && listed {
            return Answer {
                lines: vec![Line {
                    text: match scope {
                        Namespaces::One(namespace) => format!("No events found in {namespace} namespace."),
                        Namespaces::All => "No events found.".to_owned(),
                    },
                    at: None,
                }],
                ..Answer::default()
            };
        }
        Self::event_table(&all, typed, listed)
    }

    /// `kubectl get events` when no event list was pasted.
    pub(super) fn described_events(&self, typed: &CommandLine) -> Answer {
        Self::event_table(&self.event_rows(self.scope(typed)), typed, false)
    }

    fn event_table(all: &[EventRow], typed: &CommandLine, listed: bool) -> Answer {
        let missing = if listed { Vec::new() } else { vec![Missing::List { kind: Kind::Event, some: !all.is_empty() }] };
        if all.is_empty() {
            return Self::with_missing(Answer::default(), &missing);
        }
        let everywhere = typed.has("all-namespaces").then_some("NAMESPACE");
        let mut rows = vec![Row { cells: everywhere.into_iter().chain(COLUMNS).map(str::to_owned).collect(), at: None }];
        rows.extend(all.iter().map(|it| {
            let namespace = everywhere.map(|_| it.namespace.clone());
            Row { cells: namespace.into_iter().chain(it.cells.iter().cloned()).collect(), at: Some(it.at) }
        }));
        if typed.has("no-headers") {
            rows.remove(0);
        }
        Self::with_missing(Answer { lines: aligned(&rows), ..Answer::default() }, &missing)
    }

    fn event_rows(&self, scope: Namespaces<'_>) -> Vec<EventRow> {
        let here = |namespace: &str| matches!(scope, Namespaces::All) || scope == Namespaces::One(namespace);
        let mut all = Vec::new();
        for it in self.pasted.sightings.iter().filter(|it| it.kind == Kind::Event) {
            let namespace = self.id(it).namespace.unwrap_or_default();
            if here(&namespace) {
                all.push(EventRow { namespace, cells: COLUMNS.map(self.cells_of(it)).map(Option::unwrap_or_default), at: it.at });
            }
        }
        if !all.is_empty() {
            return all;
        }
        let cluster = self.cluster();
        let of_pods = cluster.pods.values().flat_map(|pod| pod.events.iter().map(|event| (Some(&pod.id), event)));
        for (id, event) in of_pods.chain(cluster.events.iter().map(|it| (it.object.as_ref(), it))) {
            let Some(id) = event.object.as_ref().or(id) else { continue };
            let namespace = id.namespace.clone().unwrap_or_else(|| "default".to_owned());
            let at = Lines { text: event.span.source.0, from: event.span.line, to: event.span.last.max(event.span.line) };
            if here(&namespace) && all.iter().all(|it: &EventRow| it.at != at) {
                let object = format!("{}/{}", id.kind.name().to_ascii_lowercase(), id.name);
                let cells = [last_seen(event), event.kind.clone(), event.reason.clone(), object, event.message.clone()];
                all.push(EventRow { namespace, cells, at });
            }
        }
        all
    }
}

fn last_seen(event: &Event) -> String {
    event.age_secs.map_or_else(|| "<unknown>".to_owned(), human_duration)
}
