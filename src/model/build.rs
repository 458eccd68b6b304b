//! Records → [`Cluster`]. The same outputs in any order give the same cluster.
//!
//! The builder keeps every observation, assigns the parts of the text to clusters, and merges observations of the same object. The later
//! one wins, by timestamps in the text, else by the greater age. Differences are kept as changes with both places. Repeated texts count
//! once.

mod absorb;
mod admit;
mod append;
pub(crate) mod budget;
mod by_events;
mod by_path;
mod custom;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod detached;
mod distribution;
mod endpoint;
mod events;
mod finish;
mod flatten;
mod footprint;
mod gone;
mod hide;
mod logs;
mod loose_conditions;
mod nameless;
mod nameless_node;
mod namespace;
mod node_described;
mod node_object;
mod node_row;
mod observed;
mod origins;
mod other;
mod part;
mod partition;
mod platform;
mod pod_described;
mod pod_object;
mod pod_printed;
mod pod_row;
mod roots;
mod scope;
mod specs;
mod topology;
mod uids;

use std::collections::BTreeMap;
use std::rc::Rc;

pub(crate) use self::roots::{Builders, Placement};
use crate::base::i18n::Phrase;
use crate::base::kind::{Kind, is_foreign};
use crate::base::order::Map;
use crate::base::span::{Seen, Span};
use crate::base::time::Clock;
use crate::model::build::budget::{Budget, Resource};
use crate::model::build::logs::Logs;
use crate::model::build::observed::{Observation, Observed};
use crate::model::build::part::Part;
use crate::model::cluster::{Check, Cluster, KubectlMessage};
use crate::model::node::Node;
use crate::model::object_ref::ObjectRef;
use crate::model::pod::Pod;
use crate::model::spec::SyntaxError;
use crate::parse::cell::is_name;
use crate::parse::format::{Context, Sink};
use crate::parse::outline::{Field, find};
use crate::parse::record::{Described, Object, Record, Row};
use crate::parse::unit_report::UnitReport;

/// Collects the records of each part as observations; [`clusters`](Builder::clusters) turns them into clusters.
#[derive(Default)]
pub struct Builder {
    parts: Vec<Part>,
    seen: Vec<Observed>,
    logs: Logs,
    specs: specs::Specs,
    /// The reports about systemd units, each with its part.
    units: Vec<(u32, UnitReport)>,
    /// The program of the last command.
    program: String,
    /// The position in `seen` of the program of the first command.
    first_program: Option<usize>,
    /// Whether the texts are successive snapshots.
    successive: bool,
    /// Whether reading stopped early, so that a dump may lack namespaces.
    pub(crate) is_partial: bool,
    budget: Rc<Budget>,
    counted: admit::Counted,
    /// What each root of a Kustomization includes, by its folder.
    roots: BTreeMap<String, Self>,
}

impl Builder {
    /// If the texts are successive snapshots, pods that a newer list omits count as deleted.
    pub fn new(successive: bool) -> Self {
        Self { successive, ..Self::default() }
    }

    /// A builder that ignores everything once the budget is closed.
    fn with_budget(budget: Rc<Budget>) -> Self {
        Self { budget, ..Self::default() }
    }

    /// The clusters in the texts, the one with most objects first. `digests` are the hashes of the sources.
    pub fn clusters(self, digests: &[u64]) -> Vec<Cluster> {
        roots::clusters(self, digests)
    }

    /// The lines that record an output as not collected.
    pub(crate) fn collection_gaps(&self) -> impl Iterator<Item = &str> {
        let messages = self.seen.iter().filter_map(|it| if let Observation::Message(message) = &it.what { Some(message) } else { None });
        messages.filter(|it| it.is_collection_gap()).map(|it| it.text.as_str())
    }

    fn ignored(&self) -> bool {
        self.budget.is_closed() || self.parts.last().is_none_or(|part| part.context.told.as_ref().is_some_and(|it| it.ignored))
    }

    fn row(&mut self, row: Row<'_>) {
        let Some(part) = self.parts.last_mut() else { return };
        let resource = if row.resource.is_empty() && other::has_state_column(row) { other::CUSTOM } else { row.resource };
        let row = Row { resource, ..row };
        let id = id(row.resource, row.namespace, row.name);
        let what = match id.kind {
            Kind::Node => {
                part.node(row.name);
                let mut node = Node::new(row.name);
                node_row::read(&mut node, row);
                Observation::Node(Box::new(node))
            }
            Kind::Pod => {
                let mut pod = Pod::new(id);
                pod_row::read(&mut pod, row);
                part.node_of(&pod);
                Observation::Pod(Box::new(pod))
            }
            Kind::Event => Observation::Event(Box::new(events::event_row(row, part))),
            _ => {
                let Some(other) = other::row(id, row) else { return };
                Observation::Other(Box::new(other))
            }
        };
        self.see(what);
    }

