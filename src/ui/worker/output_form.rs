//! Decides whether an output without its command line has the form that a command prints.

use std::collections::BTreeSet;

use porthole_base::command_line::CommandLine;
use porthole_base::kind::Kind;
use porthole_diagnose::command::Command;
use porthole_model::cluster::Cluster;
use porthole_model::identity::WorkloadId;
use porthole_model::object_ref::{ObjectRef, is_placeholder};
use porthole_model::spec::Form;
use porthole_session::report::{BlockReport, Report};

/// The formats in which kubectl prints a cluster and its objects.
const FORMS_OF_OBJECTS: [&str; 7] = ["table", "describe", "objects", "events", "top", "version", "cluster-info"];

pub(super) struct BareOutput<'a> {
    text: &'a str,
    blocks: Vec<&'a BlockReport>,
    /// What it shows by itself.
    own: &'a Cluster,
    /// What the earlier inputs show.
    known: &'a Cluster,
}

impl<'a> BareOutput<'a> {
    /// `text` is the input of `own` up to its first command.
    pub(super) fn new(text: &'a str, own: &'a Report, earlier: &'a Report) -> Self {
        let lines = text.lines().count();
        let blocks = own.sources.iter().flat_map(|source| &source.blocks).filter(|block| block.lines.0 as usize <= lines).collect();
        Self { text, blocks, own: &own.cluster, known: &earlier.cluster }
    }

    /// The user's choice of a command is enough where the output cannot show that it belongs to that command.
    pub(super) fn fits(&self, command: &Command, is_chosen: bool) -> bool {
        if self.blocks.iter().all(|block| block.is_prose()) || !command.is_known() {
            return false;
        }
        let line = command.line();
        // Any program may begin a line with `Error: `.
        if self.blocks.iter().all(|block| block.is_error()) && !self.text.starts_with("Error: ") {
            let names_namespace = line.namespace.as_ref().is_some_and(|name| self.text.contains(name));
            return line.is_kubectl() && (is_chosen || if line.names.is_empty() { names_namespace } else { self.has_names(&line) });
        }
        let is_of_node = self.own.logs.iter().any(|log| log.is_of_node_service()) || !self.own.observations.units.is_empty();
        let has_form = match (line.program.as_str(), line.verb.as_str()) {
            (_, "logs") => {
                self.is_free_text() && !is_of_node && self.text.lines().any(|own| own.starts_with("[pod/")) == line.has("prefix")
            }
            (_, "describe") => {
                self.is_all(&["describe"]) && self.has_kinds(&line) && (!self.text.contains("Name:") || self.has_names(&line))
            }
            (_, "top") => self.is_all(&["top"]) && self.has_kinds(&line),
            (_, "events") => self.is_all(&["events"]),
            (_, "get") if !line.prints_values() && !line.has("raw") => {
                self.is_list(&line) || is_chosen && line.is_filtered() && self.is_unread()
            }
            (_, "get" | "exec" | "run" | "debug") => is_chosen && self.is_free_text(),
            // kubectl names the objects that it has changed or waited for.
            _ if line.is_kubectl() && !line.is_read() || line.verb == "rollout" => {
                let mut names = line.operands.iter().filter_map(|operand| operand.rsplit('/').next());
                let is_named = |name: &str| self.text.contains(&format!("/{name} ")) || self.text.contains(&format!("\"{name}\""));
                is_chosen && names.any(is_named)
            }
            ("journalctl" | "systemctl", _) => self.is_free_text() && (is_chosen || is_of_node),
            _ => is_chosen && !self.has_any(&FORMS_OF_OBJECTS),
        };
        has_form && self.is_in_namespace(&line, is_chosen)
    }

    /// Whether it has some of these formats, and no others that are recognised.
    fn is_all(&self, formats: &[&str]) -> bool {
        self.has_any(formats) && self.blocks.iter().all(|block| block.format == "unknown" || formats.contains(&block.format.as_str()))
    }

    fn has_any(&self, formats: &[&str]) -> bool {
        self.blocks.iter().any(|block| formats.contains(&block.format.as_str()))
    }

