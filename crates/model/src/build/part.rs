//! What is known about a part of a text: its position, the command, and when it was printed.

use std::collections::BTreeSet;

use porthole_base::kind::Kind;
use porthole_base::span::{Seen, SourceId, Span};
use porthole_base::time::Stamp;
use porthole_base::tree::Value;
use porthole_read::parse::format::Context;
use porthole_read::parse::objects::of_path::is_of_dump;
use porthole_read::parse::record::Object;

use crate::build::observed::{Observation, Observed};
use crate::build::uids::Uids;
use crate::details::LastText;
use crate::newer::Versions;
use crate::object_ref::ObjectRef;
use crate::pod::Pod;

#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts about one part")]
pub(super) struct Part<C = Context> {
    /// Its first line.
    pub first: Span,
    /// Its source, or the one that stands for its series of pastes or for the folder of its dump.
    pub text: SourceId,
    /// The first line of its dump's list of nodes.
    pub dump: Option<Span>,
    /// The command and the user's corrections.
    pub context: C,
    /// The latest time mentioned in it.
    pub newest: Option<Seen<Stamp>>,
    /// Nodes that it lists, or on which its pods run; enough of them to identify the cluster.
    pub nodes: Vec<String>,
    /// Whether it is a complete list of nodes.
    pub lists_nodes: bool,
    /// Whether it has a log that names its namespace and container, as the start markers of a dump do.
    pub has_labelled_log: bool,
    /// Whether `cluster-info dump` printed it. [`Parts::find_dumps`] sets this.
    pub is_of_dump: bool,
    /// Whether it is a section of a generated report.
    pub is_section: bool,
    /// The cluster that it belongs to.
    pub cluster: usize,
    /// The pod of events without an object, once one of them has named it.
    pub about: Option<ObjectRef>,
    pub uids: Uids,
    pub versions: Versions,
    /// The spec of a pod, which its siblings share.
    pub last_spec: LastText,
}

/// How many node names are enough to identify a cluster.
const MAX_NODE_NAMES: usize = 5_000;

#[cfg(not(target_arch = "wasm32"))]
impl<C> Part<C> {
    /// The same part with its context in another form.
    pub(crate) fn map_context<D>(self, convert: impl FnOnce(C) -> D) -> Part<D> {
        let Self {
            first,
            text,
            dump,
            context,
            newest,
            nodes,
            lists_nodes,
            has_labelled_log,
            is_of_dump,
            is_section,
            cluster,
            about,
            uids,
            versions,
            last_spec,
        } = self;
        Part {
            first,
            text,
            dump,
            context: convert(context),
            newest,
            nodes,
            lists_nodes,
            has_labelled_log,
            is_of_dump,
            is_section,
            cluster,
            about,
            uids,
            versions,
            last_spec,
        }
    }
}

impl Part {
    pub(crate) fn new(first: Span, context: &Context) -> Self {
        Self {
            first,
            text: first.source,
            dump: None,
            context: context.clone(),
            newest: None,
            nodes: Vec::new(),
            lists_nodes: false,
            has_labelled_log: false,
            is_of_dump: false,
            is_section: false,
            cluster: 0,
            about: None,
            uids: Uids::default(),
            versions: Vec::new(),
            last_spec: LastText::default(),
        }
    }

    /// Whether both are pieces of the output of one command.
    pub(crate) fn is_of_same_run(&self, other: &Self) -> bool {
        !self.context.typed.text.is_empty()
            && (self.first.source, self.context.typed.line) == (other.first.source, other.context.typed.line)
    }

    pub(crate) fn has_command_of(&self, other: &Self) -> bool {
        self.context.command_seen && other.context.command_seen && self.context.asked.has_target_of(&other.context.asked)
    }

    /// What follows `kubectl logs` in its command.
    pub(crate) fn logged_pod(&self) -> Option<&str> {
        let command = &self.context.asked;
        command.names.first().filter(|_| self.context.command_seen && command.verb == "logs").map(String::as_str)
    }

    pub(crate) fn logged_pod_id(&self) -> Option<ObjectRef> {
        Some(ObjectRef::pod(self.context.namespace(), self.logged_pod()?))
    }

    /// Updates the latest time of the part.
    pub(crate) fn observed(&mut self, at: Option<Stamp>, span: Span) {
        if let Some(at) = at
            && self.newest.as_ref().is_none_or(|have| have.value < at)
        {
            self.newest = Some(Seen::new(at, span));
        }
    }

    /// The time in a field of an object's value. Also updates the latest time.
    pub(crate) fn observed_in(&mut self, it: Object<'_>, value: Value<'_>, key: &str) -> Option<Stamp> {
        let field = value.get(key)?;
        let at = Stamp::parse(field.str()?)?;
        self.observed(Some(at), it.span(field));
        Some(at)
    }

    pub(crate) fn node(&mut self, name: &str) {
        if self.nodes.len() < MAX_NODE_NAMES && self.nodes.last().is_none_or(|last| last != name) {
            self.nodes.push(name.to_owned());
        }
    }

    /// Notes the node that a pod is on.
    pub(crate) fn node_of(&mut self, pod: &Pod) {
        pod.node.iter().for_each(|node| self.node(&node.value));
    }
}

/// All parts, with an order that does not depend on the order of the inputs.
#[derive(Clone)]
pub(super) struct Parts {
    /// In the order in which they were read.
    pub all: Vec<Part>,
    /// The hash of each source. The pastes of one series have that of the first.
    pub digests: Vec<u64>,
    /// Whether reading stopped before the last part of the input.
    pub is_partial: bool,
}

impl Parts {
    /// A dump is known by its command or the names of its files. Saved as one file, it has a list of nodes, and logs between markers or
    /// a list of `ReplicationControllers`, which hardly anybody requests.
    pub(crate) fn find_dumps(&mut self, seen: &[Observed]) {
        let sources_with = |test: fn(&Part) -> bool| -> BTreeSet<_> {
            self.all.iter().filter(|part| !part.context.command_seen && test(part)).map(|part| part.first.source).collect()
        };
        let (with_nodes, mut with_rest) = (sources_with(|part| part.lists_nodes), sources_with(|part| part.has_labelled_log));
        for observed in seen {
            if let Observation::Listing(list) = &observed.what
                && list.kind == Kind::ReplicationController
                && list.objects == 0
                && !list.command_seen
            {
                with_rest.insert(list.span.source);
            }
        }
        for Part { context, first, is_of_dump: is_dumped, .. } in &mut self.all {
            let is_saved = context.typed.text.is_empty() && with_nodes.contains(&first.source) && with_rest.contains(&first.source);
            *is_dumped = is_saved || context.asked.is_dump() || is_of_dump(&context.path);
        }
    }

    /// The part with that number.
    pub(crate) fn get(&self, part: u32) -> Option<&Part> {
        self.all.get(part as usize)
    }

    /// When it was printed, if known.
    pub(crate) fn printed(&self, part: u32) -> Option<Stamp> {
        let part = self.get(part)?;
        part.context.correction.as_ref().and_then(|correction| correction.at).or(part.newest.as_ref().map(|it| it.value))
    }

    /// The hash of its source.
    pub(crate) fn source(&self, part: u32) -> u64 {
        let source = self.get(part).map_or(0, |it| it.first.source.0 as usize);
        self.digests.get(source).copied().unwrap_or_default()
    }
}