    fn usage(&mut self, row: Row<'_>) {
        let id = id(row.resource, row.namespace, row.name);
        match id.kind {
            Kind::Node => {
                let mut node = Node::new(row.name);
                node.sightings.push(row.span);
                other::read_usage(&mut node.fields, row);
                self.see(Observation::Node(Box::new(node)));
            }
            Kind::Pod => {
                let mut pod = Pod::new(id);
                pod.sightings.push(row.span);
                let mut fields = Map::new();
                other::read_usage(&mut fields, row);
                pod.fields = fields.into();
                self.see(Observation::Pod(Box::new(pod)));
            }
            _ => {}
        }
    }

    fn described(&mut self, it: &Described) {
        if let Some(other) = loose_conditions::object(it) {
            let id = other.id.clone();
            self.see(Observation::Other(Box::new(other)));
            return self.described_events(it, Some(&id));
        }
        let Some(part) = self.parts.last_mut() else { return };
        let named = is_name(&it.name);
        let whole = nameless::without_name(it);
        let it = whole.as_ref().unwrap_or(it);
        let events = find(&it.fields, "Events");
        let assigned = |events: &Field| events.table().rows().find_map(|row| events::scheduled_pod(row.cell("Message")?));
        let scheduled = if named { None } else { events.and_then(assigned) };
        let stand_in = !named && whole.is_some() && scheduled.is_none();
        let id = scheduled.unwrap_or_else(|| id(&it.resource, it.namespace.as_deref(), &it.name));
        // Outputs copied without the object's name are named later, with the help of the outputs around them.
        let about = Some(&id).filter(|_| named || whole.is_none() && !it.name.is_empty()).cloned();
        let what = match id.kind {
            // A node's conditions are useful even without its name: see `nameless_node`.
            Kind::Node | Kind::Pod if !is_name(&id.name) && !stand_in && !nameless_node::describes_nameless_node(it) => None,
            Kind::Node => {
                if !it.name.is_empty() {
                    part.node(&it.name);
                }
                let mut node = Node::new(&it.name);
                node_described::read(&mut node, it, part);
                Some(Observation::Node(Box::new(node)))
            }
            // Events alone do not make a pod. `by_events` uses what they say about its state.
            Kind::Pod if !named && whole.is_none() && it.fields.len() == 1 => None,
            Kind::Pod => {
                let mut pod = Pod::new(id);
                pod_described::read(&mut pod, it, part);
                part.node_of(&pod);
                if self.specs.wants(&pod) {
                    self.specs.add_described(&pod.id, it);
                }
                Some(Observation::Pod(Box::new(pod)))
            }
            Kind::Event => Some(Observation::Event(Box::new(events::described_alone(it, part)))),
            _ => {
                self.specs.add_described(&id, it);
                other::described_object(id, it).map(|it| Observation::Other(Box::new(it)))
            }
        };
        if let Some(what) = what {
            self.see(what);
        }
        self.described_events(it, about.as_ref());
    }

    fn described_events(&mut self, it: &Described, about: Option<&ObjectRef>) {
        let Some(events) = find(&it.fields, "Events") else { return };
        for event in events::whole(events.table().rows().map(|row| events::described_event(&row, about)).collect()) {
            self.see(Observation::Event(Box::new(event)));
        }
    }

    fn object(&mut self, it: Object<'_>) {
        let Some(part) = self.parts.last_mut() else { return };
        // Another API group may have a kind of the same name.
        let group = it.value.get("apiVersion").and_then(|it| it.str()?.split_once('/')).map_or("", |(group, _)| group);
        let own = is_foreign(group) && !matches!(Kind::parse(it.kind), Kind::Other(_));
        let whole = own.then(|| [it.kind, ".", group].concat());
        let placed = self.specs.namespace.as_deref();
        let name = placed.filter(|_| it.kind == "Namespace" && !own).unwrap_or(it.name);
        let id = id(whole.as_deref().unwrap_or(it.kind), placed.or(it.namespace), name);
        part.uids.add_object(&id, it);
        let what = match id.kind {
            Kind::Node => {
                part.node(it.name);
                let mut node = Node::new(it.name);
                node_object::read(&mut node, it, part);
                Observation::Node(Box::new(node))
            }
            Kind::Pod => {
                let mut pod = Pod::new(id);
                pod_object::read(&mut pod, it, part);
                part.node_of(&pod);
                if self.specs.wants(&pod) {
                    self.specs.add_object(&pod.id, it);
                }
                Observation::Pod(Box::new(pod))
            }
            Kind::Event => Observation::Event(Box::new(events::api_event(it, part))),
            _ => {
                self.specs.add_object(&id, it);
                Observation::Other(Box::new(other::object(id, it, part)))
            }
        };
        self.see(what);
    }
}

/// Builds an object reference. Cluster-scoped kinds never get a namespace, whatever was printed.
fn id(resource: &str, namespace: Option<&str>, name: &str) -> ObjectRef {
    let kind = if matches!(resource, "pods" | "Pod") { Kind::Pod } else { Kind::parse(resource) };
    let namespace = namespace.filter(|_| kind.namespaced() != Some(false)).map(str::to_owned);
    ObjectRef { kind, namespace, name: name.to_owned() }
}

