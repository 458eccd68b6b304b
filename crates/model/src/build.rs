//! Records → [`Cluster`]. The same outputs in any order give the same cluster.
//!
//! The builder keeps every observation, assigns the parts of the text to clusters, and merges observations of the same object. The newer
//! one wins, as `chronology.rs` orders them. Differences are kept as changes with both places. Repeated texts count once.

mod absorb;
mod admit;
mod api_groups;
mod append;
pub mod budget;
mod by_events;
mod chronology;
mod current;
mod custom;
#[cfg(not(target_arch = "wasm32"))]
pub mod detached;
mod distribution;
mod earlier;
mod endpoint;
mod events;
mod finish;
mod flatten;
mod footprint;
mod hide;
mod logs;
mod loose_conditions;
mod managed_fields;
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
mod relapses;
mod reported_pods;
mod roots;
mod scope;
mod sink;
mod specs;
mod subject;
mod superseded;
mod texts;
mod topology;
mod uids;

use std::collections::BTreeMap;
use std::rc::Rc;

use porthole_base::kind::{Kind, is_foreign};
use porthole_base::order::Map;
use porthole_base::strings::is_name;
use porthole_read::parse::outline::{Field, find};
use porthole_read::parse::record::{Described, Object, Row};
use porthole_read::parse::unit_report::UnitReport;

pub use self::roots::{Builders, Placement};
use crate::build::budget::Budget;
use crate::build::logs::Logs;
use crate::build::observed::{Observation, Observed};
use crate::build::part::Part;
use crate::cluster::Cluster;
use crate::node::Node;
use crate::object_ref::ObjectRef;
use crate::observations::Cautions;
use crate::pod::Pod;

/// Collects the records of each part as observations; [`clusters`](Builder::clusters) turns them into clusters.
#[derive(Default)]
pub struct Builder {
    parts: Vec<Part>,
    seen: Vec<Observed>,
    logs: Logs,
    cautions: Cautions,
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
    pub is_partial: bool,
    budget: Rc<Budget>,
    counted: admit::Counted,
    /// What each root of a Kustomization includes, by its folder.
    roots: BTreeMap<String, Self>,
}

impl Builder {
    /// If the texts are successive snapshots, their order counts where nothing else shows which is newer.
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

    /// The values of the variables with a secret's name.
    pub fn secret_values(&self) -> Vec<String> {
        self.specs.secret_values.iter().cloned().collect()
    }

    /// The lines that record an output as not collected.
    pub fn collection_gaps(&self) -> impl Iterator<Item = &str> {
        let messages = self.seen.iter().filter_map(|it| if let Observation::Message(message) = &it.what { Some(message) } else { None });
        messages.filter(|it| it.is_collection_gap()).map(|it| it.text.as_str())
    }

    fn ignored(&self) -> bool {
        self.budget.is_closed() || self.parts.last().is_none_or(|part| part.context.correction.as_ref().is_some_and(|it| it.ignored))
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
        let whole = subject::without_name(it);
        let it = whole.as_ref().unwrap_or(it);
        let events = find(&it.fields, "Events");
        let assigned = |events: &Field| events.table().rows().find_map(|row| events::scheduled_pod(row.cell("Message")?));
        let scheduled = if named { None } else { events.and_then(assigned) };
        let stand_in = !named && whole.is_some() && scheduled.is_none();
        let id = scheduled.unwrap_or_else(|| id(&it.resource, it.namespace.as_deref(), &it.name));
        // Outputs copied without the object's name are named later, with the help of the outputs around them.
        let about = (named || whole.is_none() && !it.name.is_empty()).then_some(&id).cloned();
        let what = match id.kind {
            // A node's conditions are useful even without its name: see `nameless_node`.
            Kind::Node | Kind::Pod if !is_name(&id.name) && !stand_in && !subject::describes_nameless_node(it) => None,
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
                    self.specs.add_object(&pod.id, it, &part.context);
                }
                Observation::Pod(Box::new(pod))
            }
            Kind::Event => Observation::Event(Box::new(events::api_event(it, part))),
            _ => {
                self.specs.add_object(&id, it, &part.context);
                Observation::Other(Box::new(other::object(id, it, part)))
            }
        };
        part.versions.extend(what.line().and_then(|line| Some((line, it.metadata.get("resourceVersion")?.str()?.parse().ok()?))));
        self.see(what);
    }
}

/// Builds an object reference. Cluster-scoped kinds never get a namespace, whatever was printed.
fn id(resource: &str, namespace: Option<&str>, name: &str) -> ObjectRef {
    let kind = if matches!(resource, "pods" | "Pod") { Kind::Pod } else { Kind::parse(resource) };
    let namespace = namespace.filter(|_| kind.namespaced() != Some(false)).map(str::to_owned);
    ObjectRef { kind, namespace, name: name.to_owned() }
}