    fn is_unread(&self) -> bool {
        self.blocks.iter().all(|block| block.format == "unknown")
    }

    /// Whether any program may have printed it. A log can hold errors of kubectl and fragments of JSON.
    fn is_free_text(&self) -> bool {
        let shows_objects =
            !self.own.pods.is_empty() || !self.own.nodes.is_empty() || !self.own.others.is_empty() || !self.own.events.is_empty();
        !self.has_any(&FORMS_OF_OBJECTS) || self.has_any(&["log"]) && !shows_objects
    }

    fn has_names(&self, line: &CommandLine) -> bool {
        let names = line.names.iter().filter_map(|name| name.rsplit('/').next());
        names.filter(|name| !is_placeholder(name)).all(|name| self.text.contains(name))
    }

    fn has_kinds(&self, line: &CommandLine) -> bool {
        let is_asked = |resource: &String| line.resources.iter().any(|own| own == "all" || Kind::parse(own) == Kind::parse(resource));
        self.blocks.iter().filter(|block| block.format != "unknown").filter_map(|block| block.resource.as_ref()).all(is_asked)
    }

    fn is_list(&self, line: &CommandLine) -> bool {
        if matches!(line.option("output"), Some("yaml" | "json")) {
            let kinds = self.own.pods.keys().chain(self.own.others.keys()).map(|id| &id.kind);
            let is_asked = |kind: &Kind| line.resources.iter().any(|own| own == "all" || Kind::parse(own) == *kind);
            let is_live = self.own.graph.specs().iter().all(|spec| spec.form != Form::Manifest);
            return self.is_all(&["objects"]) && is_live && kinds.into_iter().all(is_asked) && self.has_names(line);
        }
        // kubectl prints `pod/web-1` if it was asked for several kinds.
        let first_row = self.text.lines().find(|row| !row.trim().is_empty() && !row.starts_with(char::is_uppercase)).unwrap_or_default();
        let has_prefix = first_row.split_whitespace().nth(usize::from(line.has_all_namespaces())).is_some_and(|name| name.contains('/'));
        let is_namespaced = |block: &&&BlockReport| block.resource.as_ref().is_none_or(|own| Kind::parse(own).namespaced() != Some(false));
        let mut tables = self.blocks.iter().filter(|block| block.format != "unknown").filter(is_namespaced);
        self.is_all(&["table", "events"])
            && self.has_kinds(line)
            && self.has_names(line)
            && (self.has_any(&["events"]) || has_prefix == line.resource().is_none())
            && tables.all(|table| (table.namespace.as_deref() == Some("*")) == line.has_all_namespaces())
    }

    /// Whether its objects belong to the namespace of a command, by what it prints or by where the earlier inputs show them.
    fn is_in_namespace(&self, line: &CommandLine, is_chosen: bool) -> bool {
        let Some(wanted) = line.namespace.as_deref() else { return true };
        let printed = self.own.namespaces();
        if !printed.is_empty() {
            return printed.contains(wanted);
        }
        let logged = self.text.lines().filter_map(|line| line.strip_prefix("[pod/")?.split('/').next()).collect::<BTreeSet<_>>();
        let logged: Vec<ObjectRef> = logged.into_iter().map(|name| ObjectRef::pod(None, name)).collect();
        let pods = self.own.pods.keys().chain(&logged).filter(|id| !id.is_stand_in());
        let workloads: BTreeSet<&str> = pods.map(|id| WorkloadId::of(id).name()).collect();
        let namesakes = self.known.pods.keys().filter(|id| workloads.contains(WorkloadId::of(id).name()));
        let homes: BTreeSet<Option<&str>> = namesakes.map(|id| id.namespace.as_deref()).collect();
        let has_pods = self.known.pods.keys().any(|id| id.namespace.as_deref() == Some(wanted));
        if homes.is_empty() {
            workloads.is_empty() || is_chosen || !has_pods
        } else {
            homes.contains(&Some(wanted)) || homes.contains(&None)
        }
    }
}