impl Sink for Builder {
    fn begin(&mut self, at: Span, context: &Context) {
        if !self.admit_part(context) {
            return;
        }
        self.parts.push(Part::new(at, context));
        let program = &context.asked.program;
        if !program.is_empty() && self.program != *program {
            self.program.clone_from(program);
            self.first_program.get_or_insert(self.seen.len());
            self.see(Observation::Program(Box::new(Seen::new(program.clone(), at))));
        }
    }

    fn end(&mut self, issues: usize) {
        self.budget.take(Resource::Blocks, 1);
        self.budget.take(Resource::Issues, issues);
    }

    fn log_time(&mut self, clock: Option<Clock>, from_journal: bool) {
        self.logs.next_line = (clock, from_journal);
    }

    fn log_values(&mut self, values: Vec<(&'static str, String)>) {
        self.logs.next_values = Some(values).filter(|_| !self.ignored());
    }

    fn unit(&mut self, report: UnitReport) {
        if !self.ignored() && self.budget.take(Resource::Objects, 1) {
            self.units.push((u32::try_from(self.parts.len() - 1).unwrap_or(u32::MAX), report));
        }
    }

    fn yaml_error(&mut self, line: Span, reason: Phrase) {
        if !self.ignored() && self.budget.take(Resource::Issues, 1) {
            self.specs.notes.syntax_errors.push(SyntaxError { span: line, reason });
        }
    }

    fn incomplete_yaml(&mut self, lines: Span) {
        self.specs.incomplete = Some(lines);
    }

    fn kustomization(&mut self, line: Span) {
        if !self.ignored() {
            self.specs.notes.kustomization.get_or_insert(line);
        }
    }

    fn template(&mut self, line: Span) {
        if !self.ignored() {
            self.specs.notes.template.get_or_insert(line);
        }
    }

    fn record(&mut self, record: Record<'_>) {
        if self.ignored() {
            return;
        }
        match record {
            Record::Row(row) => self.row(row),
            Record::Usage(row) => self.usage(row),
            Record::Described(it) => self.described(it),
            Record::Object(it) => self.object(it),
            Record::Listed(listed) => {
                let Some(part) = self.parts.last_mut() else { return };
                let listing = scope::listing_of(listed, &part.context);
                part.lists_nodes |= listing.kind == Kind::Node && listing.complete && listing.objects > 0;
                self.charge_node_list();
                self.see(Observation::Listing(Box::new(listing)));
            }
            Record::Event(line) => {
                let Some(part) = self.parts.last_mut() else { return };
                if let Some((line, object)) = events::split_leading_object(line, &part.context) {
                    return self.see(Observation::Event(Box::new(events::line_event(line, Some(object)))));
                }
                part.about =
                    events::object_of_command(&part.context).or_else(|| events::scheduled_pod(line.message)).or_else(|| part.about.take());
                let about = part.about.clone();
                self.see(Observation::Event(Box::new(events::line_event(line, about))));
            }
            Record::Address(address) => {
                if let Some(endpoint) = endpoint::endpoint_address(address) {
                    self.see(Observation::Endpoint(Box::new(endpoint)));
                }
            }
            Record::Message(message) => {
                let Some(part) = self.parts.last() else { return };
                let what = match scope::message(message, &part.context) {
                    Some(listing) => Observation::Listing(Box::new(listing)),
                    None => {
                        let resource = part.context.resource().map(str::to_owned);
                        let namespace = part.context.namespace().map(str::to_owned);
                        let text = message.text.to_owned();
                        Observation::Message(Box::new(KubectlMessage {
                            class: message.class,
                            resource,
                            namespace,
                            text,
                            span: message.span,
                        }))
                    }
                };
                self.see(what);
            }
            Record::Version(version) => {
                let seen = Box::new(Seen::new(version.version.to_owned(), version.span));
                self.see(if version.server { Observation::ServerVersion(seen) } else { Observation::ClientVersion(seen) });
            }
            Record::Check(check) => {
                self.see(Observation::Check(Box::new(Check { name: check.name.to_owned(), passed: check.passed, span: check.span })));
            }
            Record::Log(line) => {
                let Some(part) = self.parts.last_mut() else { return };
                part.observed(line.at, line.span);
                let part = u32::try_from(self.parts.len() - 1).unwrap_or(u32::MAX);
                self.logs.add(line, part);
            }
            Record::LogPeer(of, peer, span) => self.logs.add_peer(of, peer, span, self.parts.len()),
            Record::LogAgain(times) => self.logs.repeat_last(times),
            Record::LogListener(of, ip, port, span) => self.logs.add_listener(of, ip, port, span, self.parts.len()),
            Record::LogRead(log) => self.logs.read(log, &mut self.parts),
            Record::Program(name, span) => self.see(Observation::Program(Box::new(Seen::new(name.to_owned(), span)))),
        }
    }
}
