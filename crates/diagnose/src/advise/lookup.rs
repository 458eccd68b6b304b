//! Takes the object, key, host, port or path that an error names, and finds it in the rest of the text.

mod claim;
mod file;
mod name;
mod port;
mod service;
mod variable;

use std::cell::OnceCell;

use porthole_model::graph::LooseEnds;

use crate::prelude::*;

pub(super) struct Lookup<'a> {
    input: &'a Input<'a>,
    loose_ends: OnceCell<LooseEnds<'a>>,
}

impl<'a> Lookup<'a> {
    pub(super) fn new(input: &'a Input<'a>) -> Self {
        Self { input, loose_ends: OnceCell::new() }
    }

    pub(super) fn settle(&self, root: &mut Candidate) {
        // A rule with an exact change has already compared both ends.
        if !root.is_alarm() || root.fix_commands.is_some() || !root.evidence.edits().is_empty() {
            return;
        }
        let input = self.input;
        let found = variable::overridden(input, root)
            .or_else(|| self.missing_object(root))
            .or_else(|| name::missing_pod(input, root))
            .or_else(|| name::missing_key(input, root))
            .or_else(|| self.unknown_host(root))
            .or_else(|| service::failing_call(input, root))
            .or_else(|| service::refused_probe(input, root))
            .or_else(|| service::node_port(input, root))
            .or_else(|| file::missing_file(input, root))
            .or_else(|| file::missing_program(input, root))
            .or_else(|| port::holder(input, root))
            .or_else(|| claim::released_volume(input, root))
            .or_else(|| claim::named_volume(input, root))
            .or_else(|| claim::no_class(input, root));
        let is_quoted = |line| root.evidence.iter().any(|own| own.span == line);
        if let Some(settled) = found.filter(|settled| !settled.lines.iter().all(|(line, _)| is_quoted(*line))) {
            settled.apply(root);
        }
    }

    fn loose_ends(&self) -> &LooseEnds<'a> {
        let cluster = self.input.cluster;
        self.loose_ends.get_or_init(|| LooseEnds::new(cluster, &cluster.graph, cluster.graph.references()))
    }
}
